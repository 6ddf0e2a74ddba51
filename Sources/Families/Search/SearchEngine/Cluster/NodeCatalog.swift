import EngineAPI

/// A node's copy of the cluster's mappings, settings, aliases, templates and pipelines. It holds
/// no documents. Requests run against it as ``DistributedRequest``s.
package final class NodeCatalog {
  /// The bounds on `cluster.max_shards_per_node` for requests that change the number of replicas.
  private static let shardCountsPerNode = 1000...100_000

  let engine: SearchEngine
  private let access: ShardAccess
  /// The description of each index.
  private(set) var descriptions: [String: JSON] = [:]
  /// The most recent search request, kept because the score views need its segments.
  private var lastSearch: DistributedRequest?

  /// - Parameter environment: its disk must be empty. Nothing is stored there.
  package init(node: Int, incarnation: Int, _ environment: Environment) throws(EngineError) {
    engine = try SearchEngine(environment)
    access = ShardAccess(node: node)
    engine.catalog.access = access
    engine.cursors.owner = "-\(incarnation)@\(node)"
    engine.asyncSearches.owner = engine.cursors.owner
  }

  // MARK: - Metadata

  /// All metadata, as changes to an empty catalog.
  package var contents: [UInt8] { Self.metadata(of: engine.catalog) }

  private static func metadata(of catalog: Catalog) -> [UInt8] {
    var bytes: [UInt8] = []
    for (kind, values) in catalog.entries.sorted(by: { $0.key < $1.key }) {
      for (name, value) in values.sorted(by: { $0.key < $1.key }) {
        SearchChange.entry(kind: kind, name: name, value).append(to: &bytes)
      }
    }
    for (name, index) in catalog.indices.sorted(by: { $0.key < $1.key }) {
      SearchChange.index(name, index.description).append(to: &bytes)
    }
    return bytes
  }

  package func apply(_ changes: [UInt8]) throws(RecordError) {
    try engine.catalog.apply(record: changes)
    for change in try SearchChange.changes(in: changes) {
      switch change {
      case .index(let name, let description): descriptions[name] = description
      case .deleted(let name):
        descriptions[name] = nil
        access.identities = access.identities.filter { $0.key.index != name }
      default: break
      }
    }
  }

  /// A copy on which the master runs a request before it publishes the changes.
  package func draft(_ environment: Environment) throws(EngineError) -> NodeCatalog {
    let draft = try NodeCatalog(node: access.node, incarnation: 0, environment)
    do throws(RecordError) { try draft.apply(contents) } catch { throw Self.damaged(error) }
    draft.engine.lifecycleFailures = engine.lifecycleFailures
    draft.engine.lifecycleRunMilliseconds = engine.lifecycleRunMilliseconds
    return draft
  }

  package static func damaged(_ fault: RecordError) -> EngineError {
    EngineError("corruption", .corruption, "the cluster state is damaged: \(fault.reason)")
  }

  /// The changes that requests have made to a draft of this catalog.
  package func takeChanges(from draft: NodeCatalog) -> [UInt8] {
    engine.lifecycleFailures = draft.engine.lifecycleFailures
    engine.lifecycleRunMilliseconds = draft.engine.lifecycleRunMilliseconds
    var bytes: [UInt8] = []
    for change in draft.access.changes { change.append(to: &bytes) }
    return bytes
  }

  /// `index.write.wait_for_active_shards`.
  package func activeShards(of index: String) -> String? {
    engine.catalog.indices[index]?.activeShards
  }

  /// Splits the data of a single engine into shards.
  /// - Parameter open: opens the first copy of a shard.
  package func load(
    _ standalone: Environment, nodeCount: Int,
    open: (ShardRouting) throws(EngineError) -> ShardStore
  ) throws(EngineError) -> ClusterState {
    let source = try SearchEngine(standalone).catalog
    do throws(RecordError) { try apply(Self.metadata(of: source)) } catch {
      throw Self.damaged(error)
    }
    // Existing data may exceed the limit for new indices, as long as its routing table fits.
    do throws(SearchError) { try checkShardCount(nodeCount: 100 * nodeCount) } catch {
      throw EngineError("unsupported", .unsupported, error.reason)
    }
    var state = ClusterState()
    state.adopt(self)
    state.allocateExistingShards(nodeCount: nodeCount)
    var parts: [ShardID: [SearchChange]] = [:]
    for change in source.documentChanges {
      let (name, routing): (String, String)
      switch change {
      case .document(let index, let id, let own, _, _, _): (name, routing) = (index, own ?? id)
      case .removed(let index, let id, let own, _, _): (name, routing) = (index, own ?? id)
      default: continue
      }
      guard let index = source.indices[name] else { continue }
      parts[index.shardID(index.shardNumber(of: routing)), default: []].append(change)
    }
    for shard in state.shards {
      let next = source.indices[shard.id.index]?.nextSequenceNumber ?? 0
      let changes = parts[shard.id] ?? []
      try open(shard).receive(
        ShardTransfer(base: nil, changes: changes, identity: nil, nextSequenceNumber: next))
    }
    return state
  }

  // MARK: - Requests

  /// Runs a request that changes no metadata.
  /// - Parameter exchange: sends messages, waits for the responses, and returns the node's new
  /// view.
  package func run(
    _ request: DistributedRequest, _ view: ClusterView,
    exchange: @escaping (DistributedRequest.Messages) throws(EngineError) -> ClusterView
  ) throws(EngineError) -> Response {
    var stored = (engine.cursors, engine.asyncSearches)
    request.exchange = { [self] (messages) throws(EngineError) in
      // Other requests use the engine meanwhile.
      let own = (access.request.take(), engine.requestSearch, engine.runningRequest.take())
      defer {
        (access.request, engine.requestSearch, engine.runningRequest) = own
        stored = (engine.cursors, engine.asyncSearches)
      }
      setView(try exchange(messages), of: request)
      guard case .read(let reads) = messages else { return }
      for read in reads where !read.isBroadcast {
        if let identity = request.replies[read]?.first?.identity {
          access.identities[read.shard] = identity
        }
      }
    }
    defer { request.exchange = nil }
    let result = respond(to: request, view)
    if let failure = request.failure { throw failure }
    if let fault = request.unreportedFailure {
      (engine.cursors, engine.asyncSearches) = stored
      return ClusterFailure(fault).response(to: request.request)
    }
    request.search = engine.requestSearch
    if request.search != nil { lastSearch = request }
    return try result.get()
  }

  package enum DraftResult {
    case finished(Response)
    /// The draft has no changes, because it lacks the replies to these requests.
    case needs([ShardRequest])
  }

  /// Runs a request in a draft. The master computes a cluster state without waiting for shards, so
  /// the coordinator fetches what the request needs from them, such as the sizes for a rollover.
  package func runInDraft(_ request: DistributedRequest, _ view: ClusterView) throws(EngineError)
    -> DraftResult
  {
    let result = respond(to: request, view)
    do throws(SearchError) {
      if let fault = request.unreportedFailure { throw fault }
      let missing = request.takeMissingReads()
      guard missing.isEmpty else {
        access.changes = []
        return .needs(missing)
      }
      if !access.changes.isEmpty { try checkChanges(view) }
    } catch {
      access.changes = []
      return .finished(ClusterFailure(error).response(to: request.request))
    }
    return .finished(try result.get())
  }

  private func respond(to request: DistributedRequest, _ view: ClusterView)
    -> Result<Response, EngineError>
  {
    setView(view, of: request)
    (access.request, engine.requestSearch) = (request, nil)
    defer { access.request = nil }
    return Result { () throws(EngineError) in try engine.respond(request.request) }
  }

  private func setView(_ view: ClusterView, of request: DistributedRequest) {
    request.view = view
    request.view.allowsPartialResults =
      engine.catalog.clusterSetting("search.default_allow_partial_results")?.bool ?? true
  }

  /// Creates the index or data stream that a write names, in a draft.
  package func createIndex(_ name: String, _ view: ClusterView) -> ClusterFailure? {
    edit(view) { (call) throws(SearchError) in
      var options = WriteOptions()
      options.operation = "create"
      _ = try DocumentWriter(call).target(name, options)
    }
  }

  /// Adds the fields that a primary has found, in a draft.
  package func addFields(_ additions: JSON, to shard: ShardID, _ view: ClusterView)
    -> ClusterFailure?
  {
    edit(view) { (call) throws(SearchError) in
      guard let index = call.catalog.indices[shard.index], index.uuid == shard.uuid else {
        throw .noIndex(shard.index)
      }
      try index.change(mapping: index.mapping.adding(dynamic: additions))
      call.record(.index(index.name, index.description))
    }
  }

  private func edit(_ view: ClusterView, _ work: (Call) throws(SearchError) -> Void)
    -> ClusterFailure?
  {
    access.nodeCount = view.state.members.count
    let call = Call(engine, RESTRequest(method: "PUT", address: "/", body: []), [:])
    do throws(SearchError) {
      try work(call)
      access.changes = call.changes
      try checkChanges(view)
      return nil
    } catch {
      access.changes = []
      return ClusterFailure(error)
    }
  }

  /// Rejects new settings that a cluster would have to ignore.
  private func checkChanges(_ view: ClusterView) throws(SearchError) {
    for change in access.changes {
      switch change {
      case .index(let name, let description):
        for setting in description["settings"]?.members ?? []
        where descriptions[name]?["settings"]?[setting.name] != setting.value {
          try Self.check(setting.name, setting.value.text ?? "")
        }
      case .entry("setting", let name, let value) where value != .null:
        try Self.check(String(name.drop { $0 != "." }.dropFirst()), value.text ?? "")
      default: break
      }
    }
    let count = view.state.sortedIndices.reduce(0) { $0 + $1.shards.count * ($1.replicaCount + 1) }
    if copyCount > count { try checkShardCount(nodeCount: view.state.members.count) }
  }

  private static func check(_ name: String, _ value: String) throws(SearchError) {
    let unsupported = [
      "index.routing", "index.auto_expand_replicas", "cluster.routing.", "cluster.no_master_block",
      "cluster.blocks.",
    ]
    switch (name, value) {
    case ("index.write.wait_for_active_shards", _): try RequestPlan.check(activeShards: value)
    case ("index.unassigned.node_left.delayed_timeout", _):
      _ = try Duration.milliseconds(value, of: name)
    case ("cluster.routing.allocation.enable", _)
    where ["all", "primaries", "new_primaries", "none"].contains(value):
      break
    case ("cluster.routing.rebalance.enable", "all"), ("cluster.routing.rebalance.enable", "none"),
      ("index.auto_expand_replicas", "false"):
      break
    default:
      guard unsupported.contains(where: name.hasPrefix) else { return }
      throw .unsupported("the setting [\(name)] with the value [\(value)] in a cluster")
    }
  }

  private var copyCount: Int {
    engine.catalog.indices.values.reduce(0) { $0 + $1.shardCount * ($1.replicaCount + 1) }
  }

  private func checkShardCount(nodeCount: Int) throws(SearchError) {
    let (range, wanted) = (Self.shardCountsPerNode, engine.catalog.shardCountPerNodeMax)
    let limit = min(max(wanted, range.lowerBound), range.upperBound) * max(1, nodeCount)
    guard copyCount > limit else { return }
    throw SearchError(
      "validation_exception",
      "Validation Failed: 1: this cluster would have [\(copyCount)] total shards, but at most "
        + "[\(limit)] can be open;")
  }

  // MARK: - Lifecycle policies

  /// The requests of the lifecycle policies that are due. Only the master runs them.
  package func takeLifecycleRequests() -> [(index: String, request: RESTRequest)] {
    guard let due = engine.lifecycleDueMilliseconds, due <= engine.now else { return [] }
    (engine.lifecycleRunMilliseconds, engine.lifecycleFailures) = (engine.now, [:])
    let runner = LifecycleRunner(engine: engine)
    var requests: [(index: String, request: RESTRequest)] = []
    for (name, index) in engine.catalog.indices.sorted(by: { $0.key < $1.key }) {
      guard !index.isClosed, let state = runner.state(of: index) else { continue }
      for (method, address, body) in runner.requests(for: index, state) {
        requests.append((name, RESTRequest(method: method, address: address, body: body.bytes)))
      }
    }
    return requests
  }

  package func recordLifecycleFailure(_ response: Response, of index: String) {
    engine.lifecycleFailures[index] = (try? JSON(parsing: response.body))?["error"] ?? .null
  }

  // MARK: - Sessions and views

  /// The engine, for finding the end of a statement and for completion.
  package var asEngine: any Engine { engine }

  package func removeExpiredCursors() { engine.cursors.removeExpired(now: engine.now) }

  package func parse(text: [UInt8]?, words: [[UInt8]]) throws(EngineError) -> RESTRequest {
    let session = SearchSession(name: "", engine)
    guard let text else { return try session.request(storedWords: words) }
    return try session.request(in: text.span)
  }

  package func why(_ request: DistributedRequest, _ response: Response) -> (any ViewModel)? {
    let session = SearchSession(name: "", engine)
    session.remember(request.request, response, request.search)
    access.request = request
    defer { access.request = nil }
    return session.why()
  }

  /// A single-node view. A view of an index's data shows the node's first shard of that index.
  package func viewModel(of topic: String, arguments: [String], shards: [ShardStore])
    throws(EngineError) -> any ViewModel
  {
    let indices = engine.catalog.indices
    guard !["search.score", "search.analyze"].contains(topic), !indices.isEmpty else {
      access.request = lastSearch
      defer { access.request = nil }
      return try engine.viewModel(of: topic, arguments: arguments)
    }
    let name = arguments.first
    let last = shards.first { $0.id.uuid == engine.lastIndexUUID } ?? shards.first
    guard let store = name == nil ? last : shards.first(where: { $0.id.index == name }) else {
      throw EngineError(
        "reference", .reference,
        "\(ClusterNames.name(of: access.node)) holds no shard"
          + (name.map { " of index '\($0)'" } ?? ""),
        hint: "\\view replication lists the shards. Add a node to the view's arguments: @n2.")
    }
    store.engine.lastSearch = indices[store.id.index]?.shardCount == 1 ? engine.lastSearch : nil
    store.engine.lastFieldName = engine.lastFieldName
    return try store.engine.viewModel(of: topic, arguments: arguments)
  }
}
