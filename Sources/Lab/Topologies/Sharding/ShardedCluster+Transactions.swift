import EngineAPI
import Simulation

/// Cross-shard transactions, using two-phase commit and the engines' own locks.
extension ShardedCluster {
  private static let recordCountMax = 8
  /// How long a client waits for the shards to receive the commit decision.
  private static let decisionDeliveryTimeout = 100 * Ticks.millisecond

  // MARK: - Beginning a transaction

  /// Pins a statement's time and seed, so that it runs identically on every shard, even one that
  /// joins later.
  package func replayable(_ statement: ClientStatement) throws(EngineError)
    -> ShardClient.ReplayableStatement
  {
    ShardClient.ReplayableStatement(
      statement: statement, milliseconds: try running(at: try homeShard()).clock.nowMilliseconds,
      seed: nextSeed())
  }

  /// Opens a transaction. Each shard joins it lazily, on its first statement.
  /// - Parameter statement: the client's BEGIN; nil for an implicit transaction.
  package func begin(_ client: ShardClient, by statement: ClientStatement? = nil)
    throws(EngineError)
  {
    let beginning = statement ?? ClientStatement(Array(router.beginStatement.utf8))
    client.transaction = ShardClient.Transaction(opening: [try replayable(beginning)])
  }

  /// Enlists a shard in the client's open transaction, if it is not enlisted yet. All shards use
  /// the same start time.
  func begin(_ client: ShardClient, at node: Int, in session: any Session) throws(EngineError) {
    guard let transaction = client.transaction, transaction.statements[node] == nil,
      let first = transaction.opening.first
    else { return }
    let clock = try running(at: node).clock
    let now = clock.nowMilliseconds
    defer { clock.nowMilliseconds = now }
    let settings = client.settings.map {
      ShardClient.ReplayableStatement(
        statement: $0.statement, milliseconds: first.milliseconds, seed: first.seed)
    }
    client.transaction?.statements[node] = settings + transaction.opening
    for replayable in transaction.opening {
      clock.nowMilliseconds = replayable.milliseconds
      _ = try replayable.statement.run(in: session)
    }
  }

  // MARK: - Ending a transaction

  /// Commits a client's transaction on all participating shards.
  /// - Returns: notices for the client.
  /// - Throws: if the transaction was aborted or is in doubt.
  package func commit(_ client: ShardClient) throws(EngineError) -> [Notice] {
    guard let transaction = client.transaction else { return [] }
    client.transaction = nil
    let writers = transaction.writers.nodes
    var outcome = CommitNode.Outcome.aborted
    defer {
      for node in transaction.nodes where !transaction.writers.contains(node) {
        end(client, at: node, with: outcome)
      }
    }
    var remarks: [String] = []
    if writers.count > 1 {
      remarks = try commit(client, transaction, at: writers)
    } else {
      let responses = dispatch(writers, "COMMIT", for: client) { (node) throws(EngineError) in
        let session = try session(of: client, at: node)
        let outcome = try session.execute(router.statement(for: .committed))
        try flush(node)
        return noteWait(outcome, of: client, at: node)
      }
      _ = try awaitResults(of: responses, for: client)
    }
    outcome = .committed
    for setting in transaction.settings { client.record(setting) }
    if transaction.hasDDL { router.invalidateTables() }
    return remarks.map { Notice($0) }
  }

  /// Ends a client's transaction locally on one shard. A shard that is down has already lost it.
  private func end(_ client: ShardClient, at node: Int, with outcome: CommitNode.Outcome) {
    guard !cluster.isShutDown, let session = shards[node].running?.sessions[client.name] else {
      return
    }
    do throws(EngineError) {
      _ = try session.execute(router.statement(for: outcome))
      try flush(node)
    } catch {}
  }

  package func rollBack(_ client: ShardClient) {
    guard let transaction = client.transaction else { return }
    client.transaction = nil
    rollBack(client, at: transaction.nodes)
  }

  private func rollBack(_ client: ShardClient, at nodes: [Int]) {
    let nodes = nodes.filter { shards[$0].running != nil }
    _ = dispatch(nodes, "ROLLBACK", for: client) { (node) throws(EngineError) in
      shards[node].running?.sessions[client.name]?.cancelWait()
      shards[node].running?.waiting.remove(client.name)
      end(client, at: node, with: .aborted)
    }
  }

