/// Compiles loops.
extension Compiler {
  /// A loop's next action after its body completes: iterate, exit, or propagate the completion
  /// outward.
  enum Turn { case goOn, end, leave }

  /// - Parameter labels: the labels attached to this loop.
  @inline(__always)
  static func turn(after end: Completion, _ labels: [Int]) -> Turn {
    switch end {
    case .normal: .goOn
    case .breaking(0): .end
    case .continuing(let label): label == 0 || labels.contains(label) ? .goOn : .leave
    case .breaking, .returning: .leave
    }
  }

  func takeLoopLabels() -> [Int] {
    defer { loopLabels = [] }
    return loopLabels
  }

  func whileLoop(_ test: Expression, _ body: Statement) throws(Fault) -> Execution {
    let (labels, wasInLoop) = (takeLoopLabels(), isInLoop)
    isInLoop = true
    defer { isInLoop = wasInLoop }
    let test = try self.test(test)
    let body = try statement(body)
    return { scope throws(ScriptFault) in
      while try test(scope) {
        try scope.realm.step()
        let end = try body(scope)
        if case .normal = end { continue }
        switch Self.turn(after: end, labels) {
        case .goOn: continue
        case .end: return .normal
        case .leave: return end
        }
      }
      return .normal
    }
  }

  func doLoop(_ body: Statement, _ test: Expression) throws(Fault) -> Execution {
    let (labels, wasInLoop) = (takeLoopLabels(), isInLoop)
    isInLoop = true
    defer { isInLoop = wasInLoop }
    let body = try statement(body)
    let test = try self.test(test)
    return { scope throws(ScriptFault) in
      repeat {
        try scope.realm.step()
        let end = try body(scope)
        switch Self.turn(after: end, labels) {
        case .goOn: break
        case .end: return .normal
        case .leave: return end
        }
      } while try test(scope)
      return .normal
    }
  }

  // Compiles `for (init; test; update)`.

  func forLoop(_ loop: ForLoop) throws(Fault) -> Execution {
    let labels = takeLoopLabels()
    var lexical: [(name: String, isConstant: Bool)] = []
    if let start = loop.start { lexical = Declarations.lexical(in: [start]) }
    // Per-iteration bindings are needed only if a closure may capture them.
    let isFresh = loop.hasFunctions && !lexical.isEmpty
    return try inOwnNames(
      lexical: lexical, functions: [], hasFunctions: loop.hasFunctions, isFresh: true
    ) { () throws(Fault) in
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
      let run = isFresh ? Self.freshTurns(turns) : Self.turns(turns)
      guard let start else { return run }
      return { scope throws(ScriptFault) in
        _ = try start(scope)
        return try run(scope)
      }
    }
  }

  private struct LoopParts {
    var test: (Scope) throws(ScriptFault) -> Bool
    var step: Evaluation?
    var body: Execution
    var labels: [Int]
  }

  private static func turns(_ parts: LoopParts) -> Execution {
    let (test, body, labels) = (parts.test, parts.body, parts.labels)
    let step = parts.step ?? { _ in .undefined }
    return { scope throws(ScriptFault) in
      while try test(scope) {
        try scope.realm.step()
        let end = try body(scope)
        if case .normal = end {
        } else {
          switch turn(after: end, labels) {
          case .goOn: break
          case .end: return .normal
          case .leave: return end
          }
        }
        _ = try step(scope)
      }
      return .normal
    }
  }

  /// Runs each iteration in a copy of the previous iteration's scope.
  private static func freshTurns(_ parts: LoopParts) -> Execution {
    let (test, body, labels) = (parts.test, parts.body, parts.labels)
    let step = parts.step ?? { _ in .undefined }
    return { first throws(ScriptFault) in
      var scope = first
      defer { scope.releaseOwnFunctions() }
      while try test(scope) {
        try scope.realm.step()
        let end = try body(scope)
        switch turn(after: end, labels) {
        case .goOn: break
        case .end: return .normal
        case .leave: return end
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

  func forEach(_ loop: ForEach) throws(Fault) -> Execution {
    let labels = takeLoopLabels()
    let values = try value(loop.values)
    let place = place(loop.values.range)
    let wasInLoop = isInLoop
    isInLoop = true
    defer { isInLoop = wasInLoop }
    let run = try forEachTurn(loop)
    return { scope throws(ScriptFault) in
      let realm = scope.realm
      let subject = try values(scope)
      realm.place = place
      var result = Completion.normal
      func turn(_ value: ScriptValue) throws(ScriptFault) -> Bool {
        try realm.step()
        let end = try run(scope, value)
        if case .normal = end { return true }
        switch Self.turn(after: end, labels) {
        case .goOn: return true
        case .end: return false
        case .leave:
          result = end
          return false
        }
      }
      if loop.isOf {
        try realm.forEach(of: subject, turn)
      } else if !subject.isNothing {
        let object = try realm.object(from: subject)
        for name in realm.enumerableNames(of: object) {
          guard try realm.has(object, .name(name)) else { continue }
          guard try turn(.string(name)) else { break }
        }
      }
      return result
    }
  }

  /// Compiles one iteration, which binds the value to the pattern and then runs the body.
  private func forEachTurn(_ loop: ForEach) throws(Fault) -> (Scope, ScriptValue)
    throws(ScriptFault) -> Completion
  {
    guard let kind = loop.kind, kind != .hoisted else {
      let assign = try assignment(to: loop.pattern, isDeclaration: loop.kind != nil)
      let body = try statement(loop.body)
      return { scope, value throws(ScriptFault) in
        try assign(scope, value)
        return try body(scope)
      }
    }
    var names: [String] = []
    loop.pattern.collectNames(into: &names)
    let run = try inOwnNames(
      lexical: names.map { ($0, kind == .constant) }, functions: [],
      hasFunctions: loop.hasFunctions, isFresh: true
    ) { () throws(Fault) in
      let assign = try assignment(to: loop.pattern, isDeclaration: true)
      let body = try statement(loop.body)
      return { scope throws(ScriptFault) in
        let value = scope.realm.returned
        scope.realm.returned = .undefined
        try assign(scope, value)
        return try body(scope)
      }
    }
    return { scope, value throws(ScriptFault) in
      // Pass the value through the realm, because the iteration may run in a new scope.
      scope.realm.returned = value
      return try run(scope)
    }
  }
}
