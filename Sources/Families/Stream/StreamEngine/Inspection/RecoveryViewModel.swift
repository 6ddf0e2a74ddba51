import EngineAPI
import Storage

/// The result of crash recovery when the broker was opened.
struct RecoveryViewModel: ViewModel {
  var checkpointFile: String?
  var log = LogRecovery()
  var topicCount = 0
  /// The number of records in all partitions, including internal ones.
  var recordCount = 0

  func figure() -> Figure {
    let lines = [
      checkpointFile.map { "checkpoint \($0)" } ?? "no checkpoint",
      "replayed \(counted(log.recordCount, "WAL record")), \(log.sizeBytes) B",
    ]
    return .panel(
      Figure.Panel(
        title: "recovery", subject: "stream",
        facts: [counted(topicCount, "topic"), counted(recordCount, "record")],
        body: .stack(lines.map { .text($0) }), claim: claim))
  }

  /// An observation that cannot be repeated, because recovery discards the torn tail.
  var claim: Claim? { Claim(log.tailSummary, .observation) }
}
