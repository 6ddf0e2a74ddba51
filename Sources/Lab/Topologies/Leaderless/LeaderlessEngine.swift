import EngineAPI
import Simulation

/// Runs a family on several nodes without a leader, with quorum reads and writes.
///
///     statement ─► coordinator ─► write: acknowledged by W nodes
///                              └► read:  runs over the union of the writes of R nodes
///
/// Each node holds a set of writes, and replicas merge their sets by union. A node's engine applies
/// the writes in the order of their coordinators' timestamps. So the last write wins, and replicas
/// with the same set have the same data.
///
/// Writes that every node has are periodically folded into a base image, which bounds memory. A
/// write that arrives later with an older timestamp is applied after them.
///
/// **Source:** D. B. Terry et al., "Managing Update Conflicts in Bayou", 1995, for replaying writes
/// in order. ``RingNode`` implements the quorums.
final class LeaderlessEngine: ClusterEngine {
  /// A write, with all that decides what it does.
  struct Write: Sendable {
    var statement: ClientStatement
    /// The engine is reseeded before it runs.
    var isRandom: Bool
    /// What brings a session to where it was typed.
    var preamble: [String]
    /// By the clock of the node that took it.
    var milliseconds: Int64
    var seed: UInt64
    var node: Int
  }

  /// An engine that has done some writes in order.
  final class Replica {
    let engine: any Engine
    let disk: RecordingDisk
    let clock: StatementClock
    /// By their times, without those that the base has.
    var done: [Int] = []
    var sessions: [String: any Session] = [:]
    /// Does again what came from elsewhere.
    var replaying: (session: any Session, preamble: [String])?

    init(engine: any Engine, disk: RecordingDisk, clock: StatementClock) {
      (self.engine, self.disk, self.clock) = (engine, disk, clock)
    }
  }

  /// A session with the engine that it needs: that may be no node's any longer.
  struct Place {
    let session: any Session
    let replica: Replica
  }

  /// So many writes that all nodes know are kept apart, and so many are named yet when they are
  /// not.
  static let foldedCount = 512
  /// As between Europe and the east of America.
  private static let distance = 40 * Ticks.millisecond
  static let nameCount = 32

  let family: Family
  let replication: ReplicationSupport
  let support: LeaderlessSupport
  let topology: Topology
  let environment: Environment
  /// What the first writes have come to, which all nodes know.
  private var base: DiskImage
  private(set) var baseCount = 0
  var world: World<RingNode>
  /// Behind those of the base. Sets of their numbers are what nodes exchange.
  private(set) var writes: [Write] = []
  /// The newest writes in words.
  private(set) var names: [String] = []
  var replicas: [Replica?]
  /// Has done every write, wherever it is known.
  private var archive: Replica?
  var serialOrder: PaxosLog
  var changes = 0
  var talk = MessageTrace()
  /// Statements so far: each draws for itself.
  private var statementCount: UInt64 = 0
  /// Statements that bring a client's session back at another engine.
  var preambles: [String: [String]] = [:]

  init(
    _ family: Family, _ support: LeaderlessSupport, on topology: Topology,
    _ environment: Environment
  ) throws(EngineError) {
    (self.family, self.topology, self.environment) = (family, topology, environment)
    (replication, self.support) = (family.replication, support)
    do throws(DiskError) { base = try environment.disk.image() } catch { throw .device(error) }
    let count = topology.nodeCount
    replicas = [Replica?](repeating: nil, count: count)
    var options = RingOptions()
    (options.replicaCount, options.merging) = (count, .set)
    options.readCount = topology.readCount ?? Quorum.size(of: count)
    options.writeCount = topology.writeCount ?? Quorum.size(of: count)
    world = World(
      (0..<count).map { RingNode(id: $0, nodeCount: count, options: options) },
      latency: .uniform(Ticks.millisecond, 3 * Ticks.millisecond), seed: environment.seed)
    if topology.dataCentreCount > 1 {
      world.network.places = (0..<count).map(topology.dataCentre(of:))
      world.network.distance = Self.distance
    }
    serialOrder = PaxosLog(nodeCount: count, seed: environment.seed)
    world.trace.isTold = true
    world.start()
    _ = try replica(of: 0)
  }

  // What is done to the cluster.

  var nodeCount: Int { topology.nodeCount }

  func apply(_ fault: Fault) {
    world.apply(fault)
    for node in replicas.indices where world.members[node].state == .stopped {
      replicas[node] = nil
    }
  }

  func join() throws(EngineError) -> Int { throw fixed() }

  func leave(_ node: Int) throws(EngineError) { throw fixed() }

  private func fixed() -> EngineError {
    EngineError(
      "unsupported", .unsupported, "without a leader nodes can't come and go yet",
      hint: "`\\topology \(family.name) quorum nodes=5` begins anew with five.")
  }

  func lines(after duration: Tick, countMax: Int) throws(EngineError) -> [Trace.Line] {
    let before = world
    world.trace.forgetLines()
    let end = world.now + duration
    var eventCount = 0
    while world.trace.lines.count < countMax, world.next(until: end) != nil {
      eventCount += 1
      if eventCount % 256 == 0, environment.budget.poll(taking: 0) != nil {
        world = before
        throw .interrupted()
      }
    }
    return world.trace.lines
  }

  // Writes.

  var writeCount: Int { baseCount + writes.count }

  /// What a node knows of, without the base.
  func known(to node: Int) -> [Int] {
    guard case .set(let numbers)? = world.members[node].node.cell(of: 0) else { return [] }
    return Array(numbers.dropFirst(baseCount))
  }

