import EngineAPI

/// Parses function calls, including their aggregate and window clauses.
extension Parser {
  /// Parses a call, starting at the parenthesis after the function name.
  mutating func functionCall(
    _ name: QualifiedName, from start: LexicalToken
  ) throws(EngineError) -> Expression {
    var call = FunctionCall(name)
    try expectToken(.leftParenthesis)
    try arguments(of: &call)
    try expectToken(.rightParenthesis)
    if token.isString { return try typedLiteralWithModifiers(call) }
    try trailingClauses(&call)
    return Expression(.call(call), span: span(from: start))
  }

  /// Parses a plain `f(…)` with no trailing clauses, as in CALL (`func_application` in `gram.y`).
  mutating func functionApplication() throws(EngineError) -> FunctionCall {
    var call = FunctionCall(try functionName())
    try expectToken(.leftParenthesis)
    try arguments(of: &call)
    try expectToken(.rightParenthesis)
    return call
  }

  /// Reinterprets a call followed by a string, `t(10) 'literal'`, as a typed literal whose type
  /// modifiers are the arguments.
  private mutating func typedLiteralWithModifiers(_ call: FunctionCall) throws(EngineError)
    -> Expression
  {
    guard !call.arguments.isEmpty, !call.isDistinct, !call.isVariadic, call.orderBy.isEmpty,
      !call.arguments.contains(where: { $0.name != nil })
    else { throw unexpected() }
    let modifiers = call.arguments.map(\.value)
    return try typedLiteral(TypeName(call.name, modifiers: modifiers, span: call.name.span))
  }

  private mutating func arguments(of call: inout FunctionCall) throws(EngineError) {
    if atToken(.rightParenthesis) { return }
    if takeToken(.star) {
      call.isStar = true
      return
    }
    if take(.distinct) {
      call.isDistinct = true
    } else {
      _ = take(.all)
    }
    repeat {
      if take(.variadic) {
        call.isVariadic = true
        call.arguments.append(try argument())
        break
      }
      call.arguments.append(try argument())
    } while takeToken(.comma)
    call.orderBy = try orderByIfAny()
  }

  /// Parses one argument: `value`, `name => value` or `name := value`.
  mutating func argument() throws(EngineError) -> FunctionCall.Argument {
    if isTypeOrFunctionName(token) {
      let following = peek().kind
      if following == .equalsGreater || following == .colonEquals {
        let name = try takeName()
        advance()
        return FunctionCall.Argument(name: name, try expression())
      }
    }
    return FunctionCall.Argument(try expression())
  }

  /// Parses the optional `WITHIN GROUP (…)`, `FILTER (…)` and `OVER …` clauses.
  private mutating func trailingClauses(_ call: inout FunctionCall) throws(EngineError) {
    guard token.kind == .keyword else { return }
    if token.keyword == .within { try withinGroup(&call) }
    if token.keyword == .filter {
      advance()
      try expectToken(.leftParenthesis)
      try expect(.where)
      call.filter = try expression()
      try expectToken(.rightParenthesis)
    }
    if token.keyword == .over { call.over = try overClause() }
  }

  private mutating func withinGroup(_ call: inout FunctionCall) throws(EngineError) {
    let start = token.span
    advance()
    try expect(.group)
    try expectToken(.leftParenthesis)
    try expect(.order, .by)
    let keys = try sortKeys()
    try expectToken(.rightParenthesis)
    if !call.orderBy.isEmpty {
      throw .grammar("cannot use multiple ORDER BY clauses with WITHIN GROUP", at: start)
    }
    if call.isDistinct { throw .grammar("cannot use DISTINCT with WITHIN GROUP", at: start) }
    if call.isVariadic { throw .grammar("cannot use VARIADIC with WITHIN GROUP", at: start) }
    call.orderBy = keys
    call.isWithinGroup = true
  }

  // MARK: - Windows

  private mutating func overClause() throws(EngineError) -> FunctionCall.Window {
    advance()
    if atToken(.leftParenthesis) { return .specification(try windowSpecification()) }
    return .named(try columnID())
  }

  mutating func windowSpecification() throws(EngineError) -> WindowSpecification {
    let start = token
    var window = WindowSpecification()
    try expectToken(.leftParenthesis)
    if atColumnID, !startsFrame, token.keyword != .partition {
      window.base = try columnID()
    }
    if take(.partition) {
      try expect(.by)
      window.partitionBy = try expressions()
    }
    window.orderBy = try orderByIfAny()
    if startsFrame { window.frame = try windowFrame() }
    expect(noteAny: [.rows, .range, .groups])
    try expectToken(.rightParenthesis)
    window.span = span(from: start)
    return window
  }

  private var startsFrame: Bool {
    switch token.keyword {
    case .rows, .range, .groups: true
    default: false
    }
  }

  private mutating func windowFrame() throws(EngineError) -> WindowFrame {
    let start = token
    let mode: WindowFrame.Mode =
      switch token.keyword {
      case .rows: .rows
      case .range: .range
      default: .groups
      }
    advance()
    var first: WindowFrame.Bound
    var last: WindowFrame.Bound = .currentRow
    let hasBetween = take(.between)
    if hasBetween {
      first = try frameBound()
      try expect(.and)
      last = try frameBound()
      try checkFrame(first, last, at: span(from: start))
    } else {
      first = try frameBound()
      try checkFrame(first, at: span(from: start))
    }
    let exclusion = try frameExclusion()
    return WindowFrame(
      mode: mode, start: first, end: last, hasBetween: hasBetween, exclusion: exclusion,
      span: span(from: start))
  }

  private mutating func frameBound() throws(EngineError) -> WindowFrame.Bound {
    if token.keyword == .unbounded {
      let following = peek().keyword
      if following == .preceding || following == .following {
        advance()
        advance()
        return following == .preceding ? .unboundedPreceding : .unboundedFollowing
      }
    }
    if take(.current, .row) { return .currentRow }
    expect(noteAny: [.unbounded, .current])
    let offset = try expression()
    if take(.preceding) { return .preceding(offset) }
    try expect(.following)
    return .following(offset)
  }

  private func checkFrame(
    _ first: WindowFrame.Bound, at span: SyntaxSpan
  ) throws(EngineError) {
    switch first {
    case .unboundedFollowing:
      throw windowingError("frame start cannot be UNBOUNDED FOLLOWING", span)
    case .following:
      throw windowingError("frame starting from following row cannot end with current row", span)
    default: break
    }
  }

  private func checkFrame(
    _ first: WindowFrame.Bound, _ last: WindowFrame.Bound, at span: SyntaxSpan
  ) throws(EngineError) {
    switch (first, last) {
    case (.unboundedFollowing, _):
      throw windowingError("frame start cannot be UNBOUNDED FOLLOWING", span)
    case (_, .unboundedPreceding):
      throw windowingError("frame end cannot be UNBOUNDED PRECEDING", span)
    case (.currentRow, .preceding):
      throw windowingError("frame starting from current row cannot have preceding rows", span)
    case (.following, .preceding), (.following, .currentRow):
      throw windowingError("frame starting from following row cannot have preceding rows", span)
    default: break
    }
  }

  private func windowingError(_ message: String, _ span: SyntaxSpan) -> EngineError {
    EngineError(.windowingError, .syntax, message, at: span.source)
  }

  private mutating func frameExclusion() throws(EngineError) -> WindowFrame.Exclusion {
    guard take(.exclude) else { return .none }
    if take(.current) {
      try expect(.row)
      return .currentRow
    }
    if take(.group) { return .group }
    if take(.ties) { return .ties }
    try expect(.no)
    try expect(.others)
    return .none
  }
}
