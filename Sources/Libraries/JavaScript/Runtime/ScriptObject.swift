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
    case regularExpression(ScriptRegExp)
    case map(ScriptTable)
    case set(ScriptTable)
    case promise(ScriptPromise)
    case iterator(ScriptIterator)
    /// An object provided by the host application.
    case host(any HostObject)
  }

  /// An object's integrity level, as set by `Object.preventExtensions`, `seal` or `freeze`.
  public enum Integrity: Comparable, Sendable { case open, nonExtensible, sealed, frozen }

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
  private let releases: ReleaseQueue

  init(
    _ releases: ReleaseQueue, keys: KeyList, values: [ScriptValue] = [], prototype: ScriptObject?,
    _ content: Content = .plain, deferred: (any DeferredProperties)? = nil
  ) {
    self.releases = releases
    ownKeys = keys
    ownValues = values
    self.prototype = prototype
    self.content = content
    self.deferred = deferred
  }

  deinit {
    guard mayHoldChains else { return }
    releases.add(.object(ownValues, ownElements, prototype: prototype, content))
    (ownValues, ownElements, prototype, content) = ([], ElementList(), nil, .plain)
    releases.drain()
  }

  var keys: KeyList {
    @inline(__always) get {
      if deferred != nil { materialize() }
      return ownKeys
    }
    @inline(__always) set {
      if deferred != nil { materialize() }
      ownKeys = newValue
    }
  }

  var values: [ScriptValue] {
    @inline(__always) get {
      if deferred != nil { materialize() }
      return ownValues
    }
    @inline(__always) _modify {
      if deferred != nil { materialize() }
      yield &ownValues
    }
  }

  /// An array's elements. ``ScriptValue/absent`` marks a hole.
  public internal(set) var elements: ElementList {
    @inline(__always) get {
      if deferred != nil { materialize() }
      return ownElements
    }
    @inline(__always) _modify {
      if deferred != nil { materialize() }
      yield &ownElements
    }
  }

  @inline(never)
  private func materialize() {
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

  /// The string in a `String` object.
  var wrappedString: ScriptString? {
    if case .wrapper(let wrapped) = content { ScriptString(wrapped.value) } else { nil }
  }

  // Direct access to own properties, which never calls getters or setters.

  /// An own property's stored value and flags.
  func stored(_ key: PropertyKey) -> (value: ScriptValue, flags: PropertyFlags)? {
    guard let slot = keys.slot(of: key) else { return nil }
    if case .absent = values[slot] { return nil }
    return (values[slot], keys.flags[slot])
  }

  /// The value of an own data property; nil if it is missing or an accessor.
  public func ownValue(_ name: String) -> ScriptValue? {
    guard let slot = keys.slot(of: name) else { return nil }
    if case .absent = values[slot] { return nil }
    return keys.flags[slot].contains(.isAccessor) ? nil : values[slot]
  }

  /// Defines or overwrites a property, ignoring its current flags.
  func define(_ key: PropertyKey, _ value: ScriptValue, _ flags: PropertyFlags = []) {
    if let slot = keys.slot(of: key) {
      if case .absent = values[slot] {
      } else {
        values[slot] = value
        if keys.flags[slot] != flags {
          keys = keys.changing { $0 == slot ? flags : $1 }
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
  public func defineNonEnumerable(_ name: String, _ value: ScriptValue) {
    define(.name(name), value, .isNonEnumerable)
  }

  /// - Returns: false if the property did not exist.
  func remove(_ key: PropertyKey) -> Bool {
    guard let slot = keys.slot(of: key) else { return false }
    if case .absent = values[slot] { return false }
    values[slot] = .absent
    gapCount += 1
    guard gapCount > 8, gapCount * 2 > values.count else { return true }
    let slots = values.indices.filter { if case .absent = values[$0] { false } else { true } }
    keys = KeyList(slots.map { keys.keys[$0] }, slots.map { keys.flags[$0] }, isShared: false)
    values = slots.map { values[$0] }
    gapCount = 0
    return true
  }

  /// The slots of the existing properties in enumeration order: integer keys ascending, then other
  /// keys in insertion order.
  func slots(where isWanted: (PropertyFlags) -> Bool) -> [Int] {
    var result: [Int] = []
    result.reserveCapacity(values.count)
    for slot in values.indices where isWanted(keys.flags[slot]) {
      if case .absent = values[slot] { continue }
      result.append(slot)
    }
    guard keys.hasIndexKeys else { return result }
    func number(_ slot: Int) -> Int? {
      if case .name(let name) = keys.keys[slot] { PropertyKey.index(of: name) } else { nil }
    }
    let numbers = result.compactMap { slot in number(slot).map { ($0, slot) } }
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
  let position: ScriptPosition
  /// The underlying host error; nil if the error originated in the script.
  public let error: EngineError?

  init(position: ScriptPosition, error: EngineError? = nil) {
    self.position = position
    self.error = error
  }
}

/// A position in one of the scripts that a realm has run.
struct ScriptPosition: Equatable {
  var textNumber: Int32
  /// The offset in the script's text, in UTF-8 bytes.
  var offset: Int32

  static let unknown = ScriptPosition(textNumber: -1, offset: 0)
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
  func missingProperty(_ name: String, in realm: Realm) throws(ScriptError) -> ScriptValue?
  /// The text that `print` shows for the object; nil to format it as an ordinary object.
  func inspected(in realm: Realm) throws(ScriptError) -> String?
  /// The primitive value used by operators and key comparisons; nil for an ordinary object.
  func primitive(in realm: Realm) -> ScriptValue?
  /// Whether it is a number whose class has no `valueOf` in the emulated system, where `+` and `<`
  /// therefore treat it as a string. Operators refuse it if that would give another result.
  var lacksValueOf: Bool { get }
  /// A function that yields the object's successive values; nil if the object is not iterable.
  func iterator(in realm: Realm) -> (() throws(ScriptError) -> ScriptValue?)?
  /// Whether the object can be called as a function.
  var isCallable: Bool { get }
  func call(_ call: Invocation) throws(ScriptError) -> ScriptValue
}

extension HostObject {
  public func missingProperty(_ name: String, in realm: Realm) throws(ScriptError) -> ScriptValue? {
    nil
  }

  public func inspected(in realm: Realm) throws(ScriptError) -> String? { nil }

  public func primitive(in realm: Realm) -> ScriptValue? { nil }

  public var lacksValueOf: Bool { false }

  public func iterator(in realm: Realm) -> (() throws(ScriptError) -> ScriptValue?)? { nil }

  public var isCallable: Bool { false }

  public func call(_ call: Invocation) throws(ScriptError) -> ScriptValue {
    throw call.realm.typeError("\(className) is not a function")
  }
}
