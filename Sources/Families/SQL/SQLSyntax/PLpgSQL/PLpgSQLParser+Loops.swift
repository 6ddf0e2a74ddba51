import EngineAPI

/// Parses loops and cursor statements.
extension PLpgSQLParser {
  /// Parses a `LOOP`, `WHILE`, `FOR` or `FOREACH` statement, starting after its label.
  mutating func loop(_ label: Identifier?) throws(EngineError) -> PLpgSQLStatement.Kind {
    try enter()
    defer { leave() }
    let head: PLpgSQLStatement.Head
    if takeWord("while") {
      head = .whileTrue(try expression(until: .loop))
    } else if takeWord("for") {
      head = try forHead()
    } else if takeWord("foreach") {
      head = try arrayHead()
    } else {
      guard atWord("loop") else { throw unexpected() }
      head = .endless
    }
    try expectWord("loop")
    let body = try statements()
    try expectWord("end")
    try expectWord("loop")
    try endLabel(label)
    return .loop(PLpgSQLStatement.Loop(label: label, head: head, body: body))
  }

  private mutating func forHead() throws(EngineError) -> PLpgSQLStatement.Head {
    let targets = try self.targets()
    try expectWord("in")
    if atWord("execute") { return .query(targets, try anyQuery(until: .loop)) }
    if token.isName || token.kind == .keyword, let cursor = try cursorHead(targets) {
      return cursor
    }
    let isReverse = takeWord("reverse")
    let start = token
    let text = try text(until: Terminator(tokenKinds: [.dotDot], words: ["loop"]))
    guard takeToken(.dotDot) else {
      if isReverse {
        throw EngineError(
          .syntaxError, .syntax, "cannot specify REVERSE in query FOR loop", at: start.span.source)
      }
      guard !text.isEmpty else { throw unexpected() }
      return .query(targets, .fixed(makeExpression(text, try parsed(text))))
    }
    guard targets.count == 1, targets[0].path.count == 1, targets[0].parts.isEmpty else {
      throw EngineError(
        .syntaxError, .syntax, "integer FOR loop must have only one target variable",
        at: start.span.source)
    }
    let lower = try expression(of: text)
    let upper = try expression(until: Terminator(words: ["loop", "by"]))
    let step = takeWord("by") ? try expression(until: .loop) : nil
    return .integers(
      targets[0].path[0],
      PLpgSQLStatement.Range(isReverse: isReverse, lower: lower, upper: upper, step: step))
  }

  /// Parses the cursor in `FOR row IN cursor (arguments)`. Returns nil if the name is not a bound
  /// cursor.
  private mutating func cursorHead(_ targets: [PLpgSQLTarget]) throws(EngineError)
    -> PLpgSQLStatement.Head?
  {
    var lookahead = self
    let name = try lookahead.name()
    guard cursors.contains(where: { $0.contains(name.text) }),
      lookahead.token.kind == .leftParenthesis || lookahead.atWord("loop")
    else { return nil }
    self = lookahead
    let arguments = try cursorArguments()
    guard targets.count == 1, targets[0].path.count == 1, targets[0].parts.isEmpty else {
      throw EngineError(
        .syntaxError, .syntax, "cursor FOR loop must have only one target variable",
        at: token.span.source)
    }
    return .cursor(targets[0].path[0], PLpgSQLTarget(path: [name]), arguments: arguments)
  }

  private mutating func arrayHead() throws(EngineError) -> PLpgSQLStatement.Head {
    let targets = try self.targets()
    var slice = 0
    if takeWord("slice") {
      guard token.kind == .integer,
        let number = Int(self.slice(Int(token.start), Int(token.end)))
      else { throw unexpected() }
      advance()
      slice = number
    }
    try expectWord("in")
    try expectWord("array")
    return .array(targets, slice: slice, try expression(until: .loop))
  }

  // MARK: - Cursors

  /// Parses OPEN, FETCH, MOVE or CLOSE. Returns nil for any other statement.
  mutating func cursorStatement() throws(EngineError) -> PLpgSQLStatement.Kind? {
    if takeWord("open") { return try open() }
    if takeWord("close") { return .close(try target()) }
    if takeWord("fetch") { return try fetch(isMove: false) }
    if takeWord("move") { return try fetch(isMove: true) }
    return nil
  }

  private mutating func open() throws(EngineError) -> PLpgSQLStatement.Kind {
    let cursor = try target()
    var isScrollable: Bool?
    if takeWord("no") {
      try expectWord("scroll")
      isScrollable = false
    } else if takeWord("scroll") {
      isScrollable = true
    }
    guard takeWord("for") else {
      return .open(cursor, .bound(arguments: try cursorArguments()))
    }
    return .open(
      cursor, .query(try anyQuery(until: .semicolon), isScrollable: isScrollable))
  }

  private mutating func cursorArguments() throws(EngineError)
    -> [PLpgSQLStatement.CursorArgument]
  {
    guard takeToken(.leftParenthesis) else { return [] }
    var arguments: [PLpgSQLStatement.CursorArgument] = []
    repeat {
      var name: Identifier?
      let following = peek().kind
      if token.isName || token.kind == .keyword,
        following == .colonEquals || following == .equalsGreater
      {
        name = try self.name()
        advance()
      }
      arguments.append(
        PLpgSQLStatement.CursorArgument(
          name: name,
          value: try expression(until: Terminator(tokenKinds: [.comma, .rightParenthesis]))))
    } while takeToken(.comma)
    try expectToken(.rightParenthesis)
    return arguments
  }

  private mutating func fetch(isMove: Bool) throws(EngineError) -> PLpgSQLStatement.Kind {
    let direction = try self.direction()
    let cursor = try target()
    var targets: [PLpgSQLTarget] = []
    if !isMove {
      try expectWord("into")
      targets = try self.targets()
    }
    return .fetch(
      PLpgSQLStatement.Fetch(cursor: cursor, direction: direction, targets: targets))
  }

  private mutating func direction() throws(EngineError) -> PLpgSQLStatement.Direction {
    let from = Terminator(words: ["from", "in"])
    let next = PLpgSQLStatement.Direction.relative(nil, isBackward: false)
    var result = next
    if takeWord("next") {
      result = next
    } else if takeWord("prior") {
      result = .relative(nil, isBackward: true)
    } else if takeWord("first") {
      result = .first
    } else if takeWord("last") {
      result = .last
    } else if takeWord("absolute") {
      result = .absolute(try expression(until: from))
    } else if takeWord("relative") {
      result = .relative(try expression(until: from), isBackward: false)
    } else if takeWord("all") {
      result = .all(isBackward: false)
    } else if takeWord("forward") {
      result = try countedDirection(isBackward: false)
    } else if takeWord("backward") {
      result = try countedDirection(isBackward: true)
    } else if atWord("from") || atWord("in") {
      result = next
    } else if token.kind == .integer || token.kind == .minus || token.kind == .leftParenthesis {
      result = .forward(try expression(until: from))
    } else {
      // No direction is given: the current token is the cursor name.
      return next
    }
    if !takeWord("from") { _ = takeWord("in") }
    return result
  }

  private mutating func countedDirection(isBackward: Bool) throws(EngineError)
    -> PLpgSQLStatement.Direction
  {
    if takeWord("all") { return .all(isBackward: isBackward) }
    var count: PLpgSQLExpression?
    let isName = token.isName && !isWord(peek(), "from") && !isWord(peek(), "in")
    if !atWord("from"), !atWord("in"), !isName {
      count = try expression(until: Terminator(words: ["from", "in"]))
    }
    return isBackward ? .backward(count) : .forward(count)
  }
}
