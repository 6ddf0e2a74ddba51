import EngineAPI
import SQLSyntax

/// A driver's statement and its parameter types, as analyzed by Parse and reused by each Execute.
final class DriverStatement {
  /// Nil for an empty query.
  let statement: Statement?
  /// The types of all parameters, whether declared by the driver or inferred from the statement.
  let types: [SQLType]
  let outline: StatementOutline
  /// Created by the first execution.
  var cached: CachedStatement<StatementPlan>?
  /// The burst of statements in which it last ran; see ``StatementPace``.
  var burst: Int?
  /// The runs with each kind of plan, for pg_prepared_statements.
  private(set) var genericPlanCount = 0
  private(set) var customPlanCount = 0
  private let context: PlanContext

  init(
    _ statement: Statement?, types: [SQLType] = [], columns: [Column]? = nil,
    transfer: DataTransfer? = nil, in session: SQLSession
  ) {
    self.statement = statement
    self.types = types
    outline = StatementOutline(
      parameterTypes: types.map { session.access.oid(of: $0.id) }, columns: columns,
      transfer: transfer)
    context = session.planContext
  }

  func counting(_ plan: StatementPlan) -> StatementPlan {
    if cached?.isGeneric(plan) == true { genericPlanCount += 1 } else { customPlanCount += 1 }
    return plan
  }

  func isCurrent(for session: SQLSession) -> Bool {
    context == session.planContext
  }
}

/// A session's cache of recent driver statements, keyed by text and parameter types.
final class DriverStatements {
  /// The cache is cleared when it reaches this size, because a session repeats only a few
  /// statements.
  private static let countMax = 256

  private struct Entry {
    var text: [UInt8]
    var types: [UInt32]
    var statement: DriverStatement
  }

  /// The entries by a hash of their text and types. On a collision, the newer entry wins.
  private var entries: [UInt64: Entry] = [:]

  /// - Parameter text: the statement exactly as the driver sent it.
  func find(_ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32], _ session: SQLSession)
    -> DriverStatement?
  {
    guard let found = entries[Self.hash(text, types)], found.types == types,
      found.text.withUnsafeBufferPointer({ TextBytes.areEqual(text, text.indices, $0) }),
      found.statement.isCurrent(for: session)
    else { return nil }
    return found.statement
  }

  func removeAll() { entries = [:] }

  /// Caches a statement under both the declared and the resolved parameter types.
  func store(_ statement: DriverStatement, _ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32]) {
    if entries.count >= Self.countMax { entries.removeAll() }
    let bytes = Array(text)
    for types in [types, statement.outline.parameterTypes] {
      entries[Self.hash(text, types)] = Entry(text: bytes, types: types, statement: statement)
    }
  }

  private static func hash(_ text: UnsafeBufferPointer<UInt8>, _ types: [UInt32]) -> UInt64 {
    let seed = types.withUnsafeBytes { StableHash.hash($0, seed: 0) }
    return StableHash.hash(UnsafeRawBufferPointer(text), seed: seed)
  }
}

extension Statement {
  /// Whether the statement is a query or DML whose plan can be cached.
  var hasCacheablePlan: Bool {
    switch self {
    case .query(let query): query.intoClause == nil
    case .update(let update): CatalogUpdate(update) == nil
    case .insert, .delete, .merge: true
    default: false
    }
  }

  /// Whether the statement is a plain BEGIN, COMMIT or ROLLBACK.
  var isPlainControl: Bool {
    switch self {
    case .transaction(.begin), .transaction(.commit), .transaction(.rollback): true
    default: false
    }
  }

  /// Whether the statement is a COMMIT or a ROLLBACK, which an aborted transaction still accepts.
  var endsTransaction: Bool {
    switch self {
    case .transaction(.commit), .transaction(.rollback), .transaction(.rollbackTo): true
    default: false
    }
  }
}
