import EngineAPI
import Simulation

/// Statements that wait on shards. The router's code is suspended until their parts have ended.
extension ShardedCluster {
  /// Registers the wait of a part that has blocked on a shard.
  package func noteWait(_ outcome: Outcome, of client: ShardClient, at node: Int) -> Outcome {
    guard case .blocked(let other) = outcome, let running = shards[node].running else {
      return outcome
    }
    if !isWaiting(client) { (client.shardResults, waits[client.name]) = ([:], nil) }
    running.waiting.insert(client.name)
    let holder = other.flatMap { running.clients[$0] }
    if let holder { waits[client.name, default: []].append(Wait(holder: holder, node: node)) }
    return .blocked(waitsFor: holder)
  }

  /// Returns an outcome as it is or, if it is blocked, waits for the first result of a shard.
  package func awaitResult(of outcome: Outcome, for client: ShardClient) throws(EngineError)
    -> Outcome
  {
    guard case .blocked(let holder) = outcome else { return outcome }
    guard let first = try suspend(client, for: holder).min(by: { $0.key < $1.key }) else {
      throw ReplicationErrors.lostWait()
    }
    return first.value
  }

  /// Like ``results(_:)``, but waits for the parts that are blocked. All parts have started by now,
  /// so their snapshots are from the same point between two statements.
  package func awaitResults(of responses: ShardResults<Outcome>, for client: ShardClient)
    throws(EngineError) -> [Outcome]
  {
    let outcomes: [Outcome]
    do throws(EngineError) { outcomes = try results(responses) } catch {
      cancelWaits(of: client.name)
      throw error
    }
    for case .blocked(let holder) in outcomes {
      let ended = try suspend(client, for: holder)
      return zip(responses, outcomes).map { ended[$0.node] ?? $1 }
    }
    return outcomes
  }

  private func suspend(_ client: ShardClient, for holder: String?) throws(EngineError)
    -> [Int: Outcome]
  {
    if let error = router.breakDeadlock(of: client, on: self) { throw error }
    guard let pending = client.current, let waiter = pending.waiter else { throw .abandoned }
    (pending.timeout, pending.waitsFor, client.blocked) = (0, holder, pending)
    pending.onCancel = { [unowned self] in cancelWaits(of: client.name) }
    executingCount -= 1
    continueSplit()
    defer {
      executingCount += 1
      if client.blocked == nil || client.blocked === pending {
        (client.current, client.blocked, client.resume) = (pending, nil, nil)
        client.shardResults = [:]
      }
    }
    try waiter.wait { client.resume = $0 }
    var outcomes: [Int: Outcome] = [:]
    for (node, result) in client.shardResults.sorted(by: { $0.key < $1.key }) {
      try flush(node)
      outcomes[node] = try result.get()
    }
    return outcomes
  }

  // MARK: - Events

  /// Continues the statements whose waits have ended. When a lock passes to another client, the
  /// waits for it can close a new cycle.
  package func collectEvents() {
    deliverEvents()
    // The router runs one statement at a time.
    while !isExecuting, !unblocked.isEmpty {
      let client = unblocked.removeFirst()
      if !isWaiting(client) { client.resume.take()?(.success(())) }
      deliverEvents()
    }
    for name in waits.keys.sorted() {
      waits[name] = shards.indices.compactMap { node in
        guard let running = shards[node].running, running.waiting.contains(name),
          let session = running.sessions[name],
          let holder = router.lockHolder(for: session).flatMap({ running.clients[$0] })
        else { return nil }
        return Wait(holder: holder, node: node)
      }
    }
    for name in waits.keys.sorted() {
      guard let client = clients[name], let error = router.breakDeadlock(of: client, on: self)
      else { continue }
      client.blocked.take()?.fail(error)
      return collectEvents()
    }
  }

  /// Collects the engines' pending events and maps their session names to client names.
  func deliverEvents() {
    for node in shards.indices {
      guard let running = shards[node].running, !running.engine.events.isEmpty else { continue }
      for event in running.engine.events.take() {
        guard let client = running.clients[event.session] else { continue }
        switch event {
        case .finished(let wait):
          guard running.waiting.remove(client) != nil, let client = clients[client] else {
            continue
          }
          let hasFailed = if case .failure = wait.result { true } else { false }
          client.transaction?.endWait(at: node, hasFailed: hasFailed)
          client.shardResults[node] = wait.result
          waits[client.name]?.removeAll { $0.node == node }
          // A transaction needs its locks on all shards. A wait for data ends with the first
          // result.
          if router.hasTransactions, !hasFailed, isWaiting(client) { continue }
          cancelWaits(of: client.name)
          unblocked.append(client)
        case .pushed(let push, _): cluster.events.append(push, to: client)
        case .dropped: break
        }
      }
    }
  }

  /// Detects a distributed deadlock: a cycle of waits across shards, which no single shard can see.
  /// - Returns: the waits in the cycle, starting at `client`; nil if there is no cycle.
  package func deadlock(of client: String) -> [String]? {
    var (paths, seen) = ([(end: client, steps: [String]())], Set<String>())
    while let path = paths.popLast() {
      for wait in waits[path.end] ?? [] where seen.insert(wait.holder).inserted {
        let steps = path.steps + ["\(path.end) waits for \(wait.holder) on n\(wait.node + 1)"]
        if wait.holder == client { return steps }
        paths.append((wait.holder, steps))
      }
    }
    return nil
  }

  /// Ends the waits for a client's locks with an error, before the shards can continue them.
  package func failWaiters(of holder: ShardClient, with error: EngineError) {
    for name in waits.keys.sorted() {
      guard let wait = waits[name]?.first(where: { $0.holder == holder.name }),
        let client = clients[name]
      else { continue }
      cancelWaits(of: name)
      client.shardResults = [wait.node: .failure(error)]
      unblocked.append(client)
    }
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
