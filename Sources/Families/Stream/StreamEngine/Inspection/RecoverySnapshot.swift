import EngineAPI
import Storage

/// What opening found on the disk.
struct RecoverySnapshot: Snapshot {
  var checkpointFile: String?
  var log = LogRecovery()
  var topicCount = 0
  /// In all partitions, internal ones too.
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

  /// Seen once: what was torn is gone.
  var claim: Claim? { Claim(log.tailSummary, .observation) }
}
