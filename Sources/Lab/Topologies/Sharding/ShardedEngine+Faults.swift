import EngineAPI
import Simulation

/// Nodes that go down and come back.
extension ShardedEngine {
  func apply(_ fault: Fault) throws(EngineError) {
    world.apply(fault)
    for node in shards.indices {
      let isStopped = world.members[node].state == .stopped
      if isStopped, shards[node].running != nil { crash(node) }
      guard !isStopped, shards[node].running == nil, shards[node].standing == .serving else {
        continue
      }
      try start(node)
      try removeWhatHasMoved(from: node)
    }
  }

  /// What a shard gave away may be back: its disk had not kept yet that it was deleted.
  func removeWhatHasMoved(from node: Int) throws(EngineError) {
    guard map.epoch > 1 || movingTo != nil else { return }
    try router.removeForeignRows(at: node, of: self)
    try settle(node)
  }

  /// Sets a trap: `\stop n1 when decided`.
  func set(_ trap: CommitTrap) { self.trap = trap }

  /// A shard's power has failed: its engine is gone, and what its disk had not kept.
  func crash(_ node: Int) {
    guard let running = shards[node].running else { return }
    gatherEvents()
    shards[node].running = nil
    // A copy of a disk that has lost something would have more than that disk.
    if let split, split.concerns(node) {
      giveUpSplit("n\(node + 1) went down")
    }
    for name in running.waiting.sorted() {
      gatheredEvents.append(
        FinishedWait(session: name, result: .failure(ReplicationErrors.lostWait())))
    }
    for place in shards[node].parts.indices { shards[node].parts[place].session = nil }
    for client in clients.values.sorted(by: { $0.name < $1.name })
    where client.transaction?.deeds[node] != nil {
      client.transaction?.deeds[node] = nil
      client.transaction?.writers.remove(node)
      // The rollback cancels a wait on another shard, so that statement gets the error.
      if isWaiting(client) {
        stopWaits(of: client.name)
        gatheredEvents.append(
          FinishedWait(session: client.name, result: .failure(ReplicationErrors.lostWait())))
      }
      rollBack(client)
      client.hasLostTransaction = true
    }
    for client in clients.values where client.queue?.node == node {
      (client.queue, client.hasLostTransaction) = (nil, true)
    }
    // A disk that can't tell what was synced has lost nothing.
    do throws(DiskError) { try shards[node].folder.crash() } catch {}
    _ = shards[node].disk.takeOperations()
  }

  func lines(after duration: Tick, countMax: Int) throws(EngineError) -> [Trace.Line] {
    world.trace.forgetLines()
    drive(until: world.now + duration) { world.trace.lines.count >= countMax }
    // Databases do things as time passes: Redis syncs its log.
    try advance()
    return world.trace.lines
  }

  /// Another shard takes half of the one that has most to do.
  func join() throws(EngineError) -> Int {
    let source = serving.max { (load.count(of: $0), $1) < (load.count(of: $1), $0) } ?? 0
    try beginSplit(of: source, at: nil)
    return split?.target ?? source
  }

  /// A shard gives all that it has to its neighbour.
  func leave(_ node: Int) throws(EngineError) {
    guard let neighbour = map.neighbour(of: node) ?? serving.last(where: { $0 < node }) else {
      throw .cluster("n\(node + 1) is the only shard")
    }
    try beginMerge(of: node, into: neighbour)
  }

  // Events.

  /// Takes over what engines have to tell, under the names of clients.
  func gatherEvents() {
    for node in shards.indices {
      guard let running = shards[node].running, !running.engine.events.isEmpty else { continue }
      for event in running.engine.events.take() {
        guard let client = running.clients[event.session] else { continue }
        switch event {
        case .finished(let wait):
          // Who waits at several shards is served by the first, and the others forget it.
          guard running.waiting.remove(client) != nil else { continue }
          let hasFailed = if case .failure = wait.result { true } else { false }
          clients[client]?.transaction?.endWait(at: node, hasFailed: hasFailed)
          stopWaits(of: client)
          gatheredEvents.append(FinishedWait(session: client, result: wait.result))
        case .pushed(let push, _): gatheredEvents.append(push, to: client)
        case .dropped: break
        }
      }
    }
  }

  /// Clients that wait for each other in a circle, each at another shard: no shard sees that.
  /// - Returns: who waits for whom, from one client on; nil if there is none.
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

  /// Gives up what a client waits for. Its transaction fails with that.
  package func stopWaits(of client: String) {
    waits[client] = nil
    for (node, shard) in shards.enumerated()
    where shard.running?.waiting.remove(client) != nil {
      shard.running?.sessions[client]?.cancelWait()
      clients[client]?.transaction?.endWait(at: node, hasFailed: true)
    }
  }
}
