import EngineAPI

/// Scans a CTE. Inside the recursive term, it scans the previous iteration's rows.
struct CommonTableScan: PlanOperator {
  let index: Int

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let table = context.operatorState.commonTables[index] else {
      throw .internalError("a common table that nobody defines")
    }
    if let working = table.working { return .over(working) }
    return table.stream(context)
  }
}
