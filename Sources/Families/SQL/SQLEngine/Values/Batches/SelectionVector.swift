import EngineAPI

/// Builds selection vectors with branch-free loops: every row index is written, and the output
/// position advances only if the row matches.
enum SelectionVector {
  @inline(__always)
  static func rows(below count: Int, where holds: (Int) -> Bool) -> [Int] {
    [Int](uninitializedCapacity: count) { target, size in
      var found = 0
      for row in 0..<count {
        target[found] = row
        found &+= Int(counting: holds(row))
      }
      size = found
    }
  }

  @inline(__always)
  static func rows(among rows: [Int], where holds: (Int) -> Bool) -> [Int] {
    rows.withUnsafeBufferPointer { rows in
      [Int](uninitializedCapacity: rows.count) { target, size in
        var found = 0
        for index in 0..<rows.count {
          let row = rows[index]
          target[found] = row
          found &+= Int(counting: holds(row))
        }
        size = found
      }
    }
  }

  /// Selects the rows in which two numbers satisfy a comparison operator.
  /// - Parameter rows: the candidate rows, or nil for all rows.
  @inline(__always)
  static func rows(
    _ test: ComparisonTest, count: Int, among rows: [Int]?, _ left: (Int) -> Int64,
    _ right: (Int) -> Int64
  ) -> [Int] {
    @inline(__always)
    func pick(_ holds: (Int) -> Bool) -> [Int] {
      if let rows { return self.rows(among: rows, where: holds) }
      return self.rows(below: count, where: holds)
    }
    switch test {
    case .equal: return pick { left($0) == right($0) }
    case .notEqual: return pick { left($0) != right($0) }
    case .less: return pick { left($0) < right($0) }
    case .lessOrEqual: return pick { left($0) <= right($0) }
    case .greater: return pick { left($0) > right($0) }
    case .greaterOrEqual: return pick { left($0) >= right($0) }
    }
  }
}

extension ColumnVector.TextArena {
  /// Selects the rows whose string may start with `text`, comparing up to eight bytes as one word.
  /// - Parameter rows: the candidate rows, or nil for all rows.
  func rows(among rows: [Int]?, mayBeginWith text: [UInt8]) -> [Int] {
    var (wanted, mask): (UInt64, UInt64) = (0, 0)
    for byte in text.prefix(8).reversed() {
      (wanted, mask) = (wanted << 8 | UInt64(byte), mask << 8 | 0xFF)
    }
    return bytes.withUnsafeBytes { [wanted, mask] bytes in
      ends.withUnsafeBufferPointer { ends in
        SelectionVector.rows(
          .equal, count: ends.count, among: rows,
          { row in
            let start = row == 0 ? 0 : Int(ends[row &- 1])
            guard start &+ 8 <= bytes.count else { return 0 }
            let word = bytes.loadUnaligned(fromByteOffset: start, as: UInt64.self)
            return Int64(bitPattern: UInt64(littleEndian: word) & mask ^ wanted)
          }, { _ in 0 })
      }
    }
  }

  /// Selects the rows whose string satisfies the predicate.
  /// - Parameter rows: the candidate rows, or nil for all rows.
  @inline(__always)
  func rows(among rows: [Int]?, where holds: (UnsafeBufferPointer<UInt8>, Range<Int>) -> Bool)
    -> [Int]
  {
    bytes.withUnsafeBufferPointer { bytes in
      ends.withUnsafeBufferPointer { ends in
        @inline(__always)
        func test(_ row: Int) -> Bool {
          holds(bytes, (row == 0 ? 0 : Int(ends[row &- 1]))..<Int(ends[row]))
        }
        if let rows { return SelectionVector.rows(among: rows, where: test) }
        return SelectionVector.rows(below: ends.count, where: test)
      }
    }
  }
}
