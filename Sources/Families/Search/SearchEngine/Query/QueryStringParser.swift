/// Parses the syntax of `q=` and `query_string`: `title:fox AND (quick OR "brown dog"~2) -cat`.
///
/// **Source:** the syntax of Lucene's classic query parser. `AND` and `OR` have no precedence; they
/// only make their neighbors required or optional. Adjacent plain words are analyzed together, so
/// that multi-word synonyms and keywords with spaces match.
struct QueryStringParser {
  indirect enum Node {
    case words(String)
    case phrase(String, slop: Int?)
    case prefix(String)
    /// A wildcard pattern, with its escapes preserved.
    case wildcard(String)
    /// A fuzzy term. An empty `distance` selects the default.
    case fuzzy(String, distance: String)
    case regexp(String)
    case range(low: String?, high: String?, includesLow: Bool, includesHigh: Bool)
    case field(String, Node)
    case group([Clause])
    case boosted(Node, Float)
  }

  struct Clause {
    var node: Node
    var conjunction: Token?
    var modifier: Token?
    /// Whether the node is several adjacent words, each of which is a clause of the enclosing
    /// group.
    var isRun = false
  }

  enum Token: Equatable {
    case and, or, not, plus, open, close, colon
    /// A term, with its escapes preserved.
    case term(String)
    case pattern(String)
    /// `+`, `-` or `!` before a space.
    case bare(String)
    case quoted(String)
    case regexp(String)
    case tilde(String)
    case boost(Float)
    case range(low: String?, high: String?, includesLow: Bool, includesHigh: Bool)
  }

  private var tokens: ArraySlice<Token>
  private var depth = 0

  /// - Returns: nil for a syntax error.
  static func parse(_ text: String) -> Node? {
    guard let tokens = QueryStringLexer.tokens(of: text) else { return nil }
    var parser = QueryStringParser(tokens: tokens[...])
    let node = parser.group()
    return parser.tokens.isEmpty ? node : nil
  }

  private func peek(_ distance: Int = 0) -> Token? { tokens.dropFirst(distance).first }

  private mutating func take(_ wanted: Token...) -> Token? {
    wanted.contains { $0 == peek() } ? tokens.popFirst() : nil
  }

  private mutating func group() -> Node? {
    depth += 1
    defer { depth -= 1 }
    guard depth < 100 else { return nil }
    var clauses: [Clause] = []
    repeat {
      if plainWord(at: 0) != nil, plainWord(at: 1) != nil {
        var words: [String] = []
        while let word = plainWord(at: 0) {
          words.append(Self.unescaped(word))
          tokens.removeFirst()
        }
        clauses.append(Clause(node: .words(words.joined(separator: " ")), isRun: true))
        continue
      }
      let conjunction = clauses.isEmpty ? nil : take(.and, .or)
      let modifier = take(.plus, .not)
      guard let node = clause() else { return nil }
      clauses.append(Clause(node: node, conjunction: conjunction, modifier: modifier))
    } while peek() != nil && peek() != .close
    return .group(clauses)
  }

  /// The word at a lookahead distance, unless a following operator applies to it.
  private func plainWord(at distance: Int) -> String? {
    guard case .term(let word) = peek(distance) else { return nil }
    switch peek(distance + 1) {
    case .colon, .pattern("*"), .tilde, .boost, .and, .or: return nil
    default: return word
    }
  }

  private mutating func clause() -> Node? {
    switch (peek(), peek(1)) {
    case (.term(let name), .colon), (.pattern(let name), .colon):
      guard name == "*" || peek() == .term(name) else { return nil }
      tokens.removeFirst(2)
      return value().map { .field(Self.unescaped(name), $0) }
    default: return value()
    }
  }

  private mutating func value() -> Node? {
    guard let token = tokens.popFirst() else { return nil }
    var inner: Node?
    if token == .open {
      inner = group()
      guard inner != nil, take(.close) != nil else { return nil }
    }
    var (distance, boost): (String?, Float?)
    for _ in 0..<2 {
      if case .tilde(let text) = peek(), distance == nil, inner == nil {
        distance = text
      } else if case .boost(let factor) = peek(), boost == nil {
        boost = factor
      } else {
        break
      }
      tokens.removeFirst()
    }
    guard let node = inner ?? Self.leaf(token, distance) else { return nil }
    return boost.map { .boosted(node, $0) } ?? node
  }

