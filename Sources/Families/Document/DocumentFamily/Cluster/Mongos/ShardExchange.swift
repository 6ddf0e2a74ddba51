import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Lets synchronous routing code send requests to shards that are replica sets.
///
/// When the code needs a response that has not arrived, it is abandoned with an error. Once all
/// outstanding responses are in, it runs again from the start, and its earlier requests return the
/// recorded responses. The code must therefore depend only on this object, and wrap every other
/// effect in ``once(_:)``.
final class ShardExchange: ShardTransport {
  /// A shard's response, and the documents that its update check saw.
  private final class Call {
    var response: MemberResponse?
    var checked: [(old: BSONDocument?, new: BSONDocument)] = []
  }

  private let router: MongosCommand
  private let layouts: [ShardLayout]
  /// Collection definitions, cached because each attempt must make the same requests.
  private var definitions: [Namespace: GatheredCollection?] = [:]
  private var calls: [Call] = []
  private var position = 0
  private var effects = (position: 0, count: 0)
  private var isSuspended = false
  /// Whether the current attempt has sent all the requests that it can.
  private var isRoundComplete = false
  private var resume: (() -> Void)?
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
    readConcern = router.command["readConcern"]
  }

  fileprivate var model: DocumentCluster { router.model }

  func run(
    _ body: @escaping (ShardExchange) throws(EngineError) -> BSONDocument,
    done: @escaping (Result<BSONDocument, EngineError>) -> Void
  ) {
    (position, effects.position, isSuspended, isRoundComplete) = (0, 0, false, false)
    let result = Result { () throws(EngineError) in try body(self) }
    guard isSuspended else { return done(result) }
    // The pending requests keep the exchange alive, and are dropped if the router stops.
    resume = { [unowned self] in run(body, done: done) }
    // A request can fail without waiting.
    if calls.allSatisfy({ $0.response != nil }) {
      model.cluster.network.after(0, on: router.node) { [self] in resume.take()?() }
    }
  }

  /// Runs an effect in the first attempt that reaches it.
  func once(_ effect: () throws(EngineError) -> Void) throws(EngineError) {
    guard !isSuspended else { throw ShellStatement.suspension }
    effects.position += 1
    guard effects.position > effects.count else { return }
    effects.count += 1
    try effect()
  }

  fileprivate func send(
    _ command: BSONDocument, in database: String, to shard: Int, _ mode: MemberRequest.Mode,
    check: DocumentShard.UpdateCheck?
  ) throws(EngineError) -> MemberResponse {
    guard !isRoundComplete else { throw ShellStatement.suspension }
    position += 1
    if position <= calls.count, let response = calls[position - 1].response {
      for (old, new) in calls[position - 1].checked { try? check?(old, new) }
      if allowsPartialResults, mode == .fetch, response.error?.isUnavailable == true {
        isPartial = true
        return response
      }
      if let error = response.error ?? (throwsConcernErrors ? response.concernError : nil) {
        throw error
      }
      return response
    }
    let call = Call()
    calls.append(call)
    isSuspended = true
    var request = router.request(command, in: database)
    if let readConcern, command.isReadCommand {
      request.command = command.setting("readConcern", readConcern)
    }
    request.mode = mode
    if let check {
      request.check = { (old, new) throws(EngineError) in
        call.checked.append((old, new))
        try check(old, new)
      }
    }
    router.send(request, to: shard) { [self] response in
      call.response = response
      if calls.allSatisfy({ $0.response != nil }) { resume.take()?() }
    }
    throw ShellStatement.suspension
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
    var results: [Result<Output, EngineError>] = []
    for shard in shards {
      let connection = Connection(exchange: self, shard: shard)
      results.append(Result { () throws(EngineError) in try work(connection, shard) })
    }
    isRoundComplete = isSuspended
    guard !isSuspended else { throw ShellStatement.suspension }
    var outputs: [Output] = []
    for result in results { outputs.append(try result.get()) }
    return outputs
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
