import DateTime
import EngineAPI
import RegularExpressions

extension Router {
  static let catRoutes: [(String, Handler)] = [
    ("GET /_cat", catHelp), ("GET /_cat/count", catCount), ("GET /_cat/count/:index", catCount),
    ("GET /_cat/indices", catIndices), ("GET /_cat/indices/:index", catIndices),
    ("GET /_cat/aliases", catAliases), ("GET /_cat/aliases/:name", catAliases),
    ("GET /_cat/nodes", catNodes),
    ("GET /_cat/segments", catSegments), ("GET /_cat/segments/:index", catSegments),
    ("GET /_cat/templates", catTemplates), ("GET /_cat/templates/:name", catTemplates),
  ]

  private static func catHelp(_ call: Call) -> Response {
    let lines = (catRoutes + routingCatRoutes).map { $0.0.dropFirst(4) }.filter {
      !$0.contains(":") && $0 != "/_cat"
    }
    let text = (["=^.^="] + lines).map { $0 + "\n" }.joined()
    return Response(status: 200, contentType: "text/plain", body: Array(text.utf8))
  }

  /// The current time as epoch seconds and as UTC time of day.
  static func clock(_ call: Call) -> (epoch: String, time: String) {
    let text = InstantText.text(ofMilliseconds: call.now)
    return ("\(call.now / 1000)", String(text.dropFirst(11).prefix(8)))
  }

  private static func catCount(_ call: Call) throws(SearchError) -> Response {
    let indices = try call.searchedIndices(call.arguments["index"])
    let (epoch, time) = clock(call)
    let count = indices.reduce(0) { $0 + $1.index.visibleCount }
    return try CatTable(
      columns: [
        .init("epoch", "t,time", "seconds since 1970-01-01 00:00:00"),
        .init("timestamp", "ts,hms,hhmmss", "time in HH:MM:SS"),
        .init("count", "dc,docs.count,docsCount", "the document count"),
      ], rows: [[epoch, time, "\(count)"]]
    ).response(call)
  }

  private static func catIndices(_ call: Call) throws(SearchError) -> Response {
    let indices = try call.namedIndices(or: .init(closed: true))
    let wanted = try call.url.choice("health", ["green", "yellow", "red"])
    try call.url.hint(.flag, "pri", "include_unloaded_segments")
    let rows = indices.map { index -> [String] in
      let copies = index.copies
      let readers = copies.filter(\.isPrimary).flatMap(\.readers)
      let size = readers.reduce(0) { $0 + $1.segment.sizeBytes }
      let count = readers.reduce(0) { $0 + $1.live.count }
      let deleted = readers.reduce(0) { $0 + $1.segment.count - $1.live.count }
      let health =
        call.distributed?.view.state.health(of: [index.name]).status
        ?? (index.replicaCount == 0 ? .green : .yellow)
      func open(_ text: String) -> String { index.isClosed ? "" : text }
      return [
        health.rawValue, index.isClosed ? "close" : "open", index.name, index.uuid,
        "\(index.shardCount)", "\(index.replicaCount)", open("\(count)"),
        open("\(deleted)"), open("\(copies.reduce(0) { $0 + $1.sizeBytes })"),
        open("\(size)"), "\(index.creationMilliseconds)",
        InstantText.text(ofMilliseconds: index.creationMilliseconds),
      ]
    }
    return try CatTable(
      columns: [
        .init("health", "h", "current health status"), .init("status", "s", "open/close status"),
        .init("index", "i,idx", "index name"), .init("uuid", "id", "index uuid"),
        .init("pri", "p,shards.primary,shardsPrimary", "number of primary shards"),
        .init("rep", "r,shards.replica,shardsReplica", "number of replica shards"),
        .init("docs.count", "dc,docsCount", "available docs"),
        .init("docs.deleted", "dd,docsDeleted", "deleted docs"),
        .init("store.size", "ss,storeSize", "store size of primaries & replicas", isSize: true),
        .init("pri.store.size", "", "store size of primaries", isSize: true),
        .init("creation.date", "cd", "index creation date", isHidden: true),
        .init("creation.date.string", "cds", "index creation date as text", isHidden: true),
      ], rows: rows.filter { $0[0] == wanted ?? $0[0] }
    ).response(call)
  }

