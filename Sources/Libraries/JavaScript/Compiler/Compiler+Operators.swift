import EngineAPI

/// Compiles operators.
extension Compiler {
  typealias Test = (Scope) throws(ScriptError) -> Bool

  func operation(_ expression: Expression) throws(ParseError) -> Evaluation {
    switch expression.kind {
    case .prefix(let sign, let operand): return try prefix(sign, operand)
    case .typeOf(let operand): return try typeOf(operand)
    case .void(let operand):
      let evaluate = try value(operand)
      return { scope throws(ScriptError) in
        _ = try evaluate(scope)
        return .undefined
      }
    case .delete(let operand): return try deletion(operand)
    case .infix(let first, let operations):
      if operations.count > 3 { return try longInfix(first, operations, expression.range) }
      var result = try value(first)
      for (sign, operand) in operations {
        result = try infix(sign, result, operand, position(expression.range))
      }
      return result
    case .logical(let first, let operations): return try logical(first, operations)
    case .conditional(let test, let first, let second):
      let test = try self.test(test)
      let (first, second) = (try value(first), try value(second))
      return { scope in try test(scope) ? try first(scope) : try second(scope) }
    default: throw ParseError(message: "Invalid or unexpected token", range: expression.range)
    }
  }

  private func prefix(_ sign: Punctuator, _ operand: Expression) throws(ParseError) -> Evaluation {
    if sign == .minus, case .number(let number) = operand.kind,
      literalIndex(at: operand.range) == nil
    {
      return { _ in .number(-number) }
    }
    if sign == .not {
      let test = try self.test(operand)
      return { scope in .boolean(!(try test(scope))) }
    }
    let evaluate = try value(operand)
    let position = position(operand.range)
    return { scope throws(ScriptError) in
      let value = try evaluate(scope)
      if case .number(let number) = value {
        switch sign {
        case .minus: return .number(-number)
        case .bitNot: return .number(Double(~Realm.int32(number)))
        default: return value
        }
      }
      scope.realm.position = position
      return try scope.realm.prefix(sign, value)
    }
  }

  private func typeOf(_ operand: Expression) throws(ParseError) -> Evaluation {
    if case .name(let name) = operand.kind, names?.binding(of: name) == nil, name != "arguments" {
      return { scope throws(ScriptError) in
        .string(try scope.realm.variable(name)?.value.typeName ?? "undefined")
      }
    }
    let evaluate = try value(operand)
    return { scope in .string(try evaluate(scope).typeName) }
  }

  private func deletion(_ operand: Expression) throws(ParseError) -> Evaluation {
    let (position, isStrict) = (position(operand.range), isStrict)
    switch operand.kind {
    case .member(let base, let name, let isOptional):
      let key = Expression(.string(name), operand.range)
      return try deletion(Expression(.element(base, key, isOptional: isOptional), operand.range))
    case .element(let base, let key, let isOptional):
      let (base, key) = (try link(base), try value(key))
      return { scope throws(ScriptError) in
        let base = try base(scope)
        if case .absent = base { return .boolean(true) }
        if isOptional, base.isNullish { return .boolean(true) }
        let key = try scope.realm.propertyKey(try key(scope))
        scope.realm.position = position
        return .boolean(try scope.realm.delete(base, key, isStrict: isStrict))
      }
    case .chain(let inner), .parenthesized(let inner): return try deletion(inner)
    case .privateMember:
      throw ParseError(message: "Private fields can not be deleted", range: operand.range)
    case .name where isStrict:
      throw ParseError(
        message: "Delete of an unqualified identifier in strict mode.", range: operand.range)
    default: return { _ in .boolean(true) }
    }
  }

  // Binary operators.

