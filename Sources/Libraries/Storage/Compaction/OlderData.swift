/// Checks whether a tombstone may still shadow data outside a merge, in which case it cannot be
/// dropped.
///
/// Keys must be queried in ascending order, so that each level is scanned only once.
struct OlderData {
  private let rule: MergeRule
  /// The tables whose key ranges may overlap each other.
  private let overlappingTables: [SortedTable]
  /// The non-overlapping tables of each level, in key order.
  private let levels: [[SortedTable]]
  private var tableIndexes: [Int]
  /// The lowest cell timestamp in the memtables and in tables created since the merge began.
  var newTimestampMin = Int64.max

  init(_ version: Version, without inputs: Set<UInt64>, rule: MergeRule) {
    self.rule = rule
    let others = version.levels.map { $0.filter { !inputs.contains($0.number) } }
    overlappingTables = others.first ?? []
    levels = others.dropFirst().filter { !$0.isEmpty }
    tableIndexes = levels.map { _ in 0 }
  }

  /// Whether an older entry for `key` may exist that the tombstone shadows.
  mutating func mayHold(_ key: UnsafeRawBufferPointer, sequence: UInt64, timestamp: Int64) -> Bool {
    if rule == .cell, newTimestampMin <= timestamp { return true }
    for table in overlappingTables
    where isOlder(table, sequence, timestamp) && table.properties.covers(key) {
      return true
    }
    for (index, level) in levels.enumerated() {
      while tableIndexes[index] < level.count, level[tableIndexes[index]].properties.isBefore(key) {
        tableIndexes[index] += 1
      }
      guard tableIndexes[index] < level.count else { continue }
      let table = level[tableIndexes[index]]
      if isOlder(table, sequence, timestamp), table.properties.covers(key) { return true }
    }
    return false
  }

  /// Whether an older entry may exist in a key range that the range tombstone shadows.
  func mayHold(from start: [UInt8], to end: [UInt8], _ mark: RangeMark) -> Bool {
    if rule == .cell, newTimestampMin <= mark.timestamp { return true }
    return (overlappingTables + levels.joined()).contains {
      isOlder($0, mark.sequence, mark.timestamp) && $0.properties.overlaps(from: start, to: end)
    }
  }

  private func isOlder(_ table: SortedTable, _ sequence: UInt64, _ timestamp: Int64) -> Bool {
    rule == .newest
      ? table.properties.sequenceMin < sequence : table.properties.timestampMin <= timestamp
  }
}
