import EngineAPI
import UnicodeText

/// Reads documents by their IDs.
extension Router {
  private struct GetRequest {
    var index: String?
    var id: String?
    var routing: String?
    var version: Int?
    var storedFields: [String]?
    var source: JSON?
    var refreshes = false
    var isRealtime = true

    init(_ call: Call) throws(SearchError) {
      let url = call.url
      (index, id) = (call.arguments["index"], call.arguments["id"])
      routing = try url.text("routing")
      source = try url.sourceFilter()
      refreshes = try url.flag("refresh") ?? false
      isRealtime = try url.flag("realtime") ?? true
      // A cluster applies `preference` in its request plan.
      try url.hint(.text, "preference")
    }

    mutating func readVersion(_ options: Options) throws(SearchError) {
      version = try options.long("version")
      // All version types compare for equality on a read.
      if let name = try options.text("version_type") {
        _ = try WriteOptions.VersionType(name: name)
      }
    }

    mutating func readStoredFields(_ options: Options) throws(SearchError) {
      guard !options.has("fields") else {
        throw .illegalArgument(
          "the parameter [fields] is no longer supported, please use [stored_fields] to retrieve "
            + "stored fields or [_source] to load the field from _source")
      }
      storedFields = try options.names("stored_fields") ?? storedFields
    }

    /// The request to the document's shard in a cluster; nil if it is invalid or must refresh
    /// first.
    func shardRequest(_ call: Call) -> ShardRequest? {
      guard !refreshes, let name = index, let id, let index = try? call.singleIndex(name) else {
        return nil
      }
      let routing = try? index.routing(routing, through: name)
      let shard = index.shardID(index.shardNumber(of: routing ?? id))
      return ShardRequest(shard, .get(ExactText(id), isRealtime: isRealtime))
    }

    func find(_ call: Call) throws(SearchError) -> (SearchIndex, StoredDocument?) {
      let (name, id) = (self.index ?? "", id ?? "")
      let index = try call.singleIndex(name)
      let routing = try index.routing(routing, through: name)
      try index.checkRouting(routing, id: id)
      try index.checkBlocks(for: .read)
      if refreshes { index.refresh(now: call.now, call.context.budget) }
      let found = try index.document(id, routing: routing, isRealtime: isRealtime)
      index.operations.recordGet(isFound: found != nil)
      guard let document = found else { return (index, nil) }
      call.engine.itemRecorder?.noteRead(of: document, in: index)
      if let version, version != document.version {
        throw .conflict(
          id,
          "current version [\(document.version)] is different than the one provided [\(version)]",
          index: index.name)
      }
      return (index, document)
    }

    /// A stored number or date has the field's type, whatever its form in the source.
    private static func stored(_ values: [JSON], in field: Field) -> [JSON] {
      guard field.type.isNumeric, field.type != .tokenCount else { return values }
      return values.compactMap { try? ValueReader.number(of: $0, for: field) }
        .map { DocumentValues.json(of: $0, field, format: nil) }
    }

    func response(_ call: Call) throws(SearchError) -> JSON {
      let (index, found) = try find(call)
      var members: [JSON.Member] = [
        .init("_index", .string(index.name)),
        .init("_type", .string(call.arguments["type"] ?? "_doc")), .init("_id", .string(id ?? "")),
      ]
      guard let document = found else { return .object(members + [.init("found", false)]) }
      members += [
        .init("_version", .int(document.version)), .init("_seq_no", .int(document.sequenceNumber)),
        .init("_primary_term", .int(index.primaryTerm(of: document))),
      ]
      if let routing = document.routing { members.append(.init("_routing", .string(routing))) }
      if !document.ignored.isEmpty {
        members.append(.init("_ignored", .array(document.ignored.map { .string($0) })))
      }
      members.append(.init("found", true))
      let whole = (try? JSON(parsing: document.source)) ?? .object([])
      let filter = SourceFilter(source ?? storedFields.map { .bool($0.contains("_source")) })
      if !filter.isOff, index.mapping.hasSource {
        members.append(.init("_source", filter.apply(to: index.mapping.visiblePart(of: whole))))
      }
      let fields = (storedFields ?? []).compactMap { name -> JSON.Member? in
        guard let field = index.mapping.field(name), field.isStored else { return nil }
        let path = index.mapping.sourcePath(of: field).joined(separator: ".")
        return whole.value(at: path).map {
          JSON.Member(name, .array(Self.stored($0.list, in: field)))
        }
      }
      if !fields.isEmpty { members.append(.init("fields", .object(fields))) }
      return .object(members)
    }
  }

