import EngineAPI

/// Pipelines that treat the buckets of a histogram as a time series.
extension PipelineReader {
  /// Computes an optional result for each bucket from the values of all buckets.
  private typealias Series = ([Double?], [Bucket]) throws(SearchError) -> [AggregationResult?]

  func series() throws(SearchError) -> Parent {
    let (input, format) = (try input(), try ValueFormat(numbers: options))
    let series =
      switch definition.type {
      case "derivative": try derivative(format)
      case "cumulative_sum": cumulativeSum(format)
      case "serial_diff": try serialDifference(format)
      case "moving_fn": try movingFunction(format)
      default: try movingAverage(format)
      }
    let change: PipelineAggregation.Change = { (buckets) throws(SearchError) in
      let results = try series(buckets.map(input.value), buckets)
      for case (let index, let result?) in results.enumerated() { add(result, to: &buckets[index]) }
    }
    return (change, [input.path])
  }

  private func derivative(_ format: ValueFormat) throws(SearchError) -> Series {
    let unit = try options.text("unit").map { (text) throws(SearchError) -> Double in
      if let unit = CalendarUnit(interval: text) { return Double(unit.averageMilliseconds) }
      return try Duration.milliseconds(text, of: "unit")
    }
    return { values, buckets in
      values.indices.map { index in
        guard index > 0, let value = values[index], let before = values[index - 1] else {
          return nil
        }
        let difference = value - before
        var members = format.members("value", difference)
        var normalized = Double.nan
        if let unit, let end = buckets[index].key?.number,
          let start = buckets[index - 1].key?.number
        {
          normalized = difference / ((end - start) / unit)
          members += format.members("normalized_value", normalized)
        }
        let named = ["": difference, "value": difference, "normalized_value": normalized]
        return AggregationResult("derivative", members, .values { named[$0] })
      }
    }
  }

  private func cumulativeSum(_ format: ValueFormat) -> Series {
    { values, _ in
      var sum = 0.0
      return values.map { value in
        sum += value ?? 0
        return AggregationResult("simple_value", value: sum, format)
      }
    }
  }

  private func serialDifference(_ format: ValueFormat) throws(SearchError) -> Series {
    let lag = try options.int("lag", from: 1) ?? 1
    return { values, _ in
      values.indices.map { index in
        guard index >= lag, let value = values[index], let before = values[index - lag],
          !value.isNaN, !before.isNaN
        else { return nil }
        return AggregationResult("simple_value", value: value - before, format)
      }
    }
  }

  /// Slides a window over the values that are not gaps.
  /// - Parameter reduce: returns nil to leave a bucket without a result.
  private func sliding(
    _ window: Int, shift: Int, _ format: ValueFormat,
    _ reduce: @escaping (ScriptValue, _ count: Int) throws(SearchError) -> Double?
  ) -> Series {
    { (values, _) throws(SearchError) in
      let present = values.compactMap { $0 }.filter { !$0.isNaN }.map(ScriptValue.double)
      var index = 0
      return try values.map { (value) throws(SearchError) in
        guard let value, !value.isNaN else { return nil }
        let end = min(max(0, index + shift), present.count)
        let start = min(max(0, index + shift - window), present.count)
        index += 1
        try PlanRunner.poll(context.budget, taking: 16 * (end - start))
        return try reduce(.list(ScriptList(Array(present[start..<end]))), end - start).map {
          AggregationResult("simple_value", value: $0, format)
        }
      }
    }
  }

  private func window() throws(SearchError) -> Int? {
    let window = try options.int("window")
    guard window ?? 1 > 0 else {
      throw options.invalidValue("window", "must be a positive, non-zero integer.")
    }
    return window
  }

  private func movingFunction(_ format: ValueFormat) throws(SearchError) -> Series {
    guard let window = try window() else { throw options.owner.missing("window") }
    let script = try context.script(options.required("script"))
    return sliding(window, shift: try options.int("shift") ?? 0, format) {
      (values, _) throws(SearchError) in try Self.number(script.run(["values": values])) ?? .nan
    }
  }

  private func movingAverage(_ format: ValueFormat) throws(SearchError) -> Series {
    try options.unsupported("predict")
    let model = try options.choice("model", ["simple", "linear", "ewma", "holt", "holt_winters"])
    guard try options.flag("minimize") != true, model != "holt_winters" else {
      throw .unsupported("[minimize] or the model [holt_winters] in [moving_avg]")
    }
    let (function, defaults): (String, KeyValuePairs<String, Double>) =
      switch model {
      case "linear": ("linearWeightedAvg", [:])
      case "ewma": ("ewma", ["alpha": 0.3])
      case "holt": ("holt", ["alpha": 0.3, "beta": 0.1])
      default: ("unweightedAvg", [:])
      }
    let settings = try Options.read(options.object("settings"), of: .keys(in: definition.name)) {
      (settings) throws(SearchError) in
      try defaults.map { (entry) throws(SearchError) in
        ScriptValue.double(try settings.double(entry.key) ?? entry.value)
      }
    }
    return sliding(try window() ?? 5, shift: 0, format) { values, count in
      count == 0 ? nil : MovingFunctions.call(function, [values] + settings)?.number
    }
  }
}
