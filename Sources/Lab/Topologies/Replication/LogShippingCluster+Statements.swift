import EngineAPI
import Simulation

/// The messages that the nodes exchanged for one statement.
struct MessageTrace: Equatable, Sendable {
  var start: Tick = 0
  var lines: [Trace.Line] = []
}

extension LogShippingCluster {
  /// The number of leaders that a client tries before it gives up.
  private static let leaderCountMax = 3

  /// The node that initially serves a new client.
  func firstNode(for node: Int?) throws(EngineError) -> Int {
    if let node, topology.kind == .replicas, world.members[node].state == .running { return node }
    return try waitForLeader()
  }

  /// Runs a statement on the node that should serve it.
  /// - Parameters:
  ///   - node: the node that the client is connected to; nil for the current leader.
  ///   - use: called with the session in which the statement runs.
  func execute(
    _ statement: ClientStatement, at node: Int?, as name: String,
    _ use: (ReplicaMachine.BoundSession) -> Void
  ) throws(EngineError) -> Outcome {
    world.trace.clearLines()
    messageTrace = MessageTrace(start: world.now)
    defer { messageTrace.lines = world.trace.lines }
    if let wait = replication.followerWait(statement) {
      return .reply(
        .integer(Int64(try waitForFollowers(wait.followerCount, milliseconds: wait.milliseconds))))
    }
    guard let node else { return try executeAtLeader(statement, as: name, use) }
    guard present.contains(node), world.members[node].state == .running else {
      throw ReplicationErrors.down(node)
    }
    let leader: Int
    if world.members[node].node.isLeader {
      leader = node
    } else if topology.kind == .replicas {
      return try read(statement, at: node, as: name, use)
    } else {
      leader = try self.leader(knownTo: node)
    }
    guard let outcome = try execute(statement, leader: leader, as: name, use) else {
      throw replication.errors.uncertainRead()
    }
    return outcome
  }

  private func executeAtLeader(
    _ statement: ClientStatement, as name: String, _ use: (ReplicaMachine.BoundSession) -> Void
  ) throws(EngineError) -> Outcome {
    for _ in 0..<Self.leaderCountMax {
      let leader = try waitForLeader()
      let term = world.members[leader].node.currentTerm
      if let outcome = try execute(statement, leader: leader, as: name, use) { return outcome }
      // Retry if the leader was replaced. A read is safe to repeat unless it ended a transaction.
      guard let next = world.leader, next != leader || world.members[next].node.currentTerm != term,
        replication.isRetryable(statement)
      else { break }
    }
    throw replication.errors.uncertainRead()
  }

  /// The leader to which a follower forwards statements. Waits until one is reachable.
  private func leader(knownTo node: Int) throws(EngineError) -> Int {
    func leader() -> Int? {
      guard let leader = world.members[node].node.leader, world.members[leader].node.isLeader,
        world.members[leader].state == .running, !world.network.isCut(from: node, to: leader),
        !world.network.isCut(from: leader, to: node)
      else { return nil }
      return leader
    }
    drive(until: world.now + Self.clientTimeout) { leader() != nil }
    catchUp()
    guard let leader = leader() else { throw ReplicationErrors.noLeader() }
    return leader
  }

