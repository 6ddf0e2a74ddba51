import EngineAPI
import SQLSyntax

/// SQLSTATE class 23: integrity constraint violations.
extension EngineError {
  static func notNull(_ column: String, of table: Relation, row: String, _ session: any RunContext)
    -> EngineError
  {
    sql(
      .notNullViolation,
      "null value in column \"\(column)\" of relation \"\(table.name)\" violates not-null "
        + "constraint", detail: "Failing row contains (\(row))."
    ).about(table, in: session, column: column).with([.routine: "ExecConstraints"])
  }

  static func check(_ name: String, of table: Relation, row: String, _ session: any RunContext)
    -> EngineError
  {
    sql(
      .checkViolation,
      "new row for relation \"\(table.name)\" violates check constraint \"\(name)\"",
      detail: "Failing row contains (\(row))."
    ).about(table, in: session, constraint: name).with([.routine: "ExecConstraints"])
  }

  static func partitionViolation(_ table: Relation, row: String, _ session: any RunContext)
    -> EngineError
  {
    sql(
      .checkViolation, "new row for relation \"\(table.name)\" violates partition constraint",
      detail: "Failing row contains (\(row))."
    ).about(table, in: session)
  }

  static func unique(
    _ index: IndexDefinition, of table: Relation, values: String, _ session: any RunContext
  ) -> EngineError {
    sql(
      .uniqueViolation, "duplicate key value violates unique constraint \"\(index.name)\"",
      detail: "Key (\(index.columnNames(of: table, session)))=(\(values)) already exists."
    ).about(table, in: session, constraint: index.name).with([.routine: "_bt_check_unique"])
  }

  static func missingKey(
    _ name: String, of table: Relation, detail: String, _ session: any RunContext
  )
    -> EngineError
  {
    sql(
      .foreignKeyViolation,
      "insert or update on table \"\(table.name)\" violates foreign key constraint \"\(name)\"",
      detail: detail
    ).about(table, in: session, constraint: name).with([.routine: "ri_ReportViolation"]).because(
      .missingParent)
  }

  /// The fields name the referencing table, which has the constraint.
  static func keyStillUsed(
    _ name: String, on table: String, by other: Relation, detail: String, _ session: any RunContext
  ) -> EngineError {
    sql(
      .foreignKeyViolation,
      "update or delete on table \"\(table)\" violates foreign key constraint "
        + "\"\(name)\" on table \"\(other.name)\"", detail: detail
    ).about(other, in: session, constraint: name).with([.routine: "ri_ReportViolation"])
  }

  static func domainCheck(_ domain: String, _ name: String) -> EngineError {
    .sql(.checkViolation, "value for domain \(domain) violates check constraint \"\(name)\"")
  }

  static func viewCheck(_ view: String, row: String) -> EngineError {
    .sql(
      .withCheckOptionViolation, "new row violates check option for view \"\(view)\"",
      detail: "Failing row contains (\(row)).")
  }

  static func secondConflict() -> EngineError {
    .sql(
      .cardinalityViolation, "ON CONFLICT DO UPDATE command cannot affect row a second time",
      hint: "Ensure that no rows proposed for insertion within the same command have "
        + "duplicate constrained values.")
  }

  /// The error with the schema and name of the table that it is about.
  func about(
    _ table: Relation, in session: any RunContext, column: String? = nil, constraint: String? = nil
  ) -> EngineError {
    with([
      .schema: session.catalog.schemaName(table.schema), .table: table.name, .column: column,
      .constraint: constraint,
    ])
  }

  /// The error with the schema and name of the domain that it is about.
  func about(_ domain: UserType, in session: any RunContext, constraint: String? = nil)
    -> EngineError
  {
    with([
      .schema: session.catalog.schemaName(domain.schema), .dataType: domain.name,
      .constraint: constraint,
    ])
  }
}
