import EngineAPI
import Simulation

/// The token ring, and where a key is on it: `\view ring`.
struct RingViewModel: ViewModel {
  /// Without arguments the view is a pane, so it scans a table only if all its copies together are
  /// at most this large.
  private static let scannedSizeBytesMax = 128 << 10

  struct Node: Equatable, Sendable {
    var name: String
    var state: String
    var role: Figure.Role
    /// Nil if all nodes are in one rack.
    var location: String?
    /// For a joining node, the tokens that it will have.
    var tokens: [Int64]
    /// The share of the ring that the node replicates, such as `60.0%`.
    var ownership: String
    /// Includes deleted partitions that still have tombstones. Nil while the node is stopped,
    /// and if the table was not scanned.
    var partitionCount: Int?
    /// The table's size on the node, in memory and on disk. Nil while the node is stopped.
    var sizeBytes: Int?
    /// The number of hints that the node holds for other nodes.
    var hintCount: Int
    /// Whether the node is running but cannot exchange messages with the coordinator.
    var isCutOff: Bool
  }

  struct KeyReplica: Equatable, Sendable {
    var name: String
    var state: String
    /// The nodes that hold hints about the key for this replica.
    var hintHolders: [String]
  }

  struct Key: Equatable, Sendable {
    var text: String
    var token: Int64
    /// The key's replicas in ring order, followed by pending replicas.
    var replicas: [KeyReplica]
    var reads: [ReadForecast]
  }

  /// The part of the ring for which reads at a level fail.
  struct Outage: Equatable, Sendable {
    var level: String
    var share: String
    /// A stored key in the affected part of the ring, and a read of that key.
    var exampleKey: String?
    var exampleRead: ReadForecast?
  }

  struct Transfer: Equatable, Sendable {
    var source: String
    var target: String
    var partitionCount: Int
  }

  struct Movement: Equatable, Sendable {
    var node: String
    var isJoin: Bool
    var isFinished: Bool
    /// Whether no statement has run since it began.
    var isLatest: Bool
    /// The data streamed between nodes, summed over all tables.
    var transfers: [Transfer]
  }

  var family: String
  var subject: String
  var table: String?
  var arguments: [String]
  var replicationFactor: Int?
  var coordinator: String
  var nodes: [Node] = []
  var key: Key?
  /// If the arguments name no key: the key of the table that was read or written last.
  var lastKey: Key?
  var outages: [Outage] = []
  var movement: Movement?
  /// The ownership that one more node would get; nil unless a join could complete now.
  var nextOwnership: String?
  var isSimulated = true

  init(_ view: RingSubject) throws(EngineError) {
    let cluster = view.cluster
    (family, subject, arguments) = (cluster.family.name, view.title, view.arguments)
    (table, replicationFactor) = (view.table?.qualifiedName, view.table?.strategy.factor)
    coordinator = cluster.members[view.coordinator].name
    let strategy = view.table?.strategy ?? .simple(1)
    let shares = cluster.placement.ring.ownership(strategy)
    let sizeBytes = cluster.present.reduce(0) { $0 + (Self.sizeBytes(on: $1, view) ?? 0) }
    let mayScan = !arguments.isEmpty || sizeBytes <= Self.scannedSizeBytesMax
    for member in cluster.present {
      let share = shares.indices.contains(member.id) ? shares[member.id] : 0
      nodes.append(try Self.node(member, share: share, view, mayScan: mayScan))
    }
    movement = cluster.movement.map { Self.movement($0, in: cluster) }
    guard let table = view.table, let partition = view.partition else {
      outages = try Self.outages(view, mayScan: mayScan)
      if let table = view.table, let last = view.lastPartition {
        lastKey = try Self.key(last, of: table, view)
      }
      nextOwnership = Self.nextOwnership(strategy, in: cluster)
      return
    }
    key = try Self.key(partition, of: table, view)
  }

  static func percent(_ share: Double) -> String {
    Math.format(share * 100, decimals: 1) + "%"
  }

  private static func sizeBytes(on member: RingMember, _ view: RingSubject) -> Int? {
    view.table.flatMap { member.replica?.sizeBytes(of: $0.id) }
  }

