import EngineAPI
import Storage

/// Applies `tombstone_warn_threshold` and `tombstone_failure_threshold` to a SELECT.
///
/// The thresholds apply to each page, and separately to each partition that is read by its key. A
/// cursor reads ahead of the rows that it returns, so its counters are only an upper bound. If they
/// exceed a threshold, the meter counts the tombstones in the keys that the page covered.
///
/// **Source:** Cassandra 4.0, `ReadCommand.withMetricsRecording`. **Differs:** a deleted range
/// counts once and not once per bound, and a coordinator counts the replicas' merged responses.
struct TombstoneMeter {
  /// cqlsh's page size.
  static let promptPageSize = 100
  private static let warningCountMax = 8

  let pageSize: Int
  private let query: [UInt8]
  private let store: CellStore
  private(set) var warnings: [String] = []
  /// The rows of the current page.
  var rowCount = 0
  /// The key at which the cursor's previous page ended.
  private var position: [UInt8]?
  /// The cursor's counter at the end of the last two pages.
  private var skippedCounts = (earlier: 0, last: 0)
  private var countedRowCount = 0

  init(query: [UInt8], pageSize: Int, _ store: CellStore) {
    (self.query, self.pageSize, self.store) = (query, pageSize, store)
  }

  /// Starts on a new cursor, or on a scan's next partition.
  mutating func restart(keepsCursor: Bool) {
    position = nil
    if !keepsCursor { skippedCounts = (0, 0) }
  }

  /// Checks the keys that were read since the last call.
  /// - Parameter end: the key at which reading stopped; nil at the end of the ranges.
  mutating func check(
    _ cursor: CellCursor, _ ranges: [KeyRange], upTo end: [UInt8]?, _ plan: SelectPlan,
    _ trace: ReadTrace, now: Int64
  ) throws(EngineError) {
    let skipped = cursor.iterator?.counters.tombstonesSteppedOver ?? 0
    defer {
      (position, skippedCounts, countedRowCount) = (
        end, (skippedCounts.last, skipped), trace.rowCount
      )
    }
    var ranges = ranges
    if position != nil || end != nil {
      let (lower, upper) = plan.isReversed ? (end, position) : (position, end)
      ranges = KeyRange.intersection(ranges, [KeyRange(lower ?? [], upper ?? [0xFF])])
    }
    let limits = store.thresholds
    let bound = ranges.reduce(skipped - skippedCounts.earlier) {
      $0 + cursor.knownTombstoneCount(in: $1)
    }
    guard bound > min(limits.tombstoneWarningCount, limits.tombstoneFailureCount) else { return }
    var count = 0
    for range in ranges { count += try self.count(in: range, of: plan.table, cursor, now: now) }
    if count > limits.tombstoneFailureCount {
      try store.environment.strictness.refuse(
        .tooManyTombstones(count, limit: limits.tombstoneFailureCount))
    }
    guard count > limits.tombstoneWarningCount, warnings.count < Self.warningCountMax else {
      return
    }
    warnings.append(
      "Read \(trace.rowCount - countedRowCount) live rows and \(count) tombstone cells for query "
        + "\(Excerpt.line(of: query[...], lengthMax: 512)) (see tombstone_warn_threshold)")
  }

  /// Tombstones that are older than `gc_grace_seconds` do not count.
  private func count(in range: KeyRange, of table: TableSchema, _ cursor: CellCursor, now: Int64)
    throws(EngineError) -> Int
  {
    if let fetched = cursor.fetchedTombstones(in: range) {
      return fetched.count { $0.isCounted(in: table) }
    }
    guard let tree = store.trees[table.id]?.tree, !range.isEmpty else { return 0 }
    let oldest = now - tree.tombstoneGraceMilliseconds
    var count = tree.rangeDeletes(from: range.lower, to: range.upper).count {
      $0.deletedAtMilliseconds >= oldest
        && Tombstone(key: $0.start, isRange: true).isCounted(in: table)
    }
    var options = ReadOptions(from: range.lower, to: range.upper)
    (options.includesTombstones, options.fillsCache) = (true, false)
    do throws(StorageError) {
      let iterator = try tree.iterator(options)
      try iterator.seekToFirst()
      while iterator.isValid {
        if store.environment.interrupt.isSet { throw .interrupted }
        switch iterator.isTombstone ? StoredCell.Header(iterator.value)?.kind : nil {
        case .tombstone(let time)?, .expiring(let time, _)?:
          let tombstone = Tombstone(key: iterator.key, isRange: false)
          if time >= oldest, tombstone.isCounted(in: table) { count += 1 }
        case .live?, nil: break
        }
        try iterator.next()
      }
    } catch { throw error.engineError }
    return count
  }
}

/// A deleted or expired cell, or the start of a deleted range of cells.
package struct Tombstone {
  package let key: [UInt8]
  let isRange: Bool

  package init(key: [UInt8], isRange: Bool) { (self.key, self.isRange) = (key, isRange) }

  /// Cassandra does not count row markers, or the deletions of partitions and whole collections.
  fileprivate func isCounted(in table: TableSchema) -> Bool {
    let location = CellLocation(key, table)
    guard isRange else { return location?.columnID != StorageKey.markerID }
    return location == nil && key.count > (KeyRange.partition(ofKey: key)?.prefix.count ?? 0) + 1
  }
}
