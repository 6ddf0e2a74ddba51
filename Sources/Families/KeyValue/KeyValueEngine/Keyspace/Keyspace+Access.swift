import EngineAPI

/// The access clock of entries, used by LRU and LFU eviction and by OBJECT IDLETIME and FREQ.
///
/// The clock has 24 bits. Under LRU it holds seconds modulo 2^24 (194 days). Under LFU it holds 16
/// bits of minutes and an 8-bit logarithmic counter, which starts at 5, is incremented with
/// decreasing probability and decays by one per minute (`lfu-decay-time`).
///
/// **Source:** Redis, evict.c; antirez, "Random notes on improving the Redis LRU algorithm", 2016.
extension Keyspace {
  static let frequencyInitial: UInt32 = 5

  @inline(__always)
  func touch(_ entry: Entry, now: Int64) {
    if settings.pointee.evictionPolicy.usesFrequency {
      touchFrequency(entry, now: now)
    } else {
      entry.accessClock = Self.secondsClock(now)
    }
  }

  /// Initializes the access clock of a new entry.
  @inline(__always)
  func markNew(_ entry: Entry, now: Int64) {
    entry.accessClock =
      settings.pointee.evictionPolicy.usesFrequency
      ? Self.minutesClock(now) << 8 | Self.frequencyInitial : Self.secondsClock(now)
  }

  /// Initializes the access clocks of the keys from a snapshot, which does not store them.
  func markAllNew(now: Int64) {
    for index in 0..<Self.databaseCount {
      databases[index].pointee.table.forEach { markNew($0, now: now) }
    }
  }

  /// Gives each key the access clock that it has in another keyspace.
  func copyAccessClocks(from other: Keyspace) {
    for index in 0..<Self.databaseCount {
      databases[index].pointee.table.forEach { entry in
        guard let old = other.databases[index].pointee.find(entry.key) else { return }
        entry.accessClock = old.accessClock
      }
    }
  }

  /// Seconds since the last access.
  func idleSeconds(_ entry: Entry, now: Int64) -> Int64 {
    Int64((Self.secondsClock(now) &- entry.accessClock) & 0xFF_FFFF)
  }

  /// The LFU counter, `0 ... 255`, after decay.
  func frequency(_ entry: Entry, now: Int64) -> Int {
    let passed = (Self.minutesClock(now) &- entry.accessClock >> 8) & 0xFFFF
    let decayTime = settings.pointee.lfuDecayTime
    let periods = decayTime > 0 ? Int(passed) / decayTime : 0
    return max(0, Int(entry.accessClock & 0xFF) - periods)
  }

  @inline(__always)
  static func secondsClock(_ now: Int64) -> UInt32 {
    UInt32(truncatingIfNeeded: now / 1000) & 0xFF_FFFF
  }

  static func minutesClock(_ now: Int64) -> UInt32 {
    UInt32(truncatingIfNeeded: now / 60_000) & 0xFFFF
  }

  private func touchFrequency(_ entry: Entry, now: Int64) {
    var counter = UInt32(frequency(entry, now: now))
    if counter < 255 {
      let base = max(0, Int(counter) - Int(Self.frequencyInitial))
      if frequencyRandom.below(base * settings.pointee.lfuLogFactor + 1) == 0 { counter += 1 }
    }
    entry.accessClock = Self.minutesClock(now) << 8 | counter
  }
}
