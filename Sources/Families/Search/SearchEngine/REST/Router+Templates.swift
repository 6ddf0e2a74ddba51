import EngineAPI
import RegularExpressions

extension Router {
  static let templateRoutes: [(String, Handler)] = [
    ("POST /_index_template/_simulate", simulateTemplate),
    ("POST /_index_template/_simulate/:name", simulateTemplate),
    ("POST /_index_template/_simulate_index/:index", simulateIndex),
    ("PUT,POST /_template/:name", putTemplate), ("GET /_template", templates),
    ("GET /_template/:name", templates), ("DELETE /_template/:name", deleteTemplates),
    ("PUT,POST /_index_template/:name", putTemplate), ("GET /_index_template", templates),
    ("GET /_index_template/:name", templates), ("DELETE /_index_template/:name", deleteTemplates),
    ("PUT,POST /_component_template/:name", putTemplate), ("GET /_component_template", templates),
    ("GET /_component_template/:name", templates),
    ("DELETE /_component_template/:name", deleteTemplates),
  ]

  /// The template kind in the path: `template`, `index_template` or `component_template`.
  private static func kind(_ call: Call) -> String { String(call.request.path[0].dropFirst()) }

  private static func patterns(_ template: JSON) -> [String] {
    template["index_patterns"]?.names ?? []
  }

