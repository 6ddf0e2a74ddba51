/// Finds the tables that a plan would read in full if they were large, however few rows they have.
struct PlannedPasses {
  /// With this many rows, a run shows how much of a table an index range covers.
  static let measurableRowCountMin = 1000
  /// The nodes that pass on each row as they get it.
  private static let streamingNodes = ["Project", "Append", "Merge Append", "LockRows", "Result"]

  let session: any RunContext

  /// Call when the plan starts.
  func note(_ root: PlanNode, _ subplans: [SubplanNode]) {
    guard session.recordsPasses else { return }
    visit(root, isLimited: false)
    for subplan in subplans {
      let isLimited = if case .exists = subplan.kind { true } else { false }
      visit(subplan.node, isLimited: isLimited)
    }
  }

  /// - Parameter isLimited: whether each of the node's rows counts toward a limit above it.
  private func visit(_ node: PlanNode, isLimited: Bool) {
    let detail = node.detail
    let stopsEarly = isLimited && detail.filter.isEmpty && detail.joinFilter.isEmpty
    if let table = detail.target?.relation.flatMap(session.catalog.relation) {
      if detail.target?.scan != nil {
        if !stopsEarly, isWhole(node, table) { session.notePass(over: table.id, .query) }
        return
      }
      var seen: Set<ObjectID> = []
      if detail.name == "Delete" { visitReferences(to: table, &seen) }
    }
    let isBelowLimit =
      detail.name == "Limit" || stopsEarly && Self.streamingNodes.contains(detail.name)
    for input in node.inputs { visit(input, isLimited: isBelowLimit) }
  }

  private func isWhole(_ scan: PlanNode, _ table: Relation) -> Bool {
    let conditions = scan.detail.indexConditions + scan.detail.recheckConditions
    guard let first = conditions.first else {
      let isPartial = scan.detail.index.flatMap { session.catalog.index($0.id) }?.predicate != nil
      return scan.detail.name == "Seq Scan" || scan.isIndexScan && !isPartial
    }
    let bounds = conditions.compactMap { if case .call(let call) = $0 { call } else { nil } }
      .filter { ["<", "<=", ">", ">=", "~>=~", "~<~"].contains($0.name) }
    guard bounds.count == conditions.count, case .call(let bound) = first,
      session.database.heaps[table.heap]?.liveCount ?? 0 < Self.measurableRowCountMin,
      let side = bound.arguments.firstIndex(where: { !$0.columns.isEmpty })
    else { return false }
    // A small table cannot show how wide a range is, so one under a blocking lock must not pass.
    if bounds.count > 1 {
      return session.database.locks.held(by: session.number).contains {
        if case .relation = $0.target { $0.holder.mode >= .share } else { false }
      }
    }
    // A range with one end grows with the table, unless it covers the first numbers.
    let isUpperBound = bound.name.hasPrefix("<") == (side == 0)
    return !(isUpperBound && [.int2, .int4, .int8].contains(bound.arguments[side].type.id))
  }

  /// Each deleted row is searched for in the referencing tables.
  private func visitReferences(to table: Relation, _ seen: inout Set<ObjectID>) {
    guard seen.insert(table.id).inserted else { return }
    for reference in WritePlan.references(to: table, session.catalog) {
      guard let child = session.catalog.relation(reference.child) else { continue }
      let columns = reference.constraint.columns
      let isIndexed = session.searchableIndexes(of: child).contains { index in
        index.predicate == nil && Set(index.attributes?.prefix(columns.count) ?? []) == Set(columns)
      }
      for leaf in session.catalog.leaves(of: child) where !isIndexed {
        session.notePass(over: leaf.id, .foreignKey)
      }
      if reference.key.onDelete == .cascade { visitReferences(to: child, &seen) }
    }
  }
}
