import Core

/// A Java date-time pattern such as `yyyy-MM-dd'T'HH:mm:ss[.SSS]XXX`, which formats and parses.
///
/// **Source:** Java SE 17, `java.time.format.DateTimeFormatter`, "Patterns for Formatting and
/// Parsing". **Differs:** names are English, weeks are ISO weeks, a year after 9999 has no plus
/// sign, and `G` and `w` cannot be parsed. There are no quarters and no padding. `e` is always
/// a name.
public struct DatePattern: Equatable, Sendable {
  enum Part: Equatable, Sendable {
    /// `reserved` is the number of digits to leave for the adjacent fields, as in `Hmm`.
    case field(letter: Unicode.Scalar, count: Int, reserved: Int = 0)
    case literal(UInt8)
    /// A section in brackets, which a parsed text may omit.
    case optional([Part])
  }

  public let source: String
  let parts: [Part]

  /// - Parameter excluded: pattern letters to reject.
  /// - Returns: nil for an unknown letter or an unbalanced quote or bracket.
  public init?(_ source: String, excluding excluded: String = "") {
    var scanner = DateScanner(source)
    guard let parts = Self.parts(&scanner, excluded, depth: 0), scanner.isAtEnd else { return nil }
    (self.source, self.parts) = (source, parts)
  }

  private static func parts(_ scanner: inout DateScanner, _ excluded: String, depth: Int) -> [Part]?
  {
    var parts: [Part] = []
    while !scanner.isAtEnd, !scanner.isAt("]") {
      let byte = scanner.peek()
      if scanner.skip("[") {
        guard depth < 32, let inner = Self.parts(&scanner, excluded, depth: depth + 1),
          scanner.skip("]")
        else { return nil }
        parts.append(.optional(inner))
      } else if scanner.skip("'") {
        var text = scanner.read { $0 != byte }
        while scanner.skip(text: "''") { text += [byte] + scanner.read { $0 != byte } }
        guard scanner.skip("'") else { return nil }
        parts += (text.isEmpty ? [byte] : text).map(Part.literal)
      } else if ASCII.isLetter(byte) {
        let count = scanner.read { $0 == byte }.count
        guard count <= 9, "GyuYMLwdDEeaHhKkmsSnXxZzV".utf8.contains(byte),
          !excluded.utf8.contains(byte)
        else { return nil }
        parts.append(.field(letter: Unicode.Scalar(byte), count: count))
      } else {
        parts.append(.literal(byte))
        scanner.advance()
      }
    }
    reserveDigits(in: &parts)
    return parts
  }

  private static func reserveDigits(in parts: inout [Part]) {
    var reserved = 0
    for index in parts.indices.reversed() {
      guard case .field(let letter, let count, _) = parts[index],
        (count > 2 ? "yuYdDHhKkmsSn" : "yuYdDHhKkmsSnML").unicodeScalars.contains(letter)
      else {
        reserved = 0
        continue
      }
      parts[index] = .field(letter: letter, count: count, reserved: reserved)
      reserved += count
    }
  }

  /// A month's or a weekday's name, abbreviated unless the field has more than three letters.
  static func name(_ name: String, _ count: Int) -> String {
    count > 3 ? name : String(name.prefix(3))
  }
}
