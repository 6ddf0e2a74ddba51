import EngineAPI
import SQLSyntax

/// The cause of a failure: a constraint, a lock, a setting or the state of the transaction.
struct Refusal: Equatable, Sendable {
  /// How to make the statement succeed.
  enum Remedy: Equatable, Sendable {
    /// The statement itself must change.
    case none
    /// Statements to run first, after ending the transactions of other sessions.
    case statements([String])
    /// Disabling this timeout makes the statement keep waiting.
    case disableTimeout(String)
    /// No fix is known that an experiment could verify.
    case unknown
  }

  /// The name of the violated constraint, if any.
  var names: [String]
  var words: String
  var remedy: Remedy

  private init(_ words: String, _ remedy: Remedy, names: [String] = []) {
    self.words = words
    self.remedy = remedy
    self.names = names
  }

  /// Object names are parsed from the message, whose wording matches PostgreSQL's and is stable.
  init(_ error: EngineError, _ session: SQLSession) {
    let names = Self.quoted(in: error.message)
    let key = Self.key(in: error.detail ?? "")
    let block = session.transaction.map { "T\($0.id)" } ?? "the transaction"
    switch error.sqlState {
    case .notNullViolation where names.count == 2:
      self = Self.notNull(column: names[0], of: names[1], session)
    case .uniqueViolation, .checkViolation, .foreignKeyViolation, .exclusionViolation:
      self = Self.constraint(error, names, key, session) ?? Self.other
    case .undefinedTable
    where error.reason == .unknownTable && names.first?.contains(".") == false:
      self = Refusal(
        "the statement failed because relation \(names[0]) does not exist",
        .statements(["CREATE TABLE \(Deparser.quoted(names[0])) ()"]), names: [names[0]])
    case .inFailedSQLTransaction:
      let savepoint = session.transaction?.savepoints.last?.name
      let way = savepoint.map { "ROLLBACK TO \(Deparser.quoted($0))" } ?? "ROLLBACK"
      self = Refusal("an earlier error aborted \(block); run \(way) first", .statements([way]))
    case .readOnlySQLTransaction:
      self = Refusal(
        "the transaction is READ ONLY",
        .statements(["ROLLBACK", "SET default_transaction_read_only = off"]))
    case .serializationFailure:
      self = Refusal(
        "the transaction conflicts with a concurrent transaction; roll it back and retry",
        .statements(["ROLLBACK"]))
    case .deadlockDetected:
      self = Refusal(
        "the statement was canceled to break a deadlock; retry the transaction",
        .statements([]))
    case .lockNotAvailable where error.reason == .lockTimeout:
      self = Refusal(
        "lock_timeout (\(session.setting("lock_timeout") ?? "")) expired; without it, the "
          + "statement would keep waiting", .disableTimeout("lock_timeout"))
    case .lockNotAvailable:
      self = Refusal(
        "another session holds the lock, and the statement is configured not to wait for locks",
        .statements([])
      )
    case .queryCanceled
    where error.reason == .statementTimeout && session.recorder.last.hasWaited:
      self = Refusal(
        "statement_timeout (\(session.setting("statement_timeout") ?? "")) expired; without "
          + "it, the statement would keep waiting", .disableTimeout("statement_timeout"))
    case .queryCanceled, .diskFull, .outOfMemory, .statementTooComplex, .ioError:
      self = Refusal(
        Self.limit(in: error) ?? "the statement was interrupted, and its changes were rolled back",
        .unknown)
    default: self = Self.limit(in: error).map { Refusal($0, .unknown) } ?? Self.other
    }
  }

  /// The fallback for a self-explanatory error, for which `\why` adds no conclusion.
  private static let other = Refusal(
    "", .none)

  // MARK: - Constraints

