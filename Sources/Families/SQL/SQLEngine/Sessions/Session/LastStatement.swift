import EngineAPI
import SQLSyntax

/// The last statement of a session, for `\why`: its text and its outcome.
struct LastStatement {
  /// Statement texts longer than this are not stored.
  static let textLengthMax = 1 << 16

  /// The statement's ``SQLEngine/stepCount``; 0 if it was queued behind a waiting statement.
  var step = 0
  /// The statement text; empty for a statement in a script or with parameters.
  var text: [UInt8] = []
  /// The error, if the statement failed.
  var failure: EngineError?
  /// The effect of a statement that has no plan.
  var utilityResult: UtilityResult?
  /// Whether the statement had to wait for another session.
  var hasWaited = false
  /// Whether ``StatementRecorder/lastPlan`` belongs to this statement rather than an earlier one.
  var hasPlan = false
  /// Whether its plan has read so many pages that `\why` may run it again.
  var isCostly = false

  /// The statement text, if the engine has done nothing since and it can be rerun from the prior
  /// state.
  func typedText(in engine: SQLEngine) -> String? {
    guard step == engine.stepCount, step > 0, !text.isEmpty else { return nil }
    return String(decoding: text, as: UTF8.self)
  }

  /// Like `typedText`, but nil if a rerun would wait for another session.
  func repeatableText(in engine: SQLEngine) -> String? { hasWaited ? nil : typedText(in: engine) }
}

/// The effect of a utility statement, such as DDL, SET or transaction control.
struct UtilityResult {
  /// The state of the transaction before the statement ran.
  struct Block: Equatable, Sendable {
    var id: TransactionID
    /// Whether BEGIN opened the transaction.
    var isExplicit: Bool
    var hasWritten: Bool
    /// Whether the transaction has written WAL records.
    var isLogged: Bool
    var isFailed: Bool

    init(_ transaction: Transaction, _ log: TransactionLog) {
      id = transaction.id
      isExplicit = transaction.isExplicit
      isLogged = log.isWriting(transaction.id)
      hasWritten = transaction.hasWritten || isLogged
      isFailed = transaction.isFailed
    }
  }

  /// A catalog change.
  struct Change: Equatable, Sendable {
    enum Kind: String, Sendable { case created, changed, dropped }

    var kind: Kind
    var id: ObjectID
    var name: String
    /// Whether `pg_class` lists the object: a table, view, index or sequence.
    var isRelation: Bool
  }

  /// The maximum number of changes recorded.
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
      guard let object = after ?? first.before, !object.isImplicitType else { continue }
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
  /// Whether this is a table's row type or an array type, which is created and dropped implicitly.
  fileprivate var isImplicitType: Bool {
    guard case .type(let type) = self else { return false }
    if case .array = type.info.kind { return true }
    return type.relation != nil
  }
}

extension Statement {
  /// Whether the statement's plan fully describes its effect.
  var isDescribedByPlan: Bool {
    switch self {
    case .query(let query): query.intoClause == nil
    case .insert, .update, .delete, .merge, .execute, .explain: true
    default: false
    }
  }
}
