import EngineAPI

/// Compiles assignments to variables, properties and destructuring patterns.
extension Compiler {
  func assignmentExpression(_ expression: Expression, named name: String) throws(ParseError)
    -> Evaluation
  {
    switch expression.kind {
    case .assign(let pattern, let value):
      let evaluate = try named(value, pattern)
      if case .reference(let target) = pattern { return try assignMember(target, evaluate) }
      let assign = try assignment(to: pattern, isDeclaration: false)
      return { scope throws(ScriptError) in
        let value = try evaluate(scope)
        try assign(scope, value)
        return value
      }
    case .update(let sign, let target, let value): return try update(sign, target, value)
    case .step(let difference, let isPrefix, let target):
      return try step(difference, isPrefix, target)
    default: return try value(expression, named: name)
    }
  }

  /// Compiles a property assignment. The object and key are evaluated before the value.
  private func assignMember(_ target: Expression, _ evaluate: @escaping Evaluation)
    throws(ParseError)
    -> Evaluation
  {
    let reference = try reference(to: target)
    return { scope throws(ScriptError) in
      let (base, key) = try reference.find(scope)
      let value = try evaluate(scope)
      try reference.set(scope, base, key, value)
      return value
    }
  }

  // Property references.

  /// A property reference whose object and key are evaluated once, and which can then be read and
  /// written.
  struct Reference {
    var find: (Scope) throws(ScriptError) -> (ScriptValue, ScriptValue)
    var position: ScriptPosition
    var isStrict: Bool

    func get(_ scope: Scope, _ base: ScriptValue, _ key: ScriptValue) throws(ScriptError)
      -> ScriptValue
    {
      scope.realm.position = position
      return try scope.realm.get(base, key: key)
    }

    func set(_ scope: Scope, _ base: ScriptValue, _ key: ScriptValue, _ value: ScriptValue)
      throws(ScriptError)
    {
      scope.realm.position = position
      try scope.realm.set(base, key: key, value, isStrict: isStrict)
    }
  }

  func reference(to expression: Expression) throws(ParseError) -> Reference {
    let position = position(expression.range)
    switch expression.kind {
    case .parenthesized(let inner): return try reference(to: inner)
    case .member(let base, let name, _), .privateMember(let base, let name, _):
      try checkPrivateName(of: expression)
      let base = try value(base)
      let key = ScriptValue.string(name)
      return Reference(
        find: { scope throws(ScriptError) in (try base(scope), key) }, position: position,
        isStrict: isStrict)
    case .element(let base, let key, _):
      let (base, key) = (try value(base), try value(key))
      return Reference(
        find: { scope throws(ScriptError) in (try base(scope), try key(scope)) },
        position: position, isStrict: isStrict
      )
    case .superMember(let name):
      let (this, name) = (this(expression.range), try value(name))
      return Reference(
        find: { scope throws(ScriptError) in (try this(scope), try name(scope)) },
        position: position, isStrict: isStrict)
    default:
      throw ParseError(message: "Invalid left-hand side in assignment", range: expression.range)
    }
  }

  // Compiles compound assignments such as `+=`.

  private func update(_ sign: Punctuator, _ target: Expression, _ value: Expression)
    throws(ParseError)
    -> Evaluation
  {
    if case .name(let name) = target.kind {
      if let quick = try localAddition(sign, name, value, target.range) { return quick }
      let read = read(name, target.range)
      let assign = try assignment(to: name, target.range, isDeclaration: false)
      let combine = try combination(sign, value)
      return { scope throws(ScriptError) in
        guard let result = try combine(scope, try read(scope)) else { return try read(scope) }
        try assign(scope, result)
        return result
      }
    }
    let reference = try reference(to: target)
    let combine = try combination(sign, value)
    return { scope throws(ScriptError) in
      let (base, key) = try reference.find(scope)
      let before = try reference.get(scope, base, key)
      guard let result = try combine(scope, before) else { return before }
      try reference.set(scope, base, key, result)
      return result
    }
  }

