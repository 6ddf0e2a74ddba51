import EngineAPI

/// Which settings an index has.
extension IndexSettings {
  private static let names: Set<String> = [
    "number_of_shards", "number_of_replicas", "number_of_routing_shards", "routing_partition_size",
    "auto_expand_replicas", "refresh_interval", "codec", "hidden", "priority", "gc_deletes",
    "max_result_window", "max_inner_result_window", "max_rescore_window",
    "max_docvalue_fields_search", "max_script_fields", "max_ngram_diff", "max_shingle_diff",
    "max_terms_count", "max_regex_length", "max_refresh_listeners", "max_slices_per_scroll",
    "max_adjacency_matrix_filters", "default_pipeline", "final_pipeline", "frozen", "uuid",
    "creation_date", "provided_name", "load_fixed_bitset_filters_eagerly", "compound_format",
    "data_path", "verified_before_close", "knn", "format", "top_metrics_max_size",
  ]

  /// Before a dot and more names.
  private static let groups: Set<String> = [
    "analysis", "allocation", "analyze", "blocks", "bulk", "fielddata", "flush", "highlight",
    "indexing", "knn", "lifecycle", "mapper", "mapping", "merge", "percolator", "queries", "query",
    "recovery", "requests", "resize", "routing", "search", "seq_no", "shard", "similarity",
    "soft_deletes", "sort", "store", "translog", "unassigned", "version", "warmer", "write",
    "query_string", "xpack",
  ]

  /// - Throws: for a setting that there is not: most often one letter is wrong.
  func checkNames() throws(SearchFault) {
    for name in values.keys.sorted() where name.hasPrefix("index.") {
      let own = String(name.dropFirst(6))
      let parts = own.split(separator: ".", maxSplits: 1)
      if Self.names.contains(own) || own.contains("*") { continue }
      if parts.count > 1, let group = parts.first, Self.groups.contains(String(group)) { continue }
      let nearest = NearestName.find(own, among: Self.names.sorted())
      throw .illegalArgument(
        "unknown setting [\(name)]"
          + (nearest.map { " did you mean [index.\($0)]?" }
            ?? " please check that any required plugins are installed, or check the breaking "
            + "changes documentation for removed settings"))
    }
  }
}
