import EngineAPI

/// Fields by computed names, lists, functions, `$meta`.
extension SpecialExpressions {
  static let fields: [String: Parse] = [
    "$getField": { (parser, value) throws(EngineError) in
      var (name, input) = (value, BSONValue.string("$$CURRENT"))
      if let document = value.document, document["field"] != nil || document["input"] != nil {
        let given = try fields(value, "$getField", required: ["field", "input"])
        (name, input) = (given["field"] ?? .null, given["input"] ?? .null)
      }
      let field = try constantName(parser, name, "$getField", 5_654_602)
      let source = try parser.parse(input)
      return Expression { (scope) throws(EngineError) in
        let value = try source.evaluate(scope)
        if value?.isNull == true { return .null }
        return value?.document?[field]
      }
    },
    "$setField": { (parser, value) throws(EngineError) in
      try setting(parser, value, "$setField", isRemoving: false)
    },
    "$unsetField": { (parser, value) throws(EngineError) in
      try setting(parser, value, "$unsetField", isRemoving: true)
    },
    "$meta": { (_, value) throws(EngineError) in
      guard let word = value.text else {
        throw .server(17307, "$meta only supports string arguments")
      }
      switch word {
      case "textScore":
        return Expression { (scope) throws(EngineError) in
          scope.metadata.textScore.map { .double($0) }
        }
      case "recordId":
        return Expression { (scope) throws(EngineError) in .integer(scope.metadata.record) }
      case "geoNearDistance":
        return Expression { (scope) throws(EngineError) in
          scope.metadata.distance.map { .double($0) }
        }
      case "indexKey", "randVal", "searchScore", "searchHighlights", "sortKey", "geoNearPoint":
        return .constant(nil)
      default: throw .server(17308, "Unsupported argument to $meta: \(word)")
      }
    },
  ]

  private static func constantName(
    _ parser: ExpressionParser, _ value: BSONValue, _ name: String, _ code: Int
  ) throws(EngineError) -> String {
    // `$name` would be a path, which is no constant.
    let expression = try parser.parse(value)
    guard let text = expression.constantValue?.text else {
      throw .server(
        code,
        "\(name) requires 'field' to evaluate to a constant String, but got "
          + ExpressionLibrary.text(value))
    }
    return text
  }

  private static func setting(
    _ parser: ExpressionParser, _ value: BSONValue, _ name: String, isRemoving: Bool
  ) throws(EngineError) -> Expression {
    let given = try fields(
      value, name, required: ["field", "input"] + (isRemoving ? [] : ["value"]))
    let field = try constantName(parser, given["field"] ?? .null, name, 4_161_106)
    let input = try parser.parse(given["input"] ?? .null)
    let new = isRemoving ? .constant(nil) : try parser.parse(given["value"] ?? .null)
    return Expression { (scope) throws(EngineError) in
      let source = try input.evaluate(scope)
      if ExpressionLibrary.isNull(source) { return .null }
      guard let document = source?.document else {
        throw .server(
          4_161_105,
          "\(name) requires 'input' to evaluate to type Object, but got "
            + ExpressionLibrary.typeName(source))
      }
      guard let value = try new.evaluate(scope) else { return .document(document.removing(field)) }
      let result = BSONValue.document(document.setting(field, value))
      try scope.context.admit(result)
      return result
    }
  }

  // MARK: - Lists

  static let lists: [String: Parse] = [
    "$zip": named("$zip", required: ["inputs"], optional: ["defaults", "useLongestLength"], zip),
    "$sortArray": { (parser, value) throws(EngineError) in
      let given = try fields(value, "$sortArray", required: ["input", "sortBy"])
      let input = try parser.parse(given["input"] ?? .null)
      let order = try ElementOrder(given["sortBy"] ?? .null, "$sortArray")
      return Expression { (scope) throws(EngineError) in
        guard
          let elements = try elements(
            input, scope, "The input argument to $sortArray", 2_942_504)
        else { return .null }
        return .array(order.sorted(elements, scope.context.collation))
      }
    },
    "$median": quantiles("$median"), "$percentile": quantiles("$percentile"),
    "$firstN": picking("$firstN"), "$lastN": picking("$lastN"), "$minN": picking("$minN"),
    "$maxN": picking("$maxN"),
  ]

  /// Of the numbers of a list, or of a single one.
  private static func quantiles(_ name: String) -> Parse {
    { (parser, value) throws(EngineError) in
      let quantiles = try Quantiles(name, value, parser)
      return Expression { (scope) throws(EngineError) in
        let found = try quantiles.input.evaluate(scope) ?? .null
        try scope.context.spend()
        return try quantiles.bound(in: scope).of(found.array ?? [found])
      }
    }
  }

  private static func picking(_ name: String) -> Parse {
    { (parser, value) throws(EngineError) in
      let (input, count) = try NValue.arguments(value, of: name, parser.context)
      return try parser.folded([try parser.parse(input), try parser.parse(count)]) {
        (values, scope) throws(EngineError) in
        let count = try NValue.count(values[1])
        guard let elements = values[0]?.array else {
          throw .server(5_788_200, "Input must be an array")
        }
        return NValue.pick(name, count, from: elements, scope.context.collation)
      }
    }
  }

