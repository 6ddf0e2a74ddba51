import EngineAPI

/// The options of an alias, in the form that an index stores.
enum AliasDescription {
  static func check(name: String) throws(SearchError) {
    func refuse(_ reason: String) -> SearchError {
      SearchError("invalid_alias_name_exception", "Invalid alias name [\(name)]: \(reason)")
    }
    guard !name.contains(where: { "*?\\/\"<>| ,#".contains($0) }) else {
      throw refuse("must not contain the following characters [ , \", *, \\, <, |, ,, >, /, ?]")
    }
    if name.hasPrefix("_") || name.hasPrefix("+") {
      try Options.reject(refuse("must not start with '_', '-', or '+'"))
    }
  }

  /// Reads an alias's options. `routing` sets both `index_routing` and `search_routing`.
  static func read(_ options: Options) throws(SearchError) -> JSON {
    var json = JSON.object([])
    if let filter = try options.object("filter"), !filter.members.isEmpty {
      json.set("filter", filter)
    }
    let routing = try options.text("routing")
    for name in ["index_routing", "search_routing"] {
      if let text = try options.text(name) ?? routing { json.set(name, .string(text)) }
    }
    for name in ["is_write_index", "is_hidden"] {
      if let flag = try options.flag(name) { json.set(name, .bool(flag)) }
    }
    return json
  }

  /// - Parameter free: the names of indices that the same request deletes.
  static func check(
    _ alias: JSON.Member, of index: SearchIndex, _ call: Call, free: Set<String> = []
  ) throws(SearchError) {
    let name = alias.name
    guard !name.isEmpty else { throw .illegalArgument("[alias] can't be empty string") }
    try check(name: name)
    let isIndex = call.catalog.indices[name] != nil || name == index.name
    if isIndex && !free.contains(name) || call.catalog.dataStream(name) != nil {
      throw SearchError(
        "invalid_alias_name_exception",
        "Invalid alias name [\(name)]: an index or data stream exists with the same name as the "
          + "alias")
    }
    if alias.value["index_routing"]?.text?.contains(",") == true {
      throw .illegalArgument(
        "alias [\(name)] has several index routing values associated with it")
    }
    guard let filter = alias.value["filter"] else { return }
    do throws(SearchError) { _ = try QueryCompiler(index, [], call.context).compile(filter) } catch
    {
      throw .illegalArgument("failed to parse filter for alias [\(name)]", cause: error)
    }
  }

  /// An alias has at most one write index, and is hidden on all of its indices or on none.
  /// - Parameter changes: all aliases that some indices will have, by index name.
  static func checkOwners(
    of name: String, after changes: [String: [String: JSON]], _ catalog: Catalog
  ) throws(SearchError) {
    func check(with indices: [SearchIndex]) throws(SearchError) {
      var aliases = changes.compactMapValues { $0[name] }
      for index in indices where changes[index.name] == nil {
        aliases[index.name] = index.aliases[name]
      }
      try checkOwners(of: name, aliases.sorted { $0.key < $1.key }.map { ($0.key, $0.value) })
    }
    // The unchanged indices agree with each other, so checking one suffices. An error lists all.
    let owners = catalog.owners(ofAlias: name)
    let sample = owners.prefix(changes.count + 1) + catalog.aliasTable.writers(of: name)
    do throws(SearchError) { try check(with: Array(sample)) } catch { try check(with: owners) }
  }

  private static func checkOwners(of name: String, _ owners: [(index: String, alias: JSON)])
    throws(SearchError)
  {
    let hidden = owners.filter { $0.alias["is_hidden"]?.bool == true }.map(\.index)
    let others = owners.filter { $0.alias["is_hidden"]?.bool != true }.map(\.index)
    guard hidden.isEmpty || others.isEmpty else {
      throw SearchError(
        "illegal_state_exception",
        "alias [\(name)] has is_hidden set to true on indices [\(hidden.joined(separator: ","))] "
          + "but does not have is_hidden set to true on indices "
          + "[\(others.joined(separator: ","))]; "
          + "alias must have the same is_hidden setting on all indices", status: 500)
    }
    let writers = owners.filter { $0.alias["is_write_index"]?.bool == true }.map(\.index)
    guard writers.count > 1 else { return }
    throw SearchError(
      "illegal_state_exception",
      "alias [\(name)] has more than one write index [\(writers.joined(separator: ","))]",
      status: 500)
  }
}
