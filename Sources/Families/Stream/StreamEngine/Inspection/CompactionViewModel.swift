import EngineAPI

/// `\view stream.compaction TOPIC/PARTITION`: the effect that compaction would have now.
struct CompactionViewModel: ViewModel {
  /// The maximum partition size for which a dry run is made.
  static let sizeBytesMax = 64 << 20

  var partition: String
  var policy: String
  var closedSegmentCount: Int
  var activeRecordCount: Int
  /// The result of a dry run of one compaction pass.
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
        "kept", fraction: Double(report.recordCountAfter) / Double(before),
        text: "\(counted(report.recordCountAfter, "record")), \(report.sizeBytesAfter) B",
        role: .good),
    ]
    let lines = [
      "\(counted(activeRecordCount, "record")) in the active segment "
        + "\(agreeing(activeRecordCount, "is", "are")) not compacted",
      "dirty ratio \(dirtyPercent) %; a compacted topic is cleaned when a write rolls a segment "
        + "and the ratio is at least \(minDirtyPercent) %; log roll does not trigger cleaning",
    ]
    return .panel(
      Figure.Panel(
        title: "compaction", subject: partition, facts: [policy],
        body: .stack([.bars(bars)] + lines.map { .text($0) }), claim: claim,
        keys: [
          Figure.Key("c", "compact", "log compact \(partition)", isDraft: true),
          Figure.Key("r", "roll segment", "log roll \(partition)"),
        ]))
  }

  var claim: Claim? {
    Claim(
      "compaction would keep \(report.recordCountAfter) of "
        + "\(counted(report.recordCountBefore, "record")): it removes a record if a later "
        + "record has the same key",
      shownBy: [
        .run(
          "log compact \(partition)",
          due: "Kept \(report.recordCountAfter) of \(counted(report.recordCountBefore, "record")).")
      ])
  }
}

extension CompactionViewModel {
  init(_ log: PartitionLog, _ broker: Broker) throws(EngineError) {
    guard log.sizeBytes <= Self.sizeBytesMax else {
      throw .kafka(
        "view", .limit, "\(log.name) is too large for a preview",
        hint: "`log compact \(log.name.topic)/\(log.name.partition)` compacts it")
    }
    var cleaner = LogCleaner(log, now: broker.now, budget: broker.environment.budget)
    try cleaner.run(begin: { _ in }, { _, _ in })
    partition = "\(log.name.topic)/\(log.name.partition)"
    policy = log.settings.effective.text(TopicKeys.cleanupPolicy)
    closedSegmentCount = log.segments.count - 1
    activeRecordCount = log.active.summary.recordCount
    report = cleaner.report
    dirtyPercent = Int(log.dirtyRatio * 100)
    minDirtyPercent = Int(log.settings.minDirtyRatio * 100)
    last = log.lastCleaning
  }
}
