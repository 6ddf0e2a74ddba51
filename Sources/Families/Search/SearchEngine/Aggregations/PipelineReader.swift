import DataFormats
import EngineAPI

/// Reads the options of a pipeline aggregation, and makes the function that computes it.
struct PipelineReader {
  typealias Parent = (change: PipelineAggregation.Change, paths: [BucketPath])

  let definition: Aggregator.Definition
  let options: Options
  let context: SearchContext

  private func gapPolicy() throws(SearchError) -> PipelineInput.GapPolicy {
    guard let name = try options.text("gap_policy") else { return .skip }
    guard let policy = PipelineInput.GapPolicy(rawValue: name.lowercased()) else {
      let names = PipelineInput.GapPolicy.allCases.map(\.rawValue).joined(separator: ", ")
      throw .parsing("Invalid gap policy: [\(name)], accepted values: [\(names)]")
    }
    return policy
  }

  private var missingPath: SearchError {
    .parsing(
      "Missing required field [buckets_path] for \(definition.type) aggregation "
        + "[\(definition.name)]")
  }

  /// Reads `buckets_path` and `gap_policy`.
  func input() throws(SearchError) -> PipelineInput {
    guard let paths = try options.texts("buckets_path") else { throw missingPath }
    guard paths.count == 1 else {
      throw .validation(
        "buckets_path must contain a single entry for aggregation [\(definition.name)]")
    }
    return PipelineInput(
      path: try BucketPath(paths[0]),
      gapPolicy: definition.type == "cumulative_sum" ? .insertZeros : try gapPolicy())
  }

  /// Adds the pipeline's result to a bucket.
  func add(_ result: AggregationResult, to bucket: inout Bucket) {
    var result = result
    (result.name, result.meta) = (definition.name, definition.meta)
    bucket.results.append(result)
  }

  // Sibling pipelines.

  func summary() throws(SearchError) -> PipelineAggregation.Summary {
    let (type, format) = (definition.type, try ValueFormat(numbers: options))
    switch type {
    case "avg_bucket", "sum_bucket":
      return { entries in
        let sum = Aggregator.sum(entries.map(\.value))
        let value = type == "sum_bucket" ? sum : sum / Double(entries.count)
        return AggregationResult("simple_value", value: value, format)
      }
    case "min_bucket", "max_bucket":
      return { entries in
        let values = entries.map(\.value)
        let best = type == "min_bucket" ? values.min() ?? .infinity : values.max() ?? -.infinity
        var result = AggregationResult("bucket_metric_value", value: best, format)
        let keys = entries.filter { $0.value == best }.map { JSON.string($0.name) }
        result.members.append(.init("keys", .array(keys)))
        return result
      }
    case "percentiles_bucket":
      let percents = try Percentiles.percents(options)
      let isKeyed = try options.flag("keyed") ?? true
      return { entries in
        let sorted = entries.map(\.value).sorted()
        return Percentiles.result(type, percents, isKeyed: isKeyed, format) { percent in
          guard !sorted.isEmpty else { return .nan }
          return sorted[Int((percent / 100 * Double(sorted.count - 1)).rounded())]
        }
      }
    default:
      let sigma =
        type == "stats_bucket" ? nil : try SummaryStatistics.sigma(options, definition.name)
      return { SummaryStatistics($0.map(\.value), sigma: sigma).result(type, format) }
    }
  }

  // Parent pipelines.

