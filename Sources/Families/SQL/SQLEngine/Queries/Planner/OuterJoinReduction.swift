/// Reduces an outer join to an inner join if a condition above it rejects all NULL-extended rows.
///
///     a LEFT JOIN b ON a.k = b.k WHERE b.v = 3      is      a JOIN b ON a.k = b.k WHERE b.v = 3
///
/// This matters because inner joins can be reordered freely and can use an index on either side.
///
/// **Source:** PostgreSQL 15, `reduce_outer_joins` and `find_nonnullable_rels`.
extension LogicalPlan {
  /// - Parameter nonNull: columns that the conditions above this node require to be non-NULL.
  func reducingOuterJoins(nonNull makeKnown: @autoclosure () -> Set<ColumnID>) -> LogicalPlan {
    guard hasOuterJoin else { return self }
    let known = makeKnown()
    switch self {
    case .filter(let input, let condition):
      return .filter(
        input.reducingOuterJoins(nonNull: known.union(condition.nonNullColumnsIfTrue)), condition)
    case .project(let input, let items):
      var below: Set<ColumnID> = []
      for item in items where known.contains(item.id) {
        below.formUnion(item.expression.nonNullColumnsIfNonNull)
      }
      return .project(input.reducingOuterJoins(nonNull: below), items)
    case .sort(let input, let terms): return .sort(input.reducingOuterJoins(nonNull: known), terms)
    case .join(let join): return .join(join.reduced(nonNull: known))
    default: return self
    }
  }

  private var hasOuterJoin: Bool {
    switch self {
    case .filter(let input, _), .project(let input, _), .sort(let input, _): input.hasOuterJoin
    case .join(let join):
      [.left, .right, .full].contains(join.kind) || join.left.hasOuterJoin
        || join.right.hasOuterJoin
    default: false
    }
  }
}

extension JoinNode {
  fileprivate func reduced(nonNull: Set<ColumnID>) -> JoinNode {
    var result = self
    let leftIsKnown = !nonNull.isDisjoint(with: left.outputs)
    let rightIsKnown = !nonNull.isDisjoint(with: right.outputs)
    switch kind {
    case .left: if rightIsKnown { result.kind = .inner }
    case .right: if leftIsKnown { result.kind = .inner }
    case .full:
      if leftIsKnown {
        result.kind = rightIsKnown ? .inner : .left
      } else if rightIsKnown {
        result.kind = .right
      }
    case .inner, .semi, .anti: break
    }
    // The join's own condition rejects no NULLs on a preserved side, whose rows are always kept.
    let own = condition?.nonNullColumnsIfTrue ?? []
    let keepsLeft = [.left, .full, .anti].contains(result.kind)
    let keepsRight = [.right, .full].contains(result.kind)
    result.left = left.reducingOuterJoins(nonNull: keepsLeft ? nonNull : nonNull.union(own))
    result.right = right.reducingOuterJoins(nonNull: keepsRight ? nonNull : nonNull.union(own))
    return result
  }
}

extension BoundExpression {
  /// The columns that must be non-NULL for the condition to be true.
  var nonNullColumnsIfTrue: Set<ColumnID> {
    switch self {
    case .and(let parts): parts.reduce(into: []) { $0.formUnion($1.nonNullColumnsIfTrue) }
    case .or(let parts):
      parts.dropFirst().reduce(parts.first?.nonNullColumnsIfTrue ?? []) {
        $0.intersection($1.nonNullColumnsIfTrue)
      }
    case .not(.isNull(let operand, isNegated: false)): operand.nonNullColumnsIfNonNull
    case .not(let operand): operand.nonNullColumnsIfNonNull
    case .isNull(let operand, isNegated: true): operand.nonNullColumnsIfNonNull
    case .isTruth(let operand, true?, isNegated: false): operand.nonNullColumnsIfTrue
    case .isTruth(let operand, false?, isNegated: false): operand.nonNullColumnsIfNonNull
    case .quantified(let quantified):
      quantified.isAll || !quantified.call.isStrict ? [] : quantified.left.nonNullColumnsIfNonNull
    default: nonNullColumnsIfNonNull
    }
  }

  /// The columns that must be non-NULL for the expression to be non-NULL.
  fileprivate var nonNullColumnsIfNonNull: Set<ColumnID> {
    switch self {
    case .column(let id, _): [id]
    case .call(let call):
      call.isStrict && !call.returnsSet
        ? call.arguments.reduce(into: []) { $0.formUnion($1.nonNullColumnsIfNonNull) } : []
    case .cast(let operand, _, _): operand.nonNullColumnsIfNonNull
    default: []
    }
  }
}
