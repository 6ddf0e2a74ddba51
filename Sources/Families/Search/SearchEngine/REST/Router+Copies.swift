import EngineAPI
import RegularExpressions

/// Endpoints that create an index from an existing one, such as `_clone` and `_rollover`.
extension Router {
  static let copyRoutes: [(String, Handler)] = [
    ("PUT,POST /:index/_clone/:target", clone), ("PUT,POST /:index/_shrink/:target", clone),
    ("PUT,POST /:index/_split/:target", clone), ("POST /:index/_rollover", rollOver),
    ("POST /:index/_rollover/:target", rollOver), ("GET /_resolve/index/:name", resolve),
  ]

  /// Handles `_clone`, `_shrink` and `_split`.
  private static func clone(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    let copies = try call.url.activeShards()
    if try call.url.flag("copy_settings") == false {
      throw .illegalArgument("parameter [copy_settings] can not be explicitly set to [false]")
    }
    let own = try Options.read(try call.body(), of: .object("resize_request")) {
      (body) throws(SearchError) in try IndexMaker.Definition(body, takesMappings: false)
    }
    let source = try call.singleIndex(call.arguments["index"] ?? "")
    guard source.blocks.contains(.write) || source.blocks.contains(.readOnly) else {
      throw SearchError(
        "illegal_state_exception",
        "index \(source.name) must be read-only to resize index. use \"index.blocks.write=true\"",
        status: 500)
    }
    var definition = own
    definition.activeShards = copies
    definition.settings = source.settings
    for name in ["index.number_of_replicas", "index.auto_expand_replicas"] {
      definition.settings[name] = nil
    }
    definition.settings.merge(own.settings)
    definition.settings["index.number_of_shards"] = .string(
      "\(try shardCount(after: call.request.path[1], of: source, own.settings))")
    if definition.settings["index.number_of_replicas"] == nil {
      definition.settings["index.number_of_replicas"] = "1"
    }
    if call.request.path[1] == "_split", source.shardCount == 1 {
      definition.settings["index.number_of_routing_shards"] =
        own.settings["index.number_of_routing_shards"]
    }
    (definition.mappings, definition.isStored) = (source.mapping.description, true)
    for alias in own.aliases {
      _ = try Options.read(alias.value, of: .object("aliases"), AliasDescription.read)
    }
    let (documents, layout) = (source.documents.sorted, ShardLayout(definition.settings))
    guard Set(documents.map { layout.key($0.id, routing: $0.routing) }).count == documents.count
    else { throw .unsupported("moving documents with the same ID into one shard") }
    let name = try IndexMaker(call).make(call.arguments["target"] ?? "", definition, beneath: nil)
    for (number, document) in documents.enumerated() {
      if number % 1024 == 0 { try PlanRunner.poll(call.context.budget) }
      try call.change(SearchChange(document, in: name))
    }
    call.catalog.indices[name]?.refresh(now: call.now, call.context.budget)
    return Response(
      status: 200,
      [
        "acknowledged": true, "shards_acknowledged": hasCopies(copies, of: name, call),
        "index": .string(name),
      ])
  }

  private static func shardCount(
    after operation: String, of source: SearchIndex, _ settings: IndexSettings
  ) throws(SearchError) -> Int {
    let (old, given) = (source.shardCount, settings["index.number_of_shards"]?.int)
    switch operation {
    case "_shrink":
      guard old % (given ?? 1) == 0 else {
        throw .illegalArgument(
          "the number of source shards [\(old)] must be a multiple of [\(given ?? 1)]")
      }
      return given ?? 1
    case "_split":
      guard let new = given else {
        throw .validation("index.number_of_shards is required for split operations")
      }
      guard new > old, new % old == 0 else {
        throw .illegalArgument(
          "the number of source shards [\(old)] must be "
            + (new > old ? "a factor of" : "less that the number of target shards") + " [\(new)]")
      }
      if old > 1, settings["index.number_of_routing_shards"] != nil {
        throw .illegalArgument("cannot provide index.number_of_routing_shards on resize")
      }
      let routingCount = source.settings.int(
        "index.number_of_routing_shards", Murmur3.routingCount(for: old))
      guard old == 1 || routingCount % new == 0 else {
        throw SearchError(
          "illegal_state_exception",
          "the number of routing shards [\(routingCount)] must be a multiple of the target shards "
            + "[\(new)]", status: 500)
      }
      return new
    default:
      guard given ?? old == old else {
        throw .illegalArgument(
          "the number of target shards (\(given ?? old)) must be the same as the number of source "
            + "shards (\(old))")
      }
      return old
    }
  }

