import EngineAPI
import Simulation

/// The machines and the network of a cluster whose protocol a family supplies.
///
///     NativeClusterSession ─► ClusterConnection ─► ClusterModel ─► engines on NodeMachines
///                                               ▲ ▼
///                                          ClusterNetwork
///
/// Invariants:
/// 1. All durable state is on the nodes' disks, which are parts of the environment's disk.
/// 2. Links keep messages in order, as TCP does. They can still lose or duplicate them.
/// 3. Only a client's own statement can be interrupted. Work between nodes runs to its end.
package final class Cluster {
  /// The highest number of nodes, including those that have left.
  package static let nodeCountMax = 24

  package let family: Family
  package let settings: ClusterSettings
  package let network: ClusterNetwork
  /// Includes the nodes that have left.
  package private(set) var nodes: [NodeMachine] = []
  /// The events for clients' sessions.
  package var events = EventQueue()
  /// Faults and writes so far. The model increases it for each statement that changes something,
  /// because `\undo` steps over the others.
  package var changes = 0
  let environment: Environment
  private let port: Int
  private var storedModel: (any ClusterModel)?
  var pending: [PendingStatement] = []
  /// Statements that are blocked inside an engine, by the engine and the session's name.
  var engineWaits: [(engine: ObjectIdentifier, session: String, done: Completion<Outcome>)] = []
  private var seedCount: UInt64 = 0

  /// Storage for a service that runs beside the nodes and never fails, such as a lease store.
  package private(set) lazy var sharedDisk = FolderDisk(
    "\(ClusterFile.prefix)shared-", of: environment.disk)

  init(
    _ family: Family, _ support: ClusterSupport, _ settings: ClusterSettings,
    _ environment: Environment
  ) {
    (self.family, self.settings, self.environment) = (family, settings, environment)
    port = support.port
    network = ClusterNetwork(time: environment.time, seed: environment.seed)
    network.links.keepsOrder = true
  }

  /// Starts the stored cluster, or a new one from the single engine on the disk.
  func open(_ support: ClusterSupport) throws(EngineError) -> any ClusterModel {
    let stored = try ClusterFile.read(from: environment.disk)
    let count = try support.nodeCount(settings)
    network.elapsed = stored?.elapsed ?? 0
    for _ in 0..<(stored?.nodeCount ?? count) { addNode() }
    for node in nodes { node.hasLeft = stored?.left.contains(node.id) == true }
    let standalone = stored == nil ? try ClusterFile.standaloneFiles(on: environment.disk) : nil
    let model = try support.makeModel(self)
    storedModel = model
    if let standalone {
      try model.load(standalone)
      for node in nodes { try sync(node) }
      try save()
    }
    try ClusterFile.removeFiles(ofCluster: false, from: environment.disk)
    for node in present { try start(node.id) }
    try model.bootstrap()
    return model
  }

  /// Makes the files of a node that is not running durable.
  private func sync(_ node: NodeMachine) throws(EngineError) {
    do throws(DiskError) {
      for name in try node.disk.names() { try node.disk.open(name, create: false).sync() }
      try node.disk.syncNames()
    } catch { throw .device(error) }
  }

  /// Breaks the reference cycles through pending work.
  func shutDown() {
    for statement in pending { (statement.done, statement.onCancel) = (nil, nil) }
    for node in nodes { node.detachEngines() }
    for node in nodes where network.state(of: node.id) != .stopped { storedModel?.stop(node.id) }
    (pending, engineWaits, storedModel) = ([], [], nil)
    network.shutDown()
  }

  func save() throws(EngineError) {
    try ClusterFile(
      elapsed: network.elapsed, nodeCount: nodes.count, left: nodes.filter(\.hasLeft).map(\.id)
    ).write(to: environment.disk)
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

  /// Reads a name such as `n2`.
  package func node(named name: some StringProtocol) throws(EngineError) -> NodeMachine {
    try presentNode(try Fault.node(name, nodeCount: nodes.count))
  }

  func presentNode(_ node: Int) throws(EngineError) -> NodeMachine {
    guard !nodes[node].hasLeft else {
      throw .cluster("\(nodes[node].name) has left the cluster", hint: "\\nodes lists the nodes.")
    }
    return nodes[node]
  }

  /// The limits of a statement.
  package var budget: StatementBudget { environment.budget }

  /// An environment for an engine on a node. Each one has a different seed, so that no two engines
  /// generate the same IDs.
  package func environment(of node: Int, disk: any Disk) -> Environment {
    seedCount += 1
    let salt = "\(node) \(seedCount) \(network.microseconds) \(openedSizeBytes)"
    return Environment(
      time: nodes[node], disk: disk, budget: environment.budget,
      seed: StableHash.hash(salt, seed: environment.seed), callDepthMax: environment.callDepthMax)
  }

  /// Distinguishes a reopened cluster from its earlier runs even if the clock and the seed are the
  /// same.
  private lazy var openedSizeBytes: Int = ((try? environment.disk.names()) ?? []).reduce(0) {
    $0 + ((try? environment.disk.open($1, create: false).sizeBytes) ?? 0)
  }

  private func addNode() {
    nodes.append(
      NodeMachine(nodes.count, of: environment.disk, network, stopwatch: environment.time))
  }

  // MARK: - Faults

  /// Applies a fault. A model can use it to shut down or restart a node.
  package func apply(_ fault: Fault) throws(EngineError) {
    for node in fault.nodes { _ = try presentNode(node) }
    switch fault {
    case .stop(let node):
      guard network.state(of: node) != .stopped else { return }
      try stop(node, because: nil)
    case .start(let node) where network.state(of: node) == .stopped: try start(node)
    default: network.apply(fault)
    }
    storedModel?.didApply(fault)
  }

  private func start(_ node: Int) throws(EngineError) {
    network.apply(.start(node))
    do throws(EngineError) { try storedModel?.start(node) } catch {
      try stop(node, because: error)
      throw error
    }
    network.every(Ticks.second, on: node) { [unowned self] in advanceEngines(of: node) }
  }

  private func stop(_ node: Int, because error: EngineError?) throws(EngineError) {
    let engines = storedModel?.engines(of: node).map { ObjectIdentifier($0) } ?? []
    engineWaits.removeAll { engines.contains($0.engine) }
    network.apply(.stop(node))
    nodes[node].detachEngines()
    storedModel?.stop(node)
    dropConnections(to: node, with: error)
    do throws(DiskError) { try nodes[node].disk.crash() } catch { throw .device(error) }
  }

  /// Runs a node's background work. An error crashes the node, like a server that cannot write its
  /// log.
  @discardableResult
  package func attempt<Value>(on node: Int, _ work: () throws(EngineError) -> Value) -> Value? {
    let wasDeferred = environment.interrupt.setDeferred(true)
    defer { environment.interrupt.setDeferred(wasDeferred) }
    do throws(EngineError) { return try work() } catch {
      crash(node, because: error)
      return nil
    }
  }

  /// Stops a node that cannot continue. Its clients get the error.
  package func crash(_ node: Int, because error: EngineError) {
    guard network.state(of: node) != .stopped else { return }
    network.note("crashes: \(error.message)", at: node)
    try? stop(node, because: error)
    storedModel?.didApply(.stop(node))
  }

  func advanceEngines(of node: Int) {
    for engine in storedModel?.engines(of: node) ?? [] where isRunning(node) {
      do throws(EngineError) { try engine.advance() } catch {
        network.note("fails: \(error.message)", at: node)
      }
    }
  }

  func join(_ model: any ClusterModel) throws(EngineError) -> Int {
    guard nodes.count < Self.nodeCountMax else {
      throw .cluster("a cluster can have at most \(Self.nodeCountMax) nodes, including former ones")
    }
    addNode()
    let node = nodes[nodes.count - 1]
    do throws(EngineError) {
      do throws(DiskError) { try node.disk.restore(DiskImage()) } catch { throw .device(error) }
      try model.prepareToJoin(node.id)
      try sync(node)
    } catch {
      nodes.removeLast()
      throw error
    }
    try save()
    try apply(.start(node.id))
    return node.id
  }

  func leave(_ node: Int, _ model: any ClusterModel) throws(EngineError) {
    _ = try presentNode(node)
    guard present.count > 1 else { throw .cluster("the last node cannot leave the cluster") }
    try model.prepareToLeave(node)
    try apply(.stop(node))
    nodes[node].hasLeft = true
    try save()
  }

  // MARK: - Events

  /// Completes the statements whose waits inside an engine have ended, and passes on pushes.
  func collectEvents() {
    var hasFound = true
    while hasFound, let model = storedModel {
      hasFound = false
      for node in nodes {
        guard let engine = model.engine(of: node.id), !engine.events.isEmpty else { continue }
        hasFound = true
        for event in engine.events.take() { deliver(event, from: engine) }
      }
    }
  }

  private func deliver(_ event: EngineEvent, from engine: any Engine) {
    switch event {
    case .finished(let wait):
      let id = ObjectIdentifier(engine)
      guard
        let index = engineWaits.firstIndex(where: { $0.engine == id && $0.session == wait.session })
      else { return }
      engineWaits.remove(at: index).done(wait.result.flatMap(fetched))
    case .pushed(let push, let session): events.append(push, to: session)
    case .dropped: break
    }
  }
}
