import EngineAPI
import Simulation

/// A ``Cluster`` and its model as an `Engine`, so that the workbench can host, undo and fork
/// it.
package final class NativeClusterEngine: ClusterEngine {
  package let cluster: Cluster
  package let model: any ClusterModel
  let topology: Topology
  /// When the last statement started, and its messages.
  var lastStatement = (start: Tick(0), activity: Activity())

  init(
    _ family: Family, _ support: ClusterSupport, _ settings: ClusterSettings, on topology: Topology,
    _ environment: Environment
  ) throws(EngineError) {
    let cluster = Cluster(family, support, settings, environment)
    (self.cluster, self.topology) = (cluster, topology)
    do throws(EngineError) {
      model = try cluster.uninterrupted { () throws(EngineError) in try cluster.open(support) }
    } catch {
      cluster.shutDown()
      throw error
    }
  }

  deinit { cluster.shutDown() }

  private var engines: [any Engine] { cluster.nodes.flatMap { model.engines(of: $0.id) } }

  // MARK: - Cluster commands

  var nodeCount: Int { cluster.nodes.count }

  var changes: Int {
    get { cluster.changes }
    set { cluster.changes = newValue }
  }

  /// Runs a cluster command, and gives the messages that it causes a few milliseconds to arrive.
  private func command<Value>(_ work: () throws(EngineError) -> Value) throws(EngineError) -> Value
  {
    let activity = Activity()
    cluster.network.activity = activity
    defer {
      cluster.network.activity = nil
      cluster.wait(atMost: 20 * Ticks.millisecond) { activity.inFlightCount == 0 }
    }
    return try cluster.uninterrupted(work)
  }

  func apply(_ fault: Fault) throws(EngineError) {
    try command { () throws(EngineError) in try cluster.apply(fault) }
  }

  func join() throws(EngineError) -> Int {
    try command { () throws(EngineError) in try cluster.join(model) }
  }

  func leave(_ node: Int) throws(EngineError) {
    try command { () throws(EngineError) in try cluster.leave(node, model) }
  }

  func lines(after duration: Tick, countMax: Int) throws(EngineError) -> [Trace.Line] {
    if cluster.environment.interrupt.isSet { throw .interrupted() }
    let network = cluster.network
    (network.trace.isEnabled, network.tracesMessages) = (true, countMax < .max)
    cluster.run(until: network.now + duration) { network.trace.lines.count >= countMax }
    defer { network.trace = Trace() }
    try cluster.save()
    return network.trace.lines
  }

  // MARK: - Engine

  package func openSession(named name: String) throws(EngineError) -> any Session {
    if name == ClusterCommand.sessionName { return FaultConsole(self) }
    return try NativeClusterSession(name, of: self)
  }

  package var events: EventQueue {
    get { cluster.events }
    set { cluster.events = newValue }
  }

  package func advance() throws(EngineError) {
    cluster.uninterrupted {
      cluster.network.followClock(afterEvent: cluster.collectEvents)
      for node in cluster.nodes { cluster.advanceEngines(of: node.id) }
      cluster.collectEvents()
    }
  }

  package var nextDeadlineMilliseconds: Int64? {
    let now = cluster.environment.time.nowMilliseconds
    let deadlines = cluster.nodes.filter { cluster.isRunning($0.id) }.flatMap { node in
      model.engines(of: node.id).compactMap(\.nextDeadlineMilliseconds).map {
        $0 &- (node.nowMilliseconds - now)
      }
    }
    return (deadlines + [cluster.network.nextDeadlineMilliseconds].compactMap { $0 }).min()
  }

  package func flushBuffers() throws(EngineError) {
    for engine in engines { try engine.flushBuffers() }
  }

  package var unsyncedWrites: UnsyncedWrites {
    model.engine(of: model.defaultNode)?.unsyncedWrites ?? .none
  }

  package func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    var shown: Outcome?
    for node in cluster.present where cluster.isRunning(node.id) {
      let outcome = try model.perform(task, on: node.id)
      if shown == nil || node.id == model.defaultNode { shown = outcome ?? shown }
    }
    guard let shown else { throw ReplicationErrors.down(model.defaultNode) }
    return shown
  }

  /// Lets in-flight writes reach the replicas first, as in a clean shutdown.
  package func close() throws(EngineError) {
    cluster.wait(atMost: 200 * Ticks.millisecond) { false }
    for engine in engines { try engine.close() }
  }

  package var recovery: any ViewModel { nodes }
  /// No statements can restore the messages in flight, so the journal begins with the cluster.
  package var restoreStatements: [String]? { nil }
  package var changeCount: Int? { cluster.changes }
}
