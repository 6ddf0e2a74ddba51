/// A token of a text, as it passes through an analyzer.
struct AnalyzedToken: Equatable {
  /// The token's term, in UTF-8.
  var bytes: [UInt8]
  /// The token's byte offsets in the text.
  var start: Int
  var end: Int
  /// Synonyms share a position, and a removed token leaves a gap.
  var position: Int
  /// The number of positions that the token spans.
  var length = 1
  var type = "<ALPHANUM>"
  /// Whether the token is marked as a keyword, which stemmers leave unchanged.
  var isKeyword = false

  var text: String { String(decoding: bytes, as: UTF8.self) }

  /// A copy of the token that spans one position.
  var withUnitLength: AnalyzedToken {
    var token = self
    token.length = 1
    return token
  }

  /// A copy of the token with a different term.
  func with(_ bytes: [UInt8]) -> AnalyzedToken {
    var token = self
    token.bytes = bytes
    return token
  }
}

/// The tokens of a text between two stages of an analyzer.
struct TokenStream {
  /// The text before character filters, which the offsets refer to.
  let text: [UInt8]
  var tokens: [AnalyzedToken]
  /// The positions of the tokens that were removed from the end.
  var trailingGap = 0

  /// The position after the last token.
  var endPosition: Int { (tokens.last?.position ?? -1) + 1 + trailingGap }

  /// The distance of a token from the one before, which Lucene calls the position increment.
  func increment(at index: Int) -> Int {
    tokens[index].position - (index > 0 ? tokens[index - 1].position : -1)
  }

  /// Replaces the tokens but preserves the end position, so that removed tokens leave gaps.
  mutating func replaceTokens(with others: [AnalyzedToken]) {
    let end = endPosition
    tokens = others
    trailingGap = max(0, end - (others.last?.position ?? -1) - 1)
  }

  /// The offset of each character of a token's term in the text, and that of its end.
  /// - Returns: nil if a filter has changed the length of the term.
  func characterOffsets(of token: AnalyzedToken) -> [Int]? {
    guard token.start <= token.end, token.end <= text.count else { return nil }
    let offsets = text[token.start..<token.end].characterStarts + [token.end]
    return offsets.count == token.bytes.characterStarts.count + 1 ? offsets : nil
  }
}

/// Helpers for UTF-8 text. Lengths are in UTF-16 code units, to match Elasticsearch's limits.
extension RandomAccessCollection where Element == UInt8, Index == Int {
  var characterStarts: [Int] { indices.filter { self[$0] & 0xC0 != 0x80 } }

  var utf16Count: Int { reduce(0) { $0 + ($1 >= 0xF0 ? 2 : $1 & 0xC0 == 0x80 ? 0 : 1) } }

  var scalars: [Unicode.Scalar] { Array(String(decoding: self, as: UTF8.self).unicodeScalars) }

  /// The character at an offset, and the offset after it.
  func scalar(at offset: Int) -> (scalar: Unicode.Scalar, end: Int) {
    let first = self[offset]
    if first < 0x80 { return (Unicode.Scalar(first), offset + 1) }
    let length = first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : 2
    let end = Swift.min(offset + length, endIndex)
    var value = UInt32(first) & 0x7F >> UInt32(length)
    for index in offset + 1..<end { value = value << 6 | UInt32(self[index] & 0x3F) }
    return (Unicode.Scalar(value) ?? "\u{FFFD}", end)
  }

  /// The offset after at most `count` UTF-16 units, and at least one character.
  func offset(_ start: Int, advancedBy count: Int) -> Int {
    var (offset, left) = (start, count)
    while offset < endIndex {
      let (scalar, end) = scalar(at: offset)
      left -= UTF16.width(scalar)
      if left < 0, offset > start { break }
      offset = end
    }
    return offset
  }
}

extension Sequence<Unicode.Scalar> {
  var utf8Bytes: [UInt8] { Array(String(String.UnicodeScalarView(self)).utf8) }
}

/// Character classes as Java defines them.
extension Unicode.Scalar {
  var isJavaLetter: Bool {
    if value < 0x80 { return value | 0x20 >= 0x61 && value | 0x20 <= 0x7A }
    return switch properties.generalCategory {
    case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter: true
    default: false
    }
  }

  var isJavaDigit: Bool {
    value < 0x80 ? value &- 0x30 < 10 : properties.generalCategory == .decimalNumber
  }

  /// Non-breaking spaces are not whitespace.
  var isJavaWhitespace: Bool {
    switch value {
    case 0x09...0x0D, 0x1C...0x20, 0x1680, 0x2000...0x2006, 0x2008...0x200A, 0x2028, 0x2029, 0x205F,
      0x3000:
      true
    default: false
    }
  }
}
