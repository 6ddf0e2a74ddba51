import EngineAPI

/// CASE, list comprehensions, quantifiers and `reduce`.
extension QueryCompiler {
  func choice(_ choice: CypherCase, in scope: Scope) throws(EngineError) -> CompiledExpression {
    try self.choice(choice, in: scope) { (result) throws(EngineError) in
      try compile(result, in: scope)
    }
  }

  /// - Parameter result: compiles the result of a branch.
  private func choice(
    _ choice: CypherCase, in scope: Scope,
    result: (Expression) throws(EngineError) -> CompiledExpression
  ) throws(EngineError) -> CompiledExpression {
    var tested = scope
    let subject = try choice.subject.map { (value) throws(EngineError) in
      let (compiled, slot) = (try compile(value, in: scope), makeSlot())
      tested.add(CypherCase.subjectName, slot: slot, type: compiled.type)
      return (slot: slot, evaluate: compiled.evaluate)
    }
    let branches = try choice.branches.map { (branch) throws(EngineError) in
      let tests = try branch.conditions.map { (condition) throws(EngineError) in
        try filter(condition, in: tested)
      }
      return (tests: tests, result: try result(branch.result))
    }
    let otherwise = try choice.otherwise.map(result)
    let types = (branches.map(\.result.type) + [otherwise?.type ?? .null]).filter { $0 != .null }
    let type = types.allSatisfy { $0 == types.first } ? types.first ?? .null : .any
    return CompiledExpression(type) { (frame) throws(EngineError) in
      if let subject { frame.slots[subject.slot] = try subject.evaluate(frame) }
      for branch in branches {
        for test in branch.tests where try test(frame) { return try branch.result.evaluate(frame) }
      }
      return try otherwise?.evaluate(frame) ?? .null
    }
  }

  /// Returns a nested scope with a loop variable, and that variable's slot.
  private func inner(_ scope: Scope, _ variable: String, _ type: ValueType = .any) -> (Scope, Int) {
    var inner = scope
    let slot = makeSlot()
    inner.add(variable, slot: slot, type: type)
    return (inner, slot)
  }

  /// Compiles the list that a loop iterates over. As in Neo4j, a non-list value is treated as a
  /// one-element list.
  private func elements(_ list: Expression, in scope: Scope) throws(EngineError)
    -> (type: ValueType, evaluate: (Frame) throws(EngineError) -> [GraphValue]?)
  {
    let compiled = try compile(list, in: scope)
    let evaluate = { (frame: Frame) throws(EngineError) -> [GraphValue]? in
      switch try compiled.evaluate(frame).unpacked {
      case .null: nil
      case .list(let values): values
      case let value: [value]
      }
    }
    guard compiled.type.mayBe(.list) else {
      throw mismatch("List<Any>", compiled.type, at: list.span)
    }
    if case .list(let values) = list.kind, let first = values.first?.literalType,
      values.allSatisfy({ $0.literalType == first })
    {
      return (first, evaluate)
    }
    return (compiled.type == .relationships ? .relationship : .any, evaluate)
  }

  func comprehension(_ list: Comprehension, in scope: Scope) throws(EngineError)
    -> CompiledExpression
  {
    let (type, elements) = try elements(list.list, in: scope)
    let (inner, slot) = inner(scope, list.variable, type)
    let condition = try list.condition.map { (part) throws(EngineError) in
      try filter(part, in: inner)
    }
    let result = try list.result.map { (part) throws(EngineError) in
      try compile(part, in: inner).evaluate
    }
    return CompiledExpression(.list) { (frame) throws(EngineError) in
      guard let values = try elements(frame) else { return .null }
      var results: [GraphValue] = []
      for value in values {
        try frame.context.compute()
        frame.slots[slot] = value
        if let condition, !(try condition(frame)) { continue }
        try frame.context.append(try result?(frame) ?? value, to: &results)
      }
      return .list(results)
    }
  }

