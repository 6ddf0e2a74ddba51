/// Moves each `await` and `yield` out of its expression, into a step that can be resumed.
///
///     total += f(a, await b)   ─►   t1 = total; t2 = f; t3 = a; t4 = await b
///                                   total = t1 + t2(t3, t4)
///
/// Everything that the language evaluates before the suspension is saved in a temporary, because
/// other code may change it meanwhile. The tree is rewritten to read the temporaries, and is then
/// compiled like any other expression.
extension Compiler {
  /// Whether the current function can be suspended within a range of the text.
  func suspends(in range: Range<Int>) -> Bool {
    var (low, high) = (0, suspensionOffsets.count)
    while low < high {
      let middle = (low + high) / 2
      if suspensionOffsets[middle] < range.lowerBound { low = middle + 1 } else { high = middle }
    }
    return low < suspensionOffsets.count && suspensionOffsets[low] < range.upperBound
  }

  /// Removes the suspensions from an expression.
  /// - Returns: the steps that must run directly before it is evaluated.
  func hoist(_ expression: Expression?) throws(ParseError) -> [Resumable] {
    guard let expression, suspends(in: expression.range) else { return [] }
    try checkDepth(expression.range)
    switch expression.kind {
    case .awaiting, .yield: return try hoistSuspension(expression)
    case .conditional, .logical: return try hoistBranches(expression)
    case .assign, .update: return try hoistAssignment(expression)
    case .call(let callee, let arguments, let isOptional):
      return try hoist(arguments, after: callee, isOptional: isOptional)
    case .taggedTemplate(let tag, _, _, let values):
      return try hoist(values, after: tag, isOptional: false)
    case .element(let base, let key, let isOptional):
      return try hoist([key], after: base, isOptional: isOptional)
    case .prefix(_, let inner), .typeOf(let inner), .void(let inner), .delete(let inner),
      .step(_, _, let inner), .member(let inner, _, _), .privateMember(let inner, _, _),
      .superMember(let inner), .chain(let inner), .spread(let inner), .parenthesized(let inner):
      return try hoist(inner)
    default: return try hoist(operands: Self.operands(of: expression))
    }
  }

  /// The operands of an expression that evaluates all of them in order. An operand that is copied
  /// or converted as soon as it is evaluated is rewritten to do that itself.
  private static func operands(of expression: Expression) -> [Expression] {
    switch expression.kind {
    case .sequence(let parts), .superCall(let parts): return parts
    case .array(let elements): return elements.compactMap { $0 }
    case .infix(let first, let operations): return [first] + operations.map { $0.1 }
    case .new(let callee, let arguments): return [callee] + arguments
    case .classDefinition(let syntax):
      return ([syntax.parent] + syntax.members.map(\.key.expression)).compactMap { $0 }
    case .template(_, let values):
      for value in values.dropLast() { value.kind = .template(["", ""], [value.copy()]) }
      return values
    case .object(let parts):
      var operands: [Expression?] = []
      for (index, part) in parts.enumerated() {
        operands.append(part.key.expression)
        switch part.value {
        case .spread(let value) where index < parts.count - 1:
          value.kind = .object([ObjectPart(key: part.key, value: .spread(value.copy()))])
          operands.append(value)
        case .value(let value), .shorthand(let value), .spread(let value): operands.append(value)
        case .getter, .setter: break
        }
      }
      return operands.compactMap { $0 }
    default: return []
    }
  }

  private func hoist(operands: [Expression]) throws(ParseError) -> [Resumable] {
    guard let last = operands.lastIndex(where: { suspends(in: $0.range) }) else { return [] }
    var steps: [Resumable] = []
    for operand in operands[..<last] { steps += try save(operand) }
    return try steps + hoist(operands[last])
  }

  private func hoistSuspension(_ expression: Expression) throws(ParseError) -> [Resumable] {
    var steps: [Resumable] = []
    let position = position(expression.range)
    if case .awaiting(let operand) = expression.kind {
      steps = try hoist(operand)
      steps.append(.awaiting(try value(operand), position))
    } else if case .yield(let operand, let isDelegating) = expression.kind {
      steps = try hoist(operand)
      var evaluate: Evaluation = try value(ifAny: operand) ?? { _ in .undefined }
      if isInAsynchronousFunction, !isDelegating {
        steps.append(.awaiting(evaluate, position))
        evaluate = Self.received
      }
      steps.append(isDelegating ? .delegating(evaluate) : .yield(evaluate))
    }
    return steps + [.storing(Self.received, in: replaceWithTemporary(expression))]
  }

  private func hoistBranches(_ expression: Expression) throws(ParseError) -> [Resumable] {
    let kind = expression.kind
    let slot = replaceWithTemporary(expression)
    func branch(_ operand: Expression) throws(ParseError) -> [Resumable] {
      try hoist(operand) + [.storing(value(operand), in: slot)]
    }
    var steps: [Resumable] = []
    if case .conditional(let condition, let first, let second) = kind {
      steps = try hoist(condition)
      steps.append(try .when(test(condition), branch(first), otherwise: branch(second)))
    } else if case .logical(let first, let operations) = kind {
      steps = try branch(first)
      for (sign, operand) in operations {
        steps.append(.when({ !Self.shortCircuits(sign, $0.values[slot]) }, try branch(operand)))
      }
    }
    return steps
  }

