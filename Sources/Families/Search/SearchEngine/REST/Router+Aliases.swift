import EngineAPI
import RegularExpressions

extension Router {
  static let aliasRoutes: [(String, Handler)] = [
    ("HEAD,GET /_alias", get), ("GET /_alias/:name", get), ("GET /:index/_alias", get),
    ("GET /:index/_alias/:name", get), ("GET /:index/_aliases", get), ("GET /_aliases", get),
    ("PUT,POST /:index/_alias/:name", put), ("PUT,POST /:index/_aliases/:name", put),
    ("PUT /:index/_alias", put), ("PUT /:index/_aliases", put), ("PUT /_alias", put),
    ("PUT,POST /_alias/:name", put), ("PUT,POST /_aliases/:name", put),
    ("DELETE /:index/_alias/:name", delete), ("DELETE /:index/_aliases/:name", delete),
    ("POST /_aliases", change),
  ]

  private static func get(_ call: Call) throws(SearchError) -> Response {
    try call.acceptLocal()
    let indices = try call.namedIndices(or: .init(closed: true, hidden: true))
      .sorted { $0.name < $1.name }
    guard let text = call.arguments["name"] else {
      return Response(
        status: 200,
        .object(
          indices.map { index in
            .init(index.name, ["aliases": list(index, index.aliases.keys.sorted())])
          }))
    }
    let known = Set(indices.flatMap(\.aliases.keys))
    var shown: Set<String> = []
    var missing: [String] = []
    var hadPattern = false
    for part in text.split(separator: ",").map(String.init) {
      let isPattern = part.contains("*") || part == "_all"
      if part.hasPrefix("-"), hadPattern || !shown.isEmpty {
        let glob = Glob(String(part.dropFirst()))
        shown = shown.filter { !glob.matches($0) }
      } else if isPattern, part.hasPrefix("-") {
        hadPattern = true
      } else if isPattern {
        hadPattern = true
        let glob = Glob(part == "_all" ? "*" : part)
        shown.formUnion(known.filter { glob.matches($0) })
      } else if known.contains(part) {
        shown.insert(part)
      } else {
        missing.append(part)
      }
    }
    // Omit indices that have none of the requested aliases.
    var members = indices.compactMap { index -> JSON.Member? in
      let own = index.aliases.keys.filter { shown.contains($0) }
      return own.isEmpty ? nil : .init(index.name, ["aliases": list(index, own.sorted())])
    }
    guard !missing.isEmpty else {
      let isFound = !members.isEmpty || call.request.method == "GET"
      return Response(status: isFound ? 200 : 404, .object(members))
    }
    let names = missing.sorted().joined(separator: ",")
    members.append(
      .init("error", .string("alias\(missing.count > 1 ? "es" : "") [\(names)] missing")))
    members.append(.init("status", 404))
    return Response(status: 404, .object(members))
  }

  private static func list(_ index: SearchIndex, _ names: [String]) -> JSON {
    .object(names.map { .init($0, index.aliases[$0] ?? .object([])) })
  }

  /// An element of `actions`.
  private struct AliasAction {
    let kind: String
    var indices: [String]
    var aliases: [String] = []
    var description = JSON.object([])
    var mustExist: Bool?

    /// - Parameter path: the index and the alias that the URL names.
    init(_ kind: String, _ options: Options, path: [String: String] = [:]) throws(SearchError) {
      func names(_ one: String, _ several: String, _ standard: String?) throws(SearchError)
        -> [String]
      {
        let (single, list) = (try options.names(one), try options.texts(several))
        guard single == nil || list == nil else {
          throw .illegalArgument("Only one of [\(one)] and [\(several)] is supported")
        }
        let names = single ?? list ?? JSON.string(standard ?? "").names
        guard !names.isEmpty else {
          throw .illegalArgument(
            list == nil
              ? "One of [\(one)] or [\(several)] is required" : "[\(several)] can't be empty"
          )
        }
        return names
      }
      self.kind = kind
      indices = try names("index", "indices", path["index"])
      if kind != "remove_index" { aliases = try names("alias", "aliases", path["name"]) }
      if kind == "add" { description = try AliasDescription.read(options) }
      if kind == "remove" { mustExist = try options.flag("must_exist") }
    }
  }

