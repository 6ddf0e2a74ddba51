import SQLSyntax

/// Makes the volatile parts of a rule's action run once, although the action runs for each written
/// row. A subquery, FROM item or CTE that does not depend on the row becomes a CTE that all runs
/// read (``CommonTable/isShared``).
final class SharedRuleParts {
  /// The items of the action's own FROM clause. Those of a correlated subquery run again with it.
  private let fromItems: [TableExpression]
  private var sharedTables: Set<Int> = []

  init(of action: Statement) {
    func leaves(_ item: TableExpression) -> [TableExpression] {
      if case .join(let join) = item { leaves(join.left) + leaves(join.right) } else { [item] }
    }
    switch action {
    case .update(let update): fromItems = update.from.flatMap(leaves)
    case .delete(let delete): fromItems = delete.using.flatMap(leaves)
    default: fromItems = action.topSelect?.from.flatMap(leaves) ?? []
    }
  }

  func share(_ table: inout CommonTable) {
    guard isIndependent(.with([table], .single)) else { return }
    table.isShared = true
    sharedTables.insert(table.index)
  }

  func share(_ plan: inout LogicalPlan, of item: TableExpression, _ binder: Binder) {
    guard fromItems.contains(item), plan.isVolatile, isIndependent(plan) else { return }
    plan = materialized(plan, binder)
  }

  func shared(_ subquery: BoundSubquery, _ binder: Binder) -> BoundSubquery {
    var (result, plan) = (subquery, subquery.plan.plan)
    guard plan.isVolatile, isIndependent(plan) else { return subquery }
    // Keep the value instead of the rows, because EXISTS does not compute them all.
    if subquery.test == nil {
      let id = binder.planColumns.newColumn()
      plan = .project(.single, [.init(id: id, expression: .subquery(subquery))])
      (result.kind, result.columns) = (.scalar, [id])
    }
    result.plan = PlanBox(materialized(plan, binder))
    return result
  }

  private func isIndependent(_ plan: LogicalPlan) -> Bool {
    !plan.readsParameters && plan.freeColumns.isEmpty
      && plan.freeCommonTables.isSubset(of: sharedTables)
  }

  private func materialized(_ plan: LogicalPlan, _ binder: Binder) -> LogicalPlan {
    let table = CommonTable(
      index: binder.nextCommonTable, name: "", plan: plan, columns: plan.outputs, isShared: true)
    binder.nextCommonTable += 1
    return .with([table], .commonTable(index: table.index, columns: table.columns))
  }
}

extension LogicalPlan {
  var readsParameters: Bool {
    expressions.contains { !$0.parameterNumbers.isEmpty }
      || subplans.contains(where: \.readsParameters)
  }
}
