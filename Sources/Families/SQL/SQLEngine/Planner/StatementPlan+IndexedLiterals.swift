extension StatementPlan {
  /// The parameters that, with these values, complete the expression of an index: in
  /// `to_tsvector($1, body) @@ $2`, an index on `to_tsvector('english', body)` needs `$1`.
  func parameters(completingIndexesWith values: [SQLValue], _ session: SQLSession) -> Set<Int> {
    func all(_ node: PlanNode) -> [PlanNode] { [node] + node.inputs.flatMap(all) }
    let nodes = all(node) + subplans.flatMap { all($0.node) }
    var numbers: Set<Int> = []
    for scan in nodes.compactMap(\.detail.target?.scan) {
      guard let relation = session.catalog.relation(scan.relation) else { continue }
      let keys = relation.indexes.compactMap(session.catalog.index).flatMap(\.keys)
        .filter { $0.attribute == nil }
      guard !keys.isEmpty else { continue }
      let table = ScannedTable(relation, scan, session)
      for condition in nodes.flatMap(\.detail.filter) {
        for operand in condition.operands {
          let inlined = operand.inlining(values)
          if keys.contains(where: { table.isKey(inlined, $0) }) {
            numbers.formUnion(operand.parameterNumbers)
          }
        }
      }
    }
    return numbers
  }
}

extension BoundExpression {
  /// The expression with its parameters replaced by their values.
  func inlining(_ values: [SQLValue]) -> BoundExpression {
    if case .parameter(let number, let type) = self, values.indices.contains(number - 1) {
      return .constant(values[number - 1], type)
    }
    return mapChildren { $0.inlining(values) }
  }

  /// The operands of the comparisons in a condition.
  fileprivate var operands: [BoundExpression] {
    switch self {
    case .and(let parts), .or(let parts): parts.flatMap(\.operands)
    default: children
    }
  }

  fileprivate var parameterNumbers: [Int] {
    if case .parameter(let number, _) = self { return [number] }
    return children.flatMap(\.parameterNumbers)
  }
}
