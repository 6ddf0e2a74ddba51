/// The results of ``TimeSource/readElapsedMilliseconds()`` during one statement, kept for replay.
///
/// Only changes are stored, so there is at most one entry per millisecond of the statement.
public struct ElapsedTimes: Sendable {
  private var changes: [(reading: Int, milliseconds: Int64)] = []
  private var readingCount = 0
  private var nextChange = 0
  /// How long the statement was queued; see ``TimeSource/queuedMilliseconds``.
  var queuedMilliseconds: Int64 = 0
  /// The result of ``TimeSource/recorded(_:)``, if any. An array keeps this type small.
  var statuses: [ProcessStatus] = []
  /// The result of ``TimeSource/recorded(isInterleaved:)``.
  var isInterleaved = false

  public init() {}

  public var isEmpty: Bool {
    changes.isEmpty && queuedMilliseconds == 0 && statuses.isEmpty && !isInterleaved
  }
  public var sizeBytes: Int { 64 + changes.count * 16 + statuses.count * 96 }

  /// Records a clock reading.
  /// - Returns: the reading, or the previous one if the clock was set back.
  mutating func record(_ milliseconds: Int64) -> Int64 {
    if milliseconds > changes.last?.milliseconds ?? .min {
      changes.append((readingCount, milliseconds))
    }
    readingCount += 1
    return changes[changes.count - 1].milliseconds
  }

  mutating func rewind() { (readingCount, nextChange) = (0, 0) }

  /// The next recorded reading; nil if there were none.
  mutating func replay() -> Int64? {
    if nextChange < changes.count, changes[nextChange].reading == readingCount { nextChange += 1 }
    readingCount += 1
    return nextChange == 0 ? nil : changes[nextChange - 1].milliseconds
  }
}
