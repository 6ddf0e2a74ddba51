import EngineAPI

/// Hands on what its input gives: the join above does what the node stands for in a plan, as
/// hashing the rows or keeping them.
struct PassThrough: PlanOperator {
  let input: PlanNode

  func source(ofColumnAt place: Int) -> JoinRuntimeFilter.Source? {
    input.source(ofColumnAt: place)
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try input.open(context)
  }
}
