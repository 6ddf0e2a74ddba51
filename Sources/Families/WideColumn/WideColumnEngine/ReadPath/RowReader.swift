import EngineAPI

/// Reads the rows of one partition, in clustering order or in reverse.
final class RowReader {
  private let table: TableSchema
  private let cursor: CellCursor
  private let partition: [UInt8]
  /// The key ranges, in read order.
  private let ranges: [KeyRange]
  private let isReversed: Bool
  private let now: Int64
  private var rangeIndex = -1

  /// - Parameters:
  ///   - cursor: a cursor over the table, at any position.
  ///   - partition: the partition's key prefix.
  ///   - ranges: non-overlapping ranges of full keys, in ascending order.
  init(
    _ table: TableSchema, _ cursor: CellCursor, partition: [UInt8], ranges: [KeyRange],
    isReversed: Bool, now: Int64
  ) {
    self.table = table
    self.cursor = cursor
    self.partition = partition
    self.ranges = isReversed ? ranges.reversed() : ranges
    self.isReversed = isReversed
    self.now = now
  }

  /// Returns the next row that has a live cell; nil at the end.
  func next() throws(EngineError) -> Row? {
    while true {
      if rangeIndex < 0 || !isInRange {
        guard rangeIndex + 1 < ranges.count else { return nil }
        rangeIndex += 1
        try enterRange()
        continue
      }
      if let row = try readRow() { return row }
    }
  }

  private var isInRange: Bool {
    guard cursor.isValid else { return false }
    return isReversed
      ? !cursor.key.lexicographicallyPrecedes(ranges[rangeIndex].lower)
      : cursor.key.lexicographicallyPrecedes(ranges[rangeIndex].upper)
  }

  private func enterRange() throws(EngineError) {
    if isReversed {
      try cursor.seek(before: ranges[rangeIndex].upper)
    } else if !cursor.isValid || rangeIndex == 0
      || cursor.key.lexicographicallyPrecedes(ranges[rangeIndex].lower)
    {
      try cursor.seek(to: ranges[rangeIndex].lower)
    }
  }

  /// Reads the cells of the row at the cursor; nil if none of them is live.
  private func readRow() throws(EngineError) -> Row? {
    var offset = partition.count + 1
    let first = cursor.key
    guard let clustering = table.readClustering(first, at: &offset), offset + 2 <= first.count
    else { throw .damagedKey(of: table) }
    let prefix = first[..<offset]
    var row = Row(clustering: clustering, table: table)
    repeat {
      let key = cursor.key
      guard key.starts(with: prefix), key.count >= offset + 2 else { break }
      if let cell = Cell(stored: cursor.cell, at: now, in: table) {
        let id = UInt16(key[offset]) << 8 | UInt16(key[offset + 1])
        row.add(
          cell, path: Array(key[(offset + 2)...]), columnID: id, of: table,
          isReversed: isReversed)
      }
      if isReversed { try cursor.previous() } else { try cursor.next() }
    } while isInRange
    // A stale replica may still write to a view row that the other replicas have deleted.
    if table.hasStrictLiveness, row.marker == nil { return nil }
    if isReversed { row.reverseElements() }
    return row.isEmpty ? nil : row
  }
}
