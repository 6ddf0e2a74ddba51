import EngineAPI

/// Parses Cypher: openCypher 9 plus the additions of Neo4j 5.
///
/// A recursive-descent parser over a token array. Keywords are not reserved but recognized by
/// position, so `match`, `count` and `in` can also be identifiers.
///
/// **Source:** openCypher, `cypher.ebnf`; Neo4j, *Cypher Manual 5*.
struct CypherParser {
  let text: [UInt8]
  let tokens: [CypherToken]
  let meter: StackMeter
  var index = 0
  private let deadEnds = DeadEnds()
  /// Set inside `[x IN list | x]`, where `|` ends the expression instead of separating labels.
  var barEndsExpression = false
  /// The statement's tuning options that Loupe accepts without effect.
  var ineffectiveSettings: [String] = []
  /// The errors for the statement's ``RemovedSyntax``.
  var removedSyntax: EngineError?
  private var nonASCIIVariables: [String] = []

  init(_ text: [UInt8], _ meter: StackMeter) throws(EngineError) {
    self.text = text
    tokens = try CypherLexer.tokens(of: text)
    self.meter = meter
  }

  // Token access.

  var token: CypherToken { tokens[min(index, tokens.count - 1)] }

  func token(ahead distance: Int) -> CypherToken {
    tokens[min(index + distance, tokens.count - 1)]
  }

  func text(of token: CypherToken) -> ArraySlice<UInt8> { text[token.start..<token.end] }

  var isAtEnd: Bool { token.kind == .end }

  /// Whether a token matches `word`, ignoring case. `word` must be uppercase.
  func isWord(_ token: CypherToken, _ word: StaticString) -> Bool {
    guard token.kind == .name, token.end - token.start == word.utf8CodeUnitCount else {
      return false
    }
    for offset in 0..<word.utf8CodeUnitCount
    where ASCII.uppercased(text[token.start + offset]) != word.utf8Start[offset] { return false }
    return true
  }

  func isAt(_ word: StaticString) -> Bool { isWord(token, word) }

  func isAt(_ first: StaticString, _ second: StaticString) -> Bool {
    isAt(first) && isWord(token(ahead: 1), second)
  }

  func isAtSymbol(_ symbol: StaticString, ahead distance: Int = 0) -> Bool {
    let token = token(ahead: distance)
    guard token.kind == .symbol, token.end - token.start == symbol.utf8CodeUnitCount else {
      return false
    }
    for offset in 0..<symbol.utf8CodeUnitCount
    where text[token.start + offset] != symbol.utf8Start[offset] { return false }
    return true
  }

  /// Consumes the keyword if it is next, and returns whether it was.
  mutating func take(_ word: StaticString) -> Bool {
    guard isAt(word) else { return false }
    index += 1
    return true
  }

  mutating func takeSymbol(_ symbol: StaticString) -> Bool {
    guard isAtSymbol(symbol) else { return false }
    index += 1
    return true
  }

  mutating func expect(_ word: StaticString) throws(EngineError) {
    guard take(word) else { throw unexpected("\(word)") }
  }

  mutating func expectSymbol(_ symbol: StaticString) throws(EngineError) {
    guard takeSymbol(symbol) else { throw unexpected("'\(symbol)'") }
  }

  mutating func expectName() throws(EngineError) -> String {
    guard token.kind == .name || token.kind == .quotedName else { throw unexpected("a name") }
    defer { index += 1 }
    return CypherText.name(text(of: token))
  }

  mutating func expectVariable() throws(EngineError) -> String {
    let name = try expectName()
    if name.utf8.contains(where: { $0 >= 0x80 }) { nonASCIIVariables.append(name) }
    return name
  }

  /// The compiler compares variables as Swift strings, so it would confuse equivalent spellings.
  func checkVariableSpellings() throws(EngineError) {
    var seen: Set<String> = []
    for name in nonASCIIVariables where !seen.insert(name).memberAfterInsert.isSameName(as: name) {
      throw .unsupported("using two Unicode spellings of the variable `\(name)` in one query")
    }
  }

  /// Parses a comma-separated list: `a, b, c`.
  mutating func list<Item>(
    _ item: (inout CypherParser) throws(EngineError) -> Item
  ) throws(EngineError) -> [Item] {
    var items = [try item(&self)]
    while takeSymbol(",") { items.append(try item(&self)) }
    return items
  }

  /// The source span from the token at `start` through the last consumed token.
  func span(from start: Int) -> CypherSpan {
    CypherSpan(start: tokens[start].start, end: tokens[max(start, index - 1)].end)
  }

  // Backtracking: a pattern and an expression can start with the same tokens.

  /// Memoizes the tokens at which parsing a pattern failed. Without it, each level of nested
  /// parentheses would double the work.
  private final class DeadEnds {
    var tokenIndexes: Set<Int> = []
  }

  /// Records that no pattern starts at a token.
  func markDeadEnd(_ start: Int) { deadEnds.tokenIndexes.insert(start) }

  /// Tries to parse a pattern with at least one relationship, followed by input that `isFollowed`
  /// accepts. Consumes nothing on failure.
  mutating func attemptPattern(before isFollowed: (CypherParser) -> Bool = { _ in true })
    -> PathPattern?
  {
    guard !deadEnds.tokenIndexes.contains(index) else { return nil }
    var probe = self
    do throws(EngineError) {
      let pattern = try probe.pathPattern()
      if !pattern.hops.isEmpty, isFollowed(probe) {
        (index, removedSyntax) = (probe.index, probe.removedSyntax)
        nonASCIIVariables = probe.nonASCIIVariables
        return pattern
      }
    } catch {}
    deadEnds.tokenIndexes.insert(index)
    return nil
  }

  // Syntax errors.

  func unexpected(_ wanted: String) -> EngineError {
    if isAtEnd { return .syntax("Unexpected end of input: expected \(wanted)", at: token.span) }
    let found = String(decoding: text(of: token).prefix(40), as: UTF8.self)
    return .syntax("Invalid input '\(found)': expected \(wanted)", at: token.span)
  }

  /// The maximum expression depth. Trees this deep are safe to traverse even with little stack
  /// left.
  private static let depthMax = 5000

  /// Checks the depth of chains such as `a + a + a + …`, which are parsed without recursion.
  func checkDepth(of expression: Expression) throws(EngineError) {
    if expression.depth > Self.depthMax { throw .tooDeep() }
  }

  func checkDepth() throws(EngineError) {
    if meter.isExhausted { throw .tooDeep() }
  }
}
