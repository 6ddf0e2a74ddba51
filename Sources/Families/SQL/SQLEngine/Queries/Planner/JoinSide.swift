import EngineAPI
import SQLSyntax

/// One input of a join. It is already planned, but may be replanned for a sort order or index
/// lookups.
struct JoinSide {
  var node: PlanNode
  var columns: Set<ColumnID>
  /// The logical plan, conditions and required columns for replanning; nil if the input is a join.
  var source: Source?

  struct Source {
    var plan: LogicalPlan
    var conditions: [BoundExpression]
    var required: Set<ColumnID>
  }
}

/// Pushes a join's conditions, and those from above it, as far down as the join type allows.
struct JoinConditions {
  var left: [BoundExpression] = []
  var right: [BoundExpression] = []
  /// The conditions evaluated on each pair of rows.
  var on: [BoundExpression]
  /// The conditions evaluated on the join's output.
  var above: [BoundExpression] = []

  init(_ join: JoinNode, _ conditions: [BoundExpression]) {
    let leftIDs = Set(join.left.outputs)
    let rightIDs = Set(join.right.outputs)
    on = join.condition?.conjuncts ?? []
    let preservesLeft = [.inner, .left, .semi, .anti].contains(join.kind)
    let preservesRight = [.inner, .right].contains(join.kind)
    for condition in conditions {
      let columns = condition.columns
      if condition.isVolatile {
        above.append(condition)
      } else if preservesLeft, columns.isDisjoint(with: rightIDs) {
        left.append(condition)
      } else if preservesRight, columns.isDisjoint(with: leftIDs), !join.isLateral {
        right.append(condition)
      } else {
        above.append(condition)
      }
    }
    if join.kind == .right, !join.isLateral {
      left += on.filter { $0.columns.isDisjoint(with: rightIDs) && !$0.isVolatile }
      on.removeAll { $0.columns.isDisjoint(with: rightIDs) && !$0.isVolatile }
    }
    guard preservesLeft, !join.isLateral else { return }
    right += on.filter { $0.columns.isDisjoint(with: leftIDs) && !$0.isVolatile }
    on.removeAll { $0.columns.isDisjoint(with: leftIDs) && !$0.isVolatile }
  }

  /// Restricts the side whose unmatched rows are dropped to the values known of the other side.
  mutating func addImplied(of join: JoinNode, _ session: any PlanningContext) {
    guard !join.isLateral, join.kind != .full else { return }
    if join.kind == .right {
      left += KnownValues([join.right], right).restrictions(of: join.left, joinedOn: on, session)
    } else {
      right += KnownValues([join.left], left).restrictions(of: join.right, joinedOn: on, session)
    }
  }
}

extension Planner {
  /// Without an equality on an index's first key, lookups are planned only if reading the whole
  /// inner side costs this much for each outer row, or if many pairs would be compared.
  private static let probeCostMin = 40.0

  /// Returns a join input in the given order: unchanged, with another access path, or with a sort.
  func ordered(_ side: JoinSide, by terms: [SortTerm]) throws(EngineError) -> PlanNode {
    if isSorted(side.node, by: terms) { return side.node }
    let sorted = try planSort(side.node, terms)
    guard let source = side.source, source.plan.isTable else { return sorted }
    let other = try requiring(source.required) { () throws(EngineError) in
      wantedOrder = RequiredOrdering(terms: terms, rowLimit: nil)
      return try plan(source.plan, conditions: source.conditions)
    }
    return other.facts.cost < sorted.facts.cost && isSorted(other, by: terms) ? other : sorted
  }

