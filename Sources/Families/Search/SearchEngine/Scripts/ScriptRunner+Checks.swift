import EngineAPI

/// Mistakes that Painless refuses.
extension ScriptRunner {
  /// The value of a key, or `null`. In `doc`, a field without values is an empty list.
  func value(of name: String, in map: ScriptMap) throws(SearchError) -> ScriptValue {
    let found = map[name]
    guard map.isDocValues, found?.isNull != false else { return found ?? .null }
    if !DocumentParser.metadataNames.contains(name) {
      let reason =
        found == nil
        ? "No field found for [\(name)] in mapping"
        : "Text fields are not optimised for operations that require per-document field data. "
          + "Please use a keyword field instead. Alternatively, set fielddata=true on [\(name)]."
      try budget?.strictness.refuse(request: runtimeError(reason))
    }
    return .list(ScriptList())
  }

  func checked(_ value: ScriptValue, as type: String) throws(SearchError) -> ScriptValue {
    guard !value.fits(type) else { return value }
    let own = value.classes.first { $0.first?.isLowercase == true } ?? value.classes.first ?? "null"
    try budget?.strictness.refuse(
      request: runtimeError(
        "Cannot cast from [\(own)] to [\(type)].", value.isNull ? .nullPointer : .classCast))
    return value
  }

  /// A cast converts between numbers, and between a `char` and a string. Any other value must
  /// already have the type.
  func explicitCast(_ value: ScriptValue, to type: String) throws(SearchError) -> ScriptValue {
    let primitive = type == "Integer" ? "int" : type.lowercased()
    switch value {
    case .int, .long, .float, .double, .char:
      if ScriptParser.numbers.contains(primitive) { return value.cast(to: primitive) }
      if case .char = value, type == "String" { return value.plain }
    case .string(let text) where type == "char" && text.utf16.count == 1:
      return value.cast(to: type)
    default: break
    }
    return (ScriptValue.checkedTypes.contains(type) ? try checked(value, as: type) : value).cast(
      to: type)
  }

  func checkArguments(_ values: [ScriptValue], ofStringMethod name: String) throws(SearchError) {
    let types: [String] =
      switch name {
      case "substring", "charAt": ["int", "int"]
      case "contains", "endsWith", "concat", "equalsIgnoreCase", "replace": ["String", "String"]
      case "startsWith", "indexOf", "lastIndexOf", "splitOnToken": ["String", "int"]
      default: []
      }
    for (value, type) in zip(values, types) {
      switch value {
      case .null: throw runtimeError("an argument of [\(name)] is null", .nullPointer)
      case .builder where name == "contains" || name == "replace": break
      default: _ = try checked(value, as: type)
      }
    }
  }

  /// No operator takes a boolean and a number.
  func checkOperands(_ a: ScriptValue, _ b: ScriptValue) throws(SearchError) {
    switch (a, b) {
    case (.bool, .bool): break
    case (.bool, let other), (let other, .bool):
      if isPainless, other.number != nil { _ = try checked(other, as: "boolean") }
    default: break
    }
  }

  /// Converts an argument, a result or an element of an array to its declared type.
  func converted(_ value: ScriptValue, to type: String?) throws(SearchError) -> ScriptValue {
    guard let type, !value.isNull else { return value }
    guard ScriptValue.checkedTypes.contains(type) else { return value }
    return try checked(value, as: type).cast(to: type)
  }
}

extension ScriptValue {
  static let checkedTypes: Set<String> = [
    "byte", "short", "char", "int", "long", "float", "double", "boolean", "Integer", "Long",
    "Float",
    "Double", "Boolean", "String", "List", "ArrayList", "Map", "HashMap", "Set",
  ]

  /// Whether Painless assigns the value to one of the ``checkedTypes`` without a cast. Values do
  /// not distinguish `byte` and `short` from `int`.
  fileprivate func fits(_ type: String) -> Bool {
    var isFloating: Bool {
      type == "double" || type == "float" || type == "Double" || type == "Float"
    }
    switch self {
    case .int, .long, .char:
      if !isLong, type == "int" { return true }
      if type == "byte" || type == "short" { return !isLong && cast(to: type).integer == integer }
      return type == "long" || type == "Long" || isFloating
        || !isLong && ["Integer", "char"].contains(type)
    case .float: return isFloating
    case .double: return type == "double" || type == "Double"
    case .null: return type.first?.isUppercase == true
    case .bool: return type == "boolean" || type == "Boolean"
    case .string: return type == "String"
    case .list: return type == "Set" ? classes.contains(type) : type.hasSuffix("List")
    case .map: return type.hasSuffix("Map")
    case .date, .builder: return false
    case .large, .object: return true
    }
  }
}
