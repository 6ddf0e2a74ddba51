import EngineAPI
import SQLSyntax

/// Combines sorted inputs without sorting them again.
///
/// **Source:** PostgreSQL 15, `generate_orderedappend_paths`.
extension Planner {
  /// Reads range partitions one after another, if the first sort key is their partition key.
  /// - Parameter nodes: one sorted scan for each partition.
  func orderedAppend(_ nodes: [PlanNode], by terms: [SortTerm]) -> PlanNode? {
    guard let first = terms.first else { return nil }
    let bounds = nodes.compactMap { lowerBound(ofPartition: $0, on: first.expression) }
    guard bounds.count == nodes.count, bounds.allSatisfy({ $0.parents == bounds[0].parents }) else {
      return nil
    }
    let key = KeyOrder.Term(type: first.keyTerm.type, isDescending: false, nullsFirst: true)
    var inputs = nodes.indices.sorted {
      KeyOrder.compare(bounds[$0].value, bounds[$1].value, key) < 0
    }
    .map { nodes[$0] }
    if first.isDescending { inputs.reverse() }
    let outputs = nodes[0].outputs
    let positions = inputs.map { node in outputs.compactMap(node.outputs.firstIndex) }
    let result = PlanNode(
      "Append", outputs, inputs: inputs, running: Append(inputs: inputs, columnIndexes: positions))
    result.facts.rows = inputs.reduce(0) { $0 + $1.facts.rows }
    result.facts.order = terms
    return result
  }

  /// - Returns: NULL for MINVALUE; nil unless the node scans a range partition on just this key.
  private func lowerBound(ofPartition node: PlanNode, on key: BoundExpression)
    -> (parents: [ObjectID], value: SQLValue)?
  {
    guard let scan = node.subtree.lazy.compactMap({ $0.detail.target?.scan }).first,
      let attribute = scan.outputs.first(where: { key.isColumn($0.id) })?.attribute, attribute >= 0,
      let table = session.catalog.relation(scan.relation),
      case .range(let from, _)? = table.partitionBound, from.count == 1,
      let parent = table.parents.first.flatMap(session.catalog.relation),
      let own = parent.partitioning?.keys.first, own.operatorClass == nil,
      own.attribute.map({ parent.columns[$0].name }) == table.columns[attribute].name,
      own.bound.type.comparedAs == key.type.comparedAs
    else { return nil }
    guard case .value(let value) = from[0] else { return (table.parents, .null) }
    return (table.parents, value)
  }

  /// Plans UNION ALL as a Merge Append; nil if it cannot deliver the order.
  func planMergedUnion(_ node: SetOperationNode, _ wanted: RequiredOrdering) throws(EngineError)
    -> PlanNode?
  {
    let positions = wanted.terms.compactMap {
      node.outputs.firstIndex(where: $0.expression.isColumn)
    }
    guard node.kind == .union, node.isAll, !positions.isEmpty, positions.count == wanted.terms.count
    else { return nil }
    let first = subplans.count
    let whole = try planSetOperation(node, isPulled: false)
    let cost =
      whole.facts.cost + settings.sort(rows: whole.facts.rows, limit: wanted.rowLimit).start
    return try replanned(.setOperation(node), for: wanted, below: cost, subplansFrom: first) {
      () throws(EngineError) in try merged(node, wanted, keyPositions: positions)
    } ?? whole
  }

  private func merged(_ node: SetOperationNode, _ wanted: RequiredOrdering, keyPositions: [Int])
    throws(EngineError) -> PlanNode?
  {
    var (inputs, positions, isAnySorted) = ([PlanNode](), [[Int]](), false)
    for member in members(of: node) {
      var own = wanted
      for (index, position) in keyPositions.enumerated() {
        let (id, keyType) = (member.columns[position], wanted.terms[index].expression.type)
        // A member's column can have another collation than the union's.
        guard type(of: id) == keyType.comparedAs else { return nil }
        own.terms[index].expression = .column(id, keyType)
      }
      let (input, isSorted) = try planPresorted(member.plan, own)
      isAnySorted = isAnySorted || isSorted
      inputs.append(isSorted ? input : try planSort(input, own.terms))
      positions.append(member.columns.compactMap(input.outputs.firstIndex))
    }
    guard isAnySorted else { return nil }
    let order = try CompiledOrder(wanted.terms, ExpressionCompiler(node.outputs, self))
    let merge = MergeAppend(
      inputs: inputs, columnIndexes: positions, keys: order.keys, order: order.order)
    let result = PlanNode("Merge Append", node.outputs, inputs: inputs, running: merge)
    result.detail.sortKeys = wanted.terms
    result.facts.rows = inputs.reduce(0) { $0 + $1.facts.rows }
    result.facts.startCost = inputs.reduce(0) { $0 + $1.facts.startCost }
    result.facts.order = wanted.terms
    return result
  }
}
