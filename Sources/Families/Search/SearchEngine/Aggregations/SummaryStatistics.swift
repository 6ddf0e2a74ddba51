import DataFormats
import EngineAPI

/// The results of `stats` and `extended_stats`, and of their pipeline forms.
struct SummaryStatistics {
  private typealias Named = [(name: String, value: Double)]

  private let count: Int
  private let basic: Named
  /// The dispersion statistics of `extended_stats`; empty for `stats`.
  private var spread: Named = []
  private var bounds: Named = []

  /// - Parameter sigma: the number of standard deviations in the bounds; nil for `stats`.
  init(_ values: [Double], sigma: Double?) {
    count = values.count
    let (size, sum) = (Double(count), Aggregator.sum(values))
    basic = [
      ("min", values.min() ?? .infinity), ("max", values.max() ?? -.infinity), ("avg", sum / size),
      ("sum", sum),
    ]
    guard let sigma else { return }
    let squares = Aggregator.sum(values.map { $0 * $0 })
    let deviations = max(squares - sum * sum / size, 0)
    let (population, sample) = (deviations / size, count > 1 ? deviations / (size - 1) : .nan)
    let variances = [("", population), ("_population", population), ("_sampling", sample)]
    spread = [("sum_of_squares", squares)]
    spread += variances.map { ("variance" + $0, $1) }
    spread += variances.map { ("std_deviation" + $0, $1.squareRoot()) }
    for (suffix, variance) in variances {
      bounds.append(("upper" + suffix, sum / size + sigma * variance.squareRoot()))
      bounds.append(("lower" + suffix, sum / size - sigma * variance.squareRoot()))
    }
  }

  static func sigma(_ options: Options, _ name: String) throws(SearchError) -> Double {
    let sigma = try options.double("sigma") ?? 2
    guard sigma >= 0 else {
      throw options.invalidValue(
        "sigma",
        "must be greater than or equal to 0. Found [\(JavaNumber.text(sigma))] in [\(name)]")
    }
    return sigma
  }

  func result(_ type: String, _ format: ValueFormat) -> AggregationResult {
    func numbers(_ named: Named) -> [JSON.Member] {
      named.map { .init($0, count == 0 && $0 != "sum" ? .null : .nonFinite($1)) }
    }
    func texts(_ named: Named) -> [JSON.Member] {
      guard count > 0 else { return [] }
      return named.flatMap { name, value -> [JSON.Member] in
        // Elasticsearch writes these as JSON booleans, unlike those of `min` and `max`.
        guard case .boolean = format, !name.hasPrefix("std_") else {
          return format.textMembers(name, value)
        }
        return [.init(name + "_as_string", .bool(value != 0))]
      }
    }
    var members = [.init("count", .int(count))] + numbers(basic) + texts(basic)
    if !spread.isEmpty {
      members += numbers(spread) + [.init("std_deviation_bounds", .object(numbers(bounds)))]
      members += texts(spread)
      if count > 0, !format.isRaw {
        let limits = bounds.map { JSON.Member($0, .string(format.text(.double($1)))) }
        members.append(.init("std_deviation_bounds_as_string", .object(limits)))
      }
    }
    return AggregationResult(type, members, .values(value))
  }

  private func value(_ name: String) -> Double? {
    if name == "count" { return Double(count) }
    return (basic + spread).first { $0.name == name }?.value
      ?? bounds.first { "std_" + $0.name == name }?.value
  }
}
