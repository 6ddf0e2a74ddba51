import EngineAPI

/// A server's address as keywords and values: `host=db dbname=shop password='it\'s'`.
///
/// Errors never quote the text, because any part of it may be a password.
///
/// **Source:** PostgreSQL manual, "Keyword/Value Connection Strings".
package enum KeywordAddress {
  /// Whether a text begins with a keyword and `=`.
  package static func isOne(_ text: String) -> Bool {
    let keyword = text.utf8.drop(while: ASCII.isSpace).prefix(while: ASCII.isWord)
    return !keyword.isEmpty
      && text.utf8[keyword.endIndex...].first { !ASCII.isSpace($0) } == UInt8(ascii: "=")
  }

  /// If a keyword is repeated, its last value counts. An empty value counts as none.
  package static func options(in text: String) throws(EngineError) -> [String: String] {
    var options: [String: String] = [:]
    var rest = Array(text.utf8).drop(while: ASCII.isSpace)
    while !rest.isEmpty {
      let keyword = rest.prefix(while: ASCII.isWord)
      rest = rest[keyword.endIndex...].drop(while: ASCII.isSpace)
      guard !keyword.isEmpty, rest.popFirst() == UInt8(ascii: "=") else {
        throw .usage(
          "a word of the connection string has no `=`",
          hint: "Write KEYWORD=VALUE, with single quotes around a value that has spaces.")
      }
      rest = rest.drop(while: ASCII.isSpace)
      let value = try takeValue(from: &rest)
      options[String(decoding: keyword, as: UTF8.self).lowercased()] = value.isEmpty ? nil : value
      rest = rest.drop(while: ASCII.isSpace)
    }
    return options
  }

  private static func takeValue(from rest: inout ArraySlice<UInt8>) throws(EngineError) -> String {
    let isQuoted = rest.first == UInt8(ascii: "'")
    if isQuoted { rest.removeFirst() }
    var value: [UInt8] = []
    while let byte = rest.popFirst() {
      if isQuoted ? byte == UInt8(ascii: "'") : ASCII.isSpace(byte) {
        return String(decoding: value, as: UTF8.self)
      }
      value.append(byte == UInt8(ascii: "\\") ? rest.popFirst() ?? byte : byte)
      // Protocols use a zero byte to end a field.
      guard value.last != 0 else { throw .usage("an address cannot contain a zero byte") }
    }
    guard !isQuoted else { throw .usage("the connection string has an unclosed quote") }
    return String(decoding: value, as: UTF8.self)
  }
}
