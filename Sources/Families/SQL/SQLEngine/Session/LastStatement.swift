import EngineAPI
import SQLSyntax

/// The last statement of a session, for `\why`: its text and its outcome.
struct LastStatement {
  /// A longer text is not kept.
  static let textLengthMax = 1 << 16

  /// Its number in ``SQLEngine/stepCount``; 0 if it came while another waited.
  var step = 0
  /// Empty if it was not kept: of a statement in a script, or with parameters.
  var text: [UInt8] = []
  /// Why it failed, if it did.
  var refusal: EngineError?
  /// What it did, if no plan tells that.
  var deed: UtilityResult?
  /// It has waited for another session.
  var hasWaited = false
  /// Whether ``StatementRecorder/lastPlan`` belongs to it, and not to an earlier statement.
  var hasPlan = false

  /// Its text, if the engine has done nothing since, so that it can be rerun from the prior state.
  func typedText(in engine: SQLEngine) -> String? {
    guard step == engine.stepCount, step > 0, !text.isEmpty else { return nil }
    return String(decoding: text, as: UTF8.self)
  }

  /// The same, unless a rerun would wait for another session.
  func repeatableText(in engine: SQLEngine) -> String? { hasWaited ? nil : typedText(in: engine) }
}

/// What a statement did that has no plan: a definition, a setting, the end of a transaction.
struct UtilityResult {
  /// The transaction that it found.
  struct Block: Equatable, Sendable {
    var id: TransactionID
    /// Opened by BEGIN.
    var isOpen: Bool
    var hasWritten: Bool
    /// The log has records of it: it wrote something that is to last.
    var isLogged: Bool
    var isFailed: Bool

    init(_ transaction: Transaction, _ log: TransactionLog) {
      id = transaction.id
      isOpen = transaction.isExplicit
      isLogged = log.isWriting(transaction.id)
      hasWritten = transaction.hasWritten || isLogged
      isFailed = transaction.isFailed
    }
  }

  /// A change of the catalog.
  struct Change: Equatable, Sendable {
    enum Kind: String, Sendable { case created, changed, dropped }

    var kind: Kind
    var id: ObjectID
    var name: String
    /// It is a table, a view, an index or a sequence: `pg_class` lists it.
    var isRelation: Bool
  }

  /// More changes are not kept.
  static let changesMax = 8

  var statement: Statement
  var before: Block?
  var changes: [Change] = []
  var changeCount = 0

  init(statement: Statement, before: Block?, changes: ArraySlice<CatalogChange> = []) {
    self.statement = statement
    self.before = before
    var seen: Set<ObjectID> = []
    var lastIndices: [ObjectID: Int] = [:]
    for index in changes.indices { lastIndices[changes[index].id] = index }
    for first in changes where seen.insert(first.id).inserted {
      let after = lastIndices[first.id].flatMap { changes[$0].after }
      guard let object = after ?? first.before, !object.belongsToTable else { continue }
      changeCount += 1
      guard self.changes.count < Self.changesMax else { continue }
      let isRelation =
        switch object {
        case .relation, .index: !Catalog.isTemporary(object.schemaID)
        default: false
        }
      self.changes.append(
        Change(
          kind: first.before == nil ? .created : after == nil ? .dropped : .changed,
          id: first.id, name: object.name, isRelation: isRelation))
    }
  }
}

extension CatalogObject {
  /// The type of a table's rows, or an array of something: it comes and goes by itself.
  fileprivate var belongsToTable: Bool {
    guard case .type(let type) = self else { return false }
    if case .array = type.info.kind { return true }
    return type.relation != nil
  }
}

extension Statement {
  /// Whether its plan says all that it did.
  var isToldByPlan: Bool {
    switch self {
    case .query(let query): query.intoClause == nil
    case .insert, .update, .delete, .merge, .execute, .explain: true
    default: false
    }
  }
}
