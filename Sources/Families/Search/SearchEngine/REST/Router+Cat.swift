import DateTime
import EngineAPI
import RegularExpressions

extension Router {
  static let catRoutes: [(String, Handler)] = [
    ("GET /_cat", catHelp), ("GET /_cat/count", catCount), ("GET /_cat/count/:index", catCount),
    ("GET /_cat/indices", catIndices), ("GET /_cat/indices/:index", catIndices),
    ("GET /_cat/aliases", catAliases), ("GET /_cat/aliases/:name", catAliases),
    ("GET /_cat/health", catHealth), ("GET /_cat/shards", catShards),
    ("GET /_cat/shards/:index", catShards), ("GET /_cat/nodes", catNodes),
    ("GET /_cat/segments", catSegments), ("GET /_cat/segments/:index", catSegments),
    ("GET /_cat/templates", catTemplates),
  ]

  private static func catHelp(_ call: Call) -> Response {
    var lines = catRoutes.map { $0.0.dropFirst(4) }.filter { !$0.contains(":") && $0 != "/_cat" }
    if call.distributed != nil { lines += ["/_cat/master", "/_cat/allocation"] }
    let text = (["=^.^="] + lines).map { $0 + "\n" }.joined()
    return Response(status: 200, contentType: "text/plain", body: Array(text.utf8))
  }

  /// Time of day in UTC.
  static func clock(_ call: Call) -> (epoch: String, time: String) {
    let text = InstantText.text(ofMilliseconds: call.now)
    return ("\(call.now / 1000)", String(text.dropFirst(11).prefix(8)))
  }

  private static func catCount(_ call: Call) throws(SearchFault) -> Response {
    let indices = try call.searched(call.arguments["index"])
    let (epoch, time) = clock(call)
    let count = indices.reduce(0) { $0 + $1.index.visibleCount }
    return CatTable(
      columns: [
        .init("epoch", "t,time", "seconds since 1970-01-01 00:00:00"),
        .init("timestamp", "ts,hms,hhmmss", "time in HH:MM:SS"),
        .init("count", "dc,docs.count,docsCount", "the document count"),
      ], rows: [[epoch, time, "\(count)"]]
    ).response(call.parameters)
  }

  private static func catIndices(_ call: Call) throws(SearchFault) -> Response {
    var expansion = try Call.Expansion(call.url, or: .init(closed: true))
    if call.parameters["expand_wildcards"] == nil { expansion.includesOpen = true }
    let indices = try call.indices(call.arguments["index"], expansion).map(\.index)
    let rows = indices.map { index -> [String] in
      let copies = index.copies
      let readers = copies.filter(\.isPrimary).flatMap(\.readers)
      let size = readers.reduce(0) { $0 + $1.segment.sizeBytes }
      let count = readers.reduce(0) { $0 + $1.rootCount }
      let deleted = readers.reduce(0) { $0 + $1.segment.count - $1.live.count }
      let health =
        call.distributed?.view.state.health(of: [index.name]).status
        ?? (index.replicaCount == 0 ? .green : .yellow)
      func open(_ text: String) -> String { index.isClosed ? "" : text }
      return [
        health.rawValue, index.isClosed ? "close" : "open", index.name, index.uuid,
        "\(index.shardCount)", "\(index.replicaCount)", open("\(count)"),
        open("\(deleted)"), open(ByteText.text(copies.reduce(0) { $0 + $1.sizeBytes })),
        open(ByteText.text(size)), "\(index.creationMilliseconds)",
        InstantText.text(ofMilliseconds: index.creationMilliseconds),
      ]
    }
    return CatTable(
      columns: [
        .init("health", "h", "current health status"), .init("status", "s", "open/close status"),
        .init("index", "i,idx", "index name"), .init("uuid", "id", "index uuid"),
        .init("pri", "p,shards.primary,shardsPrimary", "number of primary shards"),
        .init("rep", "r,shards.replica,shardsReplica", "number of replica shards"),
        .init("docs.count", "dc,docsCount", "available docs"),
        .init("docs.deleted", "dd,docsDeleted", "deleted docs"),
        .init("store.size", "ss,storeSize", "store size of primaries & replicas"),
        .init("pri.store.size", "", "store size of primaries"),
        .init("creation.date", "cd", "index creation date", isHidden: true),
        .init("creation.date.string", "cds", "index creation date as text", isHidden: true),
      ], rows: rows
    ).response(call.parameters)
  }

