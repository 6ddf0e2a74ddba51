import Core

/// UPDATE or DELETE of the row that a unique key finds.
final class KeyedChange: PlanOperator {
  private let row: KeyedRow
  private let node: ModifyNode
  private let input: PlanNode
  /// The attributes that get other values, and where these are in what ``row`` gives; nil for
  /// DELETE.
  private let changes: [(attribute: Int, place: Int)]?
  /// For tables and transactions for which more has to be done.
  private let general: RowChanges
  private let noRows = BatchStream.empty

  init(_ row: KeyedRow, _ node: ModifyNode, _ input: PlanNode, otherwise general: RowChanges) {
    self.row = row
    self.node = node
    self.input = input
    self.general = general
    if case .update(_, let values) = node.action {
      changes = values.compactMap { value in
        input.outputs.firstIndex(of: value.value).map { (value.attribute, $0) }
      }
    } else {
      changes = nil
    }
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard context.meter == nil, context.session.transaction?.serializable == nil,
      let plan = try context.session.writePlan(node.relation), plan.isPlain,
      let tree = row.tree(in: plan)
    else { return try general.open(context) }
    let writer = try RowWriter(plan, context)
    for version in try row.versions(tree, plan.heap, context) {
      let stored = changes == nil ? nil : writer.stored(version)
      guard let values = try row.outputs(version, plan.heap, stored: stored, context) else {
        continue
      }
      if try change(version, stored, values, writer), node.isCounted { context.affectedCount += 1 }
    }
    try writer.finish()
    return noRows
  }

  /// - Returns: whether something was done.
  private func change(
    _ version: Int, _ stored: [SQLValue]?, _ values: [SQLValue], _ writer: RowWriter
  )
    throws(EngineError) -> Bool
  {
    let source = { [input] in
      ModifiedRow(Batch(row: values), 0, RowRecheck(input, writer.context, []))
    }
    guard let changes else {
      return try writer.delete(version) { (newest) throws(EngineError) in
        try source().changes(node, movedTo: newest) != nil
      } != nil
    }
    return try writer.update(
      version, stored: stored, changes.map { ($0.attribute, values[$0.place]) }
    ) {
      (newest) throws(EngineError) in
      try source().changes(node, movedTo: newest)
    } != nil
  }
}
