import EngineAPI

/// A model that drives its engines itself. By default, each node has one independent engine.
package protocol EngineHosting: ClusterCapability {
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
}

extension EngineHosting {
  package func engines(of node: Int) -> [any Engine] {
    cluster.model?.engine(of: node).map { [$0] } ?? []
  }

  package var ownDeadlineMilliseconds: Int64? { nil }
  package func collectEvents() { cluster.collectEngineEvents() }

  package func advanceEngines(of node: Int) throws(EngineError) {
    for engine in engines(of: node) where cluster.isRunning(node) { try engine.advance() }
  }

  package func flushBuffers() throws(EngineError) {
    for engine in cluster.allEngines { try engine.flushBuffers() }
  }

  package var unsyncedWrites: UnsyncedWrites {
    cluster.allEngines.map(\.unsyncedWrites).reduce(into: UnsyncedWrites.none) {
      $0.recordCount += $1.recordCount
      $0.sizeBytes += $1.sizeBytes
    }
  }

  package func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    guard let model = cluster.model else { throw .abandoned }
    var shown: Outcome?
    for node in model.memberNodes where cluster.isRunning(node) {
      let outcome = try perform(task, on: node)
      if shown == nil || node == model.defaultNode { shown = outcome ?? shown }
    }
    guard let shown else { throw ReplicationErrors.down(model.defaultNode) }
    return shown
  }

  package func perform(_ task: MaintenanceTask, on node: Int) throws(EngineError) -> Outcome? {
    try cluster.model?.engine(of: node)?.perform(task)
  }
}

extension Cluster {
  func engines(of node: Int) -> [any Engine] { capabilities.hosting.engines(of: node) }

  var allEngines: [any Engine] { nodes.flatMap { engines(of: $0.id) } }
}
