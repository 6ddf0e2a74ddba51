/// Construction, gathering and concatenation of column vectors.
extension ColumnVector {
  /// Creates a vector, choosing the storage from the first non-NULL value.
  init(_ values: [SQLValue], type: SQLType) {
    guard let first = values.firstIndex(where: { !$0.isNull }) else {
      self.init(emptyFor: type.id)
      for _ in values { append(.null) }
      return
    }
    self.init(after: first, nullsThen: values[first])
    reserve(values.count)
    for value in values[(first + 1)...] { append(value) }
  }

  /// Creates a vector with `count` copies of a value.
  init(repeating value: SQLValue, count: Int, type: SQLType) {
    switch value {
    case .int(let number): self.init(.ints(Array(repeating: number, count: count)))
    case .bool(let flag): self.init(.bools(Array(repeating: flag, count: count)))
    case .double(let number): self.init(.doubles(Array(repeating: number, count: count)))
    case .numeric(.small(let coefficient, let scale)):
      self.init(.decimals(Array(repeating: coefficient, count: count), scale: scale))
    case .text(let bytes):
      self.init(.texts(TextArena(repeating: bytes, count: count)))
    case .null:
      self.init(emptyFor: type.id)
      reserve(count)
      for _ in 0..<count { append(.null) }
    default: self.init(.values(Array(repeating: value, count: count)))
    }
  }

  /// Creates a vector of `count` NULLs.
  init(nullCount count: Int) {
    self.init(
      .ints(Array(repeating: 0, count: count)), nulls: Array(repeating: true, count: count))
  }

  /// Creates a vector of `count` NULLs followed by `value`, which determines the storage.
  init(after count: Int, nullsThen value: SQLValue) {
    switch value {
    case .bool: self.init(.bools(Array(repeating: false, count: count)))
    case .int: self.init(.ints(Array(repeating: 0, count: count)))
    case .double: self.init(.doubles(Array(repeating: 0, count: count)))
    case .numeric(.small(_, let scale)):
      self.init(.decimals(Array(repeating: 0, count: count), scale: scale))
    case .text: self.init(.texts(TextArena(ends: Array(repeating: 0, count: count))))
    default: self.init(.values(Array(repeating: .null, count: count)))
    }
    if count > 0 { nulls = Array(repeating: true, count: count) }
    append(value)
  }

  /// Whether the vector uses generic `SQLValue` storage instead of a typed array.
  var isMixed: Bool { if case .values = storage { true } else { false } }

  /// The values, if they are stored as integers and none is NULL.
  var integers: [Int64]? {
    if case .ints(let values) = storage, !hasNulls { values } else { nil }
  }

  /// The size of the text arena; 0 for other storage.
  var textSizeBytes: Int { if case .texts(let arena) = storage { arena.bytes.count } else { 0 } }

  mutating func reserve(_ count: Int, textSizeBytes: Int = 0) {
    let taken = storage
    storage = .values([])
    switch taken {
    case .bools(var values):
      values.reserveCapacity(count)
      storage = .bools(values)
    case .ints(var values):
      values.reserveCapacity(count)
      storage = .ints(values)
    case .doubles(var values):
      values.reserveCapacity(count)
      storage = .doubles(values)
    case .decimals(var values, let scale):
      values.reserveCapacity(count)
      storage = .decimals(values, scale: scale)
    case .texts(var arena):
      arena.ends.reserveCapacity(count)
      if textSizeBytes > 0 { arena.bytes.reserveCapacity(min(textSizeBytes, Int(Int32.max))) }
      storage = .texts(arena)
    case .values(var values):
      values.reserveCapacity(count)
      storage = .values(values)
    }
  }

