/// A table of the system's catalogs: its rows are computed when they are asked for.
struct SystemTableScan: PlanOperator {
  let relation: Relation
  let outputs: [TableScan.Output]

  func open(_ context: ExecutionContext) -> BatchStream {
    let rows = SystemTables.rows(
      of: relation.name, schema: relation.schema, session: context.session)
    let columns = outputs.map { output in
      guard relation.columns.indices.contains(output.attribute) else {
        let isTable = output.attribute == TableScan.System.tableoid
        let value = isTable ? CatalogReader.id(relation.id) : .null
        return ColumnVector(.values(rows.map { _ in value }))
      }
      return ColumnVector(
        rows.map { $0[output.attribute] }, type: relation.columns[output.attribute].type)
    }
    return .over(Batch(columns: columns, count: rows.count))
  }
}
