import EngineAPI

/// Compiles variable reads and assignments.
extension Compiler {
  /// The number of run-time scopes between the current code and the scope `target`.
  func distance(to target: ScopeLayout) -> Int {
    var distance = 0
    var current: ScopeLayout? = layout
    while let layout = current, layout !== target {
      distance += 1
      current = layout.parent
    }
    return distance
  }

  /// An inline cache for a global variable, filled once the variable exists.
  final class GlobalSite {
    var variable: Realm.Variable?
  }

  func read(_ name: String, _ range: Range<Int>) -> Evaluation {
    if let binding = names?.binding(of: name) { return read(binding, name, range) }
    if name == "undefined" { return { _ in .undefined } }
    if name == "arguments", let layout = functionLayout {
      let slot = layout.slots.arguments ?? layout.addSlot()
      layout.slots.arguments = slot
      return read(slot: slot, distance: distance(to: layout))
    }
    let position = position(range)
    let site = GlobalSite()
    return { scope throws(ScriptError) in
      if let variable = site.variable {
        let value = variable.value
        if case .absent = value {} else { return value }
      }
      scope.realm.position = position
      site.variable = try scope.realm.variable(name)
      guard let variable = site.variable else { throw scope.realm.undefinedName(name) }
      if case .absent = variable.value {
        // An earlier statement that failed may have left the variable uninitialized.
        throw variable.textNumber == position.textNumber
          ? scope.realm.uninitializedError(name) : scope.realm.undefinedName(name)
      }
      return variable.value
    }
  }

  private func read(_ binding: Binding, _ name: String, _ range: Range<Int>) -> Evaluation {
    let distance = distance(to: binding.layout)
    let slot = binding.slot
    guard !binding.isDeclared else { return read(slot: slot, distance: distance) }
    binding.isReadEarly = true
    let position = position(range)
    return { scope throws(ScriptError) in
      let value = scope.outer(distance).values[slot]
      guard case .absent = value else { return value }
      scope.realm.position = position
      throw scope.realm.uninitializedError(name)
    }
  }

  func read(slot: Int, distance: Int) -> Evaluation {
    switch distance {
    case 0: { scope in scope.values[slot] }
    case 1: { scope in (scope.parent ?? scope).values[slot] }
    default: { scope in scope.outer(distance).values[slot] }
    }
  }

  /// The layout of the enclosing function that provides `this`; nil at the top level.
  var functionLayout: ScopeLayout? {
    var current: ScopeLayout? = layout
    while let layout = current, !layout.isFunction { current = layout.parent }
    return current?.parent == nil && !isInFunction ? nil : current
  }

  func this(_ range: Range<Int>) -> Evaluation {
    guard let function = functionLayout else { return { _ in .undefined } }
    let distance = distance(to: function)
    let (position, isStrict) = (position(range), isStrict)
    return { scope throws(ScriptError) in
      let value = scope.outer(distance).values[0]
      if case .undefined = value, !isStrict { return try scope.realm.global("globalThis") ?? value }
      guard case .absent = value else { return value }
      scope.realm.position = position
      throw scope.realm.missingSuper()
    }
  }

  // Assignment to variables.

  /// - Parameter isDeclaration: true for the initializing assignment, which is allowed for
  ///   constants.
  func assignment(to name: String, _ range: Range<Int>, isDeclaration: Bool) throws(ParseError)
    -> Assignment
  {
    try checkBindable(name, range)
    let position = position(range)
    guard let binding = names?.binding(of: name) else {
      return globalAssignment(to: name, position, isDeclaration: isDeclaration)
    }
    if isDeclaration { binding.isDeclared = true }
    let distance = distance(to: binding.layout)
    let slot = binding.slot
    if binding.isConstant, !isDeclaration {
      return { scope, _ throws(ScriptError) in
        scope.realm.position = position
        throw scope.realm.typeError("Assignment to constant variable.")
      }
    }
    if !binding.isDeclared {
      binding.isReadEarly = true
      return { scope, value throws(ScriptError) in
        let scope = scope.outer(distance)
        if case .absent = scope.values[slot] {
          scope.realm.position = position
          throw scope.realm.uninitializedError(name)
        }
        scope.values[slot] = value
      }
    }
    if distance == 0 { return { scope, value in scope.values[slot] = value } }
    return { scope, value in scope.outer(distance).values[slot] = value }
  }

  private func globalAssignment(to name: String, _ position: ScriptPosition, isDeclaration: Bool)
    -> Assignment
  {
    let (site, isStrict) = (GlobalSite(), isStrict)
    return { scope, value throws(ScriptError) in
      let variable: Realm.Variable
      if let known = site.variable, !known.isRetired {
        variable = known
      } else {
        scope.realm.position = position
        let declared = try scope.realm.variable(name)
        if declared == nil, isStrict { throw scope.realm.undefinedName(name) }
        variable = declared ?? Realm.Variable(.undefined)
        if variable.textNumber < 0 { variable.textNumber = position.textNumber }
        scope.realm.globals[name] = variable
        site.variable = variable
      }
      if variable.isConstant, !isDeclaration {
        scope.realm.position = position
        throw scope.realm.typeError("Assignment to constant variable.")
      }
      if case .absent = variable.value, !isDeclaration, variable.textNumber == position.textNumber {
        scope.realm.position = position
        throw scope.realm.uninitializedError(name)
      }
      variable.value = value
    }
  }
}

extension Realm {
  func uninitializedError(_ name: String) -> ScriptError {
    referenceError("Cannot access '\(name)' before initialization")
  }

  /// Node.js globals that are not supported, each with an explanatory hint.
  private static let unsupportedGlobals: [String: String] = [
    "require": "scripts cannot load modules", "module": "scripts cannot load modules",
    "exports": "scripts cannot load modules",
    "setTimeout": "scripts run synchronously",
    "setInterval": "scripts run synchronously",
    "setImmediate": "scripts run synchronously",
    "fetch": "scripts have no network access",
    "Buffer": "use Uint8Array, or BinData() in a document",
    "Proxy": "use getters and setters instead", "Intl": "only en-US formatting is available",
  ]

  func undefinedName(_ name: String) -> ScriptError {
    if let reason = Self.unsupportedGlobals[name] {
      return unsupported("\(name) is not supported: \(reason)")
    }
    let known = nameCandidates().filter { $0 != name }
    return referenceError(
      "\(name) is not defined", hint: NearestName.hint(name, among: known))
  }

  /// All global names, including built-ins that have not been instantiated yet.
  public func nameCandidates() -> [String] {
    Array(Set(globals.keys).union(Self.standardNames).union(hostNames)).sorted()
  }
}
