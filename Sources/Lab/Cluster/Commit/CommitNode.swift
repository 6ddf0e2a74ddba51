import Core

/// A node that takes part in transactions over several nodes, or sees one through: two-phase
/// commit.
///
///     client ─► coordinator ── prepare ──► participants     the row is locked, and written down
///                           ◄── yes ─────
///               writes "committed": from here on it is
///                           ── commit ───► participants     the lock is given back
///                           ◄── done ────
///
/// Whoever has said yes may not decide any longer: if the coordinator is gone, the lock stays. A
/// coordinator that knows nothing of a transaction any longer had not decided, so it is aborted.
///
/// **Source:** J. Gray, "Notes on Data Base Operating Systems", 1978; C. Mohan, B. Lindsay,
/// "Efficient Commit Protocols for the Tree of Processes Model", 1983.
struct CommitNode: NodeLogic {
  typealias Changes = Effects<Message, Record>

  /// What a participant does that has said yes and hears nothing.
  enum Doubt: Equatable, Sendable {
    /// It asks the coordinator until that answers.
    case waits
    /// It asks the other participants, too.
    case asksOthers
    /// It aborts by itself: a fault of its programmer.
    case decidesAlone
  }

  enum Outcome: Equatable, Sendable { case committed, aborted }

  /// Transactions are called by the numbers of their requests.
  enum Message: Equatable, Sendable {
    case prepare(Int, participants: NodeSet, refusing: Int?)
    case vote(Int, Bool)
    case decision(Int, Outcome)
    case acknowledged(Int)
    case question(Int)
  }

  enum Record: Equatable, Sendable {
    case prepared(Promise)
    case decided(Int, Outcome)
  }

  /// A yes, which can't be taken back.
  struct Promise: Equatable, Sendable {
    var transaction: Int
    var coordinator: Int
    var participants: NodeSet
  }

  private struct Vote: Equatable, Sendable {
    var participants: NodeSet
    var yes = NodeSet()
    var no = NodeSet()
  }

  /// How long a coordinator waits for votes, and a participant until it asks.
  static let patience = 200 * Ticks.millisecond

  let id: Int
  /// The nodes that a client's write is for. Each has one row, which a transaction locks; nil where
  /// engines have rows and locks of their own.
  let rowHolders: NodeSet?
  let doubt: Doubt
  /// Of a coordinator: what it has asked for and not decided.
  private var votes: [Int: Vote] = [:]
  private(set) var outcomes: [Int: Outcome] = [:]
  /// Of a participant: what it has said yes to and does not know the end of.
  private(set) var promises: [Promise] = []
  /// Who waits for its row.
  private var queue: [(promise: Promise, refusing: Int?)] = []

  /// - Parameter participantCount: the first nodes have a row each; the others coordinate.
  init(id: Int, participantCount: Int, doubt: Doubt = .waits) {
    self.init(id: id, rowHolders: NodeSet(count: participantCount), doubt: doubt)
  }

  /// A node that takes part in transactions and sees others through, as shards do.
  init(shard id: Int) { self.init(id: id, rowHolders: nil, doubt: .asksOthers) }

  private init(id: Int, rowHolders: NodeSet?, doubt: Doubt) {
    (self.id, self.rowHolders, self.doubt) = (id, rowHolders, doubt)
  }

  /// Who has the lock of its row.
  var holder: Promise? { promises.first }

  mutating func start(from records: [Record], _ effects: inout Changes) {
    self = CommitNode(id: id, rowHolders: rowHolders, doubt: doubt)
    for record in records {
      switch record {
      case .prepared(let promise): promises.append(promise)
      case .decided(let transaction, let outcome):
        outcomes[transaction] = outcome
        promises.removeAll { $0.transaction == transaction }
      }
    }
    for promise in promises { effects.setTimer(Self.doubtTimer(promise.transaction), after: 1) }
  }

  /// A node may see a transaction through and take part in it.
  private static func voteTimer(_ transaction: Int) -> Int { 2 * transaction }
  private static func doubtTimer(_ transaction: Int) -> Int { 2 * transaction + 1 }

  // The coordinator.

  /// A write to all participants; its value is the participant that refuses it, from 1.
  mutating func take(_ request: Request, _ effects: inout Changes) {
    guard case .write(_, let value) = request.command, let rowHolders else {
      return effects.reply(.refused("only writes need all to agree"), to: request.number)
    }
    begin(
      request.number, among: rowHolders, refusing: value > 0 ? value - 1 : nil, &effects)
  }

  /// Asks all participants whether they can commit.
  mutating func begin(
    _ transaction: Int, among participants: NodeSet, refusing: Int? = nil, _ effects: inout Changes
  ) {
    votes[transaction] = Vote(participants: participants)
    effects.setTimer(Self.voteTimer(transaction), after: Self.patience)
    for node in participants.nodes where node != id {
      effects.send(
        .prepare(transaction, participants: participants, refusing: refusing), to: node)
    }
    guard participants.contains(id) else { return }
    prepare(
      Promise(transaction: transaction, coordinator: id, participants: participants),
      refusing: refusing, &effects)
  }

  private mutating func count(
    _ isYes: Bool, of node: Int, on transaction: Int, _ effects: inout Changes
  ) {
    guard var vote = votes[transaction] else { return }
    if isYes { vote.yes.insert(node) } else { vote.no.insert(node) }
    votes[transaction] = vote
    if vote.yes.count + vote.no.count == vote.participants.count {
      decide(transaction, vote.no.isEmpty ? .committed : .aborted, &effects)
    }
  }

