import EngineAPI
import RegularExpressions

extension Router {
  static let clusterRoutes: [(String, Handler)] = [
    ("GET /", root), ("GET /_cluster/health", health), ("GET /_cluster/health/:index", health),
    ("GET /_cluster/settings", settings), ("PUT /_cluster/settings", changeSettings),
    ("GET /_cluster/state", state), ("GET /_cluster/stats", clusterStats),
    ("GET /_nodes", nodes), ("GET /_nodes/:metric", nodes),
    ("GET /_cluster/pending_tasks", noTasks),
    ("PUT,POST /_scripts/:id", { (call) throws(SearchFault) in try entry(call, "script", "id") }),
    ("GET,POST /_scripts/painless/_execute", executeScript),
    ("GET /_scripts/:id", { (call) throws(SearchFault) in try storedScript(call) }),
    (
      "DELETE /_scripts/:id",
      { (call) throws(SearchFault) in try removeEntry(call, "script", "id") }
    ),
  ]

  private static func root(_ call: Call) -> Response {
    let name = call.catalog.access.map { ClusterNames.name(of: $0.node) } ?? ClusterNames.node
    return Response(
      status: 200,
      [
        "name": .string(name), "cluster_name": .string(ClusterNames.cluster),
        "cluster_uuid": .string(ClusterNames.nodeID),
        "version": [
          "number": "7.10.2", "build_flavor": "loupe", "lucene_version": "8.7.0",
          "minimum_wire_compatibility_version": "6.8.0",
          "minimum_index_compatibility_version": "6.0.0-beta1",
        ], "tagline": "You Know, for Search",
      ])
  }

  private static func health(_ call: Call) throws(SearchFault) -> Response {
    var expansion = try Call.Expansion(call.url, or: .init(closed: true))
    expansion.includesHidden = true
    let indices = try call.indices(call.arguments["index"], expansion).map(\.index)
    func members(_ indices: [SearchIndex]) -> [JSON.Member] {
      let shards = indices.reduce(0) { $0 + $1.shardCount }
      let copies = indices.reduce(0) { $0 + $1.shardCount * $1.replicaCount }
      // One node can't hold two copies.
      return [
        .init("status", copies == 0 ? "green" : "yellow"),
        .init("active_primary_shards", .int(shards)), .init("active_shards", .int(shards)),
        .init("relocating_shards", 0), .init("initializing_shards", 0),
        .init("unassigned_shards", .int(copies)),
      ]
    }
    let own = members(indices)
    let wantedNodes = call.parameters["wait_for_nodes"]?.filter(\.isNumber)
    let wantedShards = call.parameters["wait_for_active_shards"]
    let active = indices.reduce(0) { $0 + $1.shardCount }
    let ranks = ["green": 0, "yellow": 1, "red": 2]
    let status = own[0].value.text ?? "green"
    let isLate =
      wantedNodes.flatMap { Int($0) }.map { $0 > 1 } ?? false
      || wantedShards.flatMap { Int($0) }.map { $0 > active } ?? false
      || wantedShards == "all" && own[5].value.int ?? 0 > 0
      || call.parameters["wait_for_status"].map { ranks[$0] ?? 2 < ranks[status] ?? 0 } ?? false
    var answer: [JSON.Member] = [
      .init("cluster_name", .string(ClusterNames.cluster)), own[0],
      .init("timed_out", .bool(isLate)),
      .init("number_of_nodes", 1), .init("number_of_data_nodes", 1),
    ]
    answer += own.dropFirst()
    answer += [
      .init("delayed_unassigned_shards", 0), .init("number_of_pending_tasks", 0),
      .init("number_of_in_flight_fetch", 0), .init("task_max_waiting_in_queue_millis", 0),
    ]
    let level = call.parameters["level"] ?? "cluster"
    if level != "cluster" {
      let parts = indices.map { index in
        var inner: [JSON.Member] = [
          .init("number_of_shards", .int(index.shardCount)),
          .init("number_of_replicas", .int(index.replicaCount)),
        ]
        inner += members([index])
        if level == "shards" {
          let shards = (0..<index.shardCount).map {
            JSON.Member("\($0)", ["status": "green", "primary_active": true, "active_shards": 1])
          }
          inner.append(.init("shards", .object(shards)))
        }
        return JSON.Member(index.name, .object(inner))
      }
      answer.append(.init("indices", .object(parts)))
    }
    return Response(status: isLate ? 408 : 200, .object(answer))
  }

  // Settings of all.

  private static func settings(_ call: Call) -> Response {
    Response(status: 200, shownSettings(call))
  }

