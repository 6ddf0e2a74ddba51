import EngineAPI

/// Rows that come batch by batch.
final class BatchStream {
  private let produce: () throws(EngineError) -> Batch?

  init(_ produce: @escaping () throws(EngineError) -> Batch?) { self.produce = produce }

  /// No rows.
  static var empty: BatchStream { BatchStream { () in nil } }

  /// - Returns: nil after the last row.
  func next() throws(EngineError) -> Batch? { try produce() }

  /// All rows in one batch.
  func collect(columnCount: Int, _ budget: StatementBudget) throws(EngineError) -> Batch {
    var parts: [Batch] = []
    while let batch = try next() {
      try budget.check()
      if batch.count > 0 { parts.append(batch) }
    }
    return try Batch(joining: &parts, budget) ?? .empty(columnCount: columnCount)
  }

  /// Hands out rows that are all there, in another order: so they are not there twice.
  static func over(_ batch: Batch, at places: [Int]) -> BatchStream {
    var start = 0
    return BatchStream { () throws(EngineError) in
      guard start < places.count else { return nil }
      let end = min(start + ColumnVector.batchRowCountMax, places.count)
      defer { start = end }
      return batch.gathering(Array(places[start..<end]))
    }
  }

  /// Hands out rows that are all there.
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
