import EngineAPI

/// A stretch of a partition's log with a file of its own: record batches, one after the other, and
/// nothing else.
final class LogSegment {
  var summary: SegmentSummary
  /// `3.orders-0-00000000000000000000.log`; the topic's number tells it from one of the same name
  /// that was deleted.
  let fileName: String
  /// Open as long as it is in use.
  var file: (any DiskFile)?
  /// How much of it the file has been handed; the rest is in the log's buffer.
  var writtenSizeBytes = 0
  /// How much of it would survive a power cut.
  var syncedSizeBytes = 0
  /// The file may hold more than what counts: what a torn or refused write has left.
  var hasLeftover = false
  /// Nil until it is needed.
  var index: SegmentIndex?

  init(_ summary: SegmentSummary, stem: String) {
    self.summary = summary
    fileName = Self.fileName(stem: stem, summary)
    if summary.sizeBytes == 0 { index = SegmentIndex() }
  }

  var indexName: String { fileName.dropLast(Self.ending.count) + ".index" }

  static let ending = ".log"

  private static func fileName(stem: String, _ summary: SegmentSummary) -> String {
    let digits = zeroPadded(summary.baseOffset, width: 20)
    let version = summary.version == 0 ? "" : ".c\(summary.version)"
    return "\(stem)-\(digits)\(version)\(ending)"
  }

  /// What the files of a partition begin with. Names are shortened: file systems have bounds.
  static func stem(_ place: LogPlace, topic: String) -> String {
    "\(place.topicNumber).\(topic.prefix(100))-\(place.partition)"
  }
}