  private static func notNull(column: String, of table: String, _ session: SQLSession) -> Refusal {
    let words = "column \(column) is NOT NULL, but the statement would set it to NULL"
    guard let relation = session.names.relations.first(where: { $0.name == table }),
      let attribute = relation.attribute(named: column), relation.parents.isEmpty
    else { return Refusal(words, .unknown) }
    let alter = "ALTER TABLE \(name(of: relation, session))"
    var statements = ["\(alter) ALTER COLUMN \(Deparser.quoted(column)) DROP NOT NULL"]
    let primary = relation.constraints.first { constraint in
      if case .primaryKey = constraint.kind {
        constraint.columns.contains(attribute)
      } else {
        false
      }
    }
    if let primary {
      statements.insert(
        "\(alter) DROP CONSTRAINT \(Deparser.quoted(primary.name)) CASCADE", at: 0)
    }
    return Refusal(words, .statements(statements), names: ["\(table) \(column)"])
  }

  private static func constraint(
    _ error: EngineError, _ names: [String], _ key: String, _ session: SQLSession
  ) -> Refusal? {
    for relation in session.names.relations
    where error.sqlState == .uniqueViolation || error.sqlState == .exclusionViolation
      || names.contains(relation.name)
    {
      for constraint in relation.constraints where names.contains(constraint.name) {
        let drop =
          "ALTER TABLE \(name(of: relation, session)) DROP CONSTRAINT "
          + "\(Deparser.quoted(constraint.name)) CASCADE"
        return Refusal(
          explanation(constraint, relation, error, key, session),
          // An inherited constraint cannot be dropped from the child table alone.
          relation.parents.isEmpty ? .statements([drop]) : .unknown,
          names: [constraint.name])
      }
    }
    // A unique index can exist without a constraint.
    guard error.sqlState == .uniqueViolation, let name = names.first,
      let index = index(named: name, session)
    else { return nil }
    let schema = Deparser.quoted(session.catalog.schemaName(index.schema))
    return Refusal(
      "\(name) rejected the write because another row already has \(key)",
      .statements(["DROP INDEX \(schema).\(Deparser.quoted(name))"]), names: [name])
  }

  private static func index(named name: String, _ session: SQLSession) -> IndexDefinition? {
    session.catalog.sorted.lazy.compactMap { object -> IndexDefinition? in
      guard case .index(let index) = object, index.name == name else { return nil }
      return session.names.isInCurrentDatabase(object) ? index : nil
    }.first
  }

  private static func explanation(
    _ constraint: Constraint, _ relation: Relation, _ error: EngineError, _ key: String,
    _ session: SQLSession
  ) -> String {
    let name = constraint.name
    switch constraint.kind {
    case .primaryKey, .unique:
      return "\(name) rejected the write because another row already has \(key)"
    case .exclude: return "\(name) rejected the row because it conflicts with another row"
    case .check:
      let definition = session.printer.constraintDefinition(of: constraint, in: relation)
      return "\(name) rejected the row because it violates \(definition)"
    case .foreignKey(let reference):
      let parent = session.catalog.relation(reference.target)?.name ?? "its table"
      if error.reason == .missingParent {
        return "foreign key \(name) rejected the row because \(parent) has no row with \(key)"
      }
      return
        "foreign key \(name) rejected the change because \(relation.name) still references \(key)"
    }
  }

  private static func name(of relation: Relation, _ session: SQLSession) -> String {
    Deparser.quoted(session.catalog.schemaName(relation.schema)) + "."
      + Deparser.quoted(relation.name)
  }

  // MARK: - Parsing error messages

  /// The double-quoted substrings of a message.
  private static func quoted(in message: String) -> [String] {
    message.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
      .compactMap { $0 % 2 == 1 ? String($1) : nil }
  }

  /// Extracts `(id)=(9)` from `Key (id)=(9) is not present in table "users".`
  private static func key(in detail: String) -> String {
    guard detail.hasPrefix("Key ") else { return "the same key" }
    let rest = detail.dropFirst(4)
    for end in [") already exists", ") is not present", ") is still referenced"] {
      if let range = rest.firstRange(of: end) { return rest[..<range.lowerBound] + ")" }
    }
    return "the same key"
  }
}
