import EngineAPI

/// The properties of a node's rows on which a plan may rely. Always ask here instead of reading
/// ``NodeFacts/order``: a debug build then verifies the property while the plan runs.
extension Planner {
  /// Whether the node's rows are in an order, so that they need no sort.
  func isSorted(_ node: PlanNode, by terms: [SortTerm]) -> Bool {
    guard terms.isSatisfied(by: node.facts.order, fixed: node.facts.fixed) else { return false }
    expect(.sorted, terms, of: node)
    return true
  }

  /// The part of the node's order in which rows with equal keys are adjacent; nil if there is none.
  func groupOrder(_ keys: [BoundExpression], of node: PlanNode) -> [SortTerm]? {
    let fixed = keys.filter { key in node.facts.fixed.contains { $0.matches(key) } }
    var varying = keys.filter { key in !fixed.contains { $0.matches(key) } }
    var terms: [SortTerm] = []
    for term in node.facts.order where !varying.isEmpty {
      guard let place = varying.firstIndex(where: { $0.matches(term.expression) }) else {
        return nil
      }
      varying.remove(at: place)
      terms.append(term)
    }
    guard varying.isEmpty, !terms.isEmpty else { return nil }
    expect(.sorted, terms + fixed.map(SortTerm.init(ascending:)), of: node)
    return terms
  }

  /// Notes that the plan relies on the node having at most one row for each value of some keys.
  func expectUnique(_ keys: [BoundExpression], of node: PlanNode) {
    expect(.unique, keys.map(SortTerm.init(ascending:)), of: node)
  }

  private func expect(_ property: RowCheck.Property, _ terms: [SortTerm], of node: PlanNode) {
    #if DEBUG
      // A check computes the keys again, which a user's function could notice.
      let varying = terms.filter { !$0.expression.isFixed }
      let checked = Array(varying.prefix { $0.expression.isRepeatable })
      guard !checked.isEmpty, property == .sorted || checked.count == varying.count,
        let order = try? CompiledOrder(checked, ExpressionCompiler(node.outputs, self))
      else { return }
      node.checks.append(RowCheck(property: property, order: order))
    #endif
  }
}

extension SortTerm {
  init(ascending expression: BoundExpression) {
    self.init(expression: expression, isDescending: false, nullsFirst: false)
  }
}

extension BoundExpression {
  /// Whether computing it a second time has no effect and gives the same value.
  fileprivate var isRepeatable: Bool {
    !isVolatile && !hasSubquery
      && !contains { if case .call(let call) = $0 { call.routineID != nil } else { false } }
  }
}
