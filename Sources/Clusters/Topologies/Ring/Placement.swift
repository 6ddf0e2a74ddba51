import Simulation

/// A ring with its replica lists, which are computed once for each strategy.
package final class Placement {
  package let ring: TokenRing
  private var cache: [(strategy: ReplicationStrategy, replicas: [[Int]])] = []

  init(_ ring: TokenRing) { self.ring = ring }

  /// The replicas of a token, in ring order. The first one is the primary replica.
  package func replicas(of token: Int64, _ strategy: ReplicationStrategy) -> [Int] {
    let index = ring.index(of: token)
    if let known = cache.first(where: { $0.strategy == strategy }) { return known.replicas[index] }
    let replicas = ring.entries.indices.map { ring.replicas(at: $0, strategy) }
    cache.append((strategy, replicas))
    return replicas[index]
  }

  /// The ranges that a node replicates, in ascending order.
  package func ranges(of node: Int, _ strategy: ReplicationStrategy) -> [ClosedRange<Int64>] {
    ring.ranges.filter { replicas(of: $0.upperBound, strategy).contains(node) }
  }
}

/// Where a request for one token goes, as its coordinator sees the ring.
package struct ReplicaPlan {
  package let table: RingTable
  package let level: ConsistencyLevel
  package let replicas: [Int]
  /// For a write: nodes that will be replicas when a join or leave completes.
  package let pending: [Int]
  /// For a sloppy quorum: the other nodes, in ring order.
  package let fallbacks: [Int]
  package let requirement: Requirement
  /// The nodes that the coordinator's failure detector considers up.
  package let live: NodeSet

  /// Whether enough replicas are up. If not, the request fails immediately and changes nothing.
  package var isAvailable: Bool { level == .any || requirement.isMet(by: live) }
}
