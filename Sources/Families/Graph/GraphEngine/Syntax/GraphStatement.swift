/// What a session can be given.
enum GraphStatement: Equatable, Sendable {
  enum Mode: Sendable {
    case run
    /// `EXPLAIN`: says how it would run.
    case explain
    /// `PROFILE`: runs it, and counts.
    case profile
  }

  case query(Query, Mode)
  case createIndex(IndexDefinition, toleratesExisting: Bool)
  case createConstraint(ConstraintDefinition, toleratesExisting: Bool)
  case dropIndex(String, toleratesMissing: Bool)
  case dropConstraint(String, toleratesMissing: Bool)
  /// `DROP CONSTRAINT ON … ASSERT …`: whatever its name is.
  case dropConstraintLike(ConstraintDefinition)
  /// `SHOW INDEXES`: the procedure that lists them.
  case show(Listing)
  case begin, commit, rollBack

  enum Listing: String, CaseIterable, Sendable {
    case indexes, constraints, procedures, functions, databases, transactions
  }
}