  /// Plans a parameterized inner side, which runs once per outer row with the join conditions
  /// pushed into it. Returns nil if no index can apply them.
  /// - Parameter isSemiOrAnti: whether the side's columns are not output, so projections can be
  ///   skipped.
  /// - Parameter testsManyPairs: whether other join methods compare each outer row with many rows.
  func parameterizedScan(
    _ side: JoinSide, _ on: [BoundExpression], _ outer: Set<ColumnID>, loops: Double,
    isSemiOrAnti: Bool, allowsScan: Bool, testsManyPairs: Bool
  ) throws(EngineError) -> PlanNode? {
    guard var source = side.source,
      allowsScan && source.plan.isTable || mayLookUp(source.plan, side.columns, on, outer)
        || (testsManyPairs || loops * Self.probeCostMin < side.node.facts.cost)
          && source.plan.canBeProbed && !on.isEmpty
          && on.allSatisfy({ $0.isLeakproof(for: side.columns) || source.plan.isTable })
    else { return nil }
    let usable = on.filter { !$0.isVolatile && !$0.hasSubquery }
    guard usable.count == on.count else { return nil }
    source.conditions += usable
    while isSemiOrAnti, case .project(let input, let items) = source.plan {
      source.plan = input
      source.conditions = source.conditions.map { $0.substituting(items) }
      source.required = []
    }
    let before = self.loops
    self.loops = max(loops, 1)
    defer { self.loops = before }
    let subplanCount = subplans.count
    let node = try requiring(source.required) { () throws(EngineError) in
      try plan(source.plan, conditions: source.conditions)
    }
    // An EXISTS that has not become a join would be listed twice.
    if subplans.count > subplanCount, source.plan.hasSubquery, !source.plan.isSystemView {
      subplans.removeSubrange(subplanCount...)
      return nil
    }
    // A recheck supplies a pinned row without running its plan, which has the join's conditions.
    let isPinned = !isSemiOrAnti && !pinnedColumns.isDisjoint(with: side.columns)
    if isPinned {
      let hasColumns = usable.allSatisfy {
        $0.columns.intersection(side.columns).isSubset(of: node.outputs)
      }
      return hasColumns && node.referencesOuter(outer) ? try filtered(node, usable) : nil
    }
    if node.referencesOuter(outer) { return node }
    let gates = usable.filter { $0.columns.isSubset(of: outer) && !$0.mayFail }
    return allowsScan ? try gated(node, by: gates) : nil
  }

  private func mayLookUp(
    _ plan: LogicalPlan, _ columns: Set<ColumnID>, _ on: [BoundExpression], _ outer: Set<ColumnID>
  ) -> Bool {
    // The keys of system tables also serve OR and ANY.
    if plan.isSystemView {
      return on.contains { $0.columns.contains { plan.isIndexed($0, session.catalog) } }
    }
    if plan.isTable, hasComputedLookup(in: plan, for: on) { return true }
    return plan.isTable
      && on.contains { condition in
        guard let (_, inner) = condition.equalitySides(outer, columns),
          case .column(let id, _) = inner.withoutRelabeling
        else { return false }
        return plan.isIndexed(id, session.catalog)
      }
  }
}

extension PlanNode {
  /// Whether the index conditions of this node or its descendants refer to outer columns.
  fileprivate func referencesOuter(_ outer: Set<ColumnID>) -> Bool {
    detail.indexConditions.contains { !$0.columns.isDisjoint(with: outer) }
      || inputs.contains { $0.referencesOuter(outer) }
  }
}

extension LogicalPlan {
  /// Whether a join's conditions can reach the plan's scans, and planning it again is cheap.
  var canBeProbed: Bool { passesJoinConditions && scans.count <= 6 }

  fileprivate var hasSubquery: Bool {
    expressions.contains(where: \.hasSubquery) || inputs.contains(where: \.hasSubquery)
  }

  private var passesJoinConditions: Bool {
    switch self {
    case .project(.filter(let input, let condition), let items) where condition.hasSubquery:
      let others = condition.conjuncts.filter { !$0.isExistenceTest }
      return !condition.isVolatile && !others.contains(where: \.hasSubquery)
        && LogicalPlan.project(input, items).passesJoinConditions
    case .scan, .filter, .project: break
    case .join(let join) where !join.isLateral: break
    case .setOperation(let node) where node.kind == .union && node.isAll: break
    default: return false
    }
    return inputs.allSatisfy(\.passesJoinConditions)
      && !expressions.contains { $0.isVolatile || $0.hasSubquery }
  }

  /// Whether the plan is a table scan with optional filters and projections, so it has a choice of
  /// access paths.
  var isTable: Bool {
    switch self {
    case .scan: true
    case .filter(let input, let condition): input.isTable && !condition.hasSubquery
    case .project(let input, let items):
      input.isTable && items.allSatisfy { !$0.expression.isVolatile && !$0.expression.hasSubquery }
    default: false
    }
  }
}

extension BoundExpression {
  /// Whether it is an EXISTS or NOT EXISTS on one table, which can become a join.
  fileprivate var isExistenceTest: Bool {
    switch self {
    case .subquery(let query), .not(.subquery(let query)):
      query.kind == .exists && query.plan.plan.isTable
    default: false
    }
  }
}
