import EngineAPI

/// A nested loop join that rescans its inner input for each outer row; see ``RowLoopRun``.
struct RowLoop: RowOperator {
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

  var canPush: Bool {
    outer.canPush && (inner.canPush || inner.facts.rows <= 32 || shape.isSemiOrAnti)
  }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    try outer.push(context) { (left) throws(EngineError) in
      var (hasMatch, wantsMore) = (false, true)
      for (position, id) in outerReferences { context.setOuter(id, to: left[position]) }
      try inner.forEachRow(context) { (right) throws(EngineError) in
        let pair = shape.pair(left) { right[$0] }
        guard try condition?.isTrue(pair, context) != false else { return true }
        hasMatch = true
        if !shape.isSemiOrAnti { wantsMore = try take(shape.output(pair)) }
        return wantsMore && !shape.isSemiOrAnti
      }
      return try shape.lastOutput(left, kind, hasMatch: hasMatch).map(take) ?? wantsMore
    }
  }
}
