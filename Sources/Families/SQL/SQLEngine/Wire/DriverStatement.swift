import EngineAPI
import SQLSyntax

/// A statement that a driver has sent, with the types of its parameters: what Parse finds out, and
/// what each Execute uses again.
final class DriverStatement {
  /// Nil for a text without one.
  let statement: Statement?
  /// All known: those that the driver told, and those that the statement tells.
  let types: [SQLType]
  let outline: StatementOutline
  /// Of its last run.
  var plan: StatementPlan?
  /// Under which it was bound.
  private let catalogVersion: Int
  private let settings: Settings

  init(
    _ statement: Statement?, types: [SQLType] = [], columns: [Column]? = nil,
    transfer: DataTransfer? = nil, in session: SQLSession
  ) {
    self.statement = statement
    self.types = types
    outline = StatementOutline(
      parameterTypes: types.map { session.access.oid(of: $0.id) }, columns: columns,
      transfer: transfer)
    catalogVersion = session.catalogVersion
    settings = session.settings
  }

  func isCurrent(for session: SQLSession) -> Bool {
    catalogVersion == session.catalogVersion && settings == session.settings
  }
}

/// The statements that drivers of a session have sent last, by their texts.
final class DriverStatements {
  /// When there are so many, all are forgotten: a session repeats few statements.
  private static let countMax = 256

  private struct Entry {
    var text: [UInt8]
    var types: [UInt32]
    var statement: DriverStatement
  }

  /// By a hash of text and types. Of two that have the same, the later one is kept.
  private var known: [UInt64: Entry] = [:]

  /// - Parameter text: as it was sent.
  func find(_ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32], _ session: SQLSession)
    -> DriverStatement?
  {
    guard let found = known[Self.hash(text, types)], found.types == types,
      found.text.withUnsafeBufferPointer({ TextBytes.areEqual(text, text.indices, $0) }),
      found.statement.isCurrent(for: session)
    else { return nil }
    return found.statement
  }

  /// Keeps a statement for its text: as the driver wrote its types, and with all of them known.
  func keep(_ statement: DriverStatement, _ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32]) {
    if known.count >= Self.countMax { known.removeAll() }
    let bytes = Array(text)
    for types in [types, statement.outline.parameterTypes] {
      known[Self.hash(text, types)] = Entry(text: bytes, types: types, statement: statement)
    }
  }

  private static func hash(_ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32]) -> UInt64 {
    let seed = types.withUnsafeBytes { StableHash.hash($0, seed: 0) }
    return StableHash.hash(UnsafeRawBufferPointer(text), seed: seed)
  }
}

extension Statement {
  /// A query or a change of rows: it has a plan that can be kept.
  var hasKeptPlan: Bool {
    switch self {
    case .query(let query): query.intoClause == nil
    case .update(let update): CatalogUpdate(update) == nil
    case .insert, .delete, .merge: true
    default: false
    }
  }

  /// It begins or ends a transaction, and names nothing.
  var isPlainControl: Bool {
    switch self {
    case .transaction(.begin), .transaction(.commit), .transaction(.rollback): true
    default: false
    }
  }

  /// It is heard in a transaction that has failed.
  var endsTransaction: Bool {
    switch self {
    case .transaction(.commit), .transaction(.rollback), .transaction(.rollbackTo): true
    default: false
    }
  }
}
