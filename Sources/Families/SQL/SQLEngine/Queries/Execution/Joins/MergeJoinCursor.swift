/// A merge join's cursor over the distinct keys of one sorted input, advanced by the keys of the
/// other.
struct MergeJoinCursor {
  private let terms: [KeyOrder.Term]
  private var bytes: [UInt8] = []
  private var ends: [Int] = []
  /// The index of the first key greater than or equal to the last key searched for.
  private var position = 0

  init(types: [TypeID]) { terms = types.map { KeyOrder.Term(type: $0) } }

  private func encode(_ columns: [ColumnVector], _ row: Int, into key: inout [UInt8]) {
    key.removeAll(keepingCapacity: true)
    for (column, term) in zip(columns, terms) { column.appendOrdered(row, term, to: &key) }
  }

  private func key(_ number: Int) -> ArraySlice<UInt8> {
    bytes[(number == 0 ? 0 : ends[number - 1])..<ends[number]]
  }

  /// Stores the distinct keys of sorted rows.
  /// - Returns: the first row of each distinct key, followed by the row count.
  mutating func collect(_ columns: [ColumnVector], count: Int) -> [Int] {
    var starts: [Int] = []
    var current: [UInt8] = []
    for row in 0..<count {
      encode(columns, row, into: &current)
      if !ends.isEmpty, key(ends.count - 1).elementsEqual(current) { continue }
      starts.append(row)
      bytes += current
      ends.append(bytes.count)
    }
    return starts + [count]
  }

  /// Returns each row's key number, or −1 if it has no match. Keys must be ascending, within and
  /// across calls.
  mutating func find(_ columns: [ColumnVector], count: Int) -> [Int] {
    var numbers = [Int](repeating: -1, count: count)
    var current: [UInt8] = []
    for row in 0..<count where !columns.contains(where: { $0.isNull(at: row) }) {
      encode(columns, row, into: &current)
      while position < ends.count {
        let order = Self.compare(key(position), current)
        if order == 0 { numbers[row] = position }
        if order >= 0 { break }
        position += 1
      }
    }
    return numbers
  }

  private static func compare(_ a: ArraySlice<UInt8>, _ b: [UInt8]) -> Int {
    let common = min(a.count, b.count)
    for offset in 0..<common {
      let (x, y) = (a[a.startIndex + offset], b[offset])
      if x != y { return x < y ? -1 : 1 }
    }
    return a.count == b.count ? 0 : a.count < b.count ? -1 : 1
  }
}
