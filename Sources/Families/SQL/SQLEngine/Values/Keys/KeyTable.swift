import EngineAPI

/// Numbers distinct keys in order of first appearance, for grouping, DISTINCT, and hash joins. Two
/// NULLs count as the same key.
///
/// The first keys determine the representation. If a later key does not fit, the table converts to
/// a more general representation, ultimately byte strings.
struct KeyTable {
  private enum Keys {
    case undecided
    /// A single integer column.
    case integers(FixedKeys<Int64>)
    /// A single integer column with many closely spaced values and no NULLs.
    case dense(DenseKeys)
    /// Wide keys in which one integer column functionally determines the others, as a primary key
    /// does.
    case determinant(FixedKeys<Int64>, column: Int)
    /// A few numeric or short string columns, packed into four words.
    case words(FixedKeys<KeyLayout.Key>, KeyLayout)
    case bytes(ByteKeys)
  }

  let types: [TypeID]
  /// The distinct keys in columnar form, ordered by key number.
  private(set) var columns: [ColumnVector]
  private(set) var count = 0
  private var keys = Keys.undecided
  private var bits: IntegerBitmap?
  /// The key count at which to check again whether integer keys are dense.
  private var nextDensityCheckCount = ColumnVector.batchRowCountMax

  init(types: [TypeID]) {
    self.types = types.map(\.forEquality)
    columns = types.map { _ in ColumnVector(.values([])) }
  }

  /// The number of hash table slots.
  var bucketCount: Int {
    switch keys {
    case .undecided: 0
    case .integers(let table), .determinant(let table, _): table.bucketCount
    case .dense(let table): table.bucketCount
    case .words(let table, _): table.bucketCount
    case .bytes(let table): table.bucketCount
    }
  }

  /// The memory used by slots and keys, in bytes.
  var sizeBytes: Int {
    switch keys {
    case .undecided: 0
    case .integers(let table), .determinant(let table, _): table.sizeBytes
    case .dense(let table): table.sizeBytes
    case .words(let table, _): table.sizeBytes
    case .bytes(let table): table.sizeBytes
    }
  }

  /// The extra memory needed to insert `rowCount` more rows.
  func growthBytes(rowCount: Int) -> Int {
    let growth =
      switch keys {
      case .undecided: 0
      case .integers(let table), .determinant(let table, _): table.growthBytes(for: rowCount)
      case .dense(let table): table.growthBytes(for: rowCount)
      case .words(let table, _): table.growthBytes(for: rowCount)
      case .bytes(let table): table.growthBytes(for: rowCount)
      }
    return StatementBudget.batchSizeBytes + growth
  }

  // Insertion.

  /// Returns the number of `key`, assigning the next one if the key is new.
  mutating func insert(_ key: [SQLValue]) -> (index: Int, isNew: Bool) {
    let before = count
    let number = insert(key.map { ColumnVector(after: 0, nullsThen: $0) }, count: 1)[0]
    return (number, count > before)
  }

  /// Returns each row's key number, assigning numbers to new keys.
  mutating func insert(_ new: [ColumnVector], count rowCount: Int) -> [Int] {
    if !types.isEmpty, let flags = DistinctFlags(new, count: rowCount) {
      let known = insert(new.map { $0.gathering(flags.firstRows) }, count: flags.firstRows.count)
      return known.withUnsafeBufferPointer { known in flags.indexes.mapped { known[Int($0)] } }
    }
    var numbers = [Int](repeating: 0, count: rowCount)
    guard rowCount > 0 else { return numbers }
    guard !types.isEmpty else {
      count = 1
      return numbers
    }
    var fresh: [Int] = []
    if case .undecided = keys { keys = Self.representation(for: new, types) }
    if count + rowCount >= nextDensityCheckCount { checkDensity(before: new[0]) }
    if insertFixed(new, rowCount, &numbers, &fresh) {
      let before = count
      storeNewKeys(new, fresh)
      guard case .determinant = keys, !matchesStoredKeys(new, as: numbers, from: before) else {
        return numbers
      }
      columns = columns.map { $0.slice(0..<before) }
      (count, fresh) = (before, [])
    }
    insertBytes(new, rowCount, &numbers, &fresh)
    storeNewKeys(new, fresh)
    return numbers
  }

  private mutating func storeNewKeys(_ new: [ColumnVector], _ fresh: [Int]) {
    guard !fresh.isEmpty else { return }
    count += fresh.count
    bits = nil
    for index in columns.indices { columns[index].append(new[index], at: fresh) }
  }

