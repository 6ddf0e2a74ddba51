import EngineAPI
import RegularExpressions

/// Resolves index names, aliases and wildcards.
extension Call {
  /// The options for resolving index names: `ignore_unavailable=true`,
  /// `expand_wildcards=open,hidden`.
  struct Expansion {
    var ignoresMissing = false
    var allowsNone = true
    var includesOpen = true
    var includesClosed = false
    var includesHidden = false

    /// Whether aliases and data streams resolve to their indices.
    var includesAliases = true

    /// - Parameter closed: whether wildcards match closed indices by default.
    init(closed: Bool = false, hidden: Bool = false) {
      (includesClosed, includesHidden) = (closed, hidden)
    }

    /// - Parameter defaults: the values for options that are absent.
    init(_ options: Options, or defaults: Expansion = Expansion()) throws(SearchError) {
      self = defaults
      ignoresMissing = try options.flag("ignore_unavailable") ?? ignoresMissing
      allowsNone = try options.flag("allow_no_indices") ?? allowsNone
      try options.hint(.flag, "ignore_throttled")
      try readWildcards(options)
    }

    mutating func readWildcards(_ options: Options) throws(SearchError) {
      guard let words = try options.names("expand_wildcards") else { return }
      for word in words where !["open", "closed", "hidden", "none", "all"].contains(word) {
        throw .illegalArgument("No valid expand wildcard value [\(word)]")
      }
      let all = words.contains("all")
      includesOpen = all || words.contains("open")
      includesClosed = all || words.contains("closed")
      includesHidden = all || words.contains("hidden")
    }
  }

  /// The indices that the path names, under the URL's wildcard options.
  func namedIndices(or defaults: Expansion = Expansion()) throws(SearchError) -> [SearchIndex] {
    try indices(arguments["index"], try Expansion(url, or: defaults)).map(\.index)
  }

  /// - Parameter text: comma-separated names and patterns; nil for all indices.
  func indices(_ text: String?, _ expansion: Expansion) throws(SearchError) -> [ResolvedIndex] {
    let parts =
      try JSON.string(text ?? "_all").names.map { (name) throws(SearchError) in
        try DateMathName.resolved(name, now: now)
      }
    var names: [String] = []
    var listed: Set<String> = []
    var filters: [String: [JSON?]] = [:]
    var routings: [String: [String?]] = [:]
    var hadPattern = false
    for part in parts.isEmpty ? ["_all"] : parts {
      if part.hasPrefix("-"), hadPattern {
        let glob = Glob(String(part.dropFirst()))
        names.removeAll(where: glob.matches)
        listed = Set(names)
        continue
      }
      let isAll = part == "_all" || part == "*"
      if isAll || part.contains("*") {
        hadPattern = true
        let found = matching(isAll ? "*" : part, expansion)
        guard !found.isEmpty || expansion.allowsNone else { throw .noIndex(part) }
        for name in found where listed.insert(name).inserted { names.append(name) }
        for name in found {
          let aliases = self.aliases(of: name, matching: isAll ? "*" : part)
          filters[name, default: []] += aliases.map { $0?["filter"] }
          routings[name, default: []] += aliases.map { $0?["search_routing"]?.text }
        }
        continue
      }
      let targets = try named(part, expansion)
      for (name, alias) in targets {
        if listed.insert(name).inserted { names.append(name) }
        filters[name, default: []].append(alias?["filter"])
        routings[name, default: []].append(alias?["search_routing"]?.text)
      }
    }
    if names.isEmpty, !expansion.allowsNone { throw .noIndex(text ?? "_all") }
    return names.compactMap { name in
      guard let index = catalog.indices[name] else { return nil }
      let own = filters[name] ?? []
      // An index that is named directly is searched without the filters of its aliases.
      let seen = own.contains { $0 == nil } ? [] : own.compactMap { $0 }
      let keys = routings[name] ?? []
      return ResolvedIndex(
        index: index, filter: seen.isEmpty ? nil : ["bool": ["should": .array(seen)]],
        routings: keys.contains(nil) ? [] : keys.flatMap { JSON.string($0 ?? "").names })
    }
  }

