import EngineAPI

/// Paxos Commit: acceptors agree on each participant's vote, so a second leader can finish a
/// transaction whose first leader crashed.
///
///     leader ── prepare ──► participants ── vote ──► acceptors ── accepted votes ──► leader
///        ╳ crashed              └── inquiry ──► second leader
///                                    runs phases 1 and 2 with the acceptors, and decides
///
/// **Source:** J. Gray, L. Lamport, "Consensus on Transaction Commit", 2006, §4.2.
/// **Differs:** all acceptors are used instead of F + 1, and there are exactly two leaders.
struct PaxosCommitNode: NodeLogic {
  typealias Changes = Effects<Message, Record>

  /// The vote of each participant; nil if the acceptor has not accepted one.
  typealias Votes = [Bool?]

  enum Message: Equatable, Sendable {
    case prepare
    /// A participant's phase 2a message for ballot 0.
    case vote(Bool, by: Int)
    /// An acceptor's phase 2b messages for ballot 0, bundled for all participants.
    case acceptedVotes(Votes)
    case inquiry
    /// Starts the second leader's ballot. An acceptor then ignores votes for ballot 0.
    case phase1a
    case phase1b(Votes)
    case phase2a([Bool])
    case phase2b
    case decision(Bool)
  }

  enum Record: Equatable, Sendable {
    case prepared
    case vote(Bool, by: Int)
    case promised
    case accepted([Bool])
    case decided(Bool)
  }

  static let timeout = 200 * Ticks.millisecond
  static let acceptorCount = 3

  let id: Int
  let participantCount: Int
  private(set) var isPrepared = false
  private(set) var outcome: Bool?
  private var votes: Votes
  /// Whether this acceptor has promised the second leader's ballot.
  private var hasPromised = false
  /// The acceptors that have responded to this leader.
  private var responders = NodeSet()
  private var accepted = NodeSet()
  private var proposal: [Bool]?

  init(id: Int, participantCount: Int) {
    (self.id, self.participantCount) = (id, participantCount)
    votes = Votes(repeating: nil, count: participantCount)
  }

  private var acceptors: Range<Int> { participantCount..<participantCount + Self.acceptorCount }
  private var firstLeader: Int { acceptors.upperBound }

  mutating func start(from records: [Record], _ effects: inout Changes) {
    self = PaxosCommitNode(id: id, participantCount: participantCount)
    for record in records {
      switch record {
      case .prepared: isPrepared = true
      case .vote(let vote, let node): votes[node] = vote
      case .promised: hasPromised = true
      case .accepted(let all): votes = all
      case .decided(let outcome): (self.outcome, isPrepared) = (outcome, false)
      }
    }
    if isPrepared { effects.setTimer(0, after: 1) }
  }

  mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    for node in 0..<participantCount { effects.send(.prepare, to: node) }
  }

  /// A prepared participant that times out asks the second leader.
  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    guard isPrepared else { return }
    effects.send(.inquiry, to: firstLeader + 1)
    effects.setTimer(0, after: Self.timeout)
  }

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .prepare:
      assert(id < participantCount, "only participants prepare")
      guard outcome == nil, !isPrepared else { return }
      isPrepared = true
      effects.write(.prepared)
      for acceptor in acceptors { effects.send(.vote(true, by: id), to: acceptor) }
      effects.setTimer(0, after: Self.timeout)
    case .vote(let vote, let node):
      guard !hasPromised, votes[node] == nil else { return }
      votes[node] = vote
      effects.write(.vote(vote, by: node))
      if !votes.contains(nil) { effects.send(.acceptedVotes(votes), to: firstLeader) }
    case .acceptedVotes(let all):
      responders.insert(sender)
      // A majority has accepted these votes, so they are chosen.
      if responders.count > Self.acceptorCount / 2 {
        decide(all.allSatisfy { $0 == true }, &effects)
      }
    case .decision(let outcome):
      guard self.outcome == nil else { return }
      assert(isPrepared || !outcome, "only a prepared participant commits (§2)")
      (self.outcome, isPrepared) = (outcome, false)
      effects.write(.decided(outcome))
    default: handleRecovery(message, from: sender, &effects)
    }
  }

  /// The second leader's ballot, which covers the Paxos instances of all participants (§4.2).
  private mutating func handleRecovery(
    _ message: Message, from sender: Int, _ effects: inout Changes
  ) {
    switch message {
    case .inquiry:
      if let outcome { return effects.send(.decision(outcome), to: sender) }
      for acceptor in acceptors { effects.send(.phase1a, to: acceptor) }
    case .phase1a:
      if !hasPromised { effects.write(.promised) }
      hasPromised = true
      effects.send(.phase1b(votes), to: sender)
    case .phase1b(let known):
      responders.insert(sender)
      for node in votes.indices { votes[node] = votes[node] ?? known[node] }
      guard responders.count > Self.acceptorCount / 2 else { return }
      // If no acceptor of a majority has a participant's vote, the leader proposes abort (§4.2).
      let all = proposal ?? votes.map { $0 ?? false }
      proposal = all
      for acceptor in acceptors { effects.send(.phase2a(all), to: acceptor) }
    case .phase2a(let all):
      votes = all
      effects.write(.accepted(all))
      effects.send(.phase2b, to: sender)
    case .phase2b:
      accepted.insert(sender)
      if accepted.count > Self.acceptorCount / 2, let proposal {
        decide(proposal.allSatisfy { $0 }, &effects)
      }
    default: break
    }
  }

  private mutating func decide(_ outcome: Bool, _ effects: inout Changes) {
    assert(id >= firstLeader, "only a leader decides")
    guard self.outcome == nil else { return }
    self.outcome = outcome
    effects.write(.decided(outcome))
    for node in 0..<participantCount { effects.send(.decision(outcome), to: node) }
  }

  static func summary(for message: Message) -> String {
    switch message {
    case .prepare: "prepare"
    case .vote(let vote, _): vote ? "vote yes" : "vote no"
    case .acceptedVotes: "accepted votes"
    case .inquiry: "request for the outcome"
    case .phase1a: "phase 1a: new ballot"
    case .phase1b: "phase 1b: accepted votes"
    case .phase2a: "phase 2a: proposed votes"
    case .phase2b: "phase 2b: accepted"
    case .decision(let outcome): outcome ? "commit" : "abort"
    }
  }
}
