import EngineAPI

/// A result that is computed while a client reads it. The server can compute it ahead of the
/// client, to free the engine for others.
package final class ClientRows: RowSource {
  package let owner: HostedSession
  /// Whether the server is computing rows ahead of the client.
  package var isReadingAhead = false
  private let rows: any RowSource
  /// The batches computed ahead. Once ``hasEnded`` is set, the last entry is the end marker or an
  /// error.
  private var batches: [Result<RowBatch?, EngineError>] = []
  private var nextIndex = 0
  private var hasEnded = false

  init(_ rows: any RowSource, of owner: HostedSession) { (self.rows, self.owner) = (rows, owner) }

  package var columns: [Column] { rows.columns }
  package var tag: String? { rows.tag }
  package var notices: [String] { rows.notices }
  package var isStreaming: Bool { true }

  package var isComputing: Bool { !hasEnded && owner.isOpen }

  /// Whether ``nextBatch()`` can return without using the engine.
  package var hasBatch: Bool { nextIndex < batches.count || hasEnded }

  package func computeBatch() {
    let batch = Result(catching: rows.nextBatch)
    batches.append(batch)
    if case .success(.some) = batch { return }
    hasEnded = true
  }

  package func nextBatch() throws(EngineError) -> RowBatch? {
    if !hasBatch { computeBatch() }
    guard nextIndex < batches.count else { return nil }
    defer {
      batches[nextIndex] = .success(nil)
      nextIndex += 1
    }
    return try batches[nextIndex].get()
  }
}