  // MARK: - Two-phase commit

  private func commit(
    _ client: ShardClient, _ transaction: ShardClient.Transaction, at nodes: [Int]
  ) throws(EngineError) -> [String] {
    let checks = dispatch(nodes, "pre-commit check", for: client) { (node) throws(EngineError) in
      try router.prepareCommit(in: try session(of: client, at: node))
      try flush(node)
    }
    do throws(EngineError) { _ = try results(checks) } catch {
      rollBack(client, at: nodes)
      throw error
    }
    transactionCount += 1
    let (number, coordinator) = (transactionCount, nodes[0])
    for node in nodes {
      let session = shards[node].running?.sessions.removeValue(forKey: client.name)
      // From now on, lock waits are attributed to the prepared transaction instead of the client.
      if let session { shards[node].running?.clients[session.name] = "T\(number)" }
      shards[node].branches.append(
        Shard.TransactionBranch(
          transaction: number, client: client.name, statements: transaction.statements[node] ?? [],
          session: session, hasDDL: transaction.hasDDL))
      network.after(CommitNode.timeout, on: node) { [commitNodes] in
        commitNodes.step(node) { $0.abortIfUnprepared(number, &$1) }
      }
    }
    recordCommit(number, client, coordinator, nodes)
    decision = nil
    commitNodes.step(coordinator) { node, effects in
      node.begin(number, among: NodeSet(nodes), &effects)
    }
    return try waitForDecision(number, coordinator, nodes)
  }

  private func recordCommit(
    _ number: Int, _ client: ShardClient, _ coordinator: Int, _ nodes: [Int]
  ) {
    if commits.count == Self.recordCountMax { commits.removeFirst() }
    commits.append(
      CommitRecord(
        number: number, client: client.name, coordinator: coordinator, start: network.now,
        parts: nodes.map { .init(node: $0) }))
  }

  /// Waits for the coordinator's decision, and then for the reachable shards to receive it.
  private func waitForDecision(_ number: Int, _ coordinator: Int, _ nodes: [Int])
    throws(EngineError)
    -> [String]
  {
    commitFailure = nil
    drive(until: network.now + Self.clientTimeout) {
      decision != nil || network.state(of: coordinator) == .stopped
    }
    switch decision {
    case .done?: break
    case nil: throw replication.errors.undecided(family.name, coordinator: coordinator)
    default:
      throw replication.errors.aborted(
        missing: nodes.filter {
          network.state(of: $0) != .running || !network.areLinked($0, coordinator)
        })
    }
    func waiting() -> [Int] {
      nodes.filter { node in shards[node].branches.contains { $0.transaction == number } }
    }
    drive(until: network.now + Self.decisionDeliveryTimeout) { waiting().isEmpty }
    if let failure = commitFailure.take() {
      throw EngineError(
        failure.code, .device, "transaction outcome unknown: \(failure.message)",
        hint: "The shard has stopped. Free some space, and start it with \\start.")
    }
    let names = waiting().map { "n\($0 + 1)" }
    if names.isEmpty { return [] }
    let verb = names.count == 1 ? "has" : "have"
    return [
      "\(names.joined(separator: " and ")) \(verb) not received the decision yet; see "
        + "\\view \(family.name).transactions"
    ]
  }

  // MARK: - Applying decisions

  /// Applies to a shard's engine the outcomes that its protocol node has decided or received.
  func applyOutcomes(of node: Int) {
    let protocolNode = commitNodes[node]
    for commitIndex in commits.indices {
      guard let part = commits[commitIndex].parts.firstIndex(where: { $0.node == node }) else {
        continue
      }
      let number = commits[commitIndex].number
      if commits[commitIndex].parts[part].promised == nil,
        protocolNode.inDoubt.contains(where: { $0.transaction == number })
          || protocolNode.outcomes[number] != nil
      {
        commits[commitIndex].parts[part].promised = network.now
      }
      if node == commits[commitIndex].coordinator, let outcome = protocolNode.outcomes[number] {
        commits[commitIndex].outcome = outcome
      }
    }
    for part in shards[node].branches {
      guard let outcome = protocolNode.outcomes[part.transaction] else { continue }
      assert(
        commitNodes.nodes.allSatisfy {
          commitNodes[$0].outcomes[part.transaction] ?? outcome == outcome
        },
        "all shards reach the same outcome")
      assert(
        part.session != nil || engine(of: node) == nil, "a prepared transaction keeps its locks")
      shards[node].branches.removeAll { $0.transaction == part.transaction }
      finish(part, at: node, with: outcome)
    }
    fireTrap(after: node)
  }

