import EngineAPI

/// The contents of parentheses that may hold either a query or expressions.
enum Parenthesis {
  case query(Query)
  /// A non-empty list of expressions.
  case expressions([Expression])
}

extension Parser {
  /// Whether a query starts at the current token, after any number of opening parentheses.
  var startsQuery: Bool {
    mutating get {
      // Each nesting level repeats this check, so without the cache it would take quadratic time.
      if let run = parenthesisRun, run.offsets.contains(token.start) { return run.startsQuery }
      var copy = lexer
      var next = token
      while next.kind == .leftParenthesis { next = copy.next() }
      let result = Parser.startsQuery(next.keyword)
      parenthesisRun = (token.start..<max(token.start, next.start), result)
      return result
    }
  }

  static func startsQuery(_ keyword: Keyword) -> Bool {
    switch keyword {
    case .select, .with, .values, .table: true
    default: false
    }
  }

  /// Parses `( … )` as a query or as expressions. A prefix such as `((SELECT 1)` can start either.
  mutating func parenthesis() throws(EngineError) -> Parenthesis {
    try enter()
    try expectToken(.leftParenthesis)
    expect(noteAny: [.select, .with, .values])
    let content: Parenthesis
    if Parser.startsQuery(token.keyword), token.keyword != .values || valuesIsQuery {
      content = .query(try query())
    } else if atToken(.leftParenthesis), startsQuery {
      content = try innerParenthesis()
    } else {
      content = .expressions(try expressions())
    }
    try expectToken(.rightParenthesis)
    leave()
    return content
  }

  /// Whether VALUES is followed by `(` and so starts a query. Otherwise it is a name.
  private var valuesIsQuery: Bool { peek().kind == .leftParenthesis }

  /// Parses the contents of parentheses that start with a nested `(`, which may hold a query.
  private mutating func innerParenthesis() throws(EngineError) -> Parenthesis {
    let start = token
    let first: Expression
    switch try parenthesis() {
    case .query(let inner):
      if atToken(.rightParenthesis) { return .query(inner) }
      if continuesQuery { return .query(try query(startingWith: inner, from: start)) }
      first = try indirection(Expression(.subquery(inner), span: span(from: start)))
    case .expressions(let list) where list.count == 1:
      first = try indirection(list[0])
    case .expressions(let list):
      first = Expression(.row(list, isExplicit: false), span: span(from: start))
    }
    var elements = [try climb(first, atLeast: .or, isRestricted: false)]
    while takeToken(.comma) { elements.append(try expression()) }
    return .expressions(elements)
  }

  /// Whether the token after a parenthesized query makes it part of a larger query.
  private var continuesQuery: Bool {
    switch token.keyword {
    case .union, .intersect, .except, .order, .limit, .offset, .fetch, .for: true
    default: false
    }
  }

  /// Parses a query in required parentheses (`select_with_parens` in `gram.y`).
  mutating func parenthesizedQuery() throws(EngineError) -> Query {
    guard atToken(.leftParenthesis), startsQuery else {
      if takeToken(.leftParenthesis) { expect(noteAny: [.select, .with, .values]) }
      throw unexpected()
    }
    guard case .query(let query) = try parenthesis() else { throw unexpected() }
    return query
  }
}
