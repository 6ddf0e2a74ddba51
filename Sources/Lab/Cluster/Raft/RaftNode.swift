import Core

/// A node that keeps a log which a majority agrees on, with one leader at a time.
///
///     follower ──time-out──► trial candidate ──majority would──► candidate ──majority──► leader
///        ▲                        │                                  │                     │
///        └────────────────────────┴── a leader, or a higher term ────┴─────────────────────┘
///
/// Invariants, which ``RaftInvariants`` checks after every step:
/// 1. There is one leader a term at most.
/// 2. A leader only appends to its log.
/// 3. Logs that have the same entry at an index are the same up to there.
/// 4. A leader has everything that was committed before it was elected.
/// 5. No two nodes apply different commands at the same index.
///
/// **Source:** D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm",
/// 2014, and Ongaro's thesis. **Differs:** changes of membership take effect when they are applied,
/// as in etcd's raft, from which the rules on probing and on leases are, too.
struct RaftNode: NodeLogic {
  typealias Changes = Effects<RaftMessage, RaftRecord>

  enum Role: Equatable, Sendable {
    case follower, trialCandidate, candidate, leader
  }

  /// A client that is told when its command has taken effect.
  struct Waiting: Equatable, Sendable {
    var index: Int
    var request: Int
    /// The node that it asked; nil for this one.
    var origin: Int?
  }

  /// A read that waits until the leader knows that it still is one.
  struct PendingRead: Equatable, Sendable {
    var request: Request
    var origin: Int?
    /// The round of heartbeats that has to be answered.
    var round: Int
  }

  static let electionTimer = 0
  static let heartbeatTimer = 1

  let id: Int
  let options: RaftOptions
  private let firstMembership: Membership

  // What the disk holds, too.
  var term = 0
  var vote: Int?
  var log = RaftLog()
  var snapshot: RaftSnapshot?

  // What only memory holds.
  var role = Role.follower
  var leader: Int?
  var commitIndex = 0
  var appliedIndex = 0
  var registers = Registers()
  var membership: Membership
  var votes: [Bool?] = []
  var electionTimeout: Tick = 0
  /// When a leader was heard of last, by this node's clock.
  var leaderHeard: Tick = .min / 2
  var waiting: [Waiting] = []
  var pendingReads: [PendingRead] = []
  /// The last round of heartbeats that was sent, and when those were that are not answered yet.
  var round = 0
  var roundStarts: [(round: Int, start: Tick)] = []
  /// Until then nobody else is elected.
  var leaseEnd: Tick = .min
  /// A leader may answer reads until then without asking.
  var hasLease = false
  /// Up to here a leader has to have applied its log before it takes the next change of membership.
  var changeIndex = 0

  /// - Parameters:
  ///   - id: from 0.
  ///   - voters: who takes part in the beginning.
  init(id: Int, voters: NodeSet, options: RaftOptions = RaftOptions()) {
    self.id = id
    self.options = options
    firstMembership = Membership(voters: voters)
    membership = firstMembership
  }

  var isLeader: Bool { role == .leader }

  // Beginning.

  mutating func start(from records: [RaftRecord], _ effects: inout Changes) {
    self = RaftNode(id: id, options: options, membership: firstMembership)
    for record in records { take(up: record) }
    commitUpTo(log.indexOfCommittedChange, &effects)
    // It may have promised a leader not to elect another one, and doesn't know.
    if !records.isEmpty { leaderHeard = effects.now }
    draw(&effects)
    effects.setTimer(Self.electionTimer, after: electionTimeout)
  }

  private init(id: Int, options: RaftOptions, membership: Membership) {
    self.id = id
    self.options = options
    firstMembership = membership
    self.membership = membership
  }

  private mutating func take(up record: RaftRecord) {
    switch record {
    case .ballot(let term, let vote): (self.term, self.vote) = (term, vote)
    case .entries(let index, let entries):
      guard index <= log.lastIndex + 1, index > log.snapshotIndex else { return }
      log.replace(from: index, with: entries[...])
    case .snapshot(let snapshot): restore(snapshot)
    }
  }

