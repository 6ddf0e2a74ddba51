import EngineAPI
import Simulation

/// A client of one node of a ``LogShippingCluster``, or of its current leader.
final class LogShippingConnection: ClusterConnection {
  /// The number of leaders that a client tries before it gives up.
  private static let leaderCountMax = 3

  private let client: ClientIdentity
  private let model: LogShippingCluster
  /// The session that ran the last statement. Its node may have discarded its engine.
  private var last: ReplicaMachine.BoundSession
  /// The follower that served the last read of the route `replicas`.
  private var reader: Int?

  private var cluster: Cluster { model.cluster }
  private var raft: ProtocolGroup<RaftNode> { model.raft }
  private var replication: ReplicationSupport { model.replication }
  private var requirement: ReplicationRequirement? {
    (last.session as? any Replicable)?.replicationRequirement
  }

  init(_ client: ClientIdentity, to model: LogShippingCluster) throws(EngineError) {
    (self.client, self.model) = (client, model)
    let own = client.node.flatMap {
      model.readsOnFollowers && model.cluster.isRunning($0) ? $0 : nil
    }
    if let node = own ?? model.raft.leader {
      last = try model.bindSession(of: client, at: node)
    } else {
      let copy = try model.openEngine(of: model.defaultNode)
      last = .init(session: try copy.engine.openSession(named: client.name), running: copy)
    }
    model.clients.identities[client.name] = client
  }

