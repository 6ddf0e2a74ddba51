import EngineAPI

/// A node's log on a simulated disk that can lose power.
///
///     records   r0 r1 r2 r3 │ r4 r5
///                           └ synced up to here; a crash keeps a prefix of the rest
///
/// Records are checksummed, so a torn record counts as missing and ends the log. A node's messages
/// are sent only after its earlier writes are durable (``World`` holds them until ``busyUntil``).
struct NodeDisk<Record: Sendable>: Sendable {
  private(set) var records: [Record] = []
  /// Syncs in progress, each with its completion time and the number of records it makes durable.
  private var syncs: [(end: Tick, count: Int)] = []
  private var syncedCount = 0
  /// The log's contents before the last rewrite, which a crash restores until the rewrite is
  /// durable.
  private var beforeRewrite: (end: Tick, records: [Record])?
  /// The time at which all writes so far become durable.
  private(set) var busyUntil: Tick = 0
  /// The duration of a sync.
  var latency = Latency.zero
  /// Whether the disk acknowledges syncs without persisting the data, as many write caches do.
  var liesAboutSyncs = false

  mutating func append(_ more: [Record], at now: Tick, _ random: inout SeededRandom) {
    records.append(contentsOf: more)
    sync(at: now, &random)
  }

  /// Atomically replaces the log with a compacted one.
  mutating func replace(with new: [Record], at now: Tick, _ random: inout SeededRandom) {
    let before = records
    records = new
    (syncedCount, syncs) = (0, [])
    sync(at: now, &random)
    beforeRewrite = busyUntil > now ? (busyUntil, before) : nil
  }

  private mutating func sync(at now: Tick, _ random: inout SeededRandom) {
    guard !liesAboutSyncs else { return }
    if latency == .zero {
      syncedCount = records.count
      return
    }
    if let done = syncs.lastIndex(where: { $0.end <= now }) {
      syncedCount = syncs[done].count
      syncs.removeSubrange(...done)
    }
    busyUntil = max(now, busyUntil) + latency.draw(&random)
    syncs.append((busyUntil, records.count))
  }

  /// Simulates a power failure. A random prefix of the unsynced records survives.
  /// - Returns: the number of records lost.
  mutating func crash(at now: Tick, _ random: inout SeededRandom) -> Int {
    let countBefore = records.count
    if let beforeRewrite, beforeRewrite.end > now {
      records = beforeRewrite.records
      syncedCount = records.count
    } else {
      let durableCount = max(syncedCount, syncs.last { $0.end <= now }?.count ?? 0)
      let left = durableCount + random.below(records.count - durableCount + 1)
      records.removeSubrange(left...)
      syncedCount = left
    }
    (syncs, beforeRewrite, busyUntil) = ([], nil, now)
    return max(0, countBefore - records.count)
  }

  /// Discards all records, as if the disk had been replaced.
  mutating func erase() {
    (records, syncs, syncedCount, beforeRewrite) = ([], [], 0, nil)
  }
}
