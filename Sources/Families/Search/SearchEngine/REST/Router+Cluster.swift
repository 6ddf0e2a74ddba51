import EngineAPI
import RegularExpressions

extension Router {
  static let clusterRoutes: [(String, Handler)] = [
    ("GET /", root), ("GET /_cluster/health", clusterHealth),
    ("GET /_cluster/health/:index", clusterHealth),
    ("GET,POST /_cluster/allocation/explain", explainAllocation),
    ("GET /_cluster/settings", settings), ("PUT /_cluster/settings", changeSettings),
    ("GET /_cluster/state", state), ("GET /_cluster/state/:metric", state),
    ("GET /_cluster/state/:metric/:index", state), ("GET /_cluster/stats", clusterStats),
    ("GET /_nodes", nodesInfo), ("GET /_nodes/:nodes", nodesInfo),
    ("GET /_nodes/:nodes/:metric", nodesInfo),
    ("GET /_cluster/pending_tasks", noTasks),
    ("GET,POST /_scripts/painless/_execute", executeScript), ("PUT,POST /_scripts/:id", putScript),
    ("GET /_scripts/:id", storedScript), ("DELETE /_scripts/:id", deleteScript),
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

  // Cluster settings.

  private static let lifetimes = ["persistent", "transient"]

  private static func clusterSettings(_ lifetime: String, _ call: Call) -> IndexSettings {
    var own = IndexSettings()
    for (name, value) in call.catalog.entries["setting"] ?? [:] where name.hasPrefix(lifetime + ".")
    {
      own[String(name.dropFirst(lifetime.count + 1))] = value
    }
    return own
  }

  private static func settings(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let isFlat = try call.url.flag("flat_settings") ?? false
    var (json, all) = (JSON.object([]), IndexSettings())
    for lifetime in lifetimes {
      json.set(lifetime, clusterSettings(lifetime, call).json(isFlat: isFlat))
      all.merge(clusterSettings(lifetime, call))
    }
    if try call.url.flag("include_defaults") == true {
      json.set(
        "defaults", Setting.defaults(Setting.clusterSettings, except: all).json(isFlat: isFlat))
    }
    return Response(status: 200, json)
  }

  private static func changeSettings(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let isFlat = try call.url.flag("flat_settings") ?? false
    let updates = try Options.read(try call.body(), of: .object("cluster_update_settings_request"))
    {
      (body) throws(SearchError) in
      try lifetimes.map { (name) throws(SearchError) in
        IndexSettings(try body.object(name) ?? .null, prefix: "")
      }
    }
    guard updates.contains(where: { !$0.values.isEmpty }) else {
      throw .validation("no settings to update")
    }
    for update in updates { try Setting.checkCluster(update) }
    var json = acknowledged
    for (lifetime, update) in zip(lifetimes, updates) {
      let old = clusterSettings(lifetime, call)
      var (new, given) = (old, IndexSettings())
      new.merge(update)
      given.merge(update)
      for name in Set(old.values.keys).union(new.values.keys).sorted() where old[name] != new[name]
      {
        try call.change(.entry(kind: "setting", name: lifetime + "." + name, new[name] ?? .null))
      }
      json.set(lifetime, given.json(isFlat: isFlat))
    }
    return Response(status: 200, json)
  }

  /// Handles `_scripts/painless/_execute`, which runs a script for testing.
  private static func executeScript(_ call: Call) throws(SearchError) -> Response {
    let script = try Options.read(try call.body(), of: .object("painless_execute_request")) {
      (body) throws(SearchError) in
      if let context = try body.text("context"), context != "painless_test" {
        throw .unsupported("the context [\(context)] of scripts")
      }
      try body.unsupported("context_setup")
      return try body.required("script")
    }
    let result = try call.context.script(script).run([:])
    return Response(status: 200, ["result": .string(result.text)])
  }

  private static func state(_ call: Call) throws(SearchError) -> Response {
    try selectedState(try wholeState(call), call)
  }

  /// The cluster state of the indices that the path names.
  static func wholeState(_ call: Call) throws(SearchError) -> JSON {
    try call.acceptLocal()
    try call.url.unsupported("wait_for_metadata_version", "wait_for_timeout")
    let isFlat = try call.url.flag("flat_settings") ?? false
    var standard = Call.Expansion(closed: true, hidden: true)
    standard.ignoresMissing = true
    let indices = try call.namedIndices(or: standard).map { index in
      JSON.Member(
        index.name,
        [
          "state": index.isClosed ? "close" : "open",
          "settings": index.settings.json(isFlat: isFlat),
          "mappings": ["_doc": index.mapping.description],
          "aliases": .array(index.aliases.keys.sorted().map { .string($0) }),
        ])
    }
    return [
      "cluster_name": .string(ClusterNames.cluster), "cluster_uuid": .string(ClusterNames.nodeID),
      "master_node": .string(ClusterNames.nodeID),
      "nodes": .object([.init(ClusterNames.nodeID, ["name": .string(ClusterNames.node)])]),
      "metadata": ["indices": .object(indices)],
    ]
  }

  /// The sections of a cluster state that the path names.
  static func selectedState(_ state: JSON, _ call: Call) throws(SearchError) -> Response {
    let names = JSON.string(call.arguments["metric"] ?? "_all").names
    guard !names.contains("_all") else { return Response(status: 200, state) }
    if let name = names.first(where: { state[$0] == nil }) {
      throw .unsupported("the metric [\(name)] of [_cluster/state]")
    }
    return Response(
      status: 200,
      .object(state.members.filter { $0.name.hasPrefix("cluster_") || names.contains($0.name) }))
  }

  private static func clusterStats(_ call: Call) throws(SearchError) -> Response {
    try call.acceptNodeOptions()
    let indices = Array(call.catalog.indices.values)
    return Response(
      status: 200,
      [
        "cluster_name": .string(ClusterNames.cluster),
        "status": indices.allSatisfy { $0.replicaCount == 0 } ? "green" : "yellow",
        "indices": [
          "count": .int(indices.count),
          "docs": ["count": .int(indices.flatMap(\.copies).reduce(0) { $0 + $1.liveCount })],
        ], "nodes": ["count": ["total": 1]],
      ])
  }

  private static func noTasks(_ call: Call) throws(SearchError) -> Response {
    try call.acceptLocal()
    return Response(status: 200, ["tasks": []])
  }

  // Stored scripts.

  private static func putScript(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    try call.url.hint(.text, "context")
    let script = try Options.read(try call.body(), of: .object("stored script")) {
      (body) throws(SearchError) in try body.required("script")
    }
    if script["lang"]?.text == "mustache" {
      let source = script["source"] ?? .null
      _ = try MustacheTemplate(source.stringValue ?? source.serialized())
    } else {
      _ = try Script(script, call.context.budget)
    }
    try call.change(.entry(kind: "script", name: call.arguments["id"] ?? "", script))
    return Response(status: 200, acknowledged)
  }

  private static func deleteScript(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let id = call.arguments["id"] ?? ""
    guard call.catalog.entries["script"]?[id] != nil else {
      throw SearchError(
        "resource_not_found_exception", "stored script [\(id)] does not exist", status: 404)
    }
    try call.change(.entry(kind: "script", name: id, .null))
    return Response(status: 200, acknowledged)
  }

  private static func storedScript(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let id = call.arguments["id"] ?? ""
    let script = call.catalog.entries["script"]?[id]
    return Response(
      status: script == nil ? 404 : 200,
      .object(
        [.init("_id", .string(id)), .init("found", .bool(script != nil))]
          + (script.map { [.init("script", $0)] } ?? [])))
  }
}
