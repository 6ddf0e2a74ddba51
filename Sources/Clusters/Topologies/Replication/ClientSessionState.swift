import EngineAPI

/// Clients' session settings, kept so that they can be restored on another node.
struct ClientSessionState {
  /// The state needed to recreate a session on another engine.
  struct SessionSetup: Equatable {
    var restoreStatements: [String]
    var savedState: [UInt8] = []
    /// Whether an open transaction was lost with the engine. The client must get an error for it.
    var hasLostTransaction = false
  }

  var identities: [String: ClientIdentity] = [:]
  /// The saved state of sessions that were moved off an engine or whose engine is gone, by name.
  var setups: [String: SessionSetup] = [:]
  /// The statements that initialized each node-pinned session, such as `B@n2`.
  var initialStatements: [String: [String]] = [:]
  /// The statements that changed a client's settings but are not among its restore statements.
  private var settings: [String: [(name: String, text: String)]] = [:]

  private static let settingCountMax = 64

  /// Records a statement that changed a setting, replacing the previous one for that setting.
  mutating func recordSetting(_ name: String, _ text: String, of client: String) {
    let others = (settings[client] ?? []).filter { $0.name != name }
    settings[client] = (others + [(name, text)]).suffix(Self.settingCountMax)
  }

  func settings(of client: String) -> [String] { (settings[client] ?? []).map(\.text) }

  mutating func forget(_ name: String) {
    (setups[name], initialStatements[name], settings[name]) = (nil, nil, nil)
    identities[name] = nil
  }
}

/// Moves client sessions between nodes.
extension LogShippingCluster {
  /// Returns a client's session on a node, first restoring its settings if it was on another node.
  /// - Throws: the lost-transaction error, once, if the session's transaction died with its node.
  func bindSession(of client: ClientIdentity, at node: Int) throws(EngineError)
    -> ReplicaMachine.BoundSession
  {
    let (name, inherited) = (client.name, inheritedStatements(of: client))
    if inherited != nil, inherited != clients.initialStatements[name] { resetPinnedSession(name) }
    let running = try running(on: node)
    if let session = running.sessions[name] {
      return ReplicaMachine.BoundSession(session: session, running: running)
    }
    evictSession(name, exceptOn: node)
    let setup = clients.setups.removeValue(forKey: name)
    if var setup, setup.hasLostTransaction {
      setup.hasLostTransaction = false
      clients.setups[name] = setup
      throw replication.errors.lostTransaction()
    }
    let session = try running.engine.openSession(named: name)
    do throws(EngineError) {
      let scope = exchange(&cluster.strictness.scope, with: .exempt)
      defer { cluster.strictness.scope = scope }
      for statement in setup?.restoreStatements ?? inherited ?? [] {
        _ = try session.execute(statement)
      }
      if let state = setup?.savedState, !state.isEmpty { try session.restore(state) }
    } catch {
      // A lagging follower may not yet have the object that a setting refers to.
      session.close()
      clients.setups[name] = setup
      throw error
    }
    running.sessions[name] = session
    if let inherited { clients.initialStatements[name] = inherited }
    return ReplicaMachine.BoundSession(session: session, running: running)
  }

  /// The statements that give a node-pinned session its client's settings; nil for an unpinned one.
  private func inheritedStatements(of identity: ClientIdentity) -> [String]? {
    guard identity.node != nil else { return nil }
    let (name, client) = (identity.name, identity.owner)
    let settings = clients.settings(of: client)
    if let session = machines.lazy.compactMap({ $0.running?.sessions[client] }).first {
      // A session has no restore statements while it is in a transaction.
      return session.restoreStatements.map { $0 + settings } ?? clients.initialStatements[name]
        ?? settings
    }
    return (clients.setups[client]?.restoreStatements ?? []) + settings
  }

  /// Closes a node-pinned session so that it reopens with its client's new settings, unless it has
  /// an open or lost transaction.
  private func resetPinnedSession(_ name: String) {
    let open = machines.lazy.compactMap { $0.running?.sessions[name] }.first
    let isBusy = open.map { $0.restoreStatements == nil } ?? false
    if !isBusy, clients.setups[name]?.hasLostTransaction != true { close(name) }
  }

  /// Saves and closes the session on any node other than `node`.
  private func evictSession(_ name: String, exceptOn node: Int) {
    for (other, machine) in machines.enumerated() where other != node {
      guard let running = machine.running,
        let session = running.sessions.removeValue(forKey: name)
      else { continue }
      clients.setups[name] = makeSetup(for: session)
      session.close()
    }
  }

  private func makeSetup(for session: any Session) -> ClientSessionState.SessionSetup {
    let scope = exchange(&cluster.strictness.scope, with: .exempt)
    defer { cluster.strictness.scope = scope }
    let hasTransaction = session.restoreStatements == nil
    // Roll back to recover the settings from before the transaction.
    let rollback = hasTransaction ? replication.rollbackStatements : []
    for statement in rollback + replication.discardStatements {
      _ = try? session.execute(statement)
    }
    // Recovery restores a transaction mode, but not the work that was done in it.
    let isRecovered = !replication.recoveryStatements(session).isEmpty
    return ClientSessionState.SessionSetup(
      restoreStatements: family.reconnectionStatements(of: session),
      savedState: session.restoreStatements == nil ? [] : session.savedState,
      hasLostTransaction: hasTransaction || isRecovered && session.transactionStatus.isOpen)
  }

  /// Discards a node's engine. Its sessions are saved for another engine, and their waits fail.
  func dropEngine(_ node: Int) {
    guard let running = machines[node].running else { return }
    machines[node].running = nil
    for wait in cluster.engineWaits where wait.engine == ObjectIdentifier(running.engine) {
      wait.pending.onCancel?()
      wait.pending.fail(ReplicationErrors.lostWait())
    }
    for (name, session) in running.sessions.sorted(by: { $0.key < $1.key }) {
      clients.setups[name] = makeSetup(for: session)
    }
  }

  /// Reconnects subscribed clients to a new leader right away, since they may send no more
  /// statements.
  func reconnectListeners(at leader: Int) {
    for (name, setup) in clients.setups.sorted(by: { $0.key < $1.key })
    where !setup.restoreStatements.isEmpty && !setup.hasLostTransaction {
      guard let client = clients.identities[name], client.node == nil else { continue }
      // Any error is reported with the client's next statement.
      _ = try? bindSession(of: client, at: leader)
    }
  }

  func close(_ name: String) {
    for machine in machines {
      machine.running?.sessions.removeValue(forKey: name)?.close()
    }
    clients.setups[name] = nil
    clients.initialStatements[name] = nil
  }
}
