import EngineAPI

/// An object of a script: properties in their order, a prototype, and what kind of object it is.
public final class ScriptObject {
  /// What an object is besides its properties.
  public enum Content {
    case plain
    /// Its elements are in ``ScriptObject/elements``.
    case array
    case function(ScriptFunction)
    /// The value of a property that functions read and write.
    case accessor(Accessor)
    case error(ErrorOrigin)
    /// `new Number(1)` and its kin.
    case wrapper(WrappedValue)
    /// Milliseconds since 1970; NaN is no time.
    case date(Double)
    case regularExpression(ScriptExpression)
    case map(ScriptTable)
    case set(ScriptTable)
    case promise(ScriptPromise)
    case iterator(ScriptIterator)
    /// Something that the script's host has made.
    case host(any HostObject)
  }

  /// What may still be done to an object.
  public enum Integrity: Comparable, Sendable { case open, fixed, sealed, frozen }

  /// What the properties are made of when somebody first looks at one; nil once they are there.
  public private(set) var deferred: (any DeferredProperties)?
  private var ownKeys: KeyList
  private var ownValues: [ScriptValue]
  private var ownElements = ElementList()
  /// Properties that were removed and still have their place.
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

  /// Of an array; ``ScriptValue/absent`` is a hole.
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

  /// Objects in an object may hold others without end: these are let go of one by one.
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

  // Own properties, without any function called.

  /// A property's value as it is kept.
  func stored(_ key: PropertyKey) -> (value: ScriptValue, flags: PropertyFlags)? {
    guard let place = keys.place(of: key) else { return nil }
    if case .absent = values[place] { return nil }
    return (values[place], keys.flags[place])
  }

  /// The value of a plain own property.
  public func own(_ name: String) -> ScriptValue? {
    guard let place = keys.place(of: name) else { return nil }
    if case .absent = values[place] { return nil }
    return keys.flags[place].contains(.isAccessor) ? nil : values[place]
  }

  /// Sets or adds a property, whatever its flags say.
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

  /// Sets or adds a plain property.
  public func define(_ name: String, _ value: ScriptValue) { define(.name(name), value) }

  /// Gives an object that nobody has looked into other properties.
  public func define(deferred source: any DeferredProperties) { deferred = source }

  /// Gives an array its elements.
  public func define(elements: [ScriptValue]) { self.elements = ElementList(elements) }

  /// Sets or adds a property that no loop over the object sees.
  public func defineHidden(_ name: String, _ value: ScriptValue) {
    define(.name(name), value, .isHidden)
  }

  /// - Returns: false if there was none.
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

  /// The places of the properties that are there, as a loop sees them: numbers first, in their
  /// order, then names as they were added.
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

/// What an object of the host's data is made of when a script first looks into it.
///
/// Most of what scripts hand on, from a literal to a command or from a cursor to the screen, nobody
/// looks into: it stays in the host's own form.
public protocol DeferredProperties: AnyObject {
  /// What the properties take once they are made, about.
  var sizeBytes: Int { get }
  /// Gives an object that has none its properties, or its elements.
  func fill(_ object: ScriptObject)
}

/// The functions behind a property.
public final class Accessor {
  var getter: ScriptObject?
  var setter: ScriptObject?

  init(getter: ScriptObject? = nil, setter: ScriptObject? = nil) {
    self.getter = getter
    self.setter = setter
  }
}

/// Where an error comes from.
public final class ErrorOrigin {
  /// The statement's text, and the place in it.
  let place: ScriptPlace
  /// What the host refused; nil for an error of the script.
  public let error: EngineError?

  init(place: ScriptPlace, error: EngineError? = nil) {
    self.place = place
    self.error = error
  }
}

/// A place in one of the texts that a realm has read.
struct ScriptPlace: Equatable {
  var textNumber: Int32
  /// In UTF-8 bytes.
  var offset: Int32

  static let nowhere = ScriptPlace(textNumber: -1, offset: 0)
}

/// A value that is an object.
public final class WrappedValue {
  let value: ScriptValue

  init(_ value: ScriptValue) { self.value = value }
}

/// An object that a script's host brings along: a collection, a cursor, a BSON value.
///
/// Its methods stand in a prototype, as those of all objects do.
public protocol HostObject: AnyObject {
  /// As `Object.prototype.toString` and error messages name it.
  var className: String { get }
  /// A property that neither the object nor its prototypes have: `db.users`.
  func missingProperty(_ name: String, in realm: Realm) throws(ScriptFault) -> ScriptValue?
  /// What `print` shows for it; nil for an ordinary object.
  func inspected(in realm: Realm) throws(ScriptFault) -> String?
  /// The value that operators and `===` of keys use; nil for an ordinary object.
  func primitive(in realm: Realm) -> ScriptValue?
  /// The next value for a loop over it; nil if it can't be looped over.
  func iterator(in realm: Realm) -> (() throws(ScriptFault) -> ScriptValue?)?
  /// Called as a function; nil if it is none.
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
