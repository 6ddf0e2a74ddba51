import EngineAPI

/// Shortens a long query to the parts that distinguish it: its table and its condition.
///
///     SELECT "t"."id", "t"."name", … FROM "t" WHERE "t"."id" = $1
///     SELECT … FROM "t" WHERE "id" = $1
enum StatementGist {
  private static let unchangedLengthMax: Int = 48
  private static let listLengthMax: Int = 20

  static func text(of statement: String) -> String {
    guard statement.utf8.count > unchangedLengthMax else { return statement }
    var words: [String] = words(of: statement)
    func index(of keyword: String) -> Int? { words.firstIndex { $0.uppercased() == keyword } }
    func omit(between first: String, and last: String) {
      guard let start = index(of: first), let end = index(of: last), start < end,
        words[start + 1..<end].joined().count > listLengthMax
      else { return }
      words.replaceSubrange(start + 1..<end, with: ["…"])
    }
    guard ["SELECT", "UPDATE", "DELETE", "WITH", "/*"].contains(words.first?.uppercased()) else {
      return statement
    }
    omit(between: "/*", and: "*/")
    omit(between: "WITH", and: "SELECT")
    omit(between: "SELECT", and: "FROM")
    omit(between: "SET", and: "WHERE")
    omit(between: "ON", and: "WHERE")
    if let keyword = index(of: "FROM") ?? index(of: "UPDATE"), keyword + 1 < words.count {
      let qualifier: String = words[keyword + 1] + "."
      words = words.map { $0.hasPrefix(qualifier) ? String($0.dropFirst(qualifier.count)) : $0 }
    }
    return words.joined(separator: " ")
  }

  /// Splits at the spaces outside of quotes and parentheses.
  private static func words(of statement: String) -> [String] {
    var (depth, quote): (Int, UInt8?) = (0, nil)
    return Array(statement.utf8).split { byte in
      if quote != nil {
        if byte == quote { quote = nil }
        return false
      }
      if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") { quote = byte }
      if byte == UInt8(ascii: "(") { depth += 1 }
      if byte == UInt8(ascii: ")") { depth -= 1 }
      return byte == UInt8(ascii: " ") && depth == 0
    }.map { String(decoding: $0, as: UTF8.self) }
  }
}
