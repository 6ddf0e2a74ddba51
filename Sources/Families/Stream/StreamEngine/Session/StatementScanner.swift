import EngineAPI
import TextAnalysis

/// Whether a statement is in the query language, which has other quotes than a command.
package func isStreamQuery(_ statement: [UInt8]) -> Bool { StatementScanner.isQuery(statement) }

/// Finds the end of a statement in the input.
///
/// | starts with | ends at |
/// | --- | --- |
/// | a command | the end of the line, unless a quote, a bracket or a backslash continues it |
/// | `SELECT`, `CREATE`, `INSERT`, `DROP` | `;` |
/// | `SHOW`, `DESCRIBE` … | `;` or the end of the line |
/// | a console producer | an empty line or the `<<EOF` delimiter, after its messages |
enum StatementScanner {
  private static let longQueryWords: Set<String> = ["create", "select", "insert", "drop"]
  private static let shortQueryWords: Set<String> = [
    "terminate", "show", "list", "describe", "print", "explain",
  ]

  static func extent(of text: [UInt8], isAtEnd: Bool) -> StatementExtent {
    let start = skipWhitespace(text)
    guard start < text.count else {
      return text.isEmpty || isAtEnd || text.last == 0x0A ? .blank : .incomplete
    }
    let rest = Array(text[start...])
    let word = firstWord(rest) ?? ""
    let end: Int? =
      if longQueryWords.contains(word) {
        endOfQuery(text, from: start)
      } else if isShortQuery(rest, word) {
        min(endOfQuery(text, from: start) ?? .max, endOfLine(text, from: start) ?? .max)
      } else if KafkaCLILine.readsMessages(text[start...]) {
        endOfMessages(text, from: start, isAtEnd: isAtEnd)
      } else {
        endOfLine(text, from: start)
      }
    if let end, end <= text.count { return .statement(byteCount: end) }
    return isAtEnd ? .statement(byteCount: text.count) : .incomplete
  }

  /// Returns the statement without leading whitespace and comments, or trailing whitespace.
  static func body(of text: [UInt8]) -> [UInt8] {
    let start = skipWhitespace(text)
    let end = text.lastIndex { !ASCII.isSpace($0) } ?? start
    return start <= end && start < text.count ? Array(text[start...end]) : []
  }

  /// Returns the offset after leading whitespace and comment lines.
  private static func skipWhitespace(_ text: [UInt8]) -> Int {
    var offset = 0
    while offset < text.count {
      if ASCII.isSpace(text[offset]) {
        offset += 1
      } else if text[offset] == UInt8(ascii: "#")
        || text[offset] == UInt8(ascii: "-") && offset + 1 < text.count
          && text[offset + 1] == UInt8(ascii: "-")
      {
        while offset < text.count, text[offset] != 0x0A { offset += 1 }
      } else {
        break
      }
    }
    return offset
  }

  /// Whether a statement belongs to the query language.
  static func isQuery(_ text: [UInt8]) -> Bool {
    guard let word = firstWord(text) else { return false }
    return longQueryWords.contains(word) || isShortQuery(text, word)
  }

  private static func isShortQuery(_ text: [UInt8], _ word: String) -> Bool {
    if shortQueryWords.contains(word) { return true }
    // `set acks=1` is a command, `SET 'acks'='1';` a query.
    guard word == "set" || word == "unset" else { return false }
    return text.dropFirst(word.utf8.count).first { !ASCII.isSpace($0) } == UInt8(ascii: "'")
  }

  /// Returns the first word in lowercase; nil if it is too long or is not followed by whitespace.
  private static func firstWord(_ text: [UInt8]) -> String? {
    let letters = text.prefix(12).prefix { ASCII.isLetter($0) }
    guard letters.count < text.count, ASCII.isSpace(text[letters.count]) else { return nil }
    return String(decoding: letters.map(ASCII.lowercased), as: UTF8.self)
  }

  private static func endOfLine(_ text: [UInt8], from start: Int) -> Int? {
    var offset = start
    while offset < text.count {
      switch text[offset] {
      case 0x0A: return offset + 1
      case UInt8(ascii: "\\"): offset += text[(offset + 1)...].starts(with: "\r\n".utf8) ? 2 : 1
      case UInt8(ascii: "'"), UInt8(ascii: "\""):
        let quote = text[offset]
        offset += 1
        while offset < text.count, text[offset] != quote {
          offset += text[offset] == UInt8(ascii: "\\") && quote == UInt8(ascii: "\"") ? 2 : 1
        }
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        if offset == start || ASCII.isSpace(text[offset - 1]) || text[offset - 1] == 0x3D {
          guard let end = CommandLineSplitter.endOfJSON(in: text, from: offset) else { return nil }
          offset = end - 1
        }
      default: break
      }
      offset += 1
    }
    return nil
  }

  private static func endOfQuery(_ text: [UInt8], from start: Int) -> Int? {
    var offset = start
    while offset < text.count {
      switch text[offset] {
      case UInt8(ascii: ";"): return offset + 1
      case UInt8(ascii: "'"), UInt8(ascii: "`"), UInt8(ascii: "\""):
        let quote = text[offset]
        offset += 1
        while offset < text.count, text[offset] != quote { offset += 1 }
      case UInt8(ascii: "-") where offset + 1 < text.count && text[offset + 1] == text[offset]:
        while offset < text.count, text[offset] != 0x0A { offset += 1 }
      default: break
      }
      offset += 1
    }
    return nil
  }

  /// Finds the end of a console producer's input, which has one message per line.
  private static func endOfMessages(_ text: [UInt8], from start: Int, isAtEnd: Bool) -> Int? {
    guard let first = endOfLine(text, from: start) else { return nil }
    let mark = KafkaCLILine.heredocDelimiter(of: text[start..<first])
    var offset = first
    while offset < text.count {
      let end = text[offset...].firstIndex(of: 0x0A) ?? text.count
      guard end < text.count || isAtEnd else { return nil }
      let line = text[offset..<end].withoutCarriageReturn
      if let mark {
        if line.elementsEqual(mark) { return min(end + 1, text.count) }
      } else if line.isEmpty {
        return end + 1
      }
      offset = end + 1
    }
    return nil
  }
}
