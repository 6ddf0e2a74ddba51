import EngineAPI

/// A hash join, merge join, or nested loop join; see ``JoinRun``.
struct BatchJoin: PlanOperator {
  let kind: JoinNode.Kind
  let matching: JoinRun.Matching
  let left: PlanNode
  let right: PlanNode
  /// The types of the join keys.
  let types: [TypeID]
  let leftKeys: [any Evaluator]
  let rightKeys: [any Evaluator]
  /// The residual join condition, evaluated on the columns in `shape.pairs`.
  let residual: (any Evaluator)?
  let shape: JoinShape
  /// Set when the left input is much smaller. It is then read first, and only right rows that match
  /// its keys are kept.
  var readsLeftFirst = false
  /// Lets an aggregate on one side skip the groups whose keys do not occur on the other side.
  var groups: GroupKeys?
  /// For each join key, the scan column that supplies it on the side read second. Empty if no rows
  /// of that side may be filtered out.
  var sources: [JoinRuntimeFilter.Source?] = []

  func source(ofColumnAt columnIndex: Int) -> JoinRuntimeFilter.Source? {
    let origin = shape.origin(ofOutput: columnIndex)
    // Filtering the nullable side of an outer join would produce extra NULL-extended rows.
    guard kind != .full, kind != (origin.isLeft ? .right : .left) else { return nil }
    return (origin.isLeft ? left : right).source(ofColumnAt: origin.position)
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try JoinRun(self, context).open()
  }
}