  /// Runs a statement on the leader and withholds the result until the cluster confirms it.
  /// - Returns: nil for a read that may be stale.
  private func execute(
    _ statement: ClientStatement, leader: Int, as name: String,
    _ use: (ReplicaMachine.BoundSession) -> Void
  ) throws(EngineError) -> Outcome? {
    let bound = try bindSession(of: name, at: leader)
    use(bound)
    // Earlier background writes do not belong to this statement. They are replicated with the next
    // write.
    try bound.running.engine.flushBuffers()
    bound.running.pendingOperations += bound.running.disk.takeOperations()
    if let replicable = bound.session as? any Replicable {
      replicable.replicaNodes = replicaNodes(with: leader)
    }
    let outcome: Outcome
    do throws(EngineError) { outcome = try statement.run(in: bound.session) } catch {
      if requirement(of: bound.session)?.wantsFollower == true,
        let follower = replicaNodes(with: leader).readable.first
      {
        return try read(statement, at: follower - 1, as: name, use)
      }
      // A failed statement, such as an aborted script, may still have written data.
      _ = try replicate(statement.label, from: leader, requirement(of: bound.session))
      throw error
    }
    if case .blocked = outcome { bound.running.waiting.insert(name) }
    if let setting = replication.changedSetting(statement, outcome), let text = statement.text {
      clients.recordSetting(setting, String(decoding: text, as: UTF8.self), of: name)
    }
    // Beginning or rolling back a transaction affects no other client, so its log records are
    // replicated with the next write.
    if case .tag(let text, _) = outcome, replication.localTags.contains(text) {
      replicateFinishedWaits()
      return outcome
    }
    let isCertain = try replicate(
      statement.label, from: leader, requirement(of: bound.session),
      isAboutData: !outcome.isSessionOnly(replication))
    guard isCertain else { return nil }
    guard case .rows(let rows) = outcome, rows.isStreaming else { return outcome }
    return .rows(ReplicatedRows(rows, statement.label, of: self, at: leader, bound.running))
  }

  private func requirement(of session: any Session) -> ReplicationRequirement? {
    (session as? any Replicable)?.replicationRequirement
  }

  /// Replicates the leader's pending disk operations to the followers.
  /// - Parameter isAboutData: whether the statement read data.
  /// - Returns: false if the statement wrote nothing and its read may be stale.
  func replicate(
    _ label: String, from leader: Int, _ demand: ReplicationRequirement? = nil,
    isAboutData: Bool = true
  ) throws(EngineError) -> Bool {
    guard let running = machines[leader].running else { throw ReplicationErrors.down(leader) }
    try running.engine.flushBuffers()
    let operations = running.disk.takeOperations()
    running.pendingOperations += operations
    guard operations.contains(where: \.isChange) else {
      // The statement may be the retry of a write that the nodes have but the disk lacks.
      if isAboutData { try ensurePersisted() }
      let mustBeCertain = topology.kind == .raft || (demand?.readLevel ?? .local) != .local
      guard isAboutData, mustBeCertain else { return true }
      defer { catchUp() }
      return confirmRead(at: leader, mustBeNewest: demand?.readLevel != .majority)
    }
    let node = world.members[leader].node
    let entryID = LogEntryID(index: node.log.lastIndex + 1, term: node.currentTerm)
    let number = steps.append(
      DiskStep(label: label, operations: running.pendingOperations), at: entryID.index)
    running.pendingOperations = []
    changes += 1
    _ = submit(leader, for: .step(number))
    try confirm(entryID, at: leader, demand)
    return true
  }

  /// Replicates the writes of statements that were waiting and have now finished. A rollback, a
  /// disconnect or a timeout can release them, and none of those replicates anything itself.
  func replicateFinishedWaits() {
    guard let leader = world.leader, let running = machines[leader].running,
      case let count = running.waiting.count, count > 0
    else { return }
    gatherEvents()
    guard running.waiting.count < count else { return }
    // The statements have their results already. An unconfirmed entry stays in the leader's log,
    // and `flushBuffers()` reports a disk error.
    _ = try? replicate("statements that waited", from: leader, isAboutData: false)
  }

  /// Waits until a write satisfies its write concern.
  private func confirm(_ entryID: LogEntryID, at leader: Int, _ demand: ReplicationRequirement?)
    throws(EngineError)
  {
    let timeout =
      demand?.timeoutMilliseconds.map { $0 * Ticks.millisecond }
      ?? (demand?.waitsForInSyncReplicas == true ? 2 * Self.inSyncTimeout : Self.clientTimeout)
    let confirmations = writeConcerns(for: demand)
    let nodeCount = world.members[leader].node.membership.voters.count
    var isPossible = true
    if case .nodes(let count)? = demand?.requiredReplicas { isPossible = count <= nodeCount }
    let isConfirmed =
      isPossible && wait(for: entryID, at: leader, as: confirmations, atMost: timeout)
    catchUp()
    guard isConfirmed else {
      throw replication.errors.unconfirmed(
        demand, nodeCount: nodeCount,
        inSyncCount: replicaNodes(with: leader).inSync.count)
    }
    if !self.isConfirmed(entryID, at: leader, as: .majority) {
      try ensurePersisted()
      persistAcknowledged(at: leader, upTo: entryID.index)
    }
    try ensurePersisted()
  }

