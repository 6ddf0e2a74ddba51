/// Implements `standard_conforming_strings = off`, under which `'a\tb'` means `E'a\tb'`.
///
/// A client's text is rewritten before it is parsed, so cached plans and stored definitions mean
/// the same under both values of the setting.
///
/// **Differs** from PostgreSQL: literals inside a function's body are always standard.
struct LegacyStrings {
  private static let quote = UInt8(ascii: "'")
  private static let backslash = UInt8(ascii: "\\")
  private static let dollar = UInt8(ascii: "$")

  private let text: [UInt8]
  /// The literals without a prefix that contain a backslash, from their opening quote.
  private var literals: [Range<Int>] = []

  init(_ span: Span<UInt8>) {
    text = span.withUnsafeBufferPointer { Array($0) }
    var offset = 0
    while offset < text.count { offset = skipToken(at: offset) }
  }

  /// The text with those literals as escape strings.
  var rewritten: [UInt8] {
    var result: [UInt8] = []
    var copied = 0
    for start in literals.map(\.lowerBound) {
      result += text[copied..<start]
      if start > 0, Self.isWordByte(text[start - 1]) { result.append(UInt8(ascii: " ")) }
      result.append(UInt8(ascii: "E"))
      copied = start
    }
    return result + text[copied...]
  }

  /// A text of the same length without their escapes, for finding the ends of statements.
  var masked: [UInt8] {
    var result = text
    for literal in literals {
      for offset in literal.dropLast() where result[offset] == Self.backslash {
        (result[offset], result[offset + 1]) = (UInt8(ascii: "_"), UInt8(ascii: "_"))
      }
    }
    return result
  }

  /// - Returns: the offset after the token.
  private mutating func skipToken(at start: Int) -> Int {
    let rest = text[start...]
    if text[start] == Self.quote {
      let end = endOfLiteral(at: start)
      if text[start..<end].contains(Self.backslash) { literals.append(start..<end) }
      return end
    }
    if text[start] == UInt8(ascii: "\"") { return offset(after: [text[start]], from: start + 1) }
    if rest.starts(with: "--".utf8) { return offset(after: [0x0A], from: start) }
    if rest.starts(with: "/*".utf8) { return endOfComment(at: start) }
    if text[start] == Self.dollar {
      let tag = rest.dropFirst().prefix { Self.isWordByte($0) && $0 != Self.dollar }
      let end = start + 1 + tag.count
      guard end < text.count, text[end] == Self.dollar else { return end }
      return offset(after: text[start...end], from: end + 1)
    }
    let end = start + max(1, rest.prefix(while: Self.isWordByte).count)
    let isEscapePrefix = end == start + 1 && text[start] | 0x20 == UInt8(ascii: "e")
    return isEscapePrefix && text[end...].first == Self.quote ? endOfLiteral(at: end) : end
  }

  private func endOfLiteral(at start: Int) -> Int {
    var offset = start + 1
    while offset < text.count {
      let isDoubled = text[offset...].starts(with: [Self.quote, Self.quote])
      if text[offset] == Self.quote, !isDoubled { return offset + 1 }
      offset += isDoubled || text[offset] == Self.backslash ? 2 : 1
    }
    return text.count
  }

  private func endOfComment(at start: Int) -> Int {
    var (offset, depth) = (start + 2, 1)
    while offset < text.count, depth > 0 {
      let rest = text[offset...]
      let change = rest.starts(with: "/*".utf8) ? 1 : rest.starts(with: "*/".utf8) ? -1 : 0
      depth += change
      offset += change == 0 ? 1 : 2
    }
    return offset
  }

  private func offset(after mark: ArraySlice<UInt8>, from start: Int) -> Int {
    (start..<text.count).first { text[$0...].starts(with: mark) }.map { $0 + mark.count }
      ?? text.count
  }

  private static func isWordByte(_ byte: UInt8) -> Bool {
    byte >= 0x80 || (0x61...0x7A).contains(byte | 0x20) || (0x30...0x39).contains(byte)
      || byte == UInt8(ascii: "_") || byte == dollar
  }
}
