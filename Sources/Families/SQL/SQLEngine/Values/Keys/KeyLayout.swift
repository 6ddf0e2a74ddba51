import EngineAPI

/// Packs the key columns of a row into four 64-bit words, such that equal values give equal words.
///
///     GROUP BY returnflag, linestatus   │ "A" 0 0 0 0 0 0 0 │ 0 0 0 0 0 0 0, 1 │ "F" 0 … │ …, 1 │
///     GROUP BY partkey, nation          │ 4711              │ "PERU" 0 0 0 0   │ …, 4    │      │
///
/// A number takes one word. A string of up to 15 bytes takes two, with its length in the last byte.
/// A spare word, if any, holds the NULL bitmap.
struct KeyLayout {
  typealias Key = SIMD4<UInt64>

  private enum Part {
    case integer
    case decimal(scale: Int)
    case text(isPadded: Bool)

    var wordCount: Int { if case .text = self { 2 } else { 1 } }
  }

  private static let textLengthMax = 15

  private let parts: [Part]
  private let hasRoomForNulls: Bool

  /// - Returns: nil if the columns cannot be packed into one key.
  init?(for columns: [ColumnVector], _ types: [TypeID]) {
    var parts: [Part] = []
    for (column, type) in zip(columns, types) {
      switch column.storage {
      case .ints, .bools: parts.append(.integer)
      case .decimals(_, let scale): parts.append(.decimal(scale: Int(scale)))
      case .texts where !type.hasSortKeys: parts.append(.text(isPadded: type == .bpchar))
      case .texts, .doubles, .values: return nil
      }
    }
    let wordCount = parts.reduce(0) { $0 + $1.wordCount }
    guard wordCount <= Key.scalarCount else { return nil }
    self.parts = parts
    hasRoomForNulls = wordCount < Key.scalarCount
  }

  /// Packs each row into a key.
  /// - Parameter unfit: receives, in any order, the rows that cannot be packed: long strings,
  ///   numbers that do not fit the scale, and NULLs when there is no NULL bitmap.
  func keys(of columns: [ColumnVector], count: Int, unfit: inout [Int]) -> [Key] {
    var keys = [Key](repeating: .zero, count: count)
    keys.withUnsafeMutableBytes { target in
      guard let base = target.baseAddress else { return }
      var destination = base
      for (column, part) in zip(columns, parts) {
        write(column, part, count, to: destination, &unfit)
        destination += part.wordCount * MemoryLayout<UInt64>.stride
      }
    }
    for (number, column) in columns.enumerated() where column.containsNull {
      for row in 0..<count where column.isNull(at: row) {
        if hasRoomForNulls { markNull(number, in: &keys[row]) } else { unfit.append(row) }
      }
    }
    return keys
  }

  private func markNull(_ number: Int, in key: inout Key) {
    let first = parts[..<number].reduce(0) { $0 + $1.wordCount }
    for word in first..<(first + parts[number].wordCount) { key[word] = 0 }
    key[Key.scalarCount - 1] |= 1 << UInt64(number)
  }

  private func write(
    _ column: ColumnVector, _ part: Part, _ count: Int, to destination: UnsafeMutableRawPointer,
    _ unfit: inout [Int]
  ) {
    func store(_ word: UInt64, at row: Int) {
      destination.storeBytes(
        of: word, toByteOffset: row &* MemoryLayout<Key>.stride, as: UInt64.self)
    }
    switch (column.storage, part) {
    case (.ints(let values), .integer):
      values.withUnsafeBufferPointer { values in
        for row in 0..<count { store(UInt64(bitPattern: values[row]), at: row) }
      }
    case (.bools(let values), .integer):
      for row in 0..<count { store(values[row] ? 1 : 0, at: row) }
    case (.decimals(let values, let scale), .decimal(let wanted)) where Int(scale) == wanted:
      values.withUnsafeBufferPointer { values in
        for row in 0..<count { store(UInt64(bitPattern: values[row]), at: row) }
      }
    case (.texts(let arena), .text(let isPadded)):
      Self.write(arena, isPadded: isPadded, count, to: destination, &unfit)
    default:
      // Slow path for mixed storage and for numbers with a different scale.
      for row in 0..<count where !column.isNull(at: row) {
        switch (column[row], part) {
        case (.int(let value), .integer): store(UInt64(bitPattern: value), at: row)
        case (.bool(let value), .integer): store(value ? 1 : 0, at: row)
        case (.numeric(let value), .decimal(let scale)):
          if let coefficient = value.coefficient(scale: scale) {
            store(UInt64(bitPattern: coefficient), at: row)
          } else {
            unfit.append(row)
          }
        case (.text(let text), .text(let isPadded)):
          var arena = ColumnVector.TextArena()
          arena.append(text)
          var found: [Int] = []
          Self.write(
            arena, isPadded: isPadded, 1, to: destination + row * MemoryLayout<Key>.stride, &found)
          if !found.isEmpty { unfit.append(row) }
        default: unfit.append(row)
        }
      }
    }
  }

