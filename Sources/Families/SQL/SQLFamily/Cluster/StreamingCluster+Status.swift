import EngineAPI
import SQLEngine
import Simulation
import Topologies

/// The output of `\nodes`.
extension StreamingCluster {
  var status: ClusterStatus {
    var nodes: [Int: ClusterStatus.Node] = [:]
    for server in sortedServers {
      let database = server.database
      var node = ClusterStatus.Node(
        role: server.role, isLeader: !server.isStandby,
        cells: [
          FigureText("\(server.history.current)"),
          FigureText(ReplicatedDatabase.text(ofLSN: database.flushLSN)),
          FigureText(server.receiver.upstream.map { "n\($0 + 1)" } ?? ""),
        ])
      node.position = (server.history.current, Int(database.flushLSN), Int(database.replayLSN))
      nodes[server.id] = node
    }
    return ClusterStatus(
      configuration: options.summary,
      headings: [
        .init("timeline", alignsRight: true, meaning: "a promotion starts a new timeline"),
        .init("WAL", meaning: "the log sequence number (LSN) up to which its WAL is flushed"),
        .init("follows", meaning: "the node that its primary_conninfo names"),
      ], nodes: nodes, conclusion: conclusion)
  }

  /// The most urgent fact about the cluster's state.
  var conclusion: String {
    let primaries = sortedServers.filter { !$0.isStandby }
    guard let primary = primary ?? primaries.first else { return outage }
    if primaries.count > 1 {
      return "split brain: \(primaries.map(\.name).joined(separator: " and ")) "
        + "act as primaries, and only one history can be kept"
    }
    guard cluster.isRunning(primary.id) else { return "the primary, \(primary.name), is paused" }
    if store?.isReachable(from: primary.id) == false {
      return "\(primary.name) cannot renew its lease, and will demote itself"
    }
    let needed = primary.synchronous.count
    let reachableCount = primary.statusByStandby.count { entry in
      entry.status.priority > 0 && cluster.isRunning(entry.node)
        && cluster.network.areLinked(entry.node, primary.id)
    }
    let level = primary.database.settings["synchronous_commit"] ?? "on"
    let skipsStandbys = level == "off" || level == "local"
    if reachableCount < needed, !skipsStandbys {
      return "commits on \(primary.name) block: they wait for \(counted(needed, "standby")), and "
        + "\(reachableCount) can respond"
    }
    for standby in sortedServers where standby.isStandby {
      if let obstacle = standby.receiver.failureReason {
        return "\(obstacle); run loupe_rewind('\(primary.name)') on \(standby.name)"
      }
      if store == nil, standby.receiver.upstream.flatMap({ servers[$0] }) == nil {
        return "\(standby.name) receives no WAL until its primary_conninfo names \(primary.name)"
      }
    }
    guard members.count > 1 else { return "\(primary.name) has no standby" }
    if needed > 0, skipsStandbys {
      return "by default, commits on \(primary.name) wait for no standby, because "
        + "synchronous_commit is \(level)"
    }
    return needed == 0
      ? "commits on \(primary.name) wait for no standby, so a failover can lose the latest ones"
      : "commits on \(primary.name) wait for \(counted(needed, "standby")), and "
        + "\(reachableCount) can respond"
  }

  private var outage: String {
    guard !servers.isEmpty else { return "all nodes are stopped" }
    guard let store else {
      return "there is no primary; start it, or run pg_promote() on a standby"
    }
    for (voters, neededCount) in store.quorums {
      let candidateCount = voters.count { cluster.isRunning($0) && store.isReachable(from: $0) }
      guard candidateCount < neededCount else { continue }
      return "there is no primary; a safe failover must compare the WAL of "
        + "\(counted(neededCount, "node")), and \(candidateCount) can report it"
    }
    let remaining = store.holder == nil ? 0 : store.expiry - cluster.network.now
    return remaining > 0
      ? "there is no primary; a standby will be promoted when the lease expires in "
        + Ticks.text(remaining)
      : "there is no primary; the standbys are comparing their WAL positions"
  }
}

extension StreamingServer {
  var role: String { isStandby ? "standby" : "primary" }
}
