import EngineAPI

/// Finds analyzers and their components by the names that settings and requests use.
///
///     "analysis": {"analyzer": {"my": {"tokenizer": "standard", "filter": ["lowercase"]}}}
///
/// Elasticsearch accepts unknown keys in these definitions, and so does Loupe. Every option that
/// Elasticsearch supports is either honored or rejected.
final class AnalysisRegistry {
  private let settings: JSON
  private let limits: [JSON.Member]
  /// The definitions that are checked strictly. The others were accepted earlier.
  private let newSettings: JSON
  private var analyzers: [String: Analyzer] = [:]
  /// The filters under construction, used to detect cyclic definitions.
  private var openFilters: Set<String> = []
  /// The number of filters inside the outermost one under construction. Nesting multiplies the
  /// count.
  private var innerFilterCount = 0

  /// Components of Elasticsearch and its plugins that Loupe does not have.
  private static let unsupported: Set<String> = [
    "hunspell", "hyphenation_decompounder", "min_hash", "phonetic", "kuromoji", "nori", "smartcn",
    "polish", "ukrainian",
  ]
  private static let pluginPrefixes = ["icu_", "kuromoji_", "nori_", "smartcn_", "polish_"]

  /// - Parameters:
  ///   - index: the settings under the `index` key.
  ///   - isStored: whether the settings were accepted earlier, possibly by another release.
  convenience init(_ index: JSON = .object([]), isStored: Bool = false) throws(SearchError) {
    try self.init(index, new: isStored ? .null : index)
  }

  /// Checks the definitions in a request, which can refer to those of an index or of templates.
  /// - Parameter all: the settings with those of the request merged in.
  static func check(_ new: IndexSettings, among all: IndexSettings) throws(SearchError) {
    _ = try AnalysisRegistry(all.nested["index"] ?? .null, new: new.nested["index"] ?? .null)
  }

  /// Checks the definitions in a template, which can refer to those of other templates.
  static func check(template new: IndexSettings, among all: IndexSettings) throws(SearchError) {
    do throws(SearchError) { try check(new, among: all) } catch {
      guard error.isMissingComponent else { throw error }
    }
  }

  private init(_ index: JSON, new: JSON) throws(SearchError) {
    (settings, newSettings) = (index["analysis"] ?? .null, new["analysis"] ?? .null)
    limits = [
      .init(GramSizes.limitKeys.grams, index["max_ngram_diff"] ?? .null),
      .init(GramSizes.limitKeys.shingles, index["max_shingle_diff"] ?? .null),
    ]
    func names(_ kind: String) -> [String] {
      (settings[kind]?.members.map(\.name) ?? []).filter { isNew(kind, $0) }
    }
    let plain = Analyzer("", [], Tokenizers.keyword)
    for name in names("tokenizer") { _ = try tokenizer(.string(name)) }
    for name in names("char_filter") { _ = try characterFilter(.string(name)) }
    for name in names("filter") { _ = try filter(.string(name), after: plain) }
    for name in names("normalizer") { _ = try normalizer(name) }
    for name in names("analyzer") where name.hasPrefix("_") {
      try Options.reject(.illegalArgument("analyzer name must not start with '_'. got \"\(name)\""))
    }
    for member in settings["analyzer"]?.members ?? [] { _ = try analyzer(member.name) }
  }

  private func isNew(_ kind: String, _ name: String) -> Bool { newSettings[kind]?[name] != nil }

  /// Runs code that reads a definition, leniently if that is a stored one.
  private func reading<Value>(
    _ kind: String, _ name: String, _ body: () throws(SearchError) -> Value
  )
    throws(SearchError) -> Value
  {
    settings[kind]?[name] == nil || isNew(kind, name) ? try body() : try Options.readingStored(body)
  }

  func analyzer(_ name: String) throws(SearchError) -> Analyzer {
    if let known = analyzers[name] { return known }
    let definition = settings["analyzer"]?[name]
    let analyzer = try reading("analyzer", name) { () throws(SearchError) in
      try Options.read(definition, of: .component(name)) { (options) throws(SearchError) in
        let type =
          try options.text("type")
          ?? (definition != nil ? "custom" : name == "default" ? "standard" : name)
        if type == "custom", definition != nil { return try custom(name, options) }
        guard let analyzer = try BuiltInAnalyzers.make(name, type: type, options) else {
          throw Self.unknown("analyzer", name, type, isDefined: definition != nil)
        }
        return analyzer
      }
    }
    analyzers[name] = analyzer
    return analyzer
  }

