import EngineAPI

/// A type of aggregation other than a pipeline, and the function that reads its options.
struct AggregationKind {
  enum Shape { case metric, bucket, buckets }

  typealias Reader =
    @Sendable (Aggregator) -> (Aggregator.Definition, Options) throws(SearchError) ->
    Aggregator.Computation

  let shape: Shape
  let read: Reader

  /// `filter` is not listed, because its body is a query and not a set of options.
  static let all: [String: AggregationKind] = {
    let metrics: [String: Reader] = [
      "avg": Aggregator.metric, "sum": Aggregator.metric, "min": Aggregator.metric,
      "max": Aggregator.metric, "stats": Aggregator.stats, "extended_stats": Aggregator.stats,
      "value_count": Aggregator.valueCount, "cardinality": Aggregator.cardinality,
      "percentiles": Aggregator.percentiles, "percentile_ranks": Aggregator.percentiles,
      "median_absolute_deviation": Aggregator.medianDeviation, "boxplot": Aggregator.boxplot,
      "weighted_avg": Aggregator.weightedAverage, "top_hits": Aggregator.topHits,
      "geo_centroid": Aggregator.centroid, "geo_bounds": Aggregator.bounds,
      "top_metrics": Aggregator.topMetrics, "string_stats": Aggregator.stringStats,
      "matrix_stats": Aggregator.matrixStats, "scripted_metric": Aggregator.scriptedMetric,
    ]
    let singles: [String: Reader] = [
      "missing": Aggregator.missing, "global": Aggregator.global, "sampler": Aggregator.sampler,
      "diversified_sampler": Aggregator.sampler, "nested": Aggregator.nested,
      "reverse_nested": Aggregator.reverseNested, "children": Aggregator.join,
      "parent": Aggregator.join,
    ]
    let multiples: [String: Reader] = [
      "terms": Aggregator.terms, "rare_terms": Aggregator.rareTerms,
      "significant_terms": Aggregator.significantTerms,
      "significant_text": Aggregator.significantText, "histogram": Aggregator.histogram,
      "date_histogram": Aggregator.dateHistogram, "composite": Aggregator.composite,
      "auto_date_histogram": Aggregator.autoDateHistogram,
      "variable_width_histogram": Aggregator.variableWidthHistogram, "range": Aggregator.range,
      "date_range": Aggregator.range, "ip_range": Aggregator.ipRange,
      "geo_distance": Aggregator.geoDistance, "geotile_grid": Aggregator.grid,
      "geohash_grid": Aggregator.grid, "filters": Aggregator.filters,
      "adjacency_matrix": Aggregator.adjacency,
    ]
    var all = metrics.mapValues { AggregationKind(shape: .metric, read: $0) }
    for (name, read) in singles { all[name] = AggregationKind(shape: .bucket, read: read) }
    for (name, read) in multiples { all[name] = AggregationKind(shape: .buckets, read: read) }
    return all
  }()

  private static let unsupported: Set<String> = [
    "rate", "t_test", "geo_line", "multi_terms", "categorize_text", "random_sampler",
    "frequent_item_sets", "ip_prefix", "geohex_grid", "time_series", "normalize",
    "cumulative_cardinality", "moving_percentiles", "bucket_count_ks_test", "bucket_correlation",
    "change_point", "inference",
  ]

  static func error(forUnknown type: String) -> SearchError {
    if unsupported.contains(type) { return .unsupported("the aggregation [\(type)]") }
    let known = Array(all.keys) + ["filter"] + PipelineAggregation.types
    let nearest = NearestName.find(type, among: known.sorted())
    return .parsing(
      "Unknown aggregation type [\(type)]" + (nearest.map { " did you mean [\($0)]?" } ?? ""))
  }

  /// The parsing context, which determines the error message for an unknown option.
  func owner(_ definition: Aggregator.Definition) -> Options.Owner {
    switch definition.type {
    case "filters", "global", "sampler", "nested", "reverse_nested", "children", "parent",
      "top_hits", "matrix_stats":
      .keys(in: definition.name)
    default: .object(definition.type)
    }
  }
}
