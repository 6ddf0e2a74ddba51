import EngineAPI

/// The rows for which something holds, in loops without jumps: every row is written, and the next
/// one takes its place unless it counts.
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
        for place in 0..<rows.count {
          let row = rows[place]
          target[found] = row
          found &+= Int(counting: holds(row))
        }
        size = found
      }
    }
  }

  /// The rows in which two numbers compare as a test asks.
  /// - Parameter rows: which are looked at; nil for all.
  @inline(__always)
  static func rows(
    _ test: ConstantComparison.Test, count: Int, among rows: [Int]?, _ left: (Int) -> Int64,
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
    case .below: return pick { left($0) < right($0) }
    case .notAbove: return pick { left($0) <= right($0) }
    case .above: return pick { left($0) > right($0) }
    case .notBelow: return pick { left($0) >= right($0) }
    }
  }
}

extension ColumnVector.TextArena {
  /// The rows whose texts may begin with some bytes. The first eight are compared at once.
  /// - Parameter rows: which are looked at; nil for all.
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

  /// The rows whose texts are as asked.
  /// - Parameter rows: which are looked at; nil for all.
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
