import EngineAPI

/// Hash aggregation, with one hash table per grouping set. Also handles aggregates without GROUP
/// BY.
struct HashAggregation: PlanOperator {
  let input: PlanNode
  let grouping: CompiledGrouping
  /// The key indexes of each grouping set.
  let sets: [[Int]]
  /// The ID under which a join may register a ``GroupKeyFilter``; nil for multiple grouping sets.
  let filterID: ColumnID?

  func source(ofColumnAt position: Int) -> JoinRuntimeFilter.Source? {
    filterID != nil && position < grouping.keys.count
      ? input.source(of: grouping.keys[position]) : nil
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    var runs: [AggregateRun] = []
    for set in sets { runs.append(try AggregateRun(grouping, set: set, context)) }
    let wanted = filterID.flatMap { context.operatorState.groupKeyFilters[$0] }
    let rows = try input.open(context)
    while var batch = try rows.next() {
      try context.checkInterrupt()
      if let wanted {
        batch = try wanted.narrowed(batch, grouping.keys, context)
        if batch.count == 0 { continue }
      }
      for run in runs { try run.add(batch) }
    }
    var result: Batch?
    for run in runs {
      let part = try run.finish()
      if result == nil { result = part } else { result?.append(part) }
    }
    context.meter?.record(memorySizeBytes: result?.sizeBytes ?? 0)
    return .over(result ?? .empty(columnCount: grouping.outputCount))
  }
}
