/// Gathering and slicing of the strings in a text arena.
extension ColumnVector.TextArena {
  init(repeating text: [UInt8], count: Int) {
    precondition(text.count * count <= Int32.max)
    let length = Int32(clamping: text.count)
    let bytes = [UInt8](uninitializedCapacity: text.count * count) { target, size in
      guard count > 0, !text.isEmpty, let start = target.baseAddress else { return }
      start.initialize(from: text, count: text.count)
      size = text.count
      while size < text.count * count {
        let copied = min(size, text.count * count - size)
        (start + size).initialize(from: start, count: copied)
        size += copied
      }
    }
    let ends = [Int32](uninitializedCapacity: count) { target, size in
      for row in 0..<count { target[row] = Int32(truncatingIfNeeded: row &+ 1) &* length }
      size = count
    }
    self.init(bytes: bytes, ends: ends)
  }

  /// The string shared by all rows; nil if they differ or the arena is empty.
  var commonText: [UInt8]? {
    guard let length = ends.first, Int(length) * count == bytes.count else { return nil }
    let text = Array(bytes[..<Int(length)])
    let repeated = ColumnVector.TextArena(repeating: text, count: count)
    return repeated.ends == ends && repeated.bytes == bytes ? text : nil
  }

  func slice(_ rows: Range<Int>) -> ColumnVector.TextArena {
    guard !rows.isEmpty else { return ColumnVector.TextArena() }
    let start = range(at: rows.lowerBound).lowerBound
    let end = range(at: rows.upperBound - 1).upperBound
    var result = ColumnVector.TextArena()
    result.bytes = Array(bytes[start..<end])
    result.ends = ends[rows].map { $0 - Int32(start) }
    return result
  }

  mutating func append(_ other: ColumnVector.TextArena) {
    let start = Int32(bytes.count)
    bytes.append(contentsOf: other.bytes)
    ends += other.ends.mapped { start + $0 }
  }

  /// The strings at the given indexes, empty for a negative index. Falls back to generic storage if
  /// the result is too large for an arena.
  func gathering(_ rows: [Int]) -> ColumnVector.Storage {
    if rows.count <= count, rows.count * 16 > count * 15, let result = gatheringRuns(rows) {
      return .texts(result)
    }
    var total = 0
    let newEnds = ends.withUnsafeBufferPointer { ends in
      [Int32](uninitializedCapacity: rows.count) { target, count in
        for row in rows {
          if row >= 0 {
            let start = row == 0 ? 0 : Int(ends[row &- 1])
            total &+= Int(ends[row]) &- start
            bytes.prefetch(start)
          }
          target[count] = Int32(truncatingIfNeeded: total)
          count &+= 1
        }
      }
    }
    guard total < Int(Int32.max) else {
      return .values(rows.map { $0 < 0 ? .null : .text(Array(bytes[range(at: $0)])) })
    }
    var result = ColumnVector.TextArena()
    result.ends = newEnds
    // Add padding at the end, because short strings are copied as 32-byte blocks.
    result.bytes = [UInt8](uninitializedCapacity: total + Self.shortLength) { target, count in
      bytes.withUnsafeBytes { source in
        ends.withUnsafeBufferPointer { ends in
          let shortStartMax = source.count - Self.shortLength
          guard let source = source.baseAddress, let target = target.baseAddress else { return }
          for row in rows where row >= 0 {
            let start = row == 0 ? 0 : Int(ends[row &- 1])
            let length = Int(ends[row]) &- start
            let destination = UnsafeMutableRawPointer(target + count)
            if length <= Self.shortLength, start <= shortStartMax {
              let short = source.loadUnaligned(fromByteOffset: start, as: SIMD4<UInt64>.self)
              destination.storeBytes(of: short, as: SIMD4<UInt64>.self)
            } else {
              destination.copyMemory(from: source + start, byteCount: length)
            }
            count &+= length
          }
        }
      }
    }
    return .texts(result)
  }

  private static let shortLength = 32

  /// A fast path for selections that omit few rows, which copies each contiguous run at once.
  /// - Returns: nil if the indexes are not ascending.
  private func gatheringRuns(_ rows: [Int]) -> ColumnVector.TextArena? {
    var result = ColumnVector.TextArena()
    result.bytes.reserveCapacity(bytes.count)
    var isAscending = true
    let newEnds = [Int32](uninitializedCapacity: rows.count) { target, count in
      var position = 0
      while position < rows.count {
        let first = rows[position]
        isAscending = first > (position == 0 ? -1 : rows[position - 1])
        guard isAscending else { return }
        let (start, runStart) = (range(at: first).lowerBound, position)
        let shift = Int32(result.bytes.count - start)
        while position < rows.count, rows[position] &- first == position &- runStart {
          target[position] = ends[rows[position]] &+ shift
          position &+= 1
        }
        bytes.withUnsafeBufferPointer {
          result.bytes += UnsafeBufferPointer(rebasing: $0[start..<Int(ends[rows[position - 1]])])
        }
      }
      count = rows.count
    }
    result.ends = newEnds
    return isAscending ? result : nil
  }

  /// The strings without trailing spaces.
  var unpadded: ColumnVector.TextArena {
    cut { bytes, range in TextBytes.withoutPadding(bytes, range) }
  }

  /// The same substring of each string, starting at the one-based character `first`.
  /// - Returns: nil if any string has non-ASCII bytes.
  func substrings(from first: Int, count: Int) -> ColumnVector.TextArena? {
    guard first >= 1, count >= 0, bytes.allSatisfy({ $0 < 0x80 }) else { return nil }
    return cut { _, range in
      let start = min(range.lowerBound + min(first - 1, range.count), range.upperBound)
      return start..<(start + min(count, range.upperBound - start))
    }
  }

  /// Builds an arena from the subrange that `part` selects in each string.
  private func cut(_ part: (UnsafeBufferPointer<UInt8>, Range<Int>) -> Range<Int>)
    -> ColumnVector.TextArena
  {
    var result = ColumnVector.TextArena()
    result.ends.reserveCapacity(count)
    result.bytes = [UInt8](uninitializedCapacity: bytes.count) { target, size in
      bytes.withUnsafeBufferPointer { source in
        var start = 0
        for end in ends {
          for index in part(source, start..<Int(end)) {
            target[size] = source[index]
            size &+= 1
          }
          result.ends.append(Int32(truncatingIfNeeded: size))
          start = Int(end)
        }
      }
    }
    return result
  }
}
