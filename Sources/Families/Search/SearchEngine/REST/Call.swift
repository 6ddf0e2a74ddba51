import EngineAPI
import RegularExpressions

/// A request on its way through the family: what it asks for, and what it changes.
final class Call {
  let engine: SearchEngine
  let request: RESTRequest
  /// What the names in the route's path stand for.
  let arguments: [String: String]
  /// The URL parameters. Each endpoint reads those that it honors.
  let url: Options
  let context: SearchContext
  private(set) var changes: [SearchChange] = []

  init(_ engine: SearchEngine, _ request: RESTRequest, _ arguments: [String: String]) {
    self.engine = engine
    self.request = request
    self.arguments = arguments
    url = Options(url: request.parameters, path: request.path)
    context = SearchContext(
      engine.catalog, time: engine.environment.time, budget: engine.environment.budget)
  }

  var catalog: Catalog { engine.catalog }
  /// Set while a node of a cluster coordinates the request.
  var distributed: DistributedRequest? { catalog.access?.request }
  var nodeID: String { catalog.access.map { ClusterNames.id(of: $0.node) } ?? ClusterNames.nodeID }
  var parameters: RequestParameters { request.parameters }
  var now: Int64 { engine.now }
  /// Of a stopwatch, for what is shown and decides nothing.
  var nanoseconds: UInt64 { engine.environment.time.monotonicNanoseconds }

  /// What answers call `took`.
  func milliseconds(since start: UInt64) -> JSON { .int((nanoseconds &- start) / 1_000_000) }

  func body() throws(SearchFault) -> JSON { try request.json() ?? .object([]) }

  /// Does something to all that is kept, and notes it for the log.
  func change(_ change: SearchChange) throws(SearchFault) {
    try catalog.apply(change, now: now, context.budget)
    changes.append(change)
  }

  /// Whether a member of the answer is given, as far as `filter_path` says.
  func isShown(_ name: String) -> Bool {
    parameters["filter_path"].map { ResponseFilter($0).mayShow(name) } ?? true
  }

  /// Notes what has been done already.
  func note(_ change: SearchChange) { changes.append(change) }

  // Which indices are meant.

  /// How names are taken: `ignore_unavailable=true`, `expand_wildcards=open,hidden`.
  struct Expansion {
    var ignoresMissing = false
    var allowsNone = true
    var includesOpen = true
    var includesClosed = false
    var includesHidden = false

    init(_ parameters: RequestParameters, closed: Bool = false) {
      ignoresMissing = parameters.flag("ignore_unavailable")
      allowsNone = parameters.flag("allow_no_indices", true)
      includesClosed = closed
      guard let words = parameters["expand_wildcards"]?.split(separator: ",") else { return }
      let all = words.contains("all")
      includesOpen = all || words.contains("open")
      includesClosed = all || words.contains("closed")
      includesHidden = all || words.contains("hidden")
    }
  }

  /// - Parameter text: names and patterns with commas between them; nil for all.
  func indices(_ text: String?, _ expansion: Expansion) throws(SearchFault) -> [ResolvedIndex] {
    let parts =
      (text ?? "_all").split(separator: ",").map { $0.trimmed }.filter { !$0.isEmpty }
    var names: [String] = []
    var filters: [String: [JSON?]] = [:]
    var hadPattern = false
    for part in parts.isEmpty ? ["_all"] : parts {
      if part.hasPrefix("-"), hadPattern {
        let glob = Glob(String(part.dropFirst()))
        names.removeAll(where: glob.matches)
        continue
      }
      let isAll = part == "_all" || part == "*"
      if isAll || part.contains("*") {
        hadPattern = true
        let found = matching(isAll ? "*" : part, expansion)
        guard !found.isEmpty || expansion.allowsNone else { throw .noIndex(part) }
        for name in found where !names.contains(name) { names.append(name) }
        for name in found {
          filters[name, default: []] += self.filters(of: name, matching: isAll ? "*" : part)
        }
        continue
      }
      let targets = try named(part, expansion)
      for (name, filter) in targets {
        if !names.contains(name) { names.append(name) }
        filters[name, default: []].append(filter)
      }
    }
    if names.isEmpty, !expansion.allowsNone { throw .noIndex(text ?? "_all") }
    return names.compactMap { name in
      guard let index = catalog.indices[name] else { return nil }
      let own = filters[name] ?? []
      // Whoever names an index itself sees all of it, whatever other names show.
      let seen = own.contains { $0 == nil } ? [] : own.compactMap { $0 }
      return ResolvedIndex(
        index: index, filter: seen.isEmpty ? nil : ["bool": ["should": .array(seen)]])
    }
  }

  /// What a pattern shows of an index: all of it (nil), unless it matches only its aliases.
  private func filters(of name: String, matching pattern: String) -> [JSON?] {
    let glob = Glob(pattern)
    guard !glob.matches(name), let index = catalog.indices[name] else { return [nil] }
    let aliases = index.aliases.filter { glob.matches($0.key) }.sorted { $0.key < $1.key }
    return aliases.isEmpty ? [nil] : aliases.map { $0.value["filter"] }
  }

  private func matching(_ pattern: String, _ expansion: Expansion) -> [String] {
    let glob = Glob(pattern)
    // The indices of a stream are hidden, and seen by its name.
    let streamed = Set(
      catalog.dataStreams.filter { glob.matches($0.name) }.flatMap(\.indices))
    return catalog.indices.values.filter { index in
      if streamed.contains(index.name) { return true }
      let isNamed =
        glob.matches(index.name)
        || pattern != "*" && index.aliases.keys.contains(where: glob.matches)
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

  private func named(_ name: String, _ expansion: Expansion) throws(SearchFault) -> [(
    String, JSON?
  )] {
    if catalog.indices[name] != nil { return [(name, nil)] }
    let owners = catalog.indices.values.filter { $0.aliases[name] != nil }
      .sorted { $0.name < $1.name }
    if !owners.isEmpty { return owners.map { ($0.name, $0.aliases[name]?["filter"]) } }
    if let stream = catalog.dataStream(name) { return stream.indices.map { ($0, nil) } }
    if name.hasPrefix("_") {
      throw SearchFault(
        "invalid_index_name_exception",
        "Invalid index name [\(name)], must not start with '_'.", index: name)
    }
    guard expansion.ignoresMissing else { throw .noIndex(name) }
    return []
  }

  /// Open indices for a search.
  /// - Parameter own: what one of several searches says; nil for what the request does.
  func searched(_ text: String?, _ own: RequestParameters? = nil) throws(SearchFault)
    -> [ResolvedIndex]
  {
    let expansion = Expansion(own ?? parameters)
    let found = try indices(text, expansion)
    for resolved in found where resolved.index.isClosed {
      if expansion.ignoresMissing { continue }
      throw .closed(resolved.index.name)
    }
    return found.filter { !$0.index.isClosed }
  }

  /// The one index that a document is in.
  func single(_ name: String) throws(SearchFault) -> SearchIndex {
    let found = try indices(name, Expansion(RequestParameters(), closed: true))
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

/// An index that a request means, and what of it an alias shows.
struct ResolvedIndex {
  var index: SearchIndex
  var filter: JSON?
}