  private func writeConcerns(for demand: ReplicationRequirement?) -> [WriteConcern] {
    guard let copies = demand?.requiredReplicas else { return [defaultWriteConcern] }
    let wanted: WriteConcern =
      switch copies {
      case .nodes(let count): count <= 1 ? .leader : .followers(count - 1)
      case .majority: .majority
      case .inSync(let least): .inSync(atLeast: least)
      }
    // Raft never loses an acknowledged write, so it needs a majority even if the statement requests
    // less.
    return topology.kind == .raft ? [.majority, wanted] : [wanted]
  }

  /// Runs a read on a follower. A write only touches the engine's copy of the disk and is rejected.
  private func read(
    _ statement: ClientStatement, at node: Int, as name: String,
    _ use: (ReplicaMachine.BoundSession) -> Void
  ) throws(EngineError) -> Outcome {
    let bound = try bindSession(of: name, at: node)
    use(bound)
    if let replicable = bound.session as? any Replicable {
      var nodes = replicaNodes(with: world.leader ?? node)
      nodes.isFollower = true
      replicable.replicaNodes = nodes
    }
    _ = bound.running.disk.takeOperations()
    let outcome: Outcome
    do throws(EngineError) { outcome = try statement.run(in: bound.session) } catch {
      try bound.running.engine.flushBuffers()
      if bound.running.disk.hasChanged { dropEngine(node) }
      throw error
    }
    if case .blocked = outcome {
      bound.session.cancelWait()
      throw EngineError(
        "unsupported", .unsupported, "a statement cannot wait for a lock on a follower",
        hint: world.leader.map { "Run it on the leader, n\($0 + 1)." })
    }
    try bound.running.engine.flushBuffers()
    guard bound.running.disk.hasChanged else { return outcome }
    dropEngine(node)
    clients.setups[name]?.hasLostTransaction = false
    throw replication.errors.readOnly(leader: world.leader)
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
    // A blocked statement has no data yet; its result arrives later.
    case .blocked: true
    default: false
    }
  }
}

extension ReplicationRequirement {
  /// Whether the write waits for the in-sync replicas, and thus until unresponsive followers drop
  /// out.
  fileprivate var waitsForInSyncReplicas: Bool {
    if case .inSync? = requiredReplicas { true } else { false }
  }
}

extension DiskOperation {
  /// Whether the operation changes stored data.
  var isChange: Bool {
    switch self {
    case .write, .truncate, .rename, .remove: true
    case .create, .sync, .syncNames: false
    }
  }
}

/// Streamed rows whose side effects, such as advancing a sequence, happen as they are read and must
/// be replicated.
private final class ReplicatedRows: RowSource {
  private let rows: any RowSource
  private let label: String
  private let engine: LogShippingCluster
  private let leader: Int
  private let running: ReplicaMachine.Running

  init(
    _ rows: any RowSource, _ label: String, of engine: LogShippingCluster, at leader: Int,
    _ running: ReplicaMachine.Running
  ) {
    (self.rows, self.label, self.engine) = (rows, label, engine)
    (self.leader, self.running) = (leader, running)
  }

  var columns: [Column] { rows.columns }
  var tag: String? { rows.tag }
  var notices: [String] { rows.notices }
  var isStreaming: Bool { true }
  var drawing: Figure? { rows.drawing }

  func nextBatch() throws(EngineError) -> RowBatch? {
    if let batch = try rows.nextBatch() { return batch }
    try running.engine.flushBuffers()
    guard running.disk.hasChanged else { return nil }
    guard engine.machines[leader].running === running else {
      throw engine.replication.errors.lostTransaction()
    }
    _ = try engine.replicate(label, from: leader)
    return nil
  }
}
