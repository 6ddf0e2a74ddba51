/// Compares strings as UTF-8 bytes, without copying them.
enum TextBytes {
  typealias Bytes = UnsafeBufferPointer<UInt8>

  /// Returns `range` with trailing spaces trimmed.
  @inline(__always)
  static func withoutPadding(_ bytes: Bytes, _ range: Range<Int>) -> Range<Int> {
    var end = range.upperBound
    while end > range.lowerBound, bytes[end - 1] == 0x20 { end -= 1 }
    return range.lowerBound..<end
  }

  @inline(__always)
  static func areEqual(_ bytes: Bytes, _ range: Range<Int>, _ other: Bytes) -> Bool {
    guard range.count == other.count else { return false }
    guard other.count >= 8 else {
      return other.indices.allSatisfy { bytes[range.lowerBound &+ $0] == other[$0] }
    }
    let (a, b) = (UnsafeRawBufferPointer(bytes), UnsafeRawBufferPointer(other))
    func isSameWord(at offset: Int) -> Bool {
      a.loadUnaligned(fromByteOffset: range.lowerBound &+ offset, as: UInt64.self)
        == b.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
    }
    // The last word may overlap the one before it.
    return stride(from: 0, to: other.count &- 8, by: 8).allSatisfy(isSameWord)
      && isSameWord(at: other.count &- 8)
  }

  static func areEqual(_ a: [UInt8], _ b: [UInt8]) -> Bool {
    a.withUnsafeBufferPointer { a in b.withUnsafeBufferPointer { areEqual(a, a.indices, $0) } }
  }

  /// - Parameter isPadded: whether to ignore trailing spaces in both strings.
  @inline(__always)
  static func areEqual(_ bytes: Bytes, _ range: Range<Int>, _ other: Bytes, isPadded: Bool)
    -> Bool
  {
    var end = range.upperBound
    while isPadded, end > range.lowerBound &+ other.count, bytes[end &- 1] == 0x20 { end &-= 1 }
    guard end &- range.lowerBound == other.count else { return false }
    for offset in 0..<other.count where bytes[range.lowerBound &+ offset] != other[offset] {
      return false
    }
    return true
  }

  @inline(__always)
  static func compare(_ bytes: Bytes, _ range: Range<Int>, _ other: Bytes) -> Int {
    for offset in 0..<min(range.count, other.count) {
      let (a, b) = (bytes[range.lowerBound + offset], other[offset])
      if a != b { return a < b ? -1 : 1 }
    }
    return range.count - other.count
  }
}
