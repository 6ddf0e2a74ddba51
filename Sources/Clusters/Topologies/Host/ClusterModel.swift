import EngineAPI
import Simulation

/// A replication or sharding protocol that runs on the nodes of a ``Cluster``.
///
/// A node's code may use only that node's memory and disk, and the messages that reach it. The
/// members that describe the whole cluster are for views and for clients that name no node.
package protocol ClusterModel: AnyObject {
  /// The model's owner, which it must not retain.
  var cluster: Cluster { get }

  /// Starts the stored nodes, or new ones from the single engine on the cluster's disk.
  func open() throws(EngineError)
  /// Stores the elapsed cluster time, if the model's files have it.
  func save() throws(EngineError)
  /// Starts a node's process from its disk, after a crash too.
  func start(_ node: Int) throws(EngineError)
  /// Discards a node's memory without writing anything. Its disk then loses all unsynced writes.
  func stop(_ node: Int)
  /// Called after the links have changed or a node was stopped, paused or started.
  func didApply(_ fault: Fault)
  /// Does what the real process does, or leaves to the operating system, before it ends.
  func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError)
  /// Erases the data of a stopped node.
  func wipe(_ node: Int) throws(EngineError)
  /// Replaces a stopped primary as an operator would, if the cluster does not do so itself.
  func failOverManually(from node: Int) throws(EngineError)
  /// Runs the protocol timers that use the nodes' clocks, which stood still for this long.
  func didSkip(_ duration: Tick) throws(EngineError)
  /// Whether the cluster accepts writes, and its reachable replicas have caught up.
  var isSettled: Bool { get }
  /// Whether a restart from the files would give new clients the same data, roles and settings.
  var survivesRestart: Bool { get }
  /// The counters that drivers expect never to decrease, such as terms and transaction IDs.
  var epochs: [Int] { get }
  func join() throws(EngineError)
  func leave(_ node: Int) throws(EngineError)
  /// Runs a cluster command that only some models have; nil if this one does not.
  func run(command words: [Substring]) throws(EngineError) -> Outcome?
  /// Shuts down cleanly.
  func close() throws(EngineError)
  /// Breaks reference cycles when the cluster is freed. It must write nothing.
  func release()

  func connect(_ client: ClientIdentity) throws(EngineError) -> any ClusterConnection
  /// The nodes that users see.
  var memberNodes: [Int] { get }
  /// The node that serves clients and views that name none.
  var defaultNode: Int { get }
  /// Whether a running node's port is open.
  func acceptsClients(on node: Int) -> Bool
  /// Whether all writes go to one node at a time.
  var hasSinglePrimary: Bool { get }
  /// The node to which a proxy would send writes; nil during a failover.
  var primaryNode: Int? { get }

  /// A node's engine, for its views and events; nil while the node is stopped.
  func engine(of node: Int) -> (any Engine)?
  /// The open engines of a node whose timers run.
  func engines(of node: Int) -> [any Engine]
  func advanceEngines(of node: Int) throws(EngineError)
  /// The next timer of an engine that belongs to no node, on the environment's clock.
  var ownDeadlineMilliseconds: Int64? { get }
  /// Passes on the engines' finished waits and pushes.
  func collectEvents()
  func flushBuffers() throws(EngineError)
  var unsyncedWrites: UnsyncedWrites { get }
  /// Runs `\checkpoint`, `\flush` or `\compact`.
  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome
  /// The same on one running node; nil if the node does not participate.
  func perform(_ task: MaintenanceTask, on node: Int) throws(EngineError) -> Outcome?

  /// The contents of `\nodes`.
  var nodesView: any ViewModel { get }
  /// Whether some node accepts writes.
  var hasLeader: Bool { get }
  /// The contents of `\view cluster`. Reading it changes nothing, and costs what is drawn.
  var sketch: ClusterSketch { get }
  /// The replicated logs on the nodes that are not stopped. It is read for every typed statement.
  var logs: [LogCopy] { get }
  /// The groups of `\view raft` and `\align`; nil if the protocol does not use Raft.
  var raftGroups: [ProtocolGroup<RaftNode>]? { get }
  /// The model's views, prefixed with the family's name. They can redefine those of every cluster.
  var topics: [Topic] { get }
  func arguments(of topic: String, after words: [String]) -> [String]?
  /// Builds a view without side effects; nil leaves it to the cluster or to the node's engine.
  func viewModel(of topic: String, arguments: [String], at node: Int?) throws(EngineError)
    -> (any ViewModel)?
  /// - Throws: if the node is stopped or has left.
  func viewedNode(_ node: Int?) throws(EngineError) -> ViewedNode
  /// The settings of `\shake` that describe this cluster, besides those of its `\topology`.
  var shakeSettings: [String] { get }
}

