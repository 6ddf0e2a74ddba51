import EngineAPI
import Simulation

/// The messages that the nodes exchanged for one statement.
struct MessageTrace: Equatable, Sendable {
  var start: Tick = 0
  var lines: [Trace.Line] = []
}

extension ReplicatedEngine {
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
    _ use: (ReplicaMachine.Place) -> Void
  ) throws(EngineError) -> Outcome {
    world.trace.forgetLines()
    talk = MessageTrace(start: world.now)
    defer { talk.lines = world.trace.lines }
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
    _ statement: ClientStatement, as name: String, _ use: (ReplicaMachine.Place) -> Void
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
    drive(until: world.now + Self.patience) { leader() != nil }
    catchUp()
    guard let leader = leader() else { throw ReplicationErrors.noLeader() }
    return leader
  }

  /// Runs a statement on the leader and withholds the result until the cluster confirms it.
  /// - Returns: nil for a read that may be stale.
  private func execute(
    _ statement: ClientStatement, leader: Int, as name: String,
    _ use: (ReplicaMachine.Place) -> Void
  ) throws(EngineError) -> Outcome? {
    let place = try place(of: name, at: leader)
    use(place)
    // Earlier background writes do not belong to this statement. They are replicated with the next
    // write.
    try place.running.engine.settle()
    place.running.openOperations += place.running.disk.takeOperations()
    if let replicable = place.session as? any Replicable {
      replicable.replicaPlaces = replicaPlaces(with: leader)
    }
    let outcome: Outcome
    do throws(EngineError) { outcome = try statement.run(in: place.session) } catch {
      if demand(of: place.session)?.wantsFollower == true,
        let follower = replicaPlaces(with: leader).readable.first
      {
        return try read(statement, at: follower - 1, as: name, use)
      }
      // A failed statement, such as an aborted script, may still have written data.
      _ = try replicate(statement.label, from: leader, demand(of: place.session))
      throw error
    }
    if case .blocked = outcome { place.running.waiting.insert(name) }
    if let setting = replication.changedSetting(statement, outcome), let text = statement.text {
      clients.noteSetting(setting, String(decoding: text, as: UTF8.self), of: name)
    }
    // Beginning or rolling back a transaction affects no other client, so its log records are
    // replicated with the next write.
    if case .tag(let text, _) = outcome, replication.localTags.contains(text) {
      replicateFinishedWaits()
      return outcome
    }
    let isCertain = try replicate(
      statement.label, from: leader, demand(of: place.session),
      isAboutData: !outcome.isAboutSession(replication))
    guard isCertain else { return nil }
    guard case .rows(let rows) = outcome, rows.isStreaming else { return outcome }
    return .rows(ReplicatedRows(rows, statement.label, of: self, at: leader, place.running))
  }

  private func demand(of session: any Session) -> ReplicationDemand? {
    (session as? any Replicable)?.replicationDemand
  }

  /// Replicates the leader's pending disk operations to the followers.
  /// - Parameter isAboutData: whether the statement read data.
  /// - Returns: false if the statement wrote nothing and its read may be stale.
  func replicate(
    _ label: String, from leader: Int, _ demand: ReplicationDemand? = nil, isAboutData: Bool = true
  ) throws(EngineError) -> Bool {
    guard let running = machines[leader].running else { throw ReplicationErrors.down(leader) }
    try running.engine.settle()
    let operations = running.disk.takeOperations()
    running.openOperations += operations
    guard operations.contains(where: \.isChange) else {
      // The statement may be the retry of a write that the nodes have but the disk lacks.
      if isAboutData { try expectKept() }
      let mustBeCertain = topology.kind == .raft || (demand?.reading ?? .local) != .local
      guard isAboutData, mustBeCertain else { return true }
      defer { catchUp() }
      return isReadCertain(at: leader, mustBeNewest: demand?.reading != .majority)
    }
    let node = world.members[leader].node
    let place = LogPlace(index: node.log.lastIndex + 1, term: node.currentTerm)
    let number = steps.append(
      DiskStep(label: label, operations: running.openOperations), at: place.index)
    running.openOperations = []
    changes += 1
    _ = ask(leader, for: .step(number))
    try confirm(place, at: leader, demand)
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
  private func confirm(_ place: LogPlace, at leader: Int, _ demand: ReplicationDemand?)
    throws(EngineError)
  {
    let patience =
      demand?.timeoutMilliseconds.map { $0 * Ticks.millisecond }
      ?? (demand?.isOfBrokers == true ? 2 * Self.silenceMax : Self.patience)
    let confirmations = confirmations(for: demand)
    let nodeCount = world.members[leader].node.membership.voters.count
    var isPossible = true
    if case .nodes(let count)? = demand?.copies { isPossible = count <= nodeCount }
    let isConfirmed =
      isPossible && wait(for: place, at: leader, as: confirmations, atMost: patience)
    catchUp()
    guard isConfirmed else {
      throw replication.errors.unconfirmed(
        demand, nodeCount: nodeCount,
        inSyncCount: replicaPlaces(with: leader).inSync.count)
    }
    if !self.isConfirmed(place, at: leader, as: .majority) {
      try expectKept()
      keepAcknowledged(at: leader, upTo: place.index)
    }
    try expectKept()
  }

  private func confirmations(for demand: ReplicationDemand?) -> [WriteConcern] {
    guard let copies = demand?.copies else { return [standardConfirmation] }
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
    _ use: (ReplicaMachine.Place) -> Void
  ) throws(EngineError) -> Outcome {
    let place = try place(of: name, at: node)
    use(place)
    if let replicable = place.session as? any Replicable {
      var places = replicaPlaces(with: world.leader ?? node)
      places.isFollower = true
      replicable.replicaPlaces = places
    }
    _ = place.running.disk.takeOperations()
    let outcome: Outcome
    do throws(EngineError) { outcome = try statement.run(in: place.session) } catch {
      try place.running.engine.settle()
      if place.running.disk.hasChanged { drop(node) }
      throw error
    }
    if case .blocked = outcome {
      place.session.cancelWait()
      throw EngineError(
        "unsupported", .unsupported, "a statement cannot wait for a lock on a follower",
        hint: world.leader.map { "Run it on the leader, n\($0 + 1)." })
    }
    try place.running.engine.settle()
    guard place.running.disk.hasChanged else { return outcome }
    drop(node)
    clients.recipes[name]?.hasLostTransaction = false
    throw replication.errors.readOnly(leader: world.leader)
  }
}

extension Outcome {
  /// Whether this is the result of a session command, such as BEGIN or SELECT 3, and reports no
  /// data.
  fileprivate func isAboutSession(_ replication: ReplicationSupport) -> Bool {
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

extension ReplicationDemand {
  /// Whether the write waits for the in-sync replicas, and thus until unresponsive followers drop
  /// out.
  fileprivate var isOfBrokers: Bool { if case .inSync? = copies { true } else { false } }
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
  private let engine: ReplicatedEngine
  private let leader: Int
  private let running: ReplicaMachine.Running

  init(
    _ rows: any RowSource, _ label: String, of engine: ReplicatedEngine, at leader: Int,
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
    try running.engine.settle()
    guard running.disk.hasChanged else { return nil }
    guard engine.machines[leader].running === running else {
      throw engine.replication.errors.lostTransaction()
    }
    _ = try engine.replicate(label, from: leader)
    return nil
  }
}
