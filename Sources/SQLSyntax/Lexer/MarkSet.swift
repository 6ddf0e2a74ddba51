import Core

/// Some of the first 64 characters, where most marks and all digits are: a search passes over
/// letters, and all else that means nothing to it, with one test a byte.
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
      let byte = text[place]
      let isMark = bits &>> UInt64(byte) & UInt64(Int(counting: byte < 64))
      if isMark != 0 || byte == UInt8(ascii: "\\") { break }
      place &+= 1
    }
    return place
  }
}
