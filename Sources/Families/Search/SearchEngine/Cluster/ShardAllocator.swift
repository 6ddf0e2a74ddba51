/// The master's decisions about which node holds which shard copy.
///
/// **Source:** Elasticsearch, "Shard allocation, relocation, and recovery". Differs: it balances
/// only the number of copies per node, and relocates one copy at a time.
package struct ShardAllocator {
  /// The value of `cluster.routing.allocation.enable`.
  private let enabled: String
  private let rebalances: Bool
  /// The time since each departed node left.
  private let absentMilliseconds: [Int: Int]
  private var members: [Int] = []
  private var leaving: Int?
  /// The number of shard copies on each node that can accept more.
  private var loads: [Int: Int] = [:]

  package init(_ catalog: NodeCatalog, absentMilliseconds: [Int: Int]) {
    let settings = catalog.engine.catalog
    enabled = settings.clusterSetting("cluster.routing.allocation.enable")?.text ?? "all"
    rebalances = settings.clusterSetting("cluster.routing.rebalance.enable")?.text != "none"
    self.absentMilliseconds = absentMilliseconds
  }

  package mutating func reroute(_ state: inout ClusterState) {
    (members, leaving) = (state.nodes, state.leaving)
    for node in members where node != leaving { loads[node] = 0 }
    for shard in state.shards {
      for copy in shard.copies { loads[copy.node]? += 1 }
    }
    state.editShards { shard, _, id in assignPrimary(&shard, &id) }
    state.editShards { shard, index, id in
      shard.departed.removeAll { absentMilliseconds[$0] ?? 0 >= index.delayMilliseconds }
      guard shard.primary?.isStarted == true else { return }
      removeExtraReplicas(&shard, of: index)
      evacuate(&shard, &id)
      assignReplicas(&shard, of: index, &id)
    }
    let health = state.health()
    guard enabled == "all", rebalances, health.status == .green, health.relocatingCount == 0 else {
      return
    }
    rebalance(&state)
  }

  /// The nodes that could take a copy, the least loaded first. Ties go to the nodes after the
  /// primary's, which spreads the replicas evenly.
  private func candidates(for shard: ShardRouting) -> [Int] {
    let first = shard.primary?.node ?? -1
    func rank(_ node: Int) -> (Int, Int, Int) { (loads[node] ?? 0, node > first ? 0 : 1, node) }
    return loads.keys.filter { shard.copy(on: $0) == nil }.sorted { rank($0) < rank($1) }
  }

  private mutating func assign(
    _ shard: inout ShardRouting, to node: Int, from source: Int? = nil, _ id: inout Int
  ) {
    shard.copies.append(ShardRouting.Copy(node: node, id: id, source: source))
    shard.departed.removeAll { $0 == node }
    id += 1
    loads[node]? += 1
  }

  private mutating func assignPrimary(_ shard: inout ShardRouting, _ id: inout Int) {
    guard shard.primary == nil else { return }
    if let replica = shard.copies.first(where: \.isStarted) { return shard.promote(replica.node) }
    shard.copies = []
    let empty = enabled == "none" ? nil : candidates(for: shard).first
    let stored = shard.inSync.first { members.contains($0) }
    guard let node = shard.inSync.isEmpty ? empty : stored else { return }
    assign(&shard, to: node, &id)
    shard.promote(node)
  }

  private mutating func removeExtraReplicas(_ shard: inout ShardRouting, of index: IndexRouting) {
    while shard.assignedCount > index.replicaCount + 1 {
      func rank(_ copy: ShardRouting.Copy) -> (Int, Int) {
        (copy.isStarted ? 0 : 1, loads[copy.node] ?? .max)
      }
      let replicas = shard.copies.filter { !$0.isPrimary && $0.source == nil }
      guard let node = replicas.max(by: { rank($0) < rank($1) })?.node else { return }
      shard.fail(node: node)
      loads[node]? -= 1
    }
    guard shard.activeCount > index.replicaCount else { return }
    shard.inSync = shard.inSync.filter { shard.copy(on: $0) != nil }
  }

  /// Moves a copy off the node that is leaving, or drops it if every other node has one.
  private mutating func evacuate(_ shard: inout ShardRouting, _ id: inout Int) {
    guard let node = leaving, let copy = shard.copy(on: node), shard.state(of: copy) != "RELOCATING"
    else { return }
    guard copy.isStarted else { return shard.fail(node: node) }
    if let target = candidates(for: shard).first {
      if enabled == "all" { assign(&shard, to: target, from: node, &id) }
    } else if let other = shard.copies.first(where: { $0.isStarted && $0.node != node }) {
      shard.fail(node: node)
      if copy.isPrimary { shard.promote(other.node) }
    }
  }

  private mutating func assignReplicas(
    _ shard: inout ShardRouting, of index: IndexRouting, _ id: inout Int
  ) {
    while enabled == "all", index.unassignedCount(of: shard) > 0 {
      let free = candidates(for: shard)
      let returned = free.first { shard.departed.contains($0) || shard.inSync.contains($0) }
      let isDelayed = index.unassignedCount(of: shard) <= shard.departed.count
      guard let node = returned ?? (isDelayed ? nil : free.first) else { break }
      assign(&shard, to: node, &id)
    }
    shard.departed = Array(shard.departed.suffix(index.unassignedCount(of: shard)))
  }

  /// Moves a copy from the fullest node to the emptiest, a replica if possible.
  private mutating func rebalance(_ state: inout ClusterState) {
    let order = loads.sorted { ($0.value, $0.key) < ($1.value, $1.key) }
    guard let target = order.first, let source = order.last, source.value > target.value + 1 else {
      return
    }
    let movable = state.shards.filter {
      $0.copy(on: source.key) != nil && $0.copy(on: target.key) == nil
    }
    guard var shard = movable.first(where: { $0.primary?.node != source.key }) ?? movable.first
    else { return }
    assign(&shard, to: target.key, from: source.key, &state.nextCopyID)
    state.indices[shard.id.index]?.shards[shard.id.number] = shard
  }
}
