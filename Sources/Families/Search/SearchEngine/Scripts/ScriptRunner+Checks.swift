import EngineAPI

/// Mistakes that Painless refuses. They fail in strict mode, and otherwise cause a warning.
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

  /// Converts an argument or a result to its numeric type, which may be a boxed one.
  func converted(_ value: ScriptValue, to type: String?) throws(SearchError) -> ScriptValue {
    guard let type, !value.isNull else { return value }
    return try checked(value, as: type).cast(to: type)
  }
}

extension ScriptValue {
  static let checkedTypes: Set<String> = [
    "byte", "short", "char", "int", "long", "float", "double", "boolean", "Integer", "Long",
    "Float",
    "Double", "Boolean", "String", "List", "ArrayList", "Map", "HashMap",
  ]

  /// Whether Painless assigns the value to one of the ``checkedTypes`` without a cast. Values do
  /// not distinguish `float` from `double`, or `byte` and `short` from `int`.
  fileprivate func fits(_ type: String) -> Bool {
    var isFloating: Bool {
      type == "double" || type == "float" || type == "Double" || type == "Float"
    }
    switch self {
    case .int, .long, .char:
      if !isLong, type == "int" { return true }
      return type == "long" || type == "Long" || isFloating
        || !isLong && ["Integer", "short", "byte", "char"].contains(type)
    case .double: return isFloating
    case .null: return type.first?.isUppercase == true
    case .bool: return type == "boolean" || type == "Boolean"
    case .string: return type == "String"
    case .list: return type.hasSuffix("List")
    case .map: return type.hasSuffix("Map")
    case .date, .builder: return false
    case .large, .object: return true
    }
  }
}
