import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// Dynamo on the token ring: `\topology kv quorum`. A whole key is the unit of replication.
///
/// **Source:** DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", 2007.
/// **Differs:** clients send Redis commands instead of `get` and `put`, and keys are hashed with
/// Loupe's own function instead of MD5.
final class DynamoRing: RingDatabase {
  let keys: RingTable
  /// For each session that is not pinned to a node, a function that returns the commands to restore
  /// its settings.
  var clientSettings: [String: () -> [String]?] = [:]
  private let settings: RingSettings
  private let replicaCount: Int
  private var cachedResolver: ConflictResolver?

  init(_ settings: RingSettings) {
    self.settings = settings
    replicaCount = settings.replicaCount ?? settings.nodeCount
    keys = RingTable(
      id: KeyAddress.table, keyspace: "", name: "keys", strategy: .simple(replicaCount))
  }

  var tables: [RingTable] { [keys] }
  func table(_ id: UInt32) -> RingTable? { id == keys.id ? keys : nil }

  var readLevel: ConsistencyLevel { level(settings.readCount) }
  var writeLevel: ConsistencyLevel { level(settings.writeCount) }

  private func level(_ count: Int?) -> ConsistencyLevel {
    let count = count ?? replicaCount / 2 + 1
    return settings.isSloppy ?? settings.storesHints ? .sloppy(count) : .count(count)
  }

  func resolver(_ cluster: RingCluster) throws(EngineError) -> ConflictResolver {
    if let cachedResolver { return cachedResolver }
    let resolver = ConflictResolver(
      merging: settings.merging, codec: try KeyValueNode(cluster.environment.withEmptyDisk))
    cachedResolver = resolver
    return resolver
  }

  func merge(_ one: [ReplicaCell], _ other: [ReplicaCell]) -> [ReplicaCell] {
    guard let cell = one.first, let first = try? KeyState(one) else { return other }
    guard let second = try? KeyState(other) else { return one }
    return [ReplicaCell(key: cell.key, value: settings.merging.merge(first, second).encoded)]
  }

  func openReplica(_ member: RingMember, _ environment: Environment, in cluster: RingCluster)
    throws(EngineError) -> any Replica
  {
    let replica = try DynamoReplica(environment, time: member.time, try resolver(cluster))
    replica.node.setDumpSource { [weak self, weak cluster] () throws(EngineError) in
      guard let self, let cluster else { throw ReplicationErrors.down(0) }
      return try mergedKeys(of: cluster)
    }
    return replica
  }

  /// The keys of all running nodes in one engine. It reads them directly, without messages.
  private func mergedKeys(of cluster: RingCluster) throws(EngineError) -> KeyValueNode {
    let ring = cluster.placement.ring
    for entry in ring.entries {
      let replicas = cluster.placement.replicas(of: entry.token, keys.strategy)
      if let node = replicas.first, replicas.allSatisfy({ cluster.members[$0].replica == nil }) {
        throw ReplicationErrors.down(node)
      }
    }
    var partitions: [PartitionData] = []
    for member in cluster.present {
      let page = try member.replica?.dynamo.page(in: .min ... .max, countMax: .max)
      partitions = cluster.merge(partitions, page?.partitions ?? [])
    }
    let node = try KeyValueNode(cluster.environment.withEmptyDisk)
    for partition in partitions {
      let value = try resolver(cluster).value(
        of: try KeyState(partition.cells), at: cluster.environment.time.nowMilliseconds)
      try node.setValue(value, at: KeyAddress(partition))
    }
    return node
  }

  func load(_ source: Environment, into cluster: RingCluster) throws(EngineError) {
    let standalone = try KeyValueNode(source)
    let timestamp = cluster.members[0].time.nextTimestamp()
    for address in standalone.addresses {
      guard let value = standalone.value(at: address) else { continue }
      try RingCommand.checkSize(of: address.key)
      let primary = cluster.placement.replicas(of: address.token, keys.strategy).first ?? 0
      let update: KeyUpdate? =
        switch settings.merging {
        case .lastWriteWins: nil
        case .siblings:
          KeyUpdate(base: KeyState(), additions: [.value(value)], history: VersionVector())
        case .crdt: try resolver(cluster).convergent.replacing(KeyState(), with: value)
        }
      let state =
        update?.applied(to: KeyState(), at: primary, timestamp: timestamp)
        ?? KeyState(value, timestamp: timestamp, coordinator: primary)
      try cluster.distribute([address.partition(state)])
    }
  }

  /// Does nothing, because there is no schema to synchronize.
  func synchronize(_ cluster: RingCluster) {}

  func connect(_ client: ClientIdentity, to cluster: RingCluster) throws(EngineError)
    -> any RingConnection
  {
    try DynamoConnection(client, self, cluster)
  }
}

extension DynamoRing: RingInspection {
  /// The arguments are a key, and optionally the number of its database.
  func locate(_ arguments: [String], in cluster: RingCluster) throws(EngineError) -> (
    table: RingTable?, partition: PartitionData?
  ) {
    guard let key = arguments.first else { return (keys, nil) }
    let database = arguments.count == 2 ? Int(arguments[1]) : 0
    guard arguments.count <= 2, let database, (0..<KeyAddress.databaseCount).contains(database)
    else {
      throw EngineError(
        "usage", .usage, "expected one key, optionally followed by a database number from 0 to 15",
        hint: "Put a key that contains spaces in quotes.")
    }
    return (keys, KeyAddress(Array(key.utf8), in: database).partition)
  }

  func keyText(of partition: PartitionData, in cluster: RingCluster) -> String {
    let address = KeyAddress(partition)
    return address.text + (address.database == 0 ? "" : " \(address.database)")
  }

  func valueText(of partition: PartitionData, in cluster: RingCluster) -> String {
    guard !partition.cells.isEmpty else { return "no data" }
    do throws(EngineError) {
      let now = cluster.members[cluster.defaultNode].time.nowMilliseconds
      return try resolver(cluster).summary(of: try KeyState(partition.cells), at: now)
    } catch { return error.message }
  }

  func levels(of table: RingTable, in cluster: RingCluster) -> [(
    name: String, level: ConsistencyLevel
  )] {
    (1...replicaCount).map { ("r=\($0)", level($0)) }
  }

  func statements(
    reading partition: PartitionData, at level: ConsistencyLevel, in cluster: RingCluster
  ) -> [String] {
    guard level == readLevel else { return [] }
    let address = KeyAddress(partition)
    return (address.database == 0 ? [] : ["SELECT \(address.database)"])
      + ["EXISTS \(address.text)"]
  }
}
