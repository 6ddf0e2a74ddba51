import EngineAPI
import RegularExpressions

extension Router {
  static let aliasRoutes: [(String, Handler)] = [
    ("HEAD,GET /_alias", get), ("GET /_alias/:name", get), ("GET /:index/_alias", get),
    ("GET /:index/_alias/:name", get), ("GET /:index/_aliases", get), ("GET /_aliases", get),
    ("PUT,POST /:index/_alias/:name", put), ("PUT,POST /:index/_aliases/:name", put),
    ("DELETE /:index/_alias/:name", delete), ("DELETE /:index/_aliases/:name", delete),
    ("POST /_aliases", change),
  ]

  private static func get(_ call: Call) throws(SearchFault) -> Response {
    var expansion = try Call.Expansion(call.url, or: .init(closed: true))
    if call.parameters["expand_wildcards"] == nil { expansion.includesHidden = true }
    let indices = try call.indices(call.arguments["index"], expansion).map(\.index)
      .sorted { $0.name < $1.name }
    guard let text = call.arguments["name"] else {
      return Response(
        status: 200,
        .object(
          indices.map { index in
            .init(index.name, ["aliases": list(index, index.aliases.keys.sorted())])
          }))
    }
    let known = Set(indices.flatMap(\.aliases.keys)).sorted()
    var shown: [String] = []
    var missing: [String] = []
    var hadPattern = false
    for part in text.split(separator: ",").map(String.init) {
      let isPattern = part.contains("*") || part == "_all"
      if part.hasPrefix("-"), hadPattern || !shown.isEmpty {
        let glob = Glob(String(part.dropFirst()))
        shown.removeAll(where: glob.matches)
      } else if isPattern, part.hasPrefix("-") {
        hadPattern = true
      } else if isPattern {
        hadPattern = true
        let glob = Glob(part == "_all" ? "*" : part)
        shown += known.filter { glob.matches($0) && !shown.contains($0) }
      } else if known.contains(part) {
        shown.append(part)
      } else {
        missing.append(part)
      }
    }
    // An index without any of them is left out.
    var members = indices.compactMap { index -> JSON.Member? in
      let own = shown.filter { index.aliases[$0] != nil }
      return own.isEmpty ? nil : .init(index.name, ["aliases": list(index, own.sorted())])
    }
    guard !missing.isEmpty else {
      let isFound = !members.isEmpty || hadPattern || call.request.method == "GET"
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

  /// - Parameter free: names of indices that are about to go.
  private static func add(
    _ name: String, _ json: JSON, to index: SearchIndex, _ call: Call, free: Set<String> = []
  ) throws(SearchFault) {
    if call.catalog.indices[name] != nil, !free.contains(name) {
      throw SearchFault(
        "invalid_alias_name_exception",
        "Invalid alias name [\(name)]: an index or data stream exists with the same name as the "
          + "alias"
      )
    }
    index.aliases[name] = try AliasDescription.normalized(json, name: name)
    call.note(.index(index.name, index.description))
  }

  private static func put(_ call: Call) throws(SearchFault) -> Response {
    let body = try call.body()
    for resolved in try call.indices(call.arguments["index"], try Call.Expansion(call.url)) {
      try add(call.arguments["name"] ?? "", body, to: resolved.index, call)
    }
    return Response(status: 200, done)
  }

  private static func delete(_ call: Call) throws(SearchFault) -> Response {
    let names = call.arguments["name"] ?? ""
    let indices = try call.indices(call.arguments["index"], try Call.Expansion(call.url))
    guard try remove(names, from: indices.map(\.index), call) else { throw missing(names) }
    return Response(status: 200, done)
  }

  private static func missing(_ names: String) -> SearchFault {
    SearchFault("aliases_not_found_exception", "aliases [\(names)] missing", status: 404)
  }

  /// - Returns: whether there were any.
  private static func remove(_ names: String, from indices: [SearchIndex], _ call: Call)
    throws(SearchFault) -> Bool
  {
    let globs = names.split(separator: ",").map { Glob($0 == "_all" ? "*" : String($0)) }
    var isAny = false
    for index in indices {
      let found = index.aliases.keys.filter { name in globs.contains { $0.matches(name) } }
      guard !found.isEmpty else { continue }
      isAny = true
      for name in found { index.aliases[name] = nil }
      call.note(.index(index.name, index.description))
    }
    return isAny
  }

  /// Several changes at once: all of them, or none.
  private static func change(_ call: Call) throws(SearchFault) -> Response {
    let actions = try call.body()["actions"]?.list ?? []
    guard !actions.isEmpty else { throw .validation("Must specify at least one alias action") }
    let before = call.catalog.indices.values.map { ($0, $0.aliases) }
    let removed: Set<String>
    do throws(SearchFault) { removed = try change(actions.flatMap(\.members), call) } catch {
      for (index, aliases) in before.sorted(by: { $0.0.name < $1.0.name })
      where index.aliases != aliases {
        index.aliases = aliases
        call.note(.index(index.name, index.description))
      }
      throw error
    }
    for name in removed.sorted() { try call.change(.deleted(name)) }
    return Response(status: 200, done)
  }

  /// - Returns: indices that are to go.
  private static func change(_ actions: [JSON.Member], _ call: Call) throws(SearchFault)
    -> Set<String>
  {
    func indices(_ options: JSON) throws(SearchFault) -> [SearchIndex] {
      let names = (options["index"] ?? options["indices"])?.names ?? []
      guard !names.isEmpty else {
        throw .illegalArgument("One of [index] or [indices] is required")
      }
      return try call.indices(
        names.joined(separator: ","), Call.Expansion(closed: true)
      ).map(\.index)
    }
    // Their names may be wanted for others.
    var removed: Set<String> = []
    for action in actions where action.name == "remove_index" {
      removed.formUnion(try indices(action.value).map(\.name))
    }
    for action in actions where action.name != "remove_index" {
      let options = action.value
      let indices = try indices(options)
      let aliases = (options["alias"] ?? options["aliases"])?.names ?? []
      switch action.name {
      case "add":
        for index in indices {
          for alias in aliases { try add(alias, options, to: index, call, free: removed) }
        }
      case "remove":
        let text = aliases.joined(separator: ",")
        let isAny = try remove(text, from: indices, call)
        guard isAny || options["must_exist"]?.bool == false else { throw missing(text) }
      default: throw .parsing("[aliases] unknown field [\(action.name)]")
      }
    }
    return removed
  }
}
