import EngineAPI

/// New objects and errors.
extension Realm {
  /// An object without properties.
  public func object() throws(ScriptFault) -> ScriptObject {
    try take(bytes: 96)
    return ScriptObject(keys: noKeys, prototype: objectPrototype)
  }

  /// An object with some properties.
  public func object(_ members: KeyValuePairs<String, ScriptValue>) -> ScriptObject {
    let object = ScriptObject(keys: noKeys, prototype: objectPrototype)
    for (name, value) in members { object.define(name, value) }
    return object
  }

  /// An array of some values.
  public func array(_ elements: [ScriptValue]) throws(ScriptFault) -> ScriptObject {
    try take(bytes: 96 + elements.count * 24)
    let array = ScriptObject(keys: noKeys, prototype: arrayPrototype, .array)
    array.elements = ElementList(elements)
    return array
  }

  /// An object or array whose properties are made when somebody looks at them.
  public func object(deferring source: any DeferredProperties, isArray: Bool) -> ScriptObject {
    ScriptObject(
      keys: noKeys, prototype: isArray ? arrayPrototype : objectPrototype,
      isArray ? .array : .plain, deferred: source)
  }

  /// An object of the host's.
  public func object(of host: any HostObject, prototype: ScriptObject) -> ScriptObject {
    ScriptObject(keys: noKeys, prototype: prototype, .host(host))
  }

  /// A moment, in milliseconds since 1970. Beyond the language's calendar there is none.
  public func date(_ milliseconds: Double) -> ScriptObject {
    ScriptObject(keys: noKeys, prototype: prototype(.date), .date(DateText.clipped(milliseconds)))
  }

  func object(_ content: ScriptObject.Content, _ intrinsic: Intrinsic) -> ScriptObject {
    ScriptObject(keys: noKeys, prototype: prototype(intrinsic), content)
  }

  /// A function of the library or the host.
  public func function(
    _ name: String, _ parameterCount: Int = 0, isConstructor: Bool = false,
    _ run: @escaping NativeFunction
  ) -> ScriptObject {
    let function = ScriptFunction(
      name: name, parameterCount: parameterCount, .native(run), isConstructor: isConstructor)
    return ScriptObject(keys: noKeys, prototype: functionPrototype, .function(function))
  }

  /// Adds methods that loops don't see.
  public func addMethods(
    to object: ScriptObject, _ methods: KeyValuePairs<String, NativeFunction>
  ) {
    for (name, run) in methods { object.defineHidden(name, .object(function(name, 0, run))) }
  }

  // Errors.

  /// An error object.
  public func error(
    _ name: String, _ message: String, origin: EngineError? = nil, hint: String? = nil
  ) -> ScriptObject {
    let prototype = Intrinsic(errorName: name).map { self.prototype($0) } ?? self.prototype(.error)
    var origin = origin
    if origin == nil, let hint { origin = EngineError(name, .usage, message, hint: hint) }
    let error = ScriptObject(
      keys: noKeys, prototype: prototype, .error(ErrorOrigin(place: place, error: origin)))
    error.defineHidden("stack", .string("\(name): \(message)\n    at <loupe>"))
    error.defineHidden("message", .string(message))
    if Intrinsic(errorName: name) == nil { error.defineHidden("name", .string(name)) }
    return error
  }

  /// Throws a value, as `throw` does.
  public func throwing(_ value: ScriptValue) -> ScriptFault {
    thrown = value
    return .thrown
  }

  /// Something is of the wrong type.
  public func typeError(_ message: String, hint: String? = nil) -> ScriptFault {
    throwing(.object(error("TypeError", message, hint: hint)))
  }

  /// A number is out of its range.
  public func rangeError(_ message: String) -> ScriptFault {
    throwing(.object(error("RangeError", message)))
  }

  func referenceError(_ message: String, hint: String? = nil) -> ScriptFault {
    throwing(.object(error("ReferenceError", message, hint: hint)))
  }

  func syntaxError(_ message: String) -> ScriptFault {
    throwing(.object(error("SyntaxError", message)))
  }

  /// Something that is meant to be missing, by its name.
  public func unsupported(_ message: String) -> ScriptFault {
    let origin = EngineError("unsupported", .unsupported, message)
    return throwing(.object(error("Error", message, origin: origin)))
  }
}

/// The library's prototypes. They are made when they are first needed.
public enum Intrinsic: Int, CaseIterable, Sendable {
  case array, string, number, boolean, symbol, bigInteger, date, regularExpression, map, set
  case promise, iterator, generator
  case error, typeError, rangeError, referenceError, syntaxError, evalError, uriError
  case aggregateError

  init?(errorName: String) {
    switch errorName {
    case "Error": self = .error
    case "TypeError": self = .typeError
    case "RangeError": self = .rangeError
    case "ReferenceError": self = .referenceError
    case "SyntaxError": self = .syntaxError
    case "EvalError": self = .evalError
    case "URIError": self = .uriError
    case "AggregateError": self = .aggregateError
    default: return nil
    }
  }

  var errorName: String? {
    switch self {
    case .error: "Error"
    case .typeError: "TypeError"
    case .rangeError: "RangeError"
    case .referenceError: "ReferenceError"
    case .syntaxError: "SyntaxError"
    case .evalError: "EvalError"
    case .uriError: "URIError"
    case .aggregateError: "AggregateError"
    default: nil
    }
  }
}

extension ScriptObject {
  /// A plain object of a realm, as the prototype of the host's objects is.
  public convenience init(in realm: Realm) {
    self.init(keys: realm.noKeys, prototype: realm.objectPrototype)
  }
}
