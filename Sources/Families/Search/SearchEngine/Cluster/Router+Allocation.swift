import EngineAPI

/// `_cluster/allocation/explain`, which applies the rules of ``ShardAllocator`` to one shard copy.
///
/// **Source:** Elasticsearch 7.10, "Cluster allocation explain API".
extension Router {
  static func explainAllocation(_ call: Call) throws(SearchError) -> Response {
    try call.url.hint(.flag, "include_disk_info", "include_yes_decisions")
    let state = clusterView(call).state
    let (name, number, isPrimary) = try Options.read(
      try call.body(), of: .object("cluster/allocation/explain")
    ) { (body) throws(SearchError) in
      try body.unsupported("current_node")
      return (try body.text("index"), try body.int("shard"), try body.flag("primary"))
    }
    if let name, state.indices[name] == nil { throw .noIndex(name) }
    for index in state.sortedIndices where name ?? index.name == index.name {
      for shard in index.shards where number ?? shard.id.number == shard.id.number {
        let rows = Self.rows(of: shard, in: index).filter {
          (isPrimary ?? $0.isPrimary) == $0.isPrimary
        }
        guard let row = rows.first(where: { $0.node == nil }) ?? (name == nil ? nil : rows.first)
        else { continue }
        var json: JSON = [
          "index": .string(index.name), "shard": .int(shard.id.number),
          "primary": .bool(row.isPrimary), "current_state": .string(row.state.lowercased()),
        ]
        guard let node = row.node else {
          let reasons = unassigned(shard, isPrimary: row.isPrimary, state, call)
          return Response(status: 200, .object(json.members + reasons.members))
        }
        json.set(
          "current_node",
          ["id": .string(ClusterNames.id(of: node)), "name": .string(ClusterNames.name(of: node))])
        if row.state == "STARTED" {
          json.set("can_remain_on_current_node", node == state.leaving ? "no" : "yes")
        }
        return Response(status: 200, json)
      }
    }
    throw .illegalArgument(
      "unable to find any \(name == nil ? "unassigned" : "such") shards to explain")
  }

  private static func unassigned(
    _ shard: ShardRouting, isPrimary: Bool, _ state: ClusterState, _ call: Call
  ) -> JSON {
    let enabled = call.catalog.clusterSetting("cluster.routing.allocation.enable")?.text ?? "all"
    let isLost = isPrimary && !shard.inSync.isEmpty
    var isPermitted = false
    let decisions = state.nodes.map { node -> JSON in
      let refusals =
        isLost ? [] : refusals(of: shard, isPrimary: isPrimary, on: node, state, enabled: enabled)
      let accepts = !isLost && refusals.isEmpty
      isPermitted = isPermitted || accepts
      var json: JSON = [
        "node_id": .string(ClusterNames.id(of: node)),
        "node_name": .string(ClusterNames.name(of: node)), "node_decision": accepts ? "yes" : "no",
      ]
      let deciders = refusals.map { name, reason -> JSON in
        ["decider": .string(name), "decision": "NO", "explanation": .string(reason)]
      }
      if !deciders.isEmpty { json.set("deciders", .array(deciders)) }
      return json
    }
    let (decision, reason) =
      isLost
      ? (
        "no_valid_shard_copy",
        "a previous copy of the primary shard existed but can no longer be found on the nodes in "
          + "the cluster"
      )
      : isPermitted && !shard.departed.isEmpty
        ? (
          "allocation_delayed",
          "the cluster is still waiting for the departed node holding a replica to rejoin"
        ) : ("no", "allocation is not permitted to any of the nodes")
    let isAllowed = isPermitted && decision == "no"
    var json = JSON.object([])
    if shard.hasLostNode { json.set("unassigned_info", ["reason": "NODE_LEFT"]) }
    json.set("can_allocate", isAllowed ? "yes" : .string(decision))
    json.set(
      "allocate_explanation",
      isAllowed ? "can allocate the shard" : .string("cannot allocate because " + reason))
    json.set("node_allocation_decisions", .array(decisions))
    return json
  }

  /// The rules that keep a new copy off a node, under the names of Elasticsearch's deciders.
  private static func refusals(
    of shard: ShardRouting, isPrimary: Bool, on node: Int, _ state: ClusterState, enabled: String
  ) -> [(String, String)] {
    var found: [(String, String)] = []
    if !isPrimary, shard.primary?.isStarted != true {
      found.append(
        ("replica_after_primary_active", "primary shard for this replica is not yet active"))
    }
    if enabled == "none" || enabled != "all" && !isPrimary {
      let setting = "due to cluster setting [cluster.routing.allocation.enable=\(enabled)]"
      let rule =
        enabled == "none" ? "no allocations are allowed" : "replica allocations are forbidden"
      found.append(("enable", "\(rule) \(setting)"))
    }
    if node == state.leaving { found.append(("filter", "the node is leaving the cluster")) }
    if shard.copy(on: node) != nil {
      found.append(
        ("same_shard", "a copy of this shard is already allocated to this node [\(shard.id)]"))
    }
    return found
  }
}