extension ClusterModel {
  package func save() throws(EngineError) {}
  package func didApply(_ fault: Fault) {}
  package func run(command words: [Substring]) throws(EngineError) -> Outcome? { nil }
  package func release() {}
  package func failOverManually(from node: Int) throws(EngineError) {}
  package func didSkip(_ duration: Tick) throws(EngineError) {
    // Logs are synced at least once a second, unless the disk refuses.
    for id in memberNodes where duration >= Ticks.second && cluster.isRunning(id) {
      try? writeBack(id)
    }
  }
  package var epochs: [Int] { [] }
  package var logs: [LogCopy] { [] }
  package var ownDeadlineMilliseconds: Int64? { nil }
  package var survivesRestart: Bool { false }
  package var memberNodes: [Int] { cluster.present.map(\.id) }
  package func acceptsClients(on node: Int) -> Bool { true }
  package var hasSinglePrimary: Bool { false }
  package var primaryNode: Int? { nil }
  package func engines(of node: Int) -> [any Engine] { engine(of: node).map { [$0] } ?? [] }
  package func collectEvents() { cluster.collectEngineEvents() }
  package var raftGroups: [ProtocolGroup<RaftNode>]? { nil }
  package func arguments(of topic: String, after words: [String]) -> [String]? { nil }
  package var hasLeader: Bool { true }
  package var shakeSettings: [String] { [] }

  var allEngines: [any Engine] { cluster.nodes.flatMap { engines(of: $0.id) } }

  package func prepareToStop(_ node: Int, _ mode: StopMode) throws(EngineError) {
    if mode != .power { try writeBack(node) }
  }

  /// Makes everything durable that a node has written, as the operating system eventually does.
  package func writeBack(_ node: Int) throws(EngineError) {
    for engine in engines(of: node) { try engine.flushBuffers() }
    try cluster.nodes[node].sync()
  }

  package func wipe(_ node: Int) throws(EngineError) {
    try cluster.nodes[node].replaceData(with: DiskImage())
  }

  package func advanceEngines(of node: Int) throws(EngineError) {
    for engine in engines(of: node) where cluster.isRunning(node) { try engine.advance() }
  }

  package func flushBuffers() throws(EngineError) {
    for engine in allEngines { try engine.flushBuffers() }
  }

  package var unsyncedWrites: UnsyncedWrites {
    allEngines.map(\.unsyncedWrites).reduce(into: UnsyncedWrites.none) {
      $0.recordCount += $1.recordCount
      $0.sizeBytes += $1.sizeBytes
    }
  }

  package func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    var shown: Outcome?
    for node in memberNodes where cluster.isRunning(node) {
      let outcome = try perform(task, on: node)
      if shown == nil || node == defaultNode { shown = outcome ?? shown }
    }
    guard let shown else { throw ReplicationErrors.down(defaultNode) }
    return shown
  }

  package func perform(_ task: MaintenanceTask, on node: Int) throws(EngineError) -> Outcome? {
    try engine(of: node)?.perform(task)
  }
}