  private static func catAliases(_ call: Call) throws(SearchFault) -> Response {
    let globs = (call.arguments["name"] ?? "*").split(separator: ",").map { Glob(String($0)) }
    let expansion = call.parameters["expand_wildcards"]
    var rows: [[String]] = []
    for index in call.catalog.indices.values.sorted(by: { $0.name < $1.name }) {
      for (name, alias) in index.aliases.sorted(by: { $0.key < $1.key })
      where globs.contains(where: { $0.matches(name) }) {
        let isHidden = index.isHidden || alias["is_hidden"]?.bool == true
        if let expansion, isHidden, !expansion.contains("hidden"), expansion != "all" { continue }
        rows.append(
          [
            name, index.name, alias["filter"] == nil ? "-" : "*",
            alias["index_routing"]?.text ?? "-", alias["search_routing"]?.text ?? "-",
            alias["is_write_index"]?.text ?? "-",
          ])
      }
    }
    return CatTable(
      columns: [
        .init("alias", "a", "alias name"), .init("index", "i,idx", "index alias points to"),
        .init("filter", "f,fi", "filter"),
        .init("routing.index", "ri,routingIndex", "index routing"),
        .init("routing.search", "rs,routingSearch", "search routing"),
        .init("is_write_index", "w,isWriteIndex", "write index"),
      ], rows: rows
    ).response(call.parameters)
  }

  private static func catHealth(_ call: Call) throws(SearchFault) -> Response {
    let (epoch, time) = clock(call)
    let indices = call.catalog.indices.values
    let shards = indices.reduce(0) { $0 + $1.shardCount }
    let missing = indices.reduce(0) { $0 + $1.shardCount * $1.replicaCount }
    return CatTable(
      columns: [
        .init("epoch", "t,time", "seconds since 1970-01-01 00:00:00"),
        .init("timestamp", "ts", "time in HH:MM:SS"), .init("cluster", "cl", "cluster name"),
        .init("status", "st", "health status"), .init("node.total", "nt", "total number of nodes"),
        .init("shards", "t,sh", "total number of shards"),
        .init("unassign", "u", "number of unassigned shards"),
      ],
      rows: [
        [
          epoch, time, ClusterNames.cluster, missing == 0 ? "green" : "yellow", "1", "\(shards)",
          "\(missing)",
        ]
      ]
    ).response(call.parameters)
  }

  private static func catShards(_ call: Call) throws(SearchFault) -> Response {
    let indices = try call.searched(call.arguments["index"]).map(\.index)
    let rows = indices.flatMap { index in
      (0..<index.shardCount).map { shard in
        [
          index.name, "\(shard)", "p", "STARTED", shard == 0 ? "\(index.visibleCount)" : "0",
          ClusterNames.node,
        ]
      }
    }
    return CatTable(
      columns: [
        .init("index", "i,idx", "index name"), .init("shard", "s,sh", "shard name"),
        .init("prirep", "p,pr", "primary or replica"), .init("state", "st", "shard state"),
        .init("docs", "d,dc", "number of docs in shard"), .init("node", "n", "name of node"),
      ], rows: rows
    ).response(call.parameters)
  }

  private static func catNodes(_ call: Call) -> Response {
    CatTable(
      columns: [
        .init("node.role", "r,role", "roles"), .init("master", "m", "*:current master"),
        .init("name", "n", "node name"),
      ], rows: [["dim", "*", ClusterNames.node]]
    ).response(call.parameters)
  }

  private static func catSegments(_ call: Call) throws(SearchFault) -> Response {
    let rows = try call.searched(call.arguments["index"]).flatMap { resolved in
      resolved.index.copies.flatMap { copy in
        copy.readers.map { reader -> [String] in
          [
            resolved.index.name, "\(copy.shard)", copy.isPrimary ? "p" : "r",
            "_\(reader.segment.number)", "\(reader.live.count)",
            "\(reader.segment.count - reader.live.count)", ByteText.text(reader.segment.sizeBytes),
          ]
        }
      }
    }
    return CatTable(
      columns: [
        .init("index", "i,idx", "index name"), .init("shard", "s,sh", "shard name"),
        .init("prirep", "p", "primary or replica"), .init("segment", "seg", "segment name"),
        .init("docs.count", "dc", "number of docs in segment"),
        .init("docs.deleted", "dd", "number of deleted docs in segment"),
        .init("size", "si", "segment size in bytes"),
      ], rows: rows
    ).response(call.parameters)
  }

