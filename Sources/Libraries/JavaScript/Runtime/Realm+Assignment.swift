/// Property assignment and deletion.
extension Realm {
  /// Evaluates `base[key] = value`.
  /// - Parameter isStrict: whether a failed assignment is an error, or is ignored.
  func set(_ base: ScriptValue, key: ScriptValue, _ value: ScriptValue, isStrict: Bool)
    throws(ScriptError)
  {
    if case .object(let object) = base, case .array = object.content,
      case .number(let number) = key, let index = Self.index(of: number)
    {
      return try setElement(object, index, value, isStrict)
    }
    if case .number(let number) = key, let array = base.object?.content.typedArray {
      return try array.set(Self.index(of: number) ?? -1, to: value, in: self)
    }
    if base.isNullish {
      let name = try text(of: key)
      throw typeError("Cannot set properties of \(Self.nullishName(base)) (setting '\(name)')")
    }
    if key.illFormedUnits != nil { throw splitPairError }
    try set(base, try propertyKey(key), value, isStrict: isStrict)
  }

  func set(_ base: ScriptValue, _ key: PropertyKey, _ value: ScriptValue, isStrict: Bool = true)
    throws(ScriptError)
  {
    guard case .object(let object) = base else {
      if base.isNullish, case .name(let name) = key {
        throw typeError("Cannot set properties of \(Self.nullishName(base)) (setting '\(name)')")
      }
      guard isStrict else { return }
      throw typeError(
        "Cannot create property '\(Self.shown(key))' on \(base.typeName) '\(try line(of: [base]))'")
    }
    if case .name(let name) = key, try setVirtualProperty(object, name, value, isStrict) { return }
    if let slot = object.keys.slot(of: key) {
      if case .absent = object.values[slot] {
      } else if !object.keys.hasGuards {
        object.values[slot] = value
        return
      } else {
        return try setGuarded(object, slot, key, value, receiver: base, isStrict)
      }
    }
    var (holder, root) = (object.prototype, object)
    while let current = holder {
      if current.keys.hasGuards, let slot = current.keys.slot(of: key),
        !current.keys.flags[slot].isDisjoint(with: [.isAccessor, .isReadOnly])
      {
        return try setGuarded(current, slot, key, value, receiver: base, isStrict)
      }
      (holder, root) = (current.prototype, current)
    }
    // A stored accessor in `Object.prototype` would slow down every new property.
    if root === objectPrototype, case .name("__proto__") = key {
      return try setPrototype(of: object, to: value)
    }
    guard object.integrity == .open else {
      guard isStrict else { return }
      throw typeError("Cannot add property \(Self.shown(key)), object is not extensible")
    }
    try charge(bytes: 32)
    object.define(key, value)
  }

  /// Evaluates `object.__proto__ = value`, which ignores any value but an object or null.
  func setPrototype(of object: ScriptObject, to value: ScriptValue) throws(ScriptError) {
    guard value.object != nil || value === .null, value.object !== object.prototype else { return }
    guard object !== objectPrototype else {
      throw typeError(
        "Immutable prototype object 'Object.prototype' cannot have their prototype set")
    }
    guard object.integrity == .open else {
      throw typeError("\(shortText(of: .object(object))) is not extensible")
    }
    var holder = value.object
    while let current = holder {
      if current === object { throw typeError("Cyclic __proto__ value") }
      holder = current.prototype
    }
    object.prototype = value.object
  }

  static func shown(_ key: PropertyKey) -> String {
    switch key {
    case .name(let name): name
    case .symbol(let symbol): "Symbol(\(symbol.name))"
    }
  }

  private func setGuarded(
    _ holder: ScriptObject, _ slot: Int, _ key: PropertyKey, _ value: ScriptValue,
    receiver: ScriptValue, _ isStrict: Bool
  ) throws(ScriptError) {
    let flags = holder.keys.flags[slot]
    if flags.contains(.isAccessor), case .object(let pair) = holder.values[slot],
      case .accessor(let accessor) = pair.content
    {
      guard let setter = accessor.setter else {
        guard isStrict else { return }
        throw typeError(
          "Cannot set property \(Self.shown(key)) of \(shortText(of: receiver))"
            + " which has only a getter")
      }
      _ = try call(.object(setter), this: receiver, [value])
      return
    }
    if flags.contains(.isReadOnly) {
      guard isStrict else { return }
      throw typeError(
        "Cannot assign to read only property '\(Self.shown(key))' of object"
          + " '\(shortText(of: receiver))'")
    }
    holder.values[slot] = value
  }

