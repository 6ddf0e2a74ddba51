/// Elasticsearch endpoints that Loupe does not support. The error names the endpoint.
extension Router {
  private static let unsupportedHints: [String: String] = [
    "_snapshot": "\\save writes all data to a folder", "_knn_search": "the query [knn]",
  ]

  private static let otherUnsupported: Set<String> = [
    "_slm", "_ccr", "_security", "_ml", "_watcher", "_license", "_xpack", "_rollup", "_transform",
    "_graph", "_eql", "_searchable_snapshots", "_autoscaling", "_remote", "_ssl", "_migration",
    "_monitoring", "_logstash", "_synonyms", "_query_rules", "_application", "_inference",
    "_connector", "_fleet", "_mvt", "_shutdown", "_freeze", "_unfreeze", "_terms_enum",
    "_search_shards", "_profiling", "_dangling", "_text_structure", "_features", "hot_threads",
    "painless", "thread_pool", "fielddata", "nodeattrs", "plugins", "repositories", "snapshots",
    "pending_tasks", "transforms", "_shard_stores", "_upgrade", "synced",
    "_reload_search_analyzers", "_tasks", "_plugins", "_opendistro", "_health_report",
  ]

  /// - Returns: nil if the endpoint is not a known Elasticsearch endpoint either.
  static func unsupportedError(_ request: RESTRequest) -> SearchError? {
    let name = request.path.first { unsupportedHints[$0] != nil || otherUnsupported.contains($0) }
    guard let name else { return nil }
    let hint = unsupportedHints[name].map { "; see \($0)" } ?? ""
    return SearchError(
      "unsupported_operation_exception",
      "[\(name)] is not supported" + hint + MissingFeature.remark(about: "[\(name)]"), status: 501)
  }
}
