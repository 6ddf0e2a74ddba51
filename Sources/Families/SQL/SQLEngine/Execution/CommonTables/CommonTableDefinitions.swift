import EngineAPI

/// WITH: makes tables known to the plan below. Each is computed when it is first read, and once.
struct CommonTableDefinitions: PlanOperator {
  /// A common table, planned.
  struct Definition {
    let table: CommonTable
    /// Its query; of a recursive one the first term.
    let base: PlanNode
    /// The recursive term.
    let step: PlanNode?
    /// A shorter way for the recursive term, if it has one.
    let rows: RecursiveStep?
  }

  let definitions: [Definition]
  let body: PlanNode
  /// Of columns that are compared as values.
  let types: [ColumnID: TypeID]

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    // Rows that are made one by one go past the nodes, where EXPLAIN counts.
    let isCounted = context.meter?.isExact == true
    for definition in definitions {
      let table = CommonTableState(definition, stepsByRow: !isCounted, types)
      context.notes.commonTables[definition.table.index] = table
      if definition.table.isModifying { _ = try table.all(context) }
    }
    return try body.open(context)
  }
}
