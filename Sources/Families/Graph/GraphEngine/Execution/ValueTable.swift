import EngineAPI

/// An insertion-ordered set of rows, used for DISTINCT and for grouping.
///
/// It is an open-addressing hash table of ``StoredValue``s, so numbers, short strings and entities
/// are compared without heap allocation.
final class ValueTable {
  private let columnCount: Int
  private var values: ContiguousArray<StoredValue> = []
  private var hashes: ContiguousArray<UInt64> = []
  /// The hash slots. Each holds a row index plus one, or 0 if it is empty.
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

  /// The slot that holds a row, or the empty slot where it would be inserted.
  @inline(__always)
  private func slot(of row: UnsafePointer<StoredValue>, _ hash: UInt64) -> Int {
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: hash) & mask
    while slots[slot] != 0 {
      let rowIndex = Int(slots[slot]) - 1
      if hashes[rowIndex] == hash, isSame(rowIndex, row) { break }
      slot = (slot + 1) & mask
    }
    return slot
  }

  /// Finds or inserts a row, and returns its index.
  /// - Parameter row: one value per column. The caller keeps ownership of the values.
  func insert(_ row: UnsafePointer<StoredValue>) -> (index: Int, isNew: Bool) {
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
  private func isSame(_ rowIndex: Int, _ row: UnsafePointer<StoredValue>) -> Bool {
    for column in 0..<columnCount
    where !values[rowIndex * columnCount + column].isSame(as: row[column]) { return false }
    return true
  }

  private func grow() {
    slots = ContiguousArray(repeating: 0, count: slots.count * 4)
    let mask = slots.count - 1
    for (rowIndex, hash) in hashes.enumerated() {
      var slot = Int(truncatingIfNeeded: hash) & mask
      while slots[slot] != 0 { slot = (slot + 1) & mask }
      slots[slot] = UInt32(rowIndex + 1)
    }
  }

  /// Whether a single-column table contains `value`.
  func contains(_ value: GraphValue) -> Bool {
    if slots.isEmpty { return false }
    var stored = StoredValue(value)
    defer { if stored.kind == .boxed { stored.release() } }
    return slots[slot(of: &stored, hash(of: &stored))] != 0
  }

  /// Inserts a value into a single-column table.
  /// - Returns: whether the value was not present before.
  func insert(_ value: GraphValue) -> Bool {
    var stored = StoredValue(value)
    defer { if stored.kind == .boxed { stored.release() } }
    return insert(&stored).isNew
  }
}

/// A reusable buffer for one row of a ``ValueTable``.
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

  /// Fills the row with the given values, and inserts it into `table`.
  func insert(
    into table: ValueTable, _ value: (Int) throws(EngineError) -> GraphValue
  ) throws(EngineError) -> (index: Int, isNew: Bool) {
    clear()
    for index in 0..<count { cells[index] = StoredValue(try value(index)) }
    return table.insert(cells)
  }
}
