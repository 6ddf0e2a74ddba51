/// The distinct rows of up to four columns of one-byte strings, such as `char(1)` status flags.
///
/// A batch has few of them, so only their first rows need to be looked up in a ``KeyTable``.
struct DistinctFlags {
  /// Smaller batches are looked up directly. This is also the limit on the number of distinct rows.
  private static let rowCountMin = 128
  private static let slotBits = 8

  /// The first row of each distinct combination, in order.
  private(set) var firstRows: [Int] = []
  /// For each row, the index of its combination in ``firstRows``.
  private(set) var indexes: [UInt8] = []

  /// - Returns: nil if the columns do not hold one-byte strings, or have too many combinations.
  init?(_ columns: [ColumnVector], count: Int) {
    guard count > Self.rowCountMin, let keys = Self.keys(of: columns, count: count) else {
      return nil
    }
    var (firstRows, isFull) = ([Int](), false)
    var table = [(key: Int64, index: UInt8)](repeating: (-1, 0), count: 1 << Self.slotBits)
    indexes = table.withUnsafeMutableBufferPointer { slots in
      var row = -1
      return keys.mapped { key in
        row &+= 1
        var slot = Int((key &* 0x9E37_79B1) >> (32 - Self.slotBits))
        while slots[slot].key != Int64(key) {
          if slots[slot].key >= 0 {
            slot = (slot &+ 1) & (slots.count &- 1)
          } else if firstRows.count == Self.rowCountMin {
            isFull = true
            break
          } else {
            slots[slot] = (Int64(key), UInt8(firstRows.count))
            firstRows.append(row)
          }
        }
        return slots[slot].index
      }
    }
    guard !isFull else { return nil }
    self.firstRows = firstRows
  }

  /// Packs each row's bytes, one per column, into a 32-bit key.
  private static func keys(of columns: [ColumnVector], count: Int) -> [UInt32]? {
    guard columns.count <= 4,
      columns.allSatisfy({ $0.textSizeBytes == count && !$0.hasNulls })
    else { return nil }
    var keys = [UInt32](repeating: 0, count: count)
    var differences: Int32 = 0
    for column in columns {
      guard case .texts(let arena) = column.storage, arena.count == count else { return nil }
      keys.withUnsafeMutableBufferPointer { keys in
        arena.bytes.withUnsafeBufferPointer { [keys] bytes in
          for row in 0..<count { keys[row] = keys[row] &<< 8 | UInt32(bytes[row]) }
        }
      }
      differences |= arena.ends.withUnsafeBufferPointer { ends in
        (0..<count).reduce(0) { $0 | (ends[$1] ^ Int32(truncatingIfNeeded: $1 &+ 1)) }
      }
    }
    return differences == 0 ? keys : nil
  }
}
