import EngineAPI

/// A nested loop join that rescans its inner input for each outer row; see ``RowLoopRun``.
struct RowLoop: PlanOperator {
  let kind: JoinNode.Kind
  let outer: PlanNode
  let inner: PlanNode
  let shape: JoinShape
  /// The join condition, evaluated on the columns in `shape.pairs`.
  let condition: (any Evaluator)?
  /// The outer columns that the inner plan references, with their indexes in the outer input.
  let outerReferences: [(position: Int, id: ColumnID)]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try RowLoopRun(self, context).open()
  }
}