  /// A contiguous range of rows.
  func slice(_ rows: Range<Int>) -> ColumnVector {
    if rows == 0..<count { return self }
    var result = ColumnVector(.values([]), nulls: hasNulls ? Array(nulls[rows]) : [])
    switch storage {
    case .bools(let values): result.storage = .bools(Array(values[rows]))
    case .ints(let values): result.storage = .ints(Array(values[rows]))
    case .doubles(let values): result.storage = .doubles(Array(values[rows]))
    case .decimals(let values, let scale):
      result.storage = .decimals(Array(values[rows]), scale: scale)
    case .texts(let arena): result.storage = .texts(arena.slice(rows))
    case .values(let values): result.storage = .values(Array(values[rows]))
    }
    if !result.nulls.contains(true) { result.nulls = [] }
    return result
  }

  /// The values at the given indexes. A negative index yields NULL.
  func gathering(_ rows: [Int]) -> ColumnVector {
    var result = ColumnVector(.values([]))
    // A branch-free range check: ORing the values preserves any sign bit.
    var (signs, beyond) = (0, 0)
    let last = count - 1
    for row in rows { (signs, beyond) = (signs | row, beyond | (last &- row)) }
    precondition(beyond >= 0)
    if hasNulls || signs < 0 {
      result.nulls = rows.map { $0 < 0 || (hasNulls && nulls[$0]) }
      if !result.nulls.contains(true) { result.nulls = [] }
    }
    switch storage {
    case .bools(let values): result.storage = .bools(Self.pick(values, rows, false))
    case .ints(let values): result.storage = .ints(Self.pick(values, rows, 0))
    case .doubles(let values): result.storage = .doubles(Self.pick(values, rows, 0))
    case .decimals(let values, let scale):
      result.storage = .decimals(Self.pick(values, rows, 0), scale: scale)
    case .texts(let arena): result.storage = arena.gathering(rows)
    case .values(let values): result.storage = .values(Self.pick(values, rows, .null))
    }
    return result
  }

  /// - Parameter rows: indexes below `values.count`. A negative one selects `missing`.
  private static func pick<Element>(_ values: [Element], _ rows: [Int], _ missing: Element)
    -> [Element]
  {
    values.withUnsafeBufferPointer { source in
      rows.withUnsafeBufferPointer { rows in
        [Element](uninitializedCapacity: rows.count) { target, count in
          count = rows.count
          for index in 0..<count {
            let row = rows[index]
            target.initializeElement(at: index, to: row < 0 ? missing : source[row])
          }
        }
      }
    }
  }

  /// Appends the values at the given indexes of another vector.
  mutating func append(_ other: ColumnVector, at rows: [Int]) {
    guard !hasNulls, !other.hasNulls else { return append(other.gathering(rows)) }
    // Move the array out of `storage` so that it is uniquely referenced and is not copied.
    switch other.storage {
    case .ints(let source):
      guard case .ints(var values) = storage else { break }
      storage = .values([])
      Self.append(source, at: rows, to: &values)
      storage = .ints(values)
      return
    case .decimals(let source, let scale):
      guard case .decimals(var values, scale) = storage else { break }
      storage = .values([])
      Self.append(source, at: rows, to: &values)
      storage = .decimals(values, scale: scale)
      return
    default: break
    }
    append(other.gathering(rows))
  }

  private static func append(_ source: [Int64], at rows: [Int], to values: inout [Int64]) {
    let start = values.count
    values += repeatElement(0, count: rows.count)
    values.withUnsafeMutableBufferPointer { values in
      for (index, row) in rows.enumerated() { values[start &+ index] = source[row] }
    }
  }

  /// Appends all values of another vector.
  mutating func append(_ other: ColumnVector) {
    let oldCount = count
    if oldCount == 0 {
      self = other
      return
    }
    let added = other.nullFlags
    if hasNulls || !added.isEmpty {
      if !hasNulls { allocateNullFlags() }
      if added.isEmpty {
        nulls.append(contentsOf: repeatElement(false, count: other.count))
      } else {
        nulls += added
      }
    }
    guard !appendTyped(other) else { return }
    if !isMixed, !added.isEmpty, !added.contains(false) {
      _ = appendTyped(ColumnVector(blankCount: other.count, like: storage))
      return
    }
    if !other.isMixed, hasNulls, !nulls[..<oldCount].contains(false) {
      storage = ColumnVector(blankCount: oldCount, like: other.storage).storage
      if appendTyped(other) { return }
    }
    let mine = (0..<oldCount).map { rawValue($0) }
    storage = .values(mine + (0..<other.count).map { other.rawValue($0) })
  }