  /// Checks the body of a template. Most of its options are used when an index is created.
  private static func checkTemplate(_ body: JSON, _ call: Call) throws(SearchError) {
    let kind = kind(call)
    let legacy = Options.Owner.custom(kind, type: "parse_exception") {
      "unknown key [\($0.name)] in the template "
    }
    let own = try Options.read(body, of: kind == "template" ? legacy : .object(kind)) {
      (options) throws(SearchError) -> IndexMaker.Definition? in
      _ = try options.long("version")
      if kind != "component_template", try options.texts("index_patterns")?.isEmpty != false {
        throw kind == "template"
          ? .validation("index patterns are missing")
          : .illegalArgument("Required [index_patterns]")
      }
      guard kind != "template" else {
        _ = try options.int("order")
        return try IndexMaker.Definition(options)
      }
      _ = try options.object("_meta")
      if kind == "index_template" {
        _ = (try options.int("priority", from: 0), try options.texts("composed_of"))
        _ = try options.nested("data_stream") { _ in }
      } else {
        _ = try options.required("template")
      }
      return try options.nested("template") { (options) throws(SearchError) in
        try IndexMaker.Definition(options)
      }
    }
    let components = call.catalog.entries["component_template"] ?? [:]
    let missing = (body["composed_of"]?.names ?? []).filter { components[$0] == nil }
    let name = call.arguments["name"] ?? ""
    for pattern in patterns(body)
    where pattern.hasPrefix("_") || pattern.contains(where: ##" "\<|>/?#"##.contains) {
      throw SearchError(
        "invalid_index_template_exception",
        "index_template [\(name)] invalid, cause [index_pattern [\(pattern)] must not start with "
          + ##"'_' or contain the following characters [ , ", \, <, |, >, /, ?, #]]"##)
    }
    guard missing.isEmpty else {
      throw SearchError(
        "invalid_index_template_exception",
        "index_template [\(name)] invalid, cause [index template [\(name)] specifies component "
          + "templates [\(missing.joined(separator: ", "))] that do not exist]")
    }
    let inherited = IndexMaker(call).parts(of: body.without("template"))
    let outline = try IndexMaker.MergedDefinition(inherited + [own].compactMap { $0 })
    if let own { try AnalysisRegistry.check(template: own.settings, among: outline.settings) }
  }

  /// The templates of a kind whose patterns can match the same index as a template's.
  private static func overlapping(_ template: JSON, kind: String, _ call: Call) -> [(
    key: String, value: JSON
  )] {
    func overlap(_ one: String, _ other: String) -> Bool {
      guard one.contains("*"), other.contains("*") else {
        return Glob(one).matches(other) || Glob(other).matches(one)
      }
      // The parts between the first and the last wildcard can always be combined.
      return zip(one.prefix { $0 != "*" }, other.prefix { $0 != "*" }).allSatisfy(==)
        && zip(one.reversed().prefix { $0 != "*" }, other.reversed().prefix { $0 != "*" })
          .allSatisfy(==)
    }
    return call.catalog.templates(kind, near: patterns(template)).filter { name, other in
      (name != call.arguments["name"] || kind != self.kind(call))
        && patterns(other).contains { own in patterns(template).contains { overlap($0, own) } }
    }.sorted { $0.key < $1.key }
  }

  private static func putTemplate(_ call: Call) throws(SearchError) -> Response {
    let (kind, name) = (kind(call), call.arguments["name"] ?? "")
    try call.acceptTimeouts()
    try acceptTypeless(call)
    try call.url.hint(.text, "cause")
    var body = try call.body()
    if kind == "template", let order = try call.url.int("order"), body["order"] == nil {
      body.set("order", .int(order))
    }
    try checkTemplate(body, call)
    if try call.url.flag("create") == true, call.catalog.entries[kind]?[name] != nil {
      let noun = kind == "template" ? "index_template" : kind.dropLast(9) + " template"
      throw .illegalArgument("\(noun) [\(name)] already exists")
    }
    let priority = body["priority"]?.int ?? 0
    let rivals = overlapping(body, kind: "index_template", call)
      .filter { $0.value["priority"]?.int ?? 0 == priority }.map(\.key)
    guard kind != "index_template" || rivals.isEmpty else {
      throw .illegalArgument(
        "index template [\(name)] has index patterns [\(patterns(body).joined(separator: ", "))] "
          + "matching patterns from existing templates [\(rivals.joined(separator: ","))] "
          + "that have "
          + "the same priority [\(priority)], multiple index templates may not match during index "
          + "creation, please use a different priority")
    }
    try call.change(.entry(kind: kind, name: name, body))
    return Response(status: 200, acknowledged)
  }

  private static func deleteTemplates(_ call: Call) throws(SearchError) -> Response {
    let (kind, name) = (kind(call), call.arguments["name"] ?? "")
    try call.acceptTimeouts()
    let globs = globs(name)
    let found = (call.catalog.entries[kind] ?? [:]).keys.sorted().filter { name in
      globs.contains { $0.matches(name) }
    }
    guard !found.isEmpty || name == "*" else {
      throw kind == "component_template"
        ? SearchError("resource_not_found_exception", name, status: 404)
        : SearchError(
          "index_template_missing_exception", "index_template [\(name)] missing", status: 404)
    }
    let users =
      kind == "index_template"
      ? call.catalog.dataStreams.filter { found.contains($0.template) }.map(\.name)
      : (call.catalog.entries["index_template"] ?? [:]).filter {
        $0.value["composed_of"]?.names.contains(where: found.contains) == true
      }.keys.sorted()
    guard users.isEmpty || kind == "template" else {
      throw .illegalArgument(
        "\(kind.dropLast(9)) templates [\(found.joined(separator: ", "))] cannot be removed "
          + "as they "
          + "are still in use by \(kind == "index_template" ? "data streams" : "index templates") "
          + "[\(users.joined(separator: ", "))]")
    }
    for name in found { try call.change(.entry(kind: kind, name: name, .null)) }
    return Response(status: 200, acknowledged)
  }

  /// A stored template with its settings, aliases and patterns in their canonical form.
  private static func normalized(_ template: JSON, kind: String, isFlat: Bool) -> JSON {
    var inner = kind == "template" ? template : template["template"] ?? .null
    if inner["settings"] != nil || kind == "template" {
      inner.set("settings", IndexSettings(inner["settings"] ?? .null).json(isFlat: isFlat))
    }
    if inner["aliases"] != nil || kind == "template" {
      let aliases = try? IndexMaker.MergedDefinition([
        .init(stored: ["aliases": inner["aliases"] ?? .null])
      ])
      inner.set("aliases", aliases?.aliasList ?? .object([]))
    }
    var json = template
    if kind == "template" {
      json = .object([.init("order", inner["order"] ?? 0)] + inner.without("order").members)
      json.set("mappings", inner["mappings"] ?? .object([]))
    } else if inner != .null {
      json.set("template", inner)
    }
    if kind == "index_template" { json.set("composed_of", json["composed_of"] ?? []) }
    if json["index_patterns"] != nil {
      json.set("index_patterns", .array(patterns(template).map { .string($0) }))
    }
    return json
  }

  private static func templates(_ call: Call) throws(SearchError) -> Response {
    let (kind, name) = (kind(call), call.arguments["name"])
    try call.acceptLocal()
    try acceptTypeless(call)
    let isFlat = try call.url.flag("flat_settings") ?? false
    let globs = globs(name)
    let found = (call.catalog.entries[kind] ?? [:]).sorted { $0.key < $1.key }
      .filter { entry in globs.contains { $0.matches(entry.key) } }
      .map { JSON.Member($0.key, normalized($0.value, kind: kind, isFlat: isFlat)) }
    let status = name != nil && found.isEmpty ? 404 : 200
    if kind == "template" { return Response(status: status, .object(found)) }
    if status == 404, let name, !name.contains("*") {
      throw SearchError(
        "resource_not_found_exception", "\(kind.dropLast(9)) template matching [\(name)] not found",
        status: 404)
    }
    let list = found.map { JSON.object([.init("name", .string($0.name)), .init(kind, $0.value)]) }
    return Response(status: status, .object([.init(kind + "s", .array(list))]))
  }

  // Template simulation.

  /// - Returns: the template in the body, if there is one.
  private static func proposed(_ call: Call) throws(SearchError) -> JSON? {
    try call.acceptTimeouts()
    try call.url.hint(.text, "cause")
    try call.url.hint(.flag, "create")
    let body = try call.body()
    guard !body.members.isEmpty else { return nil }
    try checkTemplate(body, call)
    return body
  }

  private static func simulated(_ template: JSON, named name: String?, _ call: Call)
    throws(SearchError) -> Response
  {
    let outline = try IndexMaker.MergedDefinition(IndexMaker(call).parts(of: template))
    let others =
      overlapping(template, kind: "template", call)
      + overlapping(template, kind: "index_template", call).filter { $0.key != name }
    var json: JSON = ["settings": outline.settings.nested]
    if !outline.mapping.description.members.isEmpty {
      json.set("mappings", outline.mapping.description)
    }
    json.set("aliases", outline.aliasList)
    let list = others.map { name, other -> JSON in
      ["name": .string(name), "index_patterns": .array(patterns(other).map { .string($0) })]
    }
    return Response(status: 200, ["template": json, "overlapping": .array(list)])
  }

  private static func simulateIndex(_ call: Call) throws(SearchError) -> Response {
    let name = call.arguments["index"] ?? ""
    let best = IndexMaker(call).composableTemplate(for: name)
    if let own = try proposed(call), IndexMaker.matches(own, name),
      own["priority"]?.int ?? 0 >= best?.template["priority"]?.int ?? 0
    {
      return try simulated(own, named: nil, call)
    }
    guard let best else { return Response(status: 200, .object([])) }
    return try simulated(best.template, named: best.name, call)
  }

  private static func simulateTemplate(_ call: Call) throws(SearchError) -> Response {
    let name = call.arguments["name"]
    let stored = name.flatMap { call.catalog.entries["index_template"]?[$0] }
    guard let template = try proposed(call) ?? stored else {
      guard let name else {
        throw .validation(
          "either index name or index template body must be specified for simulation")
      }
      throw .illegalArgument("unable to simulate template [\(name)] that does not exist")
    }
    return try simulated(template, named: name, call)
  }
}
