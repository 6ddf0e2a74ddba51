import EngineAPI
import Geo

/// Aggregations that give numbers.
extension Aggregator {
  func metric(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    let values = try source.numbers(found, definition.type)
    let format = try dateFormat(source, definition)
    let value: Double?
    switch definition.type {
    case "sum": value = Self.sum(values)
    case "avg": value = values.isEmpty ? nil : Self.sum(values) / Double(values.count)
    case "min": value = values.min()
    case "max": value = values.max()
    default:
      var json = Self.stats(values)
      for member in json.members where member.name != "count" {
        guard let number = member.value.double, let format else { continue }
        if let text = Self.text(number, format) { json.set(member.name + "_as_string", text) }
      }
      if definition.type == "extended_stats" {
        json = .object(json.members + Self.spread(of: values, definition.options))
      }
      return Result(type: definition.type, json: json)
    }
    var json: JSON = ["value": value.map { .double($0) } ?? .null]
    if let format, let value, let text = Self.text(value, format) {
      json.set("value_as_string", text)
    }
    return Result(type: definition.type, json: json)
  }

  /// How dates are written that a metric gives; nil for other values.
  func dateFormat(_ source: ValueSource, _ definition: Definition) throws(SearchFault)
    -> DateFormat?
  {
    for target in runner.targets {
      guard let field = try source.field(in: target.index) else { continue }
      guard field.type.isDate else { return nil }
      return try definition.options["format"]?.text.map { (text) throws(SearchFault) in
        try DateFormat(text)
      } ?? field.format
    }
    return nil
  }

  static func text(_ milliseconds: Double, _ format: DateFormat) -> JSON? {
    guard milliseconds.isFinite else { return nil }
    let moment = Instant(milliseconds: Instant.nearest(Int64(clampedTo: milliseconds)))
    return .string(format.text(moment))
  }

  static func stats(_ values: [Double]) -> JSON {
    let sum = sum(values)
    return [
      "count": .int(values.count), "min": values.min().map { .double($0) } ?? .null,
      "max": values.max().map { .double($0) } ?? .null,
      "avg": values.isEmpty ? .null : .double(sum / Double(values.count)), "sum": .double(sum),
    ]
  }

  /// How far values lie apart, for themselves and for what they are a sample of.
  static func spread(of values: [Double], _ options: JSON) -> [JSON.Member] {
    let count = Double(values.count)
    let sum = sum(values)
    let squares = self.sum(values.map { $0 * $0 })
    let sigma = options["sigma"]?.double ?? 2
    let average = sum / count
    let variance = max(0, (squares - sum * sum / count) / count)
    let sampled = count > 1 ? variance * count / (count - 1) : .nan
    func value(_ number: Double) -> JSON {
      values.isEmpty ? .null : number.isNaN ? "NaN" : .double(number)
    }
    func bounds(_ name: String, _ deviation: Double) -> [JSON.Member] {
      [
        .init("upper" + name, value(average + sigma * deviation)),
        .init("lower" + name, value(average - sigma * deviation)),
      ]
    }
    let (own, general) = (variance.squareRoot(), sampled.squareRoot())
    return [
      .init("sum_of_squares", value(squares)), .init("variance", value(variance)),
      .init("variance_population", value(variance)), .init("variance_sampling", value(sampled)),
      .init("std_deviation", value(own)), .init("std_deviation_population", value(own)),
      .init("std_deviation_sampling", value(general)),
      .init(
        "std_deviation_bounds",
        .object(bounds("", own) + bounds("_population", own) + bounds("_sampling", general))),
    ]
  }

  /// Kahan's sum, which does not lose small numbers among large ones.
  static func sum(_ values: [Double]) -> Double {
    var (sum, lost) = (0.0, 0.0)
    for value in values {
      let corrected = value - lost
      let next = sum + corrected
      lost = next - sum - corrected
      sum = next
    }
    return sum
  }

