import EngineAPI

extension Strictness {
  /// Throws Elasticsearch's error, unless the work is exempt.
  func refuse(request error: SearchError) throws(SearchError) {
    if isOn { throw error }
  }
}

/// Elasticsearch's limits that stored data may exceed.
extension SearchContext {
  static let termSizeBytesMax = 32_766

  func check(immenseTerm term: (field: String, sizeBytes: Int)?) throws(SearchError) {
    guard let term else { return }
    try budget.strictness.refuse(
      request: .illegalArgument(
        "Document contains at least one immense term in field=\"\(term.field)\" (whose UTF8 "
          + "encoding is longer than the max length \(Self.termSizeBytesMax)); "
          + "got \(term.sizeBytes)"
      ))
  }

  /// - Parameter count: the open scrolls, including a new one. Each counts once per shard.
  func check(scrollContextCount count: Int) throws(SearchError) {
    let limit = clusterSetting("search.max_open_scroll_context")?.int ?? 500
    guard count > limit else { return }
    let cause = SearchError(
      "exception",
      "Trying to create too many scroll contexts. Must be less than or equal to: [\(limit)]. This "
        + "limit can be set by changing the [search.max_open_scroll_context] setting.")
    try budget.strictness.refuse(
      request: SearchError(
        "search_phase_execution_exception", "all shards failed", status: 500, cause: cause))
  }
}

extension Call {
  /// - Parameter count: the primaries and replicas that the request opens.
  func check(addedShardCount count: Int) throws(SearchError) {
    let nodeCount: Int? = distributed?.view.state.members.count ?? catalog.access?.nodeCount
    let limit = catalog.shardCountPerNodeMax * max(1, nodeCount ?? 1)
    guard count > 0, catalog.openShardCount + count > limit else { return }
    try context.budget.strictness.refuse(
      request: SearchError(
        "validation_exception",
        "Validation Failed: 1: this action would add [\(count)] total shards, but this cluster "
          + "currently has [\(catalog.openShardCount)]/[\(limit)] maximum shards open;"))
  }
}

extension QueryCompiler {
  /// - Parameter count: the clauses of one Boolean query.
  func check(clauseCount count: Int) throws(SearchError) {
    guard count > context.clauseCountMax else { return }
    let cause = SearchError(
      "too_many_clauses", "maxClauseCount is set to \(context.clauseCountMax)")
    guard count <= context.totalClauseCountMax else { throw cause }
    try context.budget.strictness.refuse(request: queryError(cause))
  }
}