  private static func catTemplates(_ call: Call) -> Response {
    let entries = call.catalog.entries
    let rows = ["template", "index_template"].flatMap { kind in
      (entries[kind] ?? [:]).sorted { $0.key < $1.key }.map { name, template in
        [
          name, "[" + (template["index_patterns"]?.names ?? []).joined(separator: ", ") + "]",
          (template["order"] ?? template["priority"])?.text ?? "0",
        ]
      }
    }
    return CatTable(
      columns: [
        .init("name", "n", "template name"),
        .init("index_patterns", "t", "template index patterns"),
        .init("order", "o,p", "template application order"),
      ], rows: rows
    ).response(call.parameters)
  }
}

/// Sizes as people read them: `1.2kb`.
enum ByteText {
  static func text(_ count: Int) -> String {
    var (value, unit) = (Double(count), "b")
    for next in ["kb", "mb", "gb", "tb"] where value >= 1024 {
      (value, unit) = (value / 1024, next)
    }
    let rounded = (value * 10).rounded(.down) / 10
    return (rounded == rounded.rounded() ? "\(Int(rounded))" : "\(rounded)") + unit
  }
}

/// A table of texts in columns, for people.
struct CatTable {
  struct Column {
    var name: String
    var aliases: [String]
    var meaning: String
    var isHidden: Bool

    init(_ name: String, _ aliases: String, _ meaning: String, isHidden: Bool = false) {
      self.name = name
      self.aliases = aliases.split(separator: ",").map(String.init)
      self.meaning = meaning
      self.isHidden = isHidden
    }
  }

  var columns: [Column]
  var rows: [[String]]

  func response(_ parameters: RequestParameters) -> Response {
    func text(_ lines: [String]) -> Response {
      Response(
        status: 200, contentType: "text/plain", body: Array(lines.map { $0 + "\n" }.joined().utf8))
    }
    if parameters.flag("help") {
      return text(
        Self.aligned(
          columns.map { [$0.name, "| " + $0.aliases.joined(separator: ","), "| " + $0.meaning] }))
    }
    var rows = rows
    for key in (parameters["s"] ?? "").split(separator: ",").reversed() {
      let parts = key.split(separator: ":")
      guard let place = place(of: String(parts[0])) else { continue }
      let isDescending = parts.count > 1 && parts[1] == "desc"
      let order = rows.indices.sorted { a, b in
        let (x, y) = (rows[a][place], rows[b][place])
        if x == y { return a < b }
        let isBefore = Int(x).flatMap { x in Int(y).map { x < $0 } } ?? (x < y)
        return isBefore != isDescending
      }
      rows = order.map { rows[$0] }
    }
    let wanted: [(name: String, place: Int)] =
      parameters["h"].map { text in
        text.split(separator: ",").flatMap { name -> [(String, Int)] in
          if name.contains("*") {
            let glob = Glob(String(name))
            return columns.indices.filter { glob.matches(columns[$0].name) }
              .map { (columns[$0].name, $0) }
          }
          return place(of: String(name)).map { [(String(name), $0)] } ?? []
        }
      } ?? columns.indices.filter { !columns[$0].isHidden }.map { (columns[$0].name, $0) }
    if parameters["format"] == "json" {
      let list = rows.map { row in
        JSON.object(wanted.map { .init(columns[$0.place].name, .string(row[$0.place])) })
      }
      return Response(status: 200, .array(list))
    }
    let head = parameters.flag("v") ? [wanted.map(\.name)] : []
    return text(Self.aligned(head + rows.map { row in wanted.map { row[$0.place] } }))
  }

  private func place(of name: String) -> Int? {
    columns.firstIndex { $0.name == name || $0.aliases.contains(name) }
  }

  private static func aligned(_ rows: [[String]]) -> [String] {
    guard let first = rows.first else { return [] }
    let widths = first.indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
    return rows.map { row in
      row.indices.map { column in
        let cell = row[column]
        if column == row.count - 1 { return cell }
        return cell + String(repeating: " ", count: widths[column] - cell.count)
      }.joined(separator: " ")
    }
  }
}
