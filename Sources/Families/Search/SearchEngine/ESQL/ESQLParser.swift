import EngineAPI

/// Parses an ES|QL query: a source command, then commands separated by pipes.
///
///     FROM logs | WHERE status >= 500 | STATS n = COUNT(*) BY host | SORT n DESC
struct ESQLParser {
  private(set) var lexer: ESQLLexer
  var token: ESQLLexer.Token
  private let parameters: [JSON]
  private var parameterCount = 0
  private var depth = 0

  private static let unsupportedCommands: Set<String> = [
    "ENRICH", "LOOKUP", "INLINESTATS", "INLINE", "CHANGE_POINT", "FORK", "FUSE", "RERANK",
    "COMPLETION", "SAMPLE", "TS", "METRICS", "EXPLAIN", "INSIST",
  ]

  init(_ source: String, _ parameters: [JSON], isSQL: Bool = false) throws(SearchError) {
    lexer = ESQLLexer(source, isSQL: isSQL)
    self.parameters = parameters
    token = ESQLLexer.Token(kind: .end, range: 0..<0)
  }

  func syntaxError(expecting what: String) -> SearchError {
    let found = token.kind == .end ? "<EOF>" : lexer.string(token.range)
    return lexer.syntaxError(
      "mismatched input '\(found)' expecting \(what)", at: token.range.lowerBound)
  }

  mutating func advance() throws(SearchError) { token = try lexer.next() }

  func isWord(_ word: String) -> Bool {
    guard case .name(let name) = token.kind, !token.isQuoted else { return false }
    return name.uppercased() == word
  }

  mutating func skip(word: String) throws(SearchError) -> Bool {
    guard isWord(word) else { return false }
    try advance()
    return true
  }

  mutating func skip(_ sign: String) throws(SearchError) -> Bool {
    guard token.kind == .symbol(sign) else { return false }
    try advance()
    return true
  }

  mutating func expect(_ sign: String) throws(SearchError) {
    guard try skip(sign) else { throw syntaxError(expecting: "'\(sign)'") }
  }

  // Commands.

  mutating func commands() throws(SearchError) -> [ESQLCommand] {
    var commands: [ESQLCommand] = []
    repeat {
      lexer.skipBlanks()
      try advance()
      commands.append(try command(isFirst: commands.isEmpty))
    } while token.kind == .symbol("|")
    guard token.kind == .end else { throw syntaxError(expecting: "{<EOF>, '|'}") }
    return commands
  }

  private mutating func command(isFirst: Bool) throws(SearchError) -> ESQLCommand {
    guard case .name(let name) = token.kind else { throw syntaxError(expecting: "a command") }
    let word = name.uppercased()
    if Self.unsupportedCommands.contains(word) { throw .unsupported("the ES|QL command [\(word)]") }
    if isFirst {
      switch word {
      case "FROM": return try from()
      case "ROW":
        try advance()
        return .row(try definitions())
      case "SHOW":
        try advance()
        guard try skip(word: "INFO") else { throw syntaxError(expecting: "'info'") }
        return .show
      default: throw syntaxError(expecting: "{'explain', 'from', 'row', 'show'}")
      }
    }
    switch word {
    case "WHERE":
      try advance()
      return .filter(try expression())
    case "EVAL":
      try advance()
      return .evaluate(try definitions())
    case "STATS": return try aggregate()
    case "SORT": return try sort()
    case "LIMIT":
      try advance()
      guard case .integer(let digits) = token.kind, let count = Int(digits) else {
        throw syntaxError(expecting: "INTEGER_LITERAL")
      }
      try advance()
      return .limit(count)
    case "KEEP": return .keep(try patterns())
    case "DROP": return .drop(try patterns())
    case "RENAME": return try rename()
    case "DISSECT", "GROK": return try extraction(word)
    case "MV_EXPAND":
      try advance()
      guard case .name(let column) = token.kind else { throw syntaxError(expecting: "a column") }
      let offset = token.range.lowerBound
      try advance()
      return .expand(column, offset: offset)
    default:
      throw syntaxError(
        expecting: "{'dissect', 'drop', 'eval', 'grok', 'keep', 'limit', 'mv_expand', 'rename', "
          + "'sort', 'stats', 'where'}")
    }
  }

  /// Parses `FROM`. Index names can contain symbols, so they are read as raw text.
  mutating func from() throws(SearchError) -> ESQLCommand {
    func isEnd(_ scalar: Unicode.Scalar) -> Bool {
      scalar.properties.isWhitespace || scalar == "," || scalar == "|"
    }
    var names: [String] = []
    repeat {
      lexer.skipBlanks()
      if lexer.cursor < lexer.text.count, lexer.text[lexer.cursor] == "\"" {
        try advance()
        switch token.kind {
        case .text(let name), .name(let name): names.append(name)
        default: throw syntaxError(expecting: "{QUOTED_STRING, UNQUOTED_SOURCE}")
        }
      } else {
        let start = lexer.cursor
        while lexer.cursor < lexer.text.count, !isEnd(lexer.text[lexer.cursor]) {
          lexer.cursor += 1
        }
        guard lexer.cursor > start else {
          try advance()
          throw syntaxError(expecting: "{QUOTED_STRING, UNQUOTED_SOURCE}")
        }
        names.append(lexer.string(start..<lexer.cursor))
      }
      try advance()
    } while token.kind == .symbol(",")
    var metadata: [String] = []
    // Early ES|QL releases put `METADATA` in square brackets.
    let isBracketed = try skip("[")
    if try skip(word: "METADATA") {
      repeat {
        guard case .name(let name) = token.kind else { throw syntaxError(expecting: "a name") }
        guard ESQLSource.metadataTypes[name] != nil else {
          throw lexer.syntaxError(
            "unsupported metadata field [\(name)]", at: token.range.lowerBound)
        }
        metadata.append(name)
        try advance()
      } while try skip(",")
    }
    if isBracketed { try expect("]") }
    return .from(names, metadata: metadata)
  }

