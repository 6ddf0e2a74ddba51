/// A parsed Cypher statement.
enum GraphStatement: Equatable, Sendable {
  enum Mode: Sendable {
    case run
    /// `EXPLAIN`: shows the plan without running the query.
    case explain
    /// `PROFILE`: runs the query and reports per-operator statistics.
    case profile
  }

  /// SHOW and TERMINATE are queries, too; see ``Listing``.
  case query(Query, Mode)
  case schema(SchemaCommand, Mode)
  case begin, commit, rollBack
}

/// `CREATE INDEX`, `DROP CONSTRAINT` and the like.
struct SchemaCommand: Equatable, Sendable {
  /// The definition's name and options are filled in when the command runs.
  enum Action: Equatable, Sendable {
    case createIndex(IndexDefinition)
    case createConstraint(ConstraintDefinition)
    case dropIndex, dropConstraint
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
