import EngineAPI
import Simulation

/// Runs a family on several nodes with one leader, by replicating the leader's disk writes.
///
///     statement ─► leader's engine ─► disk writes ─► Raft log ─► majority ─► result
///                                                       └──► followers' disks
///
/// The nodes communicate over a simulated network, so the same statements always give the same
/// result. Faults are statements too (``FaultConsole``), which makes `\undo`, `\fork` and
/// `\prove` work as they do on a single engine.
///
/// Invariants:
/// 1. A node's disk holds the committed entries, in log order.
/// 2. The leader's engine reflects its whole log. A deposed leader's engine is discarded.
/// 3. The environment's disk holds all committed and all acknowledged writes. It is synced, as a
///    Raft log is before a node responds, so it survives `\crash`.
/// 4. A client's session is on one node at a time.
final class LogShippingCluster: ClusterEngine {
  /// The client timeout, in simulated time.
  static let clientTimeout = 5 * Ticks.second
  /// The maximum number of nodes over the cluster's lifetime, including those that have left.
  static let nodeSlotCount = 16

  let family: Family
  let replication: ReplicationSupport
  let topology: Topology
  let environment: Environment
  /// The Raft simulation, with a slot for every node that may join later.
  var world: World<RaftNode>
  let machines: [ReplicaMachine]
  /// The nodes that have joined and not left.
  var present: NodeSet
  var steps = StepStore()
  var committed = CommittedLog()
  var persisted = PersistedLog()
  var clients = ClientSessionState()
  /// The number of faults and writes so far.
  var changes = 0
  /// The messages of the last statement, for `\view messages`.
  var messageTrace = MessageTrace()
  var wallClock = WallClockFollower()
  /// The last request number. It counts down to avoid colliding with the world's, which count up.
  private var requestNumber = 0
  /// Events collected from the nodes' engines, including discarded ones, and not yet delivered.
  var gatheredEvents = EventQueue()
  /// The views of the first leader's engine. They are listed while no engine is open.
  private(set) var initialTopics: [Topic] = []

  init(_ family: Family, on topology: Topology, _ environment: Environment) throws(EngineError) {
    (self.family, self.topology, self.environment) = (family, topology, environment)
    replication = family.replication
    let (image, members) = try Self.stored(on: environment.disk)
    machines = (0..<Self.nodeSlotCount).map { _ in ReplicaMachine(image) }
    let voters = members ?? NodeSet(count: topology.nodeCount)
    present = voters
    let options = topology.options(for: replication)
    world = World(
      (0..<Self.nodeSlotCount).map { RaftNode(id: $0, voters: voters, options: options) },
      latency: .uniform(Ticks.millisecond, 3 * Ticks.millisecond), seed: environment.seed)
    world.trace.isEnabled = true
    for node in voters.nodes { world.start(node) }
    // Start an election on the first voter, so that the initial leader is the lowest-numbered node.
    world.step(voters.nodes.first ?? 0) { node, effects in
      node.startElection(isTransfer: true, &effects)
    }
    drive(until: world.now + 100 * Ticks.millisecond)
    catchUp()
    initialTopics = try leadingEngine().running.engine.topics
  }

  // MARK: - Time

  /// Runs the simulation until `end` or until the condition holds.
  /// - Returns: whether the condition holds.
  @discardableResult
  func drive(until end: Tick, _ isDone: () -> Bool = { false }) -> Bool {
    while !isDone() {
      guard let result = world.next(until: end) else { return isDone() }
      if case .step(let node) = result { committed.record(world.members[node].node) }
    }
    return true
  }

  func lines(after duration: Tick, countMax: Int) throws(EngineError) -> [Trace.Line] {
    // Roll back on interrupt, because replay could not reproduce the partial progress.
    let before = (world, committed)
    world.trace.clearLines()
    let end = world.now + duration
    var eventCount = 0
    while world.trace.lines.count < countMax, let result = world.next(until: end) {
      if case .step(let node) = result { committed.record(world.members[node].node) }
      eventCount += 1
      if eventCount % 256 == 0, environment.budget.poll(taking: 0) != nil {
        (world, committed) = before
        throw .interrupted()
      }
    }
    catchUp()
    return world.trace.lines
  }

