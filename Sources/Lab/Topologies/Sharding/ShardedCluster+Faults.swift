import EngineAPI
import Simulation

/// Shard crashes, restarts and lock waits.
extension ShardedCluster {
  func apply(_ fault: Fault) throws(EngineError) {
    world.apply(fault)
    for node in shards.indices {
      let isStopped = world.members[node].state == .stopped
      if isStopped, shards[node].running != nil { crash(node) }
      guard !isStopped, shards[node].running == nil, shards[node].status == .serving else {
        continue
      }
      try start(node)
      try removeMovedRows(from: node)
    }
  }

  /// Deletes rows that have moved to another shard, which reappear if a crash lost their deletion.
  func removeMovedRows(from node: Int) throws(EngineError) {
    guard map.epoch > 1 || movingTo != nil else { return }
    try router.removeForeignRows(at: node, of: self)
    try flush(node)
  }

  /// Arms a crash such as `\stop n1 when decided`.
  func set(_ trap: CommitTrap) { self.trap = trap }

  /// Simulates a power failure, which discards a shard's engine and its unsynced writes.
  func crash(_ node: Int) {
    guard let running = shards[node].running else { return }
    gatherEvents()
    shards[node].running = nil
    // Abort the split, because the copy may contain writes that the crash lost.
    if let split, split.involves(node) {
      abortSplit("n\(node + 1) went down")
    }
    for name in running.waiting.sorted() {
      gatheredEvents.append(
        FinishedWait(session: name, result: .failure(ReplicationErrors.lostWait())))
    }
    for index in shards[node].branches.indices { shards[node].branches[index].session = nil }
    for client in clients.values.sorted(by: { $0.name < $1.name })
    where client.transaction?.statements[node] != nil {
      client.transaction?.statements[node] = nil
      client.transaction?.writers.remove(node)
      // The rollback cancels a wait on another shard, so that statement gets the error.
      if isWaiting(client) {
        cancelWaits(of: client.name)
        gatheredEvents.append(
          FinishedWait(session: client.name, result: .failure(ReplicationErrors.lostWait())))
      }
      rollBack(client)
      client.hasLostTransaction = true
    }
    for client in clients.values where client.queue?.node == node {
      (client.queue, client.hasLostTransaction) = (nil, true)
    }
    // If the disk cannot discard its unsynced writes, they survive.
    do throws(DiskError) { try shards[node].folder.crash() } catch {}
    _ = shards[node].disk.takeOperations()
  }

  func lines(after duration: Tick, countMax: Int) throws(EngineError) -> [Trace.Line] {
    world.trace.clearLines()
    drive(until: world.now + duration) { world.trace.lines.count >= countMax }
    // Let the engines run their timed work, such as Redis's periodic log sync.
    try advance()
    return world.trace.lines
  }

  /// Adds a shard by splitting the busiest one.
  func join() throws(EngineError) -> Int {
    let source = serving.max { (load.count(of: $0), $1) < (load.count(of: $1), $0) } ?? 0
    try beginSplit(of: source, at: nil)
    return split?.target ?? source
  }

  /// Removes a shard by merging it into its neighbor.
  func leave(_ node: Int) throws(EngineError) {
    guard let neighbor = map.neighbor(of: node) ?? serving.last(where: { $0 < node }) else {
      throw .cluster("n\(node + 1) is the only shard")
    }
    try beginMerge(of: node, into: neighbor)
  }

  // MARK: - Events

  /// Collects the engines' pending events and maps their session names to client names.
  func gatherEvents() {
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
          gatheredEvents.append(FinishedWait(session: client, result: wait.result))
        case .pushed(let push, _): gatheredEvents.append(push, to: client)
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
