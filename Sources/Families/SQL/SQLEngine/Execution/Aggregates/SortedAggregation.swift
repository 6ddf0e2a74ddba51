import EngineAPI

/// GROUP BY of rows that come in an order of the keys, see ``SortedAggregateRun``.
struct SortedAggregation: PlanOperator {
  let input: PlanNode
  let grouping: CompiledGrouping

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    SortedAggregateRun(grouping, context).open(try input.open(context))
  }
}
