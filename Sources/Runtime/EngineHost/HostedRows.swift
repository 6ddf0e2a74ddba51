import EngineAPI

/// Wraps a streaming result so that an interrupt during reading is journaled like any other.
final class HostedRows: RowSource {
  private let rows: any RowSource
  private let host: EngineHost
  private let hosted: HostedSession
  /// The journal position after the statement.
  private let end: UndoHistory.Position

  private var pollCount: Int

  init(_ rows: any RowSource, in hosted: HostedSession) {
    (self.rows, self.hosted, host) = (rows, hosted, hosted.host)
    end = host.journal.end
    pollCount = host.lastPollCount >= EngineHost.slowPollCount ? EngineHost.slowPollCount : 0
  }

  var columns: [Column] { rows.columns }
  var tag: String? { rows.tag }
  var notices: [Notice] { rows.notices }
  var isStreaming: Bool { true }

  func nextBatch() throws(EngineError) -> RowBatch? {
    let start = host.configuration.budget.pollCount
    do throws(EngineError) {
      let batch = try rows.nextBatch()
      pollCount += host.configuration.budget.pollCount &- start
      // A replay does not read a driver's rows anyway.
      if batch == nil, pollCount >= EngineHost.slowPollCount, !hosted.client.isDriver,
        hosted.isOpen, host.journal.end == end
      {
        host.noteSlowStatement(in: hosted)
      }
      return batch
    } catch {
      if error.category == .interrupted, host.journal.end == end {
        host.journal.markLastInterrupted()
      }
      throw error
    }
  }
}
