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

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    try define(context)
    return try body.open(context)

  }

  private func define(_ context: ExecutionContext) throws(EngineError) {
    // The row-at-a-time path bypasses the plan nodes, so EXPLAIN ANALYZE disables it.
    let isCounted = context.meter?.isExact == true
    for definition in definitions {
      let table = CommonTableState(definition, stepsByRow: !isCounted, types)
      context.operatorState.commonTables[definition.table.index] = table
      if definition.table.isModifying { _ = try table.all(context) }
    }
  }

  var canPush: Bool { body.canPush }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    try define(context)
    try body.push(context, to: take)
  }
}
