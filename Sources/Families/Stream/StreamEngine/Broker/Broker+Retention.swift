import EngineAPI
import Storage

/// Log retention, which deletes old records one segment at a time.
///
/// **Source:** Kafka's `UnifiedLog.deleteOldSegments`.
extension Broker {
  /// Deletes the segments that are below the log start offset or exceed the topic's retention
  /// limits.
  /// - Parameter isForAge: if false, time-based retention is left to the next periodic check.
  func applyRetention(to partition: PartitionLog, isForAge: Bool = true) throws(EngineError) {
    guard let list = try retainedSegments(of: partition, isForAge: isForAge) else { return }
    try replaceSegments(
      of: partition, closed: list.closed, startOffset: list.startOffset,
      cleanedOffset: list.cleanedOffset)
  }

  /// Computes the segment list after retention. Rolls the active segment if it expires too.
  /// - Returns: the segments to keep; nil if all are kept.
  private func retainedSegments(of partition: PartitionLog, isForAge: Bool) throws(EngineError)
    -> Change.SegmentList?
  {
    let summaries = partition.segments.map(\.summary)
    _ = try owner(of: partition)
    var goneCount = max(
      countBelowStart(partition, summaries),
      partition.settings.hasDeletePolicy ? countExpired(partition, summaries, isForAge) : 0)
    if let replica = partition.replica {
      goneCount = min(goneCount, summaries.prefix { $0.endOffset <= replica.highWatermark }.count)
    }
    guard goneCount > 0 else { return nil }
    let takesAll = goneCount == summaries.count
    if takesAll { try roll(partition) }
    let left = partition.segments.dropFirst(goneCount)
    guard let first = left.first else { return nil }
    return Change.SegmentList(
      closed: left.dropLast().map(\.summary),
      startOffset: max(partition.startOffset, first.summary.baseOffset),
      cleanedOffset: partition.cleanedOffset)
  }

  private func countBelowStart(_ partition: PartitionLog, _ summaries: [SegmentSummary]) -> Int {
    zip(summaries, summaries.dropFirst()).prefix {
      $1.baseOffset <= partition.startOffset
    }.count
  }

  /// Counts the leading segments that exceed the retention time or size.
  private func countExpired(
    _ partition: PartitionLog, _ summaries: [SegmentSummary], _ isForAge: Bool
  ) -> Int {
    let settings = partition.settings
    let age = settings.retentionMilliseconds
    var oldCount = 0
    if isForAge, age >= 0 {
      // A segment without timestamps expires together with the next one that has them.
      let old = summaries.prefix {
        $0.maxTimestamp < 0 || now.subtractingClamped($0.maxTimestamp) > age
      }
      oldCount = old.lastIndex { $0.maxTimestamp >= 0 }.map { $0 + 1 } ?? 0
    }
    let closed = summaries.dropLast()
    func countBeyond(_ limit: Int64, _ measure: (SegmentSummary) -> Int) -> Int {
      guard limit >= 0 else { return 0 }
      var surplus = Int64(summaries.reduce(0) { $0 + measure($1) }) - limit
      return closed.prefix { segment in
        surplus -= Int64(measure(segment))
        return surplus >= 0
      }.count
    }
    return max(
      oldCount, countBeyond(settings.retentionSizeBytes) { $0.sizeBytes },
      countBeyond(settings.retentionRecordCount) { $0.recordCount })
  }

  /// Rolls the active segment, unless it is empty.
  func roll(_ partition: PartitionLog) throws(EngineError) {
    if let owner = try owner(of: partition) { return try owner.roll(partition) }
    guard partition.active.summary.sizeBytes > 0 else { return }
    try seal(partition)
    var set = ChangeSet()
    set.add(.rolled(partition.id, closed: partition.active.summary))
    try commit(set)
    scheduleExpiry(of: partition)
  }

  /// Replaces a partition's closed segments.
  ///
  /// A checkpoint is taken first, because WAL records about the old segments must not be replayed.
  func replaceSegments(
    of partition: PartitionLog, closed: [SegmentSummary], startOffset: Int64, cleanedOffset: Int64
  ) throws(EngineError) {
    if let owner = try owner(of: partition) {
      return try owner.replaceSegments(
        of: partition, closed: closed, startOffset: startOffset, cleanedOffset: cleanedOffset)
    }
    let list = Change.SegmentList(
      closed: closed, startOffset: startOffset, cleanedOffset: cleanedOffset)
    try replaceSegments([(partition.id, list)])
  }

  /// Replaces the closed segments of several local partitions with a single checkpoint.
  private func replaceSegments(_ lists: [(PartitionID, Change.SegmentList)]) throws(EngineError) {
    guard !lists.isEmpty else { return }
    do throws(StorageError) { try checkpoint() } catch { throw .storage(error) }
    var set = ChangeSet()
    for (partitionID, list) in lists { set.add(.replaced(partitionID, list)) }
    try commit(set)
  }

  /// Advances a partition's log start offset, as DeleteRecords does.
  /// - Parameter offset: the new start offset, or -1 for the high watermark.
  func deleteRecords(before offset: Int64, in log: PartitionLog) throws(EngineError) {
    guard (-1...log.highWatermark).contains(offset) else {
      throw .offsetOutOfRange(offset, in: log)
    }
    let start = offset == -1 ? log.highWatermark : offset
    guard start > log.startOffset else { return }
    try replaceSegments(
      of: log, closed: log.list.closed, startOffset: start, cleanedOffset: log.cleanedOffset)
  }

