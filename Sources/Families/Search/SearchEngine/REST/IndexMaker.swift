import EngineAPI
import RegularExpressions

/// Makes indices, with what templates say of their names.
struct IndexMaker {
  let call: Call

  init(_ call: Call) { self.call = call }

  static func check(name: String) throws(SearchFault) {
    func refuse(_ reason: String) -> SearchFault {
      SearchFault(
        "invalid_index_name_exception", "Invalid index name [\(name)], \(reason)", index: name)
    }
    guard name == name.lowercased() else { throw refuse("must be lowercase") }
    guard !name.contains(where: { "\\/*?\"<>| ,#".contains($0) }) else {
      throw refuse("must not contain the following characters [ , \", *, \\, <, |, ,, >, /, ?]")
    }
    guard let first = name.first, !"_-+".contains(first) else {
      throw refuse("must not start with '_', '-', or '+'")
    }
    guard name != ".", name != ".." else { throw refuse("must not be '.' or '..'") }
    guard name.utf8.count <= 255 else {
      throw refuse("index name is too long, (\(name.utf8.count) > 255)")
    }
  }

  /// - Throws: if something else has the name already.
  private func checkFree(_ name: String) throws(SearchFault) {
    if call.catalog.indices[name] != nil {
      throw SearchFault(
        "resource_already_exists_exception", "index [\(name)/\(name)] already exists", index: name)
    }
    let isAlias = call.catalog.indices.values.contains { $0.aliases[name] != nil }
    guard isAlias || call.catalog.dataStream(name) != nil else { return }
    throw SearchFault(
      "invalid_index_name_exception",
      "Invalid index name [\(name)], already exists as \(isAlias ? "alias" : "data stream")",
      index: name)
  }

  /// What an index is to be like.
  struct Outline {
    var settings = IndexSettings()
    var mapping: Mapping
    var aliases: [String: JSON] = [:]

    /// - Parameter parts: of templates and of the request; later ones count more.
    init(_ parts: [JSON]) throws(SearchFault) {
      for part in parts { settings.merge(IndexSettings(part["settings"] ?? .object([]))) }
      do throws(SearchFault) {
        mapping = try Mapping(settings: MappingSettings(settings))
        for own in parts.compactMap({ $0["mappings"] }) {
          try mapping.merge(own, isNew: true)
        }
      } catch {
        guard error.type != "illegal_argument_exception" else { throw error }
        throw SearchFault(
          "mapper_parsing_exception", "Failed to parse mapping [_doc]: \(error.reason)",
          cause: error)
      }
      for part in parts {
        for alias in part["aliases"]?.members ?? [] {
          aliases[alias.name] = try AliasDescription.normalized(alias.value, name: alias.name)
        }
      }
    }

    var aliasList: JSON {
      .object(aliases.sorted { $0.key < $1.key }.map { .init($0.key, $0.value) })
    }
  }

  /// - Parameters:
  ///   - body: `settings`, `mappings` and `aliases`, each of which may be missing.
  ///   - stream: the data stream that it is made for; templates are for that name.
  ///   - standard: what templates may describe in another way.
  func make(
    _ name: String, _ body: JSON, like stream: String? = nil, beneath standard: JSON = .object([])
  ) throws(SearchFault) {
    if stream == nil { try Self.check(name: name) }
    try checkFree(name)
    for member in body.members where !["settings", "mappings", "aliases"].contains(member.name) {
      throw SearchFault("parse_exception", "unknown key [\(member.name)] for create index")
    }
    let usual: JSON = ["settings": ["number_of_shards": 1, "number_of_replicas": 1]]
    let outline = try Outline(
      [usual, ["mappings": standard]] + templates(for: stream ?? name) + [body])
    var settings = outline.settings
    try IndexSettings.check(settings)
    let uuid = makeUUID()
    settings["index.uuid"] = .string(uuid)
    settings["index.creation_date"] = .string("\(call.now)")
    settings["index.provided_name"] = .string(name)
    settings["index.version.created"] = "7100099"
    _ = try AnalysisRegistry(settings.nested["index"] ?? .object([]))
    for filter in outline.aliasList.members.compactMap({ $0.value["filter"] }) {
      let empty = try SearchIndex(
        name: name, uuid: uuid, creationMilliseconds: 0, settings: settings,
        mapping: outline.mapping, aliases: [:])
      _ = try QueryCompiler(empty, [], call.context).compile(filter)
    }
    try call.change(
      .index(
        name,
        [
          "uuid": .string(uuid), "created": .int(call.now), "settings": settings.flat,
          "mappings": outline.mapping.description, "aliases": outline.aliasList, "closed": false,
        ]))
  }

  /// One that no index has had, though all of them may be drawn from the same seed.
  private func makeUUID() -> String {
    while true {
      var bytes: [UInt8] = []
      for _ in 0..<16 { bytes.append(UInt8(call.engine.random.below(256))) }
      let uuid = String(
        Base64.text(of: bytes).prefix(22).map { $0 == "+" ? "-" : $0 == "/" ? "_" : $0 })
      if !call.catalog.takenUUIDs.contains(uuid) { return uuid }
    }
  }

  static func fits(_ template: JSON, _ name: String) -> Bool {
    (template["index_patterns"]?.names ?? []).contains { Glob($0).matches(name) }
  }

  /// The most important of the templates that are made of parts.
  func composableTemplate(for name: String) -> (name: String, template: JSON)? {
    (call.catalog.entries["index_template"] ?? [:]).filter { Self.fits($0.value, name) }
      .max { ($0.value["priority"]?.int ?? 0, $0.key) < ($1.value["priority"]?.int ?? 0, $1.key) }
      .map { ($0.key, $0.value) }
  }

  /// A template with the parts that it is composed of, the most important one last.
  func parts(of template: JSON) -> [JSON] {
    let components = (template["composed_of"]?.list.compactMap(\.text) ?? []).compactMap {
      call.catalog.entries["component_template"]?[$0]?["template"]
    }
    return components + [template["template"]].compactMap { $0 }
  }

  /// What templates add, the most important one last.
  func templates(for name: String) -> [JSON] {
    if let template = composableTemplate(for: name)?.template { return parts(of: template) }
    return (call.catalog.entries["template"] ?? [:]).filter { Self.fits($0.value, name) }
      .sorted { ($0.value["order"]?.int ?? 0, $0.key) < ($1.value["order"]?.int ?? 0, $1.key) }
      .map(\.value)
  }
}

/// What another name of an index says besides.
enum AliasDescription {
  /// `routing` stands for both kinds of it.
  static func normalized(_ json: JSON, name: String) throws(SearchFault) -> JSON {
    guard !name.contains(where: { "*?\\/\"<>| ,#".contains($0) }), !name.isEmpty else {
      throw SearchFault(
        "invalid_alias_name_exception",
        "Invalid alias name [\(name)]: must not contain the following characters [ , \", *, \\, <, "
          + "|, ,, >, /, ?]")
    }
    var members: [JSON.Member] = []
    if let filter = json["filter"], filter != .null { members.append(.init("filter", filter)) }
    let routing = json["routing"]
    if let own = json["index_routing"] ?? routing, let text = own.text {
      members.append(.init("index_routing", .string(text)))
    }
    if let own = json["search_routing"] ?? routing, let text = own.text {
      members.append(.init("search_routing", .string(text)))
    }
    for name in ["is_write_index", "is_hidden"] {
      if let flag = json[name]?.bool { members.append(.init(name, .bool(flag))) }
    }
    return .object(members)
  }
}