  /// The default analyzer, for fields whose mapping does not specify one.
  func defaultAnalyzer(forSearch: Bool) throws(SearchError) -> Analyzer {
    let own = settings["analyzer"]
    if forSearch, own?["default_search"] != nil { return try analyzer("default_search") }
    return try analyzer(own?["default"] == nil ? "standard" : "default")
  }

  /// A list of components, which can also be one string with commas.
  private static func list(_ name: String, _ options: Options) -> [JSON] {
    let json = options.json(name) ?? .null
    return json.stringValue == nil ? json.list : json.names.map(JSON.string)
  }

  private func custom(_ name: String, _ options: Options) throws(SearchError) -> Analyzer {
    try options.unsupported("offset_gap")
    guard let tokenizer = options.json("tokenizer") else {
      throw .illegalArgument(
        "analyzer [\(name)] must specify either an analyzer type, or a tokenizer")
    }
    return try analyzer(
      name, tokenizer, filters: Self.list("filter", options),
      characterFilters: Self.list("char_filter", options),
      positionGap: options.int("position_increment_gap", from: 0))
  }

  /// Builds an analyzer from components, each given by name or by an inline definition.
  /// - Parameter tokenizer: nil for a normalizer, which keeps a value whole.
  func analyzer(
    _ name: String, _ tokenizer: JSON?, filters: [JSON], characterFilters: [JSON],
    positionGap: Int? = nil
  ) throws(SearchError) -> Analyzer {
    if tokenizer == nil {
      for json in filters where !TokenFilters.isNormalizing(part(json, "filter").type) {
        try Options.reject(
          .illegalArgument(
            "Custom normalizer may not use filter [\(json["type"]?.text ?? json.javaText)]"))
      }
    }
    let characters = try characterFilters.map(characterFilter)
    let start = Analyzer(name, characters, try self.tokenizer(tokenizer ?? "keyword"))
    return Analyzer(
      name, characters, start.tokenizer, try chain(filters, after: start), isCustom: true,
      positionGap: min(positionGap ?? Analyzer.valueGap, 1 << 20))
  }

  func normalizer(_ name: String) throws(SearchError) -> Analyzer {
    guard
      let definition = settings["normalizer"]?[name]
        ?? (name == "lowercase" ? ["filter": .string(name)] : nil)
    else { throw SearchError("mapper_parsing_exception", "normalizer [\(name)] not found") }
    return try reading("normalizer", name) { () throws(SearchError) in
      try Options.read(definition, of: .component(name)) { (options) throws(SearchError) in
        let type = try options.choice("type", ["custom", "lowercase"])
        if options.has("tokenizer") {
          try Options.reject(
            .illegalArgument("Custom normalizer [\(name)] cannot configure a tokenizer"))
        }
        return try analyzer(
          name, nil, filters: type == "lowercase" ? ["lowercase"] : Self.list("filter", options),
          characterFilters: Self.list("char_filter", options))
      }
    }
  }

  // Components.

  private static func unknown(_ kind: String, _ name: String, _ type: String, isDefined: Bool)
    -> SearchError
  {
    if unsupported.contains(type) || pluginPrefixes.contains(where: type.hasPrefix) {
      return .unsupported("the \(kind) [\(type)]")
    }
    guard isDefined else {
      return SearchError(
        "illegal_argument_exception",
        "failed to find global \(kind) \(kind == "analyzer" ? "" : "under ")[\(name)]",
        isMissingComponent: true)
    }
    return .illegalArgument(
      type.isEmpty
        ? "\(kind) [\(name)] must have a type associated with it"
        : "Unknown \(kind) type [\(type)] for [\(name)]")
  }

  /// The name and type of a component, and its definition unless it is built in.
  private func part(_ json: JSON, _ kind: String) -> (name: String, type: String, definition: JSON?)
  {
    guard let name = json.stringValue else {
      let type = json["type"]?.text ?? ""
      return ("__anonymous__" + type, type, json)
    }
    guard let definition = settings[kind]?[name] else { return (name, name, nil) }
    return (name, definition["type"]?.text ?? (isNew(kind, name) ? "" : name), definition)
  }

