import EngineAPI
import RegularExpressions

/// Creates indices, applying the templates that match their names.
struct IndexMaker {
  let call: Call

  init(_ call: Call) { self.call = call }

  static func check(name: String) throws(SearchError) {
    func refuse(_ reason: String) -> SearchError {
      SearchError(
        "invalid_index_name_exception", "Invalid index name [\(name)], \(reason)", index: name)
    }
    guard name == name.lowercased() else { throw refuse("must be lowercase") }
    guard !name.contains(where: { "\\/*?\"<>| ,#".contains($0) }) else {
      throw refuse("must not contain the following characters [ , \", *, \\, <, |, ,, >, /, ?]")
    }
    guard !name.contains(":") else { throw refuse("must not contain ':'") }
    guard let first = name.first, !"_-+".contains(first) else {
      throw refuse("must not start with '_', '-', or '+'")
    }
    guard name != ".", name != ".." else { throw refuse("must not be '.' or '..'") }
    guard name.utf8.count <= 255 else {
      throw refuse("index name is too long, (\(name.utf8.count) > 255)")
    }
  }

  /// - Throws: if an index, alias or data stream already has the name.
  private func checkNameAvailable(_ name: String) throws(SearchError) {
    if call.catalog.indices[name] != nil {
      throw SearchError(
        "resource_already_exists_exception", "index [\(name)/\(name)] already exists", index: name)
    }
    let isAlias = call.catalog.isAlias(name)
    guard isAlias || call.catalog.dataStream(name) != nil else { return }
    throw SearchError(
      "invalid_index_name_exception",
      "Invalid index name [\(name)], already exists as \(isAlias ? "alias" : "data stream")",
      index: name)
  }

  /// The settings, mappings and aliases of a request or a template.
  struct Definition {
    var settings = IndexSettings()
    var mappings: JSON?
    var aliases: [JSON.Member] = []
    /// Whether the definition was accepted earlier, perhaps with options that are now rejected.
    var isStored = false
    /// The request's `wait_for_active_shards`.
    var activeShards: String?

    init(settings: IndexSettings = IndexSettings(), mappings: JSON? = nil, isStored: Bool = false) {
      (self.settings, self.mappings, self.isStored) = (settings, mappings, isStored)
    }

    init(stored json: JSON) {
      self.init(
        settings: IndexSettings(json["settings"] ?? .null), mappings: json["mappings"],
        isStored: true)
      aliases = json["aliases"]?.members ?? []
    }

    init(_ options: Options, takesMappings: Bool = true) throws(SearchError) {
      settings = IndexSettings(try options.object("settings") ?? .null)
      if takesMappings { mappings = try options.object("mappings") }
      aliases = try options.object("aliases")?.members ?? []
      try Setting.checkIndex(settings)
    }

    fileprivate func read<Value>(_ body: () throws(SearchError) -> Value) throws(SearchError)
      -> Value
    {
      isStored ? try Options.readingStored(body) : try body()
    }
  }

  /// The merged settings, mapping and aliases of a new index.
  struct MergedDefinition {
    var settings = IndexSettings()
    var mapping: Mapping
    var aliases: [String: JSON] = [:]

    /// - Parameter parts: the definitions from templates and from the request. Later ones take
    ///   precedence.
    init(_ parts: [Definition]) throws(SearchError) {
      for part in parts { settings.merge(part.settings) }
      mapping = try Mapping(settings: MappingSettings(settings))
      for part in parts {
        do throws(SearchError) {
          try part.read { () throws(SearchError) in
            if let own = part.mappings { try mapping.merge(own, isNew: true) }
          }
        } catch {
          let isLimit = error.reason.hasPrefix("Limit of") || error.reason.contains("[_doc]")
          guard !isLimit, error.status == 400 else { throw error }
          throw MappingReader.mappingError(
            "Failed to parse mapping [_doc]: \(error.reason)", cause: error)
        }
        for alias in part.aliases {
          aliases[alias.name] = try part.read { () throws(SearchError) in
            try AliasDescription.check(name: alias.name.components(separatedBy: "{index}").joined())
            return try Options.read(alias.value, of: .object("aliases"), AliasDescription.read)
          }
        }
      }
    }

    var aliasList: JSON {
      .object(aliases.sorted { $0.key < $1.key }.map { .init($0.key, $0.value) })
    }
  }

