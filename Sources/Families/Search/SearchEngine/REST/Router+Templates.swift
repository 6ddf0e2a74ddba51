import EngineAPI
import RegularExpressions

extension Router {
  static let templateRoutes: [(String, Handler)] = [
    ("POST /_index_template/_simulate", simulateTemplate),
    ("POST /_index_template/_simulate/:name", simulateTemplate),
    ("POST /_index_template/_simulate_index/:index", simulateIndex),
    ("PUT,POST /_template/:name", { (call) throws(SearchFault) in try template(call, "template") }),
    ("GET /_template", { (call) throws(SearchFault) in try templates(call, "template") }),
    ("GET /_template/:name", { (call) throws(SearchFault) in try templates(call, "template") }),
    (
      "DELETE /_template/:name",
      { (call) throws(SearchFault) in try removeEntry(call, "template", "name") }
    ),
    (
      "PUT,POST /_index_template/:name",
      { (call) throws(SearchFault) in try template(call, "index_template") }
    ),
    (
      "GET /_index_template",
      { (call) throws(SearchFault) in try templates(call, "index_template") }
    ),
    (
      "GET /_index_template/:name",
      { (call) throws(SearchFault) in try templates(call, "index_template") }
    ),
    (
      "DELETE /_index_template/:name",
      { (call) throws(SearchFault) in try removeEntry(call, "index_template", "name") }
    ),
    (
      "PUT,POST /_component_template/:name",
      { (call) throws(SearchFault) in try entry(call, "component_template", "name") }
    ),
    (
      "GET /_component_template",
      { (call) throws(SearchFault) in try templates(call, "component_template") }
    ),
    (
      "GET /_component_template/:name",
      { (call) throws(SearchFault) in try templates(call, "component_template") }
    ),
    (
      "DELETE /_component_template/:name",
      { (call) throws(SearchFault) in try removeEntry(call, "component_template", "name") }
    ),
  ]

  private static func template(_ call: Call, _ kind: String) throws(SearchFault) -> Response {
    let body = try call.body()
    guard let patterns = body["index_patterns"]?.names, !patterns.isEmpty else {
      throw .validation("index patterns are missing")
    }
    let inner = kind == "template" ? body : body["template"] ?? .object([])
    _ = try IndexMaker.Outline([inner])
    return try entry(call, kind, "name")
  }

  private static func templates(_ call: Call, _ kind: String) throws(SearchFault) -> Response {
    let name = call.arguments["name"]
    let glob = Glob(name ?? "*")
    let found = (call.catalog.entries[kind] ?? [:]).filter { glob.matches($0.key) }
      .sorted { $0.key < $1.key }
    if let name, found.isEmpty, glob.isPlain {
      if kind == "template" { return Response(status: 404, .object([])) }
      throw SearchFault(
        "resource_not_found_exception", "\(kind) matching [\(name)] not found", status: 404)
    }
    if kind == "template" {
      return Response(status: 200, .object(found.map { .init($0.key, $0.value) }))
    }
    let list = found.map { entry in
      JSON.object([.init("name", .string(entry.key)), .init(kind, entry.value)])
    }
    return Response(status: 200, .object([.init(kind + "s", .array(list))]))
  }

  // What a template would give.

  private static func simulated(_ outline: IndexMaker.Outline, _ others: [(String, JSON)])
    -> Response
  {
    let overlapping = others.sorted { $0.0 < $1.0 }.map { name, template -> JSON in
      [
        "name": .string(name),
        "index_patterns": .array((template["index_patterns"]?.names ?? []).map { .string($0) }),
      ]
    }
    return Response(
      status: 200,
      [
        "template": [
          "settings": outline.settings.nested, "mappings": outline.mapping.description,
          "aliases": outline.aliasList,
        ], "overlapping": .array(overlapping),
      ])
  }

  private static func simulateIndex(_ call: Call) throws(SearchFault) -> Response {
    let name = call.arguments["index"] ?? ""
    let maker = IndexMaker(call)
    let best = maker.composableTemplate(for: name)?.name
    let others = (call.catalog.entries["index_template"] ?? [:]).filter { entry in
      entry.key != best && IndexMaker.fits(entry.value, name)
    }
    return simulated(try .init(maker.templates(for: name)), others.map { ($0.key, $0.value) })
  }

  private static func simulateTemplate(_ call: Call) throws(SearchFault) -> Response {
    let known = call.catalog.entries["index_template"] ?? [:]
    var template = try call.body()
    if let name = call.arguments["name"], template.members.isEmpty {
      guard let own = known[name] else {
        throw .illegalArgument("unable to simulate template [\(name)] that does not exist")
      }
      template = own
    }
    let patterns = template["index_patterns"]?.names ?? []
    let others = known.filter { entry in
      entry.value != template
        && (entry.value["index_patterns"]?.names ?? []).contains { other in
          patterns.contains { Glob($0).matches(other) || Glob(other).matches($0) }
        }
    }
    return simulated(
      try .init(IndexMaker(call).parts(of: template)), others.map { ($0.key, $0.value) })
  }
}
