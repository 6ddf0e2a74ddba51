import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// How a ``CommandRouter`` finds and reaches the shards, which are single nodes or replica sets.
protocol ShardTransport {
  /// All shards. The first one stores the unsharded collections.
  var shards: [Int] { get }
  /// Whether an update may change a shard key so that its document moves to another shard.
  var movesDocuments: Bool { get }
  var shardedNamespaces: [Namespace] { get }
  /// The transaction that all requests are part of.
  var transaction: ShardTransaction? { get }
  /// The shards where DDL may have to wait for a transaction or an election, with their
  /// collections.
  var busyShards: [(shard: Int, namespaces: [Namespace])] { get }

  /// Whether a collection's documents are distributed by their keys, or would be if it existed.
  func isSharded(_ namespace: Namespace) -> Bool
  /// Whether keys that compare as equal have the same shard. In folders of earlier versions, the
  /// shard of an embedded document depends on the types of its numbers.
  func normalizesKeys(of namespace: Namespace) -> Bool

  /// The shard key of a collection; nil if its database is not sharded.
  func key(of namespace: Namespace) -> ShardKeyPattern?
  /// The shards to query for a filter that does not select specific shard key values.
  func shards(of namespace: Namespace, matching filter: BSONDocument, collation: BSONValue?)
    -> [Int]
  /// The shard that owns a value of the shard key.
  func shard(of value: [BSONValue], in namespace: Namespace) -> Int
  /// Whether a command is the retry of a write that a shard has applied.
  func hasApplied(_ command: BSONDocument, on shard: Int) -> Bool
  /// A shard to use for a command that any shard can serve.
  func defaultShard() throws(EngineError) -> Int
  func definition(of namespace: Namespace) -> GatheredCollection?
  /// Creates a collection on the running shards that lack it.
  func createEverywhere(_ namespace: Namespace) throws(EngineError)
  /// Creates every sharded collection on every shard, so that DDL has the same effect on all of
  /// them.
  func synchronizeCatalogs() throws(EngineError)

  /// Sends a request to several shards in parallel.
  /// - Throws: the error of the first shard that failed. The other shards have done their work.
  func scatter<Output>(
    _ shards: [Int], _ label: String,
    _ work: (any ShardConnection, Int) throws(EngineError) -> Output
  ) throws(EngineError) -> [Output]

  // Records a targeted key value, for `\why` and the load statistics.
  func noteTarget(_ value: [BSONValue], of key: ShardKeyPattern, on shard: Int)
  func explain(_ reason: @autoclosure () -> String)
  func noteMoved(_ count: Int, from shard: Int)
}

/// The requests that a router can make to one shard. ``DocumentShard`` describes them.
protocol ShardConnection {
  func collection(_ namespace: Namespace) -> GatheredCollection?
  func run(_ command: BSONDocument, in database: String, check: DocumentShard.UpdateCheck?)
    throws(EngineError) -> BSONDocument
  func dryRun(
    _ command: BSONDocument, in database: String, check: @escaping DocumentShard.UpdateCheck
  ) throws(EngineError)
  func fetch(_ command: BSONDocument, in database: String) throws(EngineError) -> [BSONDocument]
}

extension DocumentShard: ShardConnection {}

/// The shards of `\topology doc sharded`, each a single node.
struct SingleNodeShards: ShardTransport {
  let router: DocumentRouter
  let cluster: ShardedCluster
  /// The statement's client; nil outside a statement, when shards are called directly and no
  /// simulated time passes.
  let client: ShardClient?
  var open: DocumentRouter.OpenTransaction?

  var shards: [Int] { cluster.serving }
  var transaction: ShardTransaction? { open?.state }
  var movesDocuments: Bool { open == nil }

  var busyShards: [(shard: Int, namespaces: [Namespace])] {
    shards.filter { shard in router.transactions.contains { $0.state.shard == shard } }
      .map { ($0, shardedNamespaces) }
  }

  func isSharded(_ namespace: Namespace) -> Bool { key(of: namespace) != nil }
  func normalizesKeys(of namespace: Namespace) -> Bool { router.normalizesKeys }

  var shardedNamespaces: [Namespace] {
    Set(runningShards.flatMap(\.namespaces)).filter { key(of: $0) != nil }.sorted()
  }

  /// The shards that are up. The router reads definitions from them instead of from a config
  /// server.
  private var runningShards: [DocumentShard] {
    cluster.serving.compactMap { try? cluster.documentShard($0) }
  }

  func key(of namespace: Namespace) -> ShardKeyPattern? { router.key(of: namespace) }

  func shards(of namespace: Namespace, matching filter: BSONDocument, collation: BSONValue?)
    -> [Int]
  {
    guard router.normalizesKeys, let field = key(of: namespace)?.fields.first else { return shards }
    // The map orders only numbers as BSON does.
    let bounds = ShardKeyPattern.bounds(of: field, in: filter, collation: collation)
    func point(_ prefix: String) -> ShardPoint? {
      bounds.first { $0.comparison.hasPrefix(prefix) && $0.value.double?.isFinite == true }
        .map { router.shardKey([$0.value]).point }
    }
    let found = cluster.map.shards(from: point("$gt"), through: point("$lt")) ?? shards
    return found.isEmpty ? [shards[0]] : found
  }

  func shard(of value: [BSONValue], in namespace: Namespace) -> Int {
    cluster.map.shard(of: router.shardKey(value))
  }

  func hasApplied(_ command: BSONDocument, on shard: Int) -> Bool { false }

  func defaultShard() throws(EngineError) -> Int { try cluster.homeShard() }

  func definition(of namespace: Namespace) -> GatheredCollection? {
    runningShards.lazy.compactMap { $0.collection(namespace) }.first
  }

  func createEverywhere(_ namespace: Namespace) throws(EngineError) {
    // A transaction creates the collection on its own shard, and only if it commits.
    guard open == nil else { return }
    for node in cluster.serving {
      guard let shard = try? cluster.documentShard(node), shard.collection(namespace) == nil else {
        continue
      }
      try shard.createIfMissing(namespace)
      try cluster.flush(node)
    }
  }

  /// - Throws: if a shard is down.
  func synchronizeCatalogs() throws(EngineError) {
    for node in cluster.serving { _ = try cluster.running(at: node) }
    for namespace in shardedNamespaces { try createEverywhere(namespace) }
  }

  func scatter<Output>(
    _ shards: [Int], _ label: String,
    _ work: (any ShardConnection, Int) throws(EngineError) -> Output
  ) throws(EngineError) -> [Output] {
    try transaction?.join(shards)
    func visit(_ node: Int) throws(EngineError) -> Output {
      let shard = try cluster.documentShard(node)
      let result = Result { () throws(EngineError) in
        try work(open?.connection(to: shard) ?? shard, node)
      }
      try cluster.flush(node)
      return try result.get()
    }
    guard let client else { return try shards.map(visit) }
    return try cluster.results(cluster.dispatch(shards, label, for: client, visit))
  }

  /// The request counts toward the key's load.
  func noteTarget(_ value: [BSONValue], of key: ShardKeyPattern, on shard: Int) {
    guard client != nil else { return }
    let value = router.shardKey(value)
    cluster.load.record(value, at: cluster.map.point(of: value), on: shard)
    explain("\(key.fields[0]): \(value.displayText) is on n\(shard + 1)")
  }

  func explain(_ reason: @autoclosure () -> String) { client?.route.reason = reason() }

  func noteMoved(_ count: Int, from shard: Int) {
    client?.route.recordMovedRows(count, from: shard)
  }
}
