import EngineAPI
import Simulation
import Topologies
import WideColumnEngine

/// Cassandra on the token ring: `\topology cql cluster`.
///
/// A schema change runs on its coordinator, and spreads at once to the nodes that are linked to a
/// node that has it. **Differs:** Cassandra 4.0 merges changes from both sides of a partition. Here
/// a node that lacks the latest change refuses to make another.
final class CassandraRing: RingDatabase {
  private let settings: RingSettings
  private(set) var schema: StorageNode.Schema?
  private var epoch = 0
  /// The schema version of each node before the first change that it may have missed.
  private(set) var earlierVersions: [Int: [UInt8]] = [:]
  /// The nodes that have the latest schema.
  private(set) var agreeing = NodeSet()
  private(set) var tables: [RingTable] = []
  private var tablesByID: [UInt32: (table: RingTable, isCounter: Bool)] = [:]
  /// The settings of each client's session that names no node.
  var clientSettings: [String: NodeSession.Settings] = [:]

  init(_ settings: RingSettings) { self.settings = settings }

  func table(_ id: UInt32) -> RingTable? { tablesByID[id]?.table }

  /// Nil if the table has no counters.
  func counterTable(_ id: UInt32) -> RingTable? {
    tablesByID[id].flatMap { $0.isCounter ? $0.table : nil }
  }

  func merge(_ one: [ReplicaCell], _ other: [ReplicaCell]) -> [ReplicaCell] {
    CellMerging.normalized(one + other)
  }

  private var dataCenters: [String] {
    (0..<settings.dataCenterCount).map { NodeLocation(dataCenter: $0).dataCenterName }
  }

  func openReplica(_ member: RingMember, _ environment: Environment, in cluster: RingCluster)
    throws(EngineError) -> any Replica
  {
    let node = try StorageNode(environment, timestamps: member.time, dataCenters: dataCenters)
    let replica = CassandraReplica(node, time: member.time)
    replica.announcedOwners = Self.owners(in: cluster)
    return replica
  }

  /// The main session's level, the lowest replication factor, and the nodes' commit log mode.
  func shakeSettings(_ cluster: RingCluster) -> [String] {
    let ring = cluster.settings
    let level =
      clientSettings["main"]?.consistency?.rawValue.lowercased()
      ?? (ring.readCount == nil && ring.writeCount == nil ? "one" : nil)
    let factor = tables.map { min($0.strategy.factor, cluster.present.count) }.min()
    let isSynced = cluster.members.contains { $0.replica?.syncsEveryWrite == true }
    return [
      level.map { "level=\($0)" }, factor.map { "rf=\(max(1, $0 / ring.dataCenterCount))" },
      "commitlog_sync=\(ring.syncsEveryWrite ?? isSynced ? "batch" : "periodic")",
    ].compactMap { $0 }
  }

  func connect(_ client: ClientIdentity, to cluster: RingCluster) throws(EngineError)
    -> any RingConnection
  {
    try CassandraConnection(client, self, cluster)
  }

  func load(_ source: Environment, into cluster: RingCluster) throws(EngineError) {
    let standalone = CassandraReplica(try StorageNode(source), time: source.time)
    setSchema(SampleKeyspace.replicating(standalone.node.schema), epoch: 1)
    try synchronize(cluster, isBatch: settings.syncsEveryWrite ?? standalone.syncsEveryWrite)
    for member in cluster.present {
      try (member.replica as? CassandraReplica)?.node.copyThresholds(from: standalone.node)
    }
    cluster.members[0].time.observe(standalone.lastTimestamp)
    for table in tables {
      try standalone.forEachPartition(of: table.id) { (partition) throws(EngineError) in
        try cluster.distribute([partition])
      }
    }
  }

  // MARK: - Schema

  func synchronize(_ cluster: RingCluster) throws(EngineError) {
    var isBatch = settings.syncsEveryWrite
    for member in cluster.present where member.replica != nil {
      let node = try member.cassandra.node
      let own = try node.schemaEpoch()
      if own > epoch { setSchema(node.schema, epoch: own) }
      // A salvaged node can have the epoch of a schema that it has partly lost.
      let isIntact = cluster.cluster.nodes[member.id].disk.salvage == nil
      let isCurrent = own == epoch && (isIntact || node.schema == schema)
      if isCurrent { agreeing.insert(member.id) } else { agreeing.remove(member.id) }
      if own > 0, isBatch == nil { isBatch = node.syncsEveryWrite }
    }
    try synchronize(cluster, isBatch: isBatch ?? false, isLate: true)
  }

