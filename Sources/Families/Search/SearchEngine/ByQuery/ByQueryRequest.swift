import EngineAPI

/// The options of `_delete_by_query`, `_update_by_query` and `_reindex`.
struct ByQueryRequest {
  enum Kind {
    case delete, update, reindex

    /// The name of its task's action.
    var action: String { self == .reindex ? "reindex" : "\(self)/byquery" }

    /// The counts omitted from the response.
    var hiddenCounts: [String] {
      self == .reindex ? [] : self == .update ? ["created"] : ["created", "updated"]
    }
  }

  /// The `dest` of a reindex.
  struct Destination {
    var index: String?
    /// `keep`, `discard` or `=value`.
    var routing = "keep"
  }

  let kind: Kind
  /// The comma-separated names of the indices to search.
  private(set) var indexNames: String
  private(set) var expansion = Call.Expansion()
  /// The search for the source documents. Its `size` is the batch size.
  private(set) var search: SearchRequest
  private(set) var sourceFilter = SourceFilter()
  private(set) var destination = Destination()
  private(set) var writeOptions: WriteOptions
  private(set) var script: Script?
  private(set) var documentCountMax: Int?
  private(set) var abortsOnConflict = true
  /// The number of slices; nil for `auto`.
  private(set) var sliceCount: Int? = 1
  /// Only reported, since a request is never throttled.
  private(set) var requestsPerSecond: Float = -1
  let refresh: RefreshPolicy
  let waitsForCompletion: Bool

  init(_ kind: Kind, _ call: Call) throws(SearchError) {
    let url = call.url
    self.kind = kind
    indexNames = call.arguments["index"] ?? ""
    search = try SearchRequest(nil)
    writeOptions = try WriteOptions(url: url)
    refresh = try RefreshPolicy(url)
    waitsForCompletion = try url.flag("wait_for_completion") ?? true
    if kind == .reindex { try readReindex(call) } else { try readQuery(call) }
    try readLimit(url, "size", "max_docs")
    try readConflicts(url)
    try readSlices(url)
    requestsPerSecond = try Self.requestsPerSecond(url) ?? -1
  }

  private mutating func readQuery(_ call: Call) throws(SearchError) {
    let url = call.url
    var source = try Options.read(try call.body(), of: .keys(in: nil)) {
      (body) throws(SearchError) -> JSON in
      try readLimit(body, "max_docs")
      try readConflicts(body)
      if kind == .update { try readScript(body, call) }
      // Elasticsearch treats `size` as the batch size, and so changes more than the user expects.
      if body.has("size"), !body.has("max_docs"), !url.has("max_docs") {
        throw .illegalArgument(
          "[size] in the body is ambiguous: use [max_docs] to limit the number of documents, or "
            + "[scroll_size] to set the batch size")
      }
      return .object(body.remaining())
    }
    if kind == .update { writeOptions.pipeline = try url.text("pipeline") }
    expansion = try Call.Expansion(url)
    var transport = SearchTransport()
    try transport.readQuery(url)
    try transport.readRouting(url)
    transport.set("size", try url.int("scroll_size").map { .int($0) })
    for name in ["from", "terminate_after"] { transport.set(name, url.json(name)) }
    transport.set("sort", try url.names("sort").map { .array($0.map { .string($0) }) })
    try url.hint(.duration, "search_timeout")
    try url.hint(.text, "stats")
    try url.hint(.flag, "version")
    if let filter = try url.sourceFilter() { source.set("_source", filter) }
    try readSearch(source, transport, url)
    if kind == .delete, search.body["query"] == nil { throw .validation("query is missing") }
    if kind == .update, sourceFilter.isOff || !sourceFilter.keepsAll {
      throw .unsupported("[_source] in [_update_by_query], which would remove fields,")
    }
  }

  private mutating func readReindex(_ call: Call) throws(SearchError) {
    guard call.request.hasBody else {
      throw SearchError("parse_exception", "request body is required")
    }
    guard !call.url.has("pipeline") else {
      throw .illegalArgument(
        "_reindex doesn't support [pipeline] as a query parameter. Specify it in the [dest] object "
          + "instead.")
    }
    let source = try Options.read(try call.body(), of: .object("reindex")) {
      (body) throws(SearchError) -> JSON? in
      try readLimit(body, "size", "max_docs")
      try readConflicts(body)
      try readScript(body, call)
      _ = try body.nested("dest") { (dest) throws(SearchError) in try readDestination(dest) }
      return try body.nested("source") { (source) throws(SearchError) -> JSON in
        indexNames = try source.names("index")?.joined(separator: ",") ?? ""
        if let remote = source.json("remote") { throw Self.rejection(ofRemote: remote) }
        return .object(source.remaining())
      }
    }
    writeOptions.requiresAlias = try call.url.flag("require_alias") ?? false
    try readSearch(source ?? .object([]), SearchTransport(), call.url)
    guard destination.index != nil else { throw .validation("index must be specified") }
    guard !indexNames.isEmpty else {
      throw .validation("use _all if you really want to copy from all existing indexes")
    }
    if sourceFilter.isOff { throw .validation("_source:false is not supported in this context") }
    if writeOptions.operation == "create" { try writeOptions.validate(id: nil) }
  }

