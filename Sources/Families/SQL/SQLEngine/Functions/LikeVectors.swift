import EngineAPI

/// Vectorized LIKE matching.
enum LikeVectors {
  static func body(isNegated: Bool) -> VectorBody {
    { columns, _ throws(EngineError) in
      guard case .texts(let texts) = columns[0].storage,
        case .texts(let patterns) = columns[1].storage
      else { return nil }
      if let pattern = patterns.constantValue {
        guard let parts = SimplePattern(pattern) else { return nil }
        var result = [Bool](repeating: isNegated, count: texts.count)
        for row in texts.rows(among: nil, where: parts.matches) { result[row] = !isNegated }
        return ColumnVector(
          .bools(result), nulls: ColumnVector.union(columns[0].nulls, columns[1].nulls))
      }
      var result = [Bool](repeating: false, count: texts.count)
      var parts: SimplePattern?
      var last: ArraySlice<UInt8>?
      for row in 0..<texts.count {
        let pattern = patterns.bytes[patterns.range(at: row)]
        if last != pattern {
          guard let made = SimplePattern(pattern) else { return nil }
          parts = made
          last = pattern
        }
        guard let parts else { return nil }
        let matches = texts.bytes.withUnsafeBufferPointer { buffer in
          parts.matches(buffer, texts.range(at: row))
        }
        result[row] = matches != isNegated
      }
      return ColumnVector(
        .bools(result), nulls: ColumnVector.union(columns[0].nulls, columns[1].nulls))
    }
  }
}

extension ColumnVector.TextArena {
  /// The string shared by all rows, or nil if they differ.
  fileprivate var constantValue: ArraySlice<UInt8>? {
    guard let length = ends.first.map({ Int($0) }), bytes.count == length * count else {
      return nil
    }
    // All strings are equal if each has the first one's length and the previous one's bytes.
    for row in 0..<count where Int(ends[row]) != (row + 1) * length { return nil }
    let isSame = bytes.withUnsafeBytes { bytes in
      var position = length
      while position + 8 <= bytes.count {
        let here = bytes.loadUnaligned(fromByteOffset: position, as: UInt64.self)
        let before = bytes.loadUnaligned(fromByteOffset: position - length, as: UInt64.self)
        if here != before { return false }
        position += 8
      }
      return (position..<max(position, bytes.count)).allSatisfy { bytes[$0] == bytes[$0 - length] }
    }
    return isSame ? bytes[..<length] : nil
  }
}

/// A LIKE pattern made of literal strings separated by `%`, with no `_` or escapes.
struct SimplePattern {
  private var prefix: [UInt8] = []
  private var middle: [[UInt8]] = []
  /// The literal after the last `%`, or nil if there is no `%` and the prefix must match the whole
  /// string.
  private var suffix: [UInt8]?

  init?(_ pattern: ArraySlice<UInt8>) {
    guard !pattern.contains(UInt8(ascii: "_")), !pattern.contains(UInt8(ascii: "\\")) else {
      return nil
    }
    let parts = pattern.split(separator: UInt8(ascii: "%"), omittingEmptySubsequences: false)
    prefix = Array(parts[0])
    guard parts.count > 1 else { return }
    suffix = Array(parts[parts.count - 1])
    middle = parts[1..<(parts.count - 1)].filter { !$0.isEmpty }.map { Array($0) }
    // Searching for a long part can take long, and only the general matcher can be interrupted.
    if middle.contains(where: { $0.count > 256 }) { return nil }
  }

  func matches(_ buffer: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Bool {
    guard let suffix else {
      return range.count == prefix.count && Self.isAt(range.lowerBound, prefix, buffer)
    }
    guard range.count >= prefix.count + suffix.count,
      Self.isAt(range.lowerBound, prefix, buffer),
      Self.isAt(range.upperBound - suffix.count, suffix, buffer)
    else { return false }
    var start = range.lowerBound + prefix.count
    let end = range.upperBound - suffix.count
    for part in middle {
      guard let found = Self.find(part, in: buffer, start..<end) else { return false }
      start = found + part.count
    }
    return true
  }

  @inline(__always)
  private static func isAt(
    _ position: Int, _ part: [UInt8], _ buffer: UnsafeBufferPointer<UInt8>
  ) -> Bool {
    for index in part.indices where buffer[position + index] != part[index] { return false }
    return true
  }

  private static func find(
    _ part: [UInt8], in buffer: UnsafeBufferPointer<UInt8>, _ range: Range<Int>
  ) -> Int? {
    part.withUnsafeBufferPointer { part in
      let bytes = UnsafeRawBufferPointer(buffer)
      let last = part.count - 1
      let one: UInt64 = 0x0101_0101_0101_0101
      let (first, end) = (UInt64(part[0]) &* one, UInt64(part[last]) &* one)
      var position = range.lowerBound
      // Test eight positions at once for the pattern's first and last bytes. The loads may extend
      // into the next string.
      let positionMax = range.upperBound &- part.count
      while position <= positionMax, position &+ last &+ 8 <= bytes.count {
        let ahead = UInt64(
          littleEndian: bytes.loadUnaligned(fromByteOffset: position, as: UInt64.self))
        let behind = UInt64(
          littleEndian: bytes.loadUnaligned(fromByteOffset: position &+ last, as: UInt64.self))
        let difference = (ahead ^ first) | (behind ^ end)
        var found = (difference &- one) & ~difference & (one &* 0x80)
        while found != 0 {
          let candidate = position &+ found.trailingZeroBitCount / 8
          if candidate > positionMax { return nil }
          if areEqual(candidate, part, buffer) { return candidate }
          found &= found &- 1
        }
        position &+= 8
      }
      while position <= positionMax {
        if areEqual(position, part, buffer) { return position }
        position &+= 1
      }
      return nil
    }
  }

  @inline(__always)
  private static func areEqual(
    _ position: Int, _ part: UnsafeBufferPointer<UInt8>, _ buffer: UnsafeBufferPointer<UInt8>
  ) -> Bool {
    for index in 0..<part.count where buffer[position &+ index] != part[index] { return false }
    return true
  }
}
