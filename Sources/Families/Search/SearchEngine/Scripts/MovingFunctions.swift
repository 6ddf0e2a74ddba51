/// The window functions that `moving_fn` scripts can call.
///
/// **Source:** Elasticsearch, MovingFunctions.
enum MovingFunctions {
  static func call(_ name: String, _ arguments: [ScriptValue]) -> ScriptValue? {
    guard case .list(let list)? = arguments.first else { return nil }
    let values = list.values.compactMap(\.number).filter { !$0.isNaN }
    let option = arguments.count > 1 ? arguments[1].number : nil
    let count = Double(values.count)
    switch name {
    case "max": return .double(values.max() ?? .nan)
    case "min": return .double(values.min() ?? .nan)
    case "sum": return .double(Aggregator.sum(values))
    case "unweightedAvg": return .double(Aggregator.sum(values) / count)
    case "stdDev":
      guard let average = option else { return nil }
      let squares = values.map { ($0 - average) * ($0 - average) }
      return .double((Aggregator.sum(squares) / count).squareRoot())
    case "linearWeightedAvg":
      // The total weight starts at 1 instead of 0, as in Elasticsearch.
      let weights = values.indices.reduce(1) { $0 + Double($1 + 1) }
      let sum = values.enumerated().reduce(0) { $0 + $1.element * Double($1.offset + 1) }
      return .double(values.isEmpty ? .nan : sum / weights)
    case "ewma":
      guard let alpha = option else { return nil }
      let average = values.dropFirst().reduce(values.first ?? .nan) { old, value in
        value * alpha + old * (1 - alpha)
      }
      return .double(average)
    case "holt", "holtWinters":
      let factors = arguments.dropFirst().prefix(4).compactMap(\.number)
      if name == "holt" { return factors.count == 2 ? .double(holt(values, factors)) : nil }
      guard factors.count == 4, case .bool(let isMultiplicative)? = arguments.last else {
        return nil
      }
      return holtWinters(values, factors, isMultiplicative).map { .double($0) }
    default: return nil
    }
  }

  /// Double exponential smoothing. The factors are alpha for the level and beta for the trend.
  private static func holt(_ values: [Double], _ factors: [Double]) -> Double {
    var (level, trend) = (values.first ?? .nan, 0.0)
    for value in values.dropFirst() {
      let next = factors[0] * value + (1 - factors[0]) * (level + trend)
      (level, trend) = (next, factors[1] * (next - level) + (1 - factors[1]) * trend)
    }
    return level
  }

  /// Triple exponential smoothing, with alpha, beta, gamma for the season, and the period.
  /// - Returns: the forecast for the next value; nil without two full periods.
  private static func holtWinters(_ values: [Double], _ factors: [Double], _ isMultiplicative: Bool)
    -> Double?
  {
    if values.isEmpty { return .nan }
    guard factors[3] >= 1, factors[3] <= Double(values.count / 2) else { return nil }
    let (alpha, beta, gamma, period) = (factors[0], factors[1], factors[2], Int(factors[3]))
    // The padding avoids a division by zero.
    let values = values.map { $0 + (isMultiplicative ? 1e-10 : 0) }
    func remove(_ a: Double, _ b: Double) -> Double { isMultiplicative ? a / b : a - b }
    var (level, trend) = (Aggregator.sum(Array(values[..<period])) / Double(period), 0.0)
    var seasons = values.map { level == 0 ? 0 : $0 / level }
    for index in period..<values.count {
      let (value, season) = (values[index], seasons[index - period])
      let next = alpha * remove(value, season) + (1 - alpha) * (level + trend)
      let expected = isMultiplicative ? level + trend : level - trend
      seasons[index] = gamma * remove(value, expected) + (1 - gamma) * season
      (level, trend) = (next, beta * (next - level) + (1 - beta) * trend)
    }
    let season = seasons[values.count - period]
    return isMultiplicative ? (level + trend) * season : level + trend + season
  }
}
