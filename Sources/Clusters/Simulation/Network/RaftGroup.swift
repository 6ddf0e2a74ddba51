import EngineAPI

/// A Raft group on a ``ClusterNetwork``. It runs one ``RaftNode`` per member, and applies the
/// committed entries to each member's state machine.
///
///     propose ─► leader's log ─► majority ─► RaftStateMachine.apply, on each member
///
/// A state machine is volatile. When a member starts, it is rebuilt from the member's stored
/// snapshot and log. The log is compacted when it has outgrown the last snapshot.
package final class RaftGroup {
  /// The outcome of a proposal.
  package enum Verdict: Equatable, Sendable {
    /// The entry at this index is committed, and the proposing member has just applied it.
    case applied(index: Int)
    /// The entry is not in the log and never will be.
    case refused
    /// The timeout passed. The entry may still be committed.
    case unknown
  }

  /// A member's volatile state.
  final class Member {
    let machine: any RaftStateMachine
    let storage: any RaftStorage
    /// The members as of the last stored record.
    var storedMembers: NodeSet
    var appliedIndex = 0
    var isApplying = false
    /// The role and leader that were last reported to the state machine.
    var announced: [Int?] = []
    /// The pending requests by number.
    var requests: [Int: (entry: (index: Int, term: Int), done: (Verdict) -> Void)] = [:]
    var loggedSizeBytes = 0

    init(_ members: NodeSet, _ machine: any RaftStateMachine, _ storage: any RaftStorage) {
      (storedMembers, self.machine, self.storage) = (members, machine, storage)
    }
  }

  package let nodes: ProtocolGroup<RaftNode>
  /// The log is not compacted while it is smaller than this.
  package var logSizeBytesMin = 1 << 20
  let network: ClusterNetwork
  var members: [Int: Member] = [:]
  private var requestCount = 0

  /// - Parameter learners: members that receive the log and have no vote.
  package init(
    _ name: String, on network: ClusterNetwork, voters: NodeSet, learners: NodeSet = NodeSet(),
    electionTimeout: ClosedRange<Tick>, heartbeatInterval: Tick, usesLeases: Bool = false
  ) {
    self.network = network
    var options = RaftOptions()
    let membership = Membership(voters: voters, learners: learners)
    (options.electionTimeout, options.heartbeatInterval) = (electionTimeout, heartbeatInterval)
    (options.announcesCommits, options.entryCountPerSnapshot) = (true, .max)
    if usesLeases { options.reads = .lease }
    nodes = ProtocolGroup(name, on: network) { [options] in
      RaftNode(id: $0, options: options, membership: membership)
    }
    nodes.label = \.name
    nodes.store = { [weak self] in self?.store($1, of: $0) ?? false }
    nodes.didStep = { [weak self] in self?.didStep($0, replies: $1) }
  }

  /// The protocol state of a member; nil while it is stopped.
  package subscript(node: Int) -> RaftNode? { members[node] == nil ? nil : nodes[node] }

  /// The leader with the highest term. Nodes cannot know this, so use it only for views and for
  /// choosing a client's node.
  package var leader: Int? {
    members.keys.filter { nodes[$0].isLeader }.max { nodes[$0].currentTerm < nodes[$1].currentTerm }
  }

  /// Whether a member leads and has applied all entries of earlier terms.
  package func isReadyLeader(_ node: Int) -> Bool {
    guard let member = members[node], nodes[node].isLeader else { return false }
    return nodes[node].log.term(at: member.appliedIndex) == nodes[node].currentTerm
  }

  /// Starts a member, and applies the stored entries that it knows to be committed.
  package func start(_ node: Int, machine: any RaftStateMachine, storage: any RaftStorage)
    throws(EngineError)
  {
    let stored = try StoredRaftState(storage.takeRecords())
    nodes.reset(node, random: SeededRandom(seed: network.random.next()))
    let member = Member(nodes[node].membership.members, machine, storage)
    member.loggedSizeBytes = stored.loggedSizeBytes
    members[node] = member
    nodes.step(node) { raft, effects in
      raft.start(from: stored.records, &effects)
      raft.advanceCommitIndex(to: min(stored.commitIndex, raft.log.lastIndex), &effects)
    }
  }

  /// Discards a member's memory. Its pending requests are never completed.
  package func stop(_ node: Int) {
    members[node] = nil
    nodes.stop(node)
  }

  /// Starts an election now, without waiting for a timeout. The members vote even if they still
  /// follow a leader.
  package func campaign(_ node: Int) {
    nodes.step(node) { raft, effects in
      guard !raft.isLeader, raft.membership.isVoter(node) else { return }
      raft.startElection(isTransfer: true, &effects)
    }
  }

  /// Notifies a follower that its leader is gone, as a closed connection does. Its election timeout
  /// then expires after `delay`, and it no longer ignores other candidates.
  package func suspectLeader(at node: Int, electionAfter delay: Tick) {
    nodes.step(node) { raft, effects in
      guard raft.role == .follower else { return }
      raft.leader = nil
      effects.setTimer(RaftNode.electionTimer, after: delay)
    }
  }

  /// Has no effect unless `node` leads and the successor has its whole log.
  package func transferLeadership(from node: Int, to successor: Int) {
    nodes.step(node) { raft, effects in raft.transferLeadership(to: successor, &effects) }
  }

  /// Appends an entry at a leader. Any other member refuses it. `done` can run before this returns.
  package func propose(
    _ payload: [UInt8], at node: Int, timeout: Tick, done: @escaping (Verdict) -> Void
  ) { request(.payload(payload), at: node, timeout: timeout, done) }

  /// Adds or removes one member.
  package func propose(
    _ change: MembershipChange, at node: Int, timeout: Tick, done: @escaping (Verdict) -> Void
  ) {
    request(change.steps.count == 1 ? .change(change) : nil, at: node, timeout: timeout, done)
  }

  private func request(
    _ command: Command?, at node: Int, timeout: Tick, _ done: @escaping (Verdict) -> Void
  ) {
    guard let command, let member = members[node], nodes[node].isLeader else {
      return done(.refused)
    }
    requestCount += 1
    let number = requestCount
    let entry = (index: nodes[node].log.lastIndex + 1, term: nodes[node].currentTerm)
    member.requests[number] = (entry, done)
    network.after(timeout, on: node) { [weak member] in
      member?.requests.removeValue(forKey: number)?.done(.unknown)
    }
    nodes.step(node) { raft, effects in
      raft.handle(ClientRequest(number: number, command: command), &effects)
    }
  }
}

/// The state that a ``RaftGroup`` replicates, on one member.
package protocol RaftStateMachine: AnyObject {
  /// Applies a committed entry. Must be deterministic.
  func apply(_ payload: [UInt8], at index: Int)
  func snapshot() -> [UInt8]
  /// Replaces the whole state with a snapshot that includes the entry at `index`.
  func restore(_ snapshot: [UInt8], at index: Int)
  /// Called when the member's role or leader changes, or when it becomes ready as the leader.
  func leadershipChanged()
  /// Called when the member cannot store its log. Its node must stop.
  func fail(_ error: EngineError)
}

/// Durable storage for one member of a ``RaftGroup``.
package protocol RaftStorage: AnyObject {
  /// The records that were found on the disk. Called once.
  func takeRecords() -> [[UInt8]]
  func append(_ record: [UInt8]) throws(EngineError)
  /// Replaces all records atomically.
  func replace(with records: [[UInt8]]) throws(EngineError)
}
