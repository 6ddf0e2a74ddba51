import EngineAPI

/// Parses the accumulators of `$group` and `$setWindowFields`, such as `{total: {$sum: "$price"}}`.
struct AccumulatorParser {
  let expressions: ExpressionParser
  /// The scope that holds the values of the command's variables.
  let scope: ExpressionScope

  private var context: CommandContext { expressions.context }

  func parse(_ name: String, _ value: BSONValue) throws(EngineError) -> any Accumulator {
    switch name {
    case "$sum", "$avg", "$min", "$max", "$first", "$last", "$push", "$addToSet", "$stdDevPop",
      "$stdDevSamp", "$mergeObjects":
      if value.type == .array {
        try context.refuseUnlessStored(
          .server(40237, "The \(name) accumulator is a unary operator"))
      }
      return simple(name, try expressions.parse(value.array?.first ?? value))
    case "$count":
      guard value.document?.isEmpty ?? false else {
        throw .server(
          .typeMismatch, "$count takes no arguments, i.e. $count:{}")
      }
      return SumAccumulator(.constant(.int32(1)), isMean: false)
    case "$firstN", "$lastN", "$minN", "$maxN": return try nValueAccumulator(name, value)
    case "$top", "$bottom", "$topN", "$bottomN": return try topAccumulator(name, value)
    case "$median", "$percentile": return try quantile(name, value)
    case "$accumulator": return try script(value)
    default:
      if let step = SplitSumStep(rawValue: name) {
        return SplitSumAccumulator(try expressions.parse(value), step)
      }
      throw .server(15952, "unknown group operator '\(name)'" + MissingFeature.remark(about: name))
    }
  }

  /// Creates an accumulator whose only argument is an expression.
  func simple(_ name: String, _ expression: Expression) -> any Accumulator {
    switch name {
    case "$sum": SumAccumulator(expression, isMean: false)
    case "$avg": SumAccumulator(expression, isMean: true)
    case "$min": PickingAccumulator(expression, .least)
    case "$max": PickingAccumulator(expression, .greatest)
    case "$first": PickingAccumulator(expression, .first)
    case "$last": PickingAccumulator(expression, .last)
    case "$addToSet": SetAccumulator(expression, scope.context)
    case "$stdDevPop": DeviationAccumulator(expression, isSample: false)
    case "$stdDevSamp": DeviationAccumulator(expression, isSample: true)
    case "$mergeObjects": MergingAccumulator(expression)
    default:
      ListAccumulator(expression) { [context = scope.context] (values, _) throws(EngineError) in
        try context.check(.push, values: values)
        return .array(values)
      }
    }
  }

  private func count(_ value: BSONValue) throws(EngineError) -> GroupArgument {
    let expression = try expressions.parse(value)
    if expression.isConstant { _ = try NValue.count(expression.constantValue) }
    return GroupArgument(expression, scope)
  }

  private func nValueAccumulator(_ name: String, _ value: BSONValue) throws(EngineError)
    -> any Accumulator
  {
    let (input, number) = try NValue.arguments(value, of: name, context)
    let collation = context.collation
    return ListAccumulator(
      try expressions.parse(input), count: try count(number), keepsMissing: true
    ) { values, count in NValue.pick(name, count, from: values, collation) }
  }

  private func topAccumulator(_ name: String, _ value: BSONValue) throws(EngineError)
    -> any Accumulator
  {
    let errors = Options.Errors.custom(
      noun: "argument", unknown: 5_788_002, notObject: 5_788_001, wrongType: 10065)
    return try context.readOptions(value, of: name, errors: errors) {
      (options) throws(EngineError) in
      let number = name.hasSuffix("N") ? options.required("n", missing: 5_788_003) : nil
      return try TopAccumulator(
        try expressions.parse(options.required("output", missing: 5_788_004)),
        try SortPattern(try options.requiredDocument("sortBy", missing: 5_788_005)),
        count: try number.map(count), isBottom: name.hasPrefix("$bottom"), context.collation)
    }
  }

  private func quantile(_ name: String, _ value: BSONValue) throws(EngineError) -> any Accumulator {
    let quantiles = try Quantiles(name, value, expressions).bound(in: scope)
    return ListAccumulator(quantiles.input) { values, _ in quantiles.compute(values) }
  }

  private func script(_ value: BSONValue) throws(EngineError) -> any Accumulator {
    let errors = Options.Errors.custom(noun: "argument", unknown: 4_544_706, notObject: 4_544_703)
    return try context.readOptions(value, of: "$accumulator", errors: errors) {
      (options) throws(EngineError) in
      func source(_ name: String, missing code: Options.Code? = nil) throws(EngineError) -> String?
      {
        if let code { _ = options.required(name, missing: code) }
        return try options.typed(name, expected: "string", wrongType: 4_544_702, \.scriptSource)
      }
      let initial = try source("init", missing: 4_544_707) ?? ""
      let accumulate = try source("accumulate", missing: 4_544_708) ?? ""
      _ = try source("merge", missing: 4_544_709)
      if try options.string("lang", wrongType: 4_544_704) ?? "js" != "js" {
        try context.refuseUnlessStored(.server(4_544_705, "$accumulator only supports lang: 'js'"))
      }
      return ScriptAccumulator(
        try expressions.parse(options.required("accumulateArgs", missing: 4_544_710)),
        GroupArgument(try expressions.parse(options.value("initArgs") ?? []), scope), context,
        (initial, accumulate, try source("finalize")))
    }
  }
}

extension BSONValue {
  /// The source of a JavaScript function that is given as a string or as code.
  var scriptSource: String? {
    switch self {
    case .string(let text), .javascript(let text): text
    default: nil
    }
  }
}
