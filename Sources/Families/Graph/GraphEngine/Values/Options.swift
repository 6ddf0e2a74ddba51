import EngineAPI

/// Reads a configuration map and rejects any key that was not read.
///
/// Invariants:
/// 1. An instance exists only inside ``read(_:of:ignoringCase:unknownKey:_:)``, so no caller can
///    skip the check.
/// 2. A value of the wrong type is an error and never the default. A null counts as absent.
final class Options {
  typealias UnknownKey = (_ key: String) -> EngineError

  /// The procedure, function or clause that the map configures, as errors name it.
  let owner: String
  private let ignoresCase: Bool
  private var unread: [GraphMap.Entry]
  /// The keys that the owner requested, used to suggest a spelling in errors.
  private var requested: [String] = []

  private init(_ map: GraphMap, owner: String, ignoresCase: Bool) {
    (self.unread, self.owner, self.ignoresCase) = (map.entries, owner, ignoresCase)
  }

  /// Runs `body`, which should only read options and leave the work to the caller.
  /// - Parameters:
  ///   - value: a map; nil and null count as an empty one.
  ///   - unknownKey: the error for a key that `body` did not read, where Neo4j has its own.
  static func read<Result>(
    _ value: GraphValue?, of owner: String, ignoringCase: Bool = false,
    unknownKey: UnknownKey? = nil, _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    var map = GraphMap()
    switch value {
    case .map(let given)?: map = given
    case nil, .null?: break
    case let other?:
      throw .type("The configuration of \(owner) must be a Map, not \(other.typeNameWithArticle)")
    }
    let options = Options(map, owner: owner, ignoresCase: ignoringCase)
    let result = try body(options)
    guard let key = options.unread.first?.name else { return result }
    var error = unknownKey?(key) ?? .argument("Unexpected configuration key: \(key) (in \(owner))")
    error.hint = error.hint ?? NearestName.hint(key, among: options.requested)
    throw error
  }

  /// Consumes `key` and returns its value, which the caller must check.
  func value(_ key: String) -> GraphValue? {
    requested.append(key)
    let index =
      unread.firstIndex { $0.name == key }
      ?? (ignoresCase ? unread.firstIndex { $0.name.lowercased() == key.lowercased() } : nil)
    guard let index else { return nil }
    let value = unread.remove(at: index).value
    return value.isNull ? nil : value
  }

  /// Consumes `key` and converts its value; `convert` returns nil for a value of the wrong type.
  /// - Parameter expected: the type with its article, such as `a String`.
  func value<Value>(_ key: String, _ expected: String, _ convert: (GraphValue) -> Value?)
    throws(EngineError) -> Value?
  {
    guard let value = value(key) else { return nil }
    guard let converted = convert(value) else {
      throw .type(
        "The value of `\(key)` in \(owner) must be \(expected), not \(value.typeNameWithArticle)")
    }
    return converted
  }

  func boolean(_ key: String) throws(EngineError) -> Bool? {
    try value(key, "a Boolean") { if case .boolean(let flag) = $0 { flag } else { nil } }
  }

  func integer(_ key: String, in range: ClosedRange<Int> = .min ... .max) throws(EngineError)
    -> Int?
  {
    let number: Int? = try value(key, "an Integer") {
      if case .integer(let number) = $0 { Int(number) } else { nil }
    }
    if let number, !range.contains(number) { throw outOfRange(key, number, range) }
    return number
  }

  /// An integer or a float.
  func number(_ key: String, in range: ClosedRange<Double>? = nil) throws(EngineError) -> Double? {
    let number = try value(key, "a Float", Arithmetic.number)
    if let number, let range, !range.contains(number) {
      throw outOfRange(key, number, range)
    }
    return number
  }

  func text(_ key: String) throws(EngineError) -> String? {
    try value(key, "a String", Self.text)
  }

  /// A list of strings, or one string.
  func texts(_ key: String) throws(EngineError) -> [String]? {
    try value(key, "a String or a List of Strings", Self.texts)
  }

