import EngineAPI

/// Forwards its input unchanged. It represents a plan node, such as Hash or Materialize, whose work
/// the parent join does.
struct PassThrough: PlanOperator {
  let input: PlanNode

  func source(ofColumnAt columnIndex: Int) -> JoinRuntimeFilter.Source? {
    input.source(ofColumnAt: columnIndex)
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try input.open(context)
  }
}
