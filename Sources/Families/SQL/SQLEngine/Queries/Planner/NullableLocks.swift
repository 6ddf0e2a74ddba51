import EngineAPI
import SQLSyntax

extension LogicalPlan {
  /// Refuses to lock the rows on the nullable side of an outer join.
  ///
  /// **Source:** PostgreSQL 15, `make_outerjoininfo`. **Differs:** any condition on that side,
  /// except IS NULL, is assumed to reduce the join to an inner join.
  /// - Parameter tested: the columns that the conditions above this node test.
  func refuseNullableLocks(_ locks: [RowLock], tested: Set<ColumnID>) throws(EngineError) {
    var below = tested
    switch self {
    case .sort: break
    case .filter(_, let condition): below.formUnion(condition.conjuncts.testedColumns)
    case .project(_, let items):
      for item in items where tested.contains(item.id) { below.formUnion(item.expression.columns) }
    case .join(let join):
      for (side, kind) in [(join.left, JoinNode.Kind.right), (join.right, .left)]
      where [kind, .full].contains(join.kind) && tested.isDisjoint(with: side.outputs) {
        guard let lock = locks.first(where: { side.outputs.contains($0.version) }) else { continue }
        throw .sql(
          .featureNotSupported,
          "\(lock.strength.keywords) cannot be applied to the nullable side of an outer join")
      }
      below.formUnion(join.condition?.columns ?? [])
      below.formUnion(join.right.freeColumns)
    default: return
    }
    for input in inputs { try input.refuseNullableLocks(locks, tested: below) }
  }
}

extension [BoundExpression] {
  /// The columns whose NULLs the conditions may reject.
  var testedColumns: Set<ColumnID> {
    reduce(into: []) { columns, condition in
      if case .isNull(.column, isNegated: false) = condition { return }
      columns.formUnion(condition.columns)
    }
  }
}
