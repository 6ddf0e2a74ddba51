import EngineAPI

/// Joins by hashing, by merging, or by testing all pairs; see ``JoinRun``.
struct BatchJoin: PlanOperator {
  let kind: JoinNode.Kind
  let matching: JoinRun.Matching
  let left: PlanNode
  let right: PlanNode
  /// Of the keys.
  let types: [TypeID]
  let leftKeys: [any Evaluator]
  let rightKeys: [any Evaluator]
  /// Over the pairs of the shape.
  let residual: (any Evaluator)?
  let shape: JoinShape
  /// The left side is much smaller: it is read first, and of the right side only what has its keys
  /// is kept.
  var readsLeftFirst = false
  /// The groups of one side, which need not be there for keys that the other side does not have.
  var groups: GroupKeys?
  /// For each key, where the side that is read second has it from; empty if all its rows count.
  var sources: [JoinRuntimeFilter.Source?] = []

  func source(ofColumnAt place: Int) -> JoinRuntimeFilter.Source? {
    let origin = shape.origin(ofOutput: place)
    // A row that has lost its partners would be filled up with NULL.
    guard kind != .full, kind != (origin.isLeft ? .right : .left) else { return nil }
    return (origin.isLeft ? left : right).source(ofColumnAt: origin.place)
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try JoinRun(self, context).open()
  }
}
