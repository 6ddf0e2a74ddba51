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
    var node: RaftNode
    let machine: any RaftStateMachine
    let storage: any RaftStorage
    var effects = RaftNode.Changes()
    var appliedIndex = 0
    var isApplying = false
    /// The role and leader that were last reported to the state machine.
    var announced: [Int?] = []
    /// For each timer, its deadline and the time of its pending network event.
    var timers: [Int: (due: Tick?, wake: Tick?)] = [:]
    /// The pending requests by number. A read has no log entry.
    var requests: [Int: (entry: (index: Int, term: Int)?, done: (Verdict) -> Void)] = [:]
    var loggedSizeBytes = 0

    init(_ node: RaftNode, _ machine: any RaftStateMachine, _ storage: any RaftStorage) {
      (self.node, self.machine, self.storage) = (node, machine, storage)
    }
  }

  /// The prefix of the members' trace messages, such as `queue orders`.
  package let name: String
  /// The log is not compacted while it is smaller than this.
  package var logSizeBytesMin = 1 << 20
  let network: ClusterNetwork
  var members: [Int: Member] = [:]
  private var options = RaftOptions()
  private let membership: Membership
  private var requestCount = 0

  /// - Parameter learners: members that receive the log and have no vote.
  package init(
    _ name: String, on network: ClusterNetwork, voters: NodeSet, learners: NodeSet = NodeSet(),
    electionTimeout: ClosedRange<Tick>, heartbeatInterval: Tick
  ) {
    (self.name, self.network) = (name, network)
    membership = Membership(voters: voters, learners: learners)
    (options.electionTimeout, options.heartbeatInterval) = (electionTimeout, heartbeatInterval)
    (options.announcesCommits, options.entryCountPerSnapshot) = (true, .max)
  }

  /// The protocol state of a member; nil while it is stopped.
  package subscript(node: Int) -> RaftNode? { members[node]?.node }

  /// The leader with the highest term. Nodes cannot know this, so use it only for views and for
  /// choosing a client's node.
  package var leader: Int? {
    members.filter { $0.value.node.isLeader }.max {
      $0.value.node.currentTerm < $1.value.node.currentTerm
    }?.key
  }

  /// Whether a member leads and has applied all entries of earlier terms.
  package func isReadyLeader(_ node: Int) -> Bool {
    guard let member = members[node], member.node.isLeader else { return false }
    return member.node.log.term(at: member.appliedIndex) == member.node.currentTerm
  }

  /// Starts a member, and applies the stored entries that it knows to be committed.
  package func start(_ node: Int, machine: any RaftStateMachine, storage: any RaftStorage)
    throws(EngineError)
  {
    let stored = try StoredRaftState(storage.takeRecords())
    let member = Member(
      RaftNode(id: node, options: options, membership: membership), machine, storage)
    member.effects.random = SeededRandom(seed: network.random.next())
    member.loggedSizeBytes = stored.loggedSizeBytes
    members[node] = member
    step(node) { raft, effects in
      raft.start(from: stored.records, &effects)
      raft.advanceCommitIndex(to: min(stored.commitIndex, raft.log.lastIndex), &effects)
    }
  }

  /// Discards a member's memory. Its pending requests are never completed.
  package func stop(_ node: Int) { members[node] = nil }

  /// Starts an election now, without waiting for a timeout. The members vote even if they still
  /// follow a leader.
  package func campaign(_ node: Int) {
    step(node) { raft, effects in
      guard !raft.isLeader, raft.membership.isVoter(node) else { return }
      raft.startElection(isTransfer: true, &effects)
    }
  }

  /// Notifies a follower that its leader is gone, as a closed connection does. Its election timeout
  /// then expires after `delay`, and it no longer ignores other candidates.
  package func suspectLeader(at node: Int, electionAfter delay: Tick) {
    step(node) { raft, effects in
      guard raft.role == .follower else { return }
      raft.leader = nil
      effects.setTimer(RaftNode.electionTimer, after: delay)
    }
  }

  /// Has no effect unless `node` leads and the successor has its whole log.
  package func transferLeadership(from node: Int, to successor: Int) {
    step(node) { raft, effects in raft.transferLeadership(to: successor, &effects) }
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

  /// Confirms with a majority that a member still leads, for a linearizable read (ReadIndex).
  package func confirmLeadership(of node: Int, timeout: Tick, done: @escaping (Bool) -> Void) {
    request(.read(key: 0), at: node, timeout: timeout) { done($0 != .refused && $0 != .unknown) }
  }

  private func request(
    _ command: Command?, at node: Int, timeout: Tick, _ done: @escaping (Verdict) -> Void
  ) {
    guard let command, let member = members[node], member.node.isLeader else {
      return done(.refused)
    }
    requestCount += 1
    let number = requestCount
    let entry = (index: member.node.log.lastIndex + 1, term: member.node.currentTerm)
    member.requests[number] = (command.isRead ? nil : entry, done)
    network.after(timeout, on: node) { [weak member] in
      member?.requests.removeValue(forKey: number)?.done(.unknown)
    }
    step(node) { raft, effects in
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