  /// Compiles a long operator chain as one loop, so that thousands of operands do not overflow the
  /// stack.
  private func longInfix(
    _ first: Expression, _ operations: [(sign: Expression.Operator, Expression)],
    _ range: Range<Int>
  ) throws(ParseError) -> Evaluation {
    let start = try value(first)
    var steps: [InfixStep] = []
    for (sign, operand) in operations {
      // The accumulated value is the left operand of each step.
      steps.append(
        InfixStep(operand: try value(operand), apply: try infix(sign, position(range))))
    }
    return { scope throws(ScriptError) in
      var value = try start(scope)
      for step in steps {
        let operand = try step.operand(scope)
        value = try step.apply(value, operand, scope.realm)
      }
      return value
    }
  }

  private struct InfixStep {
    let operand: Evaluation
    let apply: Application
  }

  private typealias Application = (ScriptValue, ScriptValue, Realm) throws(ScriptError) ->
    ScriptValue

  private func infix(_ operation: Expression.Operator, _ position: ScriptPosition)
    throws(ParseError)
    -> Application
  {
    switch operation {
    case .isInstance:
      return { a, b, realm throws(ScriptError) in
        realm.position = position
        return .boolean(try realm.isInstance(a, of: b))
      }
    case .isIn:
      return { a, b, realm throws(ScriptError) in
        realm.position = position
        guard case .object(let object) = b else {
          throw realm.typeError(
            "Cannot use 'in' operator to search for '\(try realm.text(of: a))' in"
              + " \(try realm.text(of: b))")
        }
        return .boolean(try realm.has(object, try realm.propertyKey(a)))
      }
    case .sign(let sign):
      switch sign {
      case .strictEqual: return { a, b, _ in .boolean(a === b) }
      case .strictNotEqual: return { a, b, _ in .boolean(!(a === b)) }
      case .equal:
        return { a, b, realm throws(ScriptError) in .boolean(try realm.isEqual(a, b)) }
      case .notEqual:
        return { a, b, realm throws(ScriptError) in .boolean(!(try realm.isEqual(a, b))) }
      case .less, .greater, .lessOrEqual, .greaterOrEqual:
        return { a, b, realm throws(ScriptError) in
          if case .number(let x) = a, case .number(let y) = b {
            return .boolean(Realm.holds(sign, x, y))
          }
          return .boolean(try realm.compare(sign, a, b))
        }
      case .plus:
        return { a, b, realm throws(ScriptError) in
          if case .number(let x) = a, case .number(let y) = b { return .number(x + y) }
          realm.position = position
          return try realm.add(a, b)
        }
      default:
        return { a, b, realm throws(ScriptError) in
          if case .number(let x) = a, case .number(let y) = b {
            return .number(Realm.apply(sign, x, y))
          }
          realm.position = position
          return try realm.arithmetic(sign, a, b)
        }
      }
    }
  }

  private func infix(
    _ operation: Expression.Operator, _ left: @escaping Evaluation, _ operand: Expression,
    _ position: ScriptPosition
  ) throws(ParseError) -> Evaluation {
    let right = try value(operand)
    if case .sign(let sign) = operation, let quick = Self.fastPath(sign, left, right, position) {
      return quick
    }
    let apply = try infix(operation, position)
    return { scope throws(ScriptError) in
      let left = try left(scope)
      return try apply(left, try right(scope), scope.realm)
    }
  }

  /// Specialized closures for the most common operators, which avoid an indirect call.
  private static func fastPath(
    _ sign: Punctuator, _ left: @escaping Evaluation, _ right: @escaping Evaluation,
    _ position: ScriptPosition
  ) -> Evaluation? {
    switch sign {
    case .plus:
      return { scope throws(ScriptError) in
        let a = try left(scope)
        let b = try right(scope)
        if case .number(let x) = a, case .number(let y) = b { return .number(x + y) }
        scope.realm.position = position
        return try scope.realm.add(a, b)
      }
    case .minus:
      return { scope throws(ScriptError) in
        let a = try left(scope)
        let b = try right(scope)
        if case .number(let x) = a, case .number(let y) = b { return .number(x - y) }
        scope.realm.position = position
        return try scope.realm.arithmetic(.minus, a, b)
      }
    case .times:
      return { scope throws(ScriptError) in
        let a = try left(scope)
        let b = try right(scope)
        if case .number(let x) = a, case .number(let y) = b { return .number(x * y) }
        scope.realm.position = position
        return try scope.realm.arithmetic(.times, a, b)
      }
    default: return nil
    }
  }

