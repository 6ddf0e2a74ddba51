import EngineAPI
import Simulation

/// The write path. A coordinator sends an update to every replica that is up, whatever the
/// consistency level. The level only determines how many acknowledgments the client waits for.
///
///     write ─► start ─┬─ replica is up ──► send ─► acknowledge ─► level met: succeed
///                     ├─ replica is down ► sendToFallback (sloppy quorum), or storeHint
///                     └─ after 2 s ──────► expire: hints for silent replicas; fail if still open
///
/// **Source:** Cassandra 4.0, `StorageProxy.sendToHintedReplicas`; the Dynamo paper, section 4.6.
extension RingCluster {
  /// How long a sloppy quorum waits for a node before it tries the next one on the ring.
  private static let fallbackDelay = 30 * Ticks.millisecond

  /// The state of one update that is being sent to its replicas.
  final class Write {
    let update: PartitionData
    let operation: RingOperation
    let run: StatementRun
    let sender: Int
    var done: Completion<Void>?
    /// Set if the update is the result of a Paxos round.
    var ballot: Ballot?
    /// Whether the sender has already stored the update.
    var isAppliedAtSender = false

    init(_ update: PartitionData, _ operation: RingOperation, _ run: StatementRun, sender: Int) {
      (self.update, self.operation, self.run, self.sender) = (update, operation, run, sender)
    }
  }

  /// Writes updates to their replicas. If any of them is unavailable, none is sent.
  /// - Parameter isLogged: all updates must eventually apply, even if the coordinator crashes.
  package func write(
    _ updates: [PartitionData], at level: ConsistencyLevel, isLogged: Bool = false,
    _ run: StatementRun, done: @escaping Completion<Void>
  ) {
    var plans: [ReplicaPlan] = []
    do throws(EngineError) {
      for update in updates {
        plans.append(
          try availablePlan(for: update, at: level, from: run.coordinator, isWrite: true))
      }
    } catch { return done(.failure(error)) }
    guard isLogged, updates.count > 1 else { return send(updates, plans, run, done: done) }
    logBatch(updates, plans, run, done: done)
  }

  /// Starts one write for each update, and completes when all succeed or one fails.
  func send(
    _ updates: [PartitionData], _ plans: [ReplicaPlan], _ run: StatementRun,
    done: @escaping Completion<Void>
  ) {
    guard !updates.isEmpty else { return done(.success(())) }
    let completion = updates.count == 1 ? done : Self.gathering(updates.count, done)
    for (update, plan) in zip(updates, plans) {
      start(makeWrite(update, plan, run, from: run.coordinator), done: completion)
    }
  }

  /// A completion that succeeds after `count` successes, and fails with the first failure.
  package static func gathering(_ count: Int, _ done: @escaping Completion<Void>) -> Completion<
    Void
  > {
    var remainingCount = count
    return { result in
      guard remainingCount > 0 else { return }
      if case .failure = result { remainingCount = 0 } else { remainingCount -= 1 }
      if remainingCount == 0 { done(result) }
    }
  }

  /// Has one replica turn a request into an update by reading its own data, and then replicate it.
  /// This is how a counter is incremented. It is not idempotent, so nothing retries it.
  /// - Parameter resolve: runs on the leader.
  package func write(
    _ request: PartitionData, at level: ConsistencyLevel, _ run: StatementRun,
    resolve: @escaping (RingMember) throws(EngineError) -> PartitionData,
    done: @escaping Completion<Void>
  ) {
    let plan: ReplicaPlan
    do throws(EngineError) {
      plan = try availablePlan(for: request, at: level, from: run.coordinator, isWrite: true)
    } catch { return done(.failure(error)) }
    guard
      let leader = byProximity(plan.replicas.filter(plan.live.contains), to: run.coordinator).first
    else { return done(.failure(unavailable(plan, from: run.coordinator))) }
    let once = Self.gathering(1, done)
    var isHandled = false
    network.send("COUNTER_MUTATION_REQ", from: run.coordinator, to: leader) { [self] in
      guard !isHandled else { return }
      isHandled = true
      let update = attempt(on: leader, run) { (process) throws(EngineError) in
        let update = try resolve(members[leader])
        try store(update, on: leader, process, run)
        return update
      }
      guard let update else { return }
      let write = makeWrite(update, plan, run, from: leader)
      write.isAppliedAtSender = true
      start(write) { [self] result in
        network.send("COUNTER_MUTATION_RSP", from: leader, to: run.coordinator) { once(result) }
      }
    }
    network.after(Self.readTimeout, on: run.coordinator) { [self] in
      let required = plan.requirement.count
      let timeout = errors.tooFewResponses(
        isRead: false, 0, of: required, silent: members[leader].name)
      once(.failure(run.replicaFailure ?? timeout))
    }
  }

  func makeWrite(_ update: PartitionData, _ plan: ReplicaPlan, _ run: StatementRun, from node: Int)
    -> Write
  {
    Write(update, run.begin(.write, update, plan, at: network.now), run, sender: node)
  }

  /// Sends an update to its replicas and pending replicas, and starts its timeout.
  func start(_ write: Write, done: @escaping Completion<Void>) {
    let plan = write.operation.plan
    write.done = done
    lastWriteStart = network.now
    follow(write)
    for node in plan.pending.isEmpty ? plan.replicas : plan.replicas + plan.pending {
      if write.isAppliedAtSender, node == write.sender {
        write.operation.contacted.insert(node)
        acknowledge(write, from: node)
      } else if plan.live.contains(node) {
        send(write, to: node)
      } else if !sendToFallback(write, insteadOf: node) {
        storeHint(of: write, for: node)
      }
    }
    network.after(Self.writeTimeout, on: write.sender) { [self] in expire(write) }
  }

