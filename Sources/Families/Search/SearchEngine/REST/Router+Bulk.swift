import EngineAPI

extension Router {
  static let bulkRoutes: [(String, Handler)] = [
    ("POST,PUT /_bulk", bulk), ("POST,PUT /:index/_bulk", bulk),
    ("POST,PUT /:index/:type/_bulk", bulk), ("POST /:index/_import", importDocuments),
  ]

  /// Builds the bulk response as the actions run.
  private struct BulkResponse {
    /// Whether `filter_path` keeps `items`. If not, they are not built.
    let isShown: Bool
    let refresh: RefreshPolicy
    var items: [UInt8] = []
    var hasErrors = false
    var touched: Set<String> = []
    private var last = ""

    init(isShown: Bool, _ refresh: RefreshPolicy) {
      (self.isShown, self.refresh) = (isShown, refresh)
    }

    mutating func add(_ action: String, _ item: JSON) {
      guard isShown else { return }
      begin(action)
      item.write(to: &items)
      items.append(UInt8(ascii: "}"))
    }

    private mutating func begin(_ action: String) {
      if !items.isEmpty { items.append(UInt8(ascii: ",")) }
      items += "{\"".utf8
      items += action.utf8
      items += "\":".utf8
    }

    /// - Parameter shards: the total number of shard copies, which is the same for all items of an
    ///   index.
    mutating func add(_ action: String, _ outcome: WriteOutcome, shards: Int) {
      if outcome.index != last {
        touched.insert(outcome.index)
        last = outcome.index
      }
      guard isShown else { return }
      begin(action)
      items += "{\"_index\":".utf8
      JSON.write(outcome.index, to: &items)
      items += ",\"_type\":\"_doc\",\"_id\":".utf8
      JSON.write(outcome.id, to: &items)
      items += ",\"_version\":\(outcome.version),\"result\":\"\(outcome.result)\"".utf8
      if refresh == .immediate { items += ",\"forced_refresh\":true".utf8 }
      items += ",\"_shards\":{\"total\":\(shards),\"successful\":1,\"failed\":0}".utf8
      items += ",\"_seq_no\":\(outcome.sequenceNumber),\"_primary_term\":1".utf8
      items += ",\"status\":\(outcome.status)}}".utf8
    }
  }

  /// Handles `_bulk`, which runs many writes in one request.
  private static func bulk(_ call: Call) throws(SearchError) -> Response {
    let beginning = call.nanoseconds
    let text = call.content()
    var defaults = BulkLines.Action(
      name: "index", index: call.arguments["index"] ?? "", options: try WriteOptions(url: call.url))
    try defaults.options.readDestination(call.url)
    try call.url.hint(.text, "type")
    let refresh = try RefreshPolicy(call.url)
    var lines = BulkLines(text)
    let actions = try lines.actions(defaults, source: try call.url.sourceFilter())
    guard !actions.isEmpty else { throw .validation("no requests added") }
    var bulkResponse = BulkResponse(isShown: call.isShown("items"), refresh)
    let writer = try DocumentWriter(call)
    var shards: [String: Int] = [:]
    try writer.writeAll(actions) { (action) throws(SearchError) in
      try run(action, text, writer)
    } take: { (action, result) throws(SearchError) in
      do throws(SearchError) {
        let (outcome, source) = try result.get()
        if bulkResponse.isShown, shards[outcome.index] == nil {
          shards[outcome.index] = (call.catalog.indices[outcome.index]?.replicaCount ?? 0) + 1
        }
        guard source != nil || outcome.result == "noop" || call.distributed != nil else {
          bulkResponse.add(action.name, outcome, shards: shards[outcome.index] ?? 1)
          return
        }
        bulkResponse.touched.insert(outcome.index)
        var item = writeResponse(outcome, call, refresh)
        if let source { item.set("get", source) }
        item.set("status", .int(outcome.status))
        bulkResponse.add(action.name, item)
      } catch {
        if error.engineError != nil { throw error }
        bulkResponse.hasErrors = true
        bulkResponse.add(
          action.name,
          [
            "_index": .string(action.index),
            "_type": "_doc", "_id": action.id.map { .string($0) } ?? .null,
            "status": .int(error.status),
            "error": error.description,
          ])
      }
    }
    refresh.apply(to: bulkResponse.touched, call)
    let took = call.milliseconds(since: beginning).serialized()
    var body = Array("{\"took\":\(took),\"errors\":\(bulkResponse.hasErrors),\"items\":[".utf8)
    body += bulkResponse.items
    body += "]}".utf8
    return Response(status: 200, body: body)
  }

  private static func run(_ action: BulkLines.Action, _ text: [UInt8], _ writer: DocumentWriter)
    throws(SearchError) -> WriteResult
  {
    let (id, name, options) = (action.id, action.index, action.options)
    switch action.content {
    case .deletion: return (try writer.delete(id ?? "", in: name, options), nil)
    case .update(let update): return try writer.update(update, id: id ?? "", in: name, options)
    case .document(let range):
      return (try writer.put(Array(text[range]), id: id, in: name, options), nil)
    }
  }
}