  /// Parses a list such as `name = expression, expression`.
  private mutating func definitions(areAggregates: Bool = false) throws(SearchError)
    -> [ESQLCommand.Definition]
  {
    var definitions: [ESQLCommand.Definition] = []
    repeat {
      var name: String?
      let before = (lexer, token)
      if case .name(let own) = token.kind {
        try advance()
        if token.kind == .symbol("=") {
          name = own
          try advance()
        } else {
          (lexer, token) = before
        }
      }
      let node = try expression()
      let condition = areAggregates && isWord("WHERE") ? try whereCondition() : nil
      definitions.append(
        .init(name: name ?? lexer.string(node.range), node: node, condition: condition))
    } while try skip(",")
    return definitions
  }

  private mutating func whereCondition() throws(SearchError) -> ESQLNode {
    try advance()
    return try expression()
  }

  private mutating func aggregate() throws(SearchError) -> ESQLCommand {
    try advance()
    let aggregates = isWord("BY") ? [] : try definitions(areAggregates: true)
    return .aggregate(aggregates, by: try skip(word: "BY") ? try definitions() : [])
  }

  mutating func sort() throws(SearchError) -> ESQLCommand {
    try advance()
    var orders: [ESQLCommand.Order] = []
    repeat {
      let node = try expression()
      let isDescending = try skip(word: "DESC")
      if !isDescending { _ = try skip(word: "ASC") }
      var isNullFirst = isDescending
      if try skip(word: "NULLS") {
        isNullFirst = try skip(word: "FIRST")
        if !isNullFirst, !(try skip(word: "LAST")) {
          throw syntaxError(expecting: "{'first', 'last'}")
        }
      }
      orders.append(.init(node: node, isDescending: isDescending, isNullFirst: isNullFirst))
    } while try skip(",")
    return .sort(orders)
  }

  /// Parses column name patterns, in which `*` matches any characters.
  private mutating func patterns() throws(SearchError) -> [(pattern: String, offset: Int)] {
    var patterns: [(String, Int)] = []
    repeat {
      lexer.skipBlanks()
      let start = lexer.cursor
      try advance()
      var end = start
      while token.kind != .symbol(","), token.kind != .symbol("|"), token.kind != .end,
        end == start || token.range.lowerBound == end
      {
        end = token.range.upperBound
        try advance()
      }
      guard end > start else { throw syntaxError(expecting: "a column") }
      let text = lexer.string(start..<end)
      patterns.append((text.filter { $0 != "`" }, start))
    } while token.kind == .symbol(",")
    return patterns
  }

  private mutating func rename() throws(SearchError) -> ESQLCommand {
    var renames: [(String, String, Int)] = []
    repeat {
      try advance()
      guard case .name(let first) = token.kind else { throw syntaxError(expecting: "a column") }
      let offset = token.range.lowerBound
      try advance()
      let isAssigned = try skip("=")
      if !isAssigned, !(try skip(word: "AS")) { throw syntaxError(expecting: "'as'") }
      guard case .name(let second) = token.kind else { throw syntaxError(expecting: "a name") }
      renames.append(isAssigned ? (second, first, offset) : (first, second, offset))
      try advance()
    } while token.kind == .symbol(",")
    return .rename(renames)
  }

  private mutating func extraction(_ word: String) throws(SearchError) -> ESQLCommand {
    try advance()
    let node = try primary()
    guard case .text(let pattern) = token.kind else {
      throw syntaxError(expecting: "QUOTED_STRING")
    }
    try advance()
    if word == "GROK" { return .grok(node, try GrokPattern(pattern)) }
    var separator = ""
    if try skip(word: "APPEND_SEPARATOR") {
      try expect("=")
      if case .text(let text) = token.kind { separator = text }
      try advance()
    }
    return .dissect(node, try DissectPattern(pattern, separator: separator))
  }

  // Support for expression parsing.

  /// The maximum nesting depth of calls.
  static let depthMax = 400

  func nestingError() -> SearchError {
    lexer.syntaxError(
      "ESQL statement exceeded the maximum expression depth allowed (\(Self.depthMax))",
      at: token.range.lowerBound)
  }

  /// Enters a nesting level. Parsing one uses four times as much stack as evaluating it.
  mutating func enter() throws(SearchError) {
    depth += 1
    guard depth <= Self.depthMax / 4 else { throw nestingError() }
  }

  mutating func leave() { depth -= 1 }

  /// Resolves a query parameter to the value that the request supplies.
  mutating func parameter(_ name: String) throws(SearchError) -> JSON {
    defer { parameterCount += 1 }
    if let number = Int(name), parameters.indices.contains(number - 1) {
      return parameters[number - 1]
    }
    if !name.isEmpty, let named = parameters.lazy.compactMap({ $0[name] }).first { return named }
    guard name.isEmpty, parameters.indices.contains(parameterCount) else {
      throw lexer.syntaxError("Unknown query parameter [\(name)]", at: token.range.lowerBound)
    }
    return parameters[parameterCount]
  }
}
