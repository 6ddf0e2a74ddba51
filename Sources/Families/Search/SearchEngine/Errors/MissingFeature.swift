/// Features that Elasticsearch 7.10's open-source distribution does not have either.
enum MissingFeature {
  private static let groups: [(origin: String, names: Set<Substring>)] = [
    (
      "a later version of Elasticsearch, and Loupe implements 7.10",
      [
        "_knn_search", "_synonyms", "_query_rules", "_application", "_inference", "_connector",
        "_fleet", "_mvt", "_shutdown", "_terms_enum", "_profiling", "_text_structure", "_features",
        "_health_report", "combined_fields", "sparse_vector", "text_expansion", "semantic",
        "semantic_text", "weighted_tokens", "rule", "geo_grid", "multi_terms", "registered_domain",
        "random_sampler", "categorize_text", "frequent_item_sets", "geohex_grid", "geo_line",
      ]
    ),
    (
      "Elasticsearch's X-Pack modules, most of which Loupe does not implement",
      [
        "_slm", "_ccr", "_security", "_ml", "_watcher", "_license", "_xpack", "_rollup",
        "_transform", "_graph", "_eql", "_searchable_snapshots", "_autoscaling", "_ssl",
        "_migration", "_monitoring", "_logstash", "_freeze", "_unfreeze", "transforms", "shape",
        "inference", "rate", "t_test", "normalize", "cumulative_cardinality", "moving_percentiles",
      ]
    ),
    (
      "a plugin of OpenSearch, which Loupe does not implement",
      ["_plugins", "_opendistro", "neural", "neural_sparse", "hybrid", "knn_vector"]
    ),
    (
      "a module or plugin that Loupe does not implement",
      ["geoip", "user_agent", "attachment", "phonetic", "_size", "annotated_text", "murmur3"]
    ),
  ]
  private static let pluginPrefixes = ["icu_", "kuromoji", "nori", "smartcn"]

  /// A sentence about the first name in brackets, to append to an error; empty for other names.
  static func remark(about text: String) -> String {
    let name = text.drop { $0 != "[" }.dropFirst().prefix { $0 != "]" }
    if pluginPrefixes.contains(where: name.hasPrefix) {
      return ". It belongs to an analysis plugin, which Loupe does not implement."
    }
    return groups.first { $0.names.contains(name) }.map { ". It belongs to \($0.origin)." } ?? ""
  }
}
