import EngineAPI

/// What `$median` and `$percentile` ask for: `{input: "$price", p: [0.5, 0.9], method:
/// "approximate"}`.
///
/// **Source:** MongoDB 7.0 manual, "$percentile". **Differs:** the values are sorted, not
/// estimated.
struct Quantiles {
  let input: BSONValue
  private let places: [Double]
  private let isMedian: Bool

  init(_ name: String, _ value: BSONValue) throws(EngineError) {
    isMedian = name == "$median"
    let fields = try SpecialExpressions.fields(
      value, name, required: ["input", "method"] + (isMedian ? [] : ["p"]))
    guard fields["method"]?.text == "approximate" else {
      throw .server(.badValue, "Currently only 'approximate' can be used as percentile 'method'.")
    }
    places = isMedian ? [0.5] : fields["p"]?.array?.compactMap(\.double) ?? []
    guard !places.isEmpty, places.allSatisfy((0...1).contains) else {
      throw .server(
        7_750_303, "The $percentile 'p' field must be an array of numbers from [0.0, 1.0]")
    }
    input = fields["input"] ?? .null
  }

  /// What is no number is passed over.
  func of(_ values: [BSONValue]) -> BSONValue {
    let numbers = values.compactMap(\.double).sorted()
    let found = places.map { place -> BSONValue in
      guard !numbers.isEmpty else { return .null }
      let rank = (place * Double(numbers.count)).rounded(.up)
      return .double(numbers[max(0, Int(rank) - 1)])
    }
    return isMedian ? found[0] : .array(found)
  }
}
