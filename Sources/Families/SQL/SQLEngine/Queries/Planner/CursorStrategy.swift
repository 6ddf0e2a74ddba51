import EngineAPI
import SQLSyntax

enum CursorStrategy {
  /// The query only reads, or locks the rows that it returns.
  case streamed
  /// Only the select list has side effects, so it is evaluated one row at a time.
  case projected(Projection)
  /// The query has other side effects, so it starts at the first fetch.
  case deferred

  init(_ plan: LogicalPlan, _ node: PlanNode) {
    if plan.onlyLocksItsRows {
      self = .streamed
    } else if case .project(let input, let items) = plan, input.onlyLocksItsRows,
      !items.contains(where: { $0.expression.hasSubquery }), let projection = node.projection
    {
      self = .projected(projection)
    } else {
      self = .deferred
    }
  }
}

extension LogicalPlan {
  /// Whether PostgreSQL's executor could scan the query backward without materializing it. This
  /// determines whether a cursor without SCROLL or NO SCROLL is scrollable.
  var readsBackward: Bool {
    switch self {
    case .scan, .values, .sort, .functions, .commonTable, .single, .nothing: true
    case .filter(let input, _), .distinct(let input, _): input.readsBackward
    case .project(let input, let items):
      input.readsBackward && !items.contains { $0.expression.isVolatile }
    case .limit(let node): node.input.readsBackward
    case .setOperation(let node):
      node.kind == .union && node.isAll && node.left.readsBackward && node.right.readsBackward
    case .join, .aggregate, .window, .projectSet, .with, .modify, .lockRows: false
    }
  }
}

extension LogicalPlan {
  /// Whether the plan has no effects but the row locks at its top.
  var onlyLocksItsRows: Bool {
    switch self {
    case .project, .limit, .lockRows:
      !expressions.contains(where: \.mayHaveEffects) && inputs.allSatisfy(\.onlyLocksItsRows)
    default: !mayHaveEffects
    }
  }

  fileprivate var mayHaveEffects: Bool {
    switch self {
    case .modify, .lockRows: true
    default:
      expressions.contains(where: \.mayHaveEffects) || inputs.contains(where: \.mayHaveEffects)
    }
  }
}

extension BoundExpression {
  /// Whether evaluation may sleep, run a routine or have another side effect.
  fileprivate var mayHaveEffects: Bool {
    effectCount > 0
      || contains { part in
        if case .subquery(let subquery) = part { return subquery.plan.plan.mayHaveEffects }
        guard case .call(let call) = part else { return false }
        if case .routine = call.body { return true }
        return call.name.hasPrefix("pg_sleep")
      }
  }
}
