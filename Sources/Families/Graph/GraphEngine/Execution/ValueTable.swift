import EngineAPI

/// Rows of values, each of them once, by the order in which they came: what DISTINCT and groups are
/// made of.
///
/// A table with open addressing over ``StoredValue``s: numbers, short texts and entities are told
/// apart without memory of their own.
final class ValueTable {
  private let columnCount: Int
  private var values: ContiguousArray<StoredValue> = []
  private var hashes: ContiguousArray<UInt64> = []
  /// A row's place and one, or 0.
  private var slots = ContiguousArray<UInt32>()
  private(set) var count = 0

  init(columnCount: Int) { self.columnCount = columnCount }

  deinit { for value in values where value.kind == .boxed { value.release() } }

  subscript(row: Int, column: Int) -> GraphValue { values[row * columnCount + column].value }

  @inline(__always)
  private func hash(of row: UnsafePointer<StoredValue>) -> UInt64 {
    var hash: UInt64 = 0
    for column in 0..<columnCount {
      hash = (hash &* 0x9E37_79B9_7F4A_7C15) ^ row[column].hash
    }
    return hash
  }

  /// The slot of a row, or the free one where it belongs.
  @inline(__always)
  private func slot(of row: UnsafePointer<StoredValue>, _ hash: UInt64) -> Int {
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: hash) & mask
    while slots[slot] != 0 {
      let place = Int(slots[slot]) - 1
      if hashes[place] == hash, isSame(place, row) { break }
      slot = (slot + 1) & mask
    }
    return slot
  }

  /// The place of a row, which may be new.
  /// - Parameter row: as many values as there are columns; they stay whose they are.
  func insert(_ row: UnsafePointer<StoredValue>) -> (place: Int, isNew: Bool) {
    if slots.isEmpty { slots = ContiguousArray(repeating: 0, count: 64) }
    let hash = hash(of: row)
    let slot = slot(of: row, hash)
    if slots[slot] != 0 { return (Int(slots[slot]) - 1, false) }
    for column in 0..<columnCount {
      if row[column].kind == .boxed { row[column].retain() }
      values.append(row[column])
    }
    hashes.append(hash)
    count += 1
    slots[slot] = UInt32(count)
    if count * 3 > slots.count * 2 { grow() }
    return (count - 1, true)
  }

  @inline(__always)
  private func isSame(_ place: Int, _ row: UnsafePointer<StoredValue>) -> Bool {
    for column in 0..<columnCount
    where !values[place * columnCount + column].isSame(as: row[column]) { return false }
    return true
  }

  private func grow() {
    slots = ContiguousArray(repeating: 0, count: slots.count * 4)
    let mask = slots.count - 1
    for (place, hash) in hashes.enumerated() {
      var slot = Int(truncatingIfNeeded: hash) & mask
      while slots[slot] != 0 { slot = (slot + 1) & mask }
      slots[slot] = UInt32(place + 1)
    }
  }

  /// Whether a row of one column is there.
  func contains(_ value: GraphValue) -> Bool {
    if slots.isEmpty { return false }
    var stored = StoredValue(value)
    defer { if stored.kind == .boxed { stored.release() } }
    return slots[slot(of: &stored, hash(of: &stored))] != 0
  }

  /// Adds a row of one column.
  /// - Returns: whether it is new.
  func insert(_ value: GraphValue) -> Bool {
    var stored = StoredValue(value)
    defer { if stored.kind == .boxed { stored.release() } }
    return insert(&stored).isNew
  }
}

/// The values of some slots as a row of a ``ValueTable``.
final class RowKey {
  private let cells: UnsafeMutablePointer<StoredValue>
  let count: Int

  init(count: Int) {
    self.count = count
    cells = .allocate(capacity: max(1, count))
    cells.initialize(repeating: .null, count: max(1, count))
  }

  deinit {
    clear()
    cells.deallocate()
  }

  private func clear() {
    for index in 0..<count where cells[index].kind == .boxed {
      cells[index].release()
      cells[index] = .null
    }
  }

  /// Puts values into the row, and the row into a table.
  func insert(
    into table: ValueTable, _ value: (Int) throws(EngineError) -> GraphValue
  ) throws(EngineError) -> (place: Int, isNew: Bool) {
    clear()
    for index in 0..<count { cells[index] = StoredValue(try value(index)) }
    return table.insert(cells)
  }
}
