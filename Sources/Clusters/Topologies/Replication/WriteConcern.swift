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

  /// Whether followers serve reads, which can then be stale.
  var readsOnFollowers: Bool { topology.kind == .replicas }

  /// The write concern of a statement that does not specify one.
  var defaultWriteConcern: WriteConcern {
    guard readsOnFollowers else { return .majority }
    return switch topology.mode(for: replication) {
    case .asynchronous: .leader
    case .semiSynchronous: .followers(min(1, memberNodes.count - 1))
    case .synchronous: .allNodes
    case .majority: .majority
    }
  }

  func isConfirmed(_ entryID: LogEntryID, at leader: Int, as confirmation: WriteConcern) -> Bool {
    guard cluster.isRunning(leader) else { return false }
    let node = raft[leader]
    if confirmation == .majority {
      let term = committed[entryID.index]?.term ?? node.log.term(at: entryID.index)
      return node.commitIndex >= entryID.index && term == entryID.term
    }
    guard node.isLeader, node.currentTerm == entryID.term else { return false }
    let others = node.membership.members.nodes.filter { $0 != leader }
    let count = others.count { (node.membership[$0]?.matchIndex ?? 0) >= entryID.index }
    switch confirmation {
    case .leader, .majority: return true
    case .followers(let needed):
      // While some nodes may hold an election among other voters, only a commit is safe.
      let isStable =
        leaving == nil && node.commitIndex > lastIndexAtMembershipChange
        && node.membership.voters == node.membership.members
      return count >= needed && (needed == 0 || isStable || node.commitIndex >= entryID.index)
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
    let node = raft[leader]
    let all = node.membership.members.nodes
    var nodes = ReplicaNodes(
      leader: leader + 1, all: all.map { $0 + 1 },
      inSync: all.filter { $0 == leader || isInSync($0, with: node) }.map { $0 + 1 })
    if readsOnFollowers {
      nodes.readable = all.filter { $0 != leader && raft.state(of: $0) == .running }
        .map { $0 + 1 }
    }
    return nodes
  }

  /// Appends the leader's pending disk operations to its log.
  /// - Returns: false if they change nothing.
  func append(_ label: String, at leader: Int) throws(EngineError) -> Bool {
    guard let running = machines[leader].running else { throw ReplicationErrors.down(leader) }
    try running.engine.flushBuffers()
    let operations = running.disk.takeOperations()
    running.pendingOperations += operations
    guard operations.contains(where: \.isChange) else { return false }
    let index = raft[leader].log.lastIndex + 1
    let number = steps.append(
      DiskStep(label: label, operations: running.pendingOperations), at: index)
    running.pendingOperations = []
    cluster.changes += 1
    submit(.step(number), at: leader)
    guard raft.state(of: leader) != .stopped else { throw Self.diskFull }
    guard raft[leader].log.lastIndex >= index else {
      // A leader that is leaving the cluster appends nothing more.
      dropEngine(leader)
      throw ReplicationErrors.noLeader()
    }
    return true
  }

  /// Replicates a statement's writes, or confirms its read.
  /// - Parameters:
  ///   - isAboutData: whether the statement read data.
  ///   - done: gets false if the statement wrote nothing and its read may be stale.
  func replicate(
    _ label: String, from leader: Int, _ demand: ReplicationRequirement? = nil,
    isAboutData: Bool = true, done: @escaping Completion<Bool>
  ) throws(EngineError) {
    if try append(label, at: leader) { return confirmLog(of: leader, demand, done: done) }
    // The statement may be the retry of a write that the nodes have but the disk lacks.
    if isAboutData { try ensurePersisted() }
    guard isAboutData, !readsOnFollowers || (demand?.readLevel ?? .local) != .local else {
      return done(.success(true))
    }
    confirmRead(at: leader, mustBeNewest: demand?.readLevel != .majority) { done(.success($0)) }
  }

  /// Waits until the leader's last entry satisfies a write concern.
  func confirmLog(
    of leader: Int, _ demand: ReplicationRequirement?, done: @escaping Completion<Bool>
  ) {
    let entry = LogEntryID(index: raft[leader].log.lastIndex, term: raft[leader].currentTerm)
    let nodeCount = raft[leader].membership.voters.count
    var timeout = demand?.timeoutMilliseconds.map { $0 * Ticks.millisecond }
    // `raft` needs a majority even if the statement requests less.
    var concerns: [WriteConcern] = readsOnFollowers ? [] : [.majority]
    switch demand?.requiredReplicas {
    case nil: concerns.append(defaultWriteConcern)
    case .majority?: concerns.append(.majority)
    case .nodes(let count)?:
      concerns.append(count <= 1 ? .leader : .followers(count - 1))
      if count > nodeCount { timeout = 0 }
    case .inSync(let least)?:
      concerns.append(.inSync(atLeast: least))
      timeout = timeout ?? 2 * Self.inSyncTimeout
    }
    func isMet() -> Bool { concerns.allSatisfy { isConfirmed(entry, at: leader, as: $0) } }
    func finish(_ isMet: Bool) throws(EngineError) -> Bool {
      guard isMet else {
        throw replication.errors.unconfirmed(
          demand, nodeCount: nodeCount, inSyncCount: replicaNodes(with: leader).inSync.count)
      }
      if !isConfirmed(entry, at: leader, as: .majority) {
        try ensurePersisted()
        persistAcknowledged(at: leader, upTo: entry.index)
      }
      try ensurePersisted()
      assert(persisted.index + persisted.tail.count >= entry.index, "acknowledged writes are saved")
      return true
    }
    cluster.when(isMet, within: timeout ?? clientTimeout) { isMet in
      done(Result { () throws(EngineError) in try finish(isMet) })
    }
  }

  /// Confirms that the node is still the leader and that its log is committed. Otherwise a read
  /// could be stale or return writes that are later lost.
  /// - Parameter mustBeNewest: false if the read may miss a newer leader's writes.
  private func confirmRead(at leader: Int, mustBeNewest: Bool, done: @escaping (Bool) -> Void) {
    let (term, round) = (raft[leader].currentTerm, raft[leader].round)
    let lastIndex = raft[leader].log.lastIndex
    var hasReply = false
    let request = submit(.read(key: 0), at: leader) { if case .value = $0 { hasReply = true } }
    func isCurrent() -> Bool {
      let node = raft[leader]
      // A node that reads locally replies at once, so a majority must confirm a later heartbeat.
      let isNewest =
        !readsOnFollowers || !mustBeNewest || node.membership.committed(\.round) > round
      return hasReply && isNewest && node.currentTerm == term && node.commitIndex >= lastIndex
    }
    cluster.when(isCurrent, within: clientTimeout) { [self] in
      requests[request] = nil
      done($0)
    }
  }

  /// Waits until some number of followers have every write, and reports how many do.
  func waitForFollowers(
    _ wait: ReplicationSupport.FollowerWait, of leader: Int, done: @escaping (Int) -> Void
  ) {
    let entry = LogEntryID(index: raft[leader].log.lastIndex, term: raft[leader].currentTerm)
    // A timeout of 0 means forever, which is capped at 60 seconds.
    let timeout = wait.milliseconds == 0 ? 60 * Ticks.second : wait.milliseconds * Ticks.millisecond
    func isMet() -> Bool { isConfirmed(entry, at: leader, as: .followers(wait.followerCount)) }
    cluster.when(isMet, within: timeout) { [raft] _ in
      let all = raft[leader].membership
      done(all.members.nodes.count { $0 != leader && all[$0]?.matchIndex ?? 0 >= entry.index })
    }
  }
}
