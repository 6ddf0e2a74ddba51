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
    case name(String), text(String), integer(String), decimal(String), sign(String)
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
  var place = 0

  init(_ source: String, isSQL: Bool = false) {
    text = Array(source.unicodeScalars)
    self.isSQL = isSQL
  }

  private static let signs = ["==", "!=", "<=", ">=", "::", "=~"]

  /// Formats an offset as `line 1:8`, the prefix of error messages.
  func position(of offset: Int) -> String {
    let before = text[..<min(offset, text.count)]
    let line = before.count { $0 == "\n" } + 1
    let column = before.reversed().prefix { $0 != "\n" }.count + 1
    return "line \(line):\(column)"
  }

  func string(_ range: Range<Int>) -> String { String(String.UnicodeScalarView(text[range])) }

  func fault(_ reason: String, at offset: Int) -> SearchFault {
    .parsing("\(position(of: offset)): \(reason)")
  }

  mutating func skipBlanks() { ScriptScanner.skipBlanks(in: text, at: &place) }

  private static func isNamePart(_ scalar: Unicode.Scalar) -> Bool {
    scalar.properties.isAlphabetic || isDigit(scalar) || scalar == "_" || scalar == "@"
  }

  private static func isDigit(_ scalar: Unicode.Scalar) -> Bool { ("0"..."9").contains(scalar) }

  mutating func next() throws(SearchFault) -> Token {
    skipBlanks()
    let start = place
    guard start < text.count else { return Token(kind: .end, range: start..<start) }
    let first = text[start]
    if isSQL, first == "'" || first == "\"" {
      let text = try quotedSQL(first)
      return Token(
        kind: first == "'" ? .text(text) : .name(text), range: start..<place,
        isQuoted: first == "\"")
    }
    if first == "\"" { return Token(kind: .text(try quoted()), range: start..<place) }
    if Self.isDigit(first) { return Token(kind: number(), range: start..<place) }
    if first == "?" {
      place += 1
      while place < text.count, Self.isNamePart(text[place]) { place += 1 }
      return Token(kind: .parameter(string((start + 1)..<place)), range: start..<place)
    }
    if first == "`" || Self.isNamePart(first) {
      let (name, isQuoted) = try name()
      return Token(kind: .name(name), range: start..<place, isQuoted: isQuoted)
    }
    let sign = Self.signs.first { text[start...].starts(with: $0.unicodeScalars) } ?? String(first)
    place += sign.unicodeScalars.count
    if isSQL, sign == "=" { return Token(kind: .sign("=="), range: start..<place) }
    if isSQL, sign == "<", place < text.count, text[place] == ">" {
      place += 1
      return Token(kind: .sign("!="), range: start..<place)
    }
    return Token(kind: .sign(sign), range: start..<place)
  }

  /// Reads a SQL quoted string or identifier, in which a doubled quote escapes itself.
  private mutating func quotedSQL(_ mark: Unicode.Scalar) throws(SearchFault) -> String {
    let start = place
    var result = ""
    place += 1
    while place < text.count {
      if text[place] == mark {
        place += 1
        guard place < text.count, text[place] == mark else { return result }
      }
      result.unicodeScalars.append(text[place])
      place += 1
    }
    throw fault("token recognition error at: '\(mark)'", at: start)
  }

  /// Reads a dotted name, whose parts may be enclosed in backticks.
  private mutating func name() throws(SearchFault) -> (String, isQuoted: Bool) {
    var (name, isQuoted) = ("", false)
    while place < text.count {
      if text[place] == "`" {
        isQuoted = true
        let start = place
        place += 1
        while place < text.count, text[place] != "`" {
          name.unicodeScalars.append(text[place])
          place += 1
        }
        guard place < text.count else { throw fault("token recognition error at: '`'", at: start) }
        place += 1
      } else {
        while place < text.count, Self.isNamePart(text[place]) {
          name.unicodeScalars.append(text[place])
          place += 1
        }
      }
      guard place + 1 < text.count, text[place] == ".",
        Self.isNamePart(text[place + 1]) || text[place + 1] == "`"
      else { break }
      name += "."
      place += 1
    }
    return (name, isQuoted)
  }

  private mutating func number() -> Kind {
    let start = place
    while place < text.count, Self.isDigit(text[place]) { place += 1 }
    var isDecimal = false
    if place + 1 < text.count, text[place] == ".", Self.isDigit(text[place + 1]) {
      isDecimal = true
      place += 1
      while place < text.count, Self.isDigit(text[place]) { place += 1 }
    }
    if place + 1 < text.count, text[place] == "e" || text[place] == "E",
      Self.isDigit(text[place + 1]) || text[place + 1] == "-"
    {
      isDecimal = true
      place += 2
      while place < text.count, Self.isDigit(text[place]) { place += 1 }
    }
    return isDecimal ? .decimal(string(start..<place)) : .integer(string(start..<place))
  }

  /// Reads a string: `"…"` with escapes, or `"""…"""` without.
  private mutating func quoted() throws(SearchFault) -> String {
    let start = place
    let isLong = text[place...].starts(with: "\"\"\"".unicodeScalars)
    let mark = (isLong ? "\"\"\"" : "\"").unicodeScalars
    place += mark.count
    var result = ""
    while place < text.count, !text[place...].starts(with: mark) {
      if !isLong, text[place] == "\\", place + 1 < text.count {
        place += 1
        let escapes: [Unicode.Scalar: Unicode.Scalar] = ["n": "\n", "t": "\t", "r": "\r"]
        result.unicodeScalars.append(escapes[text[place]] ?? text[place])
      } else {
        result.unicodeScalars.append(text[place])
      }
      place += 1
    }
    guard place < text.count else { throw fault("token recognition error at: '\"'", at: start) }
    place += mark.count
    return result
  }
}
