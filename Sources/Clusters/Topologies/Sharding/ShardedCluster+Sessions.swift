import EngineAPI

/// A router whose clients keep their own state, such as a producer's buffer, in the shards'
/// sessions. That state must outlive a shard's crash, and follow its rows to a new shard.
package protocol ClientStateRouter: ShardRouter {
  /// The part of a ``Session/savedState`` that applies to every shard.
  func settings(in savedState: [UInt8]) -> [UInt8]
  /// The part of a session's state that is valid in another engine with the same rows.
  func portableState(of session: any Session) -> [UInt8]
  /// Sends the writes that clients have buffered for a shard.
  func sendBufferedWrites(at node: Int, of cluster: ShardedCluster) throws(EngineError)
  /// Called once all sessions of a new engine have their portable state.
  func didResumeSessions(in engine: any Engine) throws(EngineError)
}

/// The clients' sessions on the shards.
extension ShardedCluster {
  var stateRouter: (any ClientStateRouter)? { router as? any ClientStateRouter }

  package func session(of client: ShardClient, at node: Int) throws(EngineError) -> any Session {
    let running = try running(at: node)
    observeWrites(at: node, isAfterRequest: true)
    if let session = running.sessions[client.name] { return session }
    return try openSession(of: client, at: node, in: running)
  }

  private func openSession(of client: ShardClient, at node: Int, in running: Shard.Running)
    throws(EngineError) -> any Session
  {
    let session = try running.engine.openSession(named: client.name)
    running.sessions[client.name] = session
    if let state = client.heldStates.removeValue(forKey: node) {
      try session.restore(state)
      return session
    }
    if !client.initialState.isEmpty { try session.restore(client.initialState) }
    let scope = exchange(&cluster.strictness.scope, with: .exempt)
    defer { cluster.strictness.scope = scope }
    for setting in client.settings { _ = try setting.statement.run(in: session) }
    return session
  }

  /// Keeps the clients' state on `source` until ``resumeSessions(at:)`` is called for `target`.
  func holdSessions(of source: Int, for target: Int) {
    guard let stateRouter, let running = shards[source].running else { return }
    for client in clients.values where client.node ?? target == target {
      guard let session = running.sessions[client.name] else { continue }
      let state = stateRouter.portableState(of: session)
      client.heldStates[target] = state.isEmpty ? nil : state
    }
  }

  /// Reopens the sessions without waiting for their next statement, because their timers must run.
  func resumeSessions(at node: Int) throws(EngineError) {
    let held = clients.values.filter { $0.heldStates[node] != nil }
    guard !held.isEmpty, let running = shards[node].running else { return }
    for client in held.sorted(by: { $0.name < $1.name }) {
      assert(running.sessions[client.name] == nil, "a state is held only without a session")
      _ = try openSession(of: client, at: node, in: running)
    }
    try stateRouter?.didResumeSessions(in: running.engine)
    try flush(node)
  }
}
