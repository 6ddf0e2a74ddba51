import EngineAPI
import SQLSyntax

/// Runs the few updates of system catalogs that test runners send. Template managers set the flags
/// of pg_database, and Rails marks foreign keys as not validated to check its fixtures.
///
///     UPDATE pg_database SET datistemplate = false WHERE datname = $1
///     ─► SELECT oid, false::bool FROM pg_database WHERE datname = $1, then one change per row
///
/// **Differs** from PostgreSQL: all other columns of the system catalogs are read-only, and the
/// statement cannot refer to the variables of a function.
struct CatalogUpdate {
  private enum Field: String {
    case datistemplate, datallowconn, datconnlimit, convalidated

    var table: String { self == .convalidated ? "pg_constraint" : "pg_database" }
    var type: String { self == .datconnlimit ? "int4" : "bool" }
  }

  /// The columns that identify a row, by table.
  private static let keys = ["pg_database": ["oid"], "pg_constraint": ["conrelid", "conname"]]

  private let table: String
  private var fields: [Field] = []
  /// A query that returns the key of each row to change and the new values of ``fields``.
  let query: Query

  /// - Returns: nil for any other statement.
  init?(_ update: UpdateStatement) {
    var source = update.table
    table = source.name.name.text
    guard table.utf8.starts(with: "pg_".utf8), let key = Self.keys[table],
      source.name.schema?.text ?? "pg_catalog" == "pg_catalog", update.from.isEmpty,
      update.returning.isEmpty, update.with == nil
    else { return nil }
    source.name.schema = Identifier("pg_catalog")
    var select = SelectCore()
    (select.from, select.filter) = ([.table(source)], update.filter)
    select.items = key.map { SelectItem(Expression(.column(ColumnReference(Identifier($0))))) }
    for assignment in update.assignments {
      guard case .single(let target, let value) = assignment, target.path.isEmpty,
        let field = Field(rawValue: target.column.text), field.table == table
      else { return nil }
      let type = TypeName(QualifiedName(Identifier(field.type)))
      select.items.append(SelectItem(Expression(.cast(value, type), span: value.span)))
      fields.append(field)
    }
    query = Query(.select(select))
  }

  func run(_ values: [SQLValue], _ session: SQLSession) throws(EngineError) -> Outcome {
    try session.refuseDuringRecovery("UPDATE")
    guard session.transaction?.isReadOnly != true else {
      throw .sql(.readOnlySQLTransaction, "cannot execute UPDATE in a read-only transaction")
    }
    guard session.roles.isSuperuser else {
      throw .sql(.insufficientPrivilege, "permission denied for table \(table)")
    }
    let plan = try PreparedPlan(
      .query(query), session, parameterTypes: session.parameterTypes(of: values))
    let cursor = try plan.open(values, session, session.visibility())
    var rows: [[SQLValue]] = []
    while let row = try cursor.row() { rows.append(row) }
    for row in rows {
      for (field, value) in zip(fields, row.suffix(fields.count)) {
        try set(field, to: value, in: row, session)
      }
    }
    return session.tag("UPDATE \(rows.count)")
  }

  private func set(_ field: Field, to value: SQLValue, in row: [SQLValue], _ session: SQLSession)
    throws(EngineError)
  {
    let id = session.oids.id(of: row[0].objectID)
    var database = session.catalog.database(id)
    switch (field, value) {
    case (.convalidated, .bool(let isValidated)):
      guard !isValidated else {
        throw .unsupported("setting convalidated to true").withHint("Use VALIDATE CONSTRAINT.")
      }
      return try invalidate(row[1].string, of: id, session)
    case (.datistemplate, .bool(let flag)): database?.isTemplate = flag
    case (.datallowconn, .bool(let flag)): database?.allowsConnections = flag
    case (.datconnlimit, .int(let limit)): database?.connectionLimit = max(-1, Int(limit))
    default:
      throw .sql(
        .notNullViolation,
        "null value in column \"\(field.rawValue)\" of relation \"\(table)\" violates not-null "
          + "constraint")
    }
    if let database { session.catalogEditor.put(.entry(database.entry)) }
  }

  private func invalidate(_ name: String, of table: ObjectID, _ session: SQLSession)
    throws(EngineError)
  {
    try session.lock(table, .shareUpdateExclusive)
    if var relation = session.catalog.relation(table),
      let index = relation.constraints.firstIndex(where: { $0.name == name })
    {
      switch relation.constraints[index].kind {
      case .foreignKey, .check:
        relation.constraints[index].isValidated = false
        session.catalogEditor.put(.relation(relation))
        return
      case .primaryKey, .unique, .exclude: break
      }
    }
    throw .unsupported("changing convalidated of the constraint \"\(name)\"")
      .withHint("Only the foreign keys and check constraints of a table can be NOT VALID.")
  }
}

extension Statement {
  /// Whether the statement has a plan: a query or a DML statement.
  var isPlanned: Bool {
    switch self {
    case .update(let update): CatalogUpdate(update) == nil
    case .query, .insert, .delete, .merge: true
    default: false
    }
  }
}
