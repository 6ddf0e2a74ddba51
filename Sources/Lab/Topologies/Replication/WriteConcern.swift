import EngineAPI
import Simulation

/// What a write waits for before it is answered.
enum WriteConcern: Equatable, Sendable {
  /// The leader has it: asynchronous replication.
  case leader
  /// So many followers have it, too.
  case followers(Int)
  /// No failover loses it.
  case majority
  case everybody
  /// All followers that keep up have it, and they are so many with the leader.
  case inSync(atLeast: Int)
}

/// An entry of the log, of which a client wants to know.
struct LogPlace: Equatable, Sendable {
  var index: Int
  var term: Int
}

/// Waiting for other nodes.
extension ReplicatedEngine {
  /// A follower that has been silent for so long keeps up no longer, as with a Kafka broker whose
  /// session ends.
  static let silenceMax = 9 * Ticks.second

  /// What a write waits for that asks for nothing itself.
  var standardConfirmation: WriteConcern {
    guard topology.kind == .replicas else { return .majority }
    return switch topology.mode(for: replication) {
    case .asynchronous: .leader
    case .semiSynchronous: .followers(min(1, topology.nodeCount - 1))
    case .synchronous: .everybody
    case .majority: .majority
    }
  }

  func isConfirmed(_ place: LogPlace, at leader: Int, as confirmation: WriteConcern) -> Bool {
    let member = world.members[leader]
    guard member.state == .running else { return false }
    let node = member.node
    if confirmation == .majority {
      let term = committed[place.index]?.term ?? node.log.term(at: place.index)
      return node.commitIndex >= place.index && term == place.term
    }
    guard node.isLeader, node.currentTerm == place.term else { return false }
    let others = node.membership.members.nodes.filter { $0 != leader }
    let count = others.count { (node.membership[$0]?.matchIndex ?? 0) >= place.index }
    switch confirmation {
    case .leader, .majority: return true
    case .followers(let needed): return count >= needed
    case .everybody: return count == others.count
    case .inSync(let least):
      let inSync = others.filter { isInSync($0, with: node) }
      return inSync.count + 1 >= least
        && inSync.allSatisfy { (node.membership[$0]?.matchIndex ?? 0) >= place.index }
    }
  }

  private func isInSync(_ follower: Int, with leader: RaftNode) -> Bool {
    guard let progress = leader.membership[follower] else { return false }
    return (leader.round - progress.round) * leader.options.heartbeatInterval < Self.silenceMax
  }

  /// The nodes as they are told to engines.
  func replicaPlaces(with leader: Int) -> ReplicaPlaces {
    let node = world.members[leader].node
    let all = node.membership.members.nodes
    var places = ReplicaPlaces(
      leader: leader + 1, all: all.map { $0 + 1 },
      inSync: all.filter { $0 == leader || isInSync($0, with: node) }.map { $0 + 1 })
    if topology.kind == .replicas {
      places.readable = all.filter { $0 != leader && world.members[$0].state == .running }
        .map { $0 + 1 }
    }
    return places
  }

  /// Waits until an entry is where a client wants it.
  /// - Returns: whether it is, in time.
  func wait(
    for place: LogPlace, at leader: Int, as confirmations: [WriteConcern], atMost patience: Tick
  ) -> Bool {
    drive(until: world.now + patience) {
      confirmations.allSatisfy { isConfirmed(place, at: leader, as: $0) }
    }
  }

  /// Makes sure that a leader still is one, and that everything it has seen stays: else a read from
  /// it may be old, or tell of what never was.
  /// - Parameter mustBeNewest: false where it may be older than what another leader has.
  func isReadCertain(at leader: Int, mustBeNewest: Bool = true) -> Bool {
    let before = world.members[leader].node
    let request = ask(leader, for: .read(key: 0))
    var isAnswered = false
    return drive(until: world.now + Self.patience) {
      if !isAnswered, !world.replies.isEmpty {
        isAnswered = world.takeReplies().contains { reply in
          guard reply.request == request else { return false }
          if case .refused = reply.answer { return false }
          return true
        }
      }
      let node = world.members[leader].node
      // Replicas answer by themselves: then a majority has to have answered a later heartbeat.
      let isNewest =
        topology.kind == .raft || !mustBeNewest
        || node.membership.committed(\.round) > before.round
      return isAnswered && isNewest && node.currentTerm == before.currentTerm
        && node.commitIndex >= before.log.lastIndex
    }
  }

  /// Waits until some number of followers have every write.
  /// - Returns: how many do.
  func waitForFollowers(_ count: Int, milliseconds: Int) throws(EngineError) -> Int {
    let leader = try waitForLeader()
    let node = world.members[leader].node
    let place = LogPlace(index: node.log.lastIndex, term: node.currentTerm)
    // 0 is for ever, and nobody waits that long.
    let patience = milliseconds == 0 ? 60 * Ticks.second : milliseconds * Ticks.millisecond
    _ = wait(for: place, at: leader, as: [.followers(count)], atMost: patience)
    catchUp()
    let membership = world.members[leader].node.membership
    return membership.members.nodes.count {
      $0 != leader && (membership[$0]?.matchIndex ?? 0) >= place.index
    }
  }
}
