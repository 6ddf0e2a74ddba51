/// Compiles loops.
extension Compiler {
  /// A loop's next action after its body completes: iterate, exit, or propagate the completion
  /// outward.
  enum LoopAction { case iterate, exit, propagate }

  /// - Parameter labels: the labels attached to this loop.
  @inline(__always)
  static func action(after end: Completion, _ labels: [Int]) -> LoopAction {
    switch end {
    case .normal: .iterate
    case .breaking(0): .exit
    case .continuing(let label): label == 0 || labels.contains(label) ? .iterate : .propagate
    case .breaking, .returning: .propagate
    }
  }

  func takeLoopLabels() -> [Int] {
    defer { loopLabels = [] }
    return loopLabels
  }

  func whileLoop(_ test: Expression, _ body: Statement) throws(ParseError) -> Execution {
    let (labels, wasInLoop) = (takeLoopLabels(), isInLoop)
    isInLoop = true
    defer { isInLoop = wasInLoop }
    let test = try self.test(test)
    let body = try statement(body)
    return { scope throws(ScriptError) in
      while try test(scope) {
        try scope.realm.step()
        let end = try body(scope)
        if case .normal = end { continue }
        switch Self.action(after: end, labels) {
        case .iterate: continue
        case .exit: return .normal
        case .propagate: return end
        }
      }
      return .normal
    }
  }

  func doLoop(_ body: Statement, _ test: Expression) throws(ParseError) -> Execution {
    let (labels, wasInLoop) = (takeLoopLabels(), isInLoop)
    isInLoop = true
    defer { isInLoop = wasInLoop }
    let body = try statement(body)
    let test = try self.test(test)
    return { scope throws(ScriptError) in
      repeat {
        try scope.realm.step()
        let end = try body(scope)
        switch Self.action(after: end, labels) {
        case .iterate: break
        case .exit: return .normal
        case .propagate: return end
        }
      } while try test(scope)
      return .normal
    }
  }

  // Compiles `for (init; test; update)`.

  func forLoop(_ loop: ForLoop) throws(ParseError) -> Execution {
    let labels = takeLoopLabels()
    var lexical: [(name: String, isConstant: Bool)] = []
    if let start = loop.start { lexical = Declarations.lexical(in: [start]) }
    // Per-iteration bindings are needed only if a closure may capture them.
    let isFresh = loop.hasFunctions && !lexical.isEmpty
    return try withLexicalScope(
      lexical: lexical, functions: [], hasFunctions: loop.hasFunctions, isFresh: true
    ) { () throws(ParseError) in
      var start: Execution?
      if let first = loop.start { start = try statement(first) }
      let wasInLoop = isInLoop
      isInLoop = true
      defer { isInLoop = wasInLoop }
      var test: Test = { _ in true }
      if let condition = loop.condition { test = try self.test(condition) }
      let step = try value(ifAny: loop.step)
      let body = try statement(loop.body)
      let turns = LoopParts(test: test, step: step, body: body, labels: labels)
      let run = isFresh ? Self.iterationsWithFreshScopes(turns) : Self.iterations(turns)
      guard let start else { return run }
      return { scope throws(ScriptError) in
        _ = try start(scope)
        return try run(scope)
      }
    }
  }

  private struct LoopParts {
    var test: (Scope) throws(ScriptError) -> Bool
    var step: Evaluation?
    var body: Execution
    var labels: [Int]
  }

  private static func iterations(_ parts: LoopParts) -> Execution {
    let (test, body, labels) = (parts.test, parts.body, parts.labels)
    let step = parts.step ?? { _ in .undefined }
    return { scope throws(ScriptError) in
      while try test(scope) {
        try scope.realm.step()
        let end = try body(scope)
        if case .normal = end {
        } else {
          switch action(after: end, labels) {
          case .iterate: break
          case .exit: return .normal
          case .propagate: return end
          }
        }
        _ = try step(scope)
      }
      return .normal
    }
  }

  /// Runs each iteration in a copy of the previous iteration's scope.
  private static func iterationsWithFreshScopes(_ parts: LoopParts) -> Execution {
    let (test, body, labels) = (parts.test, parts.body, parts.labels)
    let step = parts.step ?? { _ in .undefined }
    return { first throws(ScriptError) in
      var scope = first
      defer { scope.releaseOwnFunctions() }
      while try test(scope) {
        try scope.realm.step()
        let end = try body(scope)
        switch action(after: end, labels) {
        case .iterate: break
        case .exit: return .normal
        case .propagate: return end
        }
        let next = scope.copy()
        scope.releaseOwnFunctions()
        scope = next
        _ = try step(scope)
      }
      return .normal
    }
  }

  // Compiles `for (a of b)` and `for (a in b)`.

  func forEach(_ loop: ForEach) throws(ParseError) -> Execution {
    let labels = takeLoopLabels()
    let values = try value(loop.values)
    let position = position(loop.values.range)
    let wasInLoop = isInLoop
    isInLoop = true
    defer { isInLoop = wasInLoop }
    let run = try forEachIteration(loop)
    return { scope throws(ScriptError) in
      let realm = scope.realm
      let subject = try values(scope)
      realm.position = position
      var result = Completion.normal
      func turn(_ value: ScriptValue) throws(ScriptError) -> Bool {
        try realm.step()
        let end = try run(scope, value)
        if case .normal = end { return true }
        switch Self.action(after: end, labels) {
        case .iterate: return true
        case .exit: return false
        case .propagate:
          result = end
          return false
        }
      }
      if loop.isOf {
        try realm.forEach(of: subject, turn)
      } else {
        let names = try realm.nameIterator(of: subject)
        while let name = try names.next(), try turn(name) {}
      }
      return result
    }
  }

  /// Compiles one iteration, which binds the value to the pattern and then runs the body.
  private func forEachIteration(_ loop: ForEach) throws(ParseError) -> (Scope, ScriptValue)
    throws(ScriptError) -> Completion
  {
    guard let kind = loop.kind, kind != .hoisted else {
      let assign = try assignment(to: loop.pattern, isDeclaration: loop.kind != nil)
      let body = try statement(loop.body)
      return { scope, value throws(ScriptError) in
        try assign(scope, value)
        return try body(scope)
      }
    }
    var names: [String] = []
    loop.pattern.collectNames(into: &names)
    let run = try withLexicalScope(
      lexical: names.map { ($0, kind == .constant) }, functions: [],
      hasFunctions: loop.hasFunctions, isFresh: true
    ) { () throws(ParseError) in
      let assign = try assignment(to: loop.pattern, isDeclaration: true)
      let body = try statement(loop.body)
      return { scope throws(ScriptError) in
        let value = scope.realm.returned
        scope.realm.returned = .undefined
        try assign(scope, value)
        return try body(scope)
      }
    }
    return { scope, value throws(ScriptError) in
      // Pass the value through the realm, because the iteration may run in a new scope.
      scope.realm.returned = value
      return try run(scope)
    }
  }
}
