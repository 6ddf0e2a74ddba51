import EngineAPI

/// Work on batches whose rows may not all be wanted, or must be done one after the other.
///
///     input ─► batch ─► work ─► batch          as long as nothing speaks against it
///                 └───► row ─► work ─► row     calls with effects; a row further down that fails
///
/// Whoever asks for three rows sees the effects of three, and no error of the fourth.
final class RowwiseRun {
  /// How a batch is gone through.
  enum Pace {
    /// All rows at once; one by one if that fails.
    case batches
    /// One by one, each when it is asked for.
    case rows
    /// One by one, and handed on together.
    case rowsTogether
  }

  private let input: BatchStream
  private let pace: Pace
  private let work: (Batch) throws(EngineError) -> Batch?
  /// The batch of which rows are taken one by one, and the next of them.
  private var pending: (batch: Batch, row: Int)?

  /// - Parameter work: nil if nothing is left of the rows.
  init(
    _ input: BatchStream, _ pace: Pace, _ work: @escaping (Batch) throws(EngineError) -> Batch?
  ) {
    self.input = input
    self.pace = pace
    self.work = work
  }

  func next() throws(EngineError) -> Batch? {
    while true {
      if let result = try nextPending() { return result }
      guard let batch = try input.next() else { return nil }
      switch pace {
      case .rows: pending = (batch, 0)
      case .rowsTogether: if let result = try together(batch) { return result }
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

  private func together(_ batch: Batch) throws(EngineError) -> Batch? {
    var result: Batch?
    for row in 0..<batch.count {
      guard let one = try work(batch.slice(row..<row + 1)) else { continue }
      if result == nil { result = one } else { result?.append(one) }
    }
    return result
  }
}