  static func getDocument(_ call: Call) throws(SearchError) -> Response {
    var request = try GetRequest(call)
    try request.readVersion(call.url)
    try request.readStoredFields(call.url)
    try call.finishReading()
    let json = try request.response(call)
    return Response(status: json["found"]?.bool == true ? 200 : 404, json)
  }

  static func getSource(_ call: Call) throws(SearchError) -> Response {
    var request = try GetRequest(call)
    try request.readVersion(call.url)
    try call.finishReading()
    let filter = SourceFilter(request.source)
    guard !filter.isOff else { throw .validation("fetching source can not be disabled") }
    let (index, document) = try request.find(call)
    guard let source = document.flatMap(index.mapping.visibleSource) else {
      throw SearchError(
        "resource_not_found_exception",
        "\(document == nil ? "Document" : "Source") not found [\(index.name)]/[_doc]/"
          + "[\(request.id ?? "")]", status: 404)
    }
    return Response(status: 200, filter.apply(to: source))
  }

  static func getDocuments(_ call: Call) throws(SearchError) -> Response {
    var defaults = try GetRequest(call)
    try defaults.readStoredFields(call.url)
    let owner = Options.Owner.custom("mget", type: "parsing_exception") {
      "unknown key [\($0.name)] for a \($0.value.tokenName), expected [docs] or [ids]"
    }
    let items = try Options.read(try call.body(), of: owner) { (body) throws(SearchError) in
      try (body.array("docs") ?? []) + (body.texts("ids") ?? []).map { ["_id": .string($0)] }
    }
    let requests = try items.map { (item) throws(SearchError) in try request(item, defaults) }
    try call.finishReading()
    guard !requests.isEmpty else { throw .validation("no documents to get") }
    for (number, request) in requests.enumerated() {
      if request.index == nil { throw .validation("index is missing for doc \(number)") }
      if request.id == nil { throw .validation("id is missing for doc \(number)") }
    }
    call.distributed?.fetch(requests.compactMap { $0.shardRequest(call) })
    let documents = try requests.map { (request) throws(SearchError) -> JSON in
      try PlanRunner.poll(call.context.budget)
      do throws(SearchError) { return try request.response(call) } catch {
        if error.engineError != nil { throw error }
        return [
          "_index": .string(request.index ?? ""), "_type": "_doc", "_id": .string(request.id ?? ""),
          "error": error.body["error"] ?? .null,
        ]
      }
    }
    return Response(status: 200, ["docs": .array(documents)])
  }

  private static func request(_ item: JSON, _ defaults: GetRequest) throws(SearchError)
    -> GetRequest
  {
    let owner = Options.Owner.custom("docs", type: "parse_exception") {
      "failed to parse multi get request. unknown field [\($0.name)]"
    }
    return try Options.read(item, of: owner) { (item) throws(SearchError) in
      var request = defaults
      request.index = try item.text("_index") ?? request.index
      request.id = try item.text("_id")
      try item.hint(.text, "_type")
      request.routing = try item.text("routing") ?? request.routing
      request.source = item.json("_source") ?? request.source
      try request.readVersion(item)
      try request.readStoredFields(item)
      return request
    }
  }
}
