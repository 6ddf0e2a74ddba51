import EngineAPI

/// The special timestamps that select a position in a ListOffsets request.
enum OffsetTimestamp {
  static let latest: Int64 = -1
  static let earliest: Int64 = -2
  static let maxTimestamp: Int64 = -3
  /// Without tiered storage, all records are local.
  static let earliestLocal: Int64 = -4
}

/// Offset lookup by timestamp.
///
/// **Source:** Kafka's `UnifiedLog.fetchOffsetByTimestamp` and `legacyFetchOffsetsBefore`.
extension PartitionLog {
  /// The first readable record at or after a time, or the position of an ``OffsetTimestamp``.
  /// - Returns: nil if there is no such record. The timestamp of a position is -1.
  func offset(at time: Int64, isCommittedOnly: Bool = false) throws(EngineError)
    -> (offset: Int64, timestamp: Int64)?
  {
    try checkLeader()
    if time == OffsetTimestamp.earliest || time == OffsetTimestamp.earliestLocal {
      return (startOffset, -1)
    }
    let end = try readableEnd(isCommittedOnly: isCommittedOnly)
    if time == OffsetTimestamp.latest { return (end, -1) }
    let wanted =
      time == OffsetTimestamp.maxTimestamp ? segments.map(\.summary.maxTimestamp).max() ?? -1 : time
    guard wanted >= 0, let found = try find(timestamp: wanted), found.offset < end else {
      return nil
    }
    return (found.offset, found.timestamp)
  }

  /// For version 0 of ListOffsets: the start of each segment that was last written at or before a
  /// time, and the end of the log, newest first.
  func segmentOffsets(before time: Int64, now: Int64) throws(EngineError) -> [Int64] {
    if time == OffsetTimestamp.earliest { return [startOffset] }
    let end = try readableEnd()
    var marks = segments.map(\.summary).map { summary in
      (
        offset: min(max(summary.baseOffset, startOffset), end),
        time: summary.sizeBytes > 0 ? summary.maxTimestamp : now
      )
    }
    if marks.last?.offset != end { marks.append((end, now)) }
    return marks.reversed().drop { time != OffsetTimestamp.latest && $0.time > time }.map(\.offset)
  }
}
