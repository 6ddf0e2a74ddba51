import EngineAPI
import UnicodeText

/// The buffered records of one side of a stream-stream join, keyed by join key.
struct StreamWindow {
  struct Entry {
    var time: Int64
    var row: [QueryValue]
    /// The record's sequence number in arrival order.
    var number: Int
  }

  /// Each list is sorted by time.
  private var entries: NameTable<[Entry]> = [:]
  /// The cutoff time of the last eviction.
  private var lastEvictionTime: Int64 = .min

  mutating func add(_ entry: Entry, for key: String) {
    let position = entries[key]?.partitionPoint { $0.time <= entry.time } ?? 0
    entries[ExactText(key), default: []].insert(entry, at: position)
  }

  /// Returns a key's records within a time range, in arrival order.
  func entries(of key: String, in times: ClosedRange<Int64>) -> [Entry] {
    guard let list = entries[key] else { return [] }
    let first = list.partitionPoint { $0.time < times.lowerBound }
    return list[first...].prefix { $0.time <= times.upperBound }.sorted { $0.number < $1.number }
  }

  /// Evicts records older than `time`, rounded down to a multiple of `interval`. Rounding amortizes
  /// the cost, and a restored window evicts at the same times as the original.
  /// - Returns: the evicted records, in arrival order.
  mutating func evict(before time: Int64, every interval: Int64) -> [Entry] {
    let remainder = time % max(1, interval)
    let cutoff = time.subtractingClamped(remainder < 0 ? remainder + interval : remainder)
    guard cutoff > lastEvictionTime else { return [] }
    lastEvictionTime = cutoff
    var evicted: [Entry] = []
    entries = entries.compactMapValues { list in
      let first = list.partitionPoint { $0.time < cutoff }
      evicted += list[..<first]
      return first == list.count ? nil : Array(list[first...])
    }
    return evicted.sorted { $0.number < $1.number }
  }
}
