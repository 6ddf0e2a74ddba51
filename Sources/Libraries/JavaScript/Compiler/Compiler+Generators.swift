/// Compiles the bodies of generator functions.
///
/// `yield` may be a statement, or the whole value of a declaration, an assignment or a `return`.
extension Compiler {
  func resumable(_ statements: [Statement]) throws(ParseError) -> Resumable {
    var parts = try functionDeclarations(statements).map { Resumable.plain($0.run) }
    for statement in statements { parts.append(try resumable(statement)) }
    return .sequence(parts)
  }

  private func resumable(_ statement: Statement) throws(ParseError) -> Resumable {
    try checkDepth(statement.start..<statement.start)
    switch statement.kind {
    case .whileLoop, .doLoop, .forLoop, .forEach, .labelled: break
    default: loopLabels = []
    }
    switch statement.kind {
    case .block(let block): return try resumable(block)
    case .condition(let test, let first, let second):
      let test = try self.test(test)
      let parts = try [first, second].compactMap { $0 }.map(resumable)
      return .choice(
        { scope throws(ScriptError) in try test(scope) ? 0 : 1 }, parts, fallsThrough: false)
    case .whileLoop(let test, let body): return .loop(try loop(test, nil, body))
    case .doLoop(let body, let test):
      var loop = try loop(test, nil, body)
      loop.startsWithBody = true
      return .loop(loop)
    case .forLoop(let loop): return try resumable(loop)
    case .forEach(let loop): return try resumable(loop)
    case .trying(let block, let handler, let finally):
      return .trying(
        try resumable(block), handler: try handler.map(resumable),
        finally: try finally.map(resumable))
    case .switching(let value, let cases, let all): return try resumable(value, cases, all)
    case .labelled(let name, let body):
      let number = newLabel(name)
      loopLabels.append(number)
      defer { labels.removeLast() }
      return .breakable(number, try resumable(body))
    default: return try simpleResumable(statement)
    }
  }

  private func simpleResumable(_ statement: Statement) throws(ParseError) -> Resumable {
    switch statement.kind {
    case .expression(let expression):
      if let yield = try yield(expression) { return yield }
      if case .assign(let pattern, let value) = expression.kind, let yield = try yield(value) {
        return .sequence([yield, try receiving(pattern, isDeclaration: false)])
      }
    case .variables(let kind, let variables):
      var parts: [Resumable] = []
      for variable in variables {
        if let value = variable.value, let yield = try yield(value) {
          parts += [yield, try receiving(variable.pattern, isDeclaration: true)]
        } else {
          parts.append(.plain(try self.variables(kind, [variable])))
        }
      }
      return .sequence(parts)
    case .returning(let value?):
      if let yield = try yield(value) { return .sequence([yield, .plain { _ in .returning }]) }
    default: break
    }
    return .plain(try self.statement(statement))
  }

  private func yield(_ expression: Expression) throws(ParseError) -> Resumable? {
    if case .parenthesized(let inner) = expression.kind { return try yield(inner) }
    guard case .yield(let value, let isDelegating) = expression.kind else { return nil }
    return .yield(try self.value(ifAny: value), isDelegating: isDelegating)
  }

  /// Assigns the value in ``Realm/returned``.
  private func receiving(_ pattern: Pattern, isDeclaration: Bool) throws(ParseError) -> Resumable {
    let assign = try assignment(to: pattern, isDeclaration: isDeclaration)
    return .plain { scope throws(ScriptError) in
      try assign(scope, scope.realm.returned)
      return .normal
    }
  }

  // MARK: - Scopes

  private func declaring(
    _ lexical: [(name: String, isConstant: Bool)], functions: [FunctionSyntax] = [],
    isOwnScope: Bool, _ compile: () throws(ParseError) -> Resumable
  ) throws(ParseError) -> Resumable {
    let outer = (names, layout)
    defer { (names, layout) = outer }
    let own = try openLexicalScope(lexical: lexical, functions: functions, isOwnScope: isOwnScope)
    let body = try compile()
    let all = Resumable.sequence([.plain(withDeadZone({ _ in .normal }, own)), body])
    return isOwnScope ? .scoped(layout, all) : all
  }

