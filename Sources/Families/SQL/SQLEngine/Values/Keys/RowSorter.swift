import EngineAPI

/// Sorts rows by their byte-encoded keys. The first eight bytes of each key are compared as one
/// word.
///
/// Memory: the rows themselves, 64 bytes per row, and any key bytes beyond the first eight.
struct RowSorter {
  let order: KeyOrder
  /// The number of keys encoded between two cancellation checks.
  private static let chunkSize = 1 << 16

  private struct Item {
    /// The first eight bytes of the key.
    var prefix: UInt64
    /// The offset of the remaining key bytes.
    var start: Int
    var end: Int
    var row: Int
  }

  /// A sort item for a single numeric column, where the whole key fits in one word.
  private struct Number {
    var value: Int64
    var row: Int

    static func isBefore(_ a: Number, _ b: Number) -> Bool {
      a.value != b.value ? a.value < b.value : a.row < b.row
    }
  }

  /// Returns the row indexes in sorted order. The sort is stable.
  func sortedIndexes(_ keys: [ColumnVector], count: Int, _ budget: StatementBudget)
    throws(EngineError)
    -> [Int]
  {
    try budget.check(taking: 2 * count * MemoryLayout<Item>.stride)
    if var numbers = numbers(keys) {
      try numbers.sort(polling: budget, by: Number.isBefore)
      return numbers.map(\.row)
    }
    var items: [Item] = []
    items.reserveCapacity(count)
    var rest: [UInt8] = []
    for start in stride(from: 0, to: count, by: Self.chunkSize) {
      try budget.check(taking: rest.capacity)
      append(start..<min(start + Self.chunkSize, count), of: keys, to: &items, &rest)
    }
    return try rest.withUnsafeBufferPointer { rest -> Result<[Int], EngineError> in
      Result { () throws(EngineError) in
        try items.sort(polling: budget) { Self.isBefore($0, $1, rest) }
        return items.map(\.row)
      }
    }.get()
  }

  /// Returns the sorted row indexes for a small input, without cancellation checks.
  func sortedIndexes(_ keys: [ColumnVector], count: Int) -> [Int] {
    if let numbers = numbers(keys) { return numbers.sorted(by: Number.isBefore).map(\.row) }
    var items: [Item] = []
    var rest: [UInt8] = []
    append(0..<count, of: keys, to: &items, &rest)
    rest.withUnsafeBufferPointer { rest in items.sort { Self.isBefore($0, $1, rest) } }
    return items.map(\.row)
  }

  private func append(
    _ rows: Range<Int>, of keys: [ColumnVector], to items: inout [Item], _ bytes: inout [UInt8]
  ) {
    var key: [UInt8] = []
    for row in rows {
      key.removeAll(keepingCapacity: true)
      for (column, term) in zip(keys, order.terms) {
        column.appendOrdered(row, term, to: &key)
      }
      var prefix: UInt64 = 0
      for index in 0..<8 { prefix = prefix << 8 | UInt64(index < key.count ? key[index] : 0) }
      let start = bytes.count
      if key.count > 8 { bytes.append(contentsOf: key[8...]) }
      items.append(Item(prefix: prefix, start: start, end: bytes.count, row: row))
    }
  }

  @inline(__always)
  private static func isBefore(_ a: Item, _ b: Item, _ rest: UnsafeBufferPointer<UInt8>) -> Bool {
    if a.prefix != b.prefix { return a.prefix < b.prefix }
    var x = a.start
    var y = b.start
    while x < a.end, y < b.end {
      if rest[x] != rest[y] { return rest[x] < rest[y] }
      x += 1
      y += 1
    }
    return a.end - a.start != b.end - b.start
      ? a.end - a.start < b.end - b.start : a.row < b.row
  }

  private func numbers(_ keys: [ColumnVector]) -> [Number]? {
    guard keys.count == 1, !keys[0].hasNulls else { return nil }
    let isDescending = order.terms[0].isDescending
    switch keys[0].storage {
    case .ints(let values), .decimals(let values, _):
      return values.enumerated().map { Number(value: isDescending ? ~$1 : $1, row: $0) }
    default: return nil
    }
  }
}

extension ColumnVector {
  /// Appends the order-preserving byte encoding of a row's value.
  func appendOrdered(_ row: Int, _ term: KeyOrder.Term, to key: inout [UInt8]) {
    if !term.isDescending, !isNull(at: row) {
      switch storage {
      case .ints(let values):
        key.append(1)
        KeyEncoding.append(values[row], to: &key)
        return
      case .texts(let arena) where !term.type.hasSortKeys:
        key.append(1)
        KeyEncoding.append(
          arena.bytes[arena.range(at: row)], isPadded: term.type == .bpchar, to: &key)
        return
      default: break
      }
    }
    KeyEncoding.append(self[row], term, to: &key)
  }
}