  private mutating func readDestination(_ options: Options) throws(SearchError) {
    destination.index = try options.text("index")
    destination.routing = try options.text("routing") ?? "keep"
    writeOptions.pipeline = try options.text("pipeline")
    try writeOptions.readOperation(options)
    try writeOptions.readVersionType(options)
    try options.hint(.text, "type")
    guard ["keep", "discard"].contains(destination.routing) || destination.routing.hasPrefix("=")
    else { throw .validation("routing must be unset, [keep], [discard] or [=<some new value>]") }
  }

  /// Validates the search as a scroll, because Elasticsearch runs it as one.
  private mutating func readSearch(_ json: JSON, _ given: SearchTransport, _ url: Options)
    throws(SearchError)
  {
    var (source, transport) = (json, given)
    try url.hint(.duration, "scroll")
    transport.scroll = "5m"
    if source["size"] == nil { source.set("size", 1000) }
    for name in ["stored_fields", "fields"] where source[name] != nil {
      throw .validation("\(name) is not supported in this context")
    }
    if source["from"] != nil || url.has("from") {
      throw .validation("from is not supported in this context")
    }
    search = try SearchRequest(source, transport)
    sourceFilter = SourceFilter(source["_source"])
    if search.fusion != nil { throw .validation("[rank] cannot be used in a scroll context") }
  }

  /// The description of its task.
  var description: String {
    destination.index.map { "reindex from [\(indexNames)] to [\($0)]" }
      ?? "\(kind)-by-query [\(indexNames)]"
  }

  private mutating func readScript(_ options: Options, _ call: Call) throws(SearchError) {
    if let json = options.json("script") { script = try call.context.script(json) }
  }

  private mutating func readLimit(_ options: Options, _ names: String...) throws(SearchError) {
    for name in names {
      guard let count = try options.int(name), count != -1 else { continue }
      guard count >= 0 else {
        throw .illegalArgument("[max_docs] parameter cannot be negative, found [\(count)]")
      }
      if let other = documentCountMax, other != count {
        throw .illegalArgument("[max_docs] set to two different values [\(other)] and [\(count)]")
      }
      documentCountMax = count
    }
  }

  private mutating func readConflicts(_ options: Options) throws(SearchError) {
    guard let text = try options.text("conflicts") else { return }
    guard text == "abort" || text == "proceed" else {
      throw .illegalArgument("conflicts may only be \"proceed\" or \"abort\" but was [\(text)]")
    }
    abortsOnConflict = text == "abort"
  }

  private mutating func readSlices(_ url: Options) throws(SearchError) {
    let text = try url.text("slices") ?? "1"
    sliceCount = Int(text)
    guard text == "auto" || sliceCount ?? 0 > 0 else {
      throw .illegalArgument(
        "[slices] must be a positive integer or the string \"auto\", but was [\(text)]")
    }
    if sliceCount != 1, search.slice != nil {
      throw .validation("can't specify both manual and automatic slicing at the same time")
    }
    guard documentCountMax ?? .max >= sliceCount ?? 1 else {
      throw .illegalArgument("[max_docs] should be >= [slices]")
    }
  }

  static func requestsPerSecond(_ url: Options) throws(SearchError) -> Float? {
    guard let text = try url.text("requests_per_second") else { return nil }
    guard let rate = Float(text), rate > 0 || rate == -1 else {
      throw .illegalArgument(
        "[requests_per_second] must be a float greater than 0. Use -1 to disable throttling.")
    }
    return rate.isFinite ? rate : -1
  }

  /// No remote host is allowed, as in an Elasticsearch without `reindex.remote.whitelist`.
  private static func rejection(ofRemote remote: JSON) -> SearchError {
    let host = remote["host"]?.text ?? ""
    guard let address = host.components(separatedBy: "://").dropFirst().first, address.contains(":")
    else {
      return .illegalArgument(
        "[host] must be of the form [scheme]://[host]:[port](/[pathPrefix])? but was [\(host)]")
    }
    if let text = remote["connect_timeout"]?.text, Duration.milliseconds(text) == nil {
      return .illegalArgument(
        "failed to parse setting [connect_timeout]",
        cause: SearchError("number_format_exception", "For input string: \"\(text)\""))
    }
    return .illegalArgument("[\(address)] not whitelisted in reindex.remote.whitelist")
  }
}