  private static func representation(for columns: [ColumnVector], _ types: [TypeID]) -> Keys {
    if types.count == 1, case .ints = columns[0].storage { return .integers(FixedKeys()) }
    if let layout = KeyLayout(for: columns, types) { return .words(FixedKeys(), layout) }
    return columns.firstIndex { $0.integers != nil }.map { .determinant(FixedKeys(), column: $0) }
      ?? .bytes(ByteKeys())
  }

  /// Switches integer keys to the dense representation if the existing and incoming keys allow it.
  private mutating func checkDensity(before new: ColumnVector) {
    nextDensityCheckCount = 2 * (count + new.count)
    guard case .integers = keys, let coming = new.integers,
      let known = count == 0 ? [] : columns[0].integers,
      let low = [known.min(), coming.min()].compactMap({ $0 }).min(),
      let high = [known.max(), coming.max()].compactMap({ $0 }).max(),
      DenseKeys.fits(low, high, count: count + coming.count)
    else { return }
    var (table, numbers, fresh) = (DenseKeys(), [Int](repeating: 0, count: count), [Int]())
    if table.insert(known, &numbers, &fresh) { keys = .dense(table) }
  }

  /// Converts dense keys back to a hash table.
  private func hashed() -> FixedKeys<Int64> {
    var (table, numbers, fresh) = (FixedKeys<Int64>(), [Int](repeating: 0, count: count), [Int]())
    table.insert(count == 0 ? [] : columns[0].integers ?? [], &numbers, &fresh)
    return table
  }

  /// Whether each row equals, in every column, the stored key with its assigned number.
  /// - Parameter firstFresh: the first newly assigned key number. Rows that introduced a key are
  ///   not compared.
  private func matchesStoredKeys(_ new: [ColumnVector], as numbers: [Int], from firstFresh: Int)
    -> Bool
  {
    var next = firstFresh
    let rows = numbers.indices.filter { row in
      guard numbers[row] == next else { return true }
      next += 1
      return false
    }
    return columns.indices.allSatisfy {
      new[$0].matchingRows(rows, with: columns[$0], at: numbers, types[$0]).count == rows.count
    }
  }

  /// - Returns: false, without inserting anything, if the keys need the byte string representation.
  private mutating func insertFixed(
    _ new: [ColumnVector], _ rowCount: Int, _ numbers: inout [Int], _ fresh: inout [Int]
  ) -> Bool {
    // Move each table out of the enum and back so that its arrays stay uniquely referenced,
    // avoiding copy-on-write.
    switch keys {
    case .integers(var table):
      guard case .ints(let values) = new[0].storage else { return false }
      keys = .undecided
      table.insert(values, nulls: new[0].nulls, &numbers, &fresh)
      keys = .integers(table)
    case .dense(var table):
      keys = .undecided
      guard let values = new[0].integers, table.insert(values, &numbers, &fresh) else {
        keys = .integers(hashed())
        return insertFixed(new, rowCount, &numbers, &fresh)
      }
      keys = .dense(table)
    case .determinant(var table, let column):
      guard let values = new[column].integers else { return false }
      keys = .undecided
      table.insert(values, &numbers, &fresh)
      keys = .determinant(table, column: column)
    case .words(var table, let layout):
      var unfit: [Int] = []
      let words = layout.keys(of: new, count: rowCount, unfit: &unfit)
      guard unfit.isEmpty else { return false }
      keys = .undecided
      table.insert(words, &numbers, &fresh)
      keys = .words(table, layout)
    case .undecided, .bytes: return false
    }
    return true
  }

  private mutating func insertBytes(
    _ new: [ColumnVector], _ rowCount: Int, _ numbers: inout [Int], _ fresh: inout [Int]
  ) {
    var table = ByteKeys()
    var key: [UInt8] = []
    if case .bytes(let known) = keys {
      table = known
      keys = .undecided
    } else {
      for row in 0..<count {
        encode(columns, row, &key)
        _ = table.insert(key)
      }
    }
    for row in 0..<rowCount {
      let before = table.count
      encode(new, row, &key)
      numbers[row] = table.insert(key)
      if table.count > before { fresh.append(row) }
    }
    keys = .bytes(table)
  }

  private func encode(_ columns: [ColumnVector], _ row: Int, _ key: inout [UInt8]) {
    key.removeAll(keepingCapacity: true)
    // Loop by index: iterating over zipped pairs would double the cost.
    for index in 0..<types.count { columns[index].appendKey(row, types[index], to: &key) }
  }

