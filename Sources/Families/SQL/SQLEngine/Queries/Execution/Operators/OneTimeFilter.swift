import EngineAPI

/// Opens its input only if a condition that does not depend on the rows is true.
struct OneTimeFilter: RowOperator {
  let input: PlanNode
  let condition: any Evaluator

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard try condition.isTrue([], context) else { return .empty }
    return try input.open(context)
  }

  var canPush: Bool { input.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    if try condition.isTrue([], context) { try input.push(context, to: take) }
  }
}
