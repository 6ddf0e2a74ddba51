import EngineAPI

/// Reads the accumulators of `$group` and of windows: `{total: {$sum: "$price"}}`.
struct AccumulatorParser {
  let expressions: ExpressionParser
  /// Has the values of the command's variables.
  let scope: ExpressionScope

  func parse(_ name: String, _ value: BSONValue) throws(EngineError) -> any Accumulator {
    switch name {
    case "$sum", "$avg", "$min", "$max", "$first", "$last", "$push", "$addToSet", "$stdDevPop",
      "$stdDevSamp", "$mergeObjects":
      if case .array(let list) = value, list.count != 1 {
        throw .server(40237, "The \(name) accumulator is a unary operator")
      }
      return simple(name, try expressions.parse(value.array?.first ?? value))
    case "$count":
      guard value.document?.isEmpty ?? false else {
        throw .server(
          .typeMismatch, "$count takes no arguments, i.e. $count:{}")
      }
      return SumAccumulator(.constant(.int32(1)), isMean: false)
    case "$firstN", "$lastN", "$minN", "$maxN": return try several(name, value)
    case "$top", "$bottom", "$topN", "$bottomN": return try ordered(name, value)
    case "$median", "$percentile": return try quantile(name, value)
    case "$accumulator": return try script(value)
    default: throw .server(15952, "unknown group operator '\(name)'")
    }
  }

  private func simple(_ name: String, _ expression: Expression) -> any Accumulator {
    switch name {
    case "$sum": SumAccumulator(expression, isMean: false)
    case "$avg": SumAccumulator(expression, isMean: true)
    case "$min": PickingAccumulator(expression, .least)
    case "$max": PickingAccumulator(expression, .greatest)
    case "$first": PickingAccumulator(expression, .first)
    case "$last": PickingAccumulator(expression, .last)
    case "$addToSet": SetAccumulator(expression, scope.context.collation)
    case "$stdDevPop": DeviationAccumulator(expression, isSample: false)
    case "$stdDevSamp": DeviationAccumulator(expression, isSample: true)
    case "$mergeObjects": MergingAccumulator(expression)
    default: ListAccumulator(expression) { (values) throws(EngineError) in .array(values) }
    }
  }

  /// `n` may depend on nothing but constants.
  private func count(_ value: BSONValue?, _ name: String) throws(EngineError) -> Int {
    let expression = try expressions.parse(value ?? .null)
    return try NValue.count(try expression.evaluate(scope), name)
  }

  private func several(_ name: String, _ value: BSONValue) throws(EngineError) -> any Accumulator {
    let fields = try SpecialExpressions.fields(value, name, required: ["n", "input"])
    let count = try count(fields["n"], name)
    let input = try expressions.parse(fields["input"] ?? .null)
    let keepsNull = name == "$firstN" || name == "$lastN"
    let collation = scope.context.collation
    return ListAccumulator(input, keepsMissing: keepsNull) { (values) throws(EngineError) in
      switch name {
      case "$firstN": return .array(Array(values.prefix(count)))
      case "$lastN": return .array(values.suffix(count))
      default:
        let order = name == "$minN" ? ElementOrder.ascending : .descending
        return .array(Array(order.sorted(values.filter { !$0.isNull }, collation).prefix(count)))
      }
    }
  }

  private func ordered(_ name: String, _ value: BSONValue) throws(EngineError) -> any Accumulator {
    let isSingle = !name.hasSuffix("N")
    let fields = try SpecialExpressions.fields(
      value, name, required: ["sortBy", "output"] + (isSingle ? [] : ["n"]))
    guard let order = fields["sortBy"]?.document else {
      throw .server(10065, "invalid parameter: expected an object (sortBy)")
    }
    return TopAccumulator(
      try expressions.parse(fields["output"] ?? .null), try SortPattern(order),
      countMax: isSingle ? 1 : try count(fields["n"], name), isBottom: name.hasPrefix("$bottom"),
      isSingle: isSingle)
  }

  private func quantile(_ name: String, _ value: BSONValue) throws(EngineError) -> any Accumulator {
    let quantiles = try Quantiles(name, value)
    return ListAccumulator(try expressions.parse(quantiles.input)) { (values) throws(EngineError) in
      quantiles.of(values)
    }
  }

  private func script(_ value: BSONValue) throws(EngineError) -> any Accumulator {
    let fields = try SpecialExpressions.fields(
      value, "$accumulator", required: ["init", "accumulate", "accumulateArgs", "merge", "lang"],
      optional: ["initArgs", "finalize"])
    func source(_ name: String) -> String? {
      switch fields[name] {
      case .string(let text)?, .javascript(let text)?: text
      default: nil
      }
    }
    return ScriptAccumulator(
      try expressions.parse(fields["accumulateArgs"] ?? .array([])),
      try expressions.parse(fields["initArgs"] ?? .array([])), expressions.context,
      (source("init") ?? "", source("accumulate") ?? "", source("finalize")))
  }
}
