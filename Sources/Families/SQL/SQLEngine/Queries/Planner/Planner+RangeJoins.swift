/// Estimates for range conditions whose bounds come from another table or an outer query.
extension Planner {
  /// The indexed column of a table that a condition bounds by the columns of other tables.
  func rangeKey(of condition: BoundExpression, _ number: Int, _ parts: JoinInputs) -> ColumnID? {
    let (own, plan) = (parts.tables[number], parts.sources[number].plan)
    guard let (id, _, value) = condition.inequality(on: own.contains),
      value.columns.isDisjoint(with: own), !value.columns.isDisjoint(with: parts.all),
      !value.hasSubquery, plan.isTable || plan.canBeProbed, !plan.isSystemView,
      plan.isIndexed(id, session.catalog)
    else { return nil }
    return id
  }

  /// Whether the value is constant during one run of the subquery that is being planned.
  func isOuterValue(_ value: BoundExpression) -> Bool {
    guard !correlation.columns.isEmpty, case let columns = value.columns else { return false }
    return !columns.isEmpty && columns.isSubset(of: correlation.columns)
  }

  /// Whether a condition bounds a column by an outer query's value.
  func isCorrelatedRange(_ condition: BoundExpression) -> Bool {
    guard !correlation.columns.isEmpty else { return false }
    let found = condition.inequality { !correlation.columns.contains($0) }
    return found.map { isOuterValue($0.value) } ?? false
  }
}

extension BoundExpression {
  /// Matches an inequality between a column and a value, in either order.
  func inequality(on isWanted: (ColumnID) -> Bool)
    -> (column: ColumnID, isLower: Bool, value: BoundExpression)?
  {
    guard case .call(let call) = self, call.isOperator, call.arguments.count == 2,
      ["<", "<=", ">", ">="].contains(call.name)
    else { return nil }
    for side in 0...1 {
      guard case .column(let id, _) = call.arguments[side].withoutRelabeling, isWanted(id) else {
        continue
      }
      return (id, call.name.hasPrefix(">") == (side == 0), call.arguments[1 - side])
    }
    return nil
  }
}
