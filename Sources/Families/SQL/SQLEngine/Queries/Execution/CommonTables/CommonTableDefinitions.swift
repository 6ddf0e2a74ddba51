import EngineAPI

/// Registers the CTEs of a WITH clause for the plan below. Each is computed once, on first read.
struct CommonTableDefinitions: RowOperator {
  /// A planned common table expression.
  struct Definition {
    let table: CommonTable
    /// The CTE's query, or the non-recursive term of a recursive CTE.
    let base: PlanNode
    /// The recursive term.
    let step: PlanNode?
    /// A row-at-a-time fast path for the recursive term, if it qualifies.
    let rows: RecursiveStep?
  }

  let definitions: [Definition]
  let body: PlanNode
  /// The types of the columns that are compared by value.
  let types: [ColumnID: TypeID]
  /// The keys of the cached subquery results that are valid for only one run.
  let dependentSubqueries: [ObjectIdentifier]
  /// The volatile CTEs that use no outer value, and so keep their rows if the clause runs again.
  /// It includes the CTEs that they read, because their queries may be unfinished.
  let keptTables: Set<Int>

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let scope = define(context)
    let rows: BatchStream = try isModifying ? .over(runWithWrites(context)) : body.open(context)
    return BatchStream { () throws(EngineError) in
      defer { extendLifetime(scope) }
      return try rows.next()
    }
  }

  private var isModifying: Bool { definitions.contains { $0.table.isModifying } }

  /// Runs the main statement, then the writes that it has not read, and then all AFTER triggers.
  ///
  /// **Source:** PostgreSQL 15, `ExecPostprocessPlan`, which also starts with the last write.
  private func runWithWrites(_ context: ExecutionContext) throws(EngineError) -> Batch {
    let wasHeld = context.afterTriggers.isHeld
    context.afterTriggers.isHeld = true
    context.afterTriggers.hasWritesInWith = true
    let rows = try body.collect(context)
    for definition in definitions.reversed() where definition.table.isModifying {
      try context.operatorState.commonTables[definition.table.index]?.complete(context)
    }
    context.afterTriggers.isHeld = wasHeld
    try context.endWrite()
    return rows
  }

  private func define(_ context: ExecutionContext) -> CommonTableScope {
    let (scope, state) = (CommonTableScope(), context.operatorState)
    for key in dependentSubqueries { state.subqueryResults[key] = nil }
    // The row-at-a-time path bypasses the plan nodes, so EXPLAIN ANALYZE disables it.
    let isCounted = context.meter?.isExact == true
    for definition in definitions {
      let index = definition.table.index
      let shared = definition.table.isShared ? state.shared : nil
      let keeper = shared ?? (keptTables.contains(index) ? state : nil)
      if let kept = keeper?.commonTables[index] {
        state.commonTables[index] = kept
        continue
      }
      let table = CommonTableState(definition, stepsByRow: !isCounted, types)
      state.commonTables[index] = table
      shared?.commonTables[index] = table
      if keeper == nil {
        scope.tables.append(table)
      } else {
        context.keptCommonTables.add(table)
        context.session.transaction?.keptCommonTables.add(table)
      }
    }
    return scope
  }

  var canPush: Bool { body.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    let scope = define(context)
    defer { extendLifetime(scope) }
    if isModifying { return try BatchStream.over(runWithWrites(context)).push(to: take) }
    try body.push(context, to: take)
  }
}
