/// Compiles the statements of generators and async functions.
extension Compiler {
  func resumable(_ statements: [Statement]) throws(ParseError) -> Resumable {
    var parts = try functionDeclarations(statements).map { Resumable.plain($0.run) }
    for statement in statements { parts.append(try resumable(statement)) }
    return .all(parts)
  }

  private func resumable(_ statement: Statement) throws(ParseError) -> Resumable {
    guard suspends(in: statement.start..<statement.end) else {
      return .plain(try self.statement(statement))
    }
    let (steps, start) = (try suspending(statement), position(statement.start..<statement.start))
    return realm.tracesCalls ? .all([.effect { $0.realm.position = start }, steps]) : steps
  }

  private func suspending(_ statement: Statement) throws(ParseError) -> Resumable {
    try checkDepth(statement.start..<statement.start)
    switch statement.kind {
    case .whileLoop, .doLoop, .forLoop, .forEach, .labelled: break
    default: loopLabels = []
    }
    switch statement.kind {
    case .block(let block): return try resumable(block)
    case .condition(let test, let first, let second):
      let (steps, test) = (try hoist(test), try self.test(test))
      let parts = try [first, second].compactMap { $0 }.map(resumable)
      return .all(steps + [.when(test, [parts[0]], otherwise: Array(parts[1...]))])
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
    var steps: [Resumable] = []
    switch statement.kind {
    case .expression(let value), .returning(let value?), .throwing(let value):
      steps = try hoist(value)
    case .classDefinition(let syntax):
      steps = try hoist(Expression(.classDefinition(syntax), syntax.range))
    case .variables(let kind, let variables):
      for variable in variables {
        if let value = variable.value {
          steps += try hoist(value) + assign(value, to: variable.pattern, isDeclaration: true)
        } else {
          steps.append(.plain(try self.variables(kind, [variable])))
        }
      }
      return .all(steps)
    default: break
    }
    return .all(steps + [.plain(try self.statement(statement))])
  }

  /// Assigns the value in ``Realm/returned``.
  private func receiving(_ pattern: Pattern, isDeclaration: Bool) throws(ParseError) -> Resumable {
    let (value, slot) = temporary()
    let steps = try assign(value, to: pattern, isDeclaration: isDeclaration)
    return .all([.storing(Self.received, in: slot)] + steps)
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
    let all = Resumable.all([.plain(withDeadZone({ _ in .normal }, own)), body])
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
      .all([try receiving(pattern, isDeclaration: kind != nil), try body()])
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
    let start = try save(value)
    let body = try declaring(in: all) { () throws(ParseError) in
      // The slot holds the position of the first matching case.
      let (subject, slot) = (try self.value(value), layout.addSlot())
      var steps = try functionDeclarations(all.statements).map { Resumable.plain($0.run) }
      steps.append(.storing({ _ in .null }, in: slot))
      var parts: [Resumable] = []
      for (position, entry) in cases.enumerated() {
        let hoisted = try hoist(entry.value)
        if let candidate = try self.value(ifAny: entry.value) {
          let match: Evaluation = { scope throws(ScriptError) in
            try candidate(scope) === subject(scope) ? .number(Double(position)) : .null
          }
          steps.append(.when({ $0.values[slot].isNullish }, hoisted + [.storing(match, in: slot)]))
        }
        parts.append(.all(try entry.statements.map(resumable)))
      }
      let fallback = Double(cases.firstIndex { $0.value == nil } ?? cases.count)
      steps.append(.choice({ Int($0.values[slot].number ?? fallback) }, parts, fallsThrough: true))
      return .all(steps)
    }
    return .breakable(0, .all(start + [body]))
  }

  // MARK: - Loops

  private func loop(_ test: Expression?, _ step: Expression?, _ body: Statement) throws(ParseError)
    -> Resumable.Loop
  {
    let (labels, wasInLoop) = (takeLoopLabels(), isInLoop)
    isInLoop = true
    defer { isInLoop = wasInLoop }
    var (check, update) = (try hoist(test), try hoist(step))
    if let test {
      let holds = try self.test(test)
      check.append(
        .plain { scope throws(ScriptError) in try holds(scope) ? .normal : .breaking(0) })
    }
    if let step = try value(ifAny: step) {
      update.append(.effect { scope throws(ScriptError) in _ = try step(scope) })
    }
    return .init(parts: [.all(check), try resumable(body), .all(update)], labels: labels)
  }

  private func resumable(_ syntax: ForLoop) throws(ParseError) -> Resumable {
    let start = syntax.start.map { [$0] } ?? []
    let labels = takeLoopLabels()
    return try declaring(Declarations.lexical(in: start), isOwnScope: syntax.hasFunctions) {
      () throws(ParseError) in
      let first = try resumable(start)
      var loop = try loop(syntax.condition, syntax.step, syntax.body)
      (loop.labels, loop.copiesScope) = (labels, syntax.hasFunctions)
      return .all([first, .loop(loop)])
    }
  }

  private func resumable(_ syntax: ForEach) throws(ParseError) -> Resumable {
    let (labels, wasInLoop) = (takeLoopLabels(), isInLoop)
    let (steps, values) = (try save(syntax.values), try value(syntax.values))
    isInLoop = true
    defer { isInLoop = wasInLoop }
    let body = try binding(syntax.pattern, syntax.kind, isOwnScope: syntax.hasFunctions) {
      () throws(ParseError) in try resumable(syntax.body)
    }
    let (isOf, isAsynchronous) = (syntax.isOf, syntax.isAsynchronous)
    let loop = Resumable.Iteration(
      start: { scope throws(ScriptError) in
        let (realm, subject) = (scope.realm, try values(scope))
        if isAsynchronous { return try realm.asynchronousIterator(of: subject) }
        return try isOf ? realm.iterator(of: subject) : realm.nameIterator(of: subject)
      }, body: body, labels: labels, isAsynchronous: isAsynchronous)
    return .all(steps + [.each(loop)])
  }
}
