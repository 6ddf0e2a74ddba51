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
        let value: SQLValue = isTable ? .int(Int64(relation.id)) : .null
        return ColumnVector(.values(rows.map { _ in value }))
      }
      return ColumnVector(
        rows.map { $0[output.attribute] }, type: relation.columns[output.attribute].type)
    }
    return .over(Batch(columns: columns, count: rows.count))
  }

  private func rows(_ context: ExecutionContext) throws(EngineError) -> [[SQLValue]] {
    let known = context.operatorState.systemRows[relation.id]
    if known == nil { try context.session.database.remote?.fetchState(of: relation) }
    guard let source = known ?? context.session.rows(ofSystemTable: relation.id) else { return [] }
    context.operatorState.systemRows[relation.id] = source
    guard let probe else { return source.all() }
    let values = try probe.values.values([], context).flatMap { value -> [SQLValue] in
      if case .array(let array) = value { array.elements } else { [value] }
    }
    return source.rows(
      where: probe.key, isIn: Set(values.compactMap(SystemKey.Value.init)))
  }
}

/// The rows of one system table during one statement.
protocol SystemRowSource: AnyObject {
  func all() -> [[SQLValue]]
  /// The rows whose key is in `values`, in the order of ``all()``.
  func rows(where key: SystemKey, isIn values: Set<SystemKey.Value>) -> [[SQLValue]]
}