  private static func node(_ member: RingMember, share: Double, _ view: RingSubject, mayScan: Bool)
    throws(EngineError) -> Node
  {
    let cluster = view.cluster
    var count: Int?
    if mayScan, let table = view.table, let replica = member.replica {
      var total = 0
      try replica.forEachPartition(of: table.id) { _ in total += 1 }
      count = total
    }
    let placement = member.status == .joining ? cluster.movement?.future : cluster.placement
    return Node(
      name: member.name, state: cluster.stateText(of: member), role: cluster.role(of: member),
      location: cluster.locationText(of: member),
      tokens: placement?.ring.tokens(of: member.id) ?? [], ownership: percent(share),
      partitionCount: count, sizeBytes: sizeBytes(on: member, view),
      hintCount: cluster.members.reduce(0) { $0 + member.hintCount(for: $1.id) },
      isCutOff: cluster.isRunning(member.id) && cluster.isRunning(view.coordinator)
        && !cluster.canReach(member.id, from: view.coordinator))
  }

  private static func key(_ partition: PartitionData, of table: RingTable, _ view: RingSubject)
    throws(EngineError) -> Key
  {
    let (cluster, coordinator) = (view.cluster, view.coordinator)
    let plan = cluster.plan(
      table, token: partition.token, at: .any, from: coordinator, isWrite: true)
    let hints = try cluster.hints(about: partition, countMax: 1)
    let replicas = (plan.replicas + plan.pending).map { node in
      let member = cluster.members[node]
      var words = [cluster.stateText(of: member)]
      if cluster.isRunning(coordinator) {
        let isReachable = cluster.canReach(node, from: coordinator)
        if cluster.isRunning(node), !isReachable { words = ["unreachable"] }
        if plan.live.contains(node) != isReachable {
          words.append(isReachable ? "still marked down" : "not marked down")
        }
      }
      if plan.pending.contains(node) { words.append("pending") }
      let holders = NodeSet(hints.filter { $0.target == node }.map(\.holder))
      return KeyReplica(
        name: member.name, state: words.joined(separator: ", "),
        hintHolders: cluster.nameList(holders.nodes))
    }
    return Key(
      text: view.keyText(of: partition), token: partition.token, replicas: replicas,
      reads: view.forecasts(of: partition, through: coordinator))
  }

  private static func outages(_ view: RingSubject, mayScan: Bool) throws(EngineError) -> [Outage] {
    let (cluster, coordinator) = (view.cluster, view.coordinator)
    guard let table = view.table, cluster.acceptsClients(coordinator) else { return [] }
    var outages: [Outage] = []
    for (name, level) in view.inspection.levels(of: table, in: cluster) {
      var (share, example) = (0.0, PartitionData?.none)
      for range in cluster.placement.ring.ranges {
        let plan = cluster.plan(
          table, token: range.upperBound, at: level, from: coordinator, isWrite: false)
        guard cluster.outcome(ofRead: plan, from: coordinator).isFailure else { continue }
        share += (Double(range.upperBound) - Double(range.lowerBound)) / 0x1p64
        for node in plan.replicas where mayScan && example == nil {
          example = try cluster.members[node].replica?
            .partitions(of: table.id, in: range, after: nil, countMax: 1).first
        }
      }
      guard share > 0 else { continue }
      let reads = example.map { view.forecasts(of: $0, through: coordinator) }
      outages.append(
        Outage(
          level: name, share: percent(share), exampleKey: example.map(view.keyText),
          exampleRead: reads?.first { $0.level == name }))
    }
    return outages
  }

  private static func movement(_ movement: RangeMovement, in cluster: RingCluster) -> Movement {
    let transfers = cluster.members.flatMap { source in
      cluster.members.compactMap { target -> Transfer? in
        let streams = movement.streams.filter { $0.source == source.id && $0.target == target.id }
        guard !streams.isEmpty else { return nil }
        return Transfer(
          source: source.name, target: target.name,
          partitionCount: streams.reduce(0) { $0 + $1.partitionCount })
      }
    }
    return Movement(
      node: cluster.members[movement.node].name, isJoin: movement.isJoin,
      isFinished: movement.isFinished,
      isLatest: !movement.isFinished || movement.precedingRun === cluster.lastRun,
      transfers: transfers)
  }

  private static func nextOwnership(_ strategy: ReplicationStrategy, in cluster: RingCluster)
    -> String?
  {
    let nodes = cluster.present.map(\.id)
    guard cluster.movement?.isFinished != false, nodes.count < RingCluster.memberCountMax,
      cluster.members.count < ClusterNetwork.nodeCountMax, cluster.hasReliableLinks,
      nodes.allSatisfy({ node in nodes.allSatisfy { cluster.canReach(node, from: $0) } })
    else { return nil }
    return TokenRing(cluster.placement.ring.entries, locations: cluster.members.map(\.location))
      .adding(cluster.emptiestLocation, tokenCount: cluster.settings.tokensPerNode)
      .ownership(strategy).last.map(percent)
  }
}
