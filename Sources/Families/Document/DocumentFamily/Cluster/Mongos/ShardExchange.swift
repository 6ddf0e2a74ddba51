import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Lets synchronous routing code send requests to shards that are replica sets.
final class ShardExchange: ShardTransport {
  private let router: MongosCommand
  private let layouts: [ShardLayout]
  /// Collection definitions, cached so that they do not change during the command.
  private var definitions: [Namespace: GatheredCollection?] = [:]
  private let waiter: Waiter
  /// The read concern that is added to each read.
  var readConcern: BSONValue?
  /// Whether a write fails if its write concern is not satisfied.
  var throwsConcernErrors = false
  /// Whether a shard that is unavailable counts as having no documents.
  var allowsPartialResults = false
  /// Whether a shard was left out because of ``allowsPartialResults``.
  private(set) var isPartial = false

  let transaction: ShardTransaction?

  init(_ router: MongosCommand, in transaction: ShardTransaction? = nil) {
    self.transaction = transaction
    (self.router, layouts) = (router, router.model.catalog.layouts)
    waiter = Waiter(router.model.cluster, on: router.node)
    readConcern = router.command["readConcern"]
  }

  fileprivate var model: DocumentCluster { router.model }

  func run(
    _ body: @escaping (ShardExchange) throws(EngineError) -> BSONDocument,
    done: @escaping (Result<BSONDocument, EngineError>) -> Void
  ) {
    waiter.run({ () throws(EngineError) in try body(self) }, done: done)
  }

  fileprivate func send(
    _ command: BSONDocument, in database: String, to shard: Int, _ mode: MemberRequest.Mode,
    check: DocumentShard.UpdateCheck?, _ waiter: Waiter
  ) throws(EngineError) -> MemberResponse {
    var request = router.request(command, in: database)
    if let transaction {
      request.command = transaction.including(command)
    } else if let readConcern, command.isReadCommand {
      request.command = command.setting("readConcern", readConcern)
    }
    (request.mode, request.check) = (mode, check)
    let response: MemberResponse = try waiter.wait { done in
      router.send(request, to: shard) { done(.success($0)) }
    }
    if allowsPartialResults, mode == .fetch, response.error?.isUnavailable == true {
      isPartial = true
    } else if let error = response.error ?? (throwsConcernErrors ? response.concernError : nil) {
      throw error
    }
    return response
  }

  // MARK: - ShardTransport

  var shards: [Int] { model.shards }
  var movesDocuments: Bool { false }
  var shardedNamespaces: [Namespace] { layouts.map(\.namespace) }

  var busyShards: [(shard: Int, namespaces: [Namespace])] {
    shards.compactMap { shard in
      guard let store = model.primary(of: shard)?.store else { return (shard, shardedNamespaces) }
      return store.hasUncommittedWrites ? (shard, store.shard.namespaces) : nil
    }
  }

  private func layout(of namespace: Namespace) -> ShardLayout? {
    layouts.first { $0.namespace == namespace }
  }

  func isSharded(_ namespace: Namespace) -> Bool { layout(of: namespace) != nil }

  func normalizesKeys(of namespace: Namespace) -> Bool {
    layout(of: namespace)?.normalizesKeys != false
  }

  /// An unsharded collection is like one whose only chunk is on the primary shard.
  func key(of namespace: Namespace) -> ShardKeyPattern? {
    layout(of: namespace)?.key ?? .id
  }

  func shards(of namespace: Namespace, matching filter: BSONDocument, collation: BSONValue?)
    -> [Int]
  {
    layout(of: namespace)?.shards(matching: filter, collation: collation) ?? [0]
  }

  func shard(of value: [BSONValue], in namespace: Namespace) -> Int {
    layout(of: namespace)?.shard(of: value) ?? 0
  }

  func hasApplied(_ command: BSONDocument, on shard: Int) -> Bool {
    model.freshestMember(of: shard)?.store.hasApplied(command) == true
  }

  func noteTarget(_ value: [BSONValue], of key: ShardKeyPattern, on shard: Int) {}
  func explain(_ reason: @autoclosure () -> String) {}
  func noteMoved(_ count: Int, from shard: Int) {}
  func defaultShard() -> Int { 0 }
  /// `shardCollection` has created the collection on every shard.
  func createEverywhere(_ namespace: Namespace) {}
  func synchronizeCatalogs() {}

  /// Reads a member's catalog directly, instead of the cache that a `mongos` keeps. A sharded
  /// collection exists on every shard, but a lagging member may not have created it yet.
  func definition(of namespace: Namespace) -> GatheredCollection? {
    if let known = definitions[namespace] { return known }
    let freshest = shards.compactMap(model.freshestMember)
    let members =
      layout(of: namespace) == nil
      ? Array(freshest.prefix(1)) : freshest.filter(\.isPrimary) + freshest
    let found = members.lazy.compactMap { $0.store.collection(namespace) }.first
    definitions.updateValue(found, forKey: namespace)
    return found
  }

  func scatter<Output>(
    _ shards: [Int], _ label: String,
    _ work: (any ShardConnection, Int) throws(EngineError) -> Output
  ) throws(EngineError) -> [Output] {
    try transaction?.join(shards)
    return try waiter.gather(shards) { (shard, waiter) throws(EngineError) in
      try work(Connection(exchange: self, shard: shard, waiter: waiter), shard)
    }
  }

  private struct Connection: ShardConnection {
    let exchange: ShardExchange
    let shard: Int
    let waiter: Waiter

    func collection(_ namespace: Namespace) -> GatheredCollection? {
      exchange.model.freshestMember(of: shard)?.store.collection(namespace)
    }

    func run(_ command: BSONDocument, in database: String, check: DocumentShard.UpdateCheck?)
      throws(EngineError) -> BSONDocument
    {
      try exchange.send(command, in: database, to: shard, .command, check: check, waiter).result
        .get()
    }

    func dryRun(
      _ command: BSONDocument, in database: String, check: @escaping DocumentShard.UpdateCheck
    ) throws(EngineError) {
      _ = try exchange.send(command, in: database, to: shard, .dryRun, check: check, waiter)
    }

    func fetch(_ command: BSONDocument, in database: String) throws(EngineError) -> [BSONDocument] {
      try exchange.send(command, in: database, to: shard, .fetch, check: nil, waiter).documents
    }
  }
}

extension EngineError {
  /// Whether a shard could not be reached, or did not respond in time.
  var isUnavailable: Bool {
    isRetryable || code == ErrorCode.failedToSatisfyReadPreference.name
      || code == ErrorCode.maxTimeMSExpired.name
  }
}