  /// The `bucket_script` and `bucket_selector` pipelines.
  func script() throws(SearchError) -> Parent {
    let (policy, isSelector) = (try gapPolicy(), definition.type == "bucket_selector")
    let format = isSelector ? .raw : try ValueFormat(numbers: options)
    let inputs = try variables().map { (member) throws(SearchError) in
      guard let text = member.value.stringValue else {
        throw options.invalidValue("buckets_path", "must only contain strings")
      }
      return (
        name: member.name, input: PipelineInput(path: try BucketPath(text), gapPolicy: policy)
      )
    }
    let script = try context.script(options.required("script"))
    func evaluate(_ bucket: Bucket) throws(SearchError) -> ScriptValue {
      var variables: [String: ScriptValue] = [:]
      let parameters = ScriptMap()
      for (name, input) in inputs {
        let value = try input.value(in: bucket)
        if !isSelector, policy != .insertZeros, value?.isNaN ?? true { return .null }
        parameters[name] = value.map { .double($0) } ?? .null
        // The `expression` language exposes the paths as variables.
        variables[name] = parameters[name]
      }
      return try script.run(variables, parameters: parameters)
    }
    let change: PipelineAggregation.Change = { (buckets) throws(SearchError) in
      guard !isSelector else {
        buckets = try buckets.typedFilter { (bucket) throws(SearchError) in
          try evaluate(bucket).isTrue
        }
        return
      }
      for index in buckets.indices {
        guard let value = try Self.number(evaluate(buckets[index])) else { continue }
        add(AggregationResult("simple_value", value: value, format), to: &buckets[index])
      }
    }
    return (change, inputs.map(\.input.path))
  }

  /// - Returns: nil for `null`.
  static func number(_ value: ScriptValue) throws(SearchError) -> Double? {
    if let number = value.number { return number }
    if case .null = value { return nil }
    throw .illegalArgument("the script of a pipeline aggregation must return a number")
  }

  /// The script's bucket paths, keyed by variable name.
  private func variables() throws(SearchError) -> [JSON.Member] {
    switch options.json("buckets_path") {
    case nil: throw missingPath
    case .object(let members)?: members
    case .array(let paths)?: paths.enumerated().map { .init("_value\($0.offset)", $0.element) }
    case let path?: [.init("_value", path)]
    }
  }

  /// `bucket_sort`. A bucket that has none of the sort values is dropped.
  func sort() throws(SearchError) -> Parent {
    let keys = try sortKeys(try gapPolicy())
    let (from, size) = (try options.int("from", from: 0) ?? 0, try options.int("size", from: 1))
    guard !keys.isEmpty || size != nil || from > 0 else {
      throw .validation(
        "[\(definition.name)] is configured to perform nothing. Please set either of "
          + "[sort, size, from] to use bucket_sort")
    }
    let change: PipelineAggregation.Change = { (buckets) throws(SearchError) in
      var rows: [(bucket: Bucket, values: [Double])] = []
      for bucket in buckets {
        let values = try keys.map { (key) throws(SearchError) in
          key.input.path.text == "_key" ? 0 : try key.input.value(in: bucket) ?? .nan
        }
        if keys.isEmpty || values.contains(where: { !$0.isNaN }) { rows.append((bucket, values)) }
      }
      rows.sort { a, b in
        for (index, (input, isDescending)) in keys.enumerated() {
          if input.path.text == "_key", let x = a.bucket.key, let y = b.bucket.key, x != y {
            return (x < y) != isDescending
          }
          if let order = BucketOrder.precedes(a.values[index], b.values[index], isDescending) {
            return order
          }
        }
        return false
      }
      buckets = rows.dropFirst(from).prefix(size ?? .max).map(\.bucket)
    }
    return (change, keys.map(\.input.path))
  }

  /// `"total"`, `{"total": "desc"}` or `{"total": {"order": "desc"}}`
  private func sortKeys(_ policy: PipelineInput.GapPolicy) throws(SearchError)
    -> [(input: PipelineInput, isDescending: Bool)]
  {
    let members = (options.json("sort")?.list ?? []).flatMap { item in
      item.isObject ? item.members : [.init(item.javaText, "asc")]
    }
    return try members.map { (member) throws(SearchError) in
      let body: JSON = member.value.isObject ? member.value : ["order": member.value]
      let order = try Options.read(body, of: .object("field_sort")) {
        (options) throws(SearchError) in try options.choice("order", ["asc", "desc"])
      }
      return (PipelineInput(path: try BucketPath(member.name), gapPolicy: policy), order == "desc")
    }
  }
}
