/// Compiles function calls and `new` expressions.
extension Compiler {
  func call(_ expression: Expression) throws(ParseError) -> Evaluation {
    let position = position(expression.range)
    switch expression.kind {
    case .call(let callee, let arguments, isOptional: false):
      return try plainCall(callee, arguments, position)
    case .call: return try chain(expression)
    case .new(let callee, let arguments):
      let target = try value(callee)
      let arguments = try self.arguments(arguments)
      let name = Self.text(of: callee)
      return { scope throws(ScriptError) in
        let target = try target(scope)
        let values = try arguments(scope)
        scope.realm.position = position
        guard case .object(let object) = target, case .function(let function) = object.content,
          function.isConstructor
        else { throw scope.realm.typeError("\(name) is not a constructor") }
        return try scope.realm.construct(target, values)
      }
    case .superCall(let arguments): return try superCall(arguments, expression)
    default: return try value(expression)
    }
  }

  private func plainCall(
    _ callee: Expression, _ arguments: [Expression], _ position: ScriptPosition
  )
    throws(ParseError) -> Evaluation
  {
    let name = Self.text(of: callee)
    let target = try self.callee(callee)
    guard let plain = try plainArguments(arguments) else {
      let arguments = try self.arguments(arguments)
      return { scope throws(ScriptError) in
        let (function, this) = try target(scope)
        let values = try arguments(scope)
        scope.realm.position = position
        guard case .object(let object) = function, object.isCallable else {
          throw scope.realm.notCallable(name, this)
        }
        return try scope.realm.call(function, this: this, values)
      }
    }
    return { scope throws(ScriptError) in
      let (value, this) = try target(scope)
      let realm = scope.realm
      guard case .object(let object) = value else {
        realm.position = position
        throw realm.notCallable(name, this)
      }
      if case .function(let function) = object.content, case .script(let code) = function.kind,
        code.takesPlainArguments
      {
        // Evaluate the arguments directly into the callee's slots.
        let inner = Scope(count: code.slotCount, parent: function.scope, realm: realm)
        inner.values[0] = this
        for (index, argument) in plain.enumerated() {
          let value = try argument.value(scope)
          if index < code.plainCount { inner.values[index + 1] = value }
        }
        realm.position = position
        return try realm.run(code, inner)
      }
      var values: [ScriptValue] = []
      values.reserveCapacity(plain.count)
      for argument in plain { values.append(try argument.value(scope)) }
      realm.position = position
      guard object.isCallable else { throw realm.notCallable(name, this) }
      return try realm.call(value, this: this, values)
    }
  }

  /// Compiles an argument list; returns nil if it contains a spread.
  private func plainArguments(_ arguments: [Expression]) throws(ParseError) -> [Part]? {
    for argument in arguments { if case .spread = argument.kind { return nil } }
    return try values(arguments)
  }

  func arguments(_ arguments: [Expression]) throws(ParseError) -> (Scope) throws(ScriptError) ->
    [ScriptValue]
  {
    var parts: [Part] = []
    for argument in arguments {
      if case .spread(let inner) = argument.kind {
        parts.append(Part(value: try value(inner), isSpread: true))
      } else {
        parts.append(Part(value: try value(argument)))
      }
    }
    return { scope throws(ScriptError) in
      var values: [ScriptValue] = []
      values.reserveCapacity(parts.count)
      for part in parts {
        guard part.isSpread else {
          values.append(try part.value(scope))
          continue
        }
        try scope.realm.forEach(of: try part.value(scope)) { element throws(ScriptError) in
          try scope.realm.makeRoom(for: 1, in: values)
          values.append(element)
          return true
        }
      }
      return values
    }
  }

  private func superCall(_ arguments: [Expression], _ expression: Expression) throws(ParseError)
    -> Evaluation
  {
    guard let function = functionLayout, let home = names?.binding(of: Self.homeName) else {
      throw ParseError(message: "'super' keyword unexpected here", range: expression.range)
    }
    let targetSlot = function.slots.newTarget ?? function.addSlot()
    function.slots.newTarget = targetSlot
    let target = read(slot: targetSlot, distance: distance(to: function))
    let prototype = read(slot: home.slot, distance: distance(to: home.layout))
    let distance = distance(to: function)
    let arguments = try self.arguments(arguments)
    let position = position(expression.range)
    return { scope throws(ScriptError) in
      let realm = scope.realm
      let values = try arguments(scope)
      realm.position = position
      guard case .object(let prototype) = try prototype(scope),
        case .object(let constructor)? = prototype.ownValue("constructor")
      else { throw realm.missingSuper() }
      let frame = scope.outer(distance)
      guard case .absent = frame.values[0] else {
        throw realm.referenceError("Super constructor may only be called once")
      }
      let this = try realm.constructParent(
        of: constructor, values, newTarget: try target(scope))
      frame.values[0] = this
      return this
    }
  }

  /// The hidden class variable that holds the prototype, for `super`. Scripts cannot spell this
  /// name.
  static let homeName = " home"

  /// Compiles the home object for `super`: the class's prototype, or the class in a static method.
  func home() -> Evaluation {
    guard let home = names?.binding(of: isInStaticMethod ? Self.staticHomeName : Self.homeName)
    else { return { _ in .undefined } }
    return read(slot: home.slot, distance: distance(to: home.layout))
  }

  static let staticHomeName = " class"
}
