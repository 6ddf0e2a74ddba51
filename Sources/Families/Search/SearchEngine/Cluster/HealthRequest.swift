import EngineAPI

/// The URL parameters of `_cluster/health`.
struct HealthRequest {
  let level: String
  let forbidsRelocating: Bool
  let forbidsInitializing: Bool
  private let status: ClusterHealth.Status?
  private let activeShards: String?
  private let nodes: String?

  init(_ call: Call) throws(SearchError) {
    let url = call.url
    try call.acceptTimeouts()
    try call.acceptLocal()
    // No event is pending when a request runs, so this parameter is only validated.
    _ = try url.choice(
      "wait_for_events", ["immediate", "urgent", "high", "normal", "low", "languid"])
    level = try url.choice("level", ["cluster", "indices", "shards"]) ?? "cluster"
    forbidsRelocating = try url.flag("wait_for_no_relocating_shards") ?? false
    forbidsInitializing = try url.flag("wait_for_no_initializing_shards") ?? false
    status = try url.choice("wait_for_status", ["green", "yellow", "red"]).flatMap {
      ClusterHealth.Status(rawValue: $0)
    }
    (activeShards, nodes) = (try url.activeShards(), try url.text("wait_for_nodes"))
  }

  /// Whether the conditions on the status, the active shards and the nodes hold.
  func isMet(status: ClusterHealth.Status, activeCount: Int, nodeCount: Int) throws(SearchError)
    -> Bool
  {
    var conditions = [self.status.map { status.rank <= $0.rank } ?? true]
    if let text = activeShards {
      conditions.append(Int(text).map { activeCount >= $0 } ?? (status == .green))
    }
    if let text = nodes {
      let relations: [String: Bool]? = Int(text.filter(\.isNumber)).map { count in
        let (isMore, isFewer) = (nodeCount > count, nodeCount < count)
        return [
          "": nodeCount == count, ">=": !isFewer, "ge()": !isFewer, "<=": !isMore, "le()": !isMore,
          ">": isMore, "gt()": isMore, "<": isFewer, "lt()": isFewer,
        ]
      }
      guard let isMet = relations?[text.filter { !$0.isNumber }] else {
        throw .illegalArgument("cannot parse wait_for_nodes [\(text)]")
      }
      conditions.append(isMet)
    }
    return !conditions.contains(false)
  }
}
