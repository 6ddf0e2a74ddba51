/// Lets built-in functions return instances of a script's subclasses.
///
/// **Source:** ECMAScript 2024, ArraySpeciesCreate and TypedArraySpeciesCreate.
extension Realm {
  /// Gives the result of a built-in constructor the class that `new` named.
  func adopting(_ value: ScriptValue, for call: Invocation) throws(ScriptError) -> ScriptValue {
    guard let target = call.newTarget else { return value }
    let instance = try object(from: value)
    instance.prototype = try prototype(forConstructor: target)
    return .object(instance)
  }

  func addSpecies(to constructor: ScriptObject) {
    constructor.defineAccessor(
      .symbol(speciesSymbol), function("[Symbol.species]") { $0.this }, isGetter: true,
      flags: .isNonEnumerable, in: self)
  }

  /// The class of the objects that a value's methods return; undefined for a built-in instance.
  func species(of value: ScriptValue, base: ScriptObject) throws(ScriptError) -> ScriptValue {
    guard let object = value.object, object.prototype !== base else { return .undefined }
    let constructor = try get(object, "constructor")
    return constructor.isNullish ? .undefined : try get(constructor, speciesSymbol)
  }

  /// The result of a method such as `map`.
  /// - Parameter isSized: whether a subclass's constructor receives the length instead of 0.
  func array(_ elements: [ScriptValue], like source: ScriptValue, isSized: Bool) throws(ScriptError)
    -> ScriptValue
  {
    guard source.object?.isArray == true else { return .object(try array(elements)) }
    let type = try species(of: source, base: arrayPrototype)
    return try array(elements, ofClass: type, length: isSized ? elements.count : 0)
  }

  /// - Parameter length: the argument of a subclass's constructor, if it receives one.
  func array(_ elements: [ScriptValue], ofClass type: ScriptValue, length: Int?) throws(ScriptError)
    -> ScriptValue
  {
    guard type.isScriptClass else { return .object(try array(elements)) }
    let result = try construct(type, length.map { [.number(Double($0))] } ?? [])
    guard let object = result.object, object.isArray, object.integrity == .open else {
      throw typeError("the constructor of an Array subclass must return an extensible array")
    }
    try charge(bytes: 24 * elements.count)
    object.define(elements: elements)
    return result
  }

  /// Adapts a method of `Promise` or its prototype, so that it returns a subclass's instance.
  static func keepingPromiseClass(_ method: @escaping NativeFunction) -> NativeFunction {
    { call throws(ScriptError) in
      let (realm, result) = (call.realm, try method(call))
      let base = realm.prototype(.promise)
      let type =
        call.this.object?.isCallable == true
        ? call.this : try realm.species(of: call.this, base: base)
      guard type.isScriptClass, result.object?.prototype === base else { return result }
      let executor = realm.function("") { call throws(ScriptError) in
        try call.realm.call(call.realm.get(result, "then"), this: result, [call[0], call[1]])
      }
      return try realm.construct(type, [.object(executor)])
    }
  }

  /// The result of a typed array's method such as `map`.
  func value(of view: BufferView, like source: ScriptValue) throws(ScriptError) -> ScriptValue {
    try value(of: view, ofClass: try species(of: source, base: prototype(view.type.intrinsic)))
  }

  func value(of view: BufferView, ofClass type: ScriptValue) throws(ScriptError) -> ScriptValue {
    guard type.isScriptClass else { return value(of: view) }
    let result = try construct(type, [.number(Double(view.count))])
    guard let target = result.object?.content.typedArray, target.count >= view.count else {
      throw typeError("Derived TypedArray constructor created an array which was too small")
    }
    try target.set(try values(of: value(of: view)), in: self)
    return result
  }
}

extension ScriptValue {
  /// Whether the value is a constructor that a script has defined.
  var isScriptClass: Bool {
    guard case .function(let function)? = object?.content, case .script = function.kind else {
      return false
    }
    return function.isConstructor
  }
}
