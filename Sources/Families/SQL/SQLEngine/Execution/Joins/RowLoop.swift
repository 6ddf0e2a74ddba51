import EngineAPI

/// A nested loop whose inner side runs once for each row of the outer one, see ``RowLoopRun``.
struct RowLoop: PlanOperator {
  let kind: JoinNode.Kind
  let outer: PlanNode
  let inner: PlanNode
  let shape: JoinShape
  /// Over the pairs of the shape.
  let condition: (any Evaluator)?
  /// Columns of the outer side that the inner one names, with their places.
  let bound: [(place: Int, id: ColumnID)]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try RowLoopRun(self, context).open()
  }
}
