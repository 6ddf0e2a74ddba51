import EngineAPI

extension ValueReader {
  /// Validates a value in a new document, by stricter rules than those for reading it.
  static func check(_ json: JSON, for field: Field, coerces: Bool) throws(SearchError) {
    switch field.type {
    case .constantKeyword:
      guard let value = field.parameters["value"]?.text, json.text != value else { return }
      throw .illegalArgument(
        "[constant_keyword] field [\(field.name)] only accepts values that are equal to the value "
          + "defined in the mappings [\(value)], but got [\(json.javaText)]")
    case .date, .dateNanos:
      guard let text = json.text, !field.format.accepts(text) else { return }
      throw .illegalArgument(
        "failed to parse date field [\(text)] with format [\(field.format.source)]")
    case .geoPoint:
      let hasHeight = json.list.count > 2 || json.stringValue?.count { $0 == "," } == 2
      guard hasHeight, field.parameters["ignore_z_value"]?.bool == false else { return }
      throw SearchError(
        "parse_exception",
        "Exception parsing coordinates: found Z value but [ignore_z_value] parameter is [false]")
    case .completion where json.isObject:
      try Options.read(json, of: .object("completion")) { (options) throws(SearchError) in
        _ = (try options.texts("input"), try options.int("weight", from: 0))
        _ = try options.object("contexts")
      }
    case .long where json.stringValue?.contains(where: \.isWhitespace) == true:
      throw .illegalArgument("For input string: \"\(json.javaText)\"")
    case .long where isBeyondLong(json.text ?? ""):
      throw .illegalArgument("Value [\(json.javaText)] is out of range for a long")
    case .tokenCount: return
    default:
      guard !coerces else { return }
      if let element = field.type.rangeElement {
        for member in json.members { try checkNumber(member.value, element) }
      } else {
        try checkNumber(json, field.type)
      }
    }
  }

  private static func isBeyondLong(_ text: String) -> Bool {
    Int64(text) == nil && wholePart(of: text) == nil && Double(text)?.magnitude ?? 0 >= 0x1p63
  }

  /// Without `coerce`, a number cannot be a string, and an integer cannot have a fraction.
  private static func checkNumber(_ json: JSON, _ type: FieldType) throws(SearchError) {
    guard type.isInteger || type.isFloating else { return }
    if json.stringValue != nil { throw .illegalArgument("\(type.rawValue) value passed as String") }
    if type.isInteger, let value = json.double, value != value.rounded() {
      throw .illegalArgument(
        "\(json.javaText) cannot be converted to \(type.rawValue) without data loss")
    }
  }
}
