import EngineAPI

/// `\view stream.compaction TOPIC/PARTITION`: what compaction would do now.
struct CompactionSnapshot: Snapshot {
  /// Larger partitions are not tried.
  static let sizeBytesMax = 64 << 20

  var partition: String
  var policy: String
  var closedSegmentCount: Int
  var activeRecordCount: Int
  /// What one pass would find, and leave.
  var report: LogCleaner.Report
  var dirtyPercent: Int
  var minDirtyPercent: Int
  var last: LogCleaner.Report?

  func figure() -> Figure {
    let before = max(1, report.recordCountBefore)
    let bars = [
      Bar(
        "closed", fraction: report.recordCountBefore == 0 ? 0 : 1,
        text: "\(counted(report.recordCountBefore, "record")) in "
          + counted(closedSegmentCount, "segment")),
      Bar(
        "stays", fraction: Double(report.recordCountAfter) / Double(before),
        text: "\(counted(report.recordCountAfter, "record")), \(report.sizeBytesAfter) B"),
    ]
    let lines = [
      "\(counted(activeRecordCount, "record")) in the active segment "
        + "\(agreeing(activeRecordCount, "is", "are")) left alone",
      "\(dirtyPercent) % has not been compacted yet; by itself it begins at \(minDirtyPercent) %, "
        + "when a segment is full",
    ]
    return .panel(
      Figure.Panel(
        title: "compaction", subject: partition, facts: [policy],
        body: .stack([.bars(bars)] + lines.map { .text($0) }), claim: claim))
  }

  var claim: Claim? {
    Claim(
      "compacted now, \(report.recordCountAfter) of "
        + "\(counted(report.recordCountBefore, "record")) "
        + "\(agreeing(report.recordCountAfter, "stays", "stay")): the "
        + "newest of each key",
      shownBy: [
        .run(
          "log compact \(partition)",
          due: "Kept \(report.recordCountAfter) of \(counted(report.recordCountBefore, "record")).")
      ])
  }
}

extension CompactionSnapshot {
  init(_ log: PartitionLog, _ broker: Broker) throws(EngineError) {
    guard log.sizeBytes <= Self.sizeBytesMax else {
      throw .kafka(
        "view", .limit, "\(log.name) is too large to be tried",
        hint: "`log compact \(log.name.topic)/\(log.name.partition)` does it")
    }
    var cleaner = LogCleaner(log, now: broker.now, budget: broker.environment.budget)
    try cleaner.run(begin: { _ in }, { _, _ in })
    partition = "\(log.name.topic)/\(log.name.partition)"
    policy = log.settings.configuration.text(TopicKeys.cleanupPolicy)
    closedSegmentCount = log.segments.count - 1
    activeRecordCount = log.active.summary.recordCount
    report = cleaner.report
    dirtyPercent = Int(log.dirtyRatio * 100)
    minDirtyPercent = Int(log.settings.minDirtyRatio * 100)
    last = log.lastCleaning
  }
}
