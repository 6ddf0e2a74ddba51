import EngineAPI

/// Computes aggregations over found documents.
///
/// A bucket holds its documents; what is inside an aggregation is computed over them in the same
/// way.
struct Aggregator {
  let context: SearchContext
  let runner: SearchRunner
  let hasTypedNames: Bool

  /// An aggregation as a request describes it.
  struct Definition {
    var name: String
    var type: String
    var options: JSON
    var inner: JSON?
    var meta: JSON?

    init(_ member: JSON.Member) throws(SearchFault) {
      name = member.name
      guard !name.contains(where: { "[]>".contains($0) }) else {
        throw .parsing(
          "Invalid aggregation name [\(name)]. Aggregation names can contain any character except "
            + "'[', ']', and '>'")
      }
      inner = member.value["aggs"] ?? member.value["aggregations"]
      meta = member.value["meta"]
      let others = member.value.members.filter {
        !["aggs", "aggregations", "meta"].contains($0.name)
      }
      guard let type = others.first else {
        throw .parsing("Missing definition for aggregation [\(name)]")
      }
      guard others.count == 1 else {
        throw .parsing(
          "Found two aggregation type definitions in [\(name)]: [\(type.name)] and "
            + "[\(others[1].name)]"
        )
      }
      self.type = type.name
      options = type.value
      try Aggregator.checkOptions(options, of: self.type)
    }

    func count(_ option: String, _ standard: Int, from least: Int = 0) throws(SearchFault) -> Int {
      try options.count(option, standard, from: least, of: name)
    }
  }

  /// What an aggregation gives: its type as clients name it, and its members.
  struct Result {
    var type: String
    var json: JSON
  }

  func run(_ json: JSON, _ found: [FoundDocuments], isTop: Bool = true) throws(SearchFault) -> [JSON
    .Member]
  {
    let definitions = try json.members.map { (member) throws(SearchFault) in
      try Definition(member)
    }
    var results: [JSON.Member] = []
    var types: [String: String] = [:]
    for definition in definitions where !PipelineAggregations.names.contains(definition.type) {
      if definition.type == "composite", !isTop {
        throw .illegalArgument(
          "[composite] aggregation cannot be used with a parent aggregation of type: [terms]")
      }
      let result = try run(definition, found)
      types[definition.name] = result.type
      results.append(.init(definition.name, result.json))
    }
    for definition in definitions where PipelineAggregations.siblings.contains(definition.type) {
      let result = try PipelineAggregations.sibling(definition, results, types)
      types[definition.name] = result.type
      results.append(.init(definition.name, result.json))
    }
    for index in results.indices {
      let name = results[index].name
      if let meta = definitions.first(where: { $0.name == name })?.meta {
        results[index].value = .object([.init("meta", meta)] + results[index].value.members)
      }
      if hasTypedNames, let type = types[name] { results[index].name = type + "#" + name }
    }
    return results
  }

  private typealias Maker =
    @Sendable (Aggregator) -> (Definition, [FoundDocuments]) throws(SearchFault) ->
    Result

  private static let makers: [String: Maker] = [
    "avg": Aggregator.metric, "sum": Aggregator.metric, "min": Aggregator.metric,
    "max": Aggregator.metric, "stats": Aggregator.metric, "extended_stats": Aggregator.metric,
    "value_count": Aggregator.valueCount, "cardinality": Aggregator.cardinality,
    "percentiles": Aggregator.percentiles, "percentile_ranks": Aggregator.percentiles,
    "median_absolute_deviation": Aggregator.medianDeviation,
    "weighted_avg": Aggregator.weightedAverage,
    "top_hits": Aggregator.topHits, "geo_centroid": Aggregator.geo, "geo_bounds": Aggregator.geo,
    "terms": Aggregator.terms, "rare_terms": Aggregator.terms,
    "significant_terms": Aggregator.significantTerms,
    "significant_text": Aggregator.significantTerms,
    "histogram": Aggregator.histogram, "date_histogram": Aggregator.dateHistogram,
    "auto_date_histogram": Aggregator.autoDateHistogram,
    "range": Aggregator.range, "date_range": Aggregator.range, "ip_range": Aggregator.ipRange,
    "geo_distance": Aggregator.geoDistance, "geotile_grid": Aggregator.tiles,
    "filter": Aggregator.filter, "filters": Aggregator.filters, "missing": Aggregator.missing,
    "adjacency_matrix": Aggregator.adjacency, "global": Aggregator.global,
    "sampler": Aggregator.sampler, "diversified_sampler": Aggregator.sampler,
    "nested": Aggregator.nested, "reverse_nested": Aggregator.reverseNested,
    "composite": Aggregator.composite, "geohash_grid": Aggregator.tiles,
    "top_metrics": Aggregator.topMetrics, "string_stats": Aggregator.stringStats,
    "boxplot": Aggregator.boxplot, "matrix_stats": Aggregator.matrixStats,
    "scripted_metric": Aggregator.scriptedMetric,
  ]

  private static let missing: Set<String> = [
    "rate", "t_test", "variable_width_histogram", "geo_line", "children", "parent", "multi_terms",
    "categorize_text", "random_sampler", "frequent_item_sets", "ip_prefix", "geohex_grid",
    "time_series", "normalize", "cumulative_cardinality", "moving_percentiles",
    "bucket_count_ks_test",
    "bucket_correlation", "change_point", "inference",
  ]

  private func run(_ definition: Definition, _ found: [FoundDocuments]) throws(SearchFault)
    -> Result
  {
    try PlanRunner.poll(context.budget)
    guard let maker = Self.makers[definition.type] else {
      if Self.missing.contains(definition.type) {
        throw .unsupported("the aggregation [\(definition.type)]")
      }
      let known = Array(Self.makers.keys) + PipelineAggregations.names
      let nearest = NearestName.find(definition.type, among: known.sorted())
      throw .parsing(
        "Unknown aggregation type [\(definition.type)]"
          + (nearest.map { " did you mean [\($0)]?" } ?? ""))
    }
    guard let outer = context.profile else { return try maker(self)(definition, found) }
    let own = outer.child(definition)
    context.profile = own
    defer { context.profile = outer }
    let start = context.time.monotonicNanoseconds
    let result = try maker(self)(definition, found)
    own.note(
      result, definition, found, nanoseconds: context.time.monotonicNanoseconds &- start)
    return result
  }

  // Buckets.

  /// Documents that belong together.
  struct Bucket {
    /// `key` and what stands beside it.
    var members: [JSON.Member]
    var count: Int
    var documents: [FoundDocuments]
  }

  /// With the count, and what is computed inside.
  func write(_ bucket: Bucket, _ definition: Definition) throws(SearchFault) -> JSON {
    try PlanRunner.poll(context.budget, taking: 256)
    var members = bucket.members + [.init("doc_count", .int(bucket.count))]
    if let inner = definition.inner {
      members += try run(inner, bucket.documents, isTop: false)
    }
    return .object(members)
  }

  func write(_ buckets: [Bucket], _ definition: Definition) throws(SearchFault) -> [JSON] {
    try context.addBuckets(buckets.count)
    let written = try buckets.map { (bucket) throws(SearchFault) in try write(bucket, definition) }
    return try PipelineAggregations.parents(written, definition.inner, context)
  }

  /// One bucket that is no list.
  func single(_ type: String, _ definition: Definition, _ documents: [FoundDocuments])
    throws(SearchFault) -> Result
  {
    let count = documents.reduce(0) { $0 + $1.documents.count }
    return Result(
      type: type,
      json: try write(Bucket(members: [], count: count, documents: documents), definition))
  }
}
