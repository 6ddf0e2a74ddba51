import EngineAPI
import RegularExpressions

/// Resolves the target index of a write.
extension DocumentWriter {
  /// Resolves and validates the index to write to.
  /// - Parameter options: receives the routing of an alias.
  func target(_ name: String, _ options: inout WriteOptions, id: String?) throws(SearchError)
    -> SearchIndex
  {
    let index = try target(name, options)
    if index.name != name {
      options.routing = try index.routing(options.routing, through: name)
    }
    try index.checkRouting(options.routing, id: id)
    if !index.hasIDsPerShard, index.shardCount > 1, index.shard == nil, index.access == nil {
      try call.edit(index) { index.hasIDsPerShard = true }
    }
    if call.distributed == nil, index.shard == nil { try checkCopies(of: index, options) }
    return index
  }

  /// A single node has only primaries, so waiting for more copies would time out.
  private func checkCopies(of index: SearchIndex, _ options: WriteOptions) throws(SearchError) {
    guard let text = options.activeShards ?? index.activeShards else { return }
    let wanted = Int(text) ?? index.replicaCount + 1
    guard wanted > 1 else { return }
    throw SearchError(
      "unavailable_shards_exception",
      "[\(index.name)][0] Not enough active copies to meet shard count of [\(text.uppercased())] "
        + "(have 1, needed \(wanted)). Timeout: [\(options.timeout)], request: [BulkShardRequest "
        + "[[\(index.name)][0]]]", status: 503)
  }

  /// The index that a name resolves to. A missing index is created, unless that is forbidden.
  func target(_ given: String, _ options: WriteOptions) throws(SearchError) -> SearchIndex {
    let name = try DateMathName.resolved(given, now: call.now)
    if !options.requiresAlias, let index = call.catalog.indices[name] { return try checked(index) }
    let owners = call.catalog.owners(ofAlias: name)
    if options.requiresAlias, owners.isEmpty {
      throw SearchError(
        "index_not_found_exception",
        "no such index [\(name)] and [require_alias] request flag is [true] and [\(name)] is not "
          + "an alias", status: 404, index: name)
    }
    if let index = call.catalog.indices[name] { return try checked(index) }
    if let index = call.catalog.writeIndex(ofAlias: name) { return try checked(index) }
    guard owners.isEmpty else {
      throw .illegalArgument(
        "no write index is defined for alias [\(name)]. The write index may be explicitly disabled "
          + "using is_write_index=false or the alias points to multiple indices without one being "
          + "designated as a write index")
    }
    var stream = call.catalog.dataStream(name)
    // Only an external version is worth keeping after the deletion of a missing document.
    if stream == nil, options.operation == "delete", options.version == nil { throw .noIndex(name) }
    if stream == nil, let request = call.distributed {
      try request.createIndex(name)
      return try target(given, options)
    }
    if call.catalog.indices.values.first?.shard != nil {
      throw .unsupported("an update that moves a document to another index in a cluster")
    }
    if stream == nil { stream = try DataStreamMaker(call).autoCreate(name) }
    if let stream {
      guard options.operation == "create" else {
        throw .illegalArgument(
          "only write ops with an op_type of create are allowed in data streams")
      }
      guard let index = call.catalog.indices[stream.writeIndex] else { throw .noIndex(name) }
      return try checked(index)
    }
    try checkAutoCreate(name)
    try IndexMaker(call).make(given)
    guard let index = call.catalog.indices[name] else { throw .noIndex(name) }
    return index
  }

  /// - Throws: if the index is closed or has a write block.
  private func checked(_ index: SearchIndex) throws(SearchError) -> SearchIndex {
    guard !index.isClosed else { throw .closed(index.name) }
    try index.checkBlocks(for: .write)
    return index
  }

  /// Checks that the write target exists or can be created automatically.
  func checkTarget(_ name: String) throws(SearchError) {
    let isThere =
      call.catalog.indices[name] != nil || call.catalog.dataStream(name) != nil
      || call.catalog.isAlias(name)
    if !isThere { try checkAutoCreate(name) }
  }

  private func checkAutoCreate(_ name: String) throws(SearchError) {
    guard let rule = call.context.clusterSetting("action.auto_create_index")?.text, rule != "true"
    else { return }
    guard rule != "false" else {
      throw SearchError(
        "index_not_found_exception",
        "no such index [\(name)] and [action.auto_create_index] is [false]", status: 404,
        index: name)
    }
    for part in rule.split(separator: ",") {
      let isAllowed = !part.hasPrefix("-")
      let glob = Glob(String(part.drop { "+-".contains($0) }))
      if glob.matches(name) {
        if isAllowed { return }
        break
      }
    }
    throw SearchError(
      "index_not_found_exception",
      "no such index [\(name)] and [action.auto_create_index] ([\(rule)]) doesn't match",
      status: 404,
      index: name)
  }
}

extension Catalog {
  /// The indices that have an alias, sorted by name.
  func owners(ofAlias name: String) -> [SearchIndex] { aliasTable.owners(of: name) }

  func isAlias(_ name: String) -> Bool { !owners(ofAlias: name).isEmpty }

  /// The write index of an alias; nil if it has none.
  func writeIndex(ofAlias name: String) -> SearchIndex? {
    let owners = owners(ofAlias: name)
    return aliasTable.writers(of: name).first
      ?? (owners.count == 1 && owners[0].aliases[name]?["is_write_index"] == nil ? owners[0] : nil)
  }
}

extension SearchIndex {
  /// The routing of a request for one document, or the `index_routing` of the alias that it names.
  func routing(_ given: String?, through alias: String) throws(SearchError) -> String? {
    guard let own = aliases[alias]?["index_routing"]?.text else { return given }
    guard given ?? own == own else {
      throw .illegalArgument(
        "Alias [\(alias)] has index routing associated with it [\(own)], and was provided with "
          + "routing value [\(given ?? "")], rejecting operation")
    }
    return own
  }

  func checkRouting(_ routing: String?, id: String?) throws(SearchError) {
    guard requiresRouting, routing == nil else { return }
    throw SearchError(
      "routing_missing_exception", "routing is required for [\(name)]/[_doc]/[\(id ?? "null")]",
      index: name)
  }
}
