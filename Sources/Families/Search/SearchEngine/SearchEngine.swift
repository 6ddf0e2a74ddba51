import EngineAPI
import Storage

/// An in-process Elasticsearch engine.
///
///     request ─► router ─► handler ─► catalog ─► indices
///                             └─► changes ─► log        one synced record per request
final class SearchEngine {
  let environment: Environment
  private(set) var catalog: Catalog
  private(set) var log: SnapshotLog
  var events = EventQueue()
  private(set) var changeCount: Int? = 0
  var random: SeededRandom
  var cursors = CursorTable()
  /// The results of requests run with `wait_for_completion=false`, keyed by task number.
  var tasks: [Int: JSON] = [:]
  var nextTask = 1
  var asyncSearches = AsyncSearchStore()
  /// The lifecycle policy failure of each index, keyed by index name.
  var lifecycleFailures: [String: JSON] = [:]
  /// The time of the last lifecycle poll.
  var lifecycleRunMilliseconds: Int64
  /// Set after an idle lifecycle poll: the ``stateVersion`` at that time, and when an index next
  /// reaches an age threshold. Polls before that time are skipped while the state is unchanged.
  private var idleLifecycles: (stateNumber: Int, untilMilliseconds: Int64)?
  /// The most recent search in any session, for views.
  var lastSearch: SearchRecord?
  /// The search or count that the current request ran, until its session collects it.
  var requestSearch: SearchRecord?
  var runningRequest: RunningRequest?
  var pausedRequests: [PausedRequest] = []
  var statementQueue = StatementQueue()
  /// When the writes to indices with an async translog are synced; nil if there are none.
  private var syncDueMilliseconds: Int64?
  /// The index and the field that were used last. Views show them by default.
  var lastIndexUUID: String?
  var lastFieldName: String?

  /// The indices that were loaded from the disk, for `_recovery`.
  private(set) var loadedUUIDs: Set<String> = []

  init(_ environment: Environment) throws(EngineError) {
    self.environment = environment
    random = environment.random(for: "search")
    lifecycleRunMilliseconds = environment.time.nowMilliseconds
    do throws(StorageError) {
      (catalog, log) = try Catalog.open(
        on: environment.disk, now: environment.time.nowMilliseconds, environment.budget)
    } catch { throw error.engineError }
    lastIndexUUID = catalog.lastReplayedIndex.flatMap { catalog.indices[$0]?.uuid }
    loadedUUIDs = Set(catalog.indices.values.map(\.uuid))
    catalog.refresh(now: now, environment.budget)
  }

  var now: Int64 { environment.time.nowMilliseconds }

  /// Routes a request to its handler and commits its changes.
  /// - Throws: only errors that have no HTTP response, such as Ctrl-C or a disk failure.
  func respond(_ request: RESTRequest) throws(EngineError) -> Response {
    // The host skips `advance()` while a statement is paused, but a replay does not. No lifecycle
    // policy is due at that point.
    if !pausedRequests.isEmpty { try advance() }
    let refreshed =
      request.namesDocuments
      ? [] : catalog.refreshDue(now: now, isOnDemand: true, environment.budget)
    runningRequest = RunningRequest(request: request, refreshedNames: refreshed)
    defer { runningRequest = nil }
    let clusterRoute = catalog.access == nil ? nil : Router.clustered.find(request)
    guard let (handler, arguments) = clusterRoute ?? Router.shared.find(request) else {
      if let fault = Router.unsupportedError(request) {
        return Response(status: fault.status, fault.body)
      }
      let path = "/" + request.path.joined(separator: "/")
      let text = "no handler found for uri [\(path)] and method [\(request.method)]"
      return Response(status: 400, ["error": .string(text)])
    }
    var request = request
    if let source = request.parameters["source"], !request.hasBody {
      request.body = Array(source.utf8)
    }
    let call = Call(self, request, arguments)
    if let index = arguments["index"].flatMap({ catalog.indices[$0] }) {
      lastIndexUUID = index.uuid
      itemRecorder?.noteUse(of: index.documentCollection)
    }
    var response: Response
    do throws(SearchError) {
      try request.checkBodySyntax(environment.strictness)
      response = try call.run(handler)
    } catch {
      if let engineError = error.engineError {
        try commitRequest(call.changes)
        throw engineError
      }
      response = Response(status: error.status, error.body)
    }
    try commitRequest(call.changes)
    if call.needsCheckpoint { _ = try perform(.checkpoint) }
    return filtered(response, for: request)
  }

