import EngineAPI

/// Wraps a streaming result so that an interrupt during reading is journaled like any other.
final class HostedRows: RowSource {
  private let rows: any RowSource
  private let host: EngineHost
  /// The journal position after the statement.
  private let end: UndoHistory.Position

  private var pollCount = 0

  init(_ rows: any RowSource, of host: EngineHost) {
    self.rows = rows
    self.host = host
    end = host.journal.end
  }

  var columns: [Column] { rows.columns }
  var tag: String? { rows.tag }
  var notices: [Notice] { rows.notices }
  var isStreaming: Bool { true }

  func nextBatch() throws(EngineError) -> RowBatch? {
    let start = host.configuration.budget.pollCount
    defer {
      pollCount += host.configuration.budget.pollCount &- start
      host.noteWork(pollCount: pollCount)
    }
    do throws(EngineError) { return try rows.nextBatch() } catch {
      if error.category == .interrupted, host.journal.end == end {
        host.journal.markLastInterrupted()
      }
      throw error
    }
  }
}