  /// Unless drivers are served, time between the nodes passes only on command or while a statement
  /// waits, so that the user can inspect each state.
  func advance() throws(EngineError) {
    if let passed = wallClock.takeElapsedTime(on: environment.time) {
      drive(until: world.now + passed)
      world.trace.clearLines()
      catchUp()
    }
    guard let leader = world.leader, let running = machines[leader].running else { return }
    set(running.clock, of: leader)
    try running.engine.advance()
    replicateFinishedWaits()
  }

  /// How far the cluster's time is ahead of the environment's clock, due to elections and waits.
  var leadMilliseconds: Int64 { Int64((world.now - wallClock.followed) / Ticks.millisecond) }

  func set(_ clock: StatementClock, of node: Int) {
    let error = world.members[node].clock.error(at: world.now)
    clock.nowMilliseconds =
      environment.time.nowMilliseconds + leadMilliseconds + Int64(error / Ticks.millisecond)
  }

  /// Passes a request straight to the leader, so that no event can intervene between its engine's
  /// changes and their log entry.
  /// - Returns: the request number, which identifies the reply.
  func submit(_ node: Int, for command: Command) -> Int {
    requestNumber -= 1
    let request = ClientRequest(number: requestNumber, command: command)
    world.step(node) { node, effects in node.handle(request, &effects) }
    committed.record(world.members[node].node)
    return request.number
  }

  // MARK: - Engines

  /// Returns a node's engine, opening it if necessary. A leader's engine reflects its whole log,
  /// and a follower's only the committed entries.
  func engine(of node: Int) throws(EngineError) -> ReplicaMachine.Running {
    let machine = machines[node]
    if let running = machine.running {
      set(running.clock, of: node)
      return running
    }
    let running = try openEngine(of: node)
    machine.running = running
    if world.members[node].node.isLeader { reconnectListeners(at: node) }
    return running
  }

  /// A new engine over a copy of a node's data.
  func openEngine(of node: Int) throws(EngineError) -> ReplicaMachine.Running {
    let (machine, protocolNode) = (machines[node], world.members[node].node)
    if protocolNode.isLeader { copyDiskIfTooStale(node) }
    let copy: MemoryDisk
    do throws(DiskError) {
      copy = MemoryDisk(try machine.disk.image())
      if protocolNode.isLeader, machine.appliedIndex < protocolNode.log.lastIndex {
        for index in machine.appliedIndex + 1...protocolNode.log.lastIndex {
          guard let number = step(at: index, in: protocolNode.log) else { continue }
          try steps[number]?.apply(to: copy)
        }
      }
    } catch { throw .device(error) }
    return try open(over: copy, at: node, protocolNode)
  }

  private func open(over copy: MemoryDisk, at node: Int, _ protocolNode: RaftNode)
    throws(EngineError) -> ReplicaMachine.Running
  {
    let disk = RecordingDisk(copy)
    let clock = StatementClock(stopwatch: environment.time)
    set(clock, of: node)
    // Seed by term and log index, so that a new leader does not repeat its predecessor's random
    // values.
    let logPosition =
      UInt64(protocolNode.currentTerm) << 40 | UInt64(protocolNode.log.lastIndex) << 8
    let engine = try family.open(
      Environment(
        time: clock, disk: disk, budget: environment.budget,
        seed: StableHash.hash(logPosition | UInt64(node), seed: environment.seed),
        callDepthMax: environment.callDepthMax))
    let running = ReplicaMachine.Running(
      engine: engine, disk: disk, clock: clock, index: machines[node].appliedIndex,
      term: protocolNode.isLeader ? protocolNode.currentTerm : nil)
    running.pendingOperations = disk.takeOperations()
    return running
  }

  /// Returns the leader, waiting for an election if necessary.
  func waitForLeader() throws(EngineError) -> Int {
    drive(until: world.now + Self.clientTimeout) { world.leader != nil }
    catchUp()
    guard let leader = world.leader else { throw ReplicationErrors.noLeader() }
    return leader
  }

  /// The leader and its engine.
  func leadingEngine() throws(EngineError) -> (node: Int, running: ReplicaMachine.Running) {
    let leader = try waitForLeader()
    return (leader, try engine(of: leader))
  }

  /// An open engine for views and completion, preferably the leader's.
  var availableEngine: (any Engine)? {
    if let leader = world.leader, let running = machines[leader].running { return running.engine }
    return machines.lazy.compactMap(\.running).first?.engine
  }
}
