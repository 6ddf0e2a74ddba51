/// An immutable column that stores a code of one, two or four bytes for each value.
///
///     integers   1000, 1007, 1002     base 1000                   codes 0, 7, 2
///     texts      'no', 'yes', 'no'    dictionary 'no', 'yes'      codes 0, 1, 0
///
/// Invariants:
/// 1. Unpacking gives exactly the vector that was packed, including what its NULLs hold.
/// 2. The codes of a dictionary have one byte, and each is the index of an entry.
///
/// **Source:** frame-of-reference and dictionary encoding; Lang et al., "Data Blocks", 2016.
/// **Differs:** comparisons with a constant and the filters of joins work on the codes; other
/// conditions unpack the column.
struct PackedColumn: Sendable {
  enum Encoding: Sendable {
    /// A value is the base plus its code. With a scale, it is the coefficient of a numeric.
    case offsets(base: Int64, scale: Int16?)
    case dictionary(TextDictionary)
  }

  let encoding: Encoding
  /// The codes, in little-endian byte order.
  let codes: [UInt8]
  let codeSizeBytes: Int
  /// The null flags, in the format of ``ColumnVector/nulls``.
  var nulls: [Bool] = []

  var count: Int { codes.count / codeSizeBytes }
}

// MARK: - Packing

extension PackedColumn {
  /// - Returns: nil if no encoding suits the values.
  init?(_ column: ColumnVector) {
    switch column.storage {
    case .ints(let values): self.init(values, scale: nil, nulls: column.nulls)
    case .decimals(let values, let scale): self.init(values, scale: scale, nulls: column.nulls)
    case .texts(let arena):
      guard let (dictionary, codes) = TextDictionary.encode(arena) else { return nil }
      self.init(
        encoding: .dictionary(dictionary), codes: codes, codeSizeBytes: 1, nulls: column.nulls)
    case .bools, .doubles, .values: return nil
    }
  }

  private init?(_ values: [Int64], scale: Int16?, nulls: [Bool]) {
    guard var lowest = values.first else { return nil }
    var highest = lowest
    for value in values { (lowest, highest) = (min(lowest, value), max(highest, value)) }
    let codes: [UInt8]
    switch UInt64(bitPattern: highest &- lowest) {
    case ...0xFF: codes = Self.offsets(of: values, from: lowest, as: UInt8.self)
    case ...0xFFFF: codes = Self.offsets(of: values, from: lowest, as: UInt16.self)
    case ...0xFFFF_FFFF: codes = Self.offsets(of: values, from: lowest, as: UInt32.self)
    default: return nil
    }
    self.init(
      encoding: .offsets(base: lowest, scale: scale), codes: codes,
      codeSizeBytes: codes.count / values.count, nulls: nulls)
  }

  @inline(__always)
  private static func offsets<Code: FixedWidthInteger & BitwiseCopyable>(
    of values: [Int64], from base: Int64, as: Code.Type
  ) -> [UInt8] {
    let size = MemoryLayout<Code>.size
    return values.withUnsafeBufferPointer { values in
      [UInt8](uninitializedCapacity: values.count * size) { buffer, count in
        let target = UnsafeMutableRawBufferPointer(buffer)
        for row in 0..<values.count {
          target.storeBytes(
            of: Code(truncatingIfNeeded: values[row] &- base).littleEndian,
            toByteOffset: row &* size, as: Code.self)
        }
        count = values.count * size
      }
    }
  }
}

// MARK: - Unpacking

extension PackedColumn {
  @inline(__always)
  func code(at row: Int) -> Int64 {
    let start = row &* codeSizeBytes
    precondition(row >= 0 && start < codes.count)
    return codes.withUnsafeBytes { codes in
      switch codeSizeBytes {
      case 1: Int64(codes[start])
      case 2: Int64(codes.loadUnaligned(fromByteOffset: start, as: UInt16.self).littleEndian)
      default: Int64(codes.loadUnaligned(fromByteOffset: start, as: UInt32.self).littleEndian)
      }
    }
  }

  subscript(row: Int) -> SQLValue {
    if !nulls.isEmpty, nulls[row] { return .null }
    switch encoding {
    case .offsets(let base, nil): return .int(base &+ code(at: row))
    case .offsets(let base, let scale?):
      return .numeric(.small(base &+ code(at: row), scale: scale))
    case .dictionary(let dictionary): return .text(dictionary[Int(codes[row])])
    }
  }

  func prefetch(_ row: Int) { codes.prefetch(row &* codeSizeBytes) }

  var unpacked: ColumnVector {
    switch encoding {
    case .offsets(let base, let scale):
      let values =
        switch codeSizeBytes {
        case 1: widened(UInt8.self, base)
        case 2: widened(UInt16.self, base)
        default: widened(UInt32.self, base)
        }
      return ColumnVector(.numbers(values, scale: scale), nulls: nulls)
    case .dictionary(let dictionary): return ColumnVector(dictionary.decode(codes), nulls: nulls)
    }
  }

