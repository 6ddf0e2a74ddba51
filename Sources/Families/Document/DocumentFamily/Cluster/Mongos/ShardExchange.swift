import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Lets synchronous routing code send requests to shards that are replica sets.
///
/// A ``Waiter`` runs the code again after each round of responses. The code must therefore depend
/// only on this object, and wrap every other effect in ``once(_:)``.
final class ShardExchange: ShardTransport {
  /// The documents that a shard's update check saw.
  private typealias Checked = [(old: BSONDocument?, new: BSONDocument)]

  private let router: MongosCommand
  private let layouts: [ShardLayout]
  /// Collection definitions, cached because each attempt must make the same requests.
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

  init(_ router: MongosCommand) {
    (self.router, layouts) = (router, router.model.catalog.layouts)
    waiter = Waiter(router.model.cluster, isBlocking: false)
    readConcern = router.command["readConcern"]
  }

  fileprivate var model: DocumentCluster { router.model }

  func run(
    _ body: @escaping (ShardExchange) throws(EngineError) -> BSONDocument,
    done: @escaping (Result<BSONDocument, EngineError>) -> Void
  ) {
    waiter.run({ (_) throws(EngineError) in try body(self) }, done: done)
  }

  /// Runs an effect in the first attempt that reaches it.
  func once(_ effect: () throws(EngineError) -> Void) throws(EngineError) {
    try waiter.wait { done in done(Result(catching: effect)) }
  }

  fileprivate func send(
    _ command: BSONDocument, in database: String, to shard: Int, _ mode: MemberRequest.Mode,
    check: DocumentShard.UpdateCheck?
  ) throws(EngineError) -> MemberResponse {
    var isReplayed = true
    let (response, checked): (MemberResponse, Checked) = try waiter.wait { done in
      var (request, checked) = (router.request(command, in: database), Checked())
      if let readConcern, command.isReadCommand {
        request.command = command.setting("readConcern", readConcern)
      }
      (request.mode, isReplayed) = (mode, false)
      if let check {
        request.check = { (old, new) throws(EngineError) in
          checked.append((old, new))
          try check(old, new)
        }
      }
      router.send(request, to: shard) { done(.success(($0, checked))) }
    }
    for (old, new) in checked where isReplayed { try? check?(old, new) }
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

  private func layout(of namespace: Namespace) -> ShardLayout? {
    layouts.first { $0.namespace == namespace }
  }

  /// An unsharded collection is like one whose only chunk is on the primary shard.
  func key(of namespace: Namespace) -> ShardKeyPattern? {
    layout(of: namespace)?.key ?? ShardKeyPattern(field: "_id")
  }

  func shards(of namespace: Namespace, matching filter: BSONDocument) -> [Int] {
    layout(of: namespace)?.shards(matching: filter) ?? [0]
  }

  func shard(of value: BSONValue, in namespace: Namespace) -> Int {
    layout(of: namespace)?.shard(of: value) ?? 0
  }

  func noteTarget(_ value: BSONValue, of key: ShardKeyPattern, on shard: Int) {}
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

  /// Runs `work` for each shard. It may send one request per shard.
  func scatter<Output>(
    _ shards: [Int], _ label: String,
    _ work: (any ShardConnection, Int) throws(EngineError) -> Output
  ) throws(EngineError) -> [Output] {
    try waiter.gather(shards) { (shard) throws(EngineError) in
      try work(Connection(exchange: self, shard: shard), shard)
    }
  }

  private struct Connection: ShardConnection {
    let exchange: ShardExchange
    let shard: Int

    func collection(_ namespace: Namespace) -> GatheredCollection? {
      exchange.model.freshestMember(of: shard)?.store.collection(namespace)
    }

    func run(_ command: BSONDocument, in database: String, check: DocumentShard.UpdateCheck?)
      throws(EngineError) -> BSONDocument
    { try exchange.send(command, in: database, to: shard, .command, check: check).result.get() }

    func dryRun(
      _ command: BSONDocument, in database: String, check: @escaping DocumentShard.UpdateCheck
    ) throws(EngineError) {
      _ = try exchange.send(command, in: database, to: shard, .dryRun, check: check)
    }

    func fetch(_ command: BSONDocument, in database: String) throws(EngineError) -> [BSONDocument] {
      try exchange.send(command, in: database, to: shard, .fetch, check: nil).documents
    }
  }
}

extension EngineError {
  /// Whether a shard could not be reached, or did not respond in time.
  fileprivate var isUnavailable: Bool {
    isRetryable || code == ErrorCode.failedToSatisfyReadPreference.name
      || code == ErrorCode.maxTimeMSExpired.name
  }
}
