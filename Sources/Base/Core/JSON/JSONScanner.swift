/// A JSON tokenizer (RFC 8259) for parsers that build their own value types.
public struct JSONScanner: Sendable {
  /// An error in a string or number token.
  public enum ScanError: Error, Equatable, Sendable {
    case unclosedString
    case unfinishedEscape
    /// An unescaped control character (below 0x20).
    case control(UInt8)
    case unknownEscape
    /// `\u` without four hexadecimal digits.
    case codePoint
    /// `\u0000`, which ``StringMode/strict`` rejects.
    case zero
    /// An unpaired surrogate. `isSecondHigh` is true if a high surrogate appears where the low one
    /// is expected.
    case surrogate(isSecondHigh: Bool)
    case noNumber
    case leadingZero
    case fraction
    case exponent
  }

  /// How string tokens are decoded.
  public enum StringMode: Sendable {
    /// Unpaired surrogates are replaced with U+FFFD.
    case lenient
    case strict
    /// The string is only validated and skipped; the result is empty.
    case validateOnly
  }

  public let text: [UInt8]
  /// The offset of the next byte. After an error, it points just past the invalid input.
  public private(set) var offset = 0

  public init(_ text: [UInt8]) { self.text = text }

  /// Skips whitespace.
  /// - Returns: the first byte of the next token, or nil at the end of the input.
  public mutating func peek() -> UInt8? {
    while offset < text.count {
      let byte = text[offset]
      if byte > 0x20 || byte != 0x20 && byte != 0x0A && byte != 0x0D && byte != 0x09 { return byte }
      offset += 1
    }
    return nil
  }

  /// Skips whitespace, then consumes the given punctuation byte if it is next.
  public mutating func skip(_ sign: UInt8) -> Bool {
    guard peek() == sign else { return false }
    offset += 1
    return true
  }

  /// Consumes `word` if it appears at the current offset.
  public mutating func skip(word: StaticString) -> Bool {
    let count = word.utf8CodeUnitCount
    guard offset + count <= text.count else { return false }
    let isHere = word.withUTF8Buffer { text[offset..<offset + count].elementsEqual($0) }
    if isHere { offset += count }
    return isHere
  }

  // MARK: - Strings

  /// Consumes and decodes a string. The next byte must be its opening quote.
  public mutating func takeString(_ mode: StringMode) throws(ScanError) -> [UInt8] {
    offset += 1
    var result: [UInt8] = []
    while true {
      let start = offset
      offset = plainEnd(from: start)
      if mode != .validateOnly {
        if result.capacity == 0, at(UInt8(ascii: "\\")) {
          result.reserveCapacity(stringEnd() - start)
        }
        text.withUnsafeBufferPointer { [offset] in
          result.append(contentsOf: UnsafeBufferPointer(rebasing: $0[start..<offset]))
        }
      }
      guard offset < text.count else { throw .unclosedString }
      let byte = text[offset]
      offset += 1
      if byte == UInt8(ascii: "\"") { return result }
      guard byte == UInt8(ascii: "\\") else { throw .control(byte) }
      guard offset < text.count else { throw .unfinishedEscape }
      try takeEscape(mode, into: &result)
    }
  }

  /// The fast path for ASCII strings without escapes. For any other string, returns nil and
  /// consumes nothing.
  public mutating func takePlainString() -> String? {
    let (start, end) = (offset + 1, plainEnd(from: offset + 1))
    guard end < text.count, text[end] == UInt8(ascii: "\"") else { return nil }
    let string: String? = text.withUnsafeBufferPointer {
      let bytes = UnsafeBufferPointer(rebasing: $0[start..<end])
      return bytes.reduce(0, |) < 0x80 ? String(decoding: bytes, as: UTF8.self) : nil
    }
    if string != nil { offset = end + 1 }
    return string
  }

