import Simulation

/// Shard statistics, for demos that report measurements.
extension ShardedCluster {
  /// The simulated time since the cluster started.
  package var elapsedTime: Tick { network.now }

  package var twoPhaseCommitCount: Int { transactionCount }

  /// By shard, the number of requests that it has received.
  package var requestCounts: [Int] { serving.map(load.count(of:)) }

  /// The shards that took part in a client's last statement.
  package func shardsContacted(by client: String) -> [Int] { clients[client]?.route.nodes ?? [] }
}
