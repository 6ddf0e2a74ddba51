import DataFormats
import EngineAPI

/// Order statistics. They are computed from all values, so `compression` has no effect.
extension Aggregator {
  /// - Parameter values: in ascending order.
  static func quantile(_ share: Double, of values: [Double]) -> Double {
    guard let last = values.last else { return .nan }
    let position = share * Double(values.count) - 0.5
    guard position > 0 else { return values[0] }
    guard position < Double(values.count - 1) else { return last }
    let low = Int(position)
    return values[low] + (values[low + 1] - values[low]) * (position - Double(low))
  }

  /// The percentage of the values that are below a number, counting equal ones half.
  private static func rank(of number: Double, in values: [Double]) -> Double {
    let below = values.lowerBound(number)
    let same = values.partitionPoint { $0 <= number } - below
    return (Double(below) + Double(same) / 2) * 100 / Double(values.count)
  }

  private static func checkCompression(_ options: Options, _ name: String, allowsZero: Bool = true)
    throws(SearchError)
  {
    guard let value = try options.double("compression"), value < 0 || value == 0 && !allowsZero
    else { return }
    throw options.invalidValue(
      "compression",
      "must be greater than \(allowsZero ? "or equal to " : "")0. Found "
        + "[\(JavaNumber.text(value))] in [\(name)]")
  }

  func percentiles(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation
  {
    let source = try numberSource(definition, options)
    let isRank = definition.type == "percentile_ranks"
    let wanted = Set(try isRank ? Percentiles.values(options) : Percentiles.percents(options))
      .sorted()
    let isKeyed = try options.flag("keyed") ?? true
    guard !options.has("hdr") || !options.has("tdigest") else {
      throw options.invalidValue("hdr", "Only one percentiles method should be declared.")
    }
    try options.nested("tdigest") { (options) throws(SearchError) in
      try Self.checkCompression(options, definition.name)
    }
    let digits = try options.nested("hdr") { (options) throws(SearchError) in
      let digits = try options.int("number_of_significant_value_digits") ?? 3
      guard 0...5 ~= digits else {
        throw options.invalidValue("number_of_significant_value_digits", "must be between 0 and 5")
      }
      return digits
    }
    return { (found) throws(SearchError) in
      let values = try source.numbers(found).sorted()
      let histogram = try digits.map { (digits) throws(SearchError) in
        try HDRHistogram(values, digits: digits)
      }
      return Percentiles.result(
        (histogram == nil ? "tdigest_" : "hdr_") + definition.type, wanted, isKeyed: isKeyed,
        source.format
      ) { number in
        if isRank { return histogram?.rank(of: number) ?? Self.rank(of: number, in: values) }
        return histogram?.value(at: number) ?? Self.quantile(number / 100, of: values)
      }
    }
  }

  func medianDeviation(_ definition: Definition, _ options: Options) throws(SearchError)
    -> Computation
  {
    let source = try numberSource(definition, options)
    try Self.checkCompression(options, definition.name, allowsZero: false)
    return { (found) throws(SearchError) in
      let values = try source.numbers(found).sorted()
      let median = Self.quantile(0.5, of: values)
      let deviation = Self.quantile(0.5, of: values.map { ($0 - median).magnitude }.sorted())
      return AggregationResult(definition.type, value: deviation, source.format)
    }
  }

  func boxplot(_ definition: Definition, _ options: Options) throws(SearchError) -> Computation {
    let source = try numberSource(definition, options)
    try Self.checkCompression(options, definition.name)
    return { (found) throws(SearchError) in
      let values = try source.numbers(found).sorted()
      let named =
        [("min", values.first ?? .infinity), ("max", values.last ?? -.infinity)]
        + (1...3).map { ("q\($0)", Self.quantile(Double($0) / 4, of: values)) }
      return AggregationResult(
        definition.type, named.flatMap { source.format.members($0, $1) },
        .values { name in named.first { $0.0 == name }?.1 })
    }
  }
}

/// The options and the response that the percentile aggregations share.
enum Percentiles {
  private static func numbers(_ name: String, _ options: Options) throws(SearchError) -> [Double]? {
    try options.value(name, .array) { json in
      let numbers = json.list.compactMap(\.double).filter { !$0.isNaN }
      return numbers.count == json.list.count ? numbers : nil
    }
  }

  static func percents(_ options: Options) throws(SearchError) -> [Double] {
    let percents = try numbers("percents", options) ?? [1, 5, 25, 50, 75, 95, 99]
    guard !percents.isEmpty else { throw options.invalidValue("percents", "must not be empty") }
    if let wrong = percents.first(where: { !(0...100).contains($0) }) {
      throw options.invalidValue(
        "percents", "percent must be in [0,100], got [\(JavaNumber.text(wrong))]")
    }
    return percents
  }

  static func values(_ options: Options) throws(SearchError) -> [Double] {
    guard let values = try numbers("values", options) else { throw options.owner.missing("values") }
    guard !values.isEmpty else {
      throw options.invalidValue("values", "must not be an empty array")
    }
    return values
  }

  static func result(
    _ type: String, _ keys: [Double], isKeyed: Bool, _ format: ValueFormat,
    _ value: @escaping (Double) -> Double
  ) -> AggregationResult {
    let values: JSON =
      isKeyed
      ? .object(keys.flatMap { format.members(JavaNumber.text($0), value($0)) })
      : .array(
        keys.map { .object([.init("key", .double($0))] + format.members("value", value($0))) })
    return AggregationResult(
      type, [.init("values", values)],
      .values { name in
        Double(name).flatMap { 0...100 ~= $0 || type.hasSuffix("ranks") ? value($0) : nil }
      })
  }
}

/// A histogram whose interval width grows with the values, which preserves a fixed number of
/// significant digits.
///
/// **Source:** Tene, HdrHistogram. An interval is represented by its highest value.
private struct HDRHistogram {
  private let values: [Double]
  /// The number of intervals between two consecutive powers of two.
  private let intervalCount: Double

  /// - Parameter values: in ascending order.
  init(_ values: [Double], digits: Int) throws(SearchError) {
    guard values.first ?? 0 >= 0 else {
      throw SearchError(
        "array_index_out_of_bounds_exception", "Histogram recorded value cannot be negative.",
        status: 500)
    }
    self.values = values
    let most = 2 * (0..<digits).reduce(1.0) { product, _ in product * 10 }
    intervalCount = Math.pow(2, Double(most.exponent) + (most.significand > 1 ? 1 : 0)) / 2
  }

  private func width(at value: Double) -> Double {
    Math.pow(2, Double(value.exponent)) / intervalCount
  }

  func value(at percent: Double) -> Double {
    guard let least = values.first(where: { $0 > 0 }) else { return values.first ?? .nan }
    let rank = max(1, Int(percent / 100 * Double(values.count) + 0.5))
    let value = values[min(rank, values.count) - 1]
    guard value > 0, value.isFinite else { return value }
    let width = width(at: value)
    return (value / width).rounded(.down) * width + width - self.width(at: least)
  }

  func rank(of value: Double) -> Double {
    Double(values.partitionPoint { $0 <= value }) * 100 / Double(values.count)
  }
}