  private func send(_ write: Write, to node: Int) {
    write.operation.contacted.insert(node)
    let verbs =
      write.ballot == nil
      ? ("MUTATION_REQ", "MUTATION_RSP") : ("PAXOS_COMMIT_REQ", "PAXOS_COMMIT_RSP")
    cluster.request(verbs, from: write.sender, to: node) { [self] in
      attempt(on: node, write.run) { (process) throws(EngineError) in
        try store(write.update, on: node, process, write.run)
        if let ballot = write.ballot {
          try learn(Proposal(ballot: ballot, update: write.update), on: members[node])
        }
      }
    } receive: { [self] in
      acknowledge(write, from: node)
    }
    if write.operation.plan.level.isSloppy { scheduleFallback(node, onBehalfOf: node, write) }
  }

  /// Applies an update on a replica, and passes on the updates of derived tables.
  func store(
    _ update: PartitionData, on node: Int, _ process: RingMember.Process, _ run: StatementRun?,
    by route: FollowedWrite.Route = .coordinator
  )
    throws(EngineError)
  {
    guard let table = database.table(update.table) else { return }
    let derived = try process.replica.apply(update, isBulkLoad: false)
    noteArrival(of: update, on: node, by: route)
    network.detail("Stored the update of " + table.qualifiedName, at: node)
    guard !derived.isEmpty else { return }
    let base = plan(table, token: update.token, at: .any, from: node, isWrite: true)
    // A pending replica may lack the rest of the row, and would then delete a live view row.
    guard !base.pending.contains(node) else { return }
    for update in derived { forward(update, from: node, among: base.replicas) }
  }

  /// Counts an acknowledgment. Late ones are recorded too, so that their replicas get no hint.
  private func acknowledge(_ write: Write, from node: Int) {
    write.operation.recordResponse(from: node)
    if write.operation.plan.requirement.isMet(by: write.operation.responded) { succeed(write) }
  }

  private func succeed(_ write: Write) {
    assert(
      write.operation.plan.level == .any
        || write.operation.plan.requirement.isMet(by: write.operation.responded),
      "a write succeeds only after enough replicas have acknowledged it")
    guard write.operation.close(at: network.now, isSuccessful: true) else { return }
    write.done?(.success(()))
    write.done = nil
  }

  /// Runs at the timeout, even after a success: stores hints for the replicas that have not
  /// responded, and fails the write if it is still open.
  private func expire(_ write: Write) {
    let operation = write.operation
    for node in operation.plan.replicas + operation.plan.pending
    where !operation.responded.contains(node) && !operation.hinted.contains(node) {
      // `start` has already tried to store a hint for a down replica, unless it asked a fallback.
      guard operation.contacted.contains(node) || !operation.plan.fallbacks.isEmpty else {
        continue
      }
      storeHint(of: write, for: node)
    }
    guard operation.close(at: network.now, isSuccessful: false) else { return }
    write.done?(.failure(timeout(operation, write.run, isRead: false)))
    write.done = nil
  }

  private func storeHint(of write: Write, for node: Int) {
    guard storeHint(write.update, for: node, on: write.sender, write.run) else { return }
    write.operation.hinted.insert(node)
    if write.operation.plan.level == .any { succeed(write) }
  }

  /// For an operation that needs every node, such as truncating a table.
  package func checkAllNodesRespond(_ run: StatementRun) throws(EngineError) {
    let nodes = present.map(\.id)
    let down = nodes.filter { !gossip.liveNodes[run.coordinator].contains($0) }
    guard down.isEmpty else {
      let cause = "\(members[run.coordinator].name) has marked \(names(down)) down."
      throw unavailable("ALL", upCount: nodes.count - down.count, of: nodes.count, cause)
    }
    try run.waiter.wait { (done: @escaping Completion<Void>) in
      let once = Self.gathering(1, done)
      var responded = NodeSet()
      for node in nodes {
        network.request(("ECHO_REQ", "ECHO_RSP"), from: run.coordinator, to: node) {
          true
        } receive: { (_: Bool) in
          responded.insert(node)
          if responded.count == nodes.count { once(.success(())) }
        }
      }
      network.after(Self.readTimeout, on: run.coordinator) { [self] in
        let silent = names(nodes.filter { !responded.contains($0) })
        once(
          .failure(
            errors.tooFewResponses(isRead: true, responded.count, of: nodes.count, silent: silent)))
      }
    }
  }

  // MARK: - Sloppy quorums

  /// Asks a fallback node if neither `node` nor the replica that it represents responds in time.
  private func scheduleFallback(_ node: Int, onBehalfOf replica: Int, _ write: Write) {
    let delay = Self.fallbackDelay + roundTripDelay(from: write.sender, to: [node])
    network.after(delay, on: write.sender) { [self] in
      let responded = write.operation.responded
      guard !responded.contains(node), !responded.contains(replica) else { return }
      _ = sendToFallback(write, insteadOf: replica)
    }
  }

  /// Asks the next node on the ring to hold the update as a hint, and counts its response.
  /// - Returns: false if no node is left to ask.
  private func sendToFallback(_ write: Write, insteadOf replica: Int) -> Bool {
    let (operation, plan) = (write.operation, write.operation.plan)
    guard
      let node = plan.fallbacks.first(where: {
        plan.live.contains($0) && !operation.contacted.contains($0)
      })
    else { return false }
    operation.contacted.insert(node)
    network.request(("HINTED_WRITE_REQ", "HINTED_WRITE_RSP"), from: write.sender, to: node) {
      [self] in
      storeHint(write.update, for: replica, on: node, write.run) ? true : nil
    } receive: { [self] (_: Bool) in
      operation.hinted.insert(replica)
      acknowledge(write, from: node)
    }
    scheduleFallback(node, onBehalfOf: replica, write)
    return true
  }
}