  /// Handles `_rollover`, which replaces a write index that has become too large or too old.
  private static func rollOver(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    try acceptTypeless(call)
    let (alias, copies) = (call.arguments["index"] ?? "", try call.url.activeShards())
    let isDry = try call.url.flag("dry_run") ?? false
    let (wanted, definition) = try Options.read(try call.body(), of: .object("rollover")) {
      (body) throws(SearchError) in
      (try RolloverConditions(body.json("conditions")), try IndexMaker.Definition(body))
    }
    let stream = call.catalog.dataStream(alias)
    let old = try writeIndex(of: alias, call)
    let conditions = wanted.met(by: old, now: call.now)
    let isDone = !isDry && (conditions.isEmpty || conditions.contains { $0.isMet })
    var name: String
    if let stream {
      guard call.arguments["target"] == nil else {
        throw .illegalArgument(
          "rollover on data streams does not support specifying a new index name")
      }
      guard definition.settings.values.isEmpty, definition.mappings == nil,
        definition.aliases.isEmpty
      else {
        throw .illegalArgument(
          "aliases, mappings, and index settings may not be specified when rolling over a data "
            + "stream")
      }
      name = DataStream.index(of: alias, generation: stream.generation + 1)
      if isDone { name = try DataStreamMaker(call).rollOver(stream) }
    } else {
      let new = try IndexMaker(call).prepare(try nextName(after: old, call), definition)
      name = new.name
      if isDone { try replace(old, by: new, for: alias, call) }
    }
    return Response(
      status: 200,
      [
        "acknowledged": .bool(isDone),
        "shards_acknowledged": isDone ? hasCopies(copies, of: name, call) : false,
        "old_index": .string(old.name), "new_index": .string(name), "rolled_over": .bool(isDone),
        "dry_run": .bool(isDry),
        "conditions": .object(conditions.map { .init($0.name, .bool($0.isMet)) }),
      ])
  }

  private static func writeIndex(of target: String, _ call: Call) throws(SearchError) -> SearchIndex
  {
    if let stream = call.catalog.dataStream(target) {
      return try call.singleIndex(stream.writeIndex)
    }
    if let index = call.catalog.writeIndex(ofAlias: target) { return index }
    guard call.catalog.indices[target] == nil else {
      throw .illegalArgument(
        "rollover target is a [concrete index] but one of [alias,data_stream] was expected")
    }
    let exists = !call.catalog.owners(ofAlias: target).isEmpty
    throw .illegalArgument(
      "rollover target [\(target)] does not \(exists ? "point to a write index" : "exist")")
  }

  /// The name in the request, or else `logs-000002` after `logs-000001`. Date math is preserved.
  private static func nextName(after old: SearchIndex, _ call: Call) throws(SearchError) -> String {
    if let target = call.arguments["target"] { return target }
    let name = old.settings["index.provided_name"]?.text ?? old.name
    let end = name.hasSuffix(">") ? ">" : ""
    let digits = String(name.dropLast(end.count).reversed().prefix { $0.isNumber }.reversed())
    let prefix = name.dropLast(end.count + digits.count)
    guard let number = Int(digits), number < .max, prefix.hasSuffix("-") else {
      throw .illegalArgument("index name [\(name)] does not match pattern '^.*-\\d+$'")
    }
    return prefix + zeroPadded(number + 1, width: 6) + end
  }

  private static func replace(
    _ old: SearchIndex, by new: (name: String, description: JSON), for alias: String, _ call: Call
  ) throws(SearchError) {
    var (description, own) = (new.description, old.aliases[alias] ?? .object([]))
    var aliases = description["aliases"] ?? .object([])
    aliases.set(alias, own)
    description.set("aliases", aliases)
    try call.change(.index(new.name, description))
    try call.edit(old) {
      let stays = own["is_write_index"] != nil
      own.set("is_write_index", false)
      var remaining = old.aliases
      remaining[alias] = stays ? own : nil
      call.catalog.setAliases(remaining, of: old)
      old.rolledOverMilliseconds = call.now
    }
  }

  private static func resolve(_ call: Call) throws(SearchError) -> Response {
    let globs = globs(call.arguments["name"])
    func isMeant(_ name: String) -> Bool { globs.contains { $0.matches(name) } }
    var expansion = Call.Expansion()
    try expansion.readWildcards(call.url)
    (expansion.ignoresMissing, expansion.includesAliases) = (true, false)
    let indices = call.catalog.indices.values
    let named = try call.indices(call.arguments["name"], expansion).map(\.index)
    let found = named.sorted { $0.name < $1.name }.map { index -> JSON in
      var json: JSON = ["name": .string(index.name)]
      if !index.aliases.isEmpty {
        json.set("aliases", .array(index.aliases.keys.sorted().map { .string($0) }))
      }
      let attributes = [index.isClosed ? "closed" : "open"] + (index.isHidden ? ["hidden"] : [])
      json.set("attributes", .array(attributes.sorted().map { .string($0) }))
      if let stream = call.catalog.dataStream(ofIndex: index.name) {
        json.set("data_stream", .string(stream.name))
      }
      return json
    }
    let aliases = Set(indices.flatMap { $0.aliases.keys.filter(isMeant) }).sorted().map {
      alias -> JSON in
      [
        "name": .string(alias),
        "indices": .array(call.catalog.owners(ofAlias: alias).map { .string($0.name) }),
      ]
    }
    return Response(
      status: 200,
      [
        "indices": .array(found), "aliases": .array(aliases),
        "data_streams": .array(
          call.catalog.dataStreams.filter { isMeant($0.name) }.map { stream in
            [
              "name": .string(stream.name),
              "backing_indices": .array(stream.indices.map { .string($0) }),
              "timestamp_field": .string(DataStream.timestamp),
            ]
          }),
      ])
  }
}
