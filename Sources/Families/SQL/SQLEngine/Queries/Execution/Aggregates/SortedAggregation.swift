import EngineAPI

/// GROUP BY over input sorted by the group keys; see ``SortedAggregateRun``.
struct SortedAggregation: PlanOperator {
  let input: PlanNode
  let grouping: CompiledGrouping

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    SortedAggregateRun(grouping, context).open(try input.open(context))
  }
}