  /// Compiles a compound assignment's new value, which is nil if `&&=`, `||=` or `??=`
  /// short-circuits.
  private func combination(_ sign: Punctuator, _ value: Expression) throws(ParseError) -> (
    Scope, ScriptValue
  ) throws(ScriptError) -> ScriptValue? {
    let evaluate = try self.value(value)
    let position = position(value.range)
    switch sign {
    case .and: return { scope, old throws(ScriptError) in old.isTruthy ? try evaluate(scope) : nil }
    case .or: return { scope, old throws(ScriptError) in old.isTruthy ? nil : try evaluate(scope) }
    case .coalesce:
      return { scope, old throws(ScriptError) in old.isNullish ? try evaluate(scope) : nil }
    default:
      return { scope, old throws(ScriptError) in
        let value = try evaluate(scope)
        if case .number(let x) = old, case .number(let y) = value {
          return .number(Realm.apply(sign, x, y))
        }
        scope.realm.position = position
        return sign == .plus
          ? try scope.realm.add(old, value) : try scope.realm.arithmetic(sign, old, value)
      }
    }
  }

  /// A fast path for `+=` on a local variable, which needs none of the usual assignment checks.
  private func localAddition(
    _ sign: Punctuator, _ name: String, _ value: Expression, _ range: Range<Int>
  ) throws(ParseError) -> Evaluation? {
    guard sign == .plus, let binding = names?.binding(of: name), binding.isDeclared,
      !binding.isConstant
    else { return nil }
    let (slot, distance) = (binding.slot, distance(to: binding.layout))
    let evaluate = try self.value(value)
    let position = position(range)
    return { scope throws(ScriptError) in
      let target = scope.outer(distance)
      let before = target.values[slot]
      let more = try evaluate(scope)
      let sum: ScriptValue
      if case .number(let x) = before, case .number(let y) = more {
        sum = .number(x + y)
      } else {
        scope.realm.position = position
        sum = try scope.realm.add(before, more)
      }
      target.values[slot] = sum
      return sum
    }
  }

  // Compiles `++` and `--`.

  private func step(_ difference: Double, _ isPrefix: Bool, _ target: Expression) throws(ParseError)
    -> Evaluation
  {
    guard case .name(let name) = target.kind else {
      let reference = try reference(to: target)
      return { scope throws(ScriptError) in
        let (base, key) = try reference.find(scope)
        let (old, new) = try scope.realm.stepped(try reference.get(scope, base, key), difference)
        try reference.set(scope, base, key, new)
        return isPrefix ? new : old
      }
    }
    let read = read(name, target.range)
    let assign = try assignment(to: name, target.range, isDeclaration: false)
    if let binding = names?.binding(of: name), binding.isDeclared, !binding.isConstant,
      binding.layout === layout
    {
      let slot = binding.slot
      return { scope throws(ScriptError) in
        if case .number(let number) = scope.values[slot] {
          scope.values[slot] = .number(number + difference)
          return .number(isPrefix ? number + difference : number)
        }
        let (old, new) = try scope.realm.stepped(scope.values[slot], difference)
        scope.values[slot] = new
        return isPrefix ? new : old
      }
    }
    return { scope throws(ScriptError) in
      let (old, new) = try scope.realm.stepped(try read(scope), difference)
      try assign(scope, new)
      return isPrefix ? new : old
    }
  }

  // Destructuring.