  /// Everything up to a snapshot's end is as it says.
  mutating func restore(_ snapshot: RaftSnapshot) {
    self.snapshot = snapshot
    log.reset(toSnapshotAt: snapshot.index, term: snapshot.term)
    (registers, membership) = (snapshot.registers, snapshot.membership)
    (commitIndex, appliedIndex) = (snapshot.index, snapshot.index)
  }

  // Messages.

  static func words(for message: RaftMessage) -> String { message.words }

  func send(_ content: RaftMessage.Content, to node: Int, _ effects: inout Changes) {
    effects.send(RaftMessage(term: term, content: content), to: node)
  }

  mutating func receive(_ message: RaftMessage, from sender: Int, _ effects: inout Changes) {
    if message.term > term {
      guard !keepsLeader(against: message, effects.now) else { return }
      if !message.isAboutTrial {
        follow(message.isFromLeader ? sender : nil, in: message.term, &effects)
      }
    } else if message.term < term {
      return answerOld(message, from: sender, &effects)
    }
    switch message.content {
    case .vote(let lastIndex, let lastTerm, let isTrial, _):
      answerVote(
        from: sender, in: message.term, endingAt: lastIndex, lastTerm, isTrial: isTrial, &effects)
    case .voteAnswer(let isGranted, let isTrial):
      count(isGranted, of: sender, isTrial: isTrial, &effects)
    case .append(let index, let previousTerm, let entries, let commit):
      hear(of: sender, &effects)
      append(entries, behind: index, previousTerm, commit: commit, &effects)
    case .heartbeat(let commit, let round):
      hear(of: sender, &effects)
      commitUpTo(min(commit, log.lastIndex), &effects)
      send(.heartbeatAnswer(round: round), to: sender, &effects)
    case .snapshot(let snapshot):
      hear(of: sender, &effects)
      install(snapshot, from: sender, &effects)
    case .accepted, .rejected, .heartbeatAnswer:
      if isLeader { note(message.content, of: sender, &effects) }
    case .campaign:
      if membership.isVoter(id), !isLeader { campaign(isForced: true, &effects) }
    case .forward(let request): take(request, from: sender, &effects)
    case .answer(let request, let answer): effects.reply(answer, to: request)
    }
  }

  /// Nobody is elected while a leader is heard of, unless that wants it.
  private func keepsLeader(against message: RaftMessage, _ now: Tick) -> Bool {
    guard case .vote(_, _, _, let isForced) = message.content, !isForced, options.checksQuorum,
      leader != nil || options.reads == .lease
    else { return false }
    return isLeader || now - leaderHeard < options.electionTimeout.lowerBound
  }

  private func answerOld(_ message: RaftMessage, from sender: Int, _ effects: inout Changes) {
    switch message.content {
    case .append, .heartbeat:
      // An old leader has to hear that there is a new term; otherwise it would never step down.
      if options.checksQuorum || options.hasTrialVotes {
        send(.accepted(index: 0), to: sender, &effects)
      }
    case .vote(_, _, true, _):
      send(.voteAnswer(isGranted: false, isTrial: true), to: sender, &effects)
    case .answer(let request, let answer): effects.reply(answer, to: request)
    default: break
    }
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    switch (timer, role) {
    case (Self.heartbeatTimer, .leader):
      beat(&effects)
      if isLeaving { leave(&effects) }
      effects.setTimer(Self.heartbeatTimer, after: options.heartbeatInterval)
    case (Self.electionTimer, .leader): checkQuorum(&effects)
    case (Self.electionTimer, _): stand(&effects)
    default: break
    }
  }
}

extension RaftMessage {
  /// A trial changes nobody's term; its refusal tells of a real one.
  fileprivate var isAboutTrial: Bool {
    switch content {
    case .vote(_, _, let isTrial, _): isTrial
    case .voteAnswer(let isGranted, let isTrial): isTrial && isGranted
    default: false
    }
  }

  fileprivate var isFromLeader: Bool {
    switch content {
    case .append, .heartbeat, .snapshot: true
    default: false
    }
  }
}
