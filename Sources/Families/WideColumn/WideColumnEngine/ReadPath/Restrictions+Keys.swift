import EngineAPI

/// Computes the partitions and clustering slices to read.
extension Restrictions {
  /// The distinct partition keys that the clause lists, sorted by value; nil if a scan is needed.
  func partitionKeys() throws(EngineError) -> [PartitionKey]? {
    guard partition.columnCount == table.partitionCount else { return nil }
    var rows: [[[UInt8]]] = [[]]
    for restriction in partition.all {
      let column = table.columns[restriction.firstSlot]
      var values: [[UInt8]] = []
      switch restriction.kind {
      case .equal(let all):
        for value in all { values.append(try Self.notNull(value, column)) }
      case .oneOf(let all):
        for row in all { values.append(try Self.notNull(row[0], column)) }
      default: return nil
      }
      values = Self.sortedUnique(values, column.type)
      if values.count > 1 { try Self.checkProduct(rows.map(\.sizeBytes), values.map(\.count)) }
      rows = rows.flatMap { row in values.map { row + [$0] } }
    }
    if table.partitionCount == 1, rows.contains(where: { $0[0].isEmpty }) {
      throw .invalidRequest("Key may not be empty")
    }
    var keys: [PartitionKey] = []
    keys.reserveCapacity(rows.count)
    for row in rows { keys.append(try PartitionKey(checked: row)) }
    return token.map { slice in keys.filter { slice.contains($0.token) } } ?? keys
  }

  private static let keyCountMax = 1_000_000
  private static let keySizeBytesMax = 256 << 20

  /// Refuses IN lists whose combinations are too many to hold in memory.
  /// - Parameters:
  ///   - prefixes: the size of each key so far.
  ///   - values: the size of each value that extends them.
  static func checkProduct(_ prefixes: [Int], _ values: [Int]) throws(EngineError) {
    let sizeBytes = prefixes.reduce(0, +) * values.count + values.reduce(0, +) * prefixes.count
    let count = prefixes.count * values.count
    guard prefixes.count > 1, count > keyCountMax || sizeBytes > keySizeBytesMax else { return }
    throw .invalidRequest(
      "The cartesian product of the IN restrictions is too large: "
        + "\(count) keys of \(sizeBytes) bytes",
      hint: "Split the statement into several with shorter lists.")
  }

  private static func notNull(
    _ value: [UInt8]?, _ column: ColumnSchema
  ) throws(EngineError) -> [UInt8] {
    guard let value else {
      throw .invalidRequest("Invalid null value in condition for column \(column.name)")
    }
    return value
  }

  private static func sortedUnique(_ values: [[UInt8]], _ type: CQLType) -> [[UInt8]] {
    guard values.count > 1 else { return values }
    var result: [[UInt8]] = []
    for value in values.sorted(by: { type.compare($0, $1) < 0 })
    where result.last.map({ type.compare($0, value) != 0 }) ?? true {
      result.append(value)
    }
    return result
  }

  /// The sorted key ranges of the rows to read in a partition.
  /// - Parameter joinsNeighbors: false for a deletion, which writes a tombstone per `IN` value.
  func rowRanges(in partition: [UInt8], joinsNeighbors: Bool = true) throws(EngineError)
    -> [KeyRange]
  {
    var prefixes = [StorageKey.rows(in: partition)]
    var position = table.partitionCount
    search: for restriction in clustering.all {
      guard !restriction.isContainment, restriction.firstSlot == position else { break }
      switch restriction.kind {
      case .equal(let values):
        let form = try ordered(values, restriction.slots)
        prefixes = prefixes.map { $0 + form }
      case .oneOf(let rows):
        try checkRows(rows, of: restriction)
        var forms: [[UInt8]] = []
        for row in rows { forms.append(try ordered(row, restriction.slots)) }
        try Self.checkProduct(prefixes.map(\.count), forms.map(\.count))
        prefixes = prefixes.flatMap { prefix in forms.map { prefix + $0 } }
      case .slice(let start, let end):
        var ranges: [KeyRange] = []
        for prefix in prefixes {
          ranges += try slice(start, end, restriction.slots, prefix: prefix)
        }
        return KeyRange.merged(ranges)
      case .contains, .isNotNull: break search
      }
      position = restriction.lastSlot + 1
    }
    if !joinsNeighbors, prefixes.count > 1 {
      return Set(prefixes).sorted { $0.lexicographicallyPrecedes($1) }.map { KeyRange(prefix: $0) }
    }
    return KeyRange.merged(prefixes.map { KeyRange(prefix: $0) })
  }

  private func checkRows(
    _ rows: [[[UInt8]?]], of restriction: Restriction
  ) throws(EngineError) {
    guard restriction.isTuple, rows.contains(where: { $0.contains { $0 == nil } }) else { return }
    let names = restriction.slots.map { table.columns[$0].name }.joined(separator: ", ")
    throw .invalidRequest("Invalid null value in condition for columns: [\(names)]")
  }

  private func ordered(_ values: [[UInt8]?], _ slots: [Int]) throws(EngineError) -> [UInt8] {
    var bytes: [UInt8] = []
    for (value, slot) in zip(values, slots) {
      let column = table.columns[slot]
      let value = try Self.notNull(value, column)
      if kind != .select { try ClusteringKey.check(value) }
      column.type.appendOrdered(value, isDescending: column.isDescending, to: &bytes)
    }
    return bytes
  }

  /// The key ranges under a prefix that fall between two bounds.
  ///
  /// `(b, c) > (1, 2)` means `b > 1`, or `b = 1` and `c > 2`. Each alternative is one contiguous
  /// key range, even if the columns have different sort directions.
  private func slice(
    _ start: Restriction.Bound?, _ end: Restriction.Bound?, _ slots: [Int], prefix: [UInt8]
  ) throws(EngineError) -> [KeyRange] {
    var ranges = [KeyRange(prefix: prefix)]
    if let start {
      ranges = KeyRange.intersection(
        ranges, try side(start, slots, prefix: prefix, isGreater: true))
    }
    if let end {
      ranges = KeyRange.intersection(
        ranges, try side(end, slots, prefix: prefix, isGreater: false))
    }
    return ranges
  }

  private func side(
    _ bound: Restriction.Bound, _ slots: [Int], prefix: [UInt8], isGreater: Bool
  ) throws(EngineError) -> [KeyRange] {
    var ranges: [KeyRange] = []
    var equal = prefix
    for (index, value) in bound.values.enumerated() {
      let column = table.columns[slots[index]]
      let all = KeyRange(prefix: equal)
      var point = equal
      point += try ordered([value], [slots[index]])
      let isLast = index == bound.values.count - 1
      let holdsPoint = isLast && bound.isInclusive
      let after = StorageKey.successor(of: point)
      if isGreater != column.isDescending {
        ranges.append(KeyRange(holdsPoint ? point : after, all.upper))
      } else {
        ranges.append(KeyRange(all.lower, holdsPoint ? after : point))
      }
      equal = point
    }
    return KeyRange.merged(ranges)
  }

  /// The key range of a partition scan.
  var scannedRange: KeyRange { (token ?? TokenSlice()).range }
}

extension [[UInt8]] {
  /// The size of all values together.
  var sizeBytes: Int { reduce(0) { $0 + $1.count } }
}