  private func declaring(in block: Block, _ compile: () throws(ParseError) -> Resumable)
    throws(ParseError)
    -> Resumable
  {
    try declaring(
      Declarations.lexical(in: block.statements),
      functions: Declarations.functions(in: block.statements),
      isOwnScope: block.hasFunctions && isInLoop, compile)
  }

  private func resumable(_ block: Block) throws(ParseError) -> Resumable {
    try declaring(in: block) { () throws(ParseError) in try resumable(block.statements) }
  }

  /// A body that first assigns the value in ``Realm/returned`` to new variables.
  private func binding(
    _ pattern: Pattern, _ kind: VariableKind?, isOwnScope: Bool,
    _ body: () throws(ParseError) -> Resumable
  ) throws(ParseError) -> Resumable {
    var names: [String] = []
    if kind == .variable || kind == .constant { pattern.collectNames(into: &names) }
    return try declaring(names.map { ($0, kind == .constant) }, isOwnScope: isOwnScope) {
      () throws(ParseError) in
      .sequence([try receiving(pattern, isDeclaration: kind != nil), try body()])
    }
  }

  private func resumable(_ handler: Catch) throws(ParseError) -> Resumable {
    guard let pattern = handler.pattern else { return try resumable(handler.block) }
    return try binding(pattern, .variable, isOwnScope: handler.block.hasFunctions) {
      () throws(ParseError) in try resumable(handler.block)
    }
  }

  private func resumable(_ value: Expression, _ cases: [SwitchCase], _ all: Block)
    throws(ParseError)
    -> Resumable
  {
    let evaluate = try self.value(value)
    let subject = Resumable.plain { scope throws(ScriptError) in
      scope.realm.returned = try evaluate(scope)
      return .normal
    }
    let body = try declaring(in: all) { () throws(ParseError) in
      var (tests, parts) = ([Evaluation?](), [Resumable]())
      for entry in cases {
        tests.append(try self.value(ifAny: entry.value))
        parts.append(try resumable(entry.statements))
      }
      let fallback = cases.firstIndex { $0.value == nil } ?? cases.count
      return .choice(
        { scope throws(ScriptError) in
          let value = scope.realm.returned
          for case (let position, let test?) in tests.enumerated() where try test(scope) === value {
            return position
          }
          return fallback
        }, parts, fallsThrough: true)
    }
    return .breakable(0, .sequence([subject, body]))
  }

  // MARK: - Loops

  private func loop(_ test: Expression?, _ step: Expression?, _ body: Statement) throws(ParseError)
    -> Resumable.Loop
  {
    let (labels, wasInLoop) = (takeLoopLabels(), isInLoop)
    isInLoop = true
    defer { isInLoop = wasInLoop }
    var condition: Test = { _ in true }
    if let test { condition = try self.test(test) }
    return .init(
      test: condition, step: try value(ifAny: step), body: try resumable(body), labels: labels)
  }

  private func resumable(_ syntax: ForLoop) throws(ParseError) -> Resumable {
    let start = syntax.start.map { [$0] } ?? []
    let labels = takeLoopLabels()
    return try declaring(Declarations.lexical(in: start), isOwnScope: syntax.hasFunctions) {
      () throws(ParseError) in
      let first = try resumable(start)
      var loop = try loop(syntax.condition, syntax.step, syntax.body)
      (loop.labels, loop.copiesScope) = (labels, syntax.hasFunctions)
      return .sequence([first, .loop(loop)])
    }
  }

  private func resumable(_ syntax: ForEach) throws(ParseError) -> Resumable {
    let (labels, wasInLoop) = (takeLoopLabels(), isInLoop)
    let values = try value(syntax.values)
    isInLoop = true
    defer { isInLoop = wasInLoop }
    let body = try binding(syntax.pattern, syntax.kind, isOwnScope: syntax.hasFunctions) {
      () throws(ParseError) in try resumable(syntax.body)
    }
    let isOf = syntax.isOf
    return .each(
      { scope throws(ScriptError) in
        let (realm, subject) = (scope.realm, try values(scope))
        if isOf { return try realm.iterator(of: subject) }
        let names =
          subject.isNullish ? [] : realm.enumerableNames(of: try realm.object(from: subject))
        return try realm.iterator(of: .object(try realm.array(names.map { .string($0) })))
      }, body: body, labels: labels)
  }
}