  func valueCount(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result
  {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    var count = 0
    for part in found { try source.forEach(part) { _, _ in count += 1 } }
    return Result(type: "value_count", json: ["value": .int(count)])
  }

  func cardinality(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    var keys: Set<BucketKey> = []
    for part in found { try source.forEach(part) { _, key in keys.insert(key) } }
    return Result(type: "cardinality", json: ["value": .int(keys.count)])
  }

  func weightedAverage(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    guard let value = definition.options["value"], let weight = definition.options["weight"] else {
      throw .illegalArgument("weighted_avg requires [value] and [weight]")
    }
    let (values, weights) = (
      try ValueSource(value, context, kind: definition.type),
      try ValueSource(weight, context, kind: definition.type)
    )
    var (sum, total) = (0.0, 0.0)
    for part in found {
      for document in part.documents {
        var single = part
        single.documents = [document]
        guard let weight = try weights.numbers([single], definition.type).first else { continue }
        for value in try values.numbers([single], definition.type) {
          sum += value * weight
          total += weight
        }
      }
    }
    return Result(
      type: definition.type, json: ["value": total == 0 ? .null : .double(sum / total)])
  }

  func geo(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result {
    let source = try ValueSource(definition.options, context, kind: definition.type)
    var points: [GeoPoint] = []
    for part in found {
      try source.forEach(part) { _, key in
        if case .int(let stored) = key { points.append(GeoPoint(stored: stored)) }
      }
    }
    let (latitudes, longitudes) = (points.map(\.latitude), points.map(\.longitude))
    guard let north = latitudes.max(), let south = latitudes.min(), let east = longitudes.max(),
      let west = longitudes.min()
    else {
      return Result(
        type: definition.type, json: definition.type == "geo_centroid" ? ["count": 0] : .object([]))
    }
    func point(_ latitude: Double, _ longitude: Double) -> JSON {
      ["lat": .double(latitude), "lon": .double(longitude)]
    }
    let count = Double(points.count)
    return Result(
      type: definition.type,
      json: definition.type == "geo_centroid"
        ? [
          "location": point(Self.sum(latitudes) / count, Self.sum(longitudes) / count),
          "count": .int(points.count),
        ] : ["bounds": ["top_left": point(north, west), "bottom_right": point(south, east)]])
  }

  /// The best documents of a bucket, as the search would show them.
  func topHits(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault) -> Result {
    var body = definition.options
    if body["size"] == nil { body.set("size", 3) }
    let keys =
      try body["sort"].map { (json) throws(SearchFault) in
        try SortKey.keys(json, context)
      } ?? []
    var hits: [Hit] = []
    for part in found {
      let target = runner.targets[part.target]
      let sorters = try keys.map { (key) throws(SearchFault) in try SortReader(key, part.index) }
      guard
        let reader = target.readers.firstIndex(where: { $0.segment === part.reader.segment })
      else { continue }
      let scores = try runner.matches(in: part)
      for document in part.documents {
        var hit = Hit(
          target: part.target, reader: reader, document: document,
          score: scores.score(of: document) ?? 0)
        hit.sort = try sorters.map { (sorter) throws(SearchFault) in
          try sorter.value(part.reader.segment, document, score: hit.score)
        }
        hits.append(hit)
      }
    }
    hits.sort { SearchRunner.isBefore($0, $1, by: keys) }
    let writer = HitWriter(runner, body, RequestParameters())
    let shown = hits.dropFirst(try body.count("from", 0)).prefix(try body.count("size", 3))
    let written = try shown.map { (hit) throws(SearchFault) in
      try writer.write(hit, isSorted: !keys.isEmpty)
    }
    return Result(
      type: "top_hits",
      json: [
        "hits": [
          "total": ["value": .int(hits.count), "relation": "eq"],
          "max_score": keys.isEmpty ? hits.map(\.score).max().map { .float($0) } ?? .null : .null,
          "hits": .array(written),
        ]
      ])
  }
}