  func append(_ write: Write) -> Int {
    writes.append(write)
    if names.count == 2 * Self.nameCount { names.removeFirst(Self.nameCount) }
    names.append("n\(write.node + 1): \(write.statement.label)")
    return writeCount - 1
  }

  private func ordered(_ numbers: [Int]) -> [Int] {
    numbers.sorted {
      (writes[$0 - baseCount].milliseconds, $0) < (writes[$1 - baseCount].milliseconds, $1)
    }
  }

  func milliseconds(at node: Int) -> Int64 {
    let lead = world.now + world.members[node].clock.error(at: world.now)
    return environment.time.nowMilliseconds + Int64(lead / Ticks.millisecond)
  }

  func nextSeed() -> UInt64 {
    statementCount += 1
    return StableHash.hash(statementCount, seed: environment.seed)
  }

  // Replicas.

  /// A node's engine, having done what the node knows, or some other writes.
  func replica(of node: Int, having numbers: [Int]? = nil) throws(EngineError) -> Replica {
    let replica = try bring(replicas[node], to: ordered(numbers ?? known(to: node)))
    replica.clock.nowMilliseconds = milliseconds(at: node)
    replicas[node] = replica
    return replica
  }

  /// An engine that has done some writes and no others, in their order. One that has done the first
  /// of them goes on; otherwise there is a new one.
  private func bring(_ old: Replica?, to due: [Int]) throws(EngineError) -> Replica {
    let replica: Replica
    if let old, old.done.count <= due.count, old.done.elementsEqual(due.prefix(old.done.count)) {
      replica = old
    } else {
      replica = try opened()
    }
    for number in due.dropFirst(replica.done.count) {
      redo(writes[number - baseCount], in: replica)
      replica.done.append(number)
    }
    return replica
  }

  /// Puts all writes on the environment's disk: that is left when all nodes lose power.
  func keepAll() throws(EngineError) {
    let all = try bring(archive, to: ordered(Array(baseCount..<writeCount)))
    archive = all
    let image: DiskImage
    do throws(DiskError) {
      image = try all.disk.image()
      try environment.disk.restore(image)
    } catch { throw .device(error) }
    foldIfKnown(all, image)
  }

  /// Makes the base of writes that nobody lacks.
  private func foldIfKnown(_ all: Replica, _ image: DiskImage) {
    // The newest has not been told to anybody.
    guard writes.count > Self.foldedCount,
      replicas.indices.allSatisfy({ known(to: $0).count == writes.count - 1 }),
      let newest = writes.last, all.done.last == writeCount - 1,
      let before = try? opened()
    else { return }
    for number in all.done.dropLast() {
      redo(writes[number - baseCount], in: before)
    }
    guard let folded = try? before.disk.image() else { return }
    let done = all.done
    (base, baseCount, writes) = (folded, writeCount - 1, [newest])
    for (node, replica) in replicas.enumerated() {
      if let replica, replica.done == done || replica.done == done.dropLast() {
        replica.done = replica.done.count == done.count ? [baseCount] : []
      } else {
        replicas[node] = nil
      }
    }
    all.done = [baseCount]
  }

  private func opened() throws(EngineError) -> Replica {
    let disk = RecordingDisk(MemoryDisk(base))
    let clock = StatementClock(
      nowMilliseconds: environment.time.nowMilliseconds, stopwatch: environment.time)
    let engine = try family.open(
      Environment(
        time: clock, disk: disk, budget: environment.budget, seed: environment.seed,
        callDepthMax: environment.callDepthMax))
    return Replica(engine: engine, disk: disk, clock: clock)
  }

  /// Does a write again. One that fails may lack another one that is still to come; then all are
  /// done anew.
  private func redo(_ write: Write, in replica: Replica) {
    replica.clock.nowMilliseconds = write.milliseconds
    do throws(EngineError) {
      try replica.engine.advance()
      if replica.replaying?.preamble != write.preamble {
        replica.replaying?.session.close()
        let session = try replica.engine.openSession(named: "replication")
        replica.replaying = (session, write.preamble)
        for statement in write.preamble { _ = try session.execute(statement) }
      }
      if write.isRandom { replica.engine.reseed(write.seed) }
      if let session = replica.replaying?.session { _ = try write.statement.run(in: session) }
    } catch {}
    do throws(EngineError) { try replica.engine.settle() } catch {}
    _ = replica.disk.takeOperations()
  }

  // What an engine has to have.

  func openSession(named name: String) throws(EngineError) -> any Session {
    if name == ClusterCommand.sessionName { return ClusterSession(self) }
    return try LeaderlessSession(name, of: self)
  }

  var events = EventQueue()
  var recovery: any Snapshot { nodes }
  var preamble: [String]? { nil }
  var changeCount: Int? { changes }
  var nodes: any Snapshot { ReplicaSetsSnapshot(self) }

  var topics: [Topic] {
    [
      Topic("\(family.name).nodes", "the nodes, and which write each of them has"),
      Topic("\(family.name).messages", "what the nodes told each other for the last statement"),
    ] + (replicas.lazy.compactMap { $0 }.first?.engine.topics ?? [])
  }

  func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot {
    switch topic {
    case "\(family.name).nodes": return nodes
    case "\(family.name).messages": return MessagesSnapshot(family.name, talk)
    default:
      guard let node = replicas.indices.first(where: { world.members[$0].state == .running })
      else { throw ReplicationErrors.down(0) }
      return try replica(of: node).engine.snapshot(of: topic, arguments: arguments)
    }
  }
}