  private struct LogicalStep {
    let sign: Punctuator
    let operand: Evaluation
  }

  private func logical(_ first: Expression, _ operations: [(sign: Punctuator, Expression)])
    throws(ParseError) -> Evaluation
  {
    let start = try value(first)
    var parts: [LogicalStep] = []
    for (sign, operand) in operations {
      parts.append(LogicalStep(sign: sign, operand: try value(operand)))
    }
    return { scope throws(ScriptError) in
      var value = try start(scope)
      for part in parts {
        if Self.shortCircuits(part.sign, value) { return value }
        value = try part.operand(scope)
      }
      return value
    }
  }

  /// Whether the left operand of `&&`, `||` or `??` is the result.
  @inline(__always)
  static func shortCircuits(_ sign: Punctuator, _ value: ScriptValue) -> Bool {
    switch sign {
    case .and: !value.isTruthy
    case .or: value.isTruthy
    default: !value.isNullish
    }
  }

  // Boolean tests.

  /// Compiles an expression that is used only for its truthiness.
  func test(_ expression: Expression) throws(ParseError) -> Test {
    switch expression.kind {
    case .parenthesized(let inner): return try test(inner)
    case .prefix(.not, let inner):
      let test = try self.test(inner)
      return { scope in !(try test(scope)) }
    case .infix(let first, let operations) where operations.count == 1:
      guard case .sign(let sign) = operations[0].sign,
        [.less, .greater, .lessOrEqual, .greaterOrEqual, .strictEqual, .strictNotEqual].contains(
          sign)
      else { break }
      let (left, right) = (try value(first), try value(operations[0].1))
      return Self.comparison(sign, left, right)
    default: break
    }
    let evaluate = try value(expression)
    return { scope throws(ScriptError) in
      let value = try evaluate(scope)
      if case .boolean(let flag) = value { return flag }
      return value.isTruthy
    }
  }

  private static func comparison(
    _ sign: Punctuator, _ left: @escaping Evaluation, _ right: @escaping Evaluation
  ) -> Test {
    switch sign {
    case .strictEqual: return { scope in try left(scope) === right(scope) }
    case .strictNotEqual: return { scope in !(try left(scope) === right(scope)) }
    case .less:
      return { scope throws(ScriptError) in
        let a = try left(scope)
        let b = try right(scope)
        if case .number(let x) = a, case .number(let y) = b { return x < y }
        return try scope.realm.compare(.less, a, b)
      }
    default:
      return { scope throws(ScriptError) in
        let a = try left(scope)
        let b = try right(scope)
        if case .number(let x) = a, case .number(let y) = b { return Realm.holds(sign, x, y) }
        return try scope.realm.compare(sign, a, b)
      }
    }
  }
}

extension Realm {
  func prefix(_ sign: Punctuator, _ value: ScriptValue) throws(ScriptError) -> ScriptValue {
    let primitive = try primitive(of: value, prefers: .number)
    guard case .bigInteger(let number) = primitive else {
      let number = try self.number(of: primitive)
      switch sign {
      case .minus: return .number(-number)
      case .bitNot: return .number(Double(~Self.int32(number)))
      default: return .number(number)
      }
    }
    switch sign {
    case .minus: return .bigInteger(BigInteger(number.value.negated))
    case .bitNot: return .bigInteger(BigInteger(number.value.negated - .one))
    default: throw typeError("Cannot convert a BigInt value to a number")
    }
  }
}