  private static func shownSettings(_ call: Call) -> JSON {
    let entries = call.catalog.entries["setting"] ?? [:]
    let isFlat = call.parameters.flag("flat_settings")
    return .object(
      ["persistent", "transient"].map { kind in
        var own = IndexSettings()
        for (name, value) in entries where name.hasPrefix(kind + ".") {
          own[String(name.dropFirst(kind.count + 1))] = value
        }
        return .init(kind, isFlat ? own.flat : own.nested)
      })
  }

  private static func changeSettings(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    for kind in ["persistent", "transient"] {
      let names = IndexSettings(body[kind] ?? .object([]), prefix: "").values.keys.sorted()
      guard let name = names.first(where: { $0.hasPrefix("xpack.security.") }) else { continue }
      throw .unsupported("the security setting [\(name)]")
    }
    for kind in ["persistent", "transient"] {
      let settings = IndexSettings(body[kind] ?? .object([]), prefix: "")
      for (name, value) in settings.values.sorted(by: { $0.key < $1.key }) {
        try call.change(.entry(kind: "setting", name: kind + "." + name, value))
      }
    }
    return Response(
      status: 200, .object([.init("acknowledged", true)] + shownSettings(call).members))
  }

  /// Tries a script out.
  private static func executeScript(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    if let context = body["context"]?.text, context != "painless_test" {
      throw .unsupported("the context [\(context)] of scripts")
    }
    let result = try call.context.script(body["script"] ?? .null).run([:])
    return Response(status: 200, ["result": .string(result.text)])
  }

  static func state(_ call: Call) -> Response {
    let indices = call.catalog.indices.values.sorted { $0.name < $1.name }.map { index in
      JSON.Member(
        index.name,
        [
          "state": index.isClosed ? "close" : "open",
          "mappings": ["_doc": index.mapping.description],
          "aliases": .array(index.aliases.keys.sorted().map { .string($0) }),
        ])
    }
    return Response(
      status: 200,
      [
        "cluster_name": .string(ClusterNames.cluster), "master_node": .string(ClusterNames.nodeID),
        "nodes": .object([.init(ClusterNames.nodeID, ["name": .string(ClusterNames.node)])]),
        "metadata": ["indices": .object(indices)],
      ])
  }

  private static func clusterStats(_ call: Call) -> Response {
    let indices = Array(call.catalog.indices.values)
    return Response(
      status: 200,
      [
        "cluster_name": .string(ClusterNames.cluster), "status": "green",
        "indices": [
          "count": .int(indices.count),
          "docs": ["count": .int(indices.reduce(0) { $0 + $1.visibleCount })],
        ], "nodes": ["count": ["total": 1]],
      ])
  }

  private static func nodes(_ call: Call) -> Response {
    let node: JSON = [
      "name": .string(ClusterNames.node), "version": "7.10.2",
      "roles": ["data", "ingest", "master"],
      "modules": [["name": "analysis-common"], ["name": "lang-painless"]],
    ]
    return Response(
      status: 200,
      [
        "cluster_name": .string(ClusterNames.cluster),
        "nodes": .object([.init(ClusterNames.nodeID, node)]),
      ])
  }

  private static func noTasks(_ call: Call) -> Response { Response(status: 200, ["tasks": []]) }

  // Scripts and templates are kept by their names.

  static func entry(_ call: Call, _ kind: String, _ argument: String) throws(SearchFault)
    -> Response
  {
    var body = try call.body()
    if kind == "script" {
      guard let script = body["script"] else {
        throw .illegalArgument("must specify <script>")
      }
      if script["lang"]?.text == "mustache" {
        let source = script["source"] ?? .null
        _ = try MustacheTemplate(source.stringValue ?? source.serialized())
      } else {
        _ = try Script(script, call.context.budget)
      }
      body = script
    }
    try call.change(.entry(kind: kind, name: call.arguments[argument] ?? "", body))
    return Response(status: 200, done)
  }

  static func removeEntry(_ call: Call, _ kind: String, _ argument: String) throws(SearchFault)
    -> Response
  {
    let glob = Glob(call.arguments[argument] ?? "")
    let found = (call.catalog.entries[kind] ?? [:]).keys.filter(glob.matches).sorted()
    guard !found.isEmpty else {
      throw SearchFault(
        "resource_not_found_exception", "\(kind) [\(glob.pattern)] missing", status: 404)
    }
    for name in found { try call.change(.entry(kind: kind, name: name, .null)) }
    return Response(status: 200, done)
  }

  private static func storedScript(_ call: Call) throws(SearchFault) -> Response {
    let id = call.arguments["id"] ?? ""
    let script = call.catalog.entries["script"]?[id]
    return Response(
      status: script == nil ? 404 : 200,
      .object(
        [.init("_id", .string(id)), .init("found", .bool(script != nil))]
          + (script.map { [.init("script", $0)] } ?? [])))
  }
}