  @Sendable
  private static func zip(_ operands: Operands, _ scope: ExpressionScope) throws(EngineError)
    -> BSONValue?
  {
    let given = operands["inputs"]
    if ExpressionLibrary.isNull(given) { return .null }
    guard let inputs = given?.array else {
      throw .server(
        34461,
        "inputs must be an array of expressions, found "
          + ExpressionLibrary.typeName(given))
    }
    guard !inputs.isEmpty else { throw .server(34465, "$zip requires at least one input array") }
    let isLong: Bool
    switch operands["useLongestLength"] {
    case nil: isLong = false
    case .bool(let value)?: isLong = value
    default: throw .server(34463, "useLongestLength must be a bool")
    }
    let defaults = operands["defaults"]?.array
    if operands.has("defaults") {
      guard let defaults else { throw .server(34462, "defaults must be an array of expressions") }
      guard isLong else {
        throw .server(34466, "cannot specify defaults unless useLongestLength is true")
      }
      guard defaults.count == inputs.count else {
        throw .server(34467, "defaults and inputs must have the same length")
      }
    }
    var lists: [[BSONValue]] = []
    for input in inputs {
      if input.isNull { return .null }
      guard let elements = input.array else {
        throw .server(
          34468,
          "$zip found a non-array expression in input: "
            + ExpressionLibrary.text(input))
      }
      lists.append(elements)
    }
    let counts = lists.map(\.count)
    let count = (isLong ? counts.max() : counts.min()) ?? 0
    try scope.context.reserve(bytes: count * (lists.count + 1) * ValueLimits.elementSizeBytes)
    return .array(
      (0..<count).map { row in
        .array(
          lists.enumerated().map { place, list in
            row < list.count ? list[row] : defaults?[place] ?? .null
          })
      })
  }

  // MARK: - Functions that users write

  static let scripts: [String: Parse] = [
    "$function": { (parser, value) throws(EngineError) in
      let given = try fields(value, "$function", required: ["body", "args"], optional: ["lang"])
      guard given["lang"]?.text == "js" else {
        throw .server(31419, "Currently the only supported language specifier is 'js'.")
      }
      let source: String
      switch given["body"] {
      case .string(let text)?, .javascript(let text)?: source = text
      default: throw .server(31262, "The body function must be specified.")
      }
      let arguments = try parser.parse(given["args"] ?? .array([]))
      return Expression { (scope) throws(EngineError) in
        guard let values = try arguments.evaluate(scope)?.array else {
          throw .server(31266, "The args field must be of type array")
        }
        let result = try scope.context.function(source)(.null, values)
        try scope.context.admit(result)
        return result
      }
    }
  ]
}

/// The order that `$sortArray` and `$push` with `$sort` are given: of whole values, or of fields.
struct ElementOrder: Sendable {
  private let fields: [(path: String, isDescending: Bool)]

  static let ascending = ElementOrder(fields: [("", false)])
  static let descending = ElementOrder(fields: [("", true)])

  private init(fields: [(path: String, isDescending: Bool)]) { self.fields = fields }

  init(_ value: BSONValue, _ name: String) throws(EngineError) {
    func direction(_ value: BSONValue) throws(EngineError) -> Bool {
      guard let number = value.integer, number == 1 || number == -1 else {
        throw .server(.badValue, "The \(name) element value must be either 1 or -1")
      }
      return number < 0
    }
    guard let document = value.document else {
      fields = [("", try direction(value))]
      return
    }
    guard !document.isEmpty else {
      throw .server(.badValue, "The \(name) pattern is empty when it should be a set of fields.")
    }
    var fields: [(path: String, isDescending: Bool)] = []
    for (path, value) in document {
      guard !path.isEmpty, !path.hasPrefix("$"), !path.hasSuffix("."), !path.hasPrefix(".") else {
        throw .server(.badValue, "FieldPath '\(path)' is not a valid sort path")
      }
      fields.append((path, try direction(value)))
    }
    self.fields = fields
  }

  /// Equal elements stay in their order.
  func sorted(_ elements: [BSONValue], _ collation: Collation? = nil) -> [BSONValue] {
    let keyed = elements.enumerated().map { index, element in
      (index: index, element: element, keys: fields.map { Self.key(element, $0.path) })
    }
    return keyed.sorted { a, b in
      for (place, field) in fields.enumerated() {
        let order = ExpressionLibrary.compare(a.keys[place], b.keys[place], collation)
        if order != 0 { return (order < 0) != field.isDescending }
      }
      return a.index < b.index
    }.map(\.element)
  }

  /// What stands at a path; a number in it names an element of an array.
  private static func key(_ element: BSONValue, _ path: String) -> BSONValue? {
    if path.isEmpty { return element }
    var found: BSONValue? = element
    for part in path.split(separator: ".") {
      if let elements = found?.array {
        found = Int(part).flatMap { elements.indices.contains($0) ? elements[$0] : nil }
      } else {
        found = found?.document?[String(part)]
      }
    }
    return found ?? .null
  }
}
