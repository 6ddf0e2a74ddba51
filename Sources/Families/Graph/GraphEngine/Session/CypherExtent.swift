import EngineAPI

/// Finds the end of a statement: the first `;` outside strings, quoted names and comments. As in
/// cypher-shell, a command that starts with a colon ends at the end of its line.
enum CypherExtent {
  static func find(in text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    var index = 0
    var isBlank = true
    while index < text.count {
      let byte = text[index]
      if ASCII.isSpace(byte) {
        index += 1
      } else if isBlank, byte == UInt8(ascii: ":") {
        // `:auto` is a statement prefix, not a command, and has no effect in Loupe.
        if isAt(":param", text, index) { return parameterCommand(in: text, from: index, isAtEnd) }
        guard isAt(":auto", text, index), ASCII.isSpace(text[index + 5]) else {
          return .line(of: text, isAtEnd)
        }
        (index, isBlank) = (index + 5, false)
      } else if let end = commentEnd(text, index) {
        index = end
      } else if byte == UInt8(ascii: ";") {
        index += 1
        if !isBlank { return .statement(byteCount: index) }
      } else {
        isBlank = false
        index = skipQuoted(text, index)
      }
    }
    if isBlank { return .blank }
    return isAtEnd ? .statement(byteCount: text.count) : .incomplete
  }

  /// `:param` ends at the first line break with no bracket or quote open.
  private static func parameterCommand(in text: Span<UInt8>, from start: Int, _ isAtEnd: Bool)
    -> StatementExtent
  {
    var (index, depth) = (start, 0)
    while index < text.count {
      if text[index] == 0x0A, depth <= 0 { return .statement(byteCount: index + 1) }
      if "{[(".utf8.contains(text[index]) { depth += 1 }
      if "}])".utf8.contains(text[index]) { depth -= 1 }
      index = commentEnd(text, index) ?? skipQuoted(text, index)
    }
    return isAtEnd ? .statement(byteCount: text.count) : .incomplete
  }

  /// Whether `word` occurs at `start` and is followed by at least one more byte.
  private static func isAt(_ word: StaticString, _ text: Span<UInt8>, _ start: Int) -> Bool {
    guard start + word.utf8CodeUnitCount < text.count else { return false }
    for offset in 1..<word.utf8CodeUnitCount
    where text[start + offset] | 0x20 != word.utf8Start[offset] { return false }
    return true
  }

  private static func commentEnd(_ text: Span<UInt8>, _ start: Int) -> Int? {
    guard text[start] == UInt8(ascii: "/"), start + 1 < text.count else { return nil }
    var index = start + 2
    if text[start + 1] == UInt8(ascii: "/") {
      while index < text.count, text[index] != 0x0A { index += 1 }
      return index
    }
    guard text[start + 1] == UInt8(ascii: "*") else { return nil }
    while index + 1 < text.count {
      if text[index] == UInt8(ascii: "*"), text[index + 1] == UInt8(ascii: "/") { return index + 2 }
      index += 1
    }
    return text.count
  }

  private static func skipQuoted(_ text: Span<UInt8>, _ start: Int) -> Int {
    let quote = text[start]
    guard quote == UInt8(ascii: "'") || quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "`")
    else {
      return start + 1
    }
    var index = start + 1
    while index < text.count, text[index] != quote {
      index += text[index] == UInt8(ascii: "\\") && quote != UInt8(ascii: "`") ? 2 : 1
    }
    return min(index + 1, text.count)
  }
}
