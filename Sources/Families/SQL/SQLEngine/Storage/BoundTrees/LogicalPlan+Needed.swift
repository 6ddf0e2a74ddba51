/// Determines the columns that a plan references, which must be read and passed up.
extension LogicalPlan {
  /// Adds every column that the plan references.
  func collectNeeded(into columns: inout Set<ColumnID>) {
    switch self {
    case .project(_, let items):
      // A pass-through column is needed only if a node above references it.
      for item in items where !item.expression.isColumn(item.id) {
        item.expression.collectDeep(into: &columns)
      }
    default: for expression in expressions { expression.collectDeep(into: &columns) }
    }
    switch self {
    case .distinct(_, let ids): columns.formUnion(ids)
    case .setOperation(let node):
      columns.formUnion(node.leftColumns)
      columns.formUnion(node.rightColumns)
      columns.formUnion(node.outputs)
    case .with(let tables, _):
      for table in tables {
        columns.formUnion(table.columns)
        columns.formUnion(table.recursion?.columns ?? [])
      }
    case .lockRows(_, let locks):
      columns.formUnion(locks.flatMap(\.joined.versions))
    case .modify(let node):
      columns.formUnion(node.inputColumns)
      columns.formUnion(node.joined.versions)
      columns.formUnion(node.viewRow ?? [])
      columns.formUnion(node.oldRow.map(\.value))
      columns.formUnion(node.returning?.map(\.id) ?? [])
    default: break
    }
    for input in inputs { input.collectNeeded(into: &columns) }
  }
}

extension BoundExpression {
  /// Adds the columns that the expression references, including those its subqueries need.
  func collectDeep(into columns: inout Set<ColumnID>) {
    if case .column(let id, _) = self { columns.insert(id) }
    if case .subquery(let subquery) = self {
      columns.formUnion(subquery.columns)
      subquery.plan.plan.collectNeeded(into: &columns)
    }
    for child in children { child.collectDeep(into: &columns) }
  }
}
