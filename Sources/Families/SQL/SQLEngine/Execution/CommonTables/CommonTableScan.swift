import EngineAPI

/// Reads a common table; within its recursive term, the rows that the last round gave.
struct CommonTableScan: PlanOperator {
  let index: Int

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let table = context.notes.commonTables[index] else {
      throw .internalError("a common table that nobody defines")
    }
    if let working = table.working { return .over(working) }
    return table.stream(context)
  }
}
