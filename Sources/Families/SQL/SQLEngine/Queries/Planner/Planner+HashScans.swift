import EngineAPI

/// Plans a ``HashScan`` for a subquery that is not unnested because it can fail on unmatched rows.
extension Planner {
  func allowHashScans(in plan: LogicalPlan, keyedBy outer: Set<ColumnID>) {
    if let column = plan.outputs.first { hashScanKeys[column] = outer }
    for input in plan.inputs { allowHashScans(in: input, keyedBy: outer) }
  }

  /// - Returns: nil unless the plan has the same rows in every run and cannot fail.
  func planHashScan(_ logical: LogicalPlan, _ conditions: [BoundExpression]) throws(EngineError)
    -> PlanNode?
  {
    guard !hashScanKeys.isEmpty, let column = logical.outputs.first,
      let outer = hashScanKeys[column],
      logical.freeColumns.isEmpty, !logical.mayFailUnmatched,
      workTable == nil || logical.freeCommonTables.isEmpty
    else { return nil }
    let inner = Set(logical.outputs)
    var keys: [(outer: BoundExpression, inner: BoundExpression, condition: BoundExpression)] = []
    var (early, late) = ([BoundExpression](), [BoundExpression]())
    for condition in conditions {
      if let (value, key) = condition.equalitySides(outer, inner), !key.mayFail,
        late.isEmpty || !value.mayFail
      {
        if case .column(let id, _) = key.withoutRelabeling, logical.isIndexed(id, session.catalog) {
          return nil
        }
        keys.append((value, key, condition))
      } else if condition.columns.isSubset(of: inner), !condition.mayFail {
        early.append(condition)
      } else {
        // Without a join condition, the input could be a cross product.
        if logical.innerJoinTables.count(where: { !$0.isDisjoint(with: condition.columns) }) > 1 {
          return nil
        }
        late.append(condition)
      }
    }
    guard !keys.isEmpty else { return nil }
    let pulls = takePullsRows()
    wantedOrder = nil
    let input = try requiring(needed) { () throws(EngineError) in
      try plan(logical, conditions: early)
    }
    let scan = HashScan(
      input: input, types: keys.map(\.outer.type.comparedAs),
      innerKeys: try ExpressionCompiler(input.outputs, self).compile(keys.map(\.inner)),
      outerKeys: try ExpressionCompiler([], self).compile(keys.map(\.outer)),
      commonTables: logical.freeCommonTables.sorted())
    let node = PlanNode("Hash Lookup", input.outputs, inputs: [input], running: scan)
    node.detail.filter = keys.map(\.condition)
    node.facts.rows = max(1, input.facts.rows * selectivity(node.detail.filter))
    return try filtered(node, late, isPulled: pulls)
  }
}
