import EngineAPI

/// Some of the characters below `<` but the blank, where most marks and all digits are: a search
/// passes over letters and blanks eight at a time.
struct MarkSet {
  private let bits: UInt64

  @inline(__always)
  init(_ marks: StaticString, hasControls: Bool = false) {
    var bits: UInt64 = hasControls ? 0xFFFF_FFFF : 0
    for index in 0..<marks.utf8CodeUnitCount { bits |= 1 << UInt64(marks.utf8Start[index]) }
    self.bits = bits
  }

  /// The place of the next of them, or of a backslash; the text's end if there is none.
  @inline(__always)
  func next(in text: UnsafeBufferPointer<UInt8>, from start: Int) -> Int {
    var place = start
    while place < text.count {
      if place &+ 8 <= text.count {
        let word = UnsafeRawBufferPointer(text).loadUnaligned(
          fromByteOffset: place, as: UInt64.self)
        let plainCount = Self.candidates(in: UInt64(littleEndian: word)).trailingZeroBitCount / 8
        place &+= plainCount
        if plainCount == 8 { continue }
      }
      let byte = text[place]
      let isMark = bits &>> UInt64(byte) & UInt64(Int(counting: byte < 64))
      if isMark != 0 || byte == UInt8(ascii: "\\") { break }
      place &+= 1
    }
    return place
  }

  /// The top bit of each byte that may be a mark: below `<` and no blank, or a backslash.
  @inline(__always)
  private static func candidates(in word: UInt64) -> UInt64 {
    let one: UInt64 = 0x0101_0101_0101_0101
    let low = word & (one &* 0x7F)
    // A sum reaches the top bit of its own byte, and never the next byte.
    let isHigh = low &+ one &* (0x80 - 0x3C)
    let isNoBlank = (low ^ (one &* 0x20)) &+ one &* 0x7F
    let isNoBackslash = (low ^ (one &* 0x5C)) &+ one &* 0x7F
    return (~isHigh & isNoBlank | ~isNoBackslash) & ~word & (one &* 0x80)
  }
}
