/// A cursor over text, with the scanning primitives that lexers need.
///
/// Reading past the end returns 0, which is in no character class, so scanning loops need no bounds
/// check.
public struct ByteScanner: Sendable {
  public let bytes: [UInt8]
  /// The offset of the next byte; at most `bytes.count`.
  public var offset: Int

  public init(_ bytes: [UInt8], at offset: Int = 0) {
    self.bytes = bytes
    self.offset = offset
  }

  public var isAtEnd: Bool { offset >= bytes.count }

  /// The byte at `offset + distance`, or 0 past the end.
  public func peek(_ distance: Int = 0) -> UInt8 {
    let index = offset + distance
    return index < bytes.count ? bytes[index] : 0
  }

  /// Advances by `count` bytes, stopping at the end.
  public mutating func advance(by count: Int = 1) { offset = min(offset + count, bytes.count) }

  /// Skips bytes while they satisfy `isMember`.
  /// - Returns: the number of bytes skipped.
  @discardableResult
  public mutating func skip(while isMember: (UInt8) -> Bool) -> Int {
    let start = offset
    while offset < bytes.count, isMember(bytes[offset]) { offset += 1 }
    return offset - start
  }

  /// Skips past the next line feed, or to the end.
  public mutating func skipLine() {
    while offset < bytes.count {
      offset += 1
      if bytes[offset - 1] == 0x0A { return }
    }
  }

  /// Skips past the next occurrence of a two-byte sequence.
  /// - Returns: false if there is none; the scanner is then at the end.
  public mutating func skip(past first: UInt8, _ second: UInt8) -> Bool {
    while offset < bytes.count {
      if bytes[offset] == first, peek(1) == second, offset + 1 < bytes.count {
        offset += 2
        return true
      }
      offset += 1
    }
    return false
  }

  /// Skips a quoted string in which a quote is escaped by doubling it. The scanner must be at the
  /// opening quote.
  /// - Returns: false if the string is unterminated; the scanner is then at the end.
  public mutating func skipQuoted() -> Bool {
    let quote = peek()
    advance()
    while offset < bytes.count {
      let byte = bytes[offset]
      offset += 1
      if byte == quote {
        if peek() != quote || isAtEnd { return true }
        offset += 1
      }
    }
    return false
  }

  /// Whether the next word equals `word`, ignoring case. A word consists of letters, digits and
  /// `_`.
  public func isAt(word: StaticString) -> Bool {
    let count = word.utf8CodeUnitCount
    guard offset + count <= bytes.count, !ASCII.isWord(peek(count)) else { return false }
    return word.withUTF8Buffer { expected in
      for index in 0..<count
      where ASCII.uppercased(bytes[offset + index]) != ASCII.uppercased(expected[index]) {
        return false
      }
      return true
    }
  }
}
