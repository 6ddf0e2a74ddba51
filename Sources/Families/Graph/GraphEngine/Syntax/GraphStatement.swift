/// What a session can be given.
enum GraphStatement: Equatable, Sendable {
  enum Mode: Sendable {
    case run
    /// `EXPLAIN`: says how it would run.
    case explain
    /// `PROFILE`: runs it, and counts.
    case profile
  }

  /// SHOW and TERMINATE are queries, too; see ``Listing``.
  case query(Query, Mode)
  case schema(SchemaCommand, Mode)
  case begin, commit, rollBack
}

/// `CREATE INDEX`, `DROP CONSTRAINT` and the like.
struct SchemaCommand: Equatable, Sendable {
  /// A definition gets its name and its options when the command runs.
  enum Action: Equatable, Sendable {
    case createIndex(IndexDefinition)
    case createConstraint(ConstraintDefinition)
    /// With a definition in Neo4j 4's syntax, which has no name.
    case dropIndex(like: IndexDefinition?)
    case dropConstraint(like: ConstraintDefinition?)
  }

  var action: Action
  /// A string or a parameter.
  var name: Expression?
  var options: Expression?
  /// `IF NOT EXISTS` or `IF EXISTS`
  var isIdempotent = false

  /// Neo4j's name for the operator.
  var operation: String {
    switch action {
    case .createIndex: "CreateIndex"
    case .createConstraint: "CreateConstraint"
    case .dropIndex: "DropIndex"
    case .dropConstraint: "DropConstraint"
    }
  }
}
