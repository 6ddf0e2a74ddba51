import EngineAPI
import Simulation

/// What the nodes told each other for a statement.
struct MessageTrace: Equatable, Sendable {
  var start: Tick = 0
  var lines: [Trace.Line] = []
}

extension ReplicatedEngine {
  /// A client that asks whoever leads turns to so many leaders before it gives up.
  private static let leaderCountMax = 3

  /// Where a new client is first served.
  func firstNode(for node: Int?) throws(EngineError) -> Int {
    if let node, topology.kind == .replicas, world.members[node].state == .running { return node }
    return try waitForLeader()
  }

  /// Runs a statement.
  /// - Parameters:
  ///   - node: where it was typed to; nil for the leader, whoever that is.
  ///   - use: is told where it runs.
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
      // Was it deposed, and is another one there? A read does no harm twice, unless it has ended a
      // transaction.
      guard let next = world.leader, next != leader || world.members[next].node.currentTerm != term,
        replication.isRetryable(statement)
      else { break }
    }
    throw replication.errors.uncertainRead()
  }

  /// A node that doesn't lead asks the one that does, if it can.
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

  /// Runs a statement at the leader. Its answer is held back until it is certain.
  /// - Returns: nil for a read that may be old.
  private func execute(
    _ statement: ClientStatement, leader: Int, as name: String,
    _ use: (ReplicaMachine.Place) -> Void
  ) throws(EngineError) -> Outcome? {
    let place = try place(of: name, at: leader)
    use(place)
    // What time has done meanwhile is no doing of this statement, and goes with the next write.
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
      // What failed may have changed something all the same, as a script does that breaks off.
      _ = try replicate(statement.label, from: leader, demand(of: place.session))
      throw error
    }
    if case .blocked = outcome { place.running.waiting.insert(name) }
    if let setting = replication.changedSetting(statement, outcome), let text = statement.text {
      clients.noteSetting(setting, String(decoding: text, as: UTF8.self), of: name)
    }
    // That a transaction has begun or come to nothing is logged, and concerns nobody else. The next
    // write takes it along.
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

  /// Hands to the followers what has been done to the leader's disk.
  /// - Parameter isAboutData: something was read.
  /// - Returns: false if nothing was done, and what was read may be old.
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
    // and `settle()` reports a disk error.
    _ = try? replicate("statements that waited", from: leader, isAboutData: false)
  }

  /// Waits until a write is as safe as it is to be.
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
    // What raft has answered is never lost, whatever a statement would put up with.
    return topology.kind == .raft ? [.majority, wanted] : [wanted]
  }

  /// Runs a statement over what a follower has. If it writes, it has written to a copy.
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
  /// It answers a word to the session itself, as BEGIN and SELECT 3 are, and tells of no data.
  fileprivate func isAboutSession(_ replication: ReplicationSupport) -> Bool {
    switch self {
    // `UPDATE 0` has looked for rows.
    case .tag(let text, _): !text.contains(where: \.isNumber)
    case .reply(.status(let text)): replication.sessionStatuses.contains(text)
    // Whoever waits is told more when there is more to tell.
    case .blocked: true
    default: false
    }
  }
}

extension ReplicationDemand {
  /// It waits until silent followers count no longer.
  fileprivate var isOfBrokers: Bool { if case .inSync? = copies { true } else { false } }
}

extension DiskOperation {
  /// It leaves other bytes behind.
  var isChange: Bool {
    switch self {
    case .write, .truncate, .rename, .remove: true
    case .create, .sync, .syncNames: false
    }
  }
}

/// Rows that are made while they are read: a sequence that they draw from moves on meanwhile, and
/// the followers have to hear of it.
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
