import EngineAPI
import Simulation

/// The condition that a write must meet before it is acknowledged.
enum WriteConcern: Equatable, Sendable {
  /// Only the leader has the write: asynchronous replication.
  case leader
  /// The leader and this many followers have the write.
  case followers(Int)
  /// A majority has the write, so it survives any failover.
  case majority
  case allNodes
  /// All in-sync replicas have the write, and there are at least this many, including the leader.
  case inSync(atLeast: Int)
}

/// Identifies a log entry that a client is waiting for.
struct LogEntryID: Equatable, Sendable {
  var index: Int
  var term: Int
}

/// Waits for replicas to acknowledge reads and writes.
extension LogShippingCluster {
  /// A follower that is unresponsive for this long is no longer in sync, like a Kafka broker whose
  /// session expires.
  static let inSyncTimeout = 9 * Ticks.second

  /// The write concern of a statement that does not specify one.
  var defaultWriteConcern: WriteConcern {
    guard topology.kind == .replicas else { return .majority }
    return switch topology.mode(for: replication) {
    case .asynchronous: .leader
    case .semiSynchronous: .followers(min(1, topology.nodeCount - 1))
    case .synchronous: .allNodes
    case .majority: .majority
    }
  }

  func isConfirmed(_ entryID: LogEntryID, at leader: Int, as confirmation: WriteConcern) -> Bool {
    let member = world.members[leader]
    guard member.state == .running else { return false }
    let node = member.node
    if confirmation == .majority {
      let term = committed[entryID.index]?.term ?? node.log.term(at: entryID.index)
      return node.commitIndex >= entryID.index && term == entryID.term
    }
    guard node.isLeader, node.currentTerm == entryID.term else { return false }
    let others = node.membership.members.nodes.filter { $0 != leader }
    let count = others.count { (node.membership[$0]?.matchIndex ?? 0) >= entryID.index }
    switch confirmation {
    case .leader, .majority: return true
    case .followers(let needed): return count >= needed
    case .allNodes: return count == others.count
    case .inSync(let least):
      let inSync = others.filter { isInSync($0, with: node) }
      return inSync.count + 1 >= least
        && inSync.allSatisfy { (node.membership[$0]?.matchIndex ?? 0) >= entryID.index }
    }
  }

  private func isInSync(_ follower: Int, with leader: RaftNode) -> Bool {
    guard let progress = leader.membership[follower] else { return false }
    return (leader.round - progress.round) * leader.options.heartbeatInterval < Self.inSyncTimeout
  }

  /// The cluster's nodes as reported to engines, numbered from 1.
  func replicaNodes(with leader: Int) -> ReplicaNodes {
    let node = world.members[leader].node
    let all = node.membership.members.nodes
    var nodes = ReplicaNodes(
      leader: leader + 1, all: all.map { $0 + 1 },
      inSync: all.filter { $0 == leader || isInSync($0, with: node) }.map { $0 + 1 })
    if topology.kind == .replicas {
      nodes.readable = all.filter { $0 != leader && world.members[$0].state == .running }
        .map { $0 + 1 }
    }
    return nodes
  }

  /// Waits until an entry satisfies all of the given write concerns.
  /// - Returns: false on timeout.
  func wait(
    for entryID: LogEntryID, at leader: Int, as confirmations: [WriteConcern], atMost timeout: Tick
  ) -> Bool {
    drive(until: world.now + timeout) {
      confirmations.allSatisfy { isConfirmed(entryID, at: leader, as: $0) }
    }
  }

  /// Confirms that the node is still the leader and that its log is committed. Otherwise a read
  /// could be stale or return writes that are later lost.
  /// - Parameter mustBeNewest: false if the read may miss a newer leader's writes.
  func confirmRead(at leader: Int, mustBeNewest: Bool = true) -> Bool {
    let before = world.members[leader].node
    let request = submit(leader, for: .read(key: 0))
    var hasReply = false
    return drive(until: world.now + Self.clientTimeout) {
      if !hasReply, !world.replies.isEmpty {
        hasReply = world.takeReplies().contains { reply in
          guard reply.request == request else { return false }
          if case .refused = reply.result { return false }
          return true
        }
      }
      let node = world.members[leader].node
      // With `replicas`, nodes serve reads locally, so also require a majority to acknowledge a
      // later heartbeat.
      let isNewest =
        topology.kind == .raft || !mustBeNewest
        || node.membership.committed(\.round) > before.round
      return hasReply && isNewest && node.currentTerm == before.currentTerm
        && node.commitIndex >= before.log.lastIndex
    }
  }

  /// Waits until some number of followers have every write.
  /// - Returns: how many do.
  func waitForFollowers(_ count: Int, milliseconds: Int) throws(EngineError) -> Int {
    let leader = try waitForLeader()
    let node = world.members[leader].node
    let entryID = LogEntryID(index: node.log.lastIndex, term: node.currentTerm)
    // A timeout of 0 means forever, which is capped at 60 seconds.
    let timeout = milliseconds == 0 ? 60 * Ticks.second : milliseconds * Ticks.millisecond
    _ = wait(for: entryID, at: leader, as: [.followers(count)], atMost: timeout)
    catchUp()
    let membership = world.members[leader].node.membership
    return membership.members.nodes.count {
      $0 != leader && (membership[$0]?.matchIndex ?? 0) >= entryID.index
    }
  }
}
