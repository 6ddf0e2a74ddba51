import EngineAPI

/// Boolean operators and comparisons, with three-valued logic.
extension QueryCompiler {
  func logic(_ expression: Expression, in scope: Scope) throws(EngineError) -> CompiledExpression {
    switch expression.kind {
    case .binary(let operation, let left, let right):
      let first = try condition(left, in: scope)
      let second = try condition(right, in: scope)
      return CompiledExpression(.boolean) { (frame) throws(EngineError) in
        let a = try first(frame)
        if operation == .and, a == false { return .boolean(false) }
        if operation == .or, a == true { return .boolean(true) }
        let b = try second(frame)
        return Self.value(Self.combine(operation, a, b))
      }
    case .not(let operand):
      let test = try condition(operand, in: scope)
      return CompiledExpression(.boolean) { (frame) throws(EngineError) in
        Self.value(try test(frame).map { !$0 })
      }
    case .isNull(let operand, let isNegated):
      acceptsPatterns = false
      let evaluate = try compile(operand, in: scope).evaluate
      return CompiledExpression(.boolean) { (frame) throws(EngineError) in
        .boolean(try evaluate(frame).isNull != isNegated)
      }
    case .isType(let operand, let type, let isNegated):
      acceptsPatterns = false
      let evaluate = try compile(operand, in: scope).evaluate
      let readsElements = type.members.contains { $0.element != nil }
      return CompiledExpression(.boolean) { (frame) throws(EngineError) in
        let value = try evaluate(frame)
        if readsElements { try frame.context.measure(value) }
        return .boolean(type.holds(value) != isNegated)
      }
    case .comparison(let first, let others): return try comparison(first, others, in: scope)
    default: preconditionFailure("the caller has checked the kind")
    }
  }

  private static func value(_ truth: Bool?) -> GraphValue { truth.map { .boolean($0) } ?? .null }

  private static func combine(_ operation: BinaryOperator, _ a: Bool?, _ b: Bool?) -> Bool? {
    switch operation {
    case .and: a == false || b == false ? false : a == nil || b == nil ? nil : true
    case .or: a == true || b == true ? true : a == nil || b == nil ? nil : false
    default:
      if let a, let b { a != b } else { nil }
    }
  }

  /// Compiles an operand of AND, OR, XOR or NOT. The closure returns nil for unknown.
  private func condition(_ expression: Expression, in scope: Scope) throws(EngineError)
    -> (Frame) throws(EngineError) -> Bool?
  {
    acceptsPatterns = true
    defer { acceptsPatterns = false }
    let compiled = try compile(expression, in: scope)
    guard compiled.type.mayBe(.boolean) else {
      throw mismatch("Boolean", compiled.type, at: expression.span)
    }
    let evaluate = compiled.evaluate
    return { (frame) throws(EngineError) in
      switch try evaluate(frame) {
      case .boolean(let value): return value
      case .null: return nil
      case let other: throw .type("Expected Boolean but was \(other.typeName)")
      }
    }
  }

  private func comparison(_ first: Expression, _ others: [Comparison], in scope: Scope)
    throws(EngineError) -> CompiledExpression
  {
    acceptsPatterns = false
    let left = try compile(first, in: scope).evaluate
    let rights = try others.map { (other) throws(EngineError) in
      (other.operation, try compile(other.right, in: scope).evaluate)
    }
    if rights.count == 1 {
      let (operation, right) = rights[0]
      return CompiledExpression(.boolean) { (frame) throws(EngineError) in
        let (a, b) = (try left(frame), try right(frame))
        try frame.context.admitComparison(a, b)
        return Self.value(Self.compare(operation, a, b))
      }
    }
    return CompiledExpression(.boolean) { (frame) throws(EngineError) in
      var value = try left(frame)
      var result: Bool? = true
      for (operation, right) in rights {
        let next = try right(frame)
        try frame.context.admitComparison(value, next)
        result = Self.combine(.and, result, Self.compare(operation, value, next))
        if result == false { return .boolean(false) }
        value = next
      }
      return Self.value(result)
    }
  }

  static func compare(_ operation: Comparison.Operator, _ a: GraphValue, _ b: GraphValue) -> Bool? {
    switch operation {
    case .equal: return GraphValue.equals(a, b)
    case .unequal: return GraphValue.equals(a, b).map { !$0 }
    default: break
    }
    guard !a.isNull, !b.isNull, let relation = GraphValue.relation(a, b) else { return nil }
    return switch (operation, relation) {
    case (.less, .less), (.greater, .greater), (.lessOrEqual, .less), (.lessOrEqual, .equal),
      (.greaterOrEqual, .greater), (.greaterOrEqual, .equal):
      true
    default: false
    }
  }
}
