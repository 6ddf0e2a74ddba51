import DataFormats
import EngineAPI

/// Where values lie among each other.
extension Aggregator {
  /// - Parameter values: in order.
  static func quantile(_ share: Double, of values: [Double]) -> Double {
    guard let last = values.last else { return .nan }
    let place = share * Double(values.count) - 0.5
    guard place > 0 else { return values[0] }
    guard place < Double(values.count - 1) else { return last }
    let low = Int(place)
    return values[low] + (values[low + 1] - values[low]) * (place - Double(low))
  }

  func percentiles(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let values = try source.numbers(found, definition.type).sorted()
    let isRank = definition.type == "percentile_ranks"
    let wanted =
      definition.options[isRank ? "values" : "percents"]?.list.compactMap(\.double)
      ?? [1, 5, 25, 50, 75, 95, 99]
    guard !isRank || definition.options["values"] != nil else {
      throw .illegalArgument("[values] must not be null: [\(definition.name)]")
    }
    if !isRank, let percent = wanted.first(where: { !(0...100).contains($0) }) {
      throw .illegalArgument(
        "percent must be in [0,100], got [\(JavaNumber.text(percent))]: [\(definition.name)]")
    }
    let steps = try definition.options["hdr"].map { (json) throws(SearchFault) in
      try GrowingSteps(values, json, definition.name)
    }
    let pairs = wanted.map { number -> (Double, Double) in
      if let steps { return (number, isRank ? steps.rank(of: number) : steps.value(at: number)) }
      guard isRank else { return (number, Self.quantile(number / 100, of: values)) }
      let below = values.lowerBound(number)
      let same = values[below...].prefix { $0 == number }.count
      return (
        number,
        values.isEmpty ? .nan : (Double(below) + Double(same) / 2) * 100 / Double(values.count)
      )
    }
    let format = isRank ? nil : try dateFormat(source, definition)
    let isKeyed = definition.options["keyed"]?.bool ?? true
    var members: [JSON.Member] = []
    var list: [JSON] = []
    for (number, value) in pairs {
      let text = format.flatMap { Self.text(value, $0) }
      let key = JavaNumber.text(number)
      members.append(.init(key, .double(value)))
      if let text { members.append(.init(key + "_as_string", text)) }
      var item: JSON = ["key": .double(number), "value": .double(value)]
      if let text { item.set("value_as_string", text) }
      list.append(item)
    }
    return Result(
      type: (steps == nil ? "tdigest_" : "hdr_") + definition.type,
      json: ["values": isKeyed ? .object(members) : .array(list)])
  }

  func medianDeviation(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    if let compression = definition.options["compression"]?.double, compression <= 0 {
      throw .illegalArgument(
        "[compression] must be greater than 0. Found [\(JavaNumber.text(compression))] in "
          + "[\(definition.name)]")
    }
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let values = try source.numbers(found, definition.type).sorted()
    let median = Self.quantile(0.5, of: values)
    let deviation = Self.quantile(0.5, of: values.map { ($0 - median).magnitude }.sorted())
    return Result(type: definition.type, json: ["value": .double(deviation)])
  }
}

/// Values as a histogram keeps them whose steps grow with them, so that each has so many digits.
///
/// **Source:** Tene, HdrHistogram. A step is named by the last value that is in it.
private struct GrowingSteps {
  private let values: [Double]
  /// Steps between a power of two and the next one.
  private let stepCount: Double

  /// - Parameter values: in order.
  init(_ values: [Double], _ options: JSON, _ name: String) throws(SearchFault) {
    let digits = try options.count("number_of_significant_value_digits", 3)
    guard digits <= 5 else {
      throw .illegalArgument("[numberOfSignificantValueDigits] must be between 0 and 5: [\(name)]")
    }
    guard values.first ?? 0 >= 0 else {
      throw SearchFault(
        "array_index_out_of_bounds_exception", "Histogram recorded value cannot be negative.",
        status: 500)
    }
    self.values = values
    let most = 2 * (0..<digits).reduce(1.0) { product, _ in product * 10 }
    stepCount = Math.pow(2, Double(most.exponent) + (most.significand > 1 ? 1 : 0)) / 2
  }

  private func size(at value: Double) -> Double { Math.pow(2, Double(value.exponent)) / stepCount }

  func value(at percent: Double) -> Double {
    guard let least = values.first(where: { $0 > 0 }) else { return values.first ?? .nan }
    let rank = max(1, Int(percent / 100 * Double(values.count) + 0.5))
    let value = values[min(rank, values.count) - 1]
    guard value > 0, value.isFinite else { return value }
    let size = size(at: value)
    return (value / size).rounded(.down) * size + size - self.size(at: least)
  }

  func rank(of value: Double) -> Double {
    values.isEmpty ? .nan : Double(values.count { $0 <= value }) * 100 / Double(values.count)
  }
}
