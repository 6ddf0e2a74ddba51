import Core

/// A transaction whose end does not hang on one node: each participant's vote is agreed on by
/// acceptors, so any leader can count them.
///
///     leader ── prepare ──► participants ── my vote ──► acceptors ── all votes ──► leader
///        ╳ gone                 └── what became of it? ──► another leader
///                                       asks the acceptors, and decides
///
/// **Source:** J. Gray, L. Lamport, "Consensus on Transaction Commit", 2006.
/// **Differs:** all acceptors are used, and not F + 1 of them; there are two leaders.
struct PaxosCommitNode: NodeLogic {
  typealias Changes = Effects<Message, Record>

  /// By participant; nil where an acceptor knows nothing.
  typealias Votes = [Bool?]

  enum Message: Equatable, Sendable {
    case prepare
    case vote(Bool, by: Int)
    case votes(Votes)
    case question
    /// Of a leader that takes over: acceptors take no more votes from participants.
    case takeOver
    case known(Votes)
    case propose([Bool])
    case accepted
    case decision(Bool)
  }

  enum Record: Equatable, Sendable {
    case prepared
    case vote(Bool, by: Int)
    case promised
    case accepted([Bool])
    case decided(Bool)
  }

  static let patience = 200 * Ticks.millisecond
  static let acceptorCount = 3

  let id: Int
  let participantCount: Int
  private(set) var isLocked = false
  private(set) var outcome: Bool?
  private var votes: Votes
  /// Of an acceptor: a second leader counts now.
  private var hasPromised = false
  /// Of a leader: who has answered, and what they knew.
  private var answered = NodeSet()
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
      case .prepared: isLocked = true
      case .vote(let vote, let node): votes[node] = vote
      case .promised: hasPromised = true
      case .accepted(let all): votes = all
      case .decided(let outcome): (self.outcome, isLocked) = (outcome, false)
      }
    }
    if isLocked { effects.setTimer(0, after: 1) }
  }

  mutating func take(_ request: Request, _ effects: inout Changes) {
    for node in 0..<participantCount { effects.send(.prepare, to: node) }
  }

  /// A participant has heard nothing: the other leader finds out.
  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    guard isLocked else { return }
    effects.send(.question, to: firstLeader + 1)
    effects.setTimer(0, after: Self.patience)
  }

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .prepare:
      guard outcome == nil, !isLocked else { return }
      isLocked = true
      effects.write(.prepared)
      for acceptor in acceptors { effects.send(.vote(true, by: id), to: acceptor) }
      effects.setTimer(0, after: Self.patience)
    case .vote(let vote, let node):
      guard !hasPromised, votes[node] == nil else { return }
      votes[node] = vote
      effects.write(.vote(vote, by: node))
      if !votes.contains(nil) { effects.send(.votes(votes), to: firstLeader) }
    case .votes(let all):
      answered.insert(sender)
      // More than half have the same votes: nobody can find others.
      if answered.count > Self.acceptorCount / 2 { decide(all.allSatisfy { $0 == true }, &effects) }
    case .decision(let outcome):
      guard self.outcome == nil else { return }
      (self.outcome, isLocked) = (outcome, false)
      effects.write(.decided(outcome))
    default: takeOver(message, from: sender, &effects)
    }
  }

  private mutating func takeOver(
    _ message: Message, from sender: Int, _ effects: inout Changes
  ) {
    switch message {
    case .question:
      if let outcome { return effects.send(.decision(outcome), to: sender) }
      for acceptor in acceptors { effects.send(.takeOver, to: acceptor) }
    case .takeOver:
      if !hasPromised { effects.write(.promised) }
      hasPromised = true
      effects.send(.known(votes), to: sender)
    case .known(let known):
      answered.insert(sender)
      for node in votes.indices { votes[node] = votes[node] ?? known[node] }
      guard answered.count > Self.acceptorCount / 2 else { return }
      // A vote that no majority may have is a no.
      let all = proposal ?? votes.map { $0 ?? false }
      proposal = all
      for acceptor in acceptors { effects.send(.propose(all), to: acceptor) }
    case .propose(let all):
      votes = all
      effects.write(.accepted(all))
      effects.send(.accepted, to: sender)
    case .accepted:
      accepted.insert(sender)
      if accepted.count > Self.acceptorCount / 2, let proposal {
        decide(proposal.allSatisfy { $0 }, &effects)
      }
    default: break
    }
  }

  private mutating func decide(_ outcome: Bool, _ effects: inout Changes) {
    guard self.outcome == nil else { return }
    self.outcome = outcome
    effects.write(.decided(outcome))
    for node in 0..<participantCount { effects.send(.decision(outcome), to: node) }
  }

  static func words(for message: Message) -> String {
    switch message {
    case .prepare: "can you commit?"
    case .vote(let vote, _): vote ? "yes" : "no"
    case .votes: "these are the votes"
    case .question: "what became of it?"
    case .takeOver: "who has voted what?"
    case .known: "so far these"
    case .propose: "let it be so"
    case .accepted: "so be it"
    case .decision(let outcome): outcome ? "commit" : "abort"
    }
  }
}
