/// Converts client requests to script lines that replay them.
///
/// Binary requests (doc, cypher, stream, and cql with bound values) cannot be converted.
enum ClientRecording {
  /// Converts a statement to a script line.
  /// - Returns: nil if the statement is binary.
  static func line(of statement: [UInt8]) -> String? {
    if statement.first == UInt8(ascii: "*"), let words = protocolWords(statement) {
      return line(of: words)
    }
    guard !statement.contains(0), let text = String(validating: statement, as: UTF8.self) else {
      return nil
    }
    return text.split(whereSeparator: \.isNewline).joined(separator: "\n")
  }

  /// Joins words into a line, quoting them where the kv and queue parsers require it.
  static func line(of words: [[UInt8]]) -> String? {
    var parts: [String] = []
    for word in words {
      guard !word.contains(0), let text = String(validating: word, as: UTF8.self) else {
        return nil
      }
      let isPlain =
        !text.isEmpty
        && text.utf8.allSatisfy {
          $0 > 0x20 && $0 != UInt8(ascii: "\"") && $0 != 0x27 && $0 != 0x5C
        }
      parts.append(isPlain ? text : quoted(text))
    }
    return parts.joined(separator: " ")
  }

  private static func quoted(_ text: String) -> String {
    var quoted = "\""
    for character in text.unicodeScalars {
      switch character {
      case "\"", "\\": quoted += "\\\(character)"
      case "\n": quoted += "\\n"
      case "\r": quoted += "\\r"
      case "\t": quoted += "\\t"
      default: quoted.unicodeScalars.append(character)
      }
    }
    return quoted + "\""
  }

  /// Splits a RESP command such as `*2\r\n$3\r\nGET\r\n$1\r\nk\r\n` into words.
  private static func protocolWords(_ statement: [UInt8]) -> [[UInt8]]? {
    var words: [[UInt8]] = []
    var index = 0
    func number() -> Int? {
      guard let end = statement[index...].firstIndex(of: 0x0A) else { return nil }
      let digits = statement[(index + 1)..<end].filter { $0 != 0x0D }
      index = end + 1
      return Int(String(decoding: digits, as: UTF8.self))
    }
    guard let count = number() else { return nil }
    for _ in 0..<count {
      guard let size = number(), size >= 0, index + size <= statement.count else { return nil }
      words.append(Array(statement[index..<index + size]))
      index += size + 2
    }
    return words
  }
}
