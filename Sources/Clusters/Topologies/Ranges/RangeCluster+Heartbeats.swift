import EngineAPI
import Simulation

/// Each node sends each other node one heartbeat for all of its ranges and transactions, so an idle
/// range needs messages of its own only to renew its lease.
extension RangeCluster {
  private struct Heartbeat {
    let sender: Int
    /// The sender's open transactions, among those up to `lastTransaction`.
    let open: Set<Int>
    let lastTransaction: Int
    /// A safe time holds for a replica that has applied the log up to `index`.
    var safeTimes: [(range: ReplicatedRange, index: Int, time: Tick)] = []
  }

  /// Whether a node has recently received another node's heartbeat.
  func hears(_ other: Int, at node: Int, within duration: Tick? = nil) -> Bool {
    guard let last = processes[node]?.lastHeard[other] else { return false }
    return other == node || network.now - last <= duration ?? 2 * settings.retryInterval
  }

  func sendHeartbeats(from node: Int) {
    var heartbeat = Heartbeat(
      sender: node, open: Set(transactions.filter { $1.node == node }.keys),
      lastTransaction: lastTransaction)
    let earliest = clock.earliest(on: node)
    for replica in processes[node]?.replicas ?? [] {
      if let leader = replica.leadership {
        leader.tick()
        guard let time = leader.promiseSafeTime(upTo: earliest) else { continue }
        heartbeat.safeTimes.append((replica.range, replica.appliedIndex, time))
      } else if !replica.knowsLeader {
        let hosts = replica.range.hosts
        guard 2 * hosts.nodes.count(where: { hears($0, at: node) }) > hosts.count else { continue }
        replica.range.group.hastenElection(at: node, to: settings.retryInterval)
      }
    }
    guard processes[node] != nil else { return }
    receive(heartbeat, at: node)
    for other in memberNodes where other != node {
      network.send("heartbeat", from: node, to: other) { [self, heartbeat] in
        receive(heartbeat, at: other)
      }
    }
  }

  private func receive(_ heartbeat: Heartbeat, at node: Int) {
    guard let process = processes[node] else { return }
    process.lastHeard[heartbeat.sender] = network.now
    for (range, index, time) in heartbeat.safeTimes {
      guard let replica = range.replica(on: node), replica.appliedIndex >= index else { continue }
      replica.safeTime = max(replica.safeTime, time)
    }
    // These locks remain after a lost Release message, or a restart of their gateway.
    for replica in process.replicas {
      guard let leader = replica.leadership, !leader.holders.isEmpty else { continue }
      for holder in leader.holders
      where holder.owner.gateway == heartbeat.sender && holder.id <= heartbeat.lastTransaction
        && !heartbeat.open.contains(holder.id)
      {
        leader.release(holder.id)
      }
    }
  }
}