  /// The aliases through which a pattern matches an index; nil if it matches the index itself.
  private func aliases(of name: String, matching pattern: String) -> [JSON?] {
    let glob = Glob(pattern)
    guard !glob.matches(name), let index = catalog.indices[name] else { return [nil] }
    let aliases = index.aliases.filter { glob.matches($0.key) }.sorted { $0.key < $1.key }
    return aliases.isEmpty ? [nil] : aliases.map(\.value)
  }

  private func matching(_ pattern: String, _ expansion: Expansion) -> [String] {
    let glob = Glob(pattern)
    // A data stream's backing indices are hidden, but match through the stream's name.
    let streamed = Set(
      catalog.dataStreams.filter { glob.matches($0.name) }.flatMap(\.indices))
    return catalog.indices.values.filter { index in
      if streamed.contains(index.name) { return expansion.includesAliases }
      let isNamed =
        glob.matches(index.name)
        || expansion.includesAliases && pattern != "*"
          && index.aliases.keys.contains(where: glob.matches)
      let isShown =
        !index.isHidden || expansion.includesHidden
        || pattern.hasPrefix(".") && index.name.hasPrefix(".")
        || index.aliases.contains {
          pattern != "*" && glob.matches($0.key) && $0.value["is_hidden"]?.bool != true
        }
      return isNamed && isShown
        && (index.isClosed ? expansion.includesClosed : expansion.includesOpen)
    }.map(\.name).sorted()
  }

  private func named(_ name: String, _ expansion: Expansion) throws(SearchError) -> [(
    String, JSON?
  )] {
    if catalog.indices[name] != nil { return [(name, nil)] }
    let owners = catalog.owners(ofAlias: name)
    if !expansion.includesAliases, !owners.isEmpty || catalog.dataStream(name) != nil {
      if expansion.ignoresMissing { return [] }
      throw .illegalArgument(
        "The provided expression [\(name)] matches \(owners.isEmpty ? "a data stream" : "an alias")"
          + ", specify the corresponding concrete indices instead.")
    }
    if !owners.isEmpty { return owners.map { ($0.name, $0.aliases[name]) } }
    if let stream = catalog.dataStream(name) { return stream.indices.map { ($0, nil) } }
    if name.hasPrefix("_") {
      throw SearchError(
        "invalid_index_name_exception",
        "Invalid index name [\(name)], must not start with '_'.", index: name)
    }
    guard expansion.ignoresMissing else { throw .noIndex(name) }
    return []
  }

  /// Resolves the open indices that a search reads.
  /// - Parameter overrides: the options of one search in a multi-search; nil to use the URL's.
  func searchedIndices(_ text: String?, _ overrides: Expansion? = nil) throws(SearchError)
    -> [ResolvedIndex]
  {
    let expansion = try overrides.orMake(Expansion(url))
    let found = try indices(text, expansion)
    for resolved in found where resolved.index.isClosed {
      if expansion.ignoresMissing { continue }
      throw .closed(resolved.index.name)
    }
    for resolved in found { try resolved.index.checkBlocks(for: .read) }
    return found.filter { !$0.index.isClosed }
  }

  /// Resolves a name to exactly one open index, for a single-document operation.
  func singleIndex(_ name: String) throws(SearchError) -> SearchIndex {
    let found = try indices(name, Expansion(closed: true))
    guard let first = found.first else { throw .noIndex(name) }
    guard found.count == 1 else {
      let names = found.map(\.index.name).joined(separator: ", ")
      throw .illegalArgument(
        "alias [\(name)] has more than one index associated with it [\(names)], can't execute a "
          + "single index op")
    }
    guard !first.index.isClosed else { throw .closed(first.index.name) }
    return first.index
  }
}

/// An index that a request targets, with the filter and routing of its aliases.
struct ResolvedIndex {
  var index: SearchIndex
  var filter: JSON?
  /// The `search_routing` values of the aliases; empty for all shards.
  var routings: [String] = []

  /// Compiles the filter; nil if there is none.
  /// - Parameter view: the index, which may have runtime fields.
  func filterPlan(on view: SearchIndex, _ readers: [SegmentReader], _ context: SearchContext)
    throws(SearchError) -> Plan?
  {
    guard let filter else { return nil }
    return try QueryCompiler(view, readers, context).compile(stored: filter)
  }
}
