/// Unnests subqueries in conditions into equivalent joins.
///
///     WHERE EXISTS (SELECT … FROM t WHERE t.a = o.a)    semi join on t.a = o.a
///     WHERE NOT EXISTS (…)                              anti join
///     WHERE x IN (SELECT y FROM …)                      semi join on x = y
///     WHERE x > (SELECT avg(y) FROM t WHERE t.a = o.a)  left join with the averages by t.a
///
/// **Source:** Kim, "On Optimizing an SQL-like Nested Query" (1982), for the last rewrite. The
/// COUNT bug is avoided: `count` yields 0, not NULL, for no rows.
extension Planner {
  /// The result of unnesting a condition: the new plan and any residual condition.
  struct Unnested {
    var plan: LogicalPlan
    var condition: BoundExpression?
  }

  func unnested(_ condition: BoundExpression, over left: LogicalPlan) -> Unnested? {
    switch condition {
    case .subquery(let subquery): return semiJoin(subquery, left, isAnti: false)
    case .not(.subquery(let subquery)) where subquery.kind == .exists:
      return semiJoin(subquery, left, isAnti: true)
    case .call(let call) where condition.hasSubquery && !condition.isVolatile:
      return aggregateJoin(call, left)
    default: return nil
    }
  }

  private func semiJoin(_ subquery: BoundSubquery, _ left: LogicalPlan, isAnti: Bool)
    -> Unnested?
  {
    let produced = Set(left.outputs)
    let plan = subquery.plan.plan
    guard !plan.isVolatile, !plan.isModifying else { return nil }
    var on: [BoundExpression] = []
    if subquery.kind == .any {
      guard let test = subquery.test, !test.hasSubquery else { return nil }
      on = test.conjuncts
      guard on.allSatisfy(\.isEquality) else { return nil }
    } else if subquery.kind != .exists {
      return nil
    }
    guard let (right, pulled) = plan.pullingUp(produced, keepsColumns: subquery.kind == .any)
    else { return nil }
    if subquery.kind == .any, !pulled.isEmpty, right.mayFailUnmatched {
      allowHashScans(in: plan, keyedBy: produced)
      return nil
    }
    on += pulled
    let rightIDs = Set(right.outputs)
    guard on.contains(where: { $0.equalitySides(produced, rightIDs) != nil }),
      on.allSatisfy({ !$0.isVolatile && !$0.hasSubquery })
    else { return nil }
    if prefersLookups(left, right, on, produced, rightIDs) { return nil }
    return Unnested(
      plan: .join(
        JoinNode(
          kind: isAnti ? .anti : .semi, left: left, right: right,
          condition: BoundExpression.conjunction(on))))
  }

  /// Whether row-by-row lookups are cheaper: the left side is small and the right side is indexed.
  private func prefersLookups(
    _ left: LogicalPlan, _ right: LogicalPlan, _ on: [BoundExpression],
    _ leftIDs: Set<ColumnID>, _ rightIDs: Set<ColumnID>
  ) -> Bool {
    guard left.roughRowCount(session) * 20 < right.roughRowCount(session) else { return false }
    return on.contains { condition in
      guard let (_, inner) = condition.equalitySides(leftIDs, rightIDs),
        case .column(let id, _) = inner
      else { return false }
      return right.isIndexed(id, session.catalog)
    }
  }

