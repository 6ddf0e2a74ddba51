import EngineAPI
import TextAnalysis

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
    let start = skipBlanks(text)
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
    let start = skipBlanks(text)
    let end = text.lastIndex { !ASCII.isSpace($0) } ?? start
    return start <= end && start < text.count ? Array(text[start...end]) : []
  }

  /// Returns the offset after leading whitespace and comment lines.
  private static func skipBlanks(_ text: [UInt8]) -> Int {
    var place = 0
    while place < text.count {
      if ASCII.isSpace(text[place]) {
        place += 1
      } else if text[place] == UInt8(ascii: "#")
        || text[place] == UInt8(ascii: "-") && place + 1 < text.count
          && text[place + 1] == UInt8(ascii: "-")
      {
        while place < text.count, text[place] != 0x0A { place += 1 }
      } else {
        break
      }
    }
    return place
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
    var place = start
    while place < text.count {
      switch text[place] {
      case 0x0A: return place + 1
      case UInt8(ascii: "\\"): place += text[(place + 1)...].starts(with: "\r\n".utf8) ? 2 : 1
      case UInt8(ascii: "'"), UInt8(ascii: "\""):
        let quote = text[place]
        place += 1
        while place < text.count, text[place] != quote {
          place += text[place] == UInt8(ascii: "\\") && quote == UInt8(ascii: "\"") ? 2 : 1
        }
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        if place == start || ASCII.isSpace(text[place - 1]) || text[place - 1] == 0x3D {
          guard let end = CommandLineSplitter.endOfJSON(in: text, from: place) else { return nil }
          place = end - 1
        }
      default: break
      }
      place += 1
    }
    return nil
  }

  private static func endOfQuery(_ text: [UInt8], from start: Int) -> Int? {
    var place = start
    while place < text.count {
      switch text[place] {
      case UInt8(ascii: ";"): return place + 1
      case UInt8(ascii: "'"), UInt8(ascii: "`"), UInt8(ascii: "\""):
        let quote = text[place]
        place += 1
        while place < text.count, text[place] != quote { place += 1 }
      case UInt8(ascii: "-") where place + 1 < text.count && text[place + 1] == text[place]:
        while place < text.count, text[place] != 0x0A { place += 1 }
      default: break
      }
      place += 1
    }
    return nil
  }

  /// Finds the end of a console producer's input, which has one message per line.
  private static func endOfMessages(_ text: [UInt8], from start: Int, isAtEnd: Bool) -> Int? {
    guard let first = endOfLine(text, from: start) else { return nil }
    let mark = KafkaCLILine.endMark(of: text[start..<first])
    var place = first
    while place < text.count {
      let end = text[place...].firstIndex(of: 0x0A) ?? text.count
      guard end < text.count || isAtEnd else { return nil }
      let line = text[place..<end].withoutCarriageReturn
      if let mark {
        if line.elementsEqual(mark) { return min(end + 1, text.count) }
      } else if line.isEmpty {
        return end + 1
      }
      place = end + 1
    }
    return nil
  }
}