  /// - Parameter isBatch: the commit log setting of nodes that are new.
  private func synchronize(_ cluster: RingCluster, isBatch: Bool, isLate: Bool = false)
    throws(EngineError)
  {
    guard let schema else { return }
    var updated: [(member: RingMember, earlier: StorageNode.Schema)] = []
    while let member = nextToAdopt(in: cluster) {
      let node = try member.cassandra.node
      let (own, earlier) = (try node.schemaEpoch(), node.schema)
      try node.adopt(schema)
      if own == 0, isBatch { try node.setSyncsEveryWrite(true) }
      try node.setSchemaEpoch(epoch)
      agreeing.insert(member.id)
      updated.append((member, earlier))
    }
    for (member, earlier) in updated {
      try buildViews(on: member, since: earlier, isLate: isLate, cluster)
    }
  }

  private func nextToAdopt(in cluster: RingCluster) -> RingMember? {
    let sources = cluster.present.filter { agreeing.contains($0.id) }
    return cluster.present.first { member in
      member.replica != nil && !agreeing.contains(member.id)
        && (sources.isEmpty || member.status == .joining
          || sources.contains { $0.replica != nil && cluster.network.areLinked($0.id, member.id) })
    }
  }

  /// - Parameter isLate: the node missed the schema change, so it may have missed deletions too. It
  ///   then writes only to its paired view replicas, which those deletions will reach.
  private func buildViews(
    on member: RingMember, since earlier: StorageNode.Schema, isLate: Bool, _ cluster: RingCluster
  ) throws(EngineError) {
    var needsSync = false
    try member.cassandra.node.buildViews(since: earlier) {
      (mutation, baseToken) throws(EngineError) in
      for update in mutation.partitions {
        guard let strategy = table(update.table)?.strategy else { continue }
        let base = cluster.placement.replicas(of: baseToken, strategy)
        // Until a cleanup, a node keeps outdated rows of the tokens that it has given up.
        guard base.contains(member.id) else { continue }
        try cluster.storeOrHint(
          update, from: member, among: isLate ? base : [], ready: agreeing)
        needsSync = true
      }
    }
    // A build is not repeated after a crash.
    for other in cluster.present where needsSync { try other.sync() }
  }

  /// The coordinator gets the new epoch first, so its schema wins after a crash.
  func changeSchema(
    on coordinator: Int, in cluster: RingCluster, _ change: () throws(EngineError) -> Void
  )
    throws(EngineError)
  {
    let member = cluster.members[coordinator]
    let node = try member.cassandra.node
    if !agreeing.contains(coordinator) { try synchronize(cluster) }
    guard agreeing.contains(coordinator) else {
      throw EngineError(
        "unsupported", .unsupported,
        "\(member.name) has missed a schema change, so it cannot make another",
        hint: "Cassandra would let the schemas diverge. Use \\heal or \\start first.")
    }
    let earlier = node.schema
    let version = node.schemaVersion
    for other in cluster.present where agreeing.contains(other.id) {
      earlierVersions[other.id] = version
    }
    try node.setSchemaEpoch(epoch + 1)
    let result = Result(catching: change)
    setSchema(node.schema, epoch: epoch + 1)
    agreeing.insert(coordinator)
    if earlier != node.schema { cluster.changes += 1 }
    try synchronize(cluster, isBatch: node.syncsEveryWrite)
    try buildViews(on: member, since: earlier, isLate: false, cluster)
    try result.get()
  }

  private func setSchema(_ schema: StorageNode.Schema, epoch: Int) {
    (self.schema, self.epoch, agreeing) = (schema, epoch, NodeSet())
    let described = schema.replicatedTables
    tables = described.map(ringTable)
    tablesByID = Dictionary(
      uniqueKeysWithValues: zip(tables, described).map { ($0.id, ($0, $1.isCounter)) })
  }

  func strategy(named strategy: String, factors: [String: Int]) -> ReplicationStrategy {
    // A factor beyond the number of nodes makes no difference, except that it could overflow.
    func factor(_ name: String) -> Int { min(factors[name] ?? 0, 1000) }
    return switch strategy {
    case "SimpleStrategy": .simple(factor("replication_factor"))
    case "NetworkTopologyStrategy": .perDataCenter(dataCenters.map(factor))
    default: .simple(settings.nodeCount)
    }
  }

  private func ringTable(_ table: StorageNode.Table) -> RingTable {
    let strategy = strategy(named: table.strategy, factors: table.factors)
    var ring = RingTable(
      id: table.id, keyspace: table.keyspace, name: table.name, strategy: strategy)
    ring.graceMilliseconds = Int64(table.graceSeconds) * 1000
    ring.repairsOnRead = table.repairsOnRead
    switch table.speculativeRetry {
    case "NEVER": ring.speculationDelay = nil
    case "ALWAYS": ring.speculationDelay = 0
    case let text: ring.speculationDelay = Ticks.parse(text) ?? ring.speculationDelay
    }
    return ring
  }
}

extension RingMember {
  /// - Throws: if the node is stopped.
  var cassandra: CassandraReplica {
    get throws(EngineError) {
      guard let replica = replica as? CassandraReplica else { throw ReplicationErrors.down(id) }
      return replica
    }
  }
}