  /// Applies `filter_path`, and removes the body for `HEAD`.
  func filtered(_ response: Response, for request: RESTRequest) -> Response {
    var response = response
    if let filter = request.parameters["filter_path"], response.contentType == Response.json,
      let body = try? JSON(parsing: response.body)
    {
      response = ResponseFilter(filter).response(status: response.status, body)
    }
    return request.method == "HEAD" ? Response(status: response.status, body: []) : response
  }

  /// Commits without a sync if all changes are documents of indices with an async translog.
  private func commitRequest(_ changes: [SearchChange]) throws(EngineError) {
    guard catalog.access == nil, !changes.isEmpty else { return try commit(changes) }
    var interval = Int.max
    for change in changes {
      switch change {
      case .document(let name, _, _, _, _, _), .removed(let name, _, _, _, _):
        guard let own = catalog.indices[name]?.syncIntervalMilliseconds else { fallthrough }
        interval = min(interval, own)
      default: return try commit(changes)
      }
    }
    try commit(changes, isSynced: false)
    syncDueMilliseconds = min(syncDueMilliseconds ?? .max, now + Int64(interval))
  }

  func commit(_ changes: [SearchChange], isSynced: Bool = true) throws(EngineError) {
    guard !changes.isEmpty else { return }
    if let access = catalog.access { return access.changes += changes }
    var record: [UInt8] = []
    record.reserveCapacity(changes.reduce(0) { $0 + $1.expectedSizeBytes })
    for change in changes { change.append(to: &record) }
    do throws(StorageError) {
      // A failed commit rolls back all unsynced records, and the earlier ones are acknowledged.
      if isSynced { try log.sync() }
      try isSynced ? log.commit(record) : log.commitWithoutSync(record)
      changeCount = (changeCount ?? 0) + 1
      for case .document(_, var id, _, _, _, let source) in changes {
        id.withUTF8 { environment.budget.noteWrite(UnsafeRawBufferPointer($0)) }
        environment.budget.noteWrite(source)
      }
      if log.needsCheckpoint { try? checkpoint() }
    } catch {
      // The in-memory state may now be ahead of the disk, so reload it.
      try reopen()
      throw error.engineError
    }
  }

  private func checkpoint() throws(StorageError) {
    // A snapshot has only the current mapping, so documents that predate it need saved segments.
    for (_, index) in catalog.indices.sorted(by: { $0.key < $1.key })
    where index.hasOutdatedBufferedDocuments {
      index.refresh(now: now, environment.budget)
    }
    // After a failure here, the next startup indexes the documents again.
    try? catalog.saveSegments(on: environment.disk)
    try log.checkpoint()
  }

  private func reopen() throws(EngineError) {
    try log.flushBuffers()
    let recorder = itemRecorder
    do throws(StorageError) {
      (catalog, log) = try Catalog.open(on: environment.disk, now: now, environment.budget)
    } catch { throw error.engineError }
    catalog.refresh(now: now, environment.budget)
    // The recorded writes were not committed.
    recorder?.removeAll()
    itemRecorder = recorder
  }
}

extension SearchEngine: Engine {
  func openSession(named name: String) -> any Session { SearchSession(name: name, self) }

  /// Runs the refreshes and lifecycle polls that are due, and removes expired cursors.
  func advance() throws(EngineError) {
    if let due = syncDueMilliseconds, due <= now {
      syncDueMilliseconds = nil
      do throws(StorageError) { try log.sync() } catch { throw error.engineError }
    }
    // Skipped polls count as polls that ran.
    if let due = lifecycleDueMilliseconds, due > now { lifecycleRunMilliseconds = now }
    catalog.refreshDue(now: now, isOnDemand: false, environment.budget)
    cursors.removeExpired(now: now)
    guard let due = lifecycleDueMilliseconds, due <= now else { return }
    lifecycleRunMilliseconds = now
    let (runner, before) = (LifecycleRunner(engine: self), stateVersion)
    idleLifecycles = nil
    try runner.run()
    if stateVersion == before { idleLifecycles = (before, runner.nextAgeMilliseconds) }
  }

  /// Increases whenever an input of the lifecycle policies changes, other than the time.
  private var stateVersion: Int { (changeCount ?? 0) << 24 &+ catalog.activity.segmentChangeCount }

  /// The time of the next lifecycle poll, or nil if there are no policies. It is a multiple of the
  /// poll interval, so that a reopened engine keeps the same schedule.
  var lifecycleDueMilliseconds: Int64? {
    guard catalog.entries[LifecyclePolicy.kind]?.isEmpty == false, catalog.runsLifecycles else {
      return nil
    }
    let text = catalog.clusterSetting("indices.lifecycle.poll_interval")?.text ?? "10m"
    let interval = Int64(clampedTo: min(max(1000, Duration.milliseconds(text) ?? 600_000), 1e18))
    var last = lifecycleRunMilliseconds
    if let idle = idleLifecycles, idle.stateNumber == stateVersion {
      last = max(last, idle.untilMilliseconds - 1)
    }
    return (last / interval + 1) * interval
  }