  private func finish(
    _ part: Shard.TransactionBranch, at node: Int, with outcome: CommitNode.Outcome
  ) {
    for commitIndex in commits.indices where commits[commitIndex].number == part.transaction {
      guard let index = commits[commitIndex].parts.firstIndex(where: { $0.node == node }) else {
        continue
      }
      commits[commitIndex].parts[index].ended = network.now
    }
    guard let session = part.session, let running = shards[node].running else { return }
    traceLongLockHold(of: part.transaction, at: node, with: outcome)
    do throws(EngineError) {
      if outcome == .committed {
        try commit(UnappliedCommit(node: node, statements: part.statements), in: session)
      } else {
        _ = try session.execute(router.statement(for: outcome))
        try flush(node)
      }
    } catch {
      network.note("cannot finish T\(part.transaction): \(error)", at: node)
      if outcome == .committed, error.category == .device {
        // The shard stops, as after a PANIC, and commits its part when it is started again.
        shards[node].branches.append(part)
        commitFailure = error
        return cluster.crash(node, because: error)
      }
    }
    running.release(session, to: part.client.flatMap { clients[$0]?.name })
    if outcome == .committed, part.hasDDL { router.invalidateTables() }
  }

  /// Adds a trace line if the transaction held its locks for a long time.
  private func traceLongLockHold(of number: Int, at node: Int, with outcome: CommitNode.Outcome) {
    guard let record = commits.first(where: { $0.number == number }),
      let promised = record.parts.first(where: { $0.node == node })?.promised,
      network.now - promised > Self.decisionDeliveryTimeout
    else { return }
    network.note(
      "\(outcome == .committed ? "commits" : "rolls back") T\(number) after holding its "
        + "locks for \(Ticks.text(network.now - promised))", at: node)
  }

  private func fireTrap(after node: Int) {
    guard let trap, let record = commits.last(where: { $0.coordinator == trap.node }) else {
      return
    }
    let isSprung =
      switch trap.phase {
      case .prepared: record.outcome == nil && record.parts.allSatisfy { $0.promised != nil }
      case .decided: record.outcome != nil && record.parts.contains { $0.ended == nil }
      }
    guard isSprung else { return }
    self.trap = nil
    try? cluster.apply(.stop(trap.node))
  }

  // MARK: - Recovery

  /// Restores a restarted shard's prepared transactions and their locks. Unprepared ones are
  /// dropped.
  func recoverBranches(at node: Int) throws(EngineError) {
    let protocolNode = commitNodes[node]
    var parts: [Shard.TransactionBranch] = []
    for var part in shards[node].branches {
      let number = part.transaction
      let isCommitted = protocolNode.outcomes[number] == .committed
      guard isCommitted || protocolNode.inDoubt.contains(where: { $0.transaction == number }) else {
        continue
      }
      part.session = try replayedSession(part.statements, as: "T\(number)", at: node)
      part.client = nil
      parts.append(part)
    }
    shards[node].branches = parts
    applyOutcomes(of: node)
  }

  /// Replays a client's statements in a new session, and leaves the transaction open.
  func replayedSession(
    _ statements: [ShardClient.ReplayableStatement], as name: String, at node: Int
  )
    throws(EngineError)
    -> any Session
  {
    let running = try running(at: node)
    let session = try running.engine.openSession(named: running.name(for: name))
    running.clients[session.name] = name
    let now = running.clock.nowMilliseconds
    defer { running.clock.nowMilliseconds = now }
    for replayable in statements {
      running.clock.nowMilliseconds = replayable.milliseconds
      router.seed(session, with: replayable.seed)
      do throws(EngineError) { _ = try replayable.statement.run(in: session) } catch {
        guard replayable.status == .failed else { throw error }
      }
    }
    return session
  }
}