  // MARK: - Background retention

  /// The next time a segment is deleted or compacted in the background; nil if never. Checks fall
  /// on multiples of `log.retention.check.interval.ms`.
  ///
  /// It is derived from the log contents, so an engine opened on a copy computes the same deadline.
  var retentionDeadline: Int64? {
    guard let earliestExpiry else { return nil }
    let interval = max(1, configuration.number(BrokerKeys.retentionInterval))
    let (deadline, overflows) = (earliestExpiry / interval + 1).multipliedReportingOverflow(
      by: interval)
    return overflows ? nil : deadline
  }

  /// Applies retention if its deadline has passed.
  func advanceRetention() throws(EngineError) {
    guard let deadline = retentionDeadline, deadline <= now else { return }
    if let time = expiryOutdatedMilliseconds {
      updateEarliestExpiry(asOf: time)
      return try advanceRetention()
    }
    let topics = gateway == nil ? topicsByNumber.values.sorted { $0.number < $1.number } : []
    let partitions = topics.flatMap(\.partitions)
    var lists: [(PartitionID, Change.SegmentList)] = []
    for partition in partitions where expiry(of: partition).map({ $0 < now }) == true {
      guard let list = try retainedSegments(of: partition, isForAge: true) else { continue }
      lists.append((partition.id, list))
    }
    try replaceSegments(lists)
    for partition in partitions where compactionDeadline(of: partition).map({ $0 < now }) == true {
      try compact(partition)
    }
    if member == nil, offsetsLog?.isLeader == true { try removeExpiredOffsets(due: deadline) }
    updateEarliestExpiry()
  }

  /// Recomputes ``earliestExpiry`` from all partitions and consumer groups.
  /// - Parameter time: the lower bound for the result; nil for the current time.
  func updateEarliestExpiry(asOf time: Int64? = nil) {
    expiryOutdatedMilliseconds = nil
    let segments = topicsByNumber.values.flatMap(\.partitions).compactMap(deadline).min()
    let offsets = groups.groups.values.compactMap(expiry).min()
    earliestExpiry = [segments, offsets].compactMap { $0 }.min().map { max($0, time ?? now) }
  }

  private func deadline(of partition: PartitionLog) -> Int64? {
    [expiry(of: partition), compactionDeadline(of: partition)].compactMap { $0 }.min()
  }

  /// The time from which retention can delete a partition's oldest segment; nil if never.
  private func expiry(of partition: PartitionLog) -> Int64? {
    let isOversized =
      partition.settings.hasSizeLimit
      && countExpired(partition, partition.segments.map(\.summary), false) > 0
    return isOversized ? 0 : partition.expiry
  }

  /// Returns the time at which `max.compaction.lag.ms` forces a compaction, regardless of the dirty
  /// ratio.
  private func compactionDeadline(of partition: PartitionLog) -> Int64? {
    let settings = partition.settings
    guard settings.isCompacted, settings.maxCompactionLagMilliseconds < .max,
      configuration.flag(BrokerKeys.cleaner),
      let dirty = partition.segments.dropLast().first(where: {
        $0.summary.endOffset > partition.cleanedOffset
      })?.summary
    else { return nil }
    return max(
      dirty.firstTimestamp.later(by: settings.maxCompactionLagMilliseconds),
      dirty.maxTimestamp.later(by: settings.minCompactionLagMilliseconds))
  }

  /// Schedules expiry for a partition that received its first records or rolled a segment.
  func scheduleExpiry(of partition: PartitionLog) {
    guard let expiry = deadline(of: partition).map({ max($0, now) }) else { return }
    earliestExpiry = min(earliestExpiry ?? expiry, expiry)
  }

  /// An append changes the deadline only of a single segment, or of a partition with a size limit.
  func scheduleExpiry(afterAppendTo partition: PartitionLog) {
    guard partition.segments.count == 1 || partition.settings.hasSizeLimit else { return }
    scheduleExpiry(of: partition)
  }

  /// Applies size-based retention and compaction to the partitions that rolled a segment.
  func cleanUpRolledPartitions() {
    let partitionIDs = rolledPartitions
    rolledPartitions.removeAll()
    for partitionID in partitionIDs {
      guard let partition = partition(at: partitionID) else { continue }
      guard partition.highWatermark >= partition.active.summary.baseOffset else {
        if !rolledPartitions.contains(partitionID) { rolledPartitions.append(partitionID) }
        continue
      }
      do throws(EngineError) {
        if partition.settings.hasDeletePolicy { try applyRetention(to: partition, isForAge: false) }
        if partition.settings.hasSizeLimit { expiryOutdatedMilliseconds = now }
        if partition.settings.isCompacted, configuration.flag(BrokerKeys.cleaner),
          partition.dirtyRatio >= partition.settings.minDirtyRatio
            || compactionDeadline(of: partition).map({ $0 < now }) == true
        {
          try compact(partition)
        }
        scheduleExpiry(of: partition)
      } catch {
        // Cleanup is retried after the next segment roll.
      }
    }
  }
}

extension PartitionLog {
  /// The time at which the oldest segment expires; nil if it never does.
  var expiry: Int64? {
    let age = settings.retentionMilliseconds
    guard settings.hasDeletePolicy, age >= 0,
      let first = segments.first(where: { $0.summary.maxTimestamp >= 0 })?.summary
    else { return nil }
    let (end, isBeyond) = first.maxTimestamp.addingReportingOverflow(age)
    return isBeyond ? nil : end
  }
}
