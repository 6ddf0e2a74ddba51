/// Formats a plan node's conditions, sort keys, and group keys for EXPLAIN, in PostgreSQL's line
/// order.
struct ExplainFormatter {
  private let node: PlanNode
  private let detail: NodeDetail
  private let filter: [BoundExpression]
  private let text: ExpressionText
  private let actual: PlanTree.Actual?
  /// The node's own measurements, if it was measured.
  var reading: PlanMeter.Reading?

  init(
    _ node: PlanNode, _ detail: NodeDetail, _ folded: [BoundExpression],
    _ text: ExpressionText, _ actual: PlanTree.Actual?
  ) {
    self.node = node
    self.detail = detail
    filter = detail.filter + folded
    self.text = text
    self.actual = actual
  }

  /// The node's display name. UNION and grouping sets are recognized by their group keys.
  var name: String {
    switch detail.name {
    case "Append" where !detail.groupKeys.isEmpty: "HashAggregate"
    case "HashAggregate"
    where detail.groupKeys.count > 1 && detail.groupKeys.contains(where: \.isEmpty):
      "MixedAggregate"
    case "Filter": "Subquery Scan"
    default: detail.name
    }
  }

  var strategy: String? {
    switch name {
    case "HashAggregate": "Hashed"
    case "MixedAggregate": "Mixed"
    case _ where name.hasPrefix("HashSetOp"): "Hashed"
    case "Aggregate": detail.groupKeys.first?.isEmpty == false ? "Hashed" : "Plain"
    case "GroupAggregate", "Unique": "Sorted"
    default: nil
    }
  }

  /// All of the node's index, join, and filter conditions.
  private var conditions: [BoundExpression] {
    detail.indexConditions + detail.hashConditions + detail.mergeConditions + detail.joinFilter
      + filter
  }

  var conditionText: String { conditions.isEmpty ? "" : text.text(conditions) }

  var conditionCount: Int {
    (conditions + detail.recheckConditions).reduce(0) { $0 + $1.conjuncts.count }
  }

  var details: [PlanTree.Detail] {
    var details: [PlanTree.Detail] = []
    func add(_ name: String, _ conditions: [BoundExpression]) {
      if !conditions.isEmpty {
        details.append(.init(name: name, value: .text(text.text(conditions))))
      }
    }
    func addRemoved(_ name: String, _ count: Int?, _ conditions: [BoundExpression]) {
      guard !conditions.isEmpty, let count, let loops = actual?.loops, loops > 0, count > 0 else {
        return
      }
      let each = (Double(count) / Double(loops)).rounded()
      details.append(.init(name: name, value: .number(each, decimals: 0)))
    }
    addKeys(to: &details)
    add("Run Condition", detail.runConditions)
    add("One-Time Filter", detail.oneTimeFilter)
    add(name.hasPrefix("Tid") ? "TID Cond" : "Index Cond", detail.indexConditions)
    add("Order By", detail.indexOrder)
    add("Recheck Cond", detail.recheckConditions)
    addRemoved(
      "Rows Removed by Index Recheck", reading?.failedRecheckCount, detail.recheckConditions)
    add("Merge Cond", detail.mergeConditions.map { oriented($0) })
    add("Hash Cond", detail.hashConditions.map { oriented($0) })
    add("Join Filter", detail.joinFilter)
    addRemoved(
      "Rows Removed by Join Filter", actual?.exclusiveWork.filteredPairs, detail.joinFilter)
    add("Filter", filter)
    addRemoved("Rows Removed by Filter", actual?.exclusiveWork.filtered, filter)
    if let count = reading?.lossyBlockCount, count > 0 {
      details.append(.init(name: "Lossy Heap Blocks", value: .number(Double(count), decimals: 0)))
    }
    if name == "Index Only Scan", let actual, actual.loops > 0 {
      details.append(
        .init(
          name: "Heap Fetches",
          value: .number(Double(actual.exclusiveWork.heapFetches), decimals: 0))
      )
    }
    if let blockCount = actual?.exclusiveWork.heapBlocks, blockCount > 0 {
      details.append(
        .init(name: "Exact Heap Blocks", value: .number(Double(blockCount), decimals: 0)))
    }
    return details
  }

  /// Reorders a join equality so that the outer side's operand comes first.
  private func oriented(_ condition: BoundExpression) -> BoundExpression {
    guard case .call(var call) = condition, call.arguments.count == 2, node.inputs.count == 2 else {
      return condition
    }
    let first = call.arguments[0].columns
    guard !first.isEmpty, first.isSubset(of: node.inputs[1].outputs),
      first.isDisjoint(with: node.inputs[0].outputs)
    else { return condition }
    call.arguments.reverse()
    return .call(call)
  }

  private func addKeys(to details: inout [PlanTree.Detail]) {
    if !detail.sortKeys.isEmpty {
      details.append(.init(name: "Sort Key", value: .list(detail.sortKeys.map { text.text($0) })))
      if detail.presortedCount > 0 {
        let keys = detail.sortKeys.prefix(detail.presortedCount)
        details.append(.init(name: "Presorted Key", value: .list(keys.map { text.text($0) })))
      }
    }
    let isOneSet = detail.groupKeys.count == 1
    for keys in detail.groupKeys where !(isOneSet && keys.isEmpty) {
      let words = keys.isEmpty ? ["()"] : keys.map { text.text($0) }
      let name = isOneSet || keys.isEmpty ? "Group Key" : "Hash Key"
      details.append(.init(name: name, value: .list(words)))
    }
  }
}
