/// The text that every match of a pattern starts with. In byte order, the matches form one range.
///
///     LIKE 'abc%'    ~ '^abc'    ^@ 'abc'      →      >= 'abc' AND < 'abd'
///
/// **Source:** PostgreSQL 15, `like_support.c`.
struct PatternPrefix: Sendable {
  enum Syntax: Sendable {
    case like, caselessLike, regularExpression, literal

    /// - Parameter name: an operator or a function.
    init?(_ name: String) {
      switch name {
      case "~~": self = .like
      case "~~*": self = .caselessLike
      case "~": self = .regularExpression
      case "^@", "starts_with": self = .literal
      default: return nil
      }
    }
  }

  /// Empty if a match can start with anything.
  private(set) var text: [UInt8] = []
  /// Whether the prefix itself is the only match.
  private(set) var isExact = false

  /// - Parameter isPadded: whether the matched values are `char(n)`, whose trailing spaces an index
  ///   ignores.
  init(_ pattern: [UInt8], _ syntax: Syntax, isPadded: Bool = false) {
    switch syntax {
    case .like, .caselessLike: readLike(pattern, stopsAtLetter: syntax == .caselessLike)
    case .regularExpression: readRegularExpression(pattern)
    case .literal: text = pattern
    }
    guard isPadded else { return }
    isExact = false
    while let last = text.last, last <= UInt8(ascii: " ") { text.removeLast() }
  }

  /// The lowest text above all matches; nil if there is none.
  var upperBound: [UInt8]? {
    if isExact { return text + [0] }
    var scalars = UTF8Text.scalars(text)
    while let last = scalars.popLast() {
      // The surrogates after U+D7FF are not characters.
      if let next = Unicode.Scalar(last.value == 0xD7FF ? 0xE000 : last.value + 1) {
        return UTF8Text.bytes(scalars + [next])
      }
    }
    return nil
  }

  private mutating func readLike(_ pattern: [UInt8], stopsAtLetter: Bool) {
    var rest = pattern[...]
    while var byte = rest.popFirst() {
      if byte == UInt8(ascii: "%") || byte == UInt8(ascii: "_") { return }
      if byte == UInt8(ascii: "\\") {
        // The pattern is invalid, which only a scan of all rows reports reliably.
        guard let escaped = rest.popFirst() else { return text.removeAll() }
        byte = escaped
      }
      if stopsAtLetter, byte >= 0x80 || Self.isLetter(byte) { return }
      text.append(byte)
    }
    isExact = true
  }

  /// Reads the literal characters after `^`. One group around the whole pattern is skipped, because
  /// SIMILAR TO and psql write one.
  private mutating func readRegularExpression(_ pattern: [UInt8]) {
    guard pattern.first == UInt8(ascii: "^"), !pattern.contains(UInt8(ascii: "|")) else { return }
    var rest = pattern.dropFirst()
    if rest.first == UInt8(ascii: "("), rest.suffix(2).elementsEqual(")$".utf8) {
      rest = rest.dropFirst(rest.starts(with: "(?:".utf8) ? 3 : 1).dropLast(2)
      if rest.contains(where: "()".utf8.contains) { return }
    }
    while let byte = rest.first {
      if byte == UInt8(ascii: "\\") {
        guard let escaped = rest.dropFirst().first, escaped < 0x80, !Self.isLetter(escaped),
          !(0x30...0x39).contains(escaped)
        else { return }
        text.append(escaped)
        rest = rest.dropFirst(2)
      } else if "*?{".utf8.contains(byte) || rest.starts(with: "(?#".utf8) {
        // The character before a quantifier may be absent, and a comment may hide a quantifier.
        while let last = text.popLast(), last & 0xC0 == 0x80 {}
        return
      } else if ".[]()+^$}".utf8.contains(byte) {
        return
      } else {
        text.append(byte)
        rest = rest.dropFirst()
      }
    }
  }

  private static func isLetter(_ byte: UInt8) -> Bool { (0x61...0x7A).contains(byte | 0x20) }
}