  /// The index of the next quote, backslash or control character, or the end of the text.
  ///
  /// **Source:** Warren, "Hacker's Delight", 6-1, which tests eight bytes at a time.
  private func plainEnd(from start: Int) -> Int {
    text.withUnsafeBytes { bytes in
      let ones: UInt64 = 0x0101_0101_0101_0101
      var index = start
      while index &+ 8 <= bytes.count {
        let word = UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: index, as: UInt64.self))
        let (quote, backslash) = (word ^ (ones &* 0x22), word ^ (ones &* 0x5C))
        let borrows = (quote &- ones) | (backslash &- ones) | (word &- ones &* 0x20)
        let found = borrows & ~word & (ones &* 0x80)
        if found != 0 { return index &+ found.trailingZeroBitCount / 8 }
        index &+= 8
      }
      while index < bytes.count, bytes[index] >= 0x20, bytes[index] != 0x22, bytes[index] != 0x5C {
        index &+= 1
      }
      return index
    }
  }

  /// Finds the end of the current string, so that its buffer can be allocated once instead of
  /// growing.
  private func stringEnd() -> Int {
    var index = offset
    while index + 1 < text.count, text[index] == UInt8(ascii: "\\") {
      index = plainEnd(from: index + 2)
    }
    return index
  }

  private mutating func takeEscape(_ mode: StringMode, into result: inout [UInt8]) throws(ScanError)
  {
    let letter = text[offset]
    offset += 1
    switch letter {
    case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): result.append(letter)
    case UInt8(ascii: "n"): result.append(0x0A)
    case UInt8(ascii: "t"): result.append(0x09)
    case UInt8(ascii: "r"): result.append(0x0D)
    case UInt8(ascii: "b"): result.append(0x08)
    case UInt8(ascii: "f"): result.append(0x0C)
    case UInt8(ascii: "u"):
      let unit = try takeCodeUnit()
      if mode == .validateOnly { return }
      if unit == 0, mode == .strict { throw .zero }
      let scalar = Unicode.Scalar(try takeSurrogatePair(unit, mode)) ?? "\u{FFFD}"
      result.append(contentsOf: UTF8.encode(scalar) ?? .init())
    default: throw .unknownEscape
    }
  }

  /// Reads the four hex digits of a UTF-16 code unit.
  private mutating func takeCodeUnit() throws(ScanError) -> UInt32 {
    var unit: UInt32 = 0
    for index in offset..<offset + 4 {
      guard index < text.count, let digit = Hexadecimal.value(of: text[index]) else {
        throw .codePoint
      }
      unit = unit << 4 | UInt32(digit)
    }
    offset += 4
    return unit
  }

  /// Completes a code point from its first UTF-16 code unit, reading the low surrogate if needed.
  /// - Returns: an unpaired surrogate unchanged, if the mode allows it.
  private mutating func takeSurrogatePair(_ first: UInt32, _ mode: StringMode) throws(ScanError)
    -> UInt32
  {
    guard (0xD800..<0xE000).contains(first) else { return first }
    let isHigh = first < 0xDC00
    let mark = offset
    if isHigh, skip(word: "\\u") {
      let second = try takeCodeUnit()
      if (0xDC00..<0xE000).contains(second) {
        return 0x10000 + (first - 0xD800) << 10 + (second - 0xDC00)
      }
      if mode == .strict { throw .surrogate(isSecondHigh: (0xD800..<0xDC00).contains(second)) }
      offset = mark
    }
    if mode == .strict { throw .surrogate(isSecondHigh: false) }
    return first
  }

  // MARK: - Numbers

  /// Consumes a number and returns its byte range.
  public mutating func takeNumber() throws(ScanError) -> Range<Int> {
    let start = offset
    if at(UInt8(ascii: "-")) { offset += 1 }
    let first = offset
    if skipDigits() == 0 || text[first] == UInt8(ascii: "0") && offset > first + 1 {
      let isZero = offset > first
      offset = start
      throw isZero ? .leadingZero : .noNumber
    }
    if at(UInt8(ascii: ".")) {
      offset += 1
      if skipDigits() == 0 { throw .fraction }
    }
    if at(UInt8(ascii: "e")) || at(UInt8(ascii: "E")) {
      offset += 1
      if at(UInt8(ascii: "+")) || at(UInt8(ascii: "-")) { offset += 1 }
      if skipDigits() == 0 { throw .exponent }
    }
    return start..<offset
  }

  private func at(_ byte: UInt8) -> Bool { offset < text.count && text[offset] == byte }

  private mutating func skipDigits() -> Int {
    let start = offset
    while offset < text.count, ASCII.isDigit(text[offset]) { offset += 1 }
    return offset - start
  }
}
