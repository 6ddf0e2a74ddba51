/// Decides whether PostgreSQL can plan a FULL JOIN. Once simplified, its condition must be constant
/// or require an equality between the two sides.
///
/// **Source:** PostgreSQL 15, `joinpath.c` and `prepqual.c`. **Differs:** constant expressions are
/// not evaluated, so a condition is accepted if some value of theirs would make it acceptable.
struct FullJoinRule {
  let left: Set<ColumnID>
  let right: Set<ColumnID>

  func accepts(_ conditions: [BoundExpression]) -> Bool {
    keys(of: .and(conditions), being: true)?.isEmpty != true
  }

  /// The comparisons whose sides are equal whenever the condition has this value.
  /// - Returns: nil if the condition may simplify to a constant.
  private func keys(of condition: BoundExpression, being value: Bool) -> [BoundExpression]? {
    guard !condition.columns.isEmpty else { return nil }
    switch (condition, value) {
    case (.not(let operand), _): return keys(of: operand, being: !value)
    case (.and(let parts), true), (.or(let parts), false):
      return keys(ofEach: parts, being: value, neutral: value)?.flatMap { $0 }
    case (.or(let parts), true), (.and(let parts), false):
      guard let branches = keys(ofEach: parts, being: value, neutral: !value) else { return nil }
      return branches.first?.filter { key in
        branches.allSatisfy { $0.contains { $0.matches(key) } }
      }
    case (.call(let call), _)
    where call.isOperator && call.arguments.count == 2 && ["=", "<>"].contains(call.name):
      let isEqual: Bool = (call.name == "=") == value
      for (a, b) in zip(call.arguments, call.arguments.reversed()) {
        if let truth = literal(b) { return keys(of: a, being: truth == isEqual) }
        if isEqual, reads(a, from: left, not: right), reads(b, from: right, not: left) {
          return [condition]
        }
      }
      return []
    default: return []
    }
  }

  private func keys(ofEach parts: [BoundExpression], being value: Bool, neutral: Bool)
    -> [[BoundExpression]]?
  {
    let relevant: [BoundExpression] = parts.filter { literal($0) != neutral }
    let found: [[BoundExpression]] = relevant.compactMap { keys(of: $0, being: value) }
    return found.count == relevant.count ? found : nil
  }

  private func literal(_ expression: BoundExpression) -> Bool? {
    if case .constant(.bool(let truth), _) = expression { truth } else { nil }
  }

  private func reads(_ operand: BoundExpression, from side: Set<ColumnID>, not other: Set<ColumnID>)
    -> Bool
  {
    !operand.columns.isDisjoint(with: side) && operand.columns.isDisjoint(with: other)
  }
}