  func list(_ key: String) throws(EngineError) -> [GraphValue]? {
    try value(key, "a List") { if case .list(let values) = $0 { values } else { nil } }
  }

  /// A map of data, such as parameters. For nested options, pass ``value(_:)`` to another `read`.
  func map(_ key: String) throws(EngineError) -> GraphMap? {
    try value(key, "a Map") { if case .map(let map) = $0 { map } else { nil } }
  }

  /// The case of `Choice` that a string names, in upper or lower case.
  func choice<Choice: RawRepresentable<String> & CaseIterable>(_ key: String, of _: Choice.Type)
    throws(EngineError) -> Choice?
  {
    guard let name = try text(key) else { return nil }
    if let choice = Choice.allCases.first(where: { $0.rawValue.lowercased() == name.lowercased() })
    {
      return choice
    }
    let names = Choice.allCases.map(\.rawValue).joined(separator: ", ")
    throw .argument("`\(key)` '\(name)' is not supported in \(owner). Must be one of: \(names)")
  }

  /// Reads a mandatory key: `try options.required("writeProperty", options.text)`.
  func required<Value>(_ key: String, _ read: (String) throws(EngineError) -> Value?)
    throws(EngineError) -> Value
  {
    if let value = try read(key) { return value }
    throw .argument("No value specified for the mandatory configuration parameter `\(key)`")
  }

  /// Consumes keys that cannot change a result in Loupe, such as a number of threads, and checks
  /// their type: `try options.acceptWithoutEffect("concurrency", as: .integer)`.
  func acceptWithoutEffect(_ keys: String..., as type: Kind) throws(EngineError) {
    for key in keys {
      switch type {
      case .boolean: _ = try boolean(key)
      case .integer: _ = try integer(key)
      case .text: _ = try text(key)
      case .list: _ = try list(key)
      case .map: _ = try map(key)
      }
    }
  }

  /// The types of options that have no effect.
  enum Kind { case boolean, integer, text, list, map }

  /// Rejects keys that Neo4j supports and Loupe does not, so the error does not call them unknown.
  func refuse(_ keys: String...) throws(EngineError) {
    for key in keys where value(key) != nil { throw .unsupported("`\(key)` in \(owner)") }
  }

  /// Reads a Boolean option of which Loupe implements only one value, and rejects the other.
  func accept(_ key: String, onlyAs supported: Bool) throws(EngineError) {
    guard try boolean(key) == !supported else { return }
    throw .unsupported("`\(key): \(!supported)` in \(owner)")
  }

  /// Consumes the remaining entries. Use it only where Neo4j itself accepts any key.
  func remainder() -> [GraphMap.Entry] {
    defer { unread = [] }
    return unread
  }

  static func text(_ value: GraphValue) -> String? {
    if case .text(let text) = value { String(decoding: text, as: UTF8.self) } else { nil }
  }

  static func texts(_ value: GraphValue) -> [String]? {
    guard case .list(let values) = value else { return text(value).map { [$0] } }
    let texts = values.compactMap(text)
    return texts.count == values.count ? texts : nil
  }

  private func outOfRange<Number>(_ key: String, _ value: Number, _ range: ClosedRange<Number>)
    -> EngineError
  {
    .argument(
      "Value for `\(key)` was `\(value)`, but must be within the range "
        + "[\(range.lowerBound), \(range.upperBound)].")
  }
}

extension Options {
  /// Reads the configuration of an APOC procedure. APOC accepts unknown keys, so they only cause a
  /// warning. `body` must read or reject every key that APOC documents.
  static func readAPOC<Result>(
    _ value: GraphValue, of owner: String, _ context: QueryContext,
    _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    try read(value, of: owner) { (options) throws(EngineError) in
      let result = try body(options)
      for entry in options.remainder() {
        let hint = NearestName.hint(entry.name, among: options.requested).map { " " + $0 } ?? ""
        context.warn("\(owner) ignores the unknown configuration key `\(entry.name)`.\(hint)")
      }
      return result
    }
  }
}
