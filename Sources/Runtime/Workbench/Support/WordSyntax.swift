import EngineAPI

/// The quotes and comments of a language whose statements are words or JSON rather than tokens.
package struct WordSyntax: Sendable {
  /// A string or a comment.
  package struct Enclosure: Sendable {
    let opening: [UInt8]
    let closing: [UInt8]
    let escapedBytes: [UInt8]

    /// - Parameter escaping: the characters that a backslash escapes inside it.
    package init(_ opening: String, _ closing: String, escaping: String = "") {
      (self.opening, self.closing) = (Array(opening.utf8), Array(closing.utf8))
      escapedBytes = Array(escaping.utf8)
    }

    package static let singleQuotes: Enclosure = Enclosure("'", "'")
    package static let doubleQuotes: Enclosure = Enclosure("\"", "\"", escaping: "\\\"")

    fileprivate func end(in text: ArraySlice<UInt8>, from start: Int) -> Int {
      var offset = start + opening.count
      while offset < text.endIndex, !text[offset...].starts(with: closing) {
        let isEscape =
          text[offset] == UInt8(ascii: "\\") && offset + 1 < text.endIndex
          && escapedBytes.contains(text[offset + 1])
        offset += isEscape ? 2 : 1
      }
      return min(offset + closing.count, text.endIndex)
    }
  }

  /// A rule for the text outside strings and comments.
  package enum Rule: Sendable {
    /// A bracket at the start of a word, or after `=`, begins JSON.
    case embedsJSON
    /// A backslash escapes the next character.
    case hasEscapes
    /// The lines after the command are data.
    case endsWithLine
  }

  private let quoting: VariableSite.Quoting
  private let enclosures: [Enclosure]
  private let rules: [Rule]

  package init(
    _ quoting: VariableSite.Quoting, enclosures: [Enclosure] = [.singleQuotes, .doubleQuotes],
    rules: [Rule] = []
  ) {
    (self.quoting, self.enclosures, self.rules) = (quoting, enclosures, rules)
  }

  package func sites(in text: ArraySlice<UInt8>) -> [VariableSite] {
    var sites: [VariableSite] = []
    var (offset, depth) = (text.startIndex, 0)
    var followsString = false
    while offset < text.endIndex {
      if let enclosure = enclosures.first(where: { text[offset...].starts(with: $0.opening) }) {
        followsString = text[offset] == UInt8(ascii: "\"")
        offset = enclosure.end(in: text, from: offset)
        continue
      }
      let byte = text[offset]
      switch Unicode.Scalar(byte) {
      case ":" where depth > 0 && followsString: break
      case ":" where text[offset...].starts(with: "::".utf8): offset += 1
      case ":": sites.append(VariableSite(offset, depth > 0 ? .json : quoting))
      case "\\" where rules.contains(.hasEscapes):
        offset += text[offset...].starts(with: "\\\r\n".utf8) ? 2 : 1
      case "\n" where depth == 0 && rules.contains(.endsWithLine): return sites
      case "{", "[":
        let before = text[..<offset].last ?? 0x20
        let beginsValue = ASCII.isSpace(before) || before == UInt8(ascii: "=")
        if depth > 0 || beginsValue && rules.contains(.embedsJSON) { depth += 1 }
      case "}", "]": depth = max(0, depth - 1)
      default: break
      }
      if !ASCII.isSpace(byte) { followsString = false }
      offset += 1
    }
    return sites
  }

  /// A statement without its leading whitespace and comments.
  package static func body(of text: [UInt8], comments: [Enclosure] = [Enclosure("#", "\n")])
    -> ArraySlice<UInt8>
  {
    var rest = text.drop(while: ASCII.isSpace)
    while let comment = comments.first(where: { rest.starts(with: $0.opening) }) {
      rest = rest[comment.end(in: rest, from: rest.startIndex)...].drop(while: ASCII.isSpace)
    }
    return rest
  }
}
