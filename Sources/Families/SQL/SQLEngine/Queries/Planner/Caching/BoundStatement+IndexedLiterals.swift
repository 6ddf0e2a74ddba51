extension BoundStatement {
  /// The parameters that, with these values, complete the expression or predicate of an index: in
  /// `to_tsvector($1, body) @@ $2`, an index on `to_tsvector('english', body)` needs `$1`.
  func parameters(completingIndexesWith values: [SQLValue], _ session: any PlanningContext) -> Set<
    Int
  > {
    func indexes(of table: ObjectID) -> [IndexDefinition] {
      (session.catalog.relation(table)?.indexes ?? []).compactMap(session.catalog.index).filter {
        $0.attributes == nil || $0.predicate != nil
      }
    }
    guard bindings.locks.contains(where: { !indexes(of: $0.relation).isEmpty }) else { return [] }
    let planner = planner(session)
    guard let root = try? planner.plan(query.plan) else { return [] }
    let nodes = root.subtree + planner.subplans.flatMap(\.node.subtree)
    var numbers: Set<Int> = []
    for scan in nodes.compactMap(\.detail.target?.scan) {
      guard let relation = session.catalog.relation(scan.relation) else { continue }
      let keys = indexes(of: relation.id).flatMap(\.keys).filter { $0.attribute == nil }
      let predicates = indexes(of: relation.id).flatMap { $0.predicate?.bound.conjuncts ?? [] }
      let table = ScannedTable(relation, scan, session)
      for condition in nodes.flatMap(\.detail.filter) {
        if predicates.contains(
          where: table.byAttribute(condition.inlining(values, session)).matches)
        {
          numbers.formUnion(condition.parameterNumbers)
        }
        for operand in condition.operands {
          let inlined = operand.inlining(values, session)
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

  /// The operands of the comparisons in a condition.
  fileprivate var operands: [BoundExpression] {
    switch self {
    case .and(let parts), .or(let parts): parts.flatMap(\.operands)
    default: children
    }
  }

  var parameterNumbers: [Int] {
    if case .parameter(let number, _) = self { return [number] }
    return children.flatMap(\.parameterNumbers)
  }
}