  var local: any Session { last.session }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    if let wait = replication.followerWait(pending.statement) {
      return withLeader(for: pending, knownTo: nil) { [model] leader in
        model.waitForFollowers(wait, of: leader) { pending.finish(.reply(.integer(Int64($0)))) }
      }
    }
    guard let node = client.node ?? follower(for: pending.position) else {
      return send(pending, retryCount: Self.leaderCountMax - 1)
    }
    guard cluster.isRunning(node) else { throw ReplicationErrors.down(node) }
    guard model.readsOnFollowers, !raft[node].isLeader else { return send(pending, retryCount: 0) }
    cluster.deliver(pending, to: node) { [self] () throws(EngineError) in
      guard !raft[node].isLeader else { return send(pending, retryCount: 0) }
      pending.finish(try read(pending, at: node))
    }
  }

  /// The follower for a read; nil for the leader. A transaction stays on its node.
  private func follower(for position: ClientPosition) -> Int? {
    guard position.readsFromReplicas, model.readsOnFollowers else { return nil }
    if !local.transactionStatus.isOpen {
      reader = position.choose(among: model.memberNodes.filter { !raft[$0].isLeader })
    }
    return reader
  }

  private func leader(knownAt position: ClientPosition) -> Int? {
    position.leader { node in
      let member = raft[node]
      return (member.isLeader ? node : member.leader.flatMap { $0 == node ? nil : $0 })
        .map { ($0, member.currentTerm) }
    }
  }

  private func bindSession(for pending: PendingStatement, at node: Int) throws(EngineError) {
    let bound = try model.bindSession(of: client, at: node)
    if bound.session !== last.session { pending.hasReconnected = true }
    last = bound
  }

  /// Waits for a leader.
  /// - Parameter node: the node that forwards the statement, and so must reach the leader.
  private func withLeader(
    for pending: PendingStatement, knownTo node: Int?,
    _ work: @escaping (Int) throws(EngineError) -> Void
  ) {
    func leader() -> Int? {
      guard let node else { return self.leader(knownAt: pending.position) }
      return raft[node].leader.flatMap {
        raft[$0].isLeader && cluster.isRunning($0) && model.network.areLinked(node, $0) ? $0 : nil
      }
    }
    cluster.when({ leader() != nil }, within: model.clientTimeout) { [self] _ in
      guard let leader = leader() else { return pending.fail(ReplicationErrors.noLeader()) }
      cluster.deliver(pending, to: leader) { () throws(EngineError) in
        // The node can be deposed while the request travels or is queued.
        guard self.raft[leader].isLeader else {
          return self.withLeader(for: pending, knownTo: node, work)
        }
        try work(leader)
      }
    }
  }

  private func send(_ pending: PendingStatement, retryCount: Int) {
    withLeader(for: pending, knownTo: client.node) { [self] (leader) throws(EngineError) in
      let term = raft[leader].currentTerm
      try run(pending, at: leader) { [self] in
        // Retry if the leader was replaced. A read is safe to repeat unless it ended a transaction.
        guard retryCount > 0, let next = self.leader(knownAt: pending.position),
          raft[next].currentTerm != term, replication.isRetryable(pending.statement)
        else { return pending.fail(replication.errors.uncertainRead()) }
        send(pending, retryCount: retryCount - 1)
      }
    }
  }

  private func result(of statement: ClientStatement) -> Result<Outcome, EngineError> {
    cluster.interruptibly { () throws(EngineError) in
      try cluster.fetched(try statement.run(in: last.session)).get()
    }
  }

  /// Runs a statement on the leader and withholds the result until the cluster confirms it.
  /// - Parameter onStaleRead: runs instead if the result of a read may be stale.
  private func run(_ pending: PendingStatement, at leader: Int, onStaleRead: @escaping () -> Void)
    throws(EngineError)
  {
    try bindSession(for: pending, at: leader)
    let (statement, running) = (pending.statement, last.running)
    assert(running.term == raft[leader].currentTerm, "a deposed leader's engine is discarded")
    // Earlier background writes are replicated with the next write.
    try running.engine.flushBuffers()
    running.pendingOperations += running.disk.takeOperations()
    (last.session as? any Replicable)?.replicaNodes = model.replicaNodes(with: leader)
    let changeCount = running.engine.changeCount
    let result = result(of: statement)
    // A change in memory, such as a transient message, adds no log entry but is a step for `\undo`.
    if running.engine.changeCount != changeCount { cluster.changes += 1 }
    let outcome = try? result.get()
    switch outcome {
    case nil where requirement?.wantsFollower == true:
      guard let follower = model.replicaNodes(with: leader).readable.first else { break }
      return pending.finish(try read(pending, at: follower - 1))
    case .blocked(let other)?:
      try model.replicate(statement.label, from: leader, isAboutData: false) { _ in }
      return cluster.block(pending, on: other, in: last.session, of: running.engine) {
        [self] result in
        // The statement that ended the wait may have logged this one's writes with its own.
        do throws(EngineError) { _ = try model.append(statement.label, at: leader) } catch {
          return pending.fail(error)
        }
        if running.engine.changeCount != changeCount {
          model.noteWrite(of: pending, at: leader, after: 0)
        }
        model.confirmLog(of: leader, requirement) { pending.finish($0.flatMap { _ in result }) }
      }
    // The log records of BEGIN and ROLLBACK affect no other client, and go with the next write.
    case .tag(let text, _)? where replication.localTags.contains(text):
      return pending.finish(result)
    default: break
    }
    if let outcome, let setting = replication.changedSetting(statement, outcome),
      let text = statement.text
    {
      model.clients.recordSetting(setting, String(decoding: text, as: UTF8.self), of: client.name)
    }
    // A failed statement, such as an aborted script, may still have written data.
    let lastIndex = raft[leader].log.lastIndex
    defer { model.noteWrite(of: pending, at: leader, after: lastIndex) }
    let isAboutData = outcome?.isSessionOnly(replication) != true
    try model.replicate(statement.label, from: leader, requirement, isAboutData: isAboutData) {
      if case .success(false) = $0, outcome != nil { return onStaleRead() }
      pending.finish($0.flatMap { _ in result })
    }
  }

  /// Runs a read on a follower. A write only touches the engine's copy of the disk and is rejected.
  private func read(_ pending: PendingStatement, at node: Int) throws(EngineError) -> Outcome {
    try bindSession(for: pending, at: node)
    var nodes = model.replicaNodes(with: raft.leader ?? node)
    nodes.isFollower = true
    (last.session as? any Replicable)?.replicaNodes = nodes
    _ = last.running.disk.takeOperations()
    let changeCount = last.running.engine.changeCount
    let result = result(of: pending.statement)
    if case .success(.blocked) = result {
      last.session.cancelWait()
      throw EngineError(
        "unsupported", .unsupported, "a statement cannot wait for a lock on a follower",
        hint: raft.leader.map { "Run it on the leader, n\($0 + 1)." })
    }
    try last.running.engine.flushBuffers()
    // Some writes, such as a transient message, change only memory.
    guard last.running.disk.hasChanged || last.running.engine.changeCount != changeCount else {
      return try result.get()
    }
    model.dropEngine(node)
    _ = try result.get()
    model.clients.setups[client.name]?.hasLostTransaction = false
    throw replication.errors.readOnly(leader: raft.leader)
  }

  /// Serves a wire protocol's lookups, such as a password check, from the session's last node.
  func peek(_ statement: ClientStatement) throws(EngineError) -> Outcome? {
    statement.request == nil ? try local.peek(words: statement.allWords) : nil
  }

  func why() -> (any ViewModel)? {
    let hasQuorum = NodesViewModel(raft, in: cluster).spareCount >= 0
    return local.why().map { ReplicatedExplanation($0, hasQuorum: hasQuorum) ?? $0 }
  }

  func takeNotices() -> [String] { local.takeNotices() }

  func close() {
    model.close(client.name)
    model.clients.forget(client.name)
  }
}

extension Outcome {
  /// Whether this is the result of a session command, such as BEGIN or SELECT 3, and reports no
  /// data.
  fileprivate func isSessionOnly(_ replication: ReplicationSupport) -> Bool {
    switch self {
    // A tag with a row count, even `UPDATE 0`, implies a read.
    case .tag(let text, _): !text.contains(where: \.isNumber)
    case .reply(.status(let text)): replication.sessionStatuses.contains(text)
    default: false
    }
  }
}
