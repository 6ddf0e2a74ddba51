import EngineAPI
import Simulation

extension ShakeSupport {
  /// Chooses the workload, and states what Loupe's own topologies guarantee.
  func workload(of family: Family, on topology: Topology, _ settings: ClusterSettings)
    throws(EngineError) -> ShakeTarget.Workload
  {
    var name = try settings.choice("workload", of: ["set", "bank", "append"])
    if topology.kind == .multileader, let support = family.support(MultiLeaderSupport.self) {
      guard name == nil else { throw .cluster("multileader has one workload, so omit workload=") }
      return .versions(support.workload)
    }
    let isOwn = topology.clusterSupport(of: family) != nil
    var set =
      if !isOwn, let plainSet { try plainSet(settings) } else {
        try self.set(isOwn ? settings : ClusterSettings())
      }
    var (makeTransactions, isPerShard) = (transactions, false)
    if !isOwn {
      set.summary = "\(counted(topology.nodeCount, "node")), \(topology.summary(for: family))"
      set.summary += " (Loupe's own design)"
      (set.lossReason, set.staleReason, set.caveat) = (nil, nil, nil)
      set.failoverTime = Ticks.second + 2 * (try settings.duration("failover_after") ?? 0)
    }
    switch topology.kind {
    case .spanner:
      let ranges = try RangeSettings(settings, topology.deployment)
      let error = try settings.skew(on: topology) / 2
      set.summary = "\(counted(topology.nodeCount, "node")), \(ranges.summary), "
      set.summary += "clocks within \(Ticks.text(error))"
      set.failoverTime = ranges.lease + ranges.retryInterval
      set.staleReason = ranges.staleReason(exceedsEpsilon: error > ranges.epsilon)
      name = name ?? "append"
    case _ where isOwn, .raft, .multileader: break
    case .replicas:
      set.staleReason = "a follower serves reads before it has applied the latest entries"
      if topology.mode(for: family.replication) == .asynchronous {
        set.lossReason = "the leader acknowledges a write before any follower has it"
      }
    case .sharded:
      (set.lossReason, set.isReadableOnEveryNode, set.isRouted) = (shardLossReason, false, true)
      set.failoverTime = 2 * ShardedCluster.clientTimeout
      isPerShard = family.support(ShardingSupport.self)?.makeRouter([]) is any TransactionalRouter
      if isPerShard { name = name ?? "append" } else { makeTransactions = nil }
    case .quorum, .cluster:
      guard name == nil else { throw .cluster("a token ring has one workload, so omit workload=") }
      if let registers = try registers?(topology.ring, settings.values) {
        return .registers(registers)
      }
      set.staleReason = "a read can miss every node that acknowledged a write"
      set.failoverTime = 20 * Ticks.second
    }
    guard let name, name != "set" else { return .set(set) }
    guard var statements = try makeTransactions?(settings) else {
      throw .cluster("\(family.name) \(topology.name) has no transactions for workload=\(name)")
    }
    if isPerShard { statements.isolation = .perShard }
    return .transactions(statements, isBank: name == "bank", set)
  }
}
