import EngineAPI

/// Quorum queue support for a generic replicated cluster.
extension QueueSession: Replicable {
  /// A quorum queue's confirm requires a majority of replicas; a classic queue's requires none.
  var replicationRequirement: ReplicationRequirement? {
    engine.broker.wal.needsMajority ? ReplicationRequirement(requiredReplicas: .majority) : nil
  }
}
