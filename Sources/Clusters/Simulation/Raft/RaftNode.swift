/// A Raft server: it replicates a log through one elected leader per term.
///
///     follower ──timeout──► pre-candidate ──pre-votes──► candidate ──votes──► leader
///        ▲                        │                          │                  │
///        └────────────────────────┴─ a leader or higher term ┴──────────────────┘
///
/// Raft guarantees five properties (Figure 3). They span nodes, so ``RaftInvariants`` checks them
/// from outside.
/// 1. Election Safety: at most one leader is elected in a term.
/// 2. Leader Append-Only: a leader never overwrites or deletes entries in its log.
/// 3. Log Matching: logs with the same index and term are identical up to that index.
/// 4. Leader Completeness: a leader has every entry committed in earlier terms.
/// 5. State Machine Safety: no two nodes apply different entries at the same index.
///
/// A node asserts its local invariants after every step (``assertInvariants(since:)``), including:
/// 6. `currentTerm`, `commitIndex` and `lastApplied` never decrease while the node runs.
/// 7. A node votes at most once per term, and a candidate or leader has voted for itself.
/// 8. `log.snapshotIndex <= lastApplied <= commitIndex`.
///
/// A node does no I/O. Each step handles one message (`receive`), timer (`wake`) or client request
/// (`handle`), and records its disk writes, messages and timers in ``Changes``.
///
/// **Source:** "§" and "Figure" refer to D. Ongaro, J. Ousterhout, "In Search of an Understandable
/// Consensus Algorithm (Extended Version)", 2014. "Thesis" is D. Ongaro, "Consensus: Bridging
/// Theory and Practice", 2014.
/// **Differs:** as in etcd's raft, a membership change takes effect when it is applied, heartbeats
/// are separate messages, and a leader probes a follower before it pipelines entries. The node
/// contains a small state machine (``Registers``). Branches on `options.defect` are bugs that are
/// injected on purpose, and are not part of Raft.
package struct RaftNode: NodeLogic {
  package typealias Changes = Effects<RaftMessage, RaftRecord>

  package enum Role: Equatable, Sendable {
    case follower, preCandidate, candidate, leader
  }

  /// A write whose client is waiting for an acknowledgment.
  struct PendingWrite: Equatable, Sendable {
    var index: Int
    var request: Int
    /// The node that forwarded the request, or nil if this node received it.
    var origin: Int?
  }

  /// A read that waits until a majority confirms the leadership (thesis §6.4).
  struct PendingRead: Equatable, Sendable {
    var request: ClientRequest
    var origin: Int?
    /// The heartbeat round that a majority must confirm.
    var round: Int
  }

  static let electionTimer = 0
  static let heartbeatTimer = 1

  let id: Int
  package let options: RaftOptions
  private let initialMembership: Membership

  // Persistent state (Figure 2).
  package var currentTerm = 0
  var votedFor: Int?
  package var log = RaftLog()
  var snapshot: RaftSnapshot?

  // Volatile state.
  package var role = Role.follower
  package var leader: Int?
  package var commitIndex = 0
  package var lastApplied = 0
  /// The state machine that committed entries are applied to.
  var registers = Registers()
  package var membership: Membership
  /// Each node's response in the current election or pre-vote; nil until it responds.
  var votes: [Bool?] = []
  var electionTimeout: Tick = 0
  /// When the last message from a leader arrived, by this node's clock.
  var lastLeaderContact: Tick = .min / 2
  var pendingWrites: [PendingWrite] = []
  var pendingReads: [PendingRead] = []
  /// The last heartbeat round sent, and the start times of the unconfirmed rounds.
  package var round = 0
  var roundStarts: [(round: Int, start: Tick)] = []
  /// No other leader can be elected before this time (thesis §6.4.1).
  var leaseEnd: Tick = .min
  /// Whether the leader may serve reads before `leaseEnd` without a heartbeat round.
  var hasLease = false
  /// The leader accepts the next membership change only after it has applied this index.
  var pendingChangeIndex = 0

  /// - Parameters:
  ///   - id: the node's 0-based ID.
  ///   - voters: the initial voting members.
  package init(id: Int, voters: NodeSet, options: RaftOptions = RaftOptions()) {
    self.id = id
    self.options = options
    initialMembership = Membership(voters: voters)
    membership = initialMembership
  }

  package var isLeader: Bool { role == .leader }

  // Startup and recovery.

  /// Starts or restarts the node as a follower. Only the persisted records survive a crash.
  package mutating func start(from records: [RaftRecord], _ effects: inout Changes) {
    self = RaftNode(id: id, options: options, membership: initialMembership)
    for record in records { replay(record) }
    advanceCommitIndex(to: log.indexOfCommittedChange, &effects)
    // A leader may still hold a lease that this node confirmed before it crashed.
    if !records.isEmpty { lastLeaderContact = effects.now }
    randomizeElectionTimeout(&effects)
    effects.setTimer(Self.electionTimer, after: electionTimeout)
    assertInvariants(since: monotonicState)
  }

  init(id: Int, options: RaftOptions, membership: Membership) {
    self.id = id
    self.options = options
    initialMembership = membership
    self.membership = membership
  }

  private mutating func replay(_ record: RaftRecord) {
    switch record {
    case .hardState(let term, let vote): (currentTerm, votedFor) = (term, vote)
    case .entries(let index, let entries):
      guard index <= log.lastIndex + 1, index > log.snapshotIndex else { return }
      log.replace(from: index, with: entries[...])
    case .snapshot(let snapshot): restore(snapshot)
    }
  }

  /// Replaces the log, state machine and membership with a snapshot (§7).
  mutating func restore(_ snapshot: RaftSnapshot) {
    self.snapshot = snapshot
    log.reset(toSnapshotAt: snapshot.index, term: snapshot.term)
    (registers, membership) = (snapshot.registers, snapshot.membership)
    (commitIndex, lastApplied) = (snapshot.index, snapshot.index)
  }

  // Message handling.

  package static func summary(for message: RaftMessage) -> String { message.summary }

  func send(_ content: RaftMessage.Content, to node: Int, _ effects: inout Changes) {
    effects.send(RaftMessage(term: currentTerm, content: content), to: node)
  }

  package mutating func receive(_ message: RaftMessage, from sender: Int, _ effects: inout Changes)
  {
    let before = monotonicState
    defer { assertInvariants(since: before) }
    // §5.1: a higher term makes this node a follower, and a lower term is rejected.
    if message.term > currentTerm {
      guard !ignoresVoteRequest(message, effects.now) else { return }
      if !message.carriesProposedTerm {
        becomeFollower(message.isFromLeader ? sender : nil, in: message.term, &effects)
      }
    } else if message.term < currentTerm {
      return handleStaleTerm(message, from: sender, &effects)
    }
    switch message.content {
    case .requestVote(let lastIndex, let lastTerm, let isPreVote, _):
      handleRequestVote(
        from: sender, in: message.term, endingAt: lastIndex, lastTerm, isPreVote: isPreVote,
        &effects)
    case .requestVoteResponse(let isGranted, let isPreVote):
      handleRequestVoteResponse(isGranted, from: sender, isPreVote: isPreVote, &effects)
    case .appendEntries(let index, let previousTerm, let entries, let commit):
      recognizeLeader(sender, &effects)
      handleAppendEntries(entries, after: index, previousTerm, commit: commit, &effects)
    case .heartbeat(let commit, let round):
      recognizeLeader(sender, &effects)
      advanceCommitIndex(to: min(commit, log.lastIndex), &effects)
      send(.heartbeatResponse(round: round), to: sender, &effects)
    case .installSnapshot(let snapshot):
      recognizeLeader(sender, &effects)
      handleInstallSnapshot(snapshot, from: sender, &effects)
    case .appendAccepted, .appendRejected, .heartbeatResponse:
      if isLeader { handleResponse(message.content, from: sender, &effects) }
    case .timeoutNow:
      if membership.isVoter(id), !isLeader { startElection(isTransfer: true, &effects) }
    case .forward(let request): handleClientRequest(request, from: sender, &effects)
    case .forwardResponse(let request, let response): effects.reply(response, to: request)
    }
  }

  /// A node that has heard from a leader within the minimum election timeout ignores vote requests,
  /// except during a leadership transfer (thesis §4.2.3).
  private func ignoresVoteRequest(_ message: RaftMessage, _ now: Tick) -> Bool {
    guard case .requestVote(_, _, _, let isTransfer) = message.content, !isTransfer,
      options.checksQuorum,
      leader != nil || options.reads == .lease
    else { return false }
    return isLeader || now - lastLeaderContact < options.electionTimeout.lowerBound
  }

  private func handleStaleTerm(_ message: RaftMessage, from sender: Int, _ effects: inout Changes) {
    switch message.content {
    case .appendEntries, .heartbeat:
      // The response carries the current term, which makes the stale leader step down (§5.1).
      if options.checksQuorum || options.usesPreVote {
        send(.appendAccepted(index: 0), to: sender, &effects)
      }
    case .requestVote(_, _, true, _):
      send(.requestVoteResponse(isGranted: false, isPreVote: true), to: sender, &effects)
    case .forwardResponse(let request, let response): effects.reply(response, to: request)
    default: break
    }
  }

  /// Handles an expired timer. A leader uses its election timer to check its quorum.
  package mutating func wake(_ timer: Int, _ effects: inout Changes) {
    let before = monotonicState
    defer { assertInvariants(since: before) }
    switch (timer, role) {
    case (Self.heartbeatTimer, .leader):
      broadcastHeartbeat(&effects)
      if isLeaving { transferLeadershipIfCaughtUp(&effects) }
      effects.setTimer(Self.heartbeatTimer, after: options.heartbeatInterval)
    case (Self.electionTimer, .leader): checkQuorum(&effects)
    case (Self.electionTimer, _): handleElectionTimeout(&effects)
    default: break
    }
  }
}

extension RaftMessage {
  /// A pre-vote request or grant carries a term that has not started, so the receiver does not
  /// adopt it. A refusal carries the sender's real term.
  fileprivate var carriesProposedTerm: Bool {
    switch content {
    case .requestVote(_, _, let isPreVote, _): isPreVote
    case .requestVoteResponse(let isGranted, let isPreVote): isPreVote && isGranted
    default: false
    }
  }

  fileprivate var isFromLeader: Bool {
    switch content {
    case .appendEntries, .heartbeat, .installSnapshot: true
    default: false
    }
  }
}
