import EngineAPI

/// Plans the scan of a table together with its descendants.
extension Planner {
  func planHierarchyScan(
    _ relation: Relation, _ scan: TableScan, _ conditions: [BoundExpression],
    _ wanted: RequiredOrdering?
  ) throws(EngineError) -> PlanNode {
    // Without a limit, sorting all rows costs about as much as merging them.
    let wanted = wanted.flatMap { $0.isLimited || $0.rowLimit != nil ? $0 : nil }
    var nodes: [PlanNode] = []
    for member in try memberScans(relation, scan, conditions) {
      wantedOrder = wanted
      nodes.append(try planScan(member, conditions))
    }
    guard let first = nodes.first else {
      let kept = scan.outputs.filter { needed.contains($0.id) }.map(\.id)
      return PlanNode(
        "Result", kept, running: FixedRows(rows: .empty(columnCount: kept.count)))
    }
    if nodes.count == 1 { return first }
    if let wanted, let node = try merged(nodes, by: wanted.terms) { return node }
    return PlanNode(
      "Append", first.outputs, inputs: nodes,
      running: Append(inputs: nodes, columnIndexes: Self.positions(of: first.outputs, in: nodes)))
  }

  /// - Returns: nil if no scan is in that order already.
  private func merged(_ scans: [PlanNode], by terms: [SortTerm]) throws(EngineError) -> PlanNode? {
    let (outputs, keys) = (scans[0].outputs, terms.map(\.expression))
    guard keys.allSatisfy({ $0.columns.isSubset(of: outputs) }) else { return nil }
    let areSorted = scans.map { isSorted($0, by: terms) }
    guard !terms.isEmpty, areSorted.contains(true) else { return nil }
    let nodes = try zip(scans, areSorted).map { (scan, isInOrder) throws(EngineError) in
      isInOrder ? scan : try planSort(scan, terms)
    }
    if let append = orderedAppend(nodes, by: terms) { return append }
    let merge = MergeAppend(
      inputs: nodes, columnIndexes: Self.positions(of: outputs, in: nodes),
      keys: try ExpressionCompiler(outputs, self).compile(keys),
      order: KeyOrder(terms: terms.map(\.keyTerm)))
    let result = PlanNode("Merge Append", outputs, inputs: nodes, running: merge)
    result.detail.sortKeys = terms
    result.facts = NodeFacts(
      rows: nodes.reduce(0) { $0 + $1.facts.rows },
      startCost: nodes.reduce(0) { $0 + $1.facts.startCost },
      cost: nodes.reduce(0) { $0 + $1.facts.cost })
    result.facts.order = terms
    return result
  }

  private static func positions(of columns: [ColumnID], in nodes: [PlanNode]) -> [[Int]] {
    nodes.map { node in columns.map { node.outputs.firstIndex(of: $0) ?? 0 } }
  }

  /// A scan for each table that may contain matching rows. All scans output the same columns.
  private func memberScans(
    _ relation: Relation, _ scan: TableScan, _ conditions: [BoundExpression]
  ) throws(EngineError) -> [TableScan] {
    let mode = locks.filter { $0.relation == relation.id }.map(\.mode).max() ?? .accessShare
    let members = try session.resolving { () throws(EngineError) in
      let members = PartitionPruning(scan, conditions, session).members(of: relation)
      for member in members where !isTentative { try session.lock(member.id, mode) }
      return members
    }
    locks += members.filter { $0.id != relation.id }.map { ($0.id, mode) }
    noteParameters(in: conditions, of: scan, pruning: members)
    var scans: [TableScan] = []
    for member in members where !member.isPartitioned {
      let attributes = member.attributes(matching: relation)
      var outputs: [TableScan.Output] = []
      for output in scan.outputs {
        var copy = output
        if output.attribute >= 0 {
          guard let attribute = attributes[output.attribute] else {
            throw .internalError("a table without a column that it inherits")
          }
          copy.attribute = attribute
        } else if output.attribute == TableScan.System.version {
          copy.attribute = TableScan.System.address
        }
        outputs.append(copy)
      }
      scans.append(TableScan(relation: member.id, alias: scan.alias, outputs: outputs))
    }
    return scans
  }
}
