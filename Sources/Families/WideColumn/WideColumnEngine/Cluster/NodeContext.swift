import EngineAPI

/// The engine's identity as a node, and its link to the cluster during a statement.
///
/// Invariants:
/// 1. On a standalone engine, ``coordinator`` and ``cluster`` are always nil.
/// 2. While ``coordinator`` is set, statements read from the replicas and write to them.
/// 3. Calls of ``withCoordinator(_:_:)`` nest: each restores the coordinator that it found.
final class NodeContext {
  static let clusterName = "Loupe Cluster"
  static let partitioner = "Murmur3Partitioner"
  static let releaseVersion = "4.0.0"
  /// The host ID of a standalone engine.
  static let hostID = [UInt8](repeating: 0x10, count: 16)

  /// The names that NetworkTopologyStrategy accepts.
  let dataCenters: [String]
  /// Set while this engine coordinates a statement in a cluster.
  var coordinator: (any Coordinator)?
  /// Set while this engine coordinates a statement from the prompt in a cluster.
  var cluster: (any ClusterAccess)?
  /// The cluster's snitch, which drivers see even when the other nodes are hidden from them.
  var snitch = "SimpleSnitch"
  /// The address at which the current driver reached this engine.
  var serverAddress = InetEndpoint()

  /// - Parameter dataCenters: empty for a standalone engine.
  init(dataCenters: [String]) {
    self.dataCenters = dataCenters.isEmpty ? [ReplicationReader.dataCenter] : dataCenters
  }

  /// Runs work in which the engine reads and writes through the given coordinator.
  func withCoordinator<Result>(
    _ inner: (any Coordinator)?, _ work: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let outer = coordinator
    coordinator = inner
    defer { coordinator = outer }
    return try work()
  }

  /// Runs work against the node's own store, even in the middle of a statement that it coordinates.
  func locally<Result>(_ work: () throws(EngineError) -> Result) throws(EngineError) -> Result {
    try withCoordinator(nil, work)
  }
}
