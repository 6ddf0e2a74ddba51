import EngineAPI

/// Opens its input only if a condition that does not depend on the rows is true.
struct OneTimeFilter: PlanOperator {
  let input: PlanNode
  let condition: any Evaluator

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard try condition.evaluate(.single, context).isTrue(at: 0) else { return .empty }
    return try input.open(context)
  }
}
