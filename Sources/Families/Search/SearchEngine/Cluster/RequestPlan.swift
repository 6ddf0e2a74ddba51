import EngineAPI

/// Where a request runs in a cluster, and how long it waits.
package struct RequestPlan {
  package enum ExecutionSite {
    /// Runs on the coordinator, even before it has joined the cluster.
    case node
    /// Runs on the coordinator, which sends messages to shards.
    case shards
    /// Runs on the coordinator once it has the master's current cluster state.
    case currentState
    case master
    /// Runs on the node that holds the request's scroll, point in time or stored result.
    case owner(Int)
  }

  /// A time limit, with its text for error messages.
  package struct Timeout {
    package let text: String
    package let milliseconds: Int

    fileprivate init(_ name: String, _ standard: String, of request: RESTRequest)
      throws(SearchError)
    {
      text = request.parameters[name] ?? standard
      let day = 86_400_000.0
      let length = text == "-1" ? day : try Duration.milliseconds(text, of: name)
      milliseconds = Int(min(max(0, length), day))
    }
  }

  package let site: ExecutionSite
  package let timeout: Timeout
  package let masterTimeout: Timeout
  package let preference: ReadPreference
  /// The parameter `wait_for_active_shards`: `all` or a number.
  package let activeShards: String?
  /// Whether the request is repeated until its conditions hold.
  package let isHealthCheck: Bool

  private init(_ request: RESTRequest) throws(SearchError) {
    site = request.site
    var isShardRequest = false
    if case .shards = site { isShardRequest = true }
    timeout = try Timeout("timeout", isShardRequest ? "1m" : "30s", of: request)
    masterTimeout = try Timeout("master_timeout", "30s", of: request)
    preference = try ReadPreference(request)
    activeShards = request.parameters["wait_for_active_shards"]
    isHealthCheck = request.path.starts(with: ["_cluster", "health"])
    if let activeShards { try Self.check(activeShards: activeShards) }
  }

  /// - Returns: nil for a request with invalid parameters, after calling `refuse`.
  package static func make(for request: RESTRequest, refuse: (Response) -> Void) -> RequestPlan? {
    do throws(SearchError) { return try RequestPlan(request) } catch {
      refuse(ClusterFailure(error).response(to: request))
      return nil
    }
  }

  static func check(activeShards text: String) throws(SearchError) {
    guard text != "all", Int(text) ?? -1 < 0 else { return }
    throw .illegalArgument("cannot parse ActiveShardCount[\(text)]")
  }
}

extension RESTRequest {
  private static let searchEndpoints: Set<String> = [
    "_search", "_msearch", "_count", "_async_search",
  ]

  /// The endpoints that run on shards. None of them changes the cluster state directly.
  private static let shardEndpoints = searchEndpoints.union([
    "_doc", "_create", "_update", "_source", "_bulk", "_import", "_mget", "_pit", "_explain",
    "_validate", "_field_caps", "_analyze", "_termvectors", "_mtermvectors", "_rank_eval",
    "_render", "_query", "_esql", "_sql", "_refresh", "_flush", "_forcemerge", "_cache", "_stats",
    "_segments", "_tasks", "_delete_by_query", "_update_by_query", "_reindex",
  ])

  private var endpoint: String? { path.first { $0.hasPrefix("_") && $0 != "_all" } }

  /// Whether the response can report unavailable shards.
  var reportsShards: Bool { Self.searchEndpoints.contains(endpoint ?? "") }

  fileprivate var site: RequestPlan.ExecutionSite {
    if path.isEmpty { return .node }
    if let owner { return .owner(owner) }
    if endpoint.map(Self.shardEndpoints.contains) ?? (path.count > 1) { return .shards }
    guard method == "GET" || method == "HEAD", endpoint != "_ilm" else { return .master }
    return endpoint == "_nodes" || parameters.flag("local") ? .shards : .currentState
  }

  private var owner: Int? {
    if endpoint == "_tasks" {
      let id = path.last?.prefix { $0 != ":" } ?? ""
      return Int(id.dropFirst(ClusterNames.id(of: 0).count - 1)).flatMap { $0 > 0 ? $0 - 1 : nil }
    }
    guard ["_search", "_pit", "_async_search"].contains(endpoint ?? "") else { return nil }
    let json = body.has("id") ? try? self.json() : nil
    let named = (json?["scroll_id"] ?? json?["pit"]?["id"] ?? json?["id"])?.list.first?.text
    let id = named ?? parameters["scroll_id"] ?? path.last ?? ""
    let text = String(
      decoding: Base64.bytes(of: String(id.prefix { $0 != "," })) ?? [], as: UTF8.self)
    guard text.hasPrefix("loupe-"), let node = Int(text.split(separator: "@").last ?? "") else {
      return nil
    }
    return node
  }
}
