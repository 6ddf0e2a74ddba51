import EngineAPI

/// Reads a sequence's current state as a one-row table.
struct SequenceScan: PlanOperator {
  let sequence: Relation
  let outputs: [TableScan.Output]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try context.session.database.remote?.fetchState(of: sequence)
    let state = context.session.database.visibleState(of: sequence)
    let values: [SQLValue] = [
      .int(state?.last ?? 1), .int(0), .bool(state?.isCalled ?? false),
    ]
    let columns = outputs.map { output in
      let isKnown = values.indices.contains(output.attribute)
      return ColumnVector(.values([isKnown ? values[output.attribute] : .null]))
    }
    return .over(Batch(columns: columns, count: 1))
  }
}
