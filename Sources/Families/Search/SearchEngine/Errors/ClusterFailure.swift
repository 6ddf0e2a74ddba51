import EngineAPI

/// An error that occurs only in a cluster, in Elasticsearch's wording.
package struct ClusterFailure {
  let error: SearchError

  init(_ error: SearchError) { self.error = error }

  private init(_ type: String, _ reason: String, index: String? = nil) {
    error = SearchError(type, reason, status: 503, index: index)
  }

  package func response(to request: RESTRequest) -> Response {
    guard request.method != "HEAD" else { return Response(status: error.status, body: []) }
    let filter = request.parameters["filter_path"].map { ResponseFilter($0) }
    return filter?.response(status: error.status, error.body)
      ?? Response(status: error.status, error.body)
  }

  package static var noMaster: Self {
    Self("cluster_block_exception", "blocked by: [SERVICE_UNAVAILABLE/2/no master];")
  }

  package static var notRecovered: Self {
    Self(
      "cluster_block_exception",
      "blocked by: [SERVICE_UNAVAILABLE/1/state not recovered / initialized];")
  }

  package static var masterNotDiscovered: Self { Self("master_not_discovered_exception", "") }

  package static func noIndex(_ name: String) -> Self { Self(.noIndex(name)) }

  package static func mappingNotUpdated(_ shard: ShardID) -> Self {
    Self(SearchError("mapper_exception", "\(shard) failed to update the mapping", status: 500))
  }

  /// - Parameter shortage: nil if the primary is not active.
  package static func unavailable(
    _ batch: ShardBatch, shortage: (wanted: String, active: Int, required: Int)?, timeout: String
  ) -> Self {
    let problem = shortage.map {
      "Not enough active copies to meet shard count of [\($0.wanted.uppercased())] "
        + "(have \($0.active), needed \($0.required))."
    }
    return Self(
      "unavailable_shards_exception",
      "\(batch.shard) \(problem ?? "primary shard is not active") Timeout: [\(timeout)], request: "
        + "[BulkShardRequest [\(batch.shard)] containing [\(batch.count)] requests]")
  }
}

extension SearchError {
  private static let mappingUpdateType = "mapping_update"

  /// Signals to a primary that the master must first add a document's new fields.
  static func mappingUpdate(adding fields: JSON) -> SearchError {
    SearchError(mappingUpdateType, "", details: [.init("fields", fields)])
  }

  var mappingAdditions: JSON? { type == Self.mappingUpdateType ? details.first?.value : nil }

  static func noShard(_ reason: String, index: String) -> SearchError {
    SearchError("no_shard_available_action_exception", reason, status: 503, index: index)
  }

  /// - Parameter isPartial: whether other shards are available.
  static func missingShards(_ shards: [ShardID], isPartial: Bool) -> SearchError {
    func fault(_ reason: String, cause: SearchError? = nil) -> SearchError {
      SearchError(
        "search_phase_execution_exception", reason, status: 503, cause: cause,
        details: [.init("phase", "query"), .init("grouped", true), .init("failed_shards", [])])
    }
    guard isPartial else { return fault("all shards failed") }
    return fault(
      "",
      cause: fault(
        "Search rejected due to missing shards [\(shards.map(\.description).joined(separator: ","))"
          + "]. Consider using `allow_partial_search_results` setting to bypass this error."))
  }
}
