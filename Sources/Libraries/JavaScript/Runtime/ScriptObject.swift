import EngineAPI

/// A JavaScript object: ordered properties, a prototype, and kind-specific content.
public final class ScriptObject {
  /// An object's kind and its internal state.
  public enum Content {
    case plain
    /// An array, whose elements are in ``ScriptObject/elements``.
    case array
    case function(ScriptFunction)
    /// The getter and setter of an accessor property.
    case accessor(Accessor)
    case error(ErrorOrigin)
    /// A boxed primitive, such as `new Number(1)`.
    case wrapper(WrappedValue)
    /// A `Date`, in milliseconds since 1970. NaN is an invalid date.
    case date(Double)
    case regularExpression(ScriptExpression)
    case map(ScriptTable)
    case set(ScriptTable)
    case promise(ScriptPromise)
    case iterator(ScriptIterator)
    /// An object provided by the host application.
    case host(any HostObject)
  }

  /// An object's integrity level, as set by `Object.preventExtensions`, `seal` or `freeze`.
  public enum Integrity: Comparable, Sendable { case open, fixed, sealed, frozen }

  /// The source from which properties are materialized on first access; nil after that.
  public private(set) var deferred: (any DeferredProperties)?
  private var ownKeys: KeyList
  private var ownValues: [ScriptValue]
  private var ownElements = ElementList()
  /// The number of deleted properties that still occupy a slot.
  private var gapCount = 0
  public internal(set) var prototype: ScriptObject?
  public var content: Content
  public internal(set) var integrity = Integrity.open

  init(
    keys: KeyList, values: [ScriptValue] = [], prototype: ScriptObject?,
    _ content: Content = .plain, deferred: (any DeferredProperties)? = nil
  ) {
    ownKeys = keys
    ownValues = values
    self.prototype = prototype
    self.content = content
    self.deferred = deferred
  }

  deinit {
    if deferred == nil, mayHoldChains { Release.children(of: self) }
  }

  var keys: KeyList {
    @inline(__always) get {
      if deferred != nil { makeProperties() }
      return ownKeys
    }
    @inline(__always) set {
      if deferred != nil { makeProperties() }
      ownKeys = newValue
    }
  }

  var values: [ScriptValue] {
    @inline(__always) get {
      if deferred != nil { makeProperties() }
      return ownValues
    }
    @inline(__always) _modify {
      if deferred != nil { makeProperties() }
      yield &ownValues
    }
  }

  /// An array's elements. ``ScriptValue/absent`` marks a hole.
  public internal(set) var elements: ElementList {
    @inline(__always) get {
      if deferred != nil { makeProperties() }
      return ownElements
    }
    @inline(__always) _modify {
      if deferred != nil { makeProperties() }
      yield &ownElements
    }
  }

  @inline(never)
  private func makeProperties() {
    guard let source = deferred else { return }
    deferred = nil
    source.fill(self)
  }

  /// Whether the object may start a long reference chain, which must be released iteratively.
  private var mayHoldChains: Bool {
    for value in ownValues { if case .object = value { return true } }
    for value in ownElements { if case .object = value { return true } }
    if prototype?.prototype?.prototype != nil { return true }
    switch content {
    case .plain, .array, .error, .date: return false
    default: return true
    }
  }

  public var isArray: Bool { if case .array = content { true } else { false } }

  public var isCallable: Bool {
    switch content {
    case .function: true
    case .host(let host): host.isCallable
    default: false
    }
  }

  public var host: (any HostObject)? { if case .host(let host) = content { host } else { nil } }

  // Direct access to own properties, which never calls getters or setters.

  /// An own property's stored value and flags.
  func stored(_ key: PropertyKey) -> (value: ScriptValue, flags: PropertyFlags)? {
    guard let place = keys.place(of: key) else { return nil }
    if case .absent = values[place] { return nil }
    return (values[place], keys.flags[place])
  }

  /// The value of an own data property; nil if it is missing or an accessor.
  public func own(_ name: String) -> ScriptValue? {
    guard let place = keys.place(of: name) else { return nil }
    if case .absent = values[place] { return nil }
    return keys.flags[place].contains(.isAccessor) ? nil : values[place]
  }

  /// Defines or overwrites a property, ignoring its current flags.
  func define(_ key: PropertyKey, _ value: ScriptValue, _ flags: PropertyFlags = []) {
    if let place = keys.place(of: key) {
      if case .absent = values[place] {
      } else {
        values[place] = value
        if keys.flags[place] != flags {
          keys = keys.changing { $0 == place ? flags : $1 }
        }
        return
      }
    }
    keys = keys.adding(key, flags)
    values.append(value)
  }

  /// Defines or overwrites an ordinary data property.
  public func define(_ name: String, _ value: ScriptValue) { define(.name(name), value) }

  /// Replaces the deferred properties of an object that has not been materialized.
  public func define(deferred source: any DeferredProperties) { deferred = source }

