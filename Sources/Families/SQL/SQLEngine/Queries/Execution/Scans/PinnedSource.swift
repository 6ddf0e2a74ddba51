import EngineAPI

/// A FROM item without row versions, which returns only its original row during a ``RowRecheck``.
struct PinnedSource: RowOperator {
  let source: PlanNode
  /// One of the item's columns, which the source need not output.
  let column: ColumnID

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard context.pinnedValues[column] != nil else { return try source.open(context) }
    return .over(Batch(row: source.outputs.map { context.pinnedValues[$0] ?? .null }))
  }

  var canPush: Bool { source.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    try context.pinnedValues.isEmpty ? source.push(context, to: take) : open(context).push(to: take)
  }
}

extension Planner {
  /// - Returns: nil unless all of the plan's columns are ``pinnedColumns``.
  func planPinnedSource(_ logical: LogicalPlan, _ conditions: [BoundExpression]) throws(EngineError)
    -> PlanNode?
  {
    guard !pinnedColumns.isEmpty, case let columns = logical.outputs, let column = columns.first,
      pinnedColumns.isSuperset(of: columns)
    else { return nil }
    pinnedColumns.subtract(columns)
    defer { pinnedColumns.formUnion(columns) }
    let node = try plan(logical, conditions: conditions)
    let result = PlanNode(
      node.detail.name, node.outputs, inputs: node.inputs, scanned: node.scanned,
      running: PinnedSource(source: node, column: column))
    (result.facts, result.detail) = (node.facts, node.detail)
    return result
  }
}
