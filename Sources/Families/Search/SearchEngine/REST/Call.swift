import EngineAPI

/// The state of one request while it is handled: its parameters and the changes that it makes.
final class Call {
  let engine: SearchEngine
  let request: RESTRequest
  /// The values of the placeholders in the route's path.
  let arguments: [String: String]
  /// The URL parameters. Each endpoint reads those that it honors.
  let url: Options
  let context: SearchContext
  private(set) var changes: [SearchChange] = []
  /// Whether a checkpoint must precede the response.
  var needsCheckpoint: Bool = false
  private var isBodyRead = false

  init(_ engine: SearchEngine, _ request: RESTRequest, _ arguments: [String: String]) {
    self.engine = engine
    self.request = request
    self.arguments = arguments
    url = Options(url: request.parameters, path: request.path)
    context = SearchContext(
      engine.catalog, time: engine.environment.time, budget: engine.environment.budget)
  }

  var catalog: Catalog { engine.catalog }
  /// Set while a node of a cluster coordinates the request.
  var distributed: DistributedRequest? { catalog.access?.request }
  var nodeID: String { catalog.access.map { ClusterNames.id(of: $0.node) } ?? ClusterNames.nodeID }
  var now: Int64 { engine.now }
  /// The monotonic clock, used only for reported timings.
  var nanoseconds: UInt64 { engine.environment.time.monotonicNanoseconds }

  /// The elapsed time for a response's `took`.
  func milliseconds(since start: UInt64) -> JSON { .int((nanoseconds &- start) / 1_000_000) }

  func body() throws(SearchError) -> JSON {
    isBodyRead = true
    return try request.json() ?? .object([])
  }

  /// The body as it was sent.
  func content() -> [UInt8] {
    isBodyRead = true
    return request.body
  }

  /// Runs a handler, and rejects the URL parameters that it did not read.
  func run(_ handler: Router.Handler) throws(SearchError) -> Response {
    try url.hint(.flag, "pretty", "human", "error_trace")
    // The engine applies these before and after the handler.
    for name in ["filter_path", "source", "source_content_type"] { _ = url.json(name) }
    if let format = try url.text("format"), ["yaml", "cbor", "smile"].contains(format) {
      throw .unsupported("the response format [\(format)]")
    }
    let response = try handler(self)
    try url.rejectUnread()
    return response
  }

  /// Rejects unread URL parameters and an unread body. This runs before every change.
  func finishReading() throws(SearchError) {
    try url.rejectUnread()
    guard !isBodyRead, request.hasBody, try body() != .object([]) else { return }
    throw .illegalArgument(
      "request [\(request.method) /\(request.path.joined(separator: "/"))] does not support "
        + "having a body")
  }

  /// Accepts the timeouts of a request to the master. A single node never waits for one, and a
  /// cluster applies them in its ``RequestPlan``.
  func acceptTimeouts() throws(SearchError) {
    try url.hint(.duration, "timeout", "master_timeout", "cluster_manager_timeout")
  }

  /// Accepts the options of a request about nodes, whose response has no settings.
  func acceptNodeOptions() throws(SearchError) {
    try url.hint(.duration, "timeout")
    try url.hint(.flag, "flat_settings")
  }

  /// Accepts the options of a request that reads metadata.
  func acceptLocal() throws(SearchError) {
    try url.hint(.flag, "local")
    try url.hint(.duration, "master_timeout", "cluster_manager_timeout")
  }

  /// Applies a change to the catalog, and records it for the log.
  func change(_ change: SearchChange) throws(SearchError) {
    try finishReading()
    try catalog.apply(change, now: now, context.budget)
    changes.append(change)
  }

  /// Changes the metadata of an index, and records it for the log.
  func edit(_ index: SearchIndex, _ work: () throws(SearchError) -> Void) throws(SearchError) {
    try finishReading()
    try work()
    catalog.recountShards(of: index.name)
    changes.append(.index(index.name, index.description))
  }

  /// Whether `filter_path` allows a member of the response.
  func isShown(_ name: String) -> Bool {
    request.parameters["filter_path"].map { ResponseFilter($0).mayShow(name) } ?? true
  }

  /// Records a change for the log that has already been applied.
  func record(_ change: SearchChange) { changes.append(change) }
}