  /// Unnests `x op (SELECT aggregate … WHERE inner = outer)` into a left join with grouping.
  private func aggregateJoin(_ call: BoundCall, _ left: LogicalPlan) -> Unnested? {
    var found: BoundSubquery?
    for argument in call.arguments {
      if case .subquery(let subquery) = argument, subquery.kind == .scalar {
        guard found == nil else { return nil }
        found = subquery
      } else if argument.hasSubquery {
        return nil
      }
    }
    let produced = Set(left.outputs)
    guard let found, case .project(.aggregate(var node), let items) = found.plan.plan,
      items.count == 1, node.keys.isEmpty, node.sets == nil, node.groupings.isEmpty,
      node.calls.allSatisfy(\.definition.hasKnownEmptyResult),
      !found.plan.plan.isVolatile, case .filter(let source, let filter) = node.input
    else { return nil }
    guard source.freeColumns.allSatisfy({ !produced.contains($0) }) else { return nil }
    let inner = Set(source.outputs)
    var local: [BoundExpression] = []
    var keys: [LogicalPlan.Computed] = []
    var on: [BoundExpression] = []
    for condition in filter.conjuncts {
      if condition.columns.isDisjoint(with: produced) {
        local.append(condition)
        continue
      }
      guard let (_, key) = condition.equalitySides(produced, inner),
        case .call(var equality) = condition
      else { return nil }
      let id = newColumn()
      keys.append(LogicalPlan.Computed(id: id, expression: key))
      let isFirst = equality.arguments[0].columns.isSubset(of: inner)
      equality.arguments[isFirst ? 0 : 1] = .column(id, key.type)
      on.append(.call(equality))
      needed.insert(id)
    }
    guard !keys.isEmpty,
      node.calls.allSatisfy({ $0.expressions.allSatisfy { $0.columns.isDisjoint(with: produced) } }
      ),
      items[0].expression.columns.isDisjoint(with: produced)
    else { return nil }
    if prefersLookups(left, source, filter.conjuncts, produced, inner) { return nil }
    node.input = source.filtered(by: local)
    if LogicalPlan.aggregate(node).mayFailUnmatched {
      allowHashScans(in: source, keyedBy: produced)
      return nil
    }
    node.keys = keys
    let replaced = Self.replacingSubquery(in: call, by: items[0].expression, node.calls)
    return Unnested(
      plan: .join(
        JoinNode(
          kind: .left, left: left, right: .aggregate(node),
          condition: BoundExpression.conjunction(on))),
      condition: .call(replaced))
  }

  /// Replaces the subquery in a comparison with its output expression. For a missing group, each
  /// aggregate takes its value for empty input.
  private static func replacingSubquery(
    in call: BoundCall, by expression: BoundExpression, _ aggregates: [AggregateCall]
  ) -> BoundCall {
    var value = expression
    for aggregate in aggregates where !aggregate.definition.emptyResult.isNull {
      let column = BoundExpression.column(aggregate.id, aggregate.types.result)
      let empty = BoundExpression.constant(
        aggregate.definition.emptyResult, aggregate.types.result)
      value = value.replacing(
        aggregate.id, by: .coalesce([column, empty], aggregate.types.result))
    }
    var replaced = call
    for index in replaced.arguments.indices {
      if case .subquery = replaced.arguments[index] { replaced.arguments[index] = value }
    }
    return replaced
  }
}

extension LogicalPlan {
  var isModifying: Bool {
    if case .modify = self { return true }
    return inputs.contains(where: \.isModifying)
  }

  /// Whether a join could fail on rows that the subquery's correlation would have rejected.
  var mayFailUnmatched: Bool {
    // A `numeric` overflows only beyond 131,072 digits.
    func mayFail(_ part: BoundExpression) -> Bool {
      guard case .call(let call) = part, call.isOperator, ["+", "-", "*"].contains(call.name),
        part.type.id == .numeric
      else { return part.mayFail }
      return call.arguments.contains(where: mayFail)
    }
    return expressions.contains(where: mayFail) || inputs.contains(where: \.mayFailUnmatched)
  }

  /// Pulls up the conditions that refer to outer columns, and returns them with the remaining plan.
  /// - Parameter keepsColumns: whether the plan's output columns must be preserved.
  /// - Returns: nil if an outer reference cannot be pulled up.
  fileprivate func pullingUp(_ outer: Set<ColumnID>, keepsColumns: Bool)
    -> (LogicalPlan, [BoundExpression])?
  {
    if freeColumns.allSatisfy({ !outer.contains($0) }) { return (self, []) }
    switch self {
    case .project(let input, let items):
      guard let (inner, pulled) = input.pullingUp(outer, keepsColumns: true) else { return nil }
      guard keepsColumns else { return (inner, pulled) }
      guard items.allSatisfy({ $0.expression.columns.isDisjoint(with: outer) }) else { return nil }
      var wanted: Set<ColumnID> = []
      for condition in pulled { condition.collectColumns(into: &wanted) }
      let given = Set(items.map(\.id))
      let passed = inner.typedOutputs(of: pulled).filter {
        wanted.contains($0.id) && !given.contains($0.id)
      }
      return (.project(inner, items + passed), pulled)
    case .distinct(let input, _), .sort(let input, _):
      guard !keepsColumns else { return nil }
      return input.pullingUp(outer, keepsColumns: false)
    case .filter(let input, let condition):
      guard input.freeColumns.allSatisfy({ !outer.contains($0) }) else { return nil }
      var local: [BoundExpression] = []
      var pulled: [BoundExpression] = []
      for part in condition.conjuncts {
        if part.columns.isDisjoint(with: outer) { local.append(part) } else { pulled.append(part) }
      }
      let rest = BoundExpression.conjunction(local).map { LogicalPlan.filter(input, $0) } ?? input
      return (rest, pulled)
    default: return nil
    }
  }

