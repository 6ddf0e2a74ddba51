import EngineAPI

/// The row properties that a plan may rely on. Use these methods instead of reading
/// ``NodeFacts/order``, so that a debug build verifies the property at run time.
extension Planner {
  /// Whether the node's rows already have the given order and need no sort.
  func isSorted(_ node: PlanNode, by terms: [SortTerm]) -> Bool {
    guard terms.isSatisfied(by: node.facts.order, fixed: node.facts.fixed) else { return false }
    expect(.sorted, terms, of: node)
    return true
  }

  /// The prefix of the node's order that makes rows with equal keys adjacent; nil if there is none.
  func groupOrder(_ keys: [BoundExpression], of node: PlanNode) -> [SortTerm]? {
    let fixed = keys.filter { key in node.facts.fixed.contains { $0.matches(key) } }
    var varying = keys.filter { key in !fixed.contains { $0.matches(key) } }
    var terms: [SortTerm] = []
    for term in node.facts.order where !varying.isEmpty {
      guard let position = varying.firstIndex(where: { $0.matches(term.expression) }) else {
        return nil
      }
      varying.remove(at: position)
      terms.append(term)
    }
    guard varying.isEmpty, !terms.isEmpty else { return nil }
    expect(.sorted, terms + fixed.map(SortTerm.init(ascending:)), of: node)
    return terms
  }

  /// Records that the plan relies on the node's rows being unique on the given keys.
  func expectUnique(_ keys: [BoundExpression], of node: PlanNode) {
    expect(.unique, keys.map(SortTerm.init(ascending:)), of: node)
  }

  private func expect(_ property: RowCheck.Property, _ terms: [SortTerm], of node: PlanNode) {
    #if DEBUG
      // A check reevaluates the keys, which a user-defined function could observe.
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
  /// Whether reevaluating the expression has no side effects and gives the same value.
  var isRepeatable: Bool {
    !isVolatile && !hasSubquery
      && !contains { if case .call(let call) = $0 { call.routineID != nil } else { false } }
  }
}
