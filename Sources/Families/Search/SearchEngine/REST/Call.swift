import EngineAPI

/// A request on its way through the family: what it asks for, and what it changes.
final class Call {
  let engine: SearchEngine
  let request: RESTRequest
  /// What the names in the route's path stand for.
  let arguments: [String: String]
  /// The URL parameters. Each endpoint reads those that it honors.
  let url: Options
  let context: SearchContext
  private(set) var changes: [SearchChange] = []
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
  /// Of a stopwatch, for what is shown and decides nothing.
  var nanoseconds: UInt64 { engine.environment.time.monotonicNanoseconds }

  /// What answers call `took`.
  func milliseconds(since start: UInt64) -> JSON { .int((nanoseconds &- start) / 1_000_000) }

  func body() throws(SearchFault) -> JSON {
    isBodyRead = true
    return try request.json() ?? .object([])
  }

  /// The body as it was sent.
  func content() -> [UInt8] {
    isBodyRead = true
    return request.body
  }

  /// Runs a handler, and refuses the URL parameters that it did not read.
  func run(_ handler: Router.Handler) throws(SearchFault) -> Response {
    try url.hint(.flag, "pretty", "human", "error_trace")
    // The engine applies these before and after the handler.
    for name in ["filter_path", "source", "source_content_type"] { _ = url.json(name) }
    if let format = try url.text("format"), ["yaml", "cbor", "smile"].contains(format) {
      throw .unsupported("the response format [\(format)]")
    }
    let response = try handler(self)
    try url.refuseUnread()
    return response
  }

  /// Refuses the URL parameters and the body that have not been read. This precedes every change.
  func finishReading() throws(SearchFault) {
    try url.refuseUnread()
    guard !isBodyRead, request.hasBody, try body() != .object([]) else { return }
    throw .illegalArgument(
      "request [\(request.method) /\(request.path.joined(separator: "/"))] does not support "
        + "having a body")
  }

  /// The time limits of a request to the master. A single node never waits for one, and a cluster
  /// applies them in its ``RequestPlan``.
  func acceptTimeouts() throws(SearchFault) {
    try url.hint(.duration, "timeout", "master_timeout", "cluster_manager_timeout")
  }

  /// The options of a request about nodes, whose response has no settings.
  func acceptNodeOptions() throws(SearchFault) {
    try url.hint(.duration, "timeout")
    try url.hint(.flag, "flat_settings")
  }

  /// The options of a request that reads metadata.
  func acceptLocal() throws(SearchFault) {
    try url.hint(.flag, "local")
    try url.hint(.duration, "master_timeout", "cluster_manager_timeout")
  }

  /// Does something to all that is kept, and notes it for the log.
  func change(_ change: SearchChange) throws(SearchFault) {
    try finishReading()
    try catalog.apply(change, now: now, context.budget)
    changes.append(change)
  }

  /// Changes the metadata of an index, and notes it for the log.
  func edit(_ index: SearchIndex, _ work: () throws(SearchFault) -> Void) throws(SearchFault) {
    try finishReading()
    try work()
    changes.append(.index(index.name, index.description))
  }

  /// Whether a member of the answer is given, as far as `filter_path` says.
  func isShown(_ name: String) -> Bool {
    request.parameters["filter_path"].map { ResponseFilter($0).mayShow(name) } ?? true
  }

  /// Notes what has been done already.
  func note(_ change: SearchChange) { changes.append(change) }
}