  var nextDeadlineMilliseconds: Int64? {
    [catalog.backgroundRefreshMilliseconds, lifecycleDueMilliseconds, syncDueMilliseconds]
      .compactMap { $0 }.min()
  }

  var recovery: any ViewModel { log.recovery }

  var unsyncedWrites: UnsyncedWrites { log.unsyncedWrites }

  func flushBuffers() throws(EngineError) { try log.flushBuffers() }

  func close() throws(EngineError) {
    // Refresh first, so that the saved segments include changes that are not yet searchable.
    catalog.refresh(now: now, environment.budget)
    try? catalog.saveSegments(on: environment.disk)
    try log.close()
  }

  var restoreStatements: [String]? { TransientState(engine: self).statements }

  func reseed(_ seed: UInt64) {
    random = SeededRandom(seed: StableHash.hash("search", seed: seed))
    idleLifecycles = nil
    TransientState(engine: self).refreshUnsavedIndices()
  }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    switch task {
    case .checkpoint:
      do throws(StorageError) { try checkpoint() } catch { throw error.engineError }
      return .tag("CHECKPOINT", notices: [])
    case .flush:
      catalog.refresh(now: now, environment.budget)
      return .tag("FLUSH", notices: [])
    case .compact:
      for (_, index) in catalog.indices.sorted(by: { $0.key < $1.key }) {
        try environment.budget.checkLimits(taking: index.mergeSizeBytes(0..<index.readers.count))
        index.merge(0..<index.readers.count)
      }
      return .tag("COMPACT", notices: [])
    }
  }
}

extension SearchIndex {
  /// With `index.translog.durability: async`, the time between syncs; otherwise nil.
  var syncIntervalMilliseconds: Int? {
    guard settings["index.translog.durability"]?.text?.lowercased() == "async" else { return nil }
    let interval = (settings["index.translog.sync_interval"]?.text).flatMap(Duration.milliseconds)
    return Int(min(max(interval ?? 5000, 100), 1e9))
  }
}

/// The state of a scroll or a point in time.
struct Cursor {
  var request: SearchRequest
  var indices: [ResolvedIndex]
  var readers: [[SegmentReader]]
  /// The number of hits already returned.
  var offset = 0
  var lastHit: Hit?
  var expiresMilliseconds: Int64
}

extension Cursor {
  /// A scroll holds one context on each shard. A cluster spreads them, so it counts one per index.
  var scrollContextCount: Int {
    guard request.isScroll else { return 0 }
    return indices.reduce(0) { $0 + ($1.index.access == nil ? $1.index.shardCount : 1) }
  }
}

/// Scrolls and points in time, keyed by ID.
struct CursorTable {
  private var cursors: [String: Cursor] = [:]
  /// The number in the next ID.
  var next = 1
  /// No cursor expires before this time.
  private var earliestExpiry = Int64.max
  /// In a cluster, the ID suffix that identifies the node holding the cursor.
  var owner = ""

  /// The sum of the cursors' ``Cursor/scrollContextCount``.
  private(set) var scrollContextCount = 0

  var ids: [String] { cursors.keys.sorted() }

  func count(on index: SearchIndex) -> Int {
    cursors.values.count { $0.indices.contains { $0.index.uuid == index.uuid } }
  }

  mutating func add(_ cursor: Cursor) -> String {
    let id = Base64.text(of: Array("loupe-cursor-\(next)\(owner)".utf8))
    next += 1
    self[id] = cursor
    return id
  }

  subscript(id: String) -> Cursor? {
    get { cursors[id] }
    set {
      scrollContextCount +=
        (newValue?.scrollContextCount ?? 0) - (cursors[id]?.scrollContextCount ?? 0)
      cursors[id] = newValue
      earliestExpiry = min(earliestExpiry, newValue?.expiresMilliseconds ?? .max)
    }
  }

  mutating func removeExpired(now: Int64) {
    guard earliestExpiry <= now else { return }
    cursors = cursors.filter { $0.value.expiresMilliseconds > now }
    scrollContextCount = cursors.values.reduce(0) { $0 + $1.scrollContextCount }
    earliestExpiry = cursors.values.map(\.expiresMilliseconds).min() ?? .max
  }
}
