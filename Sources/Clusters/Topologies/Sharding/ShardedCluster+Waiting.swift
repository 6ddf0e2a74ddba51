import EngineAPI
import Simulation

/// Statements that wait on shards or in the router, whose code is suspended meanwhile.
extension ShardedCluster {
  /// Registers the wait of a part that has blocked on a shard.
  func noteWait(_ outcome: Outcome, of client: ShardClient, at node: Int) -> Outcome {
    guard case .blocked(let other) = outcome, let running = shards[node].running else {
      return outcome
    }
    running.waiting.insert(client.name)
    return .blocked(waitsFor: other)
  }

  /// Returns an outcome as it is or, if it is blocked, waits for the first result of a shard.
  func awaitResult(of outcome: Outcome, for client: ShardClient) throws(EngineError) -> Outcome {
    guard case .blocked(let holder) = outcome else { return outcome }
    try suspend(client, for: holder)
    guard let (node, result) = client.shardResult.take() else { throw ReplicationErrors.lostWait() }
    try flush(node)
    return try result.get()
  }

  /// Returns when a shard, or a ``TransactionalRouter``, has ended the client's wait.
  package func suspend(_ client: ShardClient, for holder: String?) throws(EngineError) {
    guard let pending = client.current, let waiter = pending.waiter else { throw .abandoned }
    (pending.timeout, pending.waitsFor, client.blocked) = (0, holder, pending)
    pending.onCancel = { [unowned self] in cancelWaits(of: client.name) }
    executingCount -= 1
    continueSplit()
    defer {
      executingCount += 1
      if client.blocked == nil || client.blocked === pending {
        (client.current, client.blocked, client.resume) = (pending, nil, nil)
      }
    }
    try waiter.wait { client.resume = $0 }
  }

  // MARK: - Events

  /// Continues the statements whose waits have ended.
  package func collectEvents() {
    deliverEvents()
    while !isExecuting, !arrivals.isEmpty { arrivals.removeFirst()() }
    // The router runs one statement at a time.
    while !isExecuting {
      if unblocked.isEmpty {
        let ready = transactional?.unblockedClients().compactMap { clients[$0] }
        guard let next = ready?.first(where: { $0.resume != nil }) else { return }
        unblocked = [next]
      }
      let client = unblocked.removeFirst()
      if !isWaiting(client) { client.resume.take()?(.success(())) }
      deliverEvents()
    }
  }

  /// Collects the events of the shards' engines.
  func deliverEvents() {
    for node in shards.indices {
      guard let running = shards[node].running, !running.engine.events.isEmpty else { continue }
      for event in running.engine.events.take() where running.sessions[event.session] != nil {
        switch event {
        case .finished(let wait):
          guard running.waiting.remove(wait.session) != nil, let client = clients[wait.session]
          else { continue }
          client.shardResult = (node, wait.result)
          cancelWaits(of: client.name)
          unblocked.append(client)
        case .pushed(let push, let session): cluster.events.append(push, to: session)
        }
      }
    }
  }

  /// Whether a client's own session on some shard is blocked.
  func isWaiting(_ client: ShardClient) -> Bool {
    shards.contains { $0.running?.waiting.contains(client.name) == true }
  }

  /// Cancels a client's waits on all shards.
  package func cancelWaits(of client: String) {
    for shard in shards where shard.running?.waiting.remove(client) != nil {
      shard.running?.sessions[client]?.cancelWait()
    }
  }
}
