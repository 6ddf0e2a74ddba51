import EngineAPI
import Simulation

/// The machines and the network of every topology. A ``ClusterModel`` supplies the protocol.
///
///     ClusterSession ─► ClusterConnection ─► ClusterModel ─► engines on NodeMachines
///                                                ▲ ▼
///                                           ClusterNetwork
///
/// Invariants:
/// 1. All durable state is on the environment's disk, of which the nodes' disks are parts.
/// 2. A stopped node has no engine, and no statement waits for it as its client's node.
/// 3. Only a client's own statement can be interrupted. Work between nodes runs to its end.
package final class Cluster {
  /// How far a statement or a command moves time besides its own waits.
  struct Pacing {
    /// How long the remaining messages of a statement, and of a command, get to arrive.
    var afterStatement = 5 * Ticks.millisecond
    var afterCommand = 20 * Ticks.millisecond
    /// Whether a served driver waits in real time. If not, time skips ahead, as at the prompt.
    var blocksDrivers = true
    /// The shortest sleep of an idle server. It catches up before each statement anyway.
    var idleMilliseconds: Int64 = 0
    /// Whether `\view messages` lists everything that happened during a statement.
    var listsAllMessages = false
    /// Whether `\play` starts in slow motion, because the timeouts are too short to follow.
    var playsSlowly = false

    /// Leaves messages in flight, so that a user can follow them with `\step`.
    static let stepwise = Pacing(
      afterStatement: 0, afterCommand: 0, blocksDrivers: false, idleMilliseconds: 500,
      listsAllMessages: true)
  }

  /// The highest number of nodes, including those that have left.
  package static let nodeCountMax = ClusterNetwork.nodeCountMax

  package let family: Family
  package let settings: ClusterSettings
  package let network: ClusterNetwork
  /// Includes the nodes that have left.
  package internal(set) var nodes: [NodeMachine] = []
  /// The events for clients' sessions.
  package var events = EventQueue()
  /// Faults and writes so far. The model increases it for each statement that changes something,
  /// because `\undo` steps over the others.
  package var changes = 0
  let environment: Environment
  /// The fibers of the nodes' engines and of the clients' statements.
  let fibers: FiberGroup
  package let topology: Topology
  var pacing = Pacing()
  /// Whether `loupe serve` gives each node a port.
  var hasNodePorts = true
  /// The port that status commands show unless the nodes have real ones.
  var port = 0
  var model: (any ClusterModel)? {
    didSet { capabilities = ClusterCapabilities(of: model, on: self) }
  }
  package private(set) lazy var capabilities = ClusterCapabilities(of: nil, on: self)
  var pending: [PendingStatement] = []
  /// Statements that wait for an earlier one of their client, oldest first.
  var queue: [QueuedStatement] = []
  /// Statements that are blocked inside an engine.
  var engineWaits: [EngineWait] = []
  var conditions: [Condition] = []
  /// The ``LogReplicating/epochs`` of the cluster that this one replaces; empty if there is none.
  package internal(set) var earlierEpochs: [Int] = []
  /// The node that the running statement has told to shut down, once the statement has ended.
  package var requestedStop: (node: Int, mode: StopMode)?
  /// By node: why it stays stopped. See `Cluster+Damage.swift`.
  var damage: [Int: EngineError] = [:]
  /// The nodes that may have lacked some writes when the cluster was last saved without damage.
  var behind: [Int] = []
  var isOpening = true
  var faultMemory = FaultMemory()
  /// Sends requests whenever time passes. The engine's host owns it.
  weak var load: LoadRunner?
  package internal(set) var ledger = WriteLedger()
  /// Whether the node that is being stopped keeps the unsynced contents of its files.
  package internal(set) var keepsPageCache = false
  /// By node: when it will have served the requests in its queue.
  var busyUntil: [Int: Tick] = [:]
  /// By node: the requests that enter its queue when its pause ends.
  var heldRequests: [Int: [() -> Void]] = [:]
  /// The record of the statement that the prompt is waiting for.
  var typedTrip: StatementTrip?
  /// Whether the cluster runs a schedule of `\shake` or a demo. Concurrent statements are then not
  /// a load's, every step of the protocols runs on the network, and lost messages stay lost.
  let runsSchedule: Bool
  /// Counts the requests that a load has spread over several nodes.
  private var routedCount = 0
  /// Whether the cluster has been dropped. Its disk may then belong to its successor.
  package private(set) var isShutDown = false
  private var seedCount: UInt64 = 0
  /// Set while a new cluster takes over much data. Nothing is lost if that is given up.
  var isCopyingData = false

  /// Storage for a service that runs beside the nodes and never fails, such as a lease store.
  package private(set) lazy var sharedDisk = FolderDisk(
    "\(ClusterFile.prefix)shared-", of: environment.disk)

  init(
    _ family: Family, _ topology: Topology, _ settings: ClusterSettings, _ environment: Environment,
    runsSchedule: Bool = false
  ) {
    (self.family, self.topology, self.runsSchedule) = (family, topology, runsSchedule)
    (self.settings, self.environment) = (settings, environment)
    fibers = FiberGroup(callDepthMax: environment.callDepthMax)
    network = ClusterNetwork(time: environment.time, seed: environment.seed)
    network.links.retransmits = !runsSchedule
  }

  /// Saved schedules of `raft`, `replicas` and `sharded` depend on these slower links.
  func slowLinksForSchedules() {
    if runsSchedule { network.links.latency = .uniform(Ticks.millisecond, 3 * Ticks.millisecond) }
  }

  /// The next of the nodes among which a driver spreads its requests. It takes turns among those
  /// within 15 ms of the nearest, as MongoDB's drivers do. `\slow` is no distance from a client.
  package func spread(among candidates: [Int], from origin: Int?) -> Int? {
    let trips = candidates.map { 2 * distance(from: origin, to: $0) }
    guard let least = trips.min() else { return nil }
    let near = zip(candidates, trips).filter { $1 <= least + 15 * Ticks.millisecond }
    routedCount += 1
    // A plain rotation could send all reads to one node, and all writes to another.
    return near[Int(StableHash.hash(UInt64(routedCount)) % UInt64(near.count))].0
  }

  /// Breaks the reference cycles through pending work.
  func shutDown() {
    isShutDown = true
    for statement in pending {
      (statement.done, statement.onCancel, statement.heldPacket) = (nil, nil, nil)
    }
    for node in nodes { node.detachEngines() }
    fibers.abandon()
    model?.release()
    (pending, queue, engineWaits, conditions, model) = ([], [], [], [], nil)
    heldRequests = [:]
    network.shutDown()
  }

  // MARK: - Nodes

  /// The nodes that have not left.
  package var present: [NodeMachine] { nodes.filter { !$0.hasLeft } }

  /// Whether a node is neither stopped nor paused.
  package func isRunning(_ node: Int) -> Bool { network.state(of: node) == .running }

  /// The address that status commands and discovery report. It must not be stored.
  package func address(of node: Int) -> NodeAddress {
    node < network.addresses.count
      ? network.addresses[node] : NodeAddress(host: nodes[node].name, port: port)
  }

  /// Reads a name such as `n2`, or a role such as `primary`.
  package func node(named name: some StringProtocol) throws(EngineError) -> NodeMachine {
    try presentNode(try Fault.node(try resolvingRole(String(name)), nodeCount: nodes.count))
  }

  func presentNode(_ node: Int) throws(EngineError) -> NodeMachine {
    guard !nodes[node].hasLeft else {
      throw EngineError(
        "removed", .usage, "\(nodes[node].name) has left the cluster",
        hint: "\\nodes lists the nodes.")
    }
    return nodes[node]
  }

  /// The limits of a statement.
  package var budget: StatementBudget { environment.budget }
  var strictness: Strictness { environment.strictness }

  /// An environment for an engine on a node. Each one has a different seed, so that no two engines
  /// generate the same IDs.
  package func environment(of node: Int, disk: any Disk) -> Environment {
    seedCount += 1
    let salt = "\(node) \(seedCount) \(network.microseconds) \(openedSizeBytes)"
    return environment(nodes[node], disk, seed: StableHash.hash(salt, seed: environment.seed))
  }

  func environment(_ time: any TimeSource, _ disk: any Disk, seed: UInt64) -> Environment {
    var own = Environment(
      time: time, disk: disk, budget: budget, seed: seed, callDepthMax: environment.callDepthMax,
      fibers: fibers)
    own.isClusterNode = true
    return own
  }

  /// Distinguishes a reopened cluster from its earlier runs even if the clock and the seed are the
  /// same.
  private lazy var openedSizeBytes: Int = ((try? environment.disk.names()) ?? []).reduce(0) {
    $0 + ((try? environment.disk.open($1, create: false).sizeBytes) ?? 0)
  }

  /// Adds a stopped node.
  /// - Parameter prefix: the start of its files' names, which is part of a model's stored format.
  func addNode(prefix: String? = nil) throws(EngineError) -> NodeMachine {
    let id = nodes.count
    guard id < Self.nodeCountMax else {
      throw .cluster("a cluster can have at most \(Self.nodeCountMax) nodes, including former ones")
    }
    let disk = FolderDisk(prefix ?? "\(ClusterFile.prefix)n\(id + 1)-", of: environment.disk)
    nodes.append(NodeMachine(id, disk: disk, network, stopwatch: environment.time))
    return nodes[id]
  }

  /// Stops a node permanently.
  func remove(_ node: Int) throws(EngineError) {
    try apply(.stop(node))
    nodes[node].hasLeft = true
  }

  // MARK: - Faults

  /// Applies a fault. A model can use it to shut down or restart a node.
  package func apply(_ fault: Fault) throws(EngineError) {
    for node in fault.nodes { _ = try presentNode(node) }
    if faultMemory.isEnabled, let model {
      faultMemory = faultMemory.remembering(ClusterPicture(model), before: fault)
    }
    switch fault {
    case .stop(let node):
      guard network.state(of: node) != .stopped else { return }
      try stop(node, because: nil)
    case .start(let node) where network.state(of: node) == .stopped: try start(node)
    default: network.apply(fault)
    }
    if fault == .heal { reconnectClients() }
    capabilities.faults.didApply(fault)
  }

  /// Lets Ctrl-C stop `\topology`, although a cluster otherwise defers it.
  package func stopCopyingIfInterrupted() throws(EngineError) {
    if isCopyingData, environment.interrupt.cause != nil { throw .interrupted() }
  }

  func start(_ node: Int) throws(EngineError) {
    try requireIntact(node)
    try stopCopyingIfInterrupted()
    let scope = exchange(&strictness.scope, with: .exempt)
    defer { strictness.scope = scope }
    nodes[node].hasPower = true
    network.unplugged.remove(node)
    network.apply(.start(node))
    do throws(EngineError) { try model?.start(node) } catch {
      try stop(node, because: error)
      var error = error
      if error.category == .device, nodes[node].disk.capacityBytes != nil {
        error.hint = "The node's disk is full. `\\disk \(nodes[node].name) ok` makes room."
      }
      throw error
    }
    network.every(Ticks.second, on: node) { [unowned self] in advanceEngines(of: node) }
  }

  private func stop(_ node: Int, because error: EngineError?) throws(EngineError) {
    let engines = engines(of: node)
    network.apply(.stop(node))
    busyUntil[node] = nil
    nodes[node].heldPushes = []
    nodes[node].detachEngines()
    for engine in engines { fibers.abandon(ownedBy: engine) }
    model?.stop(node)
    assert(model?.engine(of: node) == nil, "a stopped node has no engine")
    engineWaits.removeAll { wait in engines.contains { ObjectIdentifier($0) == wait.engine } }
    dropConnections(to: node, with: error)
    withExtendedLifetime(engines) { fibers.abandon(ownedBy: nodes[node]) }
    do throws(DiskError) { try nodes[node].disk.crash() } catch { throw .device(error) }
  }

  /// Runs a node's background work. An error crashes the node, like a server that cannot write its
  /// log.
  @discardableResult
  package func attempt<Value>(on node: Int, _ work: () throws(EngineError) -> Value) -> Value? {
    let wasDeferred = environment.interrupt.setDeferred(true)
    defer { environment.interrupt.setDeferred(wasDeferred) }
    let scope = exchange(&strictness.scope, with: .exempt)
    defer { strictness.scope = scope }
    do throws(EngineError) { return try work() } catch {
      crash(node, because: error)
      return nil
    }
  }

  /// Stops a node that cannot continue. Its clients get the error.
  ///
  /// Only the process ends, so the operating system still writes its files, which can hold writes
  /// that were acknowledged without a sync. After a failed sync, it may have dropped them.
  package func crash(_ node: Int, because error: EngineError) {
    guard network.state(of: node) != .stopped else { return }
    network.note("crashes: \(error.message)", at: node)
    if isOpening, error.category == .corruption { damage[node] = error }
    faultMemory.boxes[node] = nil
    let machine = nodes[node]
    let isKept = machine.hasPower && !machine.disk.hasFailedSync && (try? machine.sync()) != nil
    let wasKept = exchange(&keepsPageCache, with: isKept)
    try? stop(node, because: error)
    keepsPageCache = wasKept
    capabilities.faults.didApply(.stop(node))
  }

  func advanceEngines(of node: Int) {
    guard isRunning(node) else { return }
    let scope = exchange(&strictness.scope, with: .enforced)
    defer { strictness.scope = scope }
    do throws(EngineError) { try capabilities.hosting.advanceEngines(of: node) } catch {
      network.note("fails: \(error.message)", at: node)
    }
  }
}
