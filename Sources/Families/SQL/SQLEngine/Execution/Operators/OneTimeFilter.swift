import EngineAPI

/// An input that is not even begun unless a condition holds that is the same for all rows.
struct OneTimeFilter: PlanOperator {
  let input: PlanNode
  let condition: any Evaluator

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard try condition.evaluate(.single, context).isTrue(at: 0) else { return .empty }
    return try input.open(context)
  }
}