  /// The number of rows inserted between two cancellation checks.
  private static let chunkSize = 1 << 16

  /// Inserts any number of rows in chunks, checking the statement's budget between chunks.
  mutating func insert(_ keys: [ColumnVector], count rowCount: Int, _ budget: StatementBudget)
    throws(EngineError) -> [Int]
  {
    var numbers: [Int] = []
    numbers.reserveCapacity(rowCount)
    for start in stride(from: 0, to: rowCount, by: Self.chunkSize) {
      let piece = start..<min(start + Self.chunkSize, rowCount)
      try budget.check(taking: growthBytes(rowCount: piece.count))
      numbers += insert(keys.map { $0.slice(piece) }, count: piece.count)
    }
    return numbers
  }

  mutating func insertNew(_ keys: [ColumnVector], count rowCount: Int, _ budget: StatementBudget)
    throws(EngineError) -> [Int]
  {
    var fresh: [Int] = []
    for start in stride(from: 0, to: rowCount, by: Self.chunkSize) {
      let piece = start..<min(start + Self.chunkSize, rowCount)
      try budget.check(taking: growthBytes(rowCount: piece.count))
      fresh += insertNew(keys.map { $0.slice(piece) }, count: piece.count).map { start + $0 }
    }
    return fresh
  }

  /// Inserts the keys and returns the rows that introduced a new key.
  mutating func insertNew(_ keys: [ColumnVector], count rowCount: Int) -> [Int] {
    var next = count
    var fresh: [Int] = []
    if types.isEmpty, rowCount > 0 {
      if next == 0 { fresh = [0] }
      _ = insert(keys, count: rowCount)
      return fresh
    }
    let numbers = insert(keys, count: rowCount)
    for row in 0..<numbers.count where numbers[row] == next {
      fresh.append(row)
      next += 1
    }
    return fresh
  }

  // Lookup.

  /// Builds a bitmap that speeds up lookups until the next insertion.
  mutating func prepareForSearches() {
    guard case .integers = keys, case .ints(let values) = columns[0].storage else { return }
    bits = IntegerBitmap(values)
  }

  /// Returns each row's key number, or −1 if the key is absent or contains NULL.
  func find(_ wanted: [ColumnVector], count rowCount: Int) -> [Int] {
    switch keys {
    case .undecided: return [Int](repeating: -1, count: rowCount)
    case .integers(let table):
      return Self.numbers(of: wanted[0]) { table.find($0, among: bits?.rows(in: $0)) }
    case .dense(let table): return Self.numbers(of: wanted[0], table.find)
    case .determinant(let table, let column):
      let led = Self.numbers(of: wanted[column]) { table.find($0) }
      var rows = led.indices.filter { row in
        led[row] >= 0 && !wanted.contains { $0.isNull(at: row) }
      }
      for index in columns.indices {
        rows = wanted[index].matchingRows(rows, with: columns[index], at: led, types[index])
      }
      var numbers = [Int](repeating: -1, count: rowCount)
      for row in rows { numbers[row] = led[row] }
      return numbers
    case .words(let table, let layout):
      var unfit: [Int] = []
      let words = layout.keys(of: wanted, count: rowCount, unfit: &unfit)
      var numbers = table.find(words)
      // Every stored key is packable, so an unpackable row cannot match.
      for row in unfit { numbers[row] = -1 }
      for column in wanted where column.containsNull {
        for row in 0..<rowCount where column.isNull(at: row) { numbers[row] = -1 }
      }
      return numbers
    case .bytes(let table):
      var numbers = [Int](repeating: -1, count: rowCount)
      var key: [UInt8] = []
      for row in 0..<rowCount where !wanted.contains(where: { $0.isNull(at: row) }) {
        encode(wanted, row, &key)
        numbers[row] = table.number(of: key) ?? -1
      }
      return numbers
    }
  }

  /// Looks up a column of integers with `find`. NULL yields −1.
  private static func numbers(of column: ColumnVector, _ find: ([Int64]) -> [Int]) -> [Int] {
    guard case .ints(let values) = column.storage else {
      return (0..<column.count).map { row in
        if case .int(let value) = column[row] { find([value])[0] } else { -1 }
      }
    }
    var numbers = find(values)
    for row in column.nulls.indices where column.nulls[row] { numbers[row] = -1 }
    return numbers
  }
}