  /// Replaces an array's elements.
  public func define(elements: [ScriptValue]) { self.elements = ElementList(elements) }

  /// Defines or overwrites a non-enumerable property.
  public func defineHidden(_ name: String, _ value: ScriptValue) {
    define(.name(name), value, .isHidden)
  }

  /// - Returns: false if the property did not exist.
  func remove(_ key: PropertyKey) -> Bool {
    guard let place = keys.place(of: key) else { return false }
    if case .absent = values[place] { return false }
    values[place] = .absent
    gapCount += 1
    guard gapCount > 8, gapCount * 2 > values.count else { return true }
    let places = values.indices.filter { if case .absent = values[$0] { false } else { true } }
    keys = KeyList(places.map { keys.keys[$0] }, places.map { keys.flags[$0] }, isShared: false)
    values = places.map { values[$0] }
    gapCount = 0
    return true
  }

  /// The slots of the existing properties in enumeration order: integer keys ascending, then other
  /// keys in insertion order.
  func places(where isWanted: (PropertyFlags) -> Bool) -> [Int] {
    var result: [Int] = []
    result.reserveCapacity(values.count)
    for place in values.indices where isWanted(keys.flags[place]) {
      if case .absent = values[place] { continue }
      result.append(place)
    }
    guard keys.hasNumbers else { return result }
    func number(_ place: Int) -> Int? {
      if case .name(let name) = keys.keys[place] { PropertyKey.index(of: name) } else { nil }
    }
    let numbers = result.compactMap { place in number(place).map { ($0, place) } }
      .sorted { $0.0 < $1.0 }
    return numbers.map(\.1) + result.filter { number($0) == nil }
  }
}

/// Host data that is converted into an object's properties when a script first accesses them.
///
/// Scripts mostly pass data along without reading it, from a literal to a command or from a cursor
/// to the screen. Such data stays in the host's own representation.
public protocol DeferredProperties: AnyObject {
  /// The approximate size of the properties once they are materialized.
  var sizeBytes: Int { get }
  /// Materializes the properties or elements into an empty object.
  func fill(_ object: ScriptObject)
}

/// The getter and setter of an accessor property.
public final class Accessor {
  var getter: ScriptObject?
  var setter: ScriptObject?

  init(getter: ScriptObject? = nil, setter: ScriptObject? = nil) {
    self.getter = getter
    self.setter = setter
  }
}

/// The origin of an error object.
public final class ErrorOrigin {
  /// The source position at which the error was created.
  let place: ScriptPlace
  /// The underlying host error; nil if the error originated in the script.
  public let error: EngineError?

  init(place: ScriptPlace, error: EngineError? = nil) {
    self.place = place
    self.error = error
  }
}

/// A position in one of the scripts that a realm has run.
struct ScriptPlace: Equatable {
  var textNumber: Int32
  /// The offset in the script's text, in UTF-8 bytes.
  var offset: Int32

  static let nowhere = ScriptPlace(textNumber: -1, offset: 0)
}

/// The primitive value inside a wrapper object.
public final class WrappedValue {
  let value: ScriptValue

  init(_ value: ScriptValue) { self.value = value }
}

/// An object provided by the host application, such as a collection, a cursor or a BSON value.
///
/// Its methods are stored in a prototype, as for any other object.
public protocol HostObject: AnyObject {
  /// The class name used by `Object.prototype.toString` and in error messages.
  var className: String { get }
  /// Resolves a property that neither the object nor its prototypes have, such as `db.users`.
  func missingProperty(_ name: String, in realm: Realm) throws(ScriptFault) -> ScriptValue?
  /// The text that `print` shows for the object; nil to format it as an ordinary object.
  func inspected(in realm: Realm) throws(ScriptFault) -> String?
  /// The primitive value used by operators and key comparisons; nil for an ordinary object.
  func primitive(in realm: Realm) -> ScriptValue?
  /// A function that yields the object's successive values; nil if the object is not iterable.
  func iterator(in realm: Realm) -> (() throws(ScriptFault) -> ScriptValue?)?
  /// Whether the object can be called as a function.
  var isCallable: Bool { get }
  func call(_ call: Invocation) throws(ScriptFault) -> ScriptValue
}

extension HostObject {
  public func missingProperty(_ name: String, in realm: Realm) throws(ScriptFault) -> ScriptValue? {
    nil
  }

  public func inspected(in realm: Realm) throws(ScriptFault) -> String? { nil }

  public func primitive(in realm: Realm) -> ScriptValue? { nil }

  public func iterator(in realm: Realm) -> (() throws(ScriptFault) -> ScriptValue?)? { nil }

  public var isCallable: Bool { false }

  public func call(_ call: Invocation) throws(ScriptFault) -> ScriptValue {
    throw call.realm.typeError("\(className) is not a function")
  }
}
