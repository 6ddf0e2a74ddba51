import EngineAPI

/// FETCH FIRST … WITH TIES: also returns the rows that sort equal to the last row within the limit.
struct LimitWithTies: PlanOperator {
  let input: PlanNode
  let limit: CompiledLimit
  /// The sort order of the input.
  let order: CompiledOrder

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    let (skip, count) = try limit.offsetAndLimit(context)
    let rows = try self.rows(count.map { skip + $0 }, context)
    let start = min(skip, rows.count)
    var end = min(rows.count, start + (count ?? rows.count))
    guard end > start else { return .empty }
    let columns = try order.columns(of: rows, context)
    let last = columns.map { $0[end - 1] }
    while end < rows.count, order.order.comparePrefix(columns.map { $0[end] }, last) == 0 {
      end += 1
    }
    return .over(rows.slice(start..<end))
  }

  /// Reads the input until a row past the limit no longer ties with the last row within it.
  private func rows(_ wanted: Int?, _ context: ExecutionContext) throws(EngineError) -> Batch {
    context.meter?.limit(input)
    let stream = try input.open(context)
    var rows = Batch.empty(columnCount: input.outputs.count)
    while let batch = try stream.next() {
      try context.checkInterrupt()
      rows.append(batch)
      guard let wanted, rows.count > wanted else { continue }
      if wanted == 0 { return rows }
      let ends = try order.columns(of: rows.gathering([wanted - 1, rows.count - 1]), context)
      if order.order.comparePrefix(ends.map { $0[0] }, ends.map { $0[1] }) != 0 { return rows }
    }
    return rows
  }
}
