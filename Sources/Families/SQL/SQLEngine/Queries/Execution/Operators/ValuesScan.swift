import EngineAPI

/// Evaluates the rows of a VALUES list.
struct ValuesScan: RowOperator {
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
          cells[index].append(try evaluator.value([], context))
        }
      }
      let count = end - next
      next = end
      return Batch(columns: zip(cells, types).map { ColumnVector($0, type: $1) }, count: count)
    }
  }

  var canPush: Bool { rows.count == 1 && rows[0].count == columnCount }

  func push(_ context: ExecutionContext, to take: RowConsumer) throws(EngineError) {
    _ = try take(rows[0].values([], context))
  }
}
