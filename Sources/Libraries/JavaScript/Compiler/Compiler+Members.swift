import EngineAPI

/// Compiles property access and method calls.
extension Compiler {
  /// An inline cache: the property's index in the last key list seen at this access site.
  final class MemberSite {
    var keys: KeyList?
    var index = 0

    /// Looks up an own data property; returns nil for accessors and inherited or missing
    /// properties.
    @inline(__always)
    func find(_ name: String, in object: ScriptObject) -> ScriptValue? {
      let keys = object.keys
      if self.keys === keys {
        let value = object.values[index]
        if case .absent = value { return nil }
        return value
      }
      guard let found = keys.slot(of: name), !keys.flags[found].contains(.isAccessor) else {
        return nil
      }
      (self.keys, index) = (keys, found)
      let value = object.values[found]
      if case .absent = value { return nil }
      return value
    }
  }

  func member(_ expression: Expression) throws(ParseError) -> Evaluation {
    let position = position(expression.range)
    switch expression.kind {
    case .member(let base, let name, _):
      let base = try value(base)
      let site = MemberSite()
      return { scope throws(ScriptError) in
        let base = try base(scope)
        if case .object(let object) = base, let value = site.find(name, in: object) { return value }
        scope.realm.position = position
        return try scope.realm.get(base, name)
      }
    case .element(let base, let key, _):
      let (base, key) = (try value(base), try value(key))
      return { scope throws(ScriptError) in
        let base = try base(scope)
        let key = try key(scope)
        scope.realm.position = position
        return try scope.realm.get(base, key: key)
      }
    case .privateMember(let base, let name, _):
      try checkPrivateName(of: expression)
      let base = try value(base)
      return { scope throws(ScriptError) in
        let base = try base(scope)
        scope.realm.position = position
        return try scope.realm.privateMember(base, name)
      }
    case .superMember(let name):
      let (home, this) = (home(), this(expression.range))
      let name = try value(name)
      return { scope throws(ScriptError) in
        let key = try scope.realm.propertyKey(try name(scope))
        scope.realm.position = position
        return try scope.realm.superMember(try home(scope), key, this: try this(scope))
      }
    default: return try value(expression)
    }
  }

  /// Compiles an optional chain. After a `?.` short-circuits, ``ScriptValue/absent`` is passed
  /// along to the end of the chain, where it becomes `undefined`.
  func chain(_ expression: Expression) throws(ParseError) -> Evaluation {
    let evaluate = try link(expression)
    return { scope throws(ScriptError) in
      let value = try evaluate(scope)
      if case .absent = value { return .undefined }
      return value
    }
  }

  /// Compiles one link of an optional chain. It propagates `absent` from a short-circuited earlier
  /// link.
  func link(_ expression: Expression) throws(ParseError) -> Evaluation {
    let position = position(expression.range)
    switch expression.kind {
    case .member, .element, .privateMember:
      let find = try linkedCallee(expression)
      return { scope throws(ScriptError) in try find(scope).function }
    case .call(let callee, let arguments, let isOptional):
      let target = try linkedCallee(callee)
      let arguments = try self.arguments(arguments)
      let name = Self.text(of: callee)
      return { scope throws(ScriptError) in
        let (function, this) = try target(scope)
        if case .absent = function { return function }
        if isOptional, function.isNullish { return .absent }
        let values = try arguments(scope)
        scope.realm.position = position
        guard case .object(let object) = function, object.isCallable else {
          throw scope.realm.notCallable(name, this)
        }
        return try scope.realm.call(function, this: this, values)
      }
    default: return try value(expression)
    }
  }

  typealias Callee = (Scope) throws(ScriptError) -> (function: ScriptValue, this: ScriptValue)

  /// Like ``callee(_:)``, for a link of an optional chain.
  func linkedCallee(_ expression: Expression) throws(ParseError) -> Callee {
    try checkDepth(expression.range)
    let position = position(expression.range)
    func access(
      _ base: Expression, _ isOptional: Bool,
      _ read: @escaping (ScriptValue, Scope) throws(ScriptError) -> ScriptValue
    ) throws(ParseError) -> Callee {
      let base = try link(base)
      return { scope throws(ScriptError) in
        let this = try base(scope)
        if case .absent = this { return (this, this) }
        if isOptional, this.isNullish { return (.absent, .absent) }
        scope.realm.position = position
        return (try read(this, scope), this)
      }
    }
    switch expression.kind {
    case .member(let base, let name, let isOptional):
      return try access(base, isOptional) { this, scope throws(ScriptError) in
        try scope.realm.get(this, name)
      }
    case .element(let base, let key, let isOptional):
      let key = try value(key)
      return try access(base, isOptional) { this, scope throws(ScriptError) in
        try scope.realm.get(this, key: try key(scope))
      }
    case .privateMember(let base, let name, let isOptional):
      try checkPrivateName(of: expression)
      return try access(base, isOptional) { this, scope throws(ScriptError) in
        try scope.realm.privateMember(this, name)
      }
    case .call:
      let evaluate = try link(expression)
      return { scope in (try evaluate(scope), .undefined) }
    default: return try callee(expression)
    }
  }