  func quantified(
    _ quantifier: Quantifier, _ variable: String, _ list: Expression, _ condition: Expression?,
    in scope: Scope
  ) throws(EngineError) -> CompiledExpression {
    let (type, elements) = try elements(list, in: scope)
    let (inner, slot) = inner(scope, variable, type)
    acceptsPatterns = true
    let test = try condition.map { (part) throws(EngineError) in try compile(part, in: inner) }
    acceptsPatterns = false
    if let test, !test.type.mayBe(.boolean) {
      throw mismatch("Boolean", test.type, at: condition?.span ?? list.span)
    }
    return CompiledExpression(.boolean) { (frame) throws(EngineError) in
      guard let values = try elements(frame) else { return .null }
      var (trueCount, unknownCount) = (0, 0)
      for value in values {
        try frame.context.compute()
        frame.slots[slot] = value
        switch try test?.evaluate(frame) ?? .boolean(true) {
        case .boolean(true): trueCount += 1
        case .boolean(false): if quantifier == .all { return .boolean(false) }
        case .null: unknownCount += 1
        case let other: throw .type("Expected Boolean but was \(other.typeName)")
        }
        if trueCount > 0, quantifier == .any { return .boolean(true) }
        if trueCount > 0, quantifier == .none { return .boolean(false) }
        if trueCount > 1, quantifier == .single { return .boolean(false) }
      }
      if unknownCount > 0 { return .null }
      switch quantifier {
      case .all, .none: return .boolean(true)
      case .any: return .boolean(false)
      case .single: return .boolean(trueCount == 1)
      }
    }
  }

  func reduce(_ reduction: Reduction, in scope: Scope) throws(EngineError)
    -> CompiledExpression
  {
    let initial = try compile(reduction.initial, in: scope)
    let (type, elements) = try elements(reduction.list, in: scope)
    var (inner, slot) = inner(scope, reduction.variable, type)
    let total = makeSlot()
    inner.add(reduction.accumulator, slot: total, type: .any)
    let isAppending = reduction.result.appends(to: reduction.accumulator)
    let result =
      isAppending
      ? try appending(reduction.result, to: total, in: inner)
      : try compile(reduction.result, in: inner)
    // Each step can nest the value by at most the depth of its expression. Appending adds no
    // nesting.
    let interval = isAppending ? Int.max : max(1, 256 / reduction.result.depth)
    return CompiledExpression(.any) { (frame) throws(EngineError) in
      guard let values = try elements(frame) else { return .null }
      frame.slots[total] = try initial.evaluate(frame)
      for (index, value) in values.enumerated() {
        try frame.context.compute()
        frame.slots[slot] = value
        frame.slots[total] = try result.evaluate(frame)
        // Check the accumulator periodically, because only `reduce` can nest a value without bound.
        let shouldMeasure = index % interval == interval - 1 || index == values.count - 1
        if shouldMeasure { try frame.context.measure(frame.slots[total]) }
      }
      return frame.slots[total]
    }
  }

  /// Compiles the step of a `reduce` so that it takes the accumulator out of its slot. A list or a
  /// string then has one owner, and grows without being copied.
  /// - Precondition: the step ``Expression/appends(to:)`` the accumulator.
  private func appending(_ step: Expression, to slot: Int, in scope: Scope) throws(EngineError)
    -> CompiledExpression
  {
    try checkDepth()
    switch step.kind {
    case .caseExpression(let choice):
      return try self.choice(choice, in: scope) { (result) throws(EngineError) in
        try appending(result, to: slot, in: scope)
      }
    case .binary(let operation, let left, let right):
      let first = try appending(left, to: slot, in: scope).evaluate
      let second = try compile(right, in: scope).evaluate
      // The right operand may read the accumulator only if the left operand is the bare
      // accumulator.
      let isRightFirst = left.parts.isEmpty
      return CompiledExpression(.any) { (frame) throws(EngineError) in
        var addend = isRightFirst ? try second(frame) : .null
        var sum = try first(frame)
        if !isRightFirst { addend = try second(frame) }
        if addend.isContainer { try frame.context.measure(addend) }
        try Arithmetic.add(addend, to: &sum, operation, frame.context)
        return sum
      }
    default:
      return CompiledExpression(.any) { frame in
        var value = GraphValue.null
        swap(&value, &frame.slots[slot])
        return value
      }
    }
  }
}

extension Expression {
  /// Whether its value is a variable with anything added at the end: `sum + x + ','`, or a CASE of
  /// such expressions.
  fileprivate func appends(to name: String) -> Bool {
    switch kind {
    case .variable(name): true
    case .binary(.add, let left, let right), .binary(.concatenate, let left, let right):
      left.appends(to: name) && (left.parts.isEmpty || !right.freeVariables.contains(name))
    case .caseExpression(let choice):
      choice.branches.allSatisfy { $0.result.appends(to: name) }
        && choice.otherwise?.appends(to: name) != false
    default: false
    }
  }

  /// The type of a scalar literal; nil for any other expression.
  fileprivate var literalType: ValueType? {
    switch kind {
    case .boolean: .boolean
    case .integer: .integer
    case .float: .float
    case .text: .text
    default: nil
    }
  }
}
