/// The conditions and sort orders of a whole plan, in terms of the columns of its scans and with
/// the values of its parameters.
struct PlanConditions {
  /// Bounds the expansion of computed columns, which can double at each level.
  private static let expansionCountMax = 200

  private(set) var scans: [PlanNode] = []
  /// The conjuncts of all filters, index conditions and join conditions.
  private(set) var conditions: [BoundExpression] = []
  /// The orders of which only the first rows are needed.
  private(set) var orders: [[SortTerm]] = []
  private let origins: [ColumnID: ColumnOrigin]
  private let parameters: [SQLValue]

  init(_ last: LastPlan) {
    self.init(last.plan.node, last.plan.subplans, last.plan.columnOrigins, last.parameters)
  }

  init(
    _ root: PlanNode, _ subplans: [SubplanNode], _ origins: [ColumnID: ColumnOrigin],
    _ parameters: [SQLValue]
  ) {
    (self.origins, self.parameters) = (origins, parameters)
    for node in [root] + subplans.map(\.node) { add(node, isLimited: false) }
  }

  private mutating func add(_ node: PlanNode, isLimited: Bool) {
    let detail = node.detail
    // A bitmap heap scan has the conditions of its inputs.
    let isScan = detail.target?.scan != nil
    if isScan { scans.append(node) }
    let all =
      detail.filter + detail.indexConditions + detail.recheckConditions + detail.hashConditions
      + detail.mergeConditions + detail.joinFilter
    conditions += all.flatMap { resolved($0).conjuncts }
    if isLimited, !detail.sortKeys.isEmpty { addOrder(detail.sortKeys) }
    if isLimited, node.isIndexScan, detail.indexConditions.isEmpty { addOrder(node.facts.order) }
    for id in node.outputs where detail.name == "Aggregate" && Self.readsOneTable(node) {
      guard case .aggregate(let call)? = origins[id], ["min", "max"].contains(call.name),
        let argument = call.arguments.first
      else { continue }
      addOrder([SortTerm(expression: argument, isDescending: false, nullsFirst: false)])
    }
    for input in node.inputs where !isScan {
      add(input, isLimited: isLimited || detail.name == "Limit")
    }
  }

  /// Only then can an index supply a minimum or a maximum.
  private static func readsOneTable(_ node: PlanNode) -> Bool {
    node.detail.join == nil && node.inputs.allSatisfy(readsOneTable)
  }

  private mutating func addOrder(_ terms: [SortTerm]) {
    let order = terms.map {
      SortTerm(
        expression: resolved($0.expression), isDescending: $0.isDescending,
        nullsFirst: $0.nullsFirst)
    }
    orders.append(order)
  }

  private func resolved(_ expression: BoundExpression) -> BoundExpression {
    var count = 0
    func expanded(_ part: BoundExpression) -> BoundExpression {
      guard case .column(let id, _) = part else { return part.mapChildren(expanded) }
      guard count < Self.expansionCountMax, case .expression(let definition)? = origins[id] else {
        return part
      }
      count += 1
      return expanded(definition)
    }
    return expanded(expression).inlining(parameters)
  }
}
