import EngineAPI

/// The counts of `_cluster/health` for some shards.
package struct ClusterHealth {
  /// The health status, ordered from best to worst.
  package enum Status: String, CaseIterable, Sendable {
    case green, yellow, red

    var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
  }

  package private(set) var status = Status.green
  private(set) var primaryCount = 0
  package private(set) var activeCount = 0
  package private(set) var relocatingCount = 0
  package private(set) var initializingCount = 0
  package private(set) var unassignedCount = 0
  private(set) var delayedCount = 0

  mutating func add(_ shard: ShardRouting, of index: IndexRouting) {
    let hasPrimary = shard.primary?.isStarted == true
    primaryCount += hasPrimary ? 1 : 0
    activeCount += shard.activeCount
    relocatingCount += shard.copies.count - shard.assignedCount
    initializingCount += shard.assignedCount - shard.activeCount
    unassignedCount += index.unassignedCount(of: shard)
    delayedCount += min(shard.departed.count, index.unassignedCount(of: shard))
    // A new shard has no data to lose.
    let isNew = shard.inSync.isEmpty && shard.primary != nil
    let own: Status =
      !hasPrimary && !isNew ? .red : shard.activeCount > index.replicaCount ? .green : .yellow
    if own.rank > status.rank { status = own }
  }

  var activePercent: Double {
    let total = activeCount + initializingCount + unassignedCount
    return total == 0 ? 100 : Double(activeCount) / Double(total) * 100
  }

  var counts: [JSON.Member] {
    [
      .init("active_primary_shards", .int(primaryCount)), .init("active_shards", .int(activeCount)),
      .init("relocating_shards", .int(relocatingCount)),
      .init("initializing_shards", .int(initializingCount)),
      .init("unassigned_shards", .int(unassignedCount)),
    ]
  }
}
