import EngineAPI

/// Reads a system table, whose rows are computed on demand.
struct SystemTableScan: PlanOperator {
  let relation: Relation
  let outputs: [TableScan.Output]
  /// Restricts the scan to the rows whose key is in a list of values.
  var probe: Probe?

  struct Probe {
    let key: SystemKey
    /// Expressions that each evaluate to one key value or an array of key values.
    let values: [any Evaluator]
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let rows = try rows(context)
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

  private func rows(_ context: ExecutionContext) throws(EngineError) -> [[SQLValue]] {
    guard let table = SystemTables.table(relation.id) else { return [] }
    let source = context.operatorState.systemRows[table.id] ?? SystemRows(table)
    context.operatorState.systemRows[table.id] = source
    guard let probe else { return source.all(context.session) }
    let values = try probe.values.values([], context).flatMap { value -> [SQLValue] in
      if case .array(let array) = value { array.elements } else { [value] }
    }
    return source.rows(
      where: probe.key, isIn: Set(values.compactMap(SystemKey.Value.init)), context.session)
  }
}
