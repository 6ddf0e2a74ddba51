import EngineAPI
import Simulation

/// Cross-shard transactions, using two-phase commit and the engines' prepared transactions.
extension ShardedCluster {
  private static let recordCountMax = 8
  /// How long a client waits for the shards to receive the commit decision.
  private static let decisionDeliveryTimeout = 100 * Ticks.millisecond

  private static let namePrefix = "loupe_"

  /// The global identifier of a transaction.
  static func name(of number: Int) -> String { "\(namePrefix)T\(number)" }

  package var nextTransactionName: String { Self.name(of: transactionCount + 1) }

  /// `T2` for such an identifier, and any other name as it is.
  package static func displayName(_ name: String) -> String {
    name.hasPrefix(namePrefix + "T") ? String(name.dropFirst(namePrefix.count)) : name
  }

  package var isLastTransactionAborted: Bool { outcome(of: transactionCount) == .aborted }

  private func outcome(of number: Int) -> CommitNode.Outcome? {
    directOutcomes[number]
      ?? commitNodes.nodes.compactMap { commitNodes[$0].outcomes[number] }.first
  }

  // MARK: - Two-phase commit

  /// Decides the transaction that the shards have prepared as ``nextTransactionName``.
  /// - Returns: notices for the client.
  /// - Throws: if the transaction was aborted or is in doubt.
  package func commitPrepared(on nodes: [Int], for client: String) throws(EngineError) -> [Notice] {
    transactionCount += 1
    let (number, coordinator) = (transactionCount, nodes[0])
    if let sender = clients[client], sender.current?.isLoad == true, trap == nil,
      network.links.lossShare == 0
    {
      try commitAtOnce(number, on: nodes, for: sender)
      return []
    }
    for node in nodes {
      shards[node].prepared.append(number)
      network.after(CommitNode.timeout, on: node) { [commitNodes] in
        commitNodes.step(node) { $0.abortIfUnprepared(number, &$1) }
      }
    }
    recordCommit(number, client, coordinator, nodes)
    decision = nil
    commitNodes.step(coordinator) { node, effects in
      node.begin(number, among: NodeSet(nodes), &effects)
    }
    return try waitForDecision(number, coordinator, nodes).map { Notice($0) }
  }

  private func recordCommit(
    _ number: Int, _ client: String, _ coordinator: Int, _ nodes: [Int]
  ) {
    if commits.count == Self.recordCountMax { commits.removeFirst() }
    commits.append(
      CommitRecord(
        number: number, client: client, coordinator: coordinator, start: network.now,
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
      nodes.filter { node in shards[node].prepared.contains(number) }
    }
    // A slow disk delays the decision's departure, and then each shard's commit.
    let departure: Tick = network.now + syncDelay(of: coordinator)
    drive(until: departure + Self.decisionDeliveryTimeout) { waiting().isEmpty }
    if let delay = nodes.map(syncDelay).max(), delay > 0 { drive(until: network.now + delay) }
    try throwCommitFailure()
    let names = waiting().map { "n\($0 + 1)" }
    if names.isEmpty { return [] }
    let verb = names.count == 1 ? "has" : "have"
    return [
      "\(names.joined(separator: " and ")) \(verb) not received the decision yet; see "
        + "\\view \(family.name).transactions"
    ]
  }

  func throwCommitFailure() throws(EngineError) {
    guard let failure = commitFailure.take() else { return }
    throw EngineError(
      failure.code, .device, "transaction outcome unknown: \(failure.message)",
      hint: "The shard has stopped. Free some space, and start it with \\start.")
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
    for number in shards[node].prepared {
      guard let outcome = protocolNode.outcomes[number] else { continue }
      assert(
        commitNodes.nodes.allSatisfy { commitNodes[$0].outcomes[number] ?? outcome == outcome },
        "all shards reach the same outcome")
      finish(number, at: node, with: outcome)
    }
    fireTrap(after: node)
  }

  func finish(_ number: Int, at node: Int, with outcome: CommitNode.Outcome) {
    guard let engine = engine(of: node) else { return }
    for commitIndex in commits.indices where commits[commitIndex].number == number {
      guard let index = commits[commitIndex].parts.firstIndex(where: { $0.node == node }) else {
        continue
      }
      commits[commitIndex].parts[index].ended = network.now
    }
    traceLongLockHold(of: number, at: node, with: outcome)
    do throws(EngineError) {
      // The whole process can be killed between two shards' commits.
      if outcome == .committed, !savedCommits.contains(number) { try saveState() }
      for part in [engine, nil] {
        try transactional?.endPrepared(
          Self.name(of: number), commits: outcome == .committed, in: part)
      }
      try flush(node)
      shards[node].prepared.removeAll { $0 == number }
    } catch {
      // The shard stops, as after a PANIC, and ends its part when it is started again.
      network.note("cannot finish T\(number): \(error)", at: node)
      commitFailure = error
      cluster.crash(node, because: error)
    }
  }

  /// The committed transactions that some shard has yet to apply.
  var unfinishedCommits: [Int] {
    Set(shards.flatMap(\.prepared)).filter { outcome(of: $0) == .committed }.sorted()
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

  /// Rolls back the prepared transactions for which a restarted shard had not voted.
  func recoverBranches(at node: Int) throws(EngineError) {
    let protocolNode = commitNodes[node]
    shards[node].prepared.removeAll { number in
      protocolNode.outcomes[number] == nil
        && !protocolNode.inDoubt.contains { $0.transaction == number }
    }
    try endUnknownBranches(
      at: node, committed: directOutcomes.filter { $0.value == .committed }.keys.sorted())
    applyOutcomes(of: node)
  }

  /// Ends the prepared transactions that the protocol does not know. Without a decision, it
  /// presumes an abort.
  func endUnknownBranches(at node: Int, committed: [Int]) throws(EngineError) {
    guard let transactional, let engine = engine(of: node) else { return }
    let known = shards[node].prepared.map(Self.name)
    for name in try transactional.preparedTransactions(in: engine)
    where name.hasPrefix(Self.namePrefix) && !known.contains(name) {
      try transactional.endPrepared(
        name, commits: committed.map(Self.name).contains(name), in: engine)
    }
  }
}
