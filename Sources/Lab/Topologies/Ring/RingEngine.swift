import EngineAPI
import Simulation

/// A ``RingCluster`` as an `Engine`, so that the workbench can host, undo and fork it.
package final class RingEngine: ClusterEngine {
  package let cluster: RingCluster
  let topology: Topology
  private var gatheredEvents = EventQueue()

  init(_ family: Family, _ support: RingSupport, on topology: Topology, _ environment: Environment)
    throws(EngineError)
  {
    self.topology = topology
    cluster = try RingCluster(family, support, topology.ring, environment)
  }

  /// Pending messages and timers refer to the cluster, and would keep it alive.
  deinit { cluster.network.shutDown() }

  private var processes: [RingMember.Process] { cluster.members.compactMap(\.process) }

  // MARK: - Cluster commands

  var nodeCount: Int { cluster.members.count }

  var changes: Int {
    get { cluster.changes }
    set { cluster.changes = newValue }
  }

  func apply(_ fault: Fault) throws(EngineError) {
    // A node that restarts announces itself before the next statement.
    let announcement = Activity()
    cluster.network.activity = announcement
    defer { cluster.network.activity = nil }
    try cluster.apply(fault)
    cluster.settle(announcement)
  }

  func join() throws(EngineError) -> Int { try cluster.join() }

  func leave(_ node: Int) throws(EngineError) { try cluster.leave(node) }

  func lines(after duration: Tick, countMax: Int) throws(EngineError) -> [Trace.Line] {
    if cluster.environment.interrupt.isSet { throw .interrupted() }
    let network = cluster.network
    (network.trace.isEnabled, network.tracesMessages) = (true, countMax < .max)
    network.run(until: network.now + duration) { network.trace.lines.count >= countMax }
    defer { network.trace = Trace() }
    try cluster.save()
    return network.trace.lines
  }

  // MARK: - Engine

  package func openSession(named name: String) throws(EngineError) -> any Session {
    if name == ClusterCommand.sessionName { return FaultConsole(self) }
    return try RingSession(name, of: cluster)
  }

  package var events: EventQueue {
    get {
      for member in cluster.members {
        guard let engine = member.replica?.engine, !engine.events.isEmpty else { continue }
        for case .pushed(let push, let session) in engine.events.take() {
          gatheredEvents.append(push, to: session)
        }
      }
      return gatheredEvents
    }
    set { gatheredEvents = newValue }
  }

  package func advance() throws(EngineError) {
    if cluster.network.followsClock {
      // A client that disconnects or cancels must not interrupt the work between nodes.
      let wasDeferred = cluster.environment.interrupt.setDeferred(true)
      cluster.network.followClock()
      cluster.environment.interrupt.setDeferred(wasDeferred)
    }
    for member in cluster.members where cluster.isRunning(member.id) {
      try member.replica?.engine.advance()
    }
  }

  package var nextDeadlineMilliseconds: Int64? {
    let now = cluster.environment.time.nowMilliseconds
    let deadlines = cluster.members.filter { cluster.isRunning($0.id) }.compactMap { member in
      member.replica?.engine.nextDeadlineMilliseconds.map {
        $0 &- (member.time.nowMilliseconds - now)
      }
    }
    return (deadlines + [cluster.network.nextDeadlineMilliseconds].compactMap { $0 }).min()
  }

  package func flushBuffers() throws(EngineError) {
    for member in cluster.members { try member.replica?.engine.flushBuffers() }
  }

  package var unsyncedWrites: UnsyncedWrites {
    processes.map(\.replica.engine.unsyncedWrites).reduce(into: UnsyncedWrites.none) {
      $0.recordCount += $1.recordCount
      $0.sizeBytes += $1.sizeBytes
    }
  }

  package func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    var outcome: Outcome?
    for member in cluster.members where cluster.isRunning(member.id) {
      outcome = try member.replica?.engine.perform(task)
    }
    guard let outcome else { throw ReplicationErrors.down(cluster.defaultCoordinator) }
    return outcome
  }

  /// Lets in-flight updates reach a replica or become a hint first.
  package func close() throws(EngineError) {
    if let start = cluster.lastWriteStart {
      cluster.network.wait(atMost: start + RingCluster.writeTimeout - cluster.network.now) { false }
    }
    for process in processes {
      try process.replica.engine.close()
      try process.store.close()
    }
  }

  package var recovery: any ViewModel { nodes }
  /// No statements can restore the messages in flight, so the journal begins with the cluster.
  package var restoreStatements: [String]? { nil }
  package var changeCount: Int? { cluster.changes }
}