  private static func write(
    _ arena: ColumnVector.TextArena, isPadded: Bool, _ count: Int,
    to destination: UnsafeMutableRawPointer, _ unfit: inout [Int]
  ) {
    arena.bytes.withUnsafeBytes { bytes in
      arena.ends.withUnsafeBufferPointer { ends in
        if bytes.count == count, writeSingleBytes(bytes, ends, isPadded: isPadded, to: destination)
        {
          return
        }
        var start = 0
        for row in 0..<count {
          let next = Int(ends[row])
          var end = next
          if isPadded { while end > start, bytes[end &- 1] == 0x20 { end &-= 1 } }
          let target = destination + row &* MemoryLayout<Key>.stride
          if end &- start > textLengthMax {
            unfit.append(row)
          } else {
            let (first, second) = words(bytes, start, end)
            target.storeBytes(of: first, as: UInt64.self)
            target.storeBytes(of: second, toByteOffset: 8, as: UInt64.self)
          }
          start = next
        }
      }
    }
  }

  /// Fast path for a column of one-byte strings, such as status flags.
  /// - Returns: false if any string has a different length.
  private static func writeSingleBytes(
    _ bytes: UnsafeRawBufferPointer, _ ends: UnsafeBufferPointer<Int32>, isPadded: Bool,
    to destination: UnsafeMutableRawPointer
  ) -> Bool {
    var differences: Int32 = 0
    let padding: UInt64 = isPadded ? 0x20 : 0x100
    for row in 0..<bytes.count {
      differences |= ends[row] ^ Int32(truncatingIfNeeded: row &+ 1)
      let length = UInt64(Int(counting: UInt64(bytes[row]) != padding))
      let target = destination + row &* MemoryLayout<Key>.stride
      target.storeBytes(of: UInt64(bytes[row]) &* length, as: UInt64.self)
      target.storeBytes(of: length &<< 56, toByteOffset: 8, as: UInt64.self)
    }
    return differences == 0
  }

  /// Packs a short string into two words, with its length in the last byte.
  @inline(__always)
  private static func words(_ bytes: UnsafeRawBufferPointer, _ start: Int, _ end: Int)
    -> (UInt64, UInt64)
  {
    let length = end &- start
    var (first, second): (UInt64, UInt64) = (0, 0)
    if start &+ 16 <= bytes.count {
      first = UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: start, as: UInt64.self))
      second = UInt64(
        littleEndian: bytes.loadUnaligned(fromByteOffset: start &+ 8, as: UInt64.self))
      // Mask off the bytes past the end, which belong to the next string.
      if length < 8 {
        first &= (1 &<< UInt64(length &* 8)) &- 1
        second = 0
      } else {
        second &= (1 &<< UInt64((length &- 8) &* 8)) &- 1
      }
    } else {
      for index in 0..<length {
        let byte = UInt64(bytes[start &+ index])
        if index < 8 {
          first |= byte &<< UInt64(index &* 8)
        } else {
          second |= byte &<< UInt64((index &- 8) &* 8)
        }
      }
    }
    return (first, second | UInt64(length) &<< 56)
  }
}

extension Numeric {
  /// The number times `10^scale`, or nil if that is not an integer of at most 18 digits.
  func coefficient(scale wanted: Int) -> Int64? {
    guard let (digits, exponent) = wide else { return nil }
    var result = digits
    guard result != 0 else { return 0 }
    for _ in 0..<max(0, exponent + wanted) {
      result *= 10
      guard result.magnitude <= UInt128(Self.smallMagnitudeMax) else { return nil }
    }
    for _ in 0..<max(0, -(exponent + wanted)) {
      guard result % 10 == 0 else { return nil }
      result /= 10
    }
    return result.magnitude <= UInt128(Self.smallMagnitudeMax) ? Int64(result) : nil
  }
}
