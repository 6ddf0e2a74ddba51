import EngineAPI

/// Each option decides which documents change, so it is either honored or refused.
extension ByQueryAction {
  func countMax() throws(SearchFault) -> Int? {
    let given = [
      kind == .copy || body["max_docs"] == nil ? body["size"]?.int : nil, body["max_docs"]?.int,
      call.parameters.int("size"), call.parameters.int("max_docs"),
    ].compactMap { $0 }
    if let negative = given.first(where: { $0 < 0 && $0 != -1 }) {
      throw .validation("[max_docs] parameter cannot be negative, found [\(negative)]")
    }
    if let first = given.first, let other = given.first(where: { $0 != first }) {
      throw .illegalArgument("[max_docs] set to two different values [\(first)] and [\(other)]")
    }
    return given.first.flatMap { $0 < 0 ? nil : $0 }
  }

  func sliceCount(_ indices: [ResolvedIndex]) throws(SearchFault) -> Int {
    guard let text = call.parameters["slices"] else { return 1 }
    if text == "auto" { return max(1, indices.map(\.index.shardCount).min() ?? 1) }
    guard let count = Int(text), count > 0 else {
      throw .illegalArgument(
        "[slices] must be a positive integer or the string \"auto\", but was [\(text)]")
    }
    guard count <= 1024 else {
      throw .illegalArgument(
        "The number of slices [\(count)] is too large. It must be less than [1024].")
    }
    return count
  }

  private func checkNames() throws(SearchFault) {
    var names = [
      "refresh", "timeout", "wait_for_active_shards", "wait_for_completion", "requests_per_second",
      "slices", "scroll", "conflicts",
    ]
    var numbers = ["max_docs", "size"]
    if kind == .copy {
      names.append("require_alias")
    } else {
      names += [
        "q", "df", "default_operator", "analyzer", "analyze_wildcard", "lenient", "sort", "routing",
        "preference", "ignore_unavailable", "allow_no_indices", "expand_wildcards", "search_type",
        "search_timeout", "request_cache", "stats", "version", "_source", "_source_includes",
        "_source_excludes",
      ]
      numbers += ["scroll_size", "terminate_after"]
      if kind == .update { names += ["pipeline", "version_type"] }
    }
    try call.parameters.check(path: call.request.path, allowing: names, numbers: numbers)
    if let preference = call.parameters["preference"], preference.hasPrefix("_shards") {
      throw .unsupported("the preference [_shards]")
    }
    for name in ["max_docs", "size"] { _ = try body.count(name, 0, from: .min) }
    for name in ["stored_fields", "from", "fields", "pit", "search_after", "collapse"]
    where source[name] != nil {
      throw .validation("\(name) is not supported in this context")
    }
    // Words that belong to another one of the three requests, or to another level of this one.
    let misplaced =
      kind == .copy
      ? ["script", "conflicts", "max_docs"]
      : kind == .delete ? ["script", "index", "remote"] : ["index", "remote"]
    if let name = misplaced.first(where: { source[$0] != nil }) {
      let token = source[name]?.isObject == true ? "START_OBJECT" : "VALUE"
      throw .parsing("Unknown key for a \(token) in [\(name)].")
    }
    let known = ["source", "dest", "script", "conflicts", "max_docs", "size"]
    for member in body.members where kind == .copy && !known.contains(member.name) {
      throw SearchFault(
        "x_content_parse_exception", "[1:1] [reindex] unknown field [\(member.name)]")
    }
  }

  private func checkDestination() throws(SearchFault) {
    if let type = destination["op_type"]?.text, !["index", "create"].contains(type.lowercased()) {
      throw .illegalArgument("opType must be 'create' or 'index', found: [\(type)]")
    }
    if let routing = destination["routing"]?.text, !["keep", "discard"].contains(routing),
      !routing.hasPrefix("=")
    {
      throw .validation("routing must be unset, [keep], [discard] or [=<some new value>]")
    }
  }

  /// A copy into one of its own sources would overwrite what it reads.
  func checkOverlap(with indices: [ResolvedIndex]) throws(SearchFault) {
    guard kind == .copy, let name = destination["index"]?.text else { return }
    let target = call.catalog.writeIndex(ofAlias: name)?.name ?? name
    guard indices.contains(where: { $0.index.name == target }) else { return }
    throw .validation("reindex cannot write into an index its reading from [\(target)]")
  }

  func check() throws(SearchFault) {
    try checkNames()
    if let text = call.parameters["requests_per_second"] {
      guard let rate = Double(text), rate > 0 || rate == -1 else {
        throw .illegalArgument(
          "[requests_per_second] must be a float greater than 0. Use -1 to disable throttling.")
      }
    }
    let conflicts = call.parameters["conflicts"] ?? body["conflicts"]?.text ?? "abort"
    guard conflicts == "abort" || conflicts == "proceed" else {
      throw .illegalArgument(
        "conflicts may only be \"proceed\" or \"abort\" but was [\(conflicts)]")
    }

    if kind == .delete, body["query"] == nil, call.parameters["q"] == nil {
      throw .validation("query is missing")
    }
    _ = try search()
    guard kind == .copy else { return }
    let known = ["index", "op_type", "version_type", "routing", "pipeline", "type"]
    for member in destination.members where !known.contains(member.name) {
      throw SearchFault(
        "x_content_parse_exception",
        "[1:1] [reindex] failed to parse field [dest]",
        cause: SearchFault(
          "x_content_parse_exception", "[1:1] [dest] unknown field [\(member.name)]"))
    }
    if let remote = source["remote"] { throw Self.refused(remote) }
    guard destination["index"]?.text != nil else {
      throw .validation("index must be specified")
    }
    try checkDestination()
    guard source["index"]?.names.isEmpty == false else {
      throw .validation("use _all if you really want to copy from all existing indexes")
    }
  }

  /// No request leaves this process.
  private static func refused(_ remote: JSON) -> SearchFault {
    let host = remote["host"]?.text ?? ""
    guard let scheme = host.components(separatedBy: "://").dropFirst().first, scheme.contains(":")
    else {
      return .illegalArgument(
        "[host] must be of the form [scheme]://[host]:[port](/[pathPrefix])? but was [\(host)]")
    }
    if let text = remote["connect_timeout"]?.text, Duration.milliseconds(text) == nil {
      return .illegalArgument(
        "failed to parse setting [connect_timeout]",
        cause: SearchFault("number_format_exception", "For input string: \"\(text)\""))
    }
    return .illegalArgument("[\(scheme)] not whitelisted in reindex.remote.whitelist")
  }

}
