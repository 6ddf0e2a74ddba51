import EngineAPI

/// A nested loop whose inner side is an index scan: its keys are looked up a batch at a time, see
/// ``LookupJoinRun``.
struct LookupJoin: PlanOperator {
  let kind: JoinNode.Kind
  let probe: IndexProbe
  let reading: TableReading
  /// Over the pairs of the shape.
  let residual: (any Evaluator)?
  let shape: JoinShape
  let outer: PlanNode
  /// The node that the lookups stand for, in what EXPLAIN ANALYZE counts.
  let inner: PlanNode

  func source(ofColumnAt place: Int) -> JoinRuntimeFilter.Source? {
    let origin = shape.origin(ofOutput: place)
    return origin.isLeft ? outer.source(ofColumnAt: origin.place) : nil
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try LookupJoinRun(self, context).open()
  }
}
