import EngineAPI

/// The views of a real Elasticsearch or OpenSearch that one node of the built-in engine has too.
package var searchViews: [ServerView] {
  [
    ServerView(
      Topic("search.segments", "the segments of an index", syntax: "[INDEX]", pane: 2),
      read: SegmentsViewModel.read),
    ServerView(
      Topic("search.analyze", "how an analyzer turns text into terms", syntax: "ANALYZER TEXT…"),
      read: AnalysisViewModel.read),
  ]
}

extension ServerInspection {
  /// - Parameter name: an index, which is escaped and put in place of `{}` in the path.
  package func get(_ path: String, of name: String = "", body: JSON? = nil) throws(EngineError)
    -> JSON
  {
    let escaped = name.utf8.map {
      ASCII.isWord($0) ? String(UnicodeScalar($0)) : "%" + Hexadecimal.text(of: [$0])
    }
    let target = path.replacing("{}", with: escaped.joined())
    guard
      case .response(let response) = try send(
        body == nil ? "GET" : "POST", target, "application/json", body?.serialized() ?? ""),
      let json = try? JSON(parsing: response.body)
    else { throw .malformedResponse() }
    guard response.status != 200 else { return json }
    throw EngineError(
      "view", response.status == 404 ? .reference : .unsupported,
      json["error"]?["reason"]?.stringValue ?? "the server refused with status \(response.status)",
      hint: response.status == 403
        ? "An administrator can give your role the privilege monitor, or manage for analyze." : nil)
  }

  /// The rows of a `_cat` API.
  package func list(_ path: String, of name: String = "") throws(EngineError) -> [JSON] {
    if case .array(let rows) = try get(path + "&format=json", of: name) { rows } else { [] }
  }
}

extension JSON {
  package func text(_ name: String) -> String { self[name]?.stringValue ?? "" }
}

extension SegmentsViewModel {
  @Sendable fileprivate static func read(_ inspection: ServerInspection, _ arguments: [String])
    throws(EngineError) -> ServerReading
  {
    let all =
      arguments.isEmpty
      ? try inspection.list("/_cat/indices?h=index,status&s=creation.date:desc") : []
    let newest = all.first { $0.text("status") == "open" && !$0.text("index").hasPrefix(".") }
    guard let name = arguments.first ?? newest?.text("index") else {
      throw EngineError("view", .reference, "there is no open index")
    }
    let rows = try inspection.list(
      "/_cat/segments/{}?bytes=b&h=shard,prirep,segment,docs.count,docs.deleted,size&s=generation",
      of: name)
    let model = SegmentsViewModel(name, rows.filter { $0.text("prirep") == "p" })
    let count = "a search has to visit each of the \(model.segmentCount) segments"
    return ServerReading(
      model, gaps: ["replicas, and the documents that wait for a refresh"],
      conclusion: model.deletedCount == 0 && model.segmentCount > 1 ? count : nil)
  }

  private init(_ name: String, _ segments: [JSON]) {
    let isSharded = segments.contains { $0.text("shard") != "0" }
    let all = segments.map {
      Row(
        name: (isSharded ? $0.text("shard") + "/" : "") + $0.text("segment"),
        documentCount: Int($0.text("docs.count")) ?? 0,
        deletedCount: Int($0.text("docs.deleted")) ?? 0, sizeBytes: Int($0.text("size")) ?? 0)
    }
    (index, rows, segmentCount) = (name, all.suffix(Self.countMax), all.count)
    deletedCount = all.reduce(0) { $0 + $1.deletedCount }
  }
}

extension AnalysisViewModel {
  @Sendable fileprivate static func read(_ inspection: ServerInspection, _ arguments: [String])
    throws(EngineError) -> ServerReading
  {
    guard arguments.count > 1 else {
      throw EngineError("usage", .usage, "usage: \\view analyze ANALYZER TEXT")
    }
    let text = arguments.dropFirst().joined(separator: " ")
    let reply = try inspection.get(
      "/_analyze",
      body: ["analyzer": .string(arguments[0]), "text": .string(text), "explain": true])
    let model = AnalysisViewModel(analyzer: arguments[0], text: text, reply["detail"] ?? .null)
    return ServerReading(
      model, gaps: [model.stages.count == 1 ? "the steps inside a built-in analyzer" : nil])
  }

  private init(analyzer: String, text: String, _ detail: JSON) {
    func elements(_ json: JSON?) -> [JSON] { if case .array(let all)? = json { all } else { [] } }
    (self.analyzer, self.text) = (analyzer, text)
    let steps = [detail["analyzer"], detail["tokenizer"]].compactMap(\.self)
    stages = (steps + elements(detail["tokenfilters"])).map {
      Stage(name: $0.text("name"), words: elements($0["tokens"]).map { $0.text("token") })
    }
  }
}
