import EngineAPI

/// A set of ASCII characters below `<`, other than the space. That range holds the digits and most
/// punctuation, so a search can skip letters and spaces eight bytes at a time.
struct DelimiterSet {
  private let bits: UInt64

  @inline(__always)
  init(_ marks: StaticString, hasControls: Bool = false) {
    var bits: UInt64 = hasControls ? 0xFFFF_FFFF : 0
    for index in 0..<marks.utf8CodeUnitCount { bits |= 1 << UInt64(marks.utf8Start[index]) }
    self.bits = bits
  }

  /// Returns the offset of the next character in the set or the next backslash, or the end of the
  /// text if there is none.
  @inline(__always)
  func next(in text: UnsafeBufferPointer<UInt8>, from start: Int) -> Int {
    var offset = start
    while offset < text.count {
      if offset &+ 8 <= text.count {
        let word = UnsafeRawBufferPointer(text).loadUnaligned(
          fromByteOffset: offset, as: UInt64.self)
        let plainCount = Self.candidates(in: UInt64(littleEndian: word)).trailingZeroBitCount / 8
        offset &+= plainCount
        if plainCount == 8 { continue }
      }
      let byte = text[offset]
      let isMark = bits &>> UInt64(byte) & UInt64(Int(counting: byte < 64))
      if isMark != 0 || byte == UInt8(ascii: "\\") { break }
      offset &+= 1
    }
    return offset
  }

  /// Sets the top bit of each byte that may match: a backslash, or any non-space byte below `<`.
  @inline(__always)
  private static func candidates(in word: UInt64) -> UInt64 {
    let one: UInt64 = 0x0101_0101_0101_0101
    let low = word & (one &* 0x7F)
    // Each addition can carry into the top bit of its byte, but never into the next byte.
    let isHigh = low &+ one &* (0x80 - 0x3C)
    let isNotSpace = (low ^ (one &* 0x20)) &+ one &* 0x7F
    let isNotBackslash = (low ^ (one &* 0x5C)) &+ one &* 0x7F
    return (~isHigh & isNotSpace | ~isNotBackslash) & ~word & (one &* 0x80)
  }
}
