import EngineAPI

/// Plans INSERT, UPDATE, DELETE and MERGE.
extension Planner {
  func planModify(_ node: ModifyNode) throws(EngineError) -> PlanNode {
    let isInterleaved = node.input.runsStatements || node.returnsEachRow && node.input.hasEffects
    pullsRows = isInterleaved
    let input = try plan(node.input)
    let general = try RowChanges(node, input, isInterleaved: isInterleaved, self)
    return PlanNode(
      "Modify", node.returning?.map(\.id) ?? [], inputs: [input],
      running: try fastPath(for: node, input, otherwise: general) ?? general)
  }

  /// A fast-path operator for a simple write; nil if none applies.
  private func fastPath(for node: ModifyNode, _ input: PlanNode, otherwise general: RowChanges)
    throws(EngineError) -> (any PlanOperator)?
  {
    guard general.isPlain, node.viewRow == nil else { return nil }
    if case .insert(let given, _) = node.action {
      if node.input.isSingleRow { return SingleRowInsert(input, given, node, otherwise: general) }
      return general.isInterleaved
        ? nil : ColumnwiseInsert(given, node, input, otherwise: general)
    }
    return general.isInterleaved ? nil : try KeyedChange(node, input, otherwise: general, self)
  }
}
