import EngineAPI
import Experiments
import Simulation

/// A leaderless cluster in the style of Dynamo and Cassandra. Each node is a real engine that
/// stores only the token ranges that it replicates, and any node can coordinate a request.
///
///     statement ─► coordinator ─► token ─► replicas ─► wait for the consistency level
///                                             └─► down or silent: store a hint
///
/// The ring moves and compares cells, and the family's ``RingDatabase`` gives them meaning. All
/// state is on the environment's disk: the file `ring`, and each node's files under its name.
///
/// Invariants:
/// 1. A write succeeds only after the acknowledgments meet its consistency level. At ANY, a stored
///    hint is enough. A write that times out is not undone, and may be on some replicas.
/// 2. A read succeeds only after the responses meet its level. With read repair, a stale replica
///    counts only once it is repaired. So if R + W > N, a read includes a replica that acknowledged
///    each earlier write, unless the quorum is sloppy or the write is at ANY.
/// 3. Only the response of a node that was contacted counts, and it counts once.
/// 4. An operation ends at most once, in success or in a timeout (`RingOperation.close`).
///
/// `succeed` asserts 1 in `RingCluster+Writes` and 2 in `RingCluster+Reads`, and ``RingOperation``
/// asserts 3. `\shake` checks what clients observe under random faults.
///
/// **Source:** DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", 2007;
/// Cassandra 4.0, `StorageProxy`. **Differs:** all nodes share one ``placement``, so they never
/// disagree about the ring. Only their views of which nodes are up can differ.
package final class RingCluster: ClusterModel, FaultHandling, ShakeConfiguring, StateSaving,
  ViewCompleting
{
  /// Cassandra's `write_request_timeout_in_ms` and `read_request_timeout_in_ms`.
  package static let writeTimeout = 2 * Ticks.second
  package static let readTimeout = 5 * Ticks.second
  /// The one-way delay between data centers, about that between Europe and the eastern US.
  static let dataCenterDistance = 40 * Ticks.millisecond
  /// After a statement, its remaining messages get this long to arrive before the next one starts.
  private static let settlingTime = 5 * Ticks.millisecond
  private static let recentWriteCountMax = 10

  package unowned let cluster: Cluster
  package let family: Family
  package let settings: RingSettings
  package let environment: Environment
  package let database: any RingDatabase
  package let network: ClusterNetwork
  package let gossip: Gossiper
  /// All members by node number, including those that have left.
  package internal(set) var members: [RingMember] = []
  /// The ring that serves reads. A leaving node is still in it, and a joining node is not yet.
  package internal(set) var placement: Placement
  /// The current or last join or leave.
  package internal(set) var movement: RangeMovement?
  /// The last statement that contacted replicas.
  package private(set) var lastRun: StatementRun?
  package private(set) var recentWrites: [StatementRun] = []
  package private(set) var writeCount = 0
  /// Faults and other changes so far, for `\undo`.
  package var changes: Int {
    get { cluster.changes }
    set { cluster.changes = newValue }
  }
  let support: RingSupport
  let errors: ReplicationErrors
  let reference = NodeTime.Reference()
  var lastWriteStart: Tick?
  var followed: FollowedWrite?
  /// The trees that differed in the last repair of each table, for `\view merkle`.
  var repairedDifferences: [UInt32: [MerkleComparison]] = [:]
  private var isOpen = false

  init(_ cluster: Cluster, _ support: RingSupport) {
    (self.cluster, self.support, settings) = (cluster, support, cluster.topology.ring)
    (family, environment, network) = (cluster.family, cluster.environment, cluster.network)
    (errors, database) = (family.replication.errors, support.makeDatabase(settings))
    gossip = Gossiper(network, seed: environment.seed)
    placement = Placement(TokenRing(locations: settings.locations, tokensPerNode: 1))
    // With one heartbeat per second, phi grows by log10(e) in each second of silence.
    if let delay = settings.failoverDelay { gossip.phiMax = Ticks.inMilliseconds(delay) / 2302.6 }
    let deployment = cluster.deployment
    let roundTrip = deployment.regions.isEmpty ? deployment.givenRoundTrip : deployment.roundTrip
    network.links.crossDataCenterDelay = roundTrip.map { $0 / 2 } ?? Self.dataCenterDistance
    cluster.pacing = .init(afterStatement: 0, afterCommand: Self.settlingTime, blocksDrivers: false)
  }

  private static func newRing(_ settings: RingSettings) -> RingFile {
    let ring = TokenRing(locations: settings.locations, tokensPerNode: settings.tokensPerNode)
    let nodes = ring.locations.enumerated().map {
      RingFile.Node(location: $1, status: .normal, tokens: ring.tokens(of: $0))
    }
    return RingFile(elapsed: 0, nodes: nodes)
  }

  /// - Returns: nil for a new cluster.
  private func storedRing() throws(EngineError) -> RingFile? {
    let disk = environment.disk
    if let file = try RingFile.read(from: disk) { return file }
    guard let last = try cluster.storedNodes().last else { return nil }
    guard let salvage = disk.salvage else { throw disk.unreadable(RingFile.name, "is missing") }
    let file = Self.newRing(settings)
    salvage.note(
      "the ring has its original tokens again, which hides rows that \\join or \\leave had moved"
        + (last < file.nodes.count ? "" : ", and the nodes that had joined"))
    try file.write(to: disk)
    return file
  }

  package func open() throws(EngineError) {
    let stored = try storedRing()
    let (file, isNew) = (stored ?? Self.newRing(settings), stored == nil)
    (placement, network.elapsed) = (Placement(file.ring(of: [.normal, .leaving])), file.elapsed)
    var standalone = DiskImage()
    if isNew {
      do throws(DiskError) {
        standalone = try environment.disk.image()
        try environment.disk.restore(DiskImage())
      } catch { throw .device(error) }
    }
    for node in file.nodes { try addMember(at: node.location, node.status) }
    // Gossip begins with the peers that are running.
    for member in present { network.apply(.start(member.id)) }
    let ids = present.map(\.id)
    try startStored(ids, isNew: isNew)
    isOpen = true
    guard isNew else {
      try database.synchronize(self)
      if environment.disk.salvage?.losses.isEmpty == false {
        for node in ids where isRunning(node) { repairRanges(of: node) }
      }
      return resumeMovement(of: file)
    }
    try database.load(environment(time: environment.time, disk: MemoryDisk(standalone)), into: self)
    for member in present { try member.sync() }
    try save()
  }

  /// In a salvage, the damaged nodes start last, because their schema may be incomplete.
  private func startStored(_ ids: [Int], isNew: Bool) throws(EngineError) {
    let stored = try cluster.storedNodes()
    for node in ids where !isNew {
      cluster.nodes[node].disk.isSalvageable = false
      guard !stored.contains(node), members[node].status != .joining else { continue }
      cluster.damage[node] = members[node].disk.unreadable("*", "is missing")
    }
    try cluster.startStored(ids, with: cluster.start)
    guard environment.disk.salvage != nil else { return }
    let damaged = cluster.damagedNodes.map(\.node.id)
    try database.synchronize(self)
    for node in damaged { try cluster.acceptDamage(of: node) }
    try cluster.startStored(damaged, with: cluster.start)
    try cluster.requireIntactNode(among: ids)
  }

  @discardableResult
  func addMember(at location: NodeLocation, _ status: RingMember.Status) throws(EngineError)
    -> RingMember
  {
    let id = members.count
    let node = try cluster.addNode(prefix: "n\(id + 1)-")
    node.hasLeft = status == .left
    let time = NodeTime(id, network, reference, stopwatch: environment.time)
    members.append(RingMember(id, location, status, disk: node.disk, time: time))
    network.links.dataCenters = members.map(\.location.dataCenter)
    if status != .left { gossip.add(id) }
    return members[id]
  }

  package func save() throws(EngineError) {
    let nodes = members.map { member in
      let ring = member.status == .joining ? movement?.future.ring : placement.ring
      return RingFile.Node(
        location: member.location, status: member.status, tokens: ring?.tokens(of: member.id) ?? [])
    }
    try RingFile(elapsed: network.elapsed, nodes: nodes).write(to: environment.disk)
  }

  // MARK: - Nodes

  /// The members that have not left.
  package var present: [RingMember] { members.filter { $0.status != .left } }

  package func isRunning(_ node: Int) -> Bool { network.state(of: node) == .running }

  func presentMember(_ node: Int) throws(EngineError) -> RingMember {
    members[try cluster.presentNode(node).id]
  }

  package var defaultNode: Int {
    let serving = servingNodes
    return ClientPosition(in: cluster).nearest(among: serving) ?? serving.first ?? 0
  }

  package var readRoutes: [ReadRoute] { [] }

  private var servingNodes: [Int] { members.indices.filter { acceptsClients(on: $0) } }

  /// The coordinator of a client that names no node: a live node in the nearest data center.
  func coordinator(for position: ClientPosition, besides failed: Int? = nil) -> Int? {
    let serving = servingNodes
    guard let nearest = position.nearest(among: serving) else { return nil }
    let dataCenter = members[nearest].location.dataCenter
    return position.choose(
      among: serving.filter { $0 != failed && members[$0].location.dataCenter == dataCenter })
  }

  private func environment(time: any TimeSource, disk: any Disk, salt: String = "") -> Environment {
    cluster.environment(time, disk, seed: StableHash.hash(salt, seed: environment.seed))
  }

  /// Cassandra opens its client port only after a node has joined.
  package func acceptsClients(on node: Int) -> Bool {
    members[node].status == .normal || members[node].status == .leaving
  }

  package func engine(of node: Int) -> (any Engine)? { members[node].replica?.engine }

  package func start(_ node: Int) throws(EngineError) {
    let member = members[node]
    member.writerID = try cluster.nodes[node].writerID()
    // Each node must generate different UUIDs, also across restarts with a clock that starts again.
    let ahead = reference.last >= network.microseconds ? reference.last : 0
    let salt =
      "\(member.name) \(network.life(of: member.id)) \(network.microseconds) \(ahead)"
    let disk = FolderDisk("data-", of: member.disk)
    let replica = try database.openReplica(
      member, environment(time: member.time, disk: disk, salt: salt), in: self)
    let store = try NodeStore(member.disk, time: member.time)
    member.process = RingMember.Process(replica: replica, store: store)
    (member.hintTargets, member.time.last) = (NodeSet(), 0)
    reference.last = max(reference.last, replica.lastTimestamp)
    gossip.start(member.id) { [self] in doPeriodicWork(on: member) }
    if isOpen { try database.synchronize(self) }
  }

  private func doPeriodicWork(on member: RingMember) {
    attempt(on: member.id) { (process) throws(EngineError) in
      if process.store.hasUnsyncedWrites { try member.sync() }
      try replayBatches(on: member, process.store)
    }
    deliverHints(from: member)
    database.didGossip(on: member, in: self)
  }

  package func stop(_ node: Int) {
    guard let process = members[node].process.take() else { return }
    members[node].lostRecordCount = process.replica.engine.unsyncedWrites.recordCount
    noteStop(of: node, process)
  }

  /// Lets in-flight updates reach a replica or become a hint first.
  package func close() throws(EngineError) {
    if let start = lastWriteStart {
      network.wait(atMost: start + Self.writeTimeout - network.now) { false }
    }
    for process in members.compactMap(\.process) {
      try process.replica.engine.close()
      try process.store.close()
    }
  }

  /// Runs work on a node. An error is recorded, and the node then does not respond.
  @discardableResult
  func attempt<Value>(
    on node: Int, _ run: StatementRun? = nil,
    _ work: (RingMember.Process) throws(EngineError) -> Value
  ) -> Value? {
    guard let process = members[node].process else { return nil }
    do throws(EngineError) { return try work(process) } catch {
      run?.replicaFailure = error
      network.note("fails: \(error.message)", at: node)
      return nil
    }
  }

  // MARK: - Placement

  /// The replicas of a token and the responses that a level needs from them.
  package func plan(
    _ table: RingTable, token: Int64, at level: ConsistencyLevel, from coordinator: Int,
    isWrite: Bool
  ) -> ReplicaPlan {
    let replicas = placement.replicas(of: token, table.strategy)
    // During a join or leave, writes also go to the future replicas, so that those miss nothing.
    var pending: [Int] = []
    if isWrite, let movement, !movement.isFinished {
      pending = movement.future.replicas(of: token, table.strategy).filter {
        !replicas.contains($0)
      }
    }
    var requirement = Requirement(
      level, replicas: replicas, pending: pending, table.strategy,
      dataCenter: members[coordinator].location.dataCenter,
      locations: (movement?.future ?? placement).ring.locations)
    // A sloppy quorum also counts the next nodes on the ring, which hold the write as a hint.
    var fallbacks: [Int] = []
    if level.isSloppy {
      fallbacks = placement.ring.preferenceList(at: placement.ring.index(of: token))
        .filter { !replicas.contains($0) && !pending.contains($0) }
      requirement.allow(fallbacks)
    }
    return ReplicaPlan(
      table: table, level: level, replicas: replicas, pending: pending, fallbacks: fallbacks,
      requirement: requirement, live: gossip.liveNodes[coordinator])
  }

  /// - Throws: the family's Unavailable error if too few replicas are up.
  package func availablePlan(
    for partition: PartitionData, at level: ConsistencyLevel, from coordinator: Int, isWrite: Bool
  ) throws(EngineError) -> ReplicaPlan {
    guard let table = database.table(partition.table) else {
      throw EngineError("reference", .reference, "the table was dropped during the request")
    }
    let plan = plan(table, token: partition.token, at: level, from: coordinator, isWrite: isWrite)
    guard plan.isAvailable else { throw unavailable(plan, from: coordinator) }
    return plan
  }

  /// Writes partitions directly to their replicas, to fill a new cluster.
  package func distribute(_ partitions: [PartitionData]) throws(EngineError) {
    // A ring copies one partition at a time, so it can always be stopped while it opens.
    cluster.isCopyingData = cluster.isOpening
    try cluster.stopCopyingIfInterrupted()
    try environment.budget.checkLimits(taking: partitions.reduce(0) { $0 + $1.sizeBytes })
    for partition in partitions {
      guard let table = database.table(partition.table) else { continue }
      for node in placement.replicas(of: partition.token, table.strategy) {
        _ = try members[node].replica?.apply(partition, isBulkLoad: true)
      }
    }
  }

  // MARK: - Statements

  package func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection {
    RingClient(try database.connect(client, to: self), of: self)
  }

  func begin(_ label: String, at coordinator: Int) throws(EngineError)
    -> StatementRun
  {
    let member = try presentMember(coordinator)
    guard isRunning(coordinator) else { throw ReplicationErrors.down(coordinator) }
    guard member.status != .joining else {
      throw EngineError(
        "IsBootstrapping", .conflict, "\(member.name) is still joining and accepts no clients",
        hint: "`\\advance 10s` lets it finish streaming.")
    }
    return StatementRun(
      label, at: coordinator, Waiter(cluster, on: coordinator), start: network.now)
  }

  /// A waiter for a part of a statement that starts in a callback.
  package func makeWaiter(for run: StatementRun) -> Waiter { Waiter(cluster, on: run.coordinator) }

  func finish(_ run: StatementRun) {
    run.end = network.now
    guard !run.operations.isEmpty || !run.activity.events.isEmpty else { return }
    lastRun = run
    guard !run.updates.isEmpty else { return }
    (writeCount, changes) = (writeCount + 1, changes + 1)
    if recentWrites.count == Self.recentWriteCountMax { recentWrites.removeFirst() }
    recentWrites.append(run)
  }

  /// Gives messages in flight a few milliseconds, as the time between two statements would.
  func settle(_ activity: Activity) {
    network.wait(atMost: Self.settlingTime) { activity.inFlightCount == 0 }
  }
}
