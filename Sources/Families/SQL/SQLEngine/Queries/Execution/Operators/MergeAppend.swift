import EngineAPI

/// Merges inputs that share a sort order, reading no more of them than needed.
///
/// **Source:** PostgreSQL 15, `nodeMergeAppend.c`.
struct MergeAppend: PlanOperator {
  let inputs: [PlanNode]
  /// For each input, the indexes of the columns to output.
  let columnIndexes: [[Int]]
  let keys: [any Evaluator]
  let order: KeyOrder

  /// The read position in one input.
  private final class Cursor {
    let stream: BatchStream
    let columnIndexes: [Int]
    var batch = Batch.single
    var keys = Batch.single
    var row = 0

    init(_ stream: BatchStream, _ columnIndexes: [Int]) {
      (self.stream, self.columnIndexes) = (stream, columnIndexes)
    }

    var key: [SQLValue] { keys.row(row) }
  }

  func open(_ context: ExecutionContext) throws(EngineError) -> BatchStream {
    // `drained` holds the cursors that need another batch. The rest are queued with the smallest
    // key last.
    var drained: [Cursor] = []
    var queue: [Cursor] = []
    for (input, columnIndexes) in zip(inputs, columnIndexes) {
      drained.append(Cursor(try input.open(context), columnIndexes))
    }
    return BatchStream { () throws(EngineError) in
      try context.checkInterrupt()
      for cursor in drained where try refill(cursor, context) { insert(cursor, into: &queue) }
      drained = []
      var output: Batch?
      while drained.isEmpty, output?.isUnderfilled != false, let cursor = queue.popLast() {
        let rows = takeRun(of: cursor, upTo: queue.last?.key)
        if output?.append(cursor.batch, at: rows) == nil { output = cursor.batch.gathering(rows) }
        if cursor.row < cursor.batch.count {
          insert(cursor, into: &queue)
        } else {
          drained = [cursor]
        }
      }
      return output
    }
  }

  /// - Returns: false at the end of the input.
  private func refill(_ cursor: Cursor, _ context: ExecutionContext) throws(EngineError) -> Bool {
    while let batch = try cursor.stream.next()?.selectingColumns(cursor.columnIndexes) {
      guard batch.count > 0 else { continue }
      let columns = try keys.evaluate(batch, context)
      (cursor.batch, cursor.row) = (batch, 0)
      cursor.keys = Batch(columns: columns, count: batch.count)
      return true
    }
    return false
  }

  /// Consumes the cursor's next row and all following rows that do not sort after `limit`.
  private func takeRun(of cursor: Cursor, upTo limit: [SQLValue]?) -> [Int] {
    let start = cursor.row
    repeat {
      cursor.row += 1
    } while cursor.row < cursor.batch.count
      && limit.map({ order.comparePrefix(cursor.key, $0) <= 0 }) ?? true
    return Array(start..<cursor.row)
  }

  private func insert(_ cursor: Cursor, into queue: inout [Cursor]) {
    let key = cursor.key
    queue.insert(cursor, at: queue.partitionPoint { order.comparePrefix($0.key, key) > 0 })
  }
}
