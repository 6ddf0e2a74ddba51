import EngineAPI

/// Operators for field access by name, arrays, JavaScript functions and `$meta`.
extension SpecialExpressions {
  static let fields: [String: Parse] = [
    "$getField": { (parser, value) throws(EngineError) in
      var (name, input) = (value, BSONValue.string("$$CURRENT"))
      if let document = value.document, document.firstName?.hasPrefix("$") != true {
        (name, input) = try parser.arguments(value, of: "$getField", unknown: 3_041_701) {
          ($0.required("field", missing: 3_041_702), $0.required("input", missing: 3_041_703))
        }
      }
      let field = try constantName(parser, name, "$getField", (5_654_600, 5_654_601, 5_654_602))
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
    "$meta": { (parser, value) throws(EngineError) in
      guard let word = value.text else {
        throw .server(17307, "$meta only supports string arguments")
      }
      if let field = MetadataField(rawValue: word) {
        return Expression { (scope) throws(EngineError) in try field.value(in: scope.metadata) }
      }
      switch word {
      case "recordId": return Expression { .int64(Int64($0.metadata.record)) }
      // Only Atlas Search sets these. Without it they are missing in MongoDB too.
      case "searchScore", "searchScoreDetails", "searchHighlights": return .constant(nil)
      case "randVal", "indexKey", "sortKey", "geoNearPoint":
        try parser.context.refuseUnlessStored(
          .server(.commandNotSupported, "{$meta: '\(word)'} is not supported"))
        return .constant(nil)
      default: throw .server(17308, "Unsupported argument to $meta: \(word)")
      }
    },
  ]

  private static func constantName(
    _ parser: ExpressionParser, _ value: BSONValue, _ name: String,
    _ codes: (path: Int, variable: Int, type: Int)
  ) throws(EngineError) -> String {
    let expression = try parser.parse(value)
    guard let text = expression.constantValue?.text else {
      throw .server(
        expression.isConstant ? codes.type : value.text == nil ? codes.variable : codes.path,
        "\(name) requires 'field' to evaluate to a constant String, but got "
          + ExpressionLibrary.text(value))
    }
    return text
  }

  private static func setting(
    _ parser: ExpressionParser, _ value: BSONValue, _ name: String, isRemoving: Bool
  ) throws(EngineError) -> Expression {
    let given = try parser.arguments(value, of: name, unknown: 4_161_101, notObject: 4_161_100) {
      (
        field: $0.required("field", missing: 4_161_102),
        input: $0.required("input", missing: 4_161_109),
        value: isRemoving ? "$$REMOVE" : $0.required("value", missing: 4_161_103)
      )
    }
    let field = try constantName(parser, given.field, name, (4_161_108, 4_161_106, 4_161_107))
    let (input, new) = (try parser.parse(given.input), try parser.parse(given.value))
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

  // MARK: - Arrays

  static let lists: [String: Parse] = [
    "$zip": zip,
    "$sortArray": { (parser, value) throws(EngineError) in
      let (list, sortBy) = try parser.arguments(
        value, of: "$sortArray", unknown: 2_942_501, notObject: 2_942_500
      ) { ($0.required("input", missing: 2_942_502), $0.required("sortBy", missing: 2_942_503)) }
      let input = try parser.parse(list)
      let code = sortBy.type == .document ? 2_942_505 : sortBy.isNumber ? 2_942_506 : 2_942_507
      let order = try ElementOrder(sortBy, "$sortArray", code: Options.Code(code))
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

  /// Parses `$median` or `$percentile` as an expression over an array of numbers or a single
  /// number.
  private static func quantiles(_ name: String) -> Parse {
    { (parser, value) throws(EngineError) in
      let quantiles = try Quantiles(name, value, parser)
      return Expression { (scope) throws(EngineError) in
        let found = try quantiles.input.evaluate(scope) ?? .null
        try scope.context.spend()
        return try quantiles.bound(in: scope).compute(found.array ?? [found])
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
  private static func zip(_ parser: ExpressionParser, _ value: BSONValue) throws(EngineError)
    -> Expression
  {
    let (inputs, defaults, isLong) = try parser.arguments(
      value, of: "$zip", unknown: 34464, notObject: 34460
    ) { (options) throws(EngineError) in
      (
        options.value("inputs") ?? [], options.value("defaults") ?? [],
        try options.bool("useLongestLength", wrongType: 34463) ?? false
      )
    }
    for (code, list) in [(34461, inputs), (34462, defaults)] where list.array == nil {
      try parser.context.refuseUnlessStored(
        .server(code, "$zip needs an array of expressions, found \(list.type.name)"))
    }
    if inputs == [] { throw .server(34465, "$zip requires at least one input array") }
    if defaults != [], !isLong {
      throw .server(34466, "cannot specify defaults unless useLongestLength is true")
    }
    return try parser.folded([try parser.parse(inputs), try parser.parse(defaults)]) {
      (values, scope) throws(EngineError) in
      guard let inputs = values[0]?.array else { return .null }
      return try zipped(inputs, defaults: values[1]?.array ?? [], isLong: isLong, scope)
    }
  }

  private static func zipped(
    _ inputs: [BSONValue], defaults: [BSONValue], isLong: Bool, _ scope: ExpressionScope
  ) throws(EngineError) -> BSONValue {
    guard defaults.isEmpty || defaults.count == inputs.count else {
      throw .server(34467, "defaults and inputs must have the same length")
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
          lists.enumerated().map { index, list in
            row < list.count ? list[row] : defaults.isEmpty ? .null : defaults[index]
          })
      })
  }

  // MARK: - User-defined functions

  static let scripts: [String: Parse] = [
    "$function": { (parser, value) throws(EngineError) in
      // MongoDB ignores unknown arguments here, but Loupe has always rejected them.
      let (body, list, language) = try parser.arguments(value, of: "$function", notObject: 31260) {
        (
          $0.required("body", missing: 31261), $0.required("args", missing: 31263),
          $0.required("lang", missing: 31418)
        )
      }
      guard language == "js" else {
        throw .server(31419, "Currently the only supported language specifier is 'js'.")
      }
      guard let source = body.scriptSource else {
        throw .server(31262, "The body function must be a string or code.")
      }
      let arguments = try parser.parse(list)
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