  private mutating func decide(_ transaction: Int, _ outcome: Outcome, _ effects: inout Changes) {
    guard let vote = votes.removeValue(forKey: transaction) else { return }
    effects.cancelTimer(Self.voteTimer(transaction))
    // Who takes part itself writes it down once.
    end(transaction, outcome, &effects)
    effects.reply(outcome == .committed ? .done : .refused("it was aborted"), to: transaction)
    // Whoever has said no knows. A moment lies between deciding and telling: power may fail in it.
    for node in vote.participants.nodes where node != id && !vote.no.contains(node) {
      effects.send(.decision(transaction, outcome), to: node, after: 1)
    }
  }

  // The participant.

  private mutating func prepare(
    _ promise: Promise, refusing: Int?, _ effects: inout Changes
  ) {
    let transaction = promise.transaction
    if outcomes[transaction] != nil || refusing == id {
      if outcomes[transaction] == nil { end(transaction, .aborted, &effects) }
      vote(false, on: promise, &effects)
    } else if rowHolders != nil, let holder, holder.transaction != transaction {
      if !queue.contains(where: { $0.promise.transaction == transaction }) {
        queue.append((promise, refusing))
      }
    } else {
      if !promises.contains(promise) {
        effects.write(.prepared(promise))
        promises.append(promise)
      }
      effects.setTimer(Self.doubtTimer(transaction), after: Self.patience)
      vote(true, on: promise, &effects)
    }
  }

  private mutating func vote(_ isYes: Bool, on promise: Promise, _ effects: inout Changes) {
    guard promise.coordinator != id else {
      return count(isYes, of: id, on: promise.transaction, &effects)
    }
    effects.send(.vote(promise.transaction, isYes), to: promise.coordinator)
  }

  /// Writes down what became of a transaction, and gives its lock to the next one.
  private mutating func end(_ transaction: Int, _ outcome: Outcome, _ effects: inout Changes) {
    guard outcomes[transaction] == nil else { return }
    outcomes[transaction] = outcome
    effects.write(.decided(transaction, outcome))
    queue.removeAll { $0.promise.transaction == transaction }
    guard let place = promises.firstIndex(where: { $0.transaction == transaction }) else { return }
    promises.remove(at: place)
    guard !queue.isEmpty else { return }
    let next = queue.removeFirst()
    prepare(next.promise, refusing: next.refusing, &effects)
  }

  /// Somebody who has said yes asks what became of it.
  private mutating func answer(_ transaction: Int, to node: Int, _ effects: inout Changes) {
    if outcomes[transaction] == nil {
      let promise = promises.first { $0.transaction == transaction }
      let isOpen = votes[transaction] != nil || promise.map { $0.coordinator != id } ?? false
      guard !isOpen else { return }
      // A coordinator that knows nothing has not decided; a participant that has not said yes may.
      end(transaction, .aborted, &effects)
    }
    if let outcome = outcomes[transaction] {
      effects.send(.decision(transaction, outcome), to: node)
    }
  }

  mutating func wake(_ timer: Int, _ effects: inout Changes) {
    let transaction = timer / 2
    guard timer == Self.doubtTimer(transaction) else {
      return decide(transaction, .aborted, &effects)
    }
    guard let promise = promises.first(where: { $0.transaction == transaction }) else { return }
    if promise.coordinator == id {
      // It was down, and the votes are gone: nothing was decided.
      if votes[transaction] == nil { end(transaction, .aborted, &effects) }
      return
    }
    switch doubt {
    case .decidesAlone: return end(transaction, .aborted, &effects)
    case .asksOthers:
      for node in promise.participants.nodes where node != id && node != promise.coordinator {
        effects.send(.question(transaction), to: node)
      }
    case .waits: break
    }
    effects.send(.question(transaction), to: promise.coordinator)
    effects.setTimer(Self.doubtTimer(transaction), after: Self.patience)
  }

  mutating func receive(_ message: Message, from sender: Int, _ effects: inout Changes) {
    switch message {
    case .prepare(let transaction, let participants, let refusing):
      prepare(
        Promise(transaction: transaction, coordinator: sender, participants: participants),
        refusing: refusing, &effects)
    case .vote(let transaction, let isYes): count(isYes, of: sender, on: transaction, &effects)
    case .decision(let transaction, let outcome):
      let promise = promises.first { $0.transaction == transaction }
      if outcomes[transaction] == nil { end(transaction, outcome, &effects) }
      if promise?.coordinator == sender { effects.send(.acknowledged(transaction), to: sender) }
    case .acknowledged: break
    case .question(let transaction): answer(transaction, to: sender, &effects)
    }
  }

  static func words(for message: Message) -> String {
    switch message {
    case .prepare(let transaction, _, _): "can you commit T\(transaction)?"
    case .vote(let transaction, let isYes): "T\(transaction): \(isYes ? "yes" : "no")"
    case .decision(let transaction, .committed): "commit T\(transaction)"
    case .decision(let transaction, .aborted): "abort T\(transaction)"
    case .acknowledged(let transaction): "T\(transaction) is done"
    case .question(let transaction): "what became of T\(transaction)?"
    }
  }
}

/// What nodes have written and clients were told of each transaction, seen from outside: all of it
/// happens, or nothing.
struct CommitAgreement: Sendable {
  private(set) var holds = true
  private var outcomes: [Int: CommitNode.Outcome] = [:]

  init(_ world: World<CommitNode>) {
    for member in world.members {
      for case .decided(let transaction, let outcome) in member.disk.records {
        note(transaction, outcome)
      }
    }
    for reply in world.replies {
      note(reply.request, reply.answer == .done ? .committed : .aborted)
    }
  }

  private mutating func note(_ transaction: Int, _ outcome: CommitNode.Outcome) {
    if outcomes[transaction] ?? outcome != outcome { holds = false }
    outcomes[transaction] = outcome
  }
}