  /// - Parameter fallback: replaces a stored component that an earlier release accepted and that
  ///   can no longer be made, so that its index still opens.
  private func component<Value>(
    _ json: JSON, _ kind: String, fallback: @autoclosure () -> Value,
    _ make: (_ type: String, Options, _ isBuiltIn: Bool) throws(SearchError) -> Value?
  ) throws(SearchError) -> (name: String, value: Value) {
    let (name, type, definition) = part(json, kind)
    func read() throws(SearchError) -> Value {
      do throws(SearchError) {
        let value = try Options.read(
          .object(limits + (definition?.members ?? [])), of: .component(name)
        ) {
          (options) throws(SearchError) in try make(type, options, definition == nil)
        }
        guard let value else { throw Self.unknown(kind, name, type, isDefined: definition != nil) }
        return value
      } catch {
        // No release accepted an unknown name, except those of stemmers and normalizations.
        let wasKnown = name.hasSuffix("_stem") || name.hasSuffix("_normalization")
        if error.isMissingComponent, !wasKnown { throw error }
        try Options.reject(error)
        return fallback()
      }
    }
    return (
      name, try reading(kind, name, read)
    )
  }

  func tokenizer(_ json: JSON) throws(SearchError) -> Tokenizer {
    let (name, made) = try component(json, "tokenizer", fallback: Tokenizers.standard()) {
      (type, options, _) throws(SearchError) in try Tokenizers.make(type, options)
    }
    var tokenizer = made
    tokenizer.name = name
    return tokenizer
  }

  private func characterFilter(_ json: JSON) throws(SearchError) -> CharacterFilter {
    let identity: CharacterFilters.Change = { text, _ in text }
    let (name, change) = try component(json, "char_filter", fallback: identity) {
      (type, options, _) throws(SearchError) in try CharacterFilters.make(type, options)
    }
    return CharacterFilter(name: name, apply: change)
  }

  /// Builds the token filters that follow the stages of `start`.
  private func chain(_ list: [JSON], after start: Analyzer) throws(SearchError) -> [TokenFilter] {
    var (filters, before) = ([TokenFilter](), start)
    for json in list {
      let filter = try filter(json, after: before)
      filters.append(filter)
      before = before.appending(filter)
    }
    return filters
  }

  private func filter(_ json: JSON, after before: Analyzer) throws(SearchError) -> TokenFilter {
    let name = part(json, "filter").name
    var filter = try component(json, "filter", fallback: TokenFilter { _, _ in }) {
      (type, options, isBuiltIn) throws(SearchError) -> TokenFilter? in
      switch type {
      case "synonym", "synonym_graph":
        for filter in before.filters where filter.synonymRole == .refused {
          try Options.reject(
            .illegalArgument("Token filter [\(filter.name)] cannot be used to parse synonyms"))
        }
        let applied = before.filters.filter { $0.synonymRole == .applied }
        let analyzer = Analyzer("", before.characterFilters, before.tokenizer, applied)
        return try SynonymFilter(options, isGraph: type != "synonym", after: analyzer).filter
      case "multiplexer":
        let branches = try (options.texts("filters") ?? []).map { (names) throws(SearchError) in
          try inner(JSON.string(names).names, of: name, after: before)
        }
        return .multiplexer(branches, keepsOriginal: try options.flag("preserve_original") ?? true)
      case "condition":
        guard let names = try options.names("filter"), !names.isEmpty else {
          throw .illegalArgument("Empty list of filters provided to tokenfilter [\(name)]")
        }
        return .conditional(try inner(names, of: name, after: before), try TokenPredicate(options))
      case "predicate_token_filter": return .keeping(try TokenPredicate(options).accepts)
      case "delimited_payload_filter":
        throw .illegalArgument(
          "[delimited_payload_filter] is not supported for new indices, use [delimited_payload] "
            + "instead")
      default: return try TokenFilters.make(type, options, isBuiltIn: isBuiltIn)
      }
    }.value
    filter.name = name
    return filter
  }

  /// Builds the filters nested inside another filter.
  private func inner(_ names: [String], of owner: String, after before: Analyzer)
    throws(SearchError) -> [TokenFilter]
  {
    guard openFilters.insert(owner).inserted else {
      throw .illegalArgument("[\(owner)] filter refers to itself")
    }
    defer { openFilters.remove(owner) }
    innerFilterCount = (openFilters.count == 1 ? 0 : innerFilterCount) + names.count
    guard innerFilterCount <= 10_000, openFilters.count <= 32 else {
      throw .illegalArgument("[\(owner)] filter is made of too many other filters")
    }
    return try chain(names.map(JSON.string), after: before)
  }
}