  func assignment(to pattern: Pattern, isDeclaration: Bool) throws(ParseError) -> Assignment {
    switch pattern {
    case .name(let name, let range):
      return try assignment(to: name, range, isDeclaration: isDeclaration)
    case .reference(let target):
      if case .temporary(let binding, _, _) = target.kind {
        return { [slot = binding.slot] scope, value in scope.values[slot] = value }
      }
      let reference = try reference(to: target)
      return { scope, value throws(ScriptError) in
        let (base, key) = try reference.find(scope)
        try reference.set(scope, base, key, value)
      }
    case .defaulted(let inner, let initial):
      let evaluate = try named(initial, inner)
      let assign = try assignment(to: inner, isDeclaration: isDeclaration)
      return { scope, value throws(ScriptError) in
        switch value {
        case .undefined, .absent: try assign(scope, try evaluate(scope))
        default: try assign(scope, value)
        }
      }
    case .array(let parts, let rest, let range):
      return try arrayAssignment(parts, rest, range, isDeclaration)
    case .object(let parts, let rest, let range):
      return try objectAssignment(parts, rest, range, isDeclaration)
    }
  }

  /// Compiles the assignment to a rest element; nil if there is none.
  func assignment(toRest pattern: Pattern?, isDeclaration: Bool) throws(ParseError) -> Assignment? {
    guard let pattern else { return nil }
    return try assignment(to: pattern, isDeclaration: isDeclaration)
  }

  private func arrayAssignment(
    _ parts: [Pattern?], _ rest: Pattern?, _ range: Range<Int>, _ isDeclaration: Bool
  ) throws(ParseError) -> Assignment {
    var targets: [Target?] = []
    for part in parts {
      let assign = try assignment(toRest: part, isDeclaration: isDeclaration)
      targets.append(assign.map { Target(assign: $0) })
    }
    let remainder = try assignment(toRest: rest, isDeclaration: isDeclaration)
    let position = position(range)
    return { scope, value throws(ScriptError) in
      scope.realm.position = position
      var elements: [ScriptValue] = []
      let wanted = remainder == nil ? targets.count : Int.max
      if wanted > 0 {
        try scope.realm.forEach(of: value) { element throws(ScriptError) in
          elements.append(element)
          return elements.count < wanted
        }
      }
      for (index, target) in targets.enumerated() {
        try target?.assign(scope, index < elements.count ? elements[index] : .undefined)
      }
      if let remainder {
        let left = Array(elements.dropFirst(targets.count))
        try remainder(scope, .object(try scope.realm.array(left)))
      }
    }
  }

  private struct MemberTarget {
    let key: (Scope) throws(ScriptError) -> PropertyKey
    let assign: Assignment
  }

  private func objectAssignment(
    _ parts: [(key: ObjectPart.Key, Pattern)], _ rest: Pattern?, _ range: Range<Int>,
    _ isDeclaration: Bool
  ) throws(ParseError) -> Assignment {
    var targets: [MemberTarget] = []
    for (key, part) in parts {
      targets.append(
        MemberTarget(
          key: try self.key(key), assign: try assignment(to: part, isDeclaration: isDeclaration)))
    }
    let remainder = try assignment(toRest: rest, isDeclaration: isDeclaration)
    let position = position(range)
    return { scope, value throws(ScriptError) in
      let realm = scope.realm
      realm.position = position
      if value.isNullish {
        throw realm.typeError(
          "Cannot destructure '\(Realm.nullishName(value))' as it is \(Realm.nullishName(value)).")
      }
      var taken: [PropertyKey] = []
      for target in targets {
        let key = try target.key(scope)
        taken.append(key)
        switch key {
        case .name(let name): try target.assign(scope, try realm.get(value, name))
        case .symbol(let symbol): try target.assign(scope, try realm.get(value, symbol))
        }
      }
      if let remainder {
        let left = try realm.object()
        try realm.copyProperties(of: value, to: left, except: taken)
        try remainder(scope, .object(left))
      }
    }
  }
}

extension Realm {
  /// The numeric value before and after `++` or `--`.
  func stepped(_ value: ScriptValue, _ difference: Double) throws(ScriptError) -> (
    old: ScriptValue, new: ScriptValue
  ) {
    if case .bigInteger(let number) = value {
      let step = BigInteger(.one)
      return (
        value,
        try arithmetic(difference > 0 ? .plus : .minus, .bigInteger(number), .bigInteger(step))
      )
    }
    let number = try number(of: value)
    return (.number(number), .number(number + difference))
  }
}
