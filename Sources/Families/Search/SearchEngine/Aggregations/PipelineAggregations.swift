import DataFormats
import EngineAPI

/// Aggregations over what other aggregations gave.
enum PipelineAggregations {
  static let siblings: Set<String> = [
    "avg_bucket", "sum_bucket", "min_bucket", "max_bucket", "stats_bucket", "extended_stats_bucket",
    "percentiles_bucket",
  ]

  private static let parents: Set<String> = [
    "derivative", "cumulative_sum", "bucket_script", "bucket_selector", "bucket_sort",
    "serial_diff", "moving_avg", "moving_fn",
  ]

  static let names = siblings.union(parents)

  // Paths.

  /// A number by its path: `high>total.value`, `doc_count`.
  static func value(_ path: String, in bucket: JSON) -> Double? {
    if path == "_count" { return bucket["doc_count"]?.double }
    if path == "_key" { return bucket["key"]?.double }
    var current = bucket
    for part in path.split(separator: ">") {
      if let direct = member(String(part), of: current) {
        current = direct
        continue
      }
      let pieces = part.split(separator: ".").map(String.init)
      for piece in pieces {
        guard let next = member(piece, of: current) else { return nil }
        current = next
      }
    }
    return current.double ?? current["value"]?.double ?? (current["doc_count"]?.double)
  }

  /// With or without the type before its name.
  private static func member(_ name: String, of json: JSON) -> JSON? {
    json[name] ?? json.members.first { $0.name.hasSuffix("#" + name) }?.value
  }

  // Beside buckets.

  private static func percents(of definition: Aggregator.Definition) throws(SearchFault) -> [Double]
  {
    let percents =
      definition.options["percents"]?.list.compactMap(\.double) ?? [1, 5, 25, 50, 75, 95, 99]
    guard percents.allSatisfy((0...100).contains) else {
      throw .validation("percents must only contain non-null doubles from 0.0-100.0 inclusive")
    }
    return percents
  }

  static func sibling(
    _ definition: Aggregator.Definition, _ results: [JSON.Member], _ types: [String: String]
  ) throws(SearchFault) -> Aggregator.Result {
    guard let path = definition.options["buckets_path"]?.text else {
      throw .parsing("Missing required field [buckets_path] for \(definition.type) aggregation")
    }
    let parts = path.split(maxSplits: 1, whereSeparator: { $0 == ">" || $0 == "." }).map(
      String.init)
    guard let first = results.first(where: { $0.name == parts.first }) else {
      throw .illegalArgument(
        "No aggregation found for path [\(path)]")
    }
    let buckets = first.value["buckets"]
    let list = buckets?.isObject == true ? buckets?.members.map(\.value) ?? [] : buckets?.list ?? []
    let rest = parts.count > 1 ? parts[1] : "_count"
    try check(rest, in: list)
    let skips = definition.options["gap_policy"]?.text != "insert_zeros"
    var values: [Double] = []
    var keys: [JSON] = []
    for bucket in list {
      let value = self.value(rest, in: bucket)
      guard value != nil && !(skips && bucket["doc_count"]?.int == 0) || !skips else { continue }
      values.append(value ?? 0)
      keys.append(bucket["key_as_string"] ?? bucket["key"] ?? .null)
    }
    let sum = Aggregator.sum(values)
    let json: JSON
    switch definition.type {
    case "avg_bucket":
      json = ["value": values.isEmpty ? .null : .double(sum / Double(values.count))]
    case "sum_bucket": json = ["value": .double(sum)]
    case "min_bucket", "max_bucket":
      let best = definition.type == "min_bucket" ? values.min() : values.max()
      let names = zip(values, keys).filter { $0.0 == best }.map { JSON.string($0.1.text ?? "") }
      json = ["value": best.map { .double($0) } ?? .null, "keys": .array(names)]
    case "percentiles_bucket":
      let sorted = values.sorted()
      let wanted = try percents(of: definition)
      json = [
        "values": .object(
          wanted.map { share in
            let place = Int((share / 100 * Double(sorted.count)).rounded(.up)) - 1
            let value = sorted.isEmpty ? .nan : sorted[min(sorted.count - 1, max(0, place))]
            return .init(JavaNumber.text(share), .double(value))
          })
      ]
    case "extended_stats_bucket":
      json = .object(
        Aggregator.stats(values).members + Aggregator.spread(of: values, definition.options))
    default: json = Aggregator.stats(values)
    }
    let names = [
      "avg_bucket": "simple_value", "sum_bucket": "simple_value",
      "min_bucket": "bucket_metric_value", "max_bucket": "bucket_metric_value",
    ]
    return .init(type: names[definition.type] ?? definition.type, json: json)
  }

  /// A path must end at a number and not at buckets.
  private static func check(_ path: String, in buckets: [JSON]) throws(SearchFault) {
    guard let first = buckets.first else { return }
    var current = first
    let parts = path.split(separator: ">").map(String.init)
    for (index, part) in parts.enumerated() {
      guard let next = member(part, of: current) else { return }
      if let inner = next["buckets"] {
        let kind = index == parts.count - 1 ? typeName(of: inner) : "Object[]"
        throw .illegalArgument(
          "buckets_path must reference either a number value or a single value numeric metric "
            + "aggregation, got: [\(kind)] at aggregation [\(part)]")
      }
      current = next
    }
  }

