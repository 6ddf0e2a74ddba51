import EngineAPI

/// A pull-based stream of row batches.
final class BatchStream {
  private let produce: () throws(EngineError) -> Batch?

  init(_ produce: @escaping () throws(EngineError) -> Batch?) { self.produce = produce }

  /// A stream with no rows.
  static var empty: BatchStream { BatchStream { () in nil } }

  /// - Returns: nil after the last row.
  func next() throws(EngineError) -> Batch? { try produce() }

  func push(to take: RowConsumer) throws(EngineError) {
    while let batch = try next() {
      for row in 0..<batch.count where try !take(batch.row(row)) { return }
    }
  }

  /// Collects all remaining rows into one batch.
  func collect(columnCount: Int, _ budget: StatementBudget) throws(EngineError) -> Batch {
    var parts: [Batch] = []
    while let batch = try next() {
      try budget.check()
      if batch.count > 0 { parts.append(batch) }
    }
    return try Batch(joining: &parts, budget) ?? .empty(columnCount: columnCount)
  }

  /// Streams the rows of `batch` in the order of `indexes`, without copying them all at once.
  static func over(_ batch: Batch, at indexes: [Int]) -> BatchStream {
    var start = 0
    return BatchStream { () throws(EngineError) in
      guard start < indexes.count else { return nil }
      let end = min(start + ColumnVector.batchRowCountMax, indexes.count)
      defer { start = end }
      return batch.gathering(Array(indexes[start..<end]))
    }
  }

  /// Streams the rows of a materialized batch.
  static func over(_ batch: Batch) -> BatchStream {
    var start = 0
    return BatchStream { () throws(EngineError) in
      guard start < batch.count else { return nil }
      let end = min(start + ColumnVector.batchRowCountMax, batch.count)
      defer { start = end }
      return batch.slice(start..<end)
    }
  }
}
