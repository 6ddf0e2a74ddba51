import EngineAPI

/// Plans INSERT, UPDATE, DELETE and MERGE.
extension Planner {
  func planModify(_ node: ModifyNode) throws(EngineError) -> PlanNode {
    let isInterleaved = node.input.runsStatements || node.returnsEachRow && node.input.hasEffects
    pullsRows = isInterleaved
    if session.shardMap != nil { lockedVersions.formUnion(node.inputColumns.prefix(1)) }
    let input = try plan(node.input)
    if session.shardMap != nil { noteWrite(node, of: input) }
    let general = try RowChanges(node, input, isInterleaved: isInterleaved, self)
    return PlanNode(
      "Modify", node.returning?.map(\.id) ?? [], inputs: [input],
      running: try WriteFastPath.operation(for: node, input, otherwise: general, self) ?? general)
  }
}
