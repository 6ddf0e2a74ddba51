import EngineAPI

/// The arguments of `$median` and `$percentile`, such as `{input: "$price", p: [0.5, 0.9], method:
/// "approximate"}`.
///
/// **Source:** MongoDB 7.0 manual, "$percentile". **Differs:** the result is computed exactly by
/// sorting, not estimated.
struct Quantiles {
  let input: Expression
  /// The `p` expression, which may use the command's variables.
  private let fractions: Expression
  private var probabilities: [Double] = []
  private let isMedian: Bool

  init(_ name: String, _ value: BSONValue, _ parser: ExpressionParser) throws(EngineError) {
    let isMedian = name == "$median"
    var errors = Options.Errors.standard
    errors.notObjectCode = isMedian ? 7_436_201 : 7_436_200
    let given = try parser.context.readOptions(value, of: name, errors: errors) {
      (options) throws(EngineError) in
      (
        input: options.required("input"), fractions: isMedian ? [0.5] : options.required("p"),
        method: try options.requiredString("method")
      )
    }
    guard given.method == "approximate" else {
      throw .server(.badValue, "Currently only 'approximate' can be used as percentile 'method'.")
    }
    self.isMedian = isMedian
    input = try parser.parse(given.input)
    fractions = try parser.parse(given.fractions)
    if fractions.isConstant { probabilities = try Self.probabilities(fractions.constantValue) }
  }

  /// Evaluates `p`, if it is not a constant.
  func bound(in scope: ExpressionScope) throws(EngineError) -> Quantiles {
    var result = self
    if probabilities.isEmpty {
      result.probabilities = try Self.probabilities(try fractions.evaluate(scope))
    }
    return result
  }

  private static func probabilities(_ value: BSONValue?) throws(EngineError) -> [Double] {
    let elements = value?.array ?? []
    let probabilities = elements.compactMap(\.double)
    if !probabilities.isEmpty, probabilities.count == elements.count,
      probabilities.allSatisfy((0...1).contains)
    {
      return probabilities
    }
    throw .server(
      elements.isEmpty ? 7_750_301 : probabilities.count < elements.count ? 7_750_302 : 7_750_303,
      "The $percentile 'p' field must be an array of numbers from [0.0, 1.0], but found: "
        + ExpressionLibrary.text(value))
  }

  /// Computes the quantiles of `values`, ignoring NaN and non-numeric values.
  func compute(_ values: [BSONValue]) -> BSONValue {
    let numbers = values.compactMap(\.double).filter { !$0.isNaN }.sorted()
    let found = probabilities.map { probability -> BSONValue in
      guard !numbers.isEmpty else { return .null }
      let rank = (probability * Double(numbers.count)).rounded(.up)
      return .double(numbers[max(0, Int(rank) - 1)])
    }
    return isMedian ? found[0] : .array(found)
  }
}