  private static func leaf(_ token: Token, _ distance: String?) -> Node? {
    switch token {
    case .term(let text), .bare(let text):
      return distance.map { .fuzzy(unescaped(text), distance: $0) } ?? .words(unescaped(text))
    case .pattern(let text):
      let stem = String(text.dropLast())
      let isPrefix = text.hasSuffix("*") && QueryStringLexer.tokens(of: stem) == [.term(stem)]
      return isPrefix ? .prefix(unescaped(stem)) : .wildcard(text)
    case .quoted(let text):
      let slop = distance.flatMap(Double.init).map { Int(Int32(clamping: Int64(clampedTo: $0))) }
      return .phrase(unescaped(text), slop: slop.map { max(0, $0) })
    case .regexp(let text): return .regexp(text)
    case .range(let low, let high, let includesLow, let includesHigh) where distance == nil:
      return .range(
        low: low.map(unescaped), high: high.map(unescaped), includesLow: includesLow,
        includesHigh: includesHigh)
    default: return nil
    }
  }

  private static func unescaped(_ text: String) -> String {
    var result = ""
    var rest = text.unicodeScalars[...]
    while var scalar = rest.popFirst() {
      if scalar == "\\", let next = rest.popFirst() {
        scalar = next
        let digits = String(rest.prefix(4))
        if next == "u", digits.count == 4,
          let coded = UInt32(digits, radix: 16).flatMap(Unicode.Scalar.init)
        {
          scalar = coded
          rest = rest.dropFirst(4)
        }
      }
      result.unicodeScalars.append(scalar)
    }
    return result
  }
}

private struct QueryStringLexer {
  typealias Token = QueryStringParser.Token

  private var rest: ArraySlice<Unicode.Scalar>

  /// - Returns: nil for a lexical error.
  static func tokens(of text: String) -> [Token]? {
    var lexer = QueryStringLexer(rest: Array(text.unicodeScalars)[...])
    var tokens: [Token] = []
    while true {
      lexer.skipSpaces()
      guard let first = lexer.rest.first else { return tokens }
      guard let token = lexer.token(first) else { return nil }
      tokens.append(token)
    }
  }

  private static func isSpace(_ scalar: Unicode.Scalar) -> Bool {
    " \t\n\r\u{3000}".unicodeScalars.contains(scalar)
  }

  private mutating func skipSpaces() { rest = rest.drop(while: Self.isSpace) }

  private mutating func token(_ first: Unicode.Scalar) -> Token? {
    guard "+-!():^[]\"{}~/".unicodeScalars.contains(first) else { return word() }
    rest.removeFirst()
    switch first {
    case "(": return .open
    case ")": return .close
    case ":": return .colon
    case "+", "-", "!":
      if rest.first.map(Self.isSpace) == true { return .bare(String(first)) }
      return first == "+" ? .plus : .not
    case "\"": return enclosed(by: first).map { .quoted($0) }
    case "/": return enclosed(by: first).map { .regexp($0) }
    case "~": return scan(until: "!():^[]\"{}~/*?").map { .tilde($0.text) }
    case "^":
      let digits = rest.prefix { "0"..."9" ~= $0 || $0 == "." }
      rest = rest.dropFirst(digits.count)
      return Float(String(String.UnicodeScalarView(digits))).map { .boost($0) }
    case "[", "{": return range(includesLow: first == "[")
    default: return nil
    }
  }

  private mutating func word() -> Token? {
    guard let (text, hasWildcard) = scan(until: "!():^[]\"{}~/") else { return nil }
    switch text {
    case "AND", "&&": return .and
    case "OR", "||": return .or
    case "NOT": return .not
    default: return hasWildcard ? .pattern(text) : .term(text)
    }
  }

  /// Reads up to one of some characters. A backslash escapes any character.
  private mutating func scan(until ends: String, allowsSpaces: Bool = false) -> (
    text: String, hasWildcard: Bool
  )? {
    var (text, hasWildcard) = ("", false)
    while let next = rest.first, allowsSpaces || !Self.isSpace(next),
      !ends.unicodeScalars.contains(next)
    {
      text.unicodeScalars.append(rest.removeFirst())
      hasWildcard = hasWildcard || next == "*" || next == "?"
      if next == "\\" {
        guard let escaped = rest.popFirst() else { return nil }
        text.unicodeScalars.append(escaped)
      }
    }
    return (text, hasWildcard)
  }

  private mutating func enclosed(by mark: Unicode.Scalar) -> String? {
    let text = scan(until: String(mark), allowsSpaces: true)?.text
    return rest.popFirst() == mark ? text : nil
  }

  private mutating func range(includesLow: Bool) -> Token? {
    var words: [String?] = []
    for _ in 0..<3 {
      skipSpaces()
      let isQuoted = rest.first == "\""
      if isQuoted { rest.removeFirst() }
      guard let text = isQuoted ? enclosed(by: "\"") : scan(until: "]}")?.text, !text.isEmpty
      else { return nil }
      words.append(text == "*" && !isQuoted ? nil : text)
    }
    skipSpaces()
    guard words[1] == "TO", let end = rest.popFirst(), end == "]" || end == "}" else { return nil }
    return .range(low: words[0], high: words[2], includesLow: includesLow, includesHigh: end == "]")
  }
}