  /// Validates a new index without changing anything.
  /// - Parameters:
  ///   - given: a name, which may have date math.
  ///   - stream: the data stream that the index backs. Templates are matched against its name.
  ///   - defaults: a base definition that templates may override; nil to apply no templates.
  func prepare(
    _ given: String, _ own: Definition, like stream: String? = nil,
    beneath defaults: Definition? = Definition()
  ) throws(SearchError) -> (name: String, description: JSON) {
    let name = try DateMathName.resolved(given, now: call.now)
    if stream == nil { try Self.check(name: name) }
    try checkNameAvailable(name)
    let usual = Definition(stored: ["settings": ["number_of_shards": 1, "number_of_replicas": 1]])
    let inherited = defaults.map { [$0] + templates(for: stream ?? name) } ?? []
    var outline = try MergedDefinition([usual] + inherited + [own])
    for (alias, description) in outline.aliases where alias.contains("{") {
      outline.aliases[alias] = nil
      outline.aliases[alias.components(separatedBy: "{index}").joined(separator: name)] =
        description
    }
    var settings = outline.settings
    try Options.readingStored { () throws(SearchError) in try Setting.checkIndex(settings) }
    try settings.expandReplicas()
    try settings.check(activeShards: own.activeShards)
    let uuid = makeUUID()
    settings["index.uuid"] = .string(uuid)
    settings["index.creation_date"] = .string("\(call.now)")
    settings["index.provided_name"] = .string(given)
    settings["index.version.created"] = "7100099"
    try AnalysisRegistry.check(own.isStored ? IndexSettings() : own.settings, among: settings)
    let empty = try Options.readingStored { () throws(SearchError) in
      try SearchIndex(
        name: name, uuid: uuid, creationMilliseconds: call.now, settings: settings,
        mapping: outline.mapping, aliases: outline.aliases)
    }
    try Self.checkLayout(of: empty)
    try call.check(addedShardCount: settings.shardCopyCount)
    for alias in outline.aliasList.members {
      let isOwn = own.aliases.contains { $0.name == alias.name }
      try Definition(isStored: !isOwn).read { () throws(SearchError) in
        try AliasDescription.check(alias, of: empty, call)
      }
      try AliasDescription.checkOwners(of: alias.name, after: [name: outline.aliases], call.catalog)
    }
    return (name, empty.description)
  }

  /// Validates the settings that refer to shards.
  private static func checkLayout(of index: SearchIndex) throws(SearchError) {
    let routingCount = index.settings.int("index.number_of_routing_shards", index.shardCount)
    guard routingCount >= index.shardCount, routingCount % index.shardCount == 0 else {
      throw .illegalArgument(
        "the number of source shards [\(index.shardCount)] must be a factor of [\(routingCount)]")
    }
  }

  /// - Returns: the index name, with date math resolved.
  @discardableResult
  func make(
    _ given: String, _ own: Definition = Definition(), like stream: String? = nil,
    beneath standard: Definition? = Definition()
  ) throws(SearchError) -> String {
    let (name, description) = try prepare(given, own, like: stream, beneath: standard)
    try call.change(.index(name, description))
    return name
  }

  /// Generates a UUID that no index has used. The check is needed because a seed can repeat earlier
  /// ones.
  private func makeUUID() -> String {
    while true {
      var bytes: [UInt8] = []
      for _ in 0..<16 { bytes.append(UInt8(call.engine.random.below(256))) }
      let uuid = String(
        Base64.text(of: bytes).prefix(22).map { $0 == "+" ? "-" : $0 == "/" ? "_" : $0 })
      if !call.catalog.usedUUIDs.contains(uuid) { return uuid }
    }
  }

  static func matches(_ template: JSON, _ name: String) -> Bool {
    (template["index_patterns"]?.names ?? []).contains { Glob($0).matches(name) }
  }

  /// The matching composable index template with the highest priority.
  func composableTemplate(for name: String) -> (name: String, template: JSON)? {
    call.catalog.templates("index_template", near: [name]).filter { Self.matches($0.value, name) }
      .max { ($0.value["priority"]?.int ?? 0, $0.key) < ($1.value["priority"]?.int ?? 0, $1.key) }
      .map { ($0.key, $0.value) }
  }

  /// The definitions of a template's components and then its own, in increasing precedence.
  func parts(of template: JSON) -> [Definition] {
    let components = (template["composed_of"]?.list.compactMap(\.text) ?? []).compactMap {
      call.catalog.entries["component_template"]?[$0]?["template"]
    }
    return (components + [template["template"]].compactMap { $0 }).map { Definition(stored: $0) }
  }

  /// The definitions from the templates that apply to an index name, in increasing precedence.
  func templates(for name: String) -> [Definition] {
    if let template = composableTemplate(for: name)?.template { return parts(of: template) }
    return call.catalog.templates("template", near: [name]).filter { Self.matches($0.value, name) }
      .sorted { ($0.value["order"]?.int ?? 0, $0.key) < ($1.value["order"]?.int ?? 0, $1.key) }
      .map { Definition(stored: $0.value) }
  }
}