  private static func catAliases(_ call: Call) throws(SearchError) -> Response {
    let globs = (call.arguments["name"] ?? "*").split(separator: ",").map { Glob(String($0)) }
    let expansion = try Call.Expansion(call.url, or: .init(hidden: true))
    var rows: [[String]] = []
    for index in call.catalog.indices.values.sorted(by: { $0.name < $1.name }) {
      for (name, alias) in index.aliases.sorted(by: { $0.key < $1.key })
      where globs.contains(where: { $0.matches(name) }) {
        let isHidden = index.isHidden || alias["is_hidden"]?.bool == true
        if isHidden, !expansion.includesHidden { continue }
        rows.append(
          [
            name, index.name, alias["filter"] == nil ? "-" : "*",
            alias["index_routing"]?.text ?? "-", alias["search_routing"]?.text ?? "-",
            alias["is_write_index"]?.text ?? "-",
          ])
      }
    }
    return try CatTable(
      columns: [
        .init("alias", "a", "alias name"), .init("index", "i,idx", "index alias points to"),
        .init("filter", "f,fi", "filter"),
        .init("routing.index", "ri,routingIndex", "index routing"),
        .init("routing.search", "rs,routingSearch", "search routing"),
        .init("is_write_index", "w,isWriteIndex", "write index"),
      ], rows: rows
    ).response(call)
  }

  private static func catNodes(_ call: Call) throws(SearchError) -> Response {
    try CatTable(
      columns: [
        .init("node.role", "r,role", "roles"), .init("master", "m", "*:current master"),
        .init("name", "n", "node name"),
      ], rows: [["dim", "*", ClusterNames.node]]
    ).response(call)
  }

  private static func catSegments(_ call: Call) throws(SearchError) -> Response {
    let rows = try call.searchedIndices(call.arguments["index"]).flatMap { resolved in
      resolved.index.copies.flatMap { copy in
        copy.readers.map { reader -> [String] in
          [
            resolved.index.name, resolved.index.sharesSegments ? "" : "\(copy.shard)",
            copy.isPrimary ? "p" : "r",
            "_\(reader.segment.number)", "\(reader.live.count)",
            "\(reader.segment.count - reader.live.count)", "\(reader.segment.sizeBytes)",
          ]
        }
      }
    }
    return try CatTable(
      columns: [
        .init("index", "i,idx", "index name"), .init("shard", "s,sh", "shard name"),
        .init("prirep", "p", "primary or replica"), .init("segment", "seg", "segment name"),
        .init("docs.count", "dc", "number of docs in segment"),
        .init("docs.deleted", "dd", "number of deleted docs in segment"),
        .init("size", "si", "segment size in bytes", isSize: true),
      ], rows: rows
    ).response(call)
  }

  private static func catTemplates(_ call: Call) throws(SearchError) -> Response {
    let (entries, globs) = (call.catalog.entries, globs(call.arguments["name"]))
    func list(_ json: JSON?) -> String { "[" + (json?.names ?? []).joined(separator: ", ") + "]" }
    var rows: [[String]] = []
    for kind in ["template", "index_template"] {
      for (name, template) in (entries[kind] ?? [:]).sorted(by: { $0.key < $1.key })
      where globs.contains(where: { $0.matches(name) }) {
        let order = (template["order"] ?? template["priority"])?.text ?? "0"
        let parts = kind == "template" ? "" : list(template["composed_of"])
        let version = template["version"]?.text ?? ""
        rows.append([name, list(template["index_patterns"]), order, version, parts])
      }
    }
    return try CatTable(
      columns: [
        .init("name", "n", "template name"),
        .init("index_patterns", "t", "template index patterns"),
        .init("order", "o,p", "template application order"), .init("version", "v", "version"),
        .init("composed_of", "c", "component templates comprising index template"),
      ], rows: rows
    ).response(call)
  }
}