  /// - Returns: false, leaving the vector unchanged, if the storage kinds differ.
  private mutating func appendTyped(_ other: ColumnVector) -> Bool {
    // Move each array out of `storage` so that it is uniquely referenced and is not copied.
    switch other.storage {
    case .ints(let added):
      guard case .ints(var values) = storage else { return false }
      storage = .values([])
      values.append(contentsOf: added)
      storage = .ints(values)
    case .doubles(let added):
      guard case .doubles(var values) = storage else { return false }
      storage = .values([])
      values.append(contentsOf: added)
      storage = .doubles(values)
    case .bools(let added):
      guard case .bools(var values) = storage else { return false }
      storage = .values([])
      values.append(contentsOf: added)
      storage = .bools(values)
    case .decimals(let added, let scale):
      guard case .decimals(var values, scale) = storage else { return false }
      storage = .values([])
      values.append(contentsOf: added)
      storage = .decimals(values, scale: scale)
    case .texts(let added):
      guard case .texts(var arena) = storage,
        arena.bytes.count + added.bytes.count < Int(Int32.max)
      else { return false }
      storage = .values([])
      arena.append(added)
      storage = .texts(arena)
    case .values(let added):
      guard case .values(var values) = storage else { return false }
      storage = .values([])
      values.append(contentsOf: added)
      storage = .values(values)
    }
    return true
  }

  /// Like ``nulls``, but also includes the NULLs held inline in generic storage.
  private var nullFlags: [Bool] {
    if hasNulls { return nulls }
    guard case .values(let values) = storage, values.contains(where: \.isNull) else { return [] }
    return values.map(\.isNull)
  }

  /// Allocates a null flag for every row, before a NULL is added.
  mutating func allocateNullFlags() {
    let marks = nullFlags
    nulls = marks.isEmpty ? Array(repeating: false, count: count) : marks
  }

  /// Creates `count` placeholder values with the same storage kind as `other`.
  private init(blankCount count: Int, like other: Storage) {
    switch other {
    case .bools: self.init(.bools(Array(repeating: false, count: count)))
    case .ints: self.init(.ints(Array(repeating: 0, count: count)))
    case .doubles: self.init(.doubles(Array(repeating: 0, count: count)))
    case .decimals(_, let scale):
      self.init(.decimals(Array(repeating: 0, count: count), scale: scale))
    case .texts: self.init(.texts(TextArena(ends: Array(repeating: 0, count: count))))
    case .values: self.init(.values(Array(repeating: .null, count: count)))
    }
  }

  /// The stored value, ignoring ``nulls``. Used when converting between storage kinds.
  private func rawValue(_ index: Int) -> SQLValue { ColumnVector(storage)[index] }

  /// Whether the value at `index` is true. NULL counts as false.
  func isTrue(at index: Int) -> Bool {
    if case .bools(let values) = storage { return values[index] && !isNull(at: index) }
    if case .bool(true) = self[index] { return true }
    return false
  }

  /// The indexes of the rows whose value is true.
  var trueRows: [Int] {
    guard case .bools(let values) = storage else {
      return (0..<count).filter { isTrue(at: $0) }
    }
    return values.withUnsafeBufferPointer { values in
      guard hasNulls else { return SelectionVector.rows(below: values.count) { values[$0] } }
      precondition(nulls.count == values.count)
      return nulls.withUnsafeBufferPointer { nulls in
        SelectionVector.rows(below: values.count) { values[$0] && !nulls[$0] }
      }
    }
  }
}
