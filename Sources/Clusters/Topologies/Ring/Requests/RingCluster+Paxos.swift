import EngineAPI
import Simulation

/// A linearizable operation on one partition.
package struct PaxosRequest {
  /// Reads the partition and decides what to write, with the given timestamp. No cells means that
  /// nothing is written. It can be called once for each attempt.
  package typealias Decide = (_ timestamp: Int64, @escaping Completion<[ReplicaCell]>) -> Void

  let partition: PartitionData
  /// Only the replicas in the coordinator's data center take part.
  let isLocal: Bool
  /// The level of the commit; nil for a read.
  let commitLevel: ConsistencyLevel?
  let decide: Decide

  package init(
    _ partition: PartitionData, isLocal: Bool, commitLevel: ConsistencyLevel?,
    decide: @escaping Decide
  ) {
    (self.partition, self.isLocal) = (partition, isLocal)
    (self.commitLevel, self.decide) = (commitLevel, decide)
  }
}

/// Lightweight transactions: prepare, read, propose and commit, among the replicas of a partition.
///
/// **Source:** Cassandra 4.0, `StorageProxy.doPaxos` and `beginAndRepairPaxos`. A round that writes
/// nothing still proposes an empty update, so that it rules out an unfinished one
/// (CASSANDRA-12126).
extension RingCluster {
  /// Cassandra's `cas_contention_timeout_in_ms`, and its longest pause before another attempt.
  private static let contentionTimeout = Ticks.second
  private static let backoffMax = 100 * Ticks.millisecond
  private static let stateLifetimeMillisecondsMin: Int64 = 3 * 3600 * 1000

  static let chosenNote = "Paxos has already chosen the value, so a read at SERIAL will commit it."

  private final class Round {
    let request: PaxosRequest
    let run: StatementRun
    let done: Completion<Void>
    var highest = Ballot()

    init(_ request: PaxosRequest, _ run: StatementRun, _ done: @escaping Completion<Void>) {
      (self.request, self.run, self.done) = (request, run, done)
    }
  }

  private enum Vote {
    case chosen, refused
    /// Some replicas accepted the proposal, so a later round may still complete it.
    case undecided
  }

  package func runPaxos(
    _ request: PaxosRequest, _ run: StatementRun, done: @escaping Completion<Void>
  ) {
    prepare(Round(request, run, Self.gathering(1, done)))
  }

  private func prepare(_ round: Round) {
    let (partition, coordinator) = (round.request.partition, round.run.coordinator)
    guard let table = database.table(partition.table) else { return round.done(.success(())) }
    let level = round.request.isLocal ? ConsistencyLevel.localQuorum : .quorum
    let plan = plan(table, token: partition.token, at: level, from: coordinator, isWrite: true)
    guard plan.isAvailable else {
      let name = round.request.isLocal ? "LOCAL_SERIAL" : "SERIAL"
      return round.done(.failure(unavailable(plan, from: coordinator, levelName: name)))
    }
    let timestamp = max(members[coordinator].time.nextTimestamp(), round.highest.timestamp + 1)
    members[coordinator].time.last = timestamp
    let ballot = Ballot(timestamp: timestamp, node: coordinator)
    var states: [Int: PaxosState] = [:]
    broadcast(.prepare, plan, round) { (state: inout PaxosState) in
      state.promised = max(state.promised, ballot)
    } receive: { [self] operation, node, state in
      states[node] = state
      round.highest = max(round.highest, state.promised)
      guard state.promised == ballot else {
        _ = operation.close(at: network.now, isSuccessful: false)
        return retry(round, "was preempted by a higher ballot")
      }
      guard plan.requirement.isMet(by: operation.responded) else { return }
      _ = operation.close(at: network.now, isSuccessful: true)
      proceed(round, ballot, plan, states)
    }
  }

  /// Completes any proposal that earlier rounds left unfinished, or else runs this round.
  private func proceed(
    _ round: Round, _ ballot: Ballot, _ plan: ReplicaPlan, _ states: [Int: PaxosState]
  ) {
    let committed = states.values.compactMap(\.committed).max { $0.ballot < $1.ballot }
    let accepted = states.values.compactMap(\.accepted).max { $0.ballot < $1.ballot }
    let again: Completion<Void> = { [self] result in
      if case .failure = result { round.done(result) } else { retry(round, nil) }
    }
    if let accepted, accepted.ballot > committed?.ballot ?? Ballot(), !accepted.update.cells.isEmpty
    {
      network.detail("Finishing an incomplete Paxos round", at: round.run.coordinator)
      let proposal = Proposal(ballot: ballot, update: accepted.update)
      return propose(proposal, plan, round) { [self] vote in
        guard vote == .chosen else { return retry(round, "was preempted by a higher ballot") }
        commit(proposal, plan, round, done: again)
      }
    }
    if let committed, states.values.contains(where: { $0.committed?.ballot != committed.ballot }) {
      network.detail("Repairing replicas that missed the last commit", at: round.run.coordinator)
      return commit(committed, plan, round) { [self] result in
        if case .failure = result { round.done(result) } else { decide(round, ballot, plan) }
      }
    }
    decide(round, ballot, plan)
  }

