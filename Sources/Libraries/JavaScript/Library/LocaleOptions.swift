/// The locale and the options of a method such as `toLocaleString`. Options that the method does
/// not read are rejected rather than silently ignored.
struct LocaleOptions {
  /// The language and the region in lower case, such as `en-us`.
  let locale: String
  private let realm: Realm
  private let method: String
  private var unread: [(name: String, value: ScriptValue)] = []

  /// - Parameter position: the index of the locale argument. The options follow it.
  static func read<Result>(
    _ call: Invocation, of method: String, at position: Int = 0,
    _ body: (inout LocaleOptions) throws(ScriptError) -> Result
  ) throws(ScriptError) -> Result {
    let realm = call.realm
    // If a list of locales is given, only the first is used.
    let given = call[position].isNullish ? "" : try realm.text(of: call[position])
    let first = given.prefix { $0 != "," }.lowercased()
    var options = LocaleOptions(
      locale: ["", "default", "en"].contains(first) ? "en-us" : first, realm: realm, method: method)
    if let object = call[position + 1].object {
      try realm.forEachProperty(of: object) { name, value in
        if case .undefined = value { return }
        options.unread.append((name, value))
      }
    }
    let result = try body(&options)
    if let name = options.unread.first?.name { throw options.unsupported("the option '\(name)'") }
    return result
  }

  func unsupported(_ subject: String) -> ScriptError {
    realm.unsupported("\(subject) is not supported in \(method)()")
  }

  var unsupportedLocale: ScriptError { unsupported("the locale '\(locale)'") }

  private mutating func take(_ name: String) -> ScriptValue? {
    unread.firstIndex { $0.name == name }.map { unread.remove(at: $0).value }
  }

  mutating func flag(_ name: String) -> Bool? { take(name)?.isTruthy }

  mutating func flag(_ name: String, refusing text: String) throws(ScriptError) -> Bool? {
    let value = take(name)
    guard value?.string != text else { throw unsupported("\(name): '\(text)'") }
    return value?.isTruthy
  }

  mutating func text(_ name: String) throws(ScriptError) -> String? {
    guard let value = take(name) else { return nil }
    return try realm.text(of: value)
  }

  mutating func choice(_ name: String, _ choices: [String]) throws(ScriptError) -> String? {
    guard let text = try text(name) else { return nil }
    guard choices.contains(text) else { throw unsupported("\(name): '\(text)'") }
    return text
  }

  mutating func integer(_ name: String, in range: ClosedRange<Int>) throws(ScriptError) -> Int? {
    guard let value = take(name) else { return nil }
    guard let number = Int(exactly: try realm.number(of: value).rounded(.down)), range ~= number
    else { throw realm.rangeError("\(name) value is out of range.") }
    return number
  }
}