  /// The plan's output columns that the conditions reference, as pass-through expressions.
  private func typedOutputs(of conditions: [BoundExpression]) -> [Computed] {
    let mine = Set(outputs)
    var found: [ColumnID: SQLType] = [:]
    func visit(_ expression: BoundExpression) {
      if case .column(let id, let type) = expression, mine.contains(id) { found[id] = type }
      for child in expression.children { visit(child) }
    }
    for condition in conditions { visit(condition) }
    return found.sorted { $0.key < $1.key }.map {
      Computed(id: $0.key, expression: .column($0.key, $0.value))
    }
  }

  /// Whether a column is the leading key of an index on its table.
  func isIndexed(_ id: ColumnID, _ catalog: Catalog) -> Bool {
    switch self {
    case .scan(let scan):
      guard let output = scan.outputs.first(where: { $0.id == id }),
        let relation = catalog.relation(scan.relation)
      else { return false }
      if SystemKey(relation, attribute: output.attribute) != nil { return true }
      if output.attribute == TableScan.System.ctid { return true }
      return relation.indexes.contains { index in
        catalog.index(index).map {
          $0.hasEveryKey && $0.keys.first?.attribute == output.attribute
        } ?? false
      }
    case .project(let input, let items):
      guard let item = items.first(where: { $0.id == id }),
        case .column(let source, _) = item.expression
      else { return false }
      return input.isIndexed(source, catalog)
    case .filter(let input, _): return input.isIndexed(id, catalog)
    case .join(let join):
      return join.left.isIndexed(id, catalog)
        || join.kind == .inner && join.right.isIndexed(id, catalog)
    default: return false
    }
  }
}

extension BoundExpression {
  /// Replaces every reference to a column with another expression.
  fileprivate func replacing(_ id: ColumnID, by other: BoundExpression) -> BoundExpression {
    if case .column(id, _) = self { return other }
    return mapChildren { $0.replacing(id, by: other) }
  }

  /// Factors an OR into conditions that can be evaluated earlier: the conjuncts common to all
  /// branches, an implied restriction for each table that all branches restrict, and the remaining
  /// OR.
  ///
  ///     (a = b AND c = 1 AND d = 2) OR (a = b AND c = 3 AND d = 4)
  ///     ─► a = b, c = 1 OR c = 3, d = 2 OR d = 4, (c = 1 AND d = 2) OR (c = 3 AND d = 4)
  ///
  /// - Returns: nil if the condition is not an OR, is volatile or has a subquery.
  func factored(over tables: [Set<ColumnID>]) -> [BoundExpression]? {
    guard case .or(let parts) = self, !isVolatile, !hasSubquery else { return nil }
    let branches = parts.map(\.conjuncts)
    guard let first = branches.first else { return nil }
    let common = first.filter { part in
      branches.dropFirst().allSatisfy { $0.contains { $0.matches(part) } }
    }
    let rests = branches.map { branch in
      branch.filter { part in !common.contains { $0.matches(part) } }
    }
    // A branch with only common conjuncts makes the rest of the OR redundant.
    guard rests.allSatisfy({ !$0.isEmpty }) else { return common }
    let rest = BoundExpression.or(rests.compactMap { BoundExpression.conjunction($0) })
    let columns = rest.columns
    var implied = common
    for table in tables where !columns.isSubset(of: table) {
      let restrictions = rests.map { branch in
        branch.filter { !$0.columns.isEmpty && $0.columns.isSubset(of: table) }
      }
      guard restrictions.allSatisfy({ !$0.isEmpty }) else { continue }
      implied.append(.or(restrictions.compactMap { BoundExpression.conjunction($0) }))
    }
    return implied + [rest]
  }
}
