import EngineAPI
import RegularExpressions

/// Indices that take the place of others.
extension Router {
  static let copyRoutes: [(String, Handler)] = [
    ("PUT,POST /:index/_clone/:target", clone), ("PUT,POST /:index/_shrink/:target", clone),
    ("PUT,POST /:index/_split/:target", clone), ("POST /:index/_rollover", rollOver),
    ("POST /:index/_rollover/:target", rollOver), ("GET /_resolve/index/:name", resolve),
  ]

  private static func copy(_ source: SearchIndex, to name: String, _ body: JSON, _ call: Call)
    throws(SearchFault)
  {
    var settings = source.settings
    for name in ["uuid", "creation_date", "provided_name", "version.created", "blocks.write"] {
      settings["index." + name] = nil
    }
    settings.merge(IndexSettings(body["settings"] ?? .object([])))
    try IndexMaker(call).make(
      name,
      [
        "settings": settings.flat, "mappings": source.mapping.description,
        "aliases": body["aliases"] ?? .object([]),
      ])
    guard let target = call.catalog.indices[name] else { return }
    for (number, id) in source.documents.ids.enumerated() {
      if number % 1024 == 0 { try PlanRunner.poll(call.context.budget) }
      guard let document = source.documents[id] else { continue }
      try call.change(SearchChange(document, in: name))
    }
    target.refresh(now: call.now, call.context.budget)
  }

  private static func clone(_ call: Call) throws(SearchFault) -> Response {
    let source = try call.single(call.arguments["index"] ?? "")
    let target = call.arguments["target"] ?? ""
    guard source.settings["index.blocks.write"]?.bool == true else {
      throw SearchFault(
        "illegal_state_exception",
        "index \(source.name) must be read-only to resize index. use \"index.blocks.write=true\"",
        status: 500)
    }
    try copy(source, to: target, try call.body(), call)
    return Response(
      status: 200, ["acknowledged": true, "shards_acknowledged": true, "index": .string(target)])
  }

  /// A new index for the same name, when the old one has become large or old.
  private static func rollOver(_ call: Call) throws(SearchFault) -> Response {
    let alias = call.arguments["index"] ?? ""
    let body = try call.body()
    let stream = call.catalog.dataStream(alias)
    let old: SearchIndex
    if let stream {
      old = try call.single(stream.writeIndex)
    } else {
      guard let index = call.catalog.writeIndex(ofAlias: alias) else {
        throw .illegalArgument("rollover target [\(alias)] does not point to a write index")
      }
      old = index
    }
    let wanted = body["conditions"] ?? .object([])
    try RolloverConditions.check(wanted)
    let conditions = RolloverConditions.met(wanted, by: old, now: call.now)
    let isDry = call.parameters.flag("dry_run")
    let isDone = !isDry && (conditions.isEmpty || conditions.contains { $0.isMet })
    var name: String
    if let stream {
      guard call.arguments["target"] == nil else {
        throw .illegalArgument(
          "rollover on data streams does not support specifying a new index name")
      }
      name = DataStream.index(of: alias, generation: stream.generation + 1)
      if isDone { name = try DataStreamMaker(call).rollOver(stream) }
    } else {
      name = try nextName(after: old, call)
      if isDone { try replace(old, by: name, for: alias, body.without("conditions"), call) }
    }
    return Response(
      status: 200,
      [
        "acknowledged": .bool(isDone), "shards_acknowledged": .bool(isDone),
        "old_index": .string(old.name), "new_index": .string(name), "rolled_over": .bool(isDone),
        "dry_run": .bool(isDry),
        "conditions": .object(conditions.map { .init($0.name, .bool($0.isMet)) }),
      ])
  }

  /// `logs-000002` behind `logs-000001`, or what the request says.
  private static func nextName(after old: SearchIndex, _ call: Call) throws(SearchFault) -> String {
    if let target = call.arguments["target"] { return target }
    let digits = String(old.name.reversed().prefix { $0.isNumber }.reversed())
    guard let number = Int(digits), number < .max else {
      throw .illegalArgument("index name [\(old.name)] does not match pattern '^.*-\\d+$'")
    }
    return old.name.dropLast(digits.count) + zeroPadded(number + 1, width: 6)
  }

  private static func replace(
    _ old: SearchIndex, by name: String, for alias: String, _ body: JSON, _ call: Call
  ) throws(SearchFault) {
    try IndexMaker(call).make(name, body)
    guard let new = call.catalog.indices[name] else { throw .noIndex(name) }
    var description = old.aliases[alias] ?? .object([])
    new.aliases[alias] = description
    if description["is_write_index"] != nil {
      description.set("is_write_index", false)
      old.aliases[alias] = description
    } else {
      old.aliases[alias] = nil
    }
    old.rolledOverMilliseconds = call.now
    for index in [old, new] { call.note(.index(index.name, index.description)) }
  }

  private static func resolve(_ call: Call) throws(SearchFault) -> Response {
    let globs = (call.arguments["name"] ?? "").split(separator: ",").map { Glob(String($0)) }
    func isMeant(_ name: String) -> Bool { globs.contains { $0.matches(name) } }
    let indices = call.catalog.indices.values.sorted { $0.name < $1.name }
    let found = indices.filter { isMeant($0.name) }.map { index -> JSON in
      var members: [JSON.Member] = [.init("name", .string(index.name))]
      if !index.aliases.isEmpty {
        members.append(.init("aliases", .array(index.aliases.keys.sorted().map { .string($0) })))
      }
      members.append(.init("attributes", [index.isClosed ? "closed" : "open"]))
      return .object(members)
    }
    let aliases = Set(indices.flatMap { $0.aliases.keys.filter(isMeant) }).sorted().map {
      alias -> JSON in
      [
        "name": .string(alias),
        "indices": .array(
          indices.filter { $0.aliases[alias] != nil }.map { .string($0.name) }),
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
