import EngineAPI

/// A parsed expression, with its source range for error messages.
struct ESQLNode {
  enum Kind {
    case literal(ESQLValue, ESQLType)
    case column(String)
    /// A function call. An operator is a function named by its symbol.
    case call(String, [ESQLNode])
    /// The `*` in `COUNT(*)`.
    case all
  }

  let kind: Kind
  let range: Range<Int>
  /// The nesting depth of calls.
  let depth: Int

  init(kind: Kind, range: Range<Int>) {
    (self.kind, self.range) = (kind, range)
    if case .call(_, let arguments) = kind {
      depth = 1 + (arguments.map(\.depth).max() ?? 0)
    } else {
      depth = 0
    }
  }
}

/// Splits a query into identifiers, literals and symbols.
struct ESQLLexer {
  enum Kind: Equatable {
    case name(String), text(String), integer(String), decimal(String), symbol(String)
    /// A query parameter: `?`, `?1` or `?name`.
    case parameter(String)
    case end
  }

  struct Token {
    var kind: Kind
    var range: Range<Int>
    /// Whether the token is a quoted identifier, and therefore not a keyword.
    var isQuoted = false
  }

  let text: [Unicode.Scalar]
  /// Whether to use SQL syntax: `'…'` strings, `"…"` identifiers, and `=` for comparison.
  let isSQL: Bool
  var cursor = 0

  init(_ source: String, isSQL: Bool = false) {
    text = Array(source.unicodeScalars)
    self.isSQL = isSQL
  }

  private static let symbols = ["==", "!=", "<=", ">=", "::", "=~"]

  /// Formats an offset as `line 1:8`, the prefix of error messages.
  func position(of offset: Int) -> String {
    let before = text[..<min(offset, text.count)]
    let line = before.count { $0 == "\n" } + 1
    let column = before.reversed().prefix { $0 != "\n" }.count + 1
    return "line \(line):\(column)"
  }

  func string(_ range: Range<Int>) -> String { String(String.UnicodeScalarView(text[range])) }

  func syntaxError(_ reason: String, at offset: Int) -> SearchError {
    .parsing("\(position(of: offset)): \(reason)")
  }

  mutating func skipBlanks() { ScriptScanner.skipBlanks(in: text, at: &cursor) }

  private static func isNamePart(_ scalar: Unicode.Scalar) -> Bool {
    scalar.properties.isAlphabetic || isDigit(scalar) || scalar == "_" || scalar == "@"
  }

  private static func isDigit(_ scalar: Unicode.Scalar) -> Bool { ("0"..."9").contains(scalar) }

  mutating func next() throws(SearchError) -> Token {
    skipBlanks()
    let start = cursor
    guard start < text.count else { return Token(kind: .end, range: start..<start) }
    let first = text[start]
    if isSQL, first == "'" || first == "\"" {
      let text = try quotedSQL(first)
      return Token(
        kind: first == "'" ? .text(text) : .name(text), range: start..<cursor,
        isQuoted: first == "\"")
    }
    if first == "\"" { return Token(kind: .text(try quoted()), range: start..<cursor) }
    if Self.isDigit(first) { return Token(kind: number(), range: start..<cursor) }
    if first == "?" {
      cursor += 1
      while cursor < text.count, Self.isNamePart(text[cursor]) { cursor += 1 }
      return Token(kind: .parameter(string((start + 1)..<cursor)), range: start..<cursor)
    }
    if first == "`" || Self.isNamePart(first) {
      let (name, isQuoted) = try name()
      return Token(kind: .name(name), range: start..<cursor, isQuoted: isQuoted)
    }
    let sign =
      Self.symbols.first { text[start...].starts(with: $0.unicodeScalars) } ?? String(first)
    cursor += sign.unicodeScalars.count
    if isSQL, sign == "=" { return Token(kind: .symbol("=="), range: start..<cursor) }
    if isSQL, sign == "<", cursor < text.count, text[cursor] == ">" {
      cursor += 1
      return Token(kind: .symbol("!="), range: start..<cursor)
    }
    return Token(kind: .symbol(sign), range: start..<cursor)
  }

  /// Reads a SQL quoted string or identifier, in which a doubled quote escapes itself.
  private mutating func quotedSQL(_ mark: Unicode.Scalar) throws(SearchError) -> String {
    let start = cursor
    var result = ""
    cursor += 1
    while cursor < text.count {
      if text[cursor] == mark {
        cursor += 1
        guard cursor < text.count, text[cursor] == mark else { return result }
      }
      result.unicodeScalars.append(text[cursor])
      cursor += 1
    }
    throw syntaxError("token recognition error at: '\(mark)'", at: start)
  }

  /// Reads a dotted name, whose parts may be enclosed in backticks.
  private mutating func name() throws(SearchError) -> (String, isQuoted: Bool) {
    var (name, isQuoted) = ("", false)
    while cursor < text.count {
      if text[cursor] == "`" {
        isQuoted = true
        let start = cursor
        cursor += 1
        while cursor < text.count, text[cursor] != "`" {
          name.unicodeScalars.append(text[cursor])
          cursor += 1
        }
        guard cursor < text.count else {
          throw syntaxError("token recognition error at: '`'", at: start)
        }
        cursor += 1
      } else {
        while cursor < text.count, Self.isNamePart(text[cursor]) {
          name.unicodeScalars.append(text[cursor])
          cursor += 1
        }
      }
      guard cursor + 1 < text.count, text[cursor] == ".",
        Self.isNamePart(text[cursor + 1]) || text[cursor + 1] == "`"
      else { break }
      name += "."
      cursor += 1
    }
    return (name, isQuoted)
  }

  private mutating func number() -> Kind {
    let start = cursor
    while cursor < text.count, Self.isDigit(text[cursor]) { cursor += 1 }
    var isDecimal = false
    if cursor + 1 < text.count, text[cursor] == ".", Self.isDigit(text[cursor + 1]) {
      isDecimal = true
      cursor += 1
      while cursor < text.count, Self.isDigit(text[cursor]) { cursor += 1 }
    }
    if cursor + 1 < text.count, text[cursor] == "e" || text[cursor] == "E",
      Self.isDigit(text[cursor + 1]) || text[cursor + 1] == "-"
    {
      isDecimal = true
      cursor += 2
      while cursor < text.count, Self.isDigit(text[cursor]) { cursor += 1 }
    }
    return isDecimal ? .decimal(string(start..<cursor)) : .integer(string(start..<cursor))
  }

  /// Reads a string: `"…"` with escapes, or `"""…"""` without.
  private mutating func quoted() throws(SearchError) -> String {
    let start = cursor
    let isLong = text[cursor...].starts(with: "\"\"\"".unicodeScalars)
    let mark = (isLong ? "\"\"\"" : "\"").unicodeScalars
    cursor += mark.count
    var result = ""
    while cursor < text.count, !text[cursor...].starts(with: mark) {
      if !isLong, text[cursor] == "\\", cursor + 1 < text.count {
        cursor += 1
        let escapes: [Unicode.Scalar: Unicode.Scalar] = ["n": "\n", "t": "\t", "r": "\r"]
        result.unicodeScalars.append(escapes[text[cursor]] ?? text[cursor])
      } else {
        result.unicodeScalars.append(text[cursor])
      }
      cursor += 1
    }
    guard cursor < text.count else {
      throw syntaxError("token recognition error at: '\"'", at: start)
    }
    cursor += mark.count
    return result
  }
}
