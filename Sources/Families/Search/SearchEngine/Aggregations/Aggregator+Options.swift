import EngineAPI

/// What aggregations may say. A name with one letter wrong would change an answer in silence.
extension Aggregator {
  private static func names(_ text: String) -> Set<String> {
    Set(text.split(separator: " ").map(String.init))
  }

  /// Of all that take their values from a field.
  private static let sources = names("field missing script value_type valueType format")
  private static let selections =
    " include exclude size shard_size min_doc_count shard_min_doc_count execution_hint"
  private static let histograms =
    " interval offset order keyed min_doc_count extended_bounds hard_bounds"

  private static let withSource: [String: Set<String>] = [
    "avg": [], "sum": [], "min": [], "max": [], "stats": [], "value_count": [], "missing": [],
    "extended_stats": ["sigma"], "cardinality": names("precision_threshold rehash"),
    "percentiles": names("percents keyed tdigest hdr"),
    "percentile_ranks": names("values keyed tdigest hdr"),
    "median_absolute_deviation": ["compression"], "boxplot": ["compression"],
    "string_stats": ["show_distribution"], "geo_centroid": [], "geo_bounds": ["wrap_longitude"],
    "terms": names("show_term_doc_count_error collect_mode order" + selections),
    "rare_terms": names("max_doc_count precision include exclude"),
    "significant_terms": names(
      "background_filter jlh mutual_information chi_square gnd percentage script_heuristic"
        + selections),
    "significant_text": names(
      "source_fields filter_duplicate_text background_filter jlh mutual_information chi_square gnd "
        + "percentage script_heuristic" + selections),
    "histogram": names(histograms),
    "date_histogram": names("calendar_interval fixed_interval time_zone" + histograms),
    "auto_date_histogram": names("buckets minimum_interval time_zone"),
    "range": names("ranges keyed"), "date_range": names("ranges keyed time_zone"),
    "ip_range": names("ranges keyed"),
    "geo_distance": names("origin ranges unit distance_type keyed"),
    "geotile_grid": names("precision size shard_size bounds"),
    "geohash_grid": names("precision size shard_size bounds"),
    "diversified_sampler": names("shard_size max_docs_per_value execution_hint"),
  ]

  private static let alone: [String: Set<String>] = [
    "weighted_avg": names("value weight format value_type"),
    "filters": names("filters other_bucket other_bucket_key"),
    "adjacency_matrix": names("filters separator"), "global": [], "sampler": ["shard_size"],
    "nested": ["path"], "reverse_nested": ["path"], "composite": names("sources size after"),
    "top_metrics": names("metrics sort size"), "matrix_stats": names("fields missing mode"),
    "scripted_metric": names("init_script map_script combine_script reduce_script params"),
  ]

  /// - Throws: if an aggregation has an option that there is not.
  static func checkOptions(_ options: JSON, of type: String) throws(SearchFault) {
    guard let known = withSource[type].map({ $0.union(sources) }) ?? alone[type],
      let wrong = options.members.first(where: { !known.contains($0.name) })
    else { return }
    let nearest = NearestName.find(wrong.name, among: known.sorted())
    throw SearchFault(
      "x_content_parse_exception",
      "[\(type)] unknown field [\(wrong.name)]" + (nearest.map { " did you mean [\($0)]?" } ?? ""))
  }
}
