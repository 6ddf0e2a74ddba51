import EngineAPI

/// An index nested loop join that looks up the outer keys one batch at a time; see
/// ``LookupJoinRun``.
struct LookupJoin: PlanOperator {
  let kind: JoinNode.Kind
  let probe: IndexProbe
  let reading: TableReading
  /// The residual join condition, evaluated on the columns in `shape.pairs`.
  let residual: (any Evaluator)?
  let shape: JoinShape
  let outer: PlanNode
  /// The plan node to which EXPLAIN ANALYZE attributes the index lookups.
  let inner: PlanNode

  func source(ofColumnAt columnIndex: Int) -> JoinRuntimeFilter.Source? {
    let origin = shape.origin(ofOutput: columnIndex)
    return origin.isLeft ? outer.source(ofColumnAt: origin.position) : nil
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try LookupJoinRun(self, context).open()
  }
}