  private static func put(_ call: Call) throws(SearchError) -> Response {
    let action = try Options.read(try call.body(), of: .object("alias")) {
      (options) throws(SearchError) in try AliasAction("add", options, path: call.arguments)
    }
    return try apply([action], call)
  }

  private static func delete(_ call: Call) throws(SearchError) -> Response {
    let action = try Options.read(nil, of: .object("alias")) { (options) throws(SearchError) in
      try AliasAction("remove", options, path: call.arguments)
    }
    return try apply([action], call)
  }

  private static func change(_ call: Call) throws(SearchError) -> Response {
    let list = try Options.read(try call.body(), of: .object("aliases")) {
      (options) throws(SearchError) in options.json("actions")?.list ?? []
    }
    guard !list.isEmpty else { throw .illegalArgument("No action specified") }
    let actions = try list.map { (json) throws(SearchError) in
      let found = try Options.read(json, of: .object("alias_action")) {
        (options) throws(SearchError) in
        try ["add", "remove", "remove_index"].typedCompactMap { (kind) throws(SearchError) in
          try options.nested(kind) { (options) throws(SearchError) in try AliasAction(kind, options)
          }
        }
      }
      guard let action = found.first, found.count == 1 else {
        throw .illegalArgument("An entry of [actions] must declare exactly one operation")
      }
      return action
    }
    return try apply(actions, call)
  }

  private static func missing(_ names: [String]) -> SearchError {
    SearchError(
      "aliases_not_found_exception", "aliases [\(names.joined(separator: ","))] missing",
      status: 404)
  }

  private static func checkNotBacking(_ index: SearchIndex, _ catalog: Catalog) throws(SearchError)
  {
    guard let stream = catalog.dataStream(ofIndex: index.name) else { return }
    throw .illegalArgument(
      "The provided expressions [\(index.name)] match a backing index belonging to data stream "
        + "[\(stream.name)]. Data streams and their backing indices don't support aliases.")
  }

  /// Applies all actions, or none.
  private static func apply(_ actions: [AliasAction], _ call: Call) throws(SearchError) -> Response
  {
    try call.acceptTimeouts()
    var expansion = Call.Expansion(closed: true)
    (expansion.allowsNone, expansion.includesAliases) = (false, false)
    let targets = try actions.map { (action) throws(SearchError) in
      try call.indices(action.indices.joined(separator: ","), expansion).map(\.index)
    }
    let removed = Set(
      zip(actions, targets).flatMap { $0.kind == "remove_index" ? $1.map(\.name) : [] })
    var planned: [String: [String: JSON]] = [:]
    for index in targets.joined() { planned[index.name] = index.aliases }
    var hasEffect = !removed.isEmpty
    for (action, indices) in zip(actions, targets) {
      let globs = globs(action.aliases.joined(separator: ","))
      var isFound = action.kind != "remove"
      for index in indices {
        try index.checkBlocks(for: action.kind == "remove_index" ? .deleteIndex : .writeMetadata)
        if action.kind == "remove_index" { try checkNotBacking(index, call.catalog) }
        for name in action.aliases where action.kind == "add" {
          let name = try DateMathName.resolved(name, now: call.now)
          try AliasDescription.check(
            .init(name, action.description), of: index, call, free: removed)
          planned[index.name]?[name] = action.description
        }
        guard action.kind == "remove" else { continue }
        for name in planned[index.name]?.keys.sorted() ?? []
        where globs.contains(where: { $0.matches(name) }) {
          planned[index.name]?[name] = nil
          isFound = true
        }
      }
      if !isFound, action.mustExist == true { throw missing(action.aliases) }
      hasEffect = hasEffect || isFound || action.mustExist == false
    }
    guard hasEffect else { throw missing(actions.flatMap(\.aliases)) }
    for name in removed { planned[name] = [:] }
    var checked: Set<String> = []
    for name in actions.filter({ $0.kind == "add" }).flatMap(\.aliases)
    where checked.insert(name).inserted {
      try AliasDescription.checkOwners(of: name, after: planned, call.catalog)
    }
    for (name, aliases) in planned.sorted(by: { $0.key < $1.key }) where !removed.contains(name) {
      guard let index = call.catalog.indices[name], index.aliases != aliases else { continue }
      try call.edit(index) { call.catalog.setAliases(aliases, of: index) }
    }
    for name in removed.sorted() { try call.change(.deleted(name)) }
    return Response(status: 200, acknowledged)
  }
}
