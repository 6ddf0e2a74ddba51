import EngineAPI
import SQLSyntax

/// Runs `UPDATE pg_database`, which test runners and pg_dumpall use in place of ALTER DATABASE.
///
///     UPDATE pg_database SET datistemplate = false WHERE datname = $1
///     ─► SELECT oid, false::bool FROM pg_database WHERE datname = $1, then one change per row
///
/// **Differs** from PostgreSQL: only the three columns that ALTER DATABASE sets can change, and not
/// within a function. All other system catalogs are read-only.
struct DatabaseUpdate {
  private enum Field: String { case datistemplate, datallowconn, datconnlimit }

  private var fields: [Field] = []
  /// Returns the OID of each database to change, and the new values of ``fields``.
  private(set) var query: Query

  /// - Returns: nil for any other statement.
  init?(_ update: UpdateStatement) {
    let name = update.table.name
    guard name.name.text == "pg_database", name.schema?.text ?? "pg_catalog" == "pg_catalog",
      update.from.isEmpty, update.returning.isEmpty, update.with == nil
    else { return nil }
    var table = update.table
    table.name.schema = Identifier("pg_catalog")
    var select = SelectCore()
    (select.from, select.filter) = ([.table(table)], update.filter)
    select.items = [SelectItem(Expression(.column(ColumnReference(Identifier("oid")))))]
    for assignment in update.assignments {
      guard case .single(let target, let value) = assignment, target.path.isEmpty,
        let field = Field(rawValue: target.column.text)
      else { return nil }
      let type = TypeName(QualifiedName(Identifier(field == .datconnlimit ? "int4" : "bool")))
      select.items.append(SelectItem(Expression(.cast(value, type), span: value.span)))
      fields.append(field)
    }
    query = Query(.select(select))
  }

  func run(_ values: [SQLValue], _ session: SQLSession) throws(EngineError) -> Outcome {
    try session.refuseDuringRecovery("UPDATE")
    guard session.transaction?.isReadOnly != true else {
      throw .sql("25006", "cannot execute UPDATE in a read-only transaction")
    }
    guard session.roles.isSuperuser else {
      throw .sql("42501", "permission denied for table pg_database")
    }
    let plan = try PreparedPlan(
      .query(query), session, scope: nil, parameterTypes: session.parameterTypes(of: values))
    let cursor = try plan.open(values, session, session.visibility())
    var changed: [DatabaseDefinition] = []
    while let row = try cursor.row() {
      guard var database = session.catalog.database(ObjectID(truncatingIfNeeded: row[0].integer))
      else { continue }
      for (field, value) in zip(fields, row.dropFirst()) { try set(field, to: value, &database) }
      changed.append(database)
    }
    for database in changed { session.catalogEditor.put(.entry(database.entry)) }
    return session.tag("UPDATE \(changed.count)")
  }

  private func set(_ field: Field, to value: SQLValue, _ database: inout DatabaseDefinition)
    throws(EngineError)
  {
    switch (field, value) {
    case (.datistemplate, .bool(let flag)): database.isTemplate = flag
    case (.datallowconn, .bool(let flag)): database.allowsConnections = flag
    case (.datconnlimit, .int(let limit)): database.connectionLimit = max(-1, Int(limit))
    default:
      throw .sql(
        "23502",
        "null value in column \"\(field.rawValue)\" of relation \"pg_database\" violates not-null "
          + "constraint")
    }
  }
}