  private static func typeName(of buckets: JSON) -> String {
    guard let key = buckets.list.first?["key"] else { return "Object[]" }
    if case .number(let text) = key { return Int64(text) == nil ? "DoubleTerms" : "LongTerms" }
    return "StringTerms"
  }

  // Inside buckets.

  /// What is computed from bucket to bucket.
  static func parents(_ buckets: [JSON], _ inner: JSON?, _ context: SearchContext)
    throws(SearchFault) -> [JSON]
  {
    var buckets = buckets
    for member in inner?.members ?? [] {
      let definition = try Aggregator.Definition(member)
      guard parents.contains(definition.type) else { continue }
      buckets = try apply(definition, buckets, context)
    }
    return buckets
  }

  private static func apply(
    _ definition: Aggregator.Definition, _ buckets: [JSON], _ context: SearchContext
  ) throws(SearchFault) -> [JSON] {
    var buckets = buckets
    let options = definition.options
    switch definition.type {
    case "bucket_script", "bucket_selector":
      let script = try context.script(options["script"] ?? .null)
      func answer(_ bucket: JSON) throws(SearchFault) -> ScriptValue? {
        var variables: [String: ScriptValue] = [:]
        let map = ScriptMap()
        for path in options["buckets_path"]?.members ?? [] {
          guard let value = value(path.value.text ?? "", in: bucket) else { return nil }
          map[path.name] = .double(value)
          variables[path.name] = .double(value)
        }
        return try script.run(variables, parameters: map)
      }
      if definition.type == "bucket_selector" {
        return try buckets.kept { (bucket) throws(SearchFault) in
          try answer(bucket)?.isTrue ?? false
        }
      }
      for index in buckets.indices {
        guard let value = try answer(buckets[index])?.number else { continue }
        buckets[index].set(definition.name, ["value": .double(value)])
      }
    case "bucket_sort":
      let orders = Aggregator.order(options["sort"])
      if options["sort"] != nil {
        let places = buckets.indices.sorted { a, b in
          for order in orders {
            let (x, y) = (value(order.path, in: buckets[a]), value(order.path, in: buckets[b]))
            if let x, let y, x != y { return (x < y) != order.isDescending }
          }
          return a < b
        }
        buckets = places.map { buckets[$0] }
      }
      let from = try definition.count("from", 0)
      buckets = Array(
        buckets.dropFirst(from).prefix(try definition.count("size", .max, from: 1)))
    case "moving_fn": try move(definition, &buckets, context)
    default: try series(definition, &buckets)
    }
    return buckets
  }

  /// Gives a script the values before each bucket, or those around it.
  private static func move(
    _ definition: Aggregator.Definition, _ buckets: inout [JSON], _ context: SearchContext
  ) throws(SearchFault) {
    let options = definition.options
    guard let source = options["script"] else {
      throw .parsing("Required [script] for [\(definition.name)]")
    }
    let script = try context.script(source)
    let values = buckets.map { value(options["buckets_path"]?.text ?? "_count", in: $0) }
    let window = try definition.count("window", 5, from: 1)
    let shift = try definition.count("shift", 0, from: .min)
    for index in buckets.indices where values[index] != nil {
      let start = min(max(0, index - window + shift), values.count)
      let end = min(max(start, index + shift), values.count)
      let own = values[start..<end].compactMap { $0.map { ScriptValue.double($0) } }
      let result = try script.run(["values": .list(ScriptList(own))]).number ?? .nan
      buckets[index].set(definition.name, ["value": .double(result)])
    }
  }

  private static func series(_ definition: Aggregator.Definition, _ buckets: inout [JSON])
    throws(SearchFault)
  {
    let path = definition.options["buckets_path"]?.text ?? "_count"
    let values = buckets.map { value(path, in: $0) }
    let lag = try definition.count("lag", 1, from: 1)
    let window = try definition.count("window", 5, from: 1)
    let unit = try definition.options["unit"]?.text.map { (text) throws(SearchFault) in
      try Duration.milliseconds(text, of: "unit")
    }
    var sum = 0.0
    for index in buckets.indices {
      guard let own = values[index] else { continue }
      sum += own
      var result: Double?
      switch definition.type {
      case "cumulative_sum": result = sum
      case "derivative", "serial_diff":
        let distance = definition.type == "derivative" ? 1 : lag
        if index >= distance, let before = values[index - distance] { result = own - before }
      default:
        let before = values[max(0, index - window)..<index].compactMap { $0 }
        if !before.isEmpty { result = Aggregator.sum(before) / Double(before.count) }
      }
      guard let result else { continue }
      var json: JSON = ["value": .double(result)]
      if let unit, definition.type == "derivative", let end = buckets[index]["key"]?.double,
        let start = buckets[index - 1]["key"]?.double
      {
        json.set("normalized_value", .double(result / ((end - start) / unit)))
      }
      buckets[index].set(definition.name, json)
    }
  }
}
