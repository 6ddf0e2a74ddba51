import EngineAPI

/// A coordinator or participant in two-phase commit with presumed abort.
///
///     client ─► coordinator ── prepare ──► participants     lock the row, log "prepared"
///                           ◄── vote ────
///               logs the decision (the commit point)
///                           ── decision ─► participants     log it, release the lock
///                           ◄── ack ─────
///
/// A participant that voted yes is in doubt: it keeps its lock until it learns the decision.
///
/// Invariants:
/// 1. The coordinator commits only if every participant voted yes.
/// 2. A node never changes an outcome, and is not in doubt about a transaction that has one.
/// 3. All nodes reach the same outcome. ``CommitAgreement`` checks this from outside, because
///    `TerminationProtocol.heuristicAbort` violates it on purpose.
///
/// **Source:** J. Gray, "Notes on Data Base Operating Systems", 1978; C. Mohan, B. Lindsay,
/// "Efficient Commit Protocols for the Tree of Processes Model", 1983 (presumed abort). "§" refers
/// to J. Gray, L. Lamport, "Consensus on Transaction Commit", 2006.
package struct CommitNode: NodeLogic {
  package typealias Changes = Effects<Message, Record>

  /// The action of an in-doubt participant when no decision arrives.
  package enum TerminationProtocol: Equatable, Sendable {
    /// The participant queries the coordinator until it responds, however long that takes (§3.3).
    case blocking
    /// The participant also queries the other participants.
    case cooperative
    /// The participant aborts unilaterally. This is an injected defect, which violates atomicity.
    case heuristicAbort
  }

  package enum Outcome: Equatable, Sendable { case committed, aborted }

  /// A transaction is identified by its request number.
  package enum Message: Equatable, Sendable {
    case prepare(Int, participants: NodeSet, refusing: Int?)
    case vote(Int, Bool)
    case decision(Int, Outcome)
    case ack(Int)
    case inquiry(Int)
  }

  package enum Record: Equatable, Sendable {
    case prepared(PreparedTransaction)
    case decided(Int, Outcome)
  }

  /// A transaction for which this node voted yes and which it may no longer abort.
  package struct PreparedTransaction: Equatable, Sendable {
    package var transaction: Int
    var coordinator: Int
    var participants: NodeSet
  }

  private struct Tally: Equatable, Sendable {
    var participants: NodeSet
    var yes = NodeSet()
    var no = NodeSet()
  }

  /// How long a coordinator waits for votes, and a participant for the decision.
  package static let timeout = 200 * Ticks.millisecond

  let id: Int
  /// The participants of a client's write, each with one row that a transaction locks; nil if real
  /// engines manage the rows and locks.
  let rowHolders: NodeSet?
  let termination: TerminationProtocol
  /// The coordinator's votes for undecided transactions.
  private var tallies: [Int: Tally] = [:]
  package private(set) var outcomes: [Int: Outcome] = [:]
  /// The participant's prepared transactions whose outcome it does not know.
  package private(set) var inDoubt: [PreparedTransaction] = []
  /// The transactions that wait for this node's row.
  private var lockQueue: [(prepared: PreparedTransaction, refusing: Int?)] = []

  /// - Parameter participantCount: the number of participants. They have the lowest IDs, and the
  ///   other nodes are coordinators.
  package init(id: Int, participantCount: Int, termination: TerminationProtocol = .blocking) {
    self.init(id: id, rowHolders: NodeSet(count: participantCount), termination: termination)
  }

  /// Creates a node for a shard, which can be both participant and coordinator.
  package init(shard id: Int) { self.init(id: id, rowHolders: nil, termination: .cooperative) }

  private init(id: Int, rowHolders: NodeSet?, termination: TerminationProtocol) {
    (self.id, self.rowHolders, self.termination) = (id, rowHolders, termination)
  }

  /// The transaction that holds the lock on this node's row.
  var lockHolder: PreparedTransaction? { inDoubt.first }

  package mutating func start(from records: [Record], _ effects: inout Changes) {
    self = CommitNode(id: id, rowHolders: rowHolders, termination: termination)
    for record in records {
      switch record {
      case .prepared(let prepared): inDoubt.append(prepared)
      case .decided(let transaction, let outcome):
        outcomes[transaction] = outcome
        inDoubt.removeAll { $0.transaction == transaction }
      }
    }
    for prepared in inDoubt { effects.setTimer(Self.inquiryTimer(prepared.transaction), after: 1) }
    assertInvariants()
  }

  /// Asserts the invariants that hold under every termination protocol and every fault.
  private func assertInvariants() {
    assert(
      inDoubt.allSatisfy { outcomes[$0.transaction] == nil },
      "a transaction with an outcome is not in doubt")
    assert(rowHolders == nil || inDoubt.count <= 1, "at most one transaction locks the row")
  }

  /// Timer IDs differ by role, because a node may be both coordinator and participant of a
  /// transaction.
  private static func voteTimer(_ transaction: Int) -> Int { 2 * transaction }
  private static func inquiryTimer(_ transaction: Int) -> Int { 2 * transaction + 1 }

  // Coordinator role.

  /// Starts a transaction on all participants. A positive write value is the 1-based number of a
  /// participant that votes no.
  package mutating func handle(_ request: ClientRequest, _ effects: inout Changes) {
    guard case .write(_, let value) = request.command, let rowHolders else {
      return effects.reply(.refused("only writes need all to agree"), to: request.number)
    }
    begin(
      request.number, among: rowHolders, refusing: value > 0 ? value - 1 : nil, &effects)
  }

  /// Phase 1: sends Prepare to every participant (§3.1).
  package mutating func begin(
    _ transaction: Int, among participants: NodeSet, refusing: Int? = nil, _ effects: inout Changes
  ) {
    tallies[transaction] = Tally(participants: participants)
    effects.setTimer(Self.voteTimer(transaction), after: Self.timeout)
    for node in participants.nodes where node != id {
      effects.send(
        .prepare(transaction, participants: participants, refusing: refusing), to: node)
    }
    guard participants.contains(id) else { return }
    handlePrepare(
      PreparedTransaction(transaction: transaction, coordinator: id, participants: participants),
      refusing: refusing, &effects)
  }

  /// Commits if all participants are prepared, and aborts if one refused (§3.1).
  private mutating func handleVote(
    _ isYes: Bool, of node: Int, on transaction: Int, _ effects: inout Changes
  ) {
    guard var tally = tallies[transaction] else { return }
    if isYes { tally.yes.insert(node) } else { tally.no.insert(node) }
    tallies[transaction] = tally
    if tally.yes.count + tally.no.count == tally.participants.count {
      decide(transaction, tally.no.isEmpty ? .committed : .aborted, &effects)
    }
  }

  /// Phase 2: logs the decision and then sends it to the participants (§3.1).
  private mutating func decide(_ transaction: Int, _ outcome: Outcome, _ effects: inout Changes) {
    guard let tally = tallies.removeValue(forKey: transaction) else { return }
    effects.cancelTimer(Self.voteTimer(transaction))
    assert(
      outcome == .aborted || tally.yes == tally.participants,
      "a commit needs a yes from every participant (§3.1)")
    // A coordinator that is also a participant logs the outcome only once.
    recordOutcome(transaction, outcome, &effects)
    effects.reply(
      outcome == .committed ? .done : .refused("the transaction was aborted"), to: transaction)
    // A participant that voted no has already aborted. The delay lets a simulation crash the
    // coordinator between logging and sending.
    for node in tally.participants.nodes where node != id && !tally.no.contains(node) {
      effects.send(.decision(transaction, outcome), to: node, after: 1)
    }
  }

  // Participant role.

  /// Logs the prepared state before it votes yes (§3.1).
  private mutating func handlePrepare(
    _ prepared: PreparedTransaction, refusing: Int?, _ effects: inout Changes
  ) {
    let transaction = prepared.transaction
    if outcomes[transaction] != nil || refusing == id {
      if outcomes[transaction] == nil { recordOutcome(transaction, .aborted, &effects) }
      sendVote(false, on: prepared, &effects)
    } else if rowHolders != nil, let lockHolder, lockHolder.transaction != transaction {
      if !lockQueue.contains(where: { $0.prepared.transaction == transaction }) {
        lockQueue.append((prepared, refusing))
      }
    } else {
      if !inDoubt.contains(prepared) {
        effects.write(.prepared(prepared))
        inDoubt.append(prepared)
      }
      effects.setTimer(Self.inquiryTimer(transaction), after: Self.timeout)
      sendVote(true, on: prepared, &effects)
    }
  }

  private mutating func sendVote(
    _ isYes: Bool, on prepared: PreparedTransaction, _ effects: inout Changes
  ) {
    guard prepared.coordinator != id else {
      return handleVote(isYes, of: id, on: prepared.transaction, &effects)
    }
    effects.send(.vote(prepared.transaction, isYes), to: prepared.coordinator)
  }

  /// Logs a transaction's outcome and passes its lock to the next waiting transaction.
  private mutating func recordOutcome(
    _ transaction: Int, _ outcome: Outcome, _ effects: inout Changes
  ) {
    guard outcomes[transaction] == nil else { return }
    outcomes[transaction] = outcome
    effects.write(.decided(transaction, outcome))
    lockQueue.removeAll { $0.prepared.transaction == transaction }
    guard let index = inDoubt.firstIndex(where: { $0.transaction == transaction }) else { return }
    inDoubt.remove(at: index)
    guard !lockQueue.isEmpty else { return }
    let next = lockQueue.removeFirst()
    handlePrepare(next.prepared, refusing: next.refusing, &effects)
  }

  /// A participant that has not voted may abort on its own, for example if Prepare was lost.
  package mutating func abortIfUnprepared(_ transaction: Int, _ effects: inout Changes) {
    guard !inDoubt.contains(where: { $0.transaction == transaction }) else { return }
    recordOutcome(transaction, .aborted, &effects)
  }

  /// Responds to an in-doubt participant, if this node knows the outcome or may still abort.
  private mutating func handleInquiry(_ transaction: Int, to node: Int, _ effects: inout Changes) {
    if outcomes[transaction] == nil {
      let prepared = inDoubt.first { $0.transaction == transaction }
      let isOpen = tallies[transaction] != nil || prepared.map { $0.coordinator != id } ?? false
      guard !isOpen else { return }
      // Presumed abort: a coordinator without a record has not committed. A participant that has
      // not voted yes may still abort.
      recordOutcome(transaction, .aborted, &effects)
    }
    if let outcome = outcomes[transaction] {
      effects.send(.decision(transaction, outcome), to: node)
    }
  }

  package mutating func wake(_ timer: Int, _ effects: inout Changes) {
    defer { assertInvariants() }
    let transaction = timer / 2
    guard timer == Self.inquiryTimer(transaction) else {
      return decide(transaction, .aborted, &effects)
    }
    guard let prepared = inDoubt.first(where: { $0.transaction == transaction }) else { return }
    if prepared.coordinator == id {
      // Presumed abort: the coordinator restarted without having logged a decision.
      if tallies[transaction] == nil { recordOutcome(transaction, .aborted, &effects) }
      return
    }
    switch termination {
    case .heuristicAbort: return recordOutcome(transaction, .aborted, &effects)
    case .cooperative:
      for node in prepared.participants.nodes where node != id && node != prepared.coordinator {
        effects.send(.inquiry(transaction), to: node)
      }
    case .blocking: break
    }
    effects.send(.inquiry(transaction), to: prepared.coordinator)
    effects.setTimer(Self.inquiryTimer(transaction), after: Self.timeout)
  }

  package mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    defer { assertInvariants() }
    switch message {
    case .prepare(let transaction, let participants, let refusing):
      handlePrepare(
        PreparedTransaction(
          transaction: transaction, coordinator: sender, participants: participants),
        refusing: refusing, &effects)
    case .vote(let transaction, let isYes): handleVote(isYes, of: sender, on: transaction, &effects)
    case .decision(let transaction, let outcome):
      let prepared = inDoubt.first { $0.transaction == transaction }
      if outcomes[transaction] == nil { recordOutcome(transaction, outcome, &effects) }
      if prepared?.coordinator == sender { effects.send(.ack(transaction), to: sender) }
    case .ack: break
    case .inquiry(let transaction): handleInquiry(transaction, to: sender, &effects)
    }
  }

  package static func summary(for message: Message) -> String {
    switch message {
    case .prepare(let transaction, _, _): "prepare T\(transaction)"
    case .vote(let transaction, let isYes): "vote \(isYes ? "yes" : "no") on T\(transaction)"
    case .decision(let transaction, .committed): "commit T\(transaction)"
    case .decision(let transaction, .aborted): "abort T\(transaction)"
    case .ack(let transaction): "ack T\(transaction)"
    case .inquiry(let transaction): "request the outcome of T\(transaction)"
    }
  }
}

/// Checks atomicity from outside: all logs and client responses agree on each outcome (§2).
struct CommitAgreement: Sendable {
  private(set) var holds = true
  private var outcomes: [Int: CommitNode.Outcome] = [:]

  init(_ world: World<CommitNode>) {
    for member in world.members {
      for case .decided(let transaction, let outcome) in member.disk.records {
        record(transaction, outcome)
      }
    }
    for reply in world.replies {
      record(reply.request, reply.result == .done ? .committed : .aborted)
    }
  }

  private mutating func record(_ transaction: Int, _ outcome: CommitNode.Outcome) {
    if outcomes[transaction] ?? outcome != outcome { holds = false }
    outcomes[transaction] = outcome
  }
}
