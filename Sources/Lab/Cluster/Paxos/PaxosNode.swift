import Core

/// A node that helps to choose one value, for ever: proposer and acceptor in one.
///
///     proposer                 acceptors
///     prepare(ballot) ───────► promise, with what was accepted before ── majority ─┐
///     accept(ballot, value) ◄──────────────────────────────────────────────────────┘
///                     ───────► accepted ── majority ──► chosen
///
/// Whoever finds an accepted value among the promises must propose that one: so a value that may
/// have been chosen stays.
///
/// **Source:** L. Lamport, "Paxos Made Simple", 2001.
struct PaxosNode: NodeLogic {
  typealias Changes = Effects<Message, Record>

  struct Options: Equatable, Sendable {
    /// After a refusal it tries again after a time drawn up to here; 0 tries again at once.
    var backOffMax: Tick = 0
    /// What it takes a proposer to write down what it proposes.
    var proposalDelay: Tick = 0
    /// Does not write down what it promised: a fault of its programmer.
    var forgetsPromises = false
  }

  /// What an acceptor has accepted last.
  struct Accepted: Equatable, Sendable {
    var ballot: Int
    var value: Int
  }

  enum Message: Equatable, Sendable {
    case prepare(Int)
    case promise(Int, Accepted?)
    case accept(Accepted)
    case accepted(Int)
    case refused(Int, promised: Int)
  }

  enum Record: Equatable, Sendable {
    case promised(Int)
    case accepted(Accepted)
  }

  private struct Proposal: Equatable, Sendable {
    var request: Int
    /// What the client wants; another value may have to be proposed.
    var wanted: Int
    var ballot: Int
    var isAccepting = false
    var answers = NodeSet()
    var newest: Accepted?
  }

  let id: Int
  let nodeCount: Int
  let options: Options
  private(set) var promised = 0
  private(set) var accepted: Accepted?
  private var proposal: Proposal?
  /// How often it has begun a ballot.
  private(set) var ballotCount = 0

  init(id: Int, nodeCount: Int, options: Options = Options()) {
    (self.id, self.nodeCount, self.options) = (id, nodeCount, options)
  }

  mutating func start(from records: [Record], _ effects: inout Changes) {
    self = PaxosNode(id: id, nodeCount: nodeCount, options: options)
    for record in records {
      switch record {
      case .promised(let ballot): promised = max(promised, ballot)
      case .accepted(let last): (accepted, promised) = (last, max(promised, last.ballot))
      }
    }
  }

  // The proposer.

  mutating func take(_ request: Request, _ effects: inout Changes) {
    guard case .write(_, let value) = request.command else {
      return effects.reply(.refused("only values are proposed"), to: request.number)
    }
    proposal = Proposal(request: request.number, wanted: value, ballot: 0)
    beginBallot(above: promised, &effects)
  }

  /// Ballots of different nodes differ.
  private mutating func beginBallot(above other: Int, _ effects: inout Changes) {
    guard let old = proposal else { return }
    ballotCount += 1
    let ballot = (other / nodeCount + 1) * nodeCount + id
    proposal = Proposal(request: old.request, wanted: old.wanted, ballot: ballot)
    for node in 0..<nodeCount { effects.send(.prepare(ballot), to: node) }
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    beginBallot(above: max(promised, proposal?.ballot ?? 0), &effects)
  }

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .prepare(let ballot): prepare(ballot, from: sender, &effects)
    case .accept(let new): accept(new, from: sender, &effects)
    case .promise(let ballot, let known): count(ballot, known, from: sender, &effects)
    case .accepted(let ballot): count(ballot, from: sender, &effects)
    case .refused(let ballot, let higher):
      guard let current = proposal, current.ballot == ballot else { return }
      // Others that refuse the same ballot change nothing.
      proposal?.ballot = higher
      if options.backOffMax > 0 {
        effects.setTimer(0, after: 1 + effects.random.below(options.backOffMax))
      } else {
        beginBallot(above: higher, &effects)
      }
    }
  }

  private mutating func count(
    _ ballot: Int, _ known: Accepted?, from sender: Int, _ effects: inout Changes
  ) {
    guard var current = proposal, current.ballot == ballot, !current.isAccepting else { return }
    current.answers.insert(sender)
    if let known, known.ballot > current.newest?.ballot ?? 0 { current.newest = known }
    if current.answers.count >= Quorum.size(of: nodeCount) {
      (current.isAccepting, current.answers) = (true, NodeSet())
      let value = current.newest?.value ?? current.wanted
      current.newest = Accepted(ballot: ballot, value: value)
      for node in 0..<nodeCount {
        effects.send(
          .accept(Accepted(ballot: ballot, value: value)), to: node, after: options.proposalDelay)
      }
    }
    proposal = current
  }

  private mutating func count(_ ballot: Int, from sender: Int, _ effects: inout Changes) {
    guard var current = proposal, current.ballot == ballot, current.isAccepting else { return }
    current.answers.insert(sender)
    proposal = current
    guard current.answers.count == Quorum.size(of: nodeCount) else { return }
    effects.tell("knows that \(current.newest?.value ?? 0) is chosen")
    effects.reply(.value(current.newest?.value), to: current.request)
  }

  // The acceptor.

  private mutating func prepare(_ ballot: Int, from sender: Int, _ effects: inout Changes) {
    guard ballot > promised else {
      return effects.send(.refused(ballot, promised: promised), to: sender)
    }
    promised = ballot
    if !options.forgetsPromises { effects.write(.promised(ballot)) }
    effects.send(.promise(ballot, accepted), to: sender)
  }

  private mutating func accept(_ new: Accepted, from sender: Int, _ effects: inout Changes) {
    guard new.ballot >= promised else {
      return effects.send(.refused(new.ballot, promised: promised), to: sender)
    }
    (promised, accepted) = (new.ballot, new)
    effects.write(.accepted(new))
    effects.send(.accepted(new.ballot), to: sender)
  }

  static func words(for message: Message) -> String {
    switch message {
    case .prepare(let ballot): "prepare \(ballot)"
    case .promise(let ballot, nil): "promise \(ballot)"
    case .promise(let ballot, let known?):
      "promise \(ballot), accepted \(known.value) in \(known.ballot)"
    case .accept(let new): "accept \(new.value) in \(new.ballot)"
    case .accepted(let ballot): "accepted \(ballot)"
    case .refused(let ballot, let promised): "not \(ballot): promised \(promised)"
    }
  }
}

/// What acceptors have accepted, seen from outside: a value is chosen once a majority has accepted
/// it in one ballot, whether anybody knows or not.
struct PaxosAgreement: Sendable {
  private var accepted: [Int: (value: Int, nodes: NodeSet)] = [:]
  private(set) var chosen: [Int] = []
  let nodeCount: Int

  init(nodeCount: Int) { self.nodeCount = nodeCount }

  /// Takes note of what a node wrote in its last step.
  mutating func note(_ records: [PaxosNode.Record], by node: Int) {
    for record in records {
      guard case .accepted(let new) = record else { continue }
      var known = accepted[new.ballot] ?? (new.value, NodeSet())
      known.nodes.insert(node)
      accepted[new.ballot] = known
      if known.nodes.count >= Quorum.size(of: nodeCount), !chosen.contains(new.value) {
        chosen.append(new.value)
      }
    }
  }

  /// One value at most is ever chosen.
  var holds: Bool { chosen.count <= 1 }
}