  /// Compiles a callee into code that yields the function and its `this` value.
  func callee(_ expression: Expression) throws(ParseError) -> Callee {
    let position = position(expression.range)
    switch expression.kind {
    case .parenthesized(let inner): return try callee(inner)
    case .chain(let inner):
      let find = try linkedCallee(inner)
      return { scope throws(ScriptError) in
        let (function, this) = try find(scope)
        return (function.present, this.present)
      }
    case .temporary(let function, let receiver?, _):
      let (slot, receiverSlot) = (function.slot, receiver.slot)
      let distance = distance(to: function.layout)
      return { ($0.outer(distance).values[slot], $0.outer(distance).values[receiverSlot]) }
    case .member(let base, let name, isOptional: false):
      let base = try value(base)
      let site = MemberSite()
      return { scope throws(ScriptError) in
        let this = try base(scope)
        if case .object(let object) = this, let value = site.find(name, in: object) {
          return (value, this)
        }
        scope.realm.position = position
        return (try scope.realm.get(this, name), this)
      }
    case .element(let base, let key, isOptional: false):
      let (base, key) = (try value(base), try value(key))
      return { scope throws(ScriptError) in
        let this = try base(scope)
        let key = try key(scope)
        scope.realm.position = position
        return (try scope.realm.get(this, key: key), this)
      }
    case .privateMember(let base, let name, _):
      try checkPrivateName(of: expression)
      let base = try value(base)
      return { scope throws(ScriptError) in
        let this = try base(scope)
        scope.realm.position = position
        return (try scope.realm.privateMember(this, name), this)
      }
    case .superMember:
      let (member, this) = (try member(expression), this(expression.range))
      return { scope in (try member(scope), try this(scope)) }
    default: break
    }
    let evaluate = try value(expression)
    return { scope in (try evaluate(scope), .undefined) }
  }

  /// A callee as shown in error messages: `db.users.find(...).foo`.
  static func text(of expression: Expression) -> String {
    switch expression.kind {
    case .name(let name), .temporary(_, _, let name): name
    case .this: "this"
    case .member(let base, let name, _), .privateMember(let base, let name, _):
      "\(text(of: base)).\(name)"
    case .element(let base, _, _): "\(text(of: base))[...]"
    case .call(let callee, _, _): "\(text(of: callee))(...)"
    case .parenthesized(let inner), .chain(let inner), .awaiting(let inner): text(of: inner)
    case .superMember: "(intermediate value)"
    case .string(let text): "\"\(text)\""
    case .new(let callee, _): "(new \(text(of: callee)))"
    default: "(intermediate value)"
    }
  }
}

extension Realm {
  func privateMember(_ base: ScriptValue, _ name: String) throws(ScriptError) -> ScriptValue {
    guard case .object(let object) = base, try has(object, .name(name)) else {
      throw typeError(
        "Cannot read private member \(name) from an object whose class did not declare it")
    }
    return try get(base, name)
  }

  func superMember(_ home: ScriptValue, _ key: PropertyKey, this: ScriptValue) throws(ScriptError)
    -> ScriptValue
  {
    guard case .object(let object) = home, let parent = object.prototype else { return .undefined }
    switch key {
    case .name(let name): return try get(parent, name, for: this)
    case .symbol(let symbol): return try get(.object(parent), symbol)
    }
  }

  /// The error `x is not a function`, with a hint naming the closest method.
  func notCallable(_ name: String, _ this: ScriptValue) -> ScriptError {
    let typed = name.split(separator: ".").last.map(String.init) ?? name
    var hint: String?
    if name.contains("."), case .object(let object) = this {
      hint = NearestName.hint(typed, among: methodNames(of: object))
    }
    return typeError("\(name) is not a function", hint: hint)
  }

  /// The sorted names of an object's own and inherited methods.
  public func methodNames(of object: ScriptObject) -> [String] {
    var names: Set<String> = []
    var holder: ScriptObject? = object
    while let current = holder, current !== objectPrototype {
      for index in current.slots(where: { !$0.contains(.isAccessor) }) {
        if case .name(let name) = current.keys.keys[index], name != "constructor",
          case .object(let value) = current.values[index], value.isCallable
        {
          names.insert(name)
        }
      }
      holder = current.prototype
    }
    return names.sorted()
  }
}