  private func decide(_ round: Round, _ ballot: Ballot, _ plan: ReplicaPlan) {
    round.request.decide(ballot.timestamp) { [self] result in
      var update = round.request.partition
      do throws(EngineError) { update.cells = try result.get() } catch {
        return round.done(.failure(error))
      }
      let proposal = Proposal(ballot: ballot, update: update)
      propose(proposal, plan, round) { [self] vote in
        switch (vote, round.request.commitLevel) {
        case (.chosen, let level?) where !proposal.update.cells.isEmpty:
          let commitPlan = self.plan(
            plan.table, token: proposal.update.token, at: level, from: round.run.coordinator,
            isWrite: true)
          guard commitPlan.isAvailable else {
            // `StorageProxy.commitPaxos` counts the live replicas only now.
            var error = unavailable(commitPlan, from: round.run.coordinator)
            error.hint = error.hint?.replacing(Self.notSentNote, with: Self.chosenNote)
            return round.done(.failure(error))
          }
          commit(proposal, commitPlan, round, done: round.done)
        case (.chosen, _): round.done(.success(()))
        case (.undecided, _) where !proposal.update.cells.isEmpty:
          round.done(.failure(errors.contended(isRead: false, required: plan.requirement.count)))
        default: retry(round, "was preempted by a higher ballot")
        }
      }
    }
  }

  private func propose(
    _ proposal: Proposal, _ plan: ReplicaPlan, _ round: Round, then: @escaping (Vote) -> Void
  ) {
    var accepting = NodeSet()
    lastWriteStart = network.now
    if !proposal.update.cells.isEmpty { changes += 1 }
    broadcast(.propose, plan, round) { (state: inout PaxosState) in
      guard proposal.ballot >= state.promised else { return }
      (state.promised, state.accepted) = (proposal.ballot, proposal)
    } receive: { [self] operation, node, state in
      if state.promised == proposal.ballot { accepting.insert(node) }
      round.highest = max(round.highest, state.promised)
      let isChosen = plan.requirement.isMet(by: accepting)
      guard isChosen || operation.responded == operation.contacted else { return }
      _ = operation.close(at: network.now, isSuccessful: isChosen)
      then(isChosen ? .chosen : accepting.isEmpty ? .refused : .undecided)
    }
  }

  private func commit(
    _ proposal: Proposal, _ plan: ReplicaPlan, _ round: Round, done: @escaping Completion<Void>
  ) {
    let write = makeWrite(proposal.update, plan, round.run, from: round.run.coordinator)
    write.ballot = proposal.ballot
    start(write, done: done)
  }

  /// Records a commit on a replica that has applied it.
  func learn(_ proposal: Proposal, on member: RingMember) throws(EngineError) {
    _ = try changeState(of: proposal.update, on: member) { state in
      if proposal.ballot > state.committed?.ballot ?? Ballot() { state.committed = proposal }
      if state.accepted?.ballot ?? Ballot() <= proposal.ballot { state.accepted = nil }
      state.promised = max(state.promised, proposal.ballot)
    }
  }

  /// - Parameter reason: the reason for backing off first; nil to retry immediately.
  private func retry(_ round: Round, _ reason: String?) {
    let coordinator = round.run.coordinator
    guard network.now - round.run.start < Self.contentionTimeout else {
      return round.done(
        .failure(errors.contended(isRead: round.request.commitLevel == nil, required: 1)))
    }
    guard let reason else { return prepare(round) }
    network.detail("The Paxos round \(reason)", at: coordinator)
    network.after(network.random.below(Self.backoffMax), on: coordinator) { [self] in prepare(round)
    }
  }

  /// Changes the Paxos state of every live participant, and reports each one's first response.
  private func broadcast(
    _ kind: RingOperation.Kind, _ plan: ReplicaPlan, _ round: Round,
    change: @escaping (inout PaxosState) -> Void,
    receive: @escaping (RingOperation, Int, PaxosState) -> Void
  ) {
    let (partition, run) = (round.request.partition, round.run)
    let operation = run.begin(kind, partition, plan, at: network.now)
    let verbs =
      kind == .prepare
      ? ("PAXOS_PREPARE_REQ", "PAXOS_PREPARE_RSP") : ("PAXOS_PROPOSE_REQ", "PAXOS_PROPOSE_RSP")
    operation.contacted = plan.requirement.groups[0].nodes.intersection(plan.live)
    for node in operation.contacted.nodes {
      // A duplicate must get the same response, or an accepted proposal could look refused.
      var response: PaxosState?
      cluster.request(verbs, from: run.coordinator, to: node) { [self] in
        response =
          response
          ?? attempt(on: node, run) { (_) throws(EngineError) in
            try changeState(of: partition, on: members[node], change)
          }
        return response
      } receive: { (state: PaxosState) in
        guard !operation.responded.contains(node) else { return }
        operation.recordResponse(from: node)
        if operation.isOpen { receive(operation, node, state) }
      }
    }
    network.after(Self.writeTimeout, on: run.coordinator) { [self] in
      guard operation.close(at: network.now, isSuccessful: false) else { return }
      round.done(.failure(timeout(operation, run, isRead: round.request.commitLevel == nil)))
    }
  }

  private func changeState(
    of partition: PartitionData, on member: RingMember, _ change: (inout PaxosState) -> Void
  ) throws(EngineError) -> PaxosState {
    // As in Cassandra, the state expires, so that an old commit cannot undo a purged deletion.
    let grace = min(database.table(partition.table)?.graceMilliseconds ?? 0, 1 << 50)
    var state = PaxosState()
    try member.record { (store) throws(EngineError) in
      state = try store.paxosState(of: partition)
      change(&state)
      try store.save(
        state, of: partition, forMilliseconds: max(grace, Self.stateLifetimeMillisecondsMin))
    }
    return state
  }
}
