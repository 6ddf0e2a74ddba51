import EngineAPI

/// Processes batches whose rows may not all be consumed, or must be evaluated strictly in order.
///
///     input ─► batch ─► work ─► batch          the default
///                 └───► row ─► work ─► row     calls with side effects; an error in a later row
///
/// A consumer that reads three rows sees the side effects of those three only, and no error from
/// the fourth.
final class RowwiseRun {
  /// How the rows of a batch are evaluated.
  enum BatchingMode {
    /// Evaluates the whole batch at once, and falls back to row by row on an error.
    case batches
    /// Evaluates one row at a time, on demand.
    case rows
    /// Evaluates one row at a time, but returns the results as one batch.
    case rowsTogether
  }

  private let input: BatchStream
  private let batchingMode: BatchingMode
  private let work: (Batch) throws(EngineError) -> Batch?
  /// The batch being processed row by row, and the index of its next row.
  private var pending: (batch: Batch, row: Int)?

  /// - Parameter work: transforms a batch, returning nil if no rows remain.
  init(
    _ input: BatchStream, _ batchingMode: BatchingMode,
    _ work: @escaping (Batch) throws(EngineError) -> Batch?
  ) {
    self.input = input
    self.batchingMode = batchingMode
    self.work = work
  }

  func next() throws(EngineError) -> Batch? {
    while true {
      if let result = try nextPending() { return result }
      guard let batch = try input.next() else { return nil }
      switch batchingMode {
      case .rows: pending = (batch, 0)
      case .rowsTogether: if let result = try processRowByRow(batch) { return result }
      case .batches:
        do throws(EngineError) {
          if let result = try work(batch) { return result }
        } catch {
          guard batch.count > 1, error.category != .interrupted else { throw error }
          pending = (batch, 0)
        }
      }
    }
  }

  private func nextPending() throws(EngineError) -> Batch? {
    while let (batch, row) = pending {
      guard row < batch.count else {
        pending = nil
        return nil
      }
      pending = (batch, row + 1)
      if let result = try work(batch.slice(row..<row + 1)), result.count > 0 { return result }
    }
    return nil
  }

  private func processRowByRow(_ batch: Batch) throws(EngineError) -> Batch? {
    var result: Batch?
    for row in 0..<batch.count {
      guard let one = try work(batch.slice(row..<row + 1)) else { continue }
      if result == nil { result = one } else { result?.append(one) }
    }
    return result
  }
}