  @inline(__always)
  private func widened<Code: FixedWidthInteger & BitwiseCopyable>(_: Code.Type, _ base: Int64)
    -> [Int64]
  {
    let size = MemoryLayout<Code>.size
    return codes.withUnsafeBytes { codes in
      [Int64](uninitializedCapacity: codes.count / size) { buffer, count in
        // Local copies let the compiler vectorize the loop.
        let (target, codes, base, end) = (buffer, codes, base, codes.count / size)
        for row in 0..<end {
          let code = codes.loadUnaligned(fromByteOffset: row &* size, as: Code.self)
          target[row] = base &+ Int64(truncatingIfNeeded: code.littleEndian)
        }
        count = end
      }
    }
  }

  /// Unpacks only the given rows.
  /// - Precondition: no row is negative.
  func gathering(_ rows: [Int]) -> ColumnVector {
    var marks = nulls.isEmpty ? [] : rows.map { nulls[$0] }
    if !marks.contains(true) { marks = [] }
    switch encoding {
    case .offsets(let base, let scale):
      let values = [Int64](uninitializedCapacity: rows.count) { target, count in
        write(rows, base, to: target)
        count = rows.count
      }
      return ColumnVector(.numbers(values, scale: scale), nulls: marks)
    case .dictionary(let dictionary):
      return ColumnVector(dictionary.decode(rows.mapped { codes[$0] }), nulls: marks)
    }
  }

  /// Appends the given rows to a vector.
  /// - Precondition: no row is negative.
  func append(_ rows: [Int], to column: inout ColumnVector) {
    guard case .offsets(let base, let scale) = encoding, nulls.isEmpty, !column.hasNulls,
      var values = column.storage.numbers(scale: scale)
    else { return column.append(gathering(rows)) }
    // Move the array out of the storage so that it is uniquely referenced and not copied.
    column.storage = .values([])
    let start = values.count
    values += repeatElement(0, count: rows.count)
    values.withUnsafeMutableBufferPointer { write(rows, base, to: .init(rebasing: $0[start...])) }
    column.storage = .numbers(values, scale: scale)
  }

  private func write(_ rows: [Int], _ base: Int64, to target: UnsafeMutableBufferPointer<Int64>) {
    @inline(__always)
    func write<Code: FixedWidthInteger & BitwiseCopyable>(_: Code.Type) {
      let size = MemoryLayout<Code>.size
      codes.withUnsafeBytes { codes in
        let count = UInt(codes.count / size)
        for (index, row) in rows.enumerated() {
          precondition(UInt(bitPattern: row) < count)
          let code = codes.loadUnaligned(fromByteOffset: row &* size, as: Code.self)
          target[index] = base &+ Int64(truncatingIfNeeded: code.littleEndian)
        }
      }
    }
    switch codeSizeBytes {
    case 1: write(UInt8.self)
    case 2: write(UInt16.self)
    default: write(UInt32.self)
    }
  }
}

// MARK: - Filtering

extension PackedColumn {
  /// Filters `rows` (all rows if nil) by a test on their codes. NULLs have codes too.
  /// - Precondition: all rows are in the column.
  @inline(__always)
  func rows(among rows: [Int]?, whereCode passes: (Int64) -> Bool) -> [Int] {
    @inline(__always)
    func select<Code: FixedWidthInteger & BitwiseCopyable>(_: Code.Type) -> [Int] {
      let size = MemoryLayout<Code>.size
      return codes.withUnsafeBytes { codes in
        @inline(__always)
        func test(_ row: Int) -> Bool {
          let code = codes.loadUnaligned(fromByteOffset: row &* size, as: Code.self)
          return passes(Int64(truncatingIfNeeded: code.littleEndian))
        }
        if let rows { return SelectionVector.rows(among: rows, where: test) }
        return SelectionVector.rows(below: codes.count / size, where: test)
      }
    }
    switch codeSizeBytes {
    case 1: return select(UInt8.self)
    case 2: return select(UInt16.self)
    default: return select(UInt32.self)
    }
  }

  /// Filters out the rows that are NULL.
  func withoutNulls(_ rows: [Int]) -> [Int] {
    nulls.isEmpty ? rows : SelectionVector.rows(among: rows) { !nulls[$0] }
  }
}

extension ColumnVector.Storage {
  /// Decimals if there is a scale, and otherwise integers.
  static func numbers(_ values: [Int64], scale: Int16?) -> Self {
    if let scale { .decimals(values, scale: scale) } else { .ints(values) }
  }

  /// The inverse of ``numbers(_:scale:)``; nil for another storage or scale.
  fileprivate func numbers(scale: Int16?) -> [Int64]? {
    switch self {
    case .ints(let values) where scale == nil: values
    case .decimals(let values, let own) where scale == own: values
    default: nil
    }
  }
}

extension IntegerBitmap {
  /// Returns the rows of a packed column whose value is in the set.
  /// - Returns: nil if the column does not hold integers.
  func rows(in column: PackedColumn, among rows: [Int]?) -> [Int]? {
    guard case .offsets(let base, nil) = column.encoding else { return nil }
    let offset = base &- first
    return words.withUnsafeBufferPointer { words in
      column.rows(among: rows) { Self.isSet($0 &+ offset, in: words) }
    }
  }
}
