import EngineAPI

/// Quorum queues, for a cluster that runs this engine.
extension QueueSession: Replicable {
  /// What a quorum queue confirms is on a majority; a classic one is where it is.
  var replicationDemand: ReplicationDemand? {
    engine.broker.needsMajority ? ReplicationDemand(copies: .majority) : nil
  }
}
