import EngineAPI
import Simulation

/// Shard crashes, restarts and lock waits.
extension ShardedCluster {
  package func start(_ node: Int) throws(EngineError) {
    didApply(.start(node))
    commitNodes.start(node, seed: environment.seed)
    guard shards[node].status == .serving else { return }
    try openEngine(of: node)
    try removeMovedRows(from: node)
  }

  /// Deletes rows that have moved to another shard, which reappear if a crash lost their deletion.
  func removeMovedRows(from node: Int) throws(EngineError) {
    guard map.epoch > 1 || movingTo != nil else { return }
    try router.removeForeignRows(at: node, of: self)
    try flush(node)
  }

  package func run(command words: [Substring]) throws(EngineError) -> Outcome? {
    func node(_ index: Int) throws(EngineError) -> Int { try cluster.node(named: words[index]).id }
    switch words.first {
    case "split":
      guard words.count == 2 || words.count == 4 && words[2] == "at" else {
        throw .cluster("usage: \\split NODE [at KEY]")
      }
      try beginSplit(of: try node(1), at: words.count == 4 ? String(words[3]) : nil)
    case "merge":
      guard words.count == 3 else {
        throw .cluster("usage: \\merge NODE NODE, which moves the second shard's rows to the first")
      }
      try beginMerge(of: try node(2), into: try node(1))
    case "stop" where words.count == 4 && words[2] == "when":
      guard let phase = CommitTrap.Phase(rawValue: String(words[3])) else {
        throw .cluster("usage: \\stop NODE when prepared | decided")
      }
      trap = CommitTrap(node: try node(1), phase: phase)
      changes += 1
      return .tag(
        "\(words[1]) will crash when the next transaction that it coordinates is \(phase)",
        notices: [])
    default: return nil
    }
    return .view(name: "splits", SplitsViewModel(self))
  }

  package var isSettled: Bool {
    !shards.contains { $0.status == .staging }
      && serving.allSatisfy { cluster.isRunning($0) && commitNodes[$0].inDoubt.isEmpty }
  }

  /// `\start` also cancels a crash that has not happened yet.
  package func didApply(_ fault: Fault) { if fault == .start(trap?.node ?? -1) { trap = nil } }

  package func stop(_ node: Int) {
    commitNodes.stop(node)
    guard let running = shards[node].running else { return }
    deliverEvents()
    shards[node].running = nil
    // Abort the split, because the copy may contain writes that the crash lost.
    if let split, split.involves(node) {
      abortSplit("n\(node + 1) went down")
    }
    for name in running.waiting.sorted() {
      cancelWaits(of: name)
      clients[name]?.blocked.take()?.fail(ReplicationErrors.lostWait())
    }
    for index in shards[node].branches.indices { shards[node].branches[index].session = nil }
    for client in clients.values.sorted(by: { $0.name < $1.name })
    where client.transaction?.statements[node] != nil {
      client.transaction?.statements[node] = nil
      client.transaction?.writers.remove(node)
      // The rollback cancels a wait on another shard, so that statement gets the error.
      if isWaiting(client) {
        cancelWaits(of: client.name)
        client.blocked.take()?.fail(ReplicationErrors.lostWait())
      }
      rollBack(client)
      client.hasLostTransaction = true
    }
    for client in clients.values where client.queue?.node == node {
      (client.queue, client.hasLostTransaction) = (nil, true)
    }
    _ = shards[node].disk.takeOperations()
  }

  /// Adds a shard by splitting the busiest one.
  package func join() throws(EngineError) {
    let source = serving.max { (load.count(of: $0), $1) < (load.count(of: $1), $0) } ?? 0
    try beginSplit(of: source, at: nil)
  }

  /// Removes a shard by merging it into its neighbor.
  package func leave(_ node: Int) throws(EngineError) {
    guard let neighbor = map.neighbor(of: node) ?? serving.last(where: { $0 < node }) else {
      throw .cluster("n\(node + 1) is the only shard")
    }
    try beginMerge(of: node, into: neighbor)
  }

  // MARK: - Events

  /// When a lock passes to another client, the waits for it can close a new cycle.
  package func collectEvents() {
    deliverEvents()
    for (name, wait) in waits.sorted(by: { $0.key < $1.key }) {
      guard let running = shards[wait.node].running, let session = running.sessions[name],
        let holder = router.lockHolder(for: session).flatMap({ running.clients[$0] })
      else { continue }
      waits[name]?.holder = holder
    }
    for name in waits.keys.sorted() {
      guard let client = clients[name], let error = router.breakDeadlock(of: client, on: self)
      else { continue }
      client.blocked.take()?.fail(error)
      return collectEvents()
    }
  }

  /// Collects the engines' pending events and maps their session names to client names.
  private func deliverEvents() {
    for node in shards.indices {
      guard let running = shards[node].running, !running.engine.events.isEmpty else { continue }
      for event in running.engine.events.take() {
        guard let client = running.clients[event.session] else { continue }
        switch event {
        case .finished(let wait):
          // If a client waits on several shards, the first result wins and the other waits are
          // canceled.
          guard running.waiting.remove(client) != nil else { continue }
          let hasFailed = if case .failure = wait.result { true } else { false }
          clients[client]?.transaction?.endWait(at: node, hasFailed: hasFailed)
          cancelWaits(of: client)
          clients[client]?.blocked.take()?.finish(wait.result)
        case .pushed(let push, _): cluster.events.append(push, to: client)
        case .dropped: break
        }
      }
    }
  }

  /// Detects a distributed deadlock: a cycle of waits across shards, which no single shard can see.
  /// - Returns: the waits in the cycle, starting at `client`; nil if there is no cycle.
  package func deadlock(of client: String) -> [String]? {
    var (steps, next) = ([String](), client)
    while let wait = waits[next], steps.count <= waits.count {
      steps.append("\(next) waits for \(wait.holder) on n\(wait.node + 1)")
      next = wait.holder
      if next == client { return steps }
    }
    return nil
  }

  package func isWaiting(_ client: ShardClient) -> Bool {
    shards.contains { $0.running?.waiting.contains(client.name) == true }
  }

  /// Cancels a client's waits on all shards, which fails its transaction.
  package func cancelWaits(of client: String) {
    waits[client] = nil
    for (node, shard) in shards.enumerated()
    where shard.running?.waiting.remove(client) != nil {
      shard.running?.sessions[client]?.cancelWait()
      clients[client]?.transaction?.endWait(at: node, hasFailed: true)
    }
  }
}