  /// Hoists from a call or a subscript, whose operands are skipped if a `?.` short-circuits.
  private func hoist(_ operands: [Expression], after base: Expression, isOptional: Bool)
    throws(ParseError) -> [Resumable]
  {
    let steps = try hoist(base)
    guard operands.contains(where: { suspends(in: $0.range) }) else { return steps }
    let (find, receiver) = (try linkedCallee(base), Binding(layout))
    let (slot, receiverSlot) = (replaceWithTemporary(base, receiver: receiver), receiver.slot)
    let continues: Test = { scope throws(ScriptError) in
      let (value, this) = try find(scope)
      (scope.values[slot], scope.values[receiverSlot]) = (value, this)
      if case .absent = value { return false }
      return !(isOptional && value.isNullish)
    }
    return steps + [.when(continues, try hoist(operands: operands))]
  }

  // MARK: - Temporaries

  /// Reads the value that the previous step has left in ``Realm/returned``.
  static var received: Evaluation { { $0.realm.returned } }

  /// - Returns: the temporary's slot in the current scope.
  func replaceWithTemporary(_ expression: Expression, receiver: Binding? = nil) -> Int {
    let binding = Binding(layout)
    expression.kind = .temporary(binding, receiver: receiver, text: Self.text(of: expression))
    return binding.slot
  }

  func temporary() -> (expression: Expression, slot: Int) {
    let expression = Expression(.null, 0..<0)
    return (expression, replaceWithTemporary(expression))
  }

  /// Evaluates an expression now, and rewrites it to read the result.
  func save(_ expression: Expression?) throws(ParseError) -> [Resumable] {
    guard let expression else { return [] }
    let steps = try hoist(expression)
    switch expression.kind {
    case .temporary, .function, .string, .number: return steps
    case .spread(let inner):
      let elements = try value(Expression(.array([expression]), expression.range))
      return steps + [.storing(elements, in: replaceWithTemporary(inner))]
    default:
      let evaluate = try value(expression)
      return steps + [.storing(evaluate, in: replaceWithTemporary(expression))]
    }
  }

  // MARK: - Assignments

  /// Evaluates the object and the key of an assignment's target.
  private func save(target: Expression) throws(ParseError) -> [Resumable] {
    switch target.kind {
    case .parenthesized(let inner): try save(target: inner)
    case .member(let inner, _, _), .privateMember(let inner, _, _), .superMember(let inner):
      try save(inner)
    case .element(let base, let key, _): try save(base) + save(key)
    default: []
    }
  }

  private func hoistAssignment(_ expression: Expression) throws(ParseError) -> [Resumable] {
    switch expression.kind {
    case .assign(.reference(let target), let source):
      return try save(target: target) + hoist(source)
    case .assign(let pattern, let source):
      let steps = try hoist(source)
      guard suspends(in: pattern.range) else { return steps }
      let store = Resumable.storing(try value(source), in: replaceWithTemporary(expression))
      return try steps + [store] + assign(expression, to: pattern, isDeclaration: false)
    case .update(let sign, let target, let operand):
      let old = temporary()
      let steps = try save(target: target) + [.storing(value(target), in: old.slot)]
      var pattern = Pattern.reference(target)
      if case .name(let name) = target.kind { pattern = .name(name, target.range) }
      if sign == .and || sign == .or || sign == .coalesce {
        let assignment = Expression(.assign(pattern, operand), operand.range)
        expression.kind = .logical(old.expression, [(sign, assignment)])
      } else {
        let result = Expression(.infix(old.expression, [(.sign(sign), operand)]), operand.range)
        expression.kind = .assign(pattern, result)
      }
      return try steps + hoist(expression)
    default: return []
    }
  }

  /// Assigns a hoisted expression to a pattern, whose keys and default values may suspend.
  func assign(_ source: Expression, to pattern: Pattern, isDeclaration: Bool) throws(ParseError)
    -> [Resumable]
  {
    func step(_ source: Expression, _ pattern: Pattern) throws(ParseError) -> Resumable {
      let evaluate = try named(source, pattern)
      let assign = try assignment(to: pattern, isDeclaration: isDeclaration)
      return .effect { scope throws(ScriptError) in try assign(scope, try evaluate(scope)) }
    }
    guard suspends(in: pattern.range) else { return [try step(source, pattern)] }
    try checkDepth(pattern.range)
    let (whole, slot) = temporary()
    var steps = [Resumable.storing(try value(source), in: slot)]
    // One level of the pattern is assigned to temporaries, and each of them then to its part.
    var parts: [(value: Expression, target: Pattern)] = []
    func deferred(_ part: Pattern) -> Pattern {
      let value = temporary().expression
      parts.append((value, part))
      return .reference(value)
    }
    switch pattern {
    case .name: break
    case .reference(let target): steps += try save(target: target) + [step(whole, pattern)]
    case .defaulted(let inner, let initial):
      let fallback = try hoist(initial) + [.storing(named(initial, inner), in: slot)]
      steps.append(.when({ $0.values[slot] === ScriptValue.undefined }, fallback))
      parts = [(whole, inner)]
    case .array(let elements, let rest, let range):
      let targets = elements.map { $0.map(deferred) }
      steps.append(try step(whole, .array(targets, rest: rest.map(deferred), range)))
    case .object(let members, let rest, let range):
      for (key, target) in members {
        let part = temporary().expression
        steps += try save(key.expression)
        steps.append(try step(whole, .object([(key, .reference(part))], rest: nil, range)))
        steps += try assign(part, to: target, isDeclaration: isDeclaration)
      }
      guard let rest else { break }
      let taken = members.map { (key: $0.key, Pattern.reference(temporary().expression)) }
      steps.append(try step(whole, .object(taken, rest: deferred(rest), range)))
    }
    for part in parts {
      steps += try assign(part.value, to: part.target, isDeclaration: isDeclaration)
    }
    return steps
  }
}
