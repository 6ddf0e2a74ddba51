import EngineAPI

/// Simplifies a bound statement before it is planned, so that conditions can reach the scans. It
/// inlines SQL functions and CTEs, and then removes unused columns and joins.
///
/// No step depends on a parameter's value, so the result serves every plan of the statement.
///
/// **Source:** PostgreSQL 15, `subquery_planner` and `SS_process_ctes`.
struct QueryRewriter: BindingJob {
  let binder: Binder

  func rewritten(_ query: BoundQuery) throws(EngineError) -> LogicalPlan {
    guard session.rewritesQueries, !session.security.isValidatingOnly else { return query.plan }
    var plan = query.plan
    if binder.callsRoutines { plan = try FunctionInliner(binder: binder).inlined(in: plan) }
    if binder.nextCommonTable > 0 { plan = try inliningCommonTables(in: plan) }
    guard UnusedParts.mayOccur(in: plan) else { return plan }
    return try UnusedParts(session: session).removed(from: plan, used: Set(query.columns.map(\.id)))
  }

  private func inliningCommonTables(in plan: LogicalPlan) throws(EngineError) -> LogicalPlan {
    try session.checkStack()
    guard case .with(var tables, var body) = plan else {
      return try plan.mapNode(
        expressions: { (expression) throws(EngineError) in
          try expression.mapSubqueries { (subquery) throws(EngineError) in
            try inliningCommonTables(in: subquery.plan.plan)
          }
        }, inputs: inliningCommonTables)
    }
    // A CTE inside a recursive term stays, because it may read the work table.
    for index in tables.indices {
      tables[index].plan = try inliningCommonTables(in: tables[index].plan)
    }
    body = try inliningCommonTables(in: body)
    var position = 0
    while position < tables.count {
      var others = tables
      let table = others.remove(at: position)
      if case .with(let rest, let new)? = try inlining(table, into: .with(others, body)) {
        (tables, body) = (rest, new)
      } else {
        position += 1
      }
    }
    return tables.isEmpty ? body : .with(tables, body)
  }

  /// - Returns: nil if the CTE must be materialized.
  private func inlining(_ table: CommonTable, into plan: LogicalPlan) throws(EngineError)
    -> LogicalPlan?
  {
    // A long chain of CTEs is cut, because each one deepens the planner's recursion.
    guard let types = table.inlinedTypes, plan.referenceCount(of: table.index) <= 1,
      table.plan.depth < 40
    else { return nil }
    func replaced(in node: LogicalPlan, isRepeated: Bool) throws(EngineError) -> LogicalPlan {
      try session.checkStack()
      if case .commonTable(table.index, let ids) = node {
        // Unlike PostgreSQL, the executor keeps nothing between the runs of a subplan.
        guard !isRepeated || table.plan.isTable else { return node }
        return .project(
          table.plan,
          ids.indices.map { .init(id: ids[$0], expression: .column(table.columns[$0], types[$0])) })
      }
      let repeated = node.repeatedInputs.contains { $0.referenceCount(of: table.index) > 0 }
      return try node.mapNode { (expression) throws(EngineError) in
        try expression.mapSubqueries { (subquery) throws(EngineError) in
          try replaced(in: subquery.plan.plan, isRepeated: isRepeated || !subquery.runsOnce)
        }
      } inputs: { (input) throws(EngineError) in
        try replaced(in: input, isRepeated: isRepeated || repeated)
      }
    }
    let result = try replaced(in: plan, isRepeated: false)
    return result.referenceCount(of: table.index) == 0 ? result : nil
  }
}

extension BoundSubquery {
  /// Whether it is an InitPlan or a hashed IN.
  fileprivate var runsOnce: Bool {
    isClosed && (test == nil || kind == .any && test?.isEquality == true)
  }
}

extension LogicalPlan {
  fileprivate func referenceCount(of index: Int) -> Int {
    if case .commonTable(index, _) = self { return 1 }
    return subplans.reduce(0) { $0 + $1.referenceCount(of: index) }
  }

  fileprivate var depth: Int { 1 + (subplans.map(\.depth).max() ?? 0) }

  /// The inputs that run many times in one run of this node.
  fileprivate var repeatedInputs: [LogicalPlan] {
    switch self {
    case .join(let join) where join.isLateral: [join.right]
    case .with(let tables, _): tables.compactMap(\.recursion?.step)
    default: []
    }
  }
}
