import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// The shard router for doc, modeled on mongos.
///
///     prompt ─► shell ─┐                                     ┌─► shard n1
///                      ├─► router's engine ─► CommandRouter ─┤
///     driver ──────────┘   (sessions, cursors; no data)      └─► shard n2
///
/// Every collection is sharded by one field, `_id` by default. The databases `admin` and
/// `config` are not sharded, and are stored on the first shard.
///
/// Invariants:
/// 1. A command returns what one node would return, or fails. The exceptions are MongoDB's: the
///    order of unsorted results, and an `_id` that is unique only within its shard.
/// 2. A collection has the same options and indexes on every shard that has it. A shard lacks a
///    collection only if it was down when a write created it, or if a transaction created it.
///
/// **Source:** MongoDB 7.0 manual, "Sharding" and "Routing with mongos".
final class DocumentRouter: ShardRouter {
  private static let insertCountMax = 10_000
  /// Marks a cluster whose keys are normalized and can be nested. Earlier versions wrote none.
  private static let markerFileName = "normalized-keys"

  private let keys: [Sharding.Column]
  private var clock = StatementClock()
  private var engine: (any Engine)?
  /// The client whose statement is running. It is nil during tab completion, and in the callbacks
  /// of a cursor that is read after its statement.
  private var client: ShardClient?
  private(set) var normalizesKeys = false
  var transactions: [OpenTransaction] = []

  init(by keys: [Sharding.Column]) { self.keys = keys }

  /// The shard key of a collection; nil if its database is not sharded.
  func key(of namespace: Namespace) -> ShardKeyPattern? {
    if ["admin", "config", "local"].contains(namespace.database) { return nil }
    let prefix = namespace.collection + "."
    // `by=orders.customer.id` arrives as the table `orders.customer` and the name `id`.
    let nested = keys.first { normalizesKeys && $0.table?.hasPrefix(prefix) == true }
      .map { "\(($0.table ?? "").dropFirst(prefix.count)).\($0.name)" }
    let own = keys.first { $0.table == namespace.collection }?.name ?? nested
    return ShardKeyPattern(fields: [own ?? keys.first { $0.table == nil }?.name ?? "_id"])
  }

  func shardKey(_ value: [BSONValue]) -> ShardKey {
    ShardKey(normalizesKeys ? value[0].normalizedForSharding : value[0])
  }

  private func readMarker(_ cluster: ShardedCluster) throws(EngineError) {
    guard !normalizesKeys else { return }
    do throws(DiskError) {
      normalizesKeys = try cluster.cluster.sharedDisk.bytes(of: Self.markerFileName) != nil
    } catch { throw .device(error) }
  }

  // MARK: - Clients

  func openSession(named name: String, on cluster: ShardedCluster) throws(EngineError)
    -> (any Session)?
  {
    if engine == nil {
      try readMarker(cluster)
      engine = try InterceptedCommand.openEngine(cluster.routerEnvironment(&clock)) {
        [weak self, weak cluster] (command) throws(EngineError) in
        guard let self, let cluster else { throw .cluster("the cluster has been shut down") }
        let shards = SingleNodeShards(router: self, cluster: cluster, client: client)
        return try route(command, to: shards)
      }
    }
    return try engine?.openSession(named: name)
  }

  func execute(_ statement: ClientStatement, for client: ShardClient, on cluster: ShardedCluster)
    throws(EngineError) -> Outcome
  {
    guard let session = client.routerSession else { throw .cluster("the session is closed") }
    clock.nowMilliseconds = cluster.nowMilliseconds
    client.route.reason = "the router ran it without a shard"
    self.client = client
    defer { self.client = nil }
    return try statement.run(in: session)
  }

  /// A direct client runs its statement in the shard's own shell, which then refuses writes.
  func checkDirect(_ statement: ClientStatement, at node: Int, of cluster: ShardedCluster)
    throws(EngineError)
  {
    try cluster.documentShard(node).interceptOtherClients { (command) throws(EngineError) in
      guard !command.document.isWriteCommand else { throw ShardingErrors.directWrite(at: node) }
      return try command.runLocally()
    }
  }

  // MARK: - Distributing and moving documents

  func prepare(_ cluster: ShardedCluster) throws(EngineError) {
    normalizesKeys = true
    if let notice = ignoredKeysNotice(of: cluster) {
      throw .cluster(notice, hint: "Name one shard key field for each collection.")
    }
    let home = try cluster.homeShard()
    let shard = try cluster.documentShard(home)
    for (namespace, key, collection) in try collections(at: home, cluster) {
      if collection.options["capped"]?.isTrue == true { throw ShardingErrors.capped(namespace) }
      if let index = collection.indexes.first(where: { !key.allows(index: $0) }) {
        throw ShardingErrors.existingUniqueIndex(index, of: namespace, key)
      }
      let documents = try shard.documents(in: namespace)
      if documents.contains(where: key.isArray) {
        throw ShardingErrors.existingArray(in: namespace, key)
      }
      try key.checkIDs(of: documents, collation: collection.options["collation"])
    }
    do throws(DiskError) {
      try cluster.cluster.sharedDisk.replace(Self.markerFileName, with: Array("1\n".utf8))
    } catch { throw .device(error) }
  }

  func keys(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> [ShardKey] {
    let shard = try cluster.documentShard(node)
    var keys: [ShardKey] = []
    for (namespace, key, _) in try collections(at: node, cluster) {
      keys += try shard.documents(in: namespace).map { shardKey(key.value(in: $0)) }
    }
    return keys
  }

  func removeForeignRows(at node: Int, of cluster: ShardedCluster) throws(EngineError) -> Bool {
    let shard = try cluster.documentShard(node)
    abortTransactions(at: node)
    var hasRemoved = false
    for (namespace, key, _) in try collections(at: node, cluster) {
      let foreign = try shard.documents(in: namespace).filter {
        cluster.map.shard(of: shardKey(key.value(in: $0))) != node
      }
      try shard.delete(foreign, from: namespace)
      hasRemoved = hasRemoved || !foreign.isEmpty
    }
    return hasRemoved
  }

  func addRows(of source: Int, to target: Int, of cluster: ShardedCluster) throws(EngineError) {
    for node in [source, target] { abortTransactions(at: node) }
    let (source, collections) = (
      try cluster.documentShard(source), try collections(at: source, cluster)
    )
    let target = try cluster.documentShard(target)
    for (namespace, _, _) in collections {
      try target.createIfMissing(namespace)
      let documents = try source.documents(in: namespace)
      for start in stride(from: 0, to: documents.count, by: Self.insertCountMax) {
        try target.insert(documents[start...].prefix(Self.insertCountMax), into: namespace)
      }
    }
  }

  /// The sharded collections of a shard, without views.
  private func collections(at node: Int, _ cluster: ShardedCluster) throws(EngineError)
    -> [(Namespace, ShardKeyPattern, GatheredCollection)]
  {
    let shard = try cluster.documentShard(node)
    try readMarker(cluster)
    return shard.namespaces.compactMap { namespace in
      guard let key = key(of: namespace), let collection = shard.collection(namespace),
        collection.options["viewOn"] == nil
      else { return nil }
      return (namespace, key, collection)
    }
  }
}

extension ShardedCluster {
  /// - Throws: if the shard is down.
  func documentShard(_ node: Int) throws(EngineError) -> DocumentShard {
    try DocumentShard(try maintenanceSession(at: node))
  }
}
