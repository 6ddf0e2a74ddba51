/// An immutable set of a tree's tables. Running reads keep using the version that they started
/// with.
///
/// Invariants:
/// 1. Level 0 is ordered newest first by highest sequence number; its tables may overlap.
/// 2. In every other level, the tables are in key order and do not overlap.
/// 3. Under ``MergeRule/newest``, a key's entries in an upper level are newer than those in a lower
///    one, and the sequence number ranges in level 0 do not overlap.
final class Version {
  let levels: [[SortedTable]]
  /// Whether any table has range tombstones. If none does, scans skip collecting them.
  let hasRangeTombstones: Bool

  init(levels: [[SortedTable]]) {
    self.levels = levels
    hasRangeTombstones = levels.joined().contains { !$0.rangeTombstones.isEmpty }
  }

  var tables: [SortedTable] { levels.flatMap { $0 } }

  /// Returns a new version with tables added and removed.
  func changing(adding added: [(level: Int, table: SortedTable)], removing: Set<UInt64>) -> Version
  {
    var levels = levels.map { $0.filter { !removing.contains($0.number) } }
    for (level, table) in added {
      while levels.count <= level { levels.append([]) }
      levels[level].append(table)
    }
    return Version(levels: levels.enumerated().map { Self.ordered($0.element, level: $0.offset) })
  }

  private static func ordered(_ tables: [SortedTable], level: Int) -> [SortedTable] {
    tables.sorted { a, b in
      guard level == 0 else {
        return compareBytes(a.properties.smallest, b.properties.smallest) < 0
      }
      if a.properties.sequenceMax != b.properties.sequenceMax {
        return a.properties.sequenceMax > b.properties.sequenceMax
      }
      return a.number > b.number
    }
  }

  /// The table in a sorted level (1 or higher) that may contain `key`; nil if there is none.
  @inline(__always)
  static func table(in level: [SortedTable], for key: UnsafeRawBufferPointer) -> SortedTable? {
    var low = 0
    var high = level.count
    while low < high {
      let middle = (low &+ high) >> 1
      if level[middle].properties.isBefore(key) { low = middle &+ 1 } else { high = middle }
    }
    guard low < level.count, level[low].properties.covers(key) else { return nil }
    return level[low]
  }

  func checkInvariants(_ rule: MergeRule) -> String? {
    for (number, level) in levels.enumerated() {
      for (a, b) in zip(level, level.dropFirst()) {
        if number > 0, a.properties.overlaps(b.properties) {
          return "tables \(a.number) and \(b.number) of level \(number) overlap"
        }
        if number > 0, compareBytes(a.properties.smallest, b.properties.smallest) >= 0 {
          return "level \(number) is out of order"
        }
        if number == 0, rule == .newest, a.properties.sequenceMin <= b.properties.sequenceMax {
          return "tables \(a.number) and \(b.number) of level 0 overlap in time"
        }
      }
    }
    return nil
  }
}
