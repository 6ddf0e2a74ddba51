import EngineAPI

/// Fast path for an UPDATE or DELETE of one row identified by a unique key.
final class KeyedChange: PlanOperator {
  private let row: KeyedRow
  private let node: ModifyNode
  private let input: PlanNode
  /// The attributes that are assigned the outputs of ``row``, or nil for DELETE.
  private let changed: [Int]?
  /// All attribute numbers, because a write reads the whole row.
  private let allAttributes: [Int]
  /// The general operator, used when the table or transaction rules out this fast path.
  private let fallback: RowChanges
  private let noRows = BatchStream.empty

  /// - Returns: nil if the statement does not identify its row by a unique key.
  init?(_ node: ModifyNode, _ input: PlanNode, otherwise fallback: RowChanges, _ planner: Planner)
    throws(EngineError)
  {
    var outputs: [ColumnID] = []
    switch node.action {
    case .update(_, let values): (changed, outputs) = (values.map(\.attribute), values.map(\.value))
    case .delete: changed = nil
    case .insert, .merge: return nil
    }
    guard let row = try KeyedRow(node.input, outputs, planner) else { return nil }
    allAttributes =
      planner.session.catalog.relation(node.relation).map { Array($0.columns.indices) } ?? []
    self.row = row
    self.node = node
    self.input = input
    self.fallback = fallback
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let plan = try WriteFastPath.keyedChange.plan(for: node.relation, input, context),
      let tree = row.tree(in: plan)
    else { return try fallback.open(context) }
    let writer = try RowWriter(
      plan, changed: plan.generated.isEmpty ? [] : node.changedColumns, context)
    let versions = try row.versions(tree, plan.heap, fetching: allAttributes, context)
    if changed != nil { tree.prefetchForInsert() }
    for version in versions where plan.heap.isVisible(version, to: context.visibility) {
      if try change(version, writer), node.isCounted { context.affectedCount += 1 }
    }
    writer.finish()
    try context.endWrite()
    return noRows
  }

  /// - Returns: true if the row was updated or deleted.
  private func change(_ version: Int, _ writer: RowWriter) throws(EngineError) -> Bool {
    let context = writer.context
    guard let changed else {
      let named = row.attributes.map { writer.heap.value(version, $0) }
      guard try row.accepts(named, context) else { return false }
      return try writer.delete(version) { (newest) throws(EngineError) in
        try changes(movedTo: newest, context) != nil
      } != nil
    }
    let before = writer.stored(version)
    let named = row.attributes.map { before[$0] }
    guard try row.accepts(named, context) else { return false }
    var after = before
    for index in changed.indices {
      after[changed[index]] = try row.output(index, of: named, context)
    }
    return try writer.update(version, from: before, to: after) { (newest) throws(EngineError) in
      try changes(movedTo: newest, context)
    } != nil
  }

  /// Rechecks a concurrently updated row with the full plan and returns the assignments for its
  /// newest version.
  private func changes(movedTo newest: Int, _ context: ExecutionContext) throws(EngineError)
    -> [(Int, SQLValue)]?
  {
    let unknown = input.outputs.map { _ in SQLValue.null }
    return try ModifiedRow(unknown, RowRecheck(input, context, JoinedRows()))
      .changes(node, movedTo: newest)
  }
}
