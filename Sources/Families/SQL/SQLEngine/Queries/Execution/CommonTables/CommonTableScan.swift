import EngineAPI

/// Scans a CTE. Inside the recursive term, it scans the previous iteration's rows.
struct CommonTableScan: RowOperator {
  let index: Int
  let canPush: Bool

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    guard let table = context.operatorState.commonTables[index] else {
      throw .internalError("a common table that nobody defines")
    }
    if let working = table.working { return .over(working) }
    return table.stream(context)
  }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    try open(context).push(to: take)
  }
}
