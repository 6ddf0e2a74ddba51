import EngineAPI

/// A node's log on a disk that may lose power.
///
///     records   r0 r1 r2 r3 │ r4 r5
///                           └ synced up to here; of the rest a crash leaves a beginning
///
/// Each record has a checksum, so one that is torn is as good as missing, and the log ends before
/// it. What a node says leaves it only when what it wrote before is durable
/// (``World`` holds it back until ``busyUntil``).
struct NodeDisk<Record: Sendable>: Sendable {
  private(set) var records: [Record] = []
  /// Syncs under way: when they are done, and how many records are durable then.
  private var syncs: [(end: Tick, count: Int)] = []
  private var syncedCount = 0
  /// What was there before the log was last written anew, until that is durable.
  private var earlier: (end: Tick, records: [Record])?
  /// When all that was written is durable.
  private(set) var busyUntil: Tick = 0
  /// How long a sync takes.
  var latency = Latency.zero
  /// Says that it has synced, and has not: what many a disk does with its cache.
  var liesAboutSyncs = false

  mutating func append(_ more: [Record], at now: Tick, _ random: inout SeededRandom) {
    records.append(contentsOf: more)
    sync(at: now, &random)
  }

  /// Writes the log anew, shorter, and gives it the place of the old one in one step.
  mutating func replace(with new: [Record], at now: Tick, _ random: inout SeededRandom) {
    let before = records
    records = new
    (syncedCount, syncs) = (0, [])
    sync(at: now, &random)
    earlier = busyUntil > now ? (busyUntil, before) : nil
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

  /// Loses power. A beginning of what was not synced may have reached the disk.
  /// - Returns: how many records are gone.
  mutating func crash(at now: Tick, _ random: inout SeededRandom) -> Int {
    let countBefore = records.count
    if let earlier, earlier.end > now {
      records = earlier.records
      syncedCount = records.count
    } else {
      let durableCount = max(syncedCount, syncs.last { $0.end <= now }?.count ?? 0)
      let left = durableCount + random.below(records.count - durableCount + 1)
      records.removeSubrange(left...)
      syncedCount = left
    }
    (syncs, earlier, busyUntil) = ([], nil, now)
    return max(0, countBefore - records.count)
  }

  /// Loses everything: a new disk in an old machine.
  mutating func erase() {
    (records, syncs, syncedCount, earlier) = ([], [], 0, nil)
  }
}
