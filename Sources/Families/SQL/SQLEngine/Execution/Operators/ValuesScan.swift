import EngineAPI

/// Evaluates the rows of a VALUES list.
struct ValuesScan: PlanOperator {
  let rows: [[any Evaluator]]
  /// The column types.
  let types: [SQLType]
  let columnCount: Int
  /// The maximum number of rows evaluated per batch.
  let batchRowCountMax: Int

  func open(_ context: ExecutionContext) -> BatchStream {
    var next = 0
    return BatchStream { () throws(EngineError) in
      guard next < rows.count else { return nil }
      let end = min(next + batchRowCountMax, rows.count)
      var cells = [[SQLValue]](repeating: [], count: columnCount)
      for row in rows[next..<end] {
        for (index, evaluator) in row.enumerated() where index < cells.count {
          cells[index].append(try evaluator.evaluate(.single, context)[0])
        }
      }
      let count = end - next
      next = end
      return Batch(columns: zip(cells, types).map { ColumnVector($0, type: $1) }, count: count)
    }
  }
}
