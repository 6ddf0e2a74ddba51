import EngineAPI

/// Single-decree Paxos: each node is a proposer and an acceptor, and learns its own result.
///
///     phase 1   prepare(n)    ──► acceptors ── promise(n, last accepted) ──► majority
///     phase 2   accept(n, v)  ──► acceptors ── accepted(n) ────────────────► majority: chosen
///
/// Invariants:
/// 1. An acceptor accepts ballot n only if it has promised no higher ballot (P1a).
/// 2. A proposer proposes the value of the highest-numbered proposal that its majority reported, if
///    there is one (P2c).
/// 3. At most one value is chosen. ``PaxosAgreement`` checks this from outside, because
///    `Options.forgetsPromises` violates it on purpose.
///
/// **Source:** L. Lamport, "Paxos Made Simple", 2001, to which "§" refers. A ballot is that paper's
/// proposal number.
package struct PaxosNode: NodeLogic {
  package typealias Changes = Effects<Message, Record>

  package struct Options: Equatable, Sendable {
    /// The longest random delay before a retry, which ends duels between proposers (§2.4). With 0,
    /// a proposer retries immediately.
    var backOffMax: Tick
    /// The time that a proposer needs to persist its proposal.
    var proposalDelay: Tick
    /// An injected defect: promises are not persisted, although §2.5 requires it.
    var forgetsPromises: Bool

    package init(backOffMax: Tick = 0, proposalDelay: Tick = 0, forgetsPromises: Bool = false) {
      (self.backOffMax, self.proposalDelay) = (backOffMax, proposalDelay)
      self.forgetsPromises = forgetsPromises
    }
  }

  /// A ballot and the value proposed in it (§2.2).
  package struct Proposal: Equatable, Sendable {
    var ballot: Int
    var value: Int
  }

  package enum Message: Equatable, Sendable {
    case prepare(Int)
    case promise(Int, Proposal?)
    case accept(Proposal)
    case accepted(Int)
    /// Rejects a ballot so that the proposer can abandon it, which is an optimization (§2.2).
    case nack(Int, promised: Int)
  }

  package enum Record: Equatable, Sendable {
    case promised(Int)
    case accepted(Proposal)
  }

  /// A proposer's state for its current ballot.
  private struct Round: Equatable, Sendable {
    var request: Int
    /// The value to propose if no acceptor reports an accepted one.
    var clientValue: Int
    var ballot: Int
    var isInPhase2 = false
    var responders = NodeSet()
    var highestAccepted: Proposal?
  }

  let id: Int
  let nodeCount: Int
  let options: Options
  private(set) var promised = 0
  private(set) var accepted: Proposal?
  private var round: Round?
  /// The number of ballots that this node has started.
  private(set) var ballotCount = 0

  package init(id: Int, nodeCount: Int, options: Options = Options()) {
    (self.id, self.nodeCount, self.options) = (id, nodeCount, options)
  }

  package mutating func start(from records: [Record], _ effects: inout Changes) {
    self = PaxosNode(id: id, nodeCount: nodeCount, options: options)
    for record in records {
      switch record {
      case .promised(let ballot): promised = max(promised, ballot)
      case .accepted(let last): (accepted, promised) = (last, max(promised, last.ballot))
      }
    }
  }

  // Proposer role.

  package mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    guard case .write(_, let value) = request.command else {
      return effects.reply(.refused("only values are proposed"), to: request.number)
    }
    round = Round(request: request.number, clientValue: value, ballot: 0)
    startPhase1(above: promised, &effects)
  }

  /// Phase 1a (§2.2). Proposers draw their ballots from disjoint sets (§2.5).
  private mutating func startPhase1(above other: Int, _ effects: inout Changes) {
    guard let old = round else { return }
    ballotCount += 1
    let ballot = (other / nodeCount + 1) * nodeCount + id
    assert(ballot > other && ballot % nodeCount == id, "a ballot is higher and unique (§2.5)")
    round = Round(request: old.request, clientValue: old.clientValue, ballot: ballot)
    for node in 0..<nodeCount { effects.send(.prepare(ballot), to: node) }
  }

  package mutating func wake(_ timer: Int, _ effects: inout Changes) {
    startPhase1(above: max(promised, round?.ballot ?? 0), &effects)
  }

  package mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    let (promisedBefore, acceptedBefore) = (promised, accepted?.ballot ?? 0)
    defer {
      assert(promised >= promisedBefore, "a promise is never withdrawn (§2.2)")
      assert(accepted?.ballot ?? 0 >= acceptedBefore, "accepted ballots never decrease (P1a)")
      assert(accepted?.ballot ?? 0 <= promised, "accepting a ballot also promises it")
    }
    switch message {
    case .prepare(let ballot): handlePrepare(ballot, from: sender, &effects)
    case .accept(let new): handleAccept(new, from: sender, &effects)
    case .promise(let ballot, let known): handlePromise(ballot, known, from: sender, &effects)
    case .accepted(let ballot): handleAccepted(ballot, from: sender, &effects)
    case .nack(let ballot, let higher):
      guard let current = round, current.ballot == ballot else { return }
      // Changing the ballot makes the proposer ignore further nacks for the old one.
      round?.ballot = higher
      if options.backOffMax > 0 {
        effects.setTimer(0, after: 1 + effects.random.below(options.backOffMax))
      } else {
        startPhase1(above: higher, &effects)
      }
    }
  }

  /// Phase 2a (§2.2): with promises from a majority, proposes the highest-numbered accepted value,
  /// or the client's value if there is none.
  private mutating func handlePromise(
    _ ballot: Int, _ known: Proposal?, from sender: Int, _ effects: inout Changes
  ) {
    guard var current = round, current.ballot == ballot, !current.isInPhase2 else { return }
    assert(known?.ballot ?? 0 < ballot, "a promise reports only lower ballots (§2.2)")
    current.responders.insert(sender)
    if let known, known.ballot > current.highestAccepted?.ballot ?? 0 {
      current.highestAccepted = known
    }
    if current.responders.count >= Quorum.size(of: nodeCount) {
      (current.isInPhase2, current.responders) = (true, NodeSet())
      let value = current.highestAccepted?.value ?? current.clientValue
      current.highestAccepted = Proposal(ballot: ballot, value: value)
      for node in 0..<nodeCount {
        effects.send(
          .accept(Proposal(ballot: ballot, value: value)), to: node, after: options.proposalDelay)
      }
    }
    round = current
  }

  /// A value is chosen when a majority has accepted it in one ballot (§2.3).
  private mutating func handleAccepted(_ ballot: Int, from sender: Int, _ effects: inout Changes) {
    guard var current = round, current.ballot == ballot, current.isInPhase2 else { return }
    current.responders.insert(sender)
    round = current
    guard current.responders.count == Quorum.size(of: nodeCount) else { return }
    assert(current.highestAccepted != nil, "phase 2 has a proposal")
    effects.trace("learns that \(current.highestAccepted?.value ?? 0) is chosen")
    effects.reply(.value(current.highestAccepted?.value), to: current.request)
  }

  // Acceptor role.

  /// Phase 1b (§2.2): promises to accept no lower ballot, and reports the last accepted proposal.
  private mutating func handlePrepare(_ ballot: Int, from sender: Int, _ effects: inout Changes) {
    guard ballot > promised else {
      return effects.send(.nack(ballot, promised: promised), to: sender)
    }
    promised = ballot
    if !options.forgetsPromises { effects.write(.promised(ballot)) }
    effects.send(.promise(ballot, accepted), to: sender)
  }

  /// Phase 2b (§2.2): accepts a proposal unless a higher ballot was promised.
  private mutating func handleAccept(_ new: Proposal, from sender: Int, _ effects: inout Changes) {
    guard new.ballot >= promised else {
      return effects.send(.nack(new.ballot, promised: promised), to: sender)
    }
    (promised, accepted) = (new.ballot, new)
    effects.write(.accepted(new))
    effects.send(.accepted(new.ballot), to: sender)
  }

  package static func summary(for message: Message) -> String {
    switch message {
    case .prepare(let ballot): "prepare \(ballot)"
    case .promise(let ballot, nil): "promise \(ballot)"
    case .promise(let ballot, let known?):
      "promise \(ballot), accepted \(known.value) in \(known.ballot)"
    case .accept(let new): "accept \(new.value) in \(new.ballot)"
    case .accepted(let ballot): "accepted \(ballot)"
    case .nack(let ballot, let promised): "reject \(ballot): promised \(promised)"
    }
  }
}

/// Checks from outside that at most one value is chosen (§2.1). A value is chosen when a majority
/// has accepted it in one ballot, even if no node has learned that.
struct PaxosAgreement: Sendable {
  private var accepted: [Int: (value: Int, nodes: NodeSet)] = [:]
  private(set) var chosen: [Int] = []
  let nodeCount: Int

  init(nodeCount: Int) { self.nodeCount = nodeCount }

  /// Records the proposals that a node accepted in its last step.
  mutating func record(_ records: [PaxosNode.Record], by node: Int) {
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

  /// Whether at most one value has been chosen.
  var holds: Bool { chosen.count <= 1 }
}