  /// Sets a virtual property that is not in the key list, such as an array's `length`.
  /// - Returns: false if `name` is not such a property.
  private func setVirtualProperty(
    _ object: ScriptObject, _ name: String, _ value: ScriptValue, _ isStrict: Bool
  )
    throws(ScriptError) -> Bool
  {
    switch object.content {
    case .array:
      if name == "length" {
        guard let count = Self.index(of: try number(of: value)) else {
          throw rangeError("Invalid array length")
        }
        try setLength(object, count)
        return true
      }
      guard let index = PropertyKey.index(of: name) else { return false }
      try setElement(object, index, value, isStrict)
      return true
    case .host(let host):
      if let array = object.content.typedArray, let index = PropertyKey.index(of: name) {
        try array.set(index, to: value, in: self)
        return true
      }
      guard host is GlobalObject, globals[name]?.isConstant != true else { return false }
      setUserVariable(name, value)
      return true
    case .regularExpression(let expression) where name == "lastIndex":
      expression.lastIndex = Int(clamping: Int64(exactly: try number(of: value)) ?? 0)
      return true
    default: return false
    }
  }

  private func setElement(
    _ array: ScriptObject, _ index: Int, _ value: ScriptValue, _ isStrict: Bool
  ) throws(ScriptError) {
    let count = array.elements.count
    if index < count {
      if array.integrity == .frozen {
        guard isStrict else { return }
        throw frozenElement(index)
      }
      array.elements[index] = value
      return
    }
    guard array.integrity == .open else {
      guard isStrict else { return }
      throw typeError("Cannot add property \(index), object is not extensible")
    }
    try charge(bytes: 24 * (index - count + 1))
    if index > count {
      array.elements.append(contentsOf: repeatElement(.absent, count: index - count))
    }
    array.elements.append(value)
  }

  func frozenElement(_ index: Int) -> ScriptError {
    typeError("Cannot assign to read only property '\(index)' of object '[object Array]'")
  }

  func setLength(_ array: ScriptObject, _ count: Int) throws(ScriptError) {
    let present = array.elements.count
    guard array.integrity != .frozen else {
      throw typeError("Cannot assign to read only property 'length' of object '[object Array]'")
    }
    if count <= present {
      array.elements.removeLast(present - count)
    } else {
      try charge(bytes: 24 * (count - present))
      array.elements.append(contentsOf: repeatElement(.absent, count: count - present))
    }
  }

  /// Evaluates `delete base[key]`.
  func delete(_ base: ScriptValue, _ key: PropertyKey, isStrict: Bool) throws(ScriptError) -> Bool {
    guard case .object(let object) = base else {
      if base.isNullish { throw typeError("Cannot convert undefined or null to object") }
      return true
    }
    if case .name(let name) = key, case .array = object.content,
      let index = PropertyKey.index(of: name), index < object.elements.count
    {
      if object.integrity >= .sealed {
        guard isStrict else { return false }
        throw undeletable(key, base)
      }
      object.elements[index] = .absent
      return true
    }
    if let flags = object.stored(key)?.flags, flags.contains(.isNonConfigurable) {
      guard isStrict else { return false }
      throw undeletable(key, base)
    }
    _ = object.remove(key)
    return true
  }

  private func undeletable(_ key: PropertyKey, _ base: ScriptValue) -> ScriptError {
    typeError("Cannot delete property '\(Self.shown(key))' of \(shortText(of: base))")
  }

  /// A short description of a value for error messages.
  func shortText(of value: ScriptValue) -> String {
    switch value {
    case .object(let object):
      switch object.content {
      case .array: "[object Array]"
      case .host(let host): "[object \(host.className)]"
      default: "#<\(className(of: object))>"
      }
    case .string, .sharedString: "\"\(value.string ?? "")\""
    default: (try? text(of: value)) ?? "value"
    }
  }

  /// The name of an object's constructor.
  public func className(of object: ScriptObject) -> String {
    var holder = object.prototype
    while let current = holder {
      if case .object(let constructor)? = current.ownValue("constructor"),
        case .function(let function) = constructor.content
      {
        return function.name
      }
      holder = current.prototype
    }
    return "Object"
  }
}
