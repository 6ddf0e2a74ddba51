import EngineAPI
import UnicodeText

extension Router {
  /// Handles the request that `\import` sends. It writes all documents of a file, or else none and
  /// reports which one failed.
  static func importDocuments(_ call: Call) throws(SearchError) -> Response {
    let name = call.arguments["index"] ?? ""
    let items: [BulkLines.Item]
    do throws(SearchError) {
      var lines = BulkLines(call.content())
      items = try lines.items()
    } catch { throw importError(error, error.reason) }
    let descriptions = call.catalog.indices.mapValues(\.description)
    let isStream = call.catalog.dataStream(name) != nil
    var options = try WriteOptions(url: call.url)
    try options.readDestination(call.url)
    // A batch follows an earlier one, for an index that has a field for every column.
    let isBatch = try call.url.flag("batch") ?? false
    if !isBatch { options.doubleFields = fractionPaths(in: items) }
    // The session has read the file, and an import decides when to refresh.
    try call.url.hint(.text, "file", "refresh")
    // The client deletes a new index if the import fails.
    let isNewIndex = try call.url.flag("new_index") ?? false
    let writer = try DocumentWriter(call)
    var outcomes: [WriteOutcome] = []
    var failure: (error: SearchError, number: Int)?
    // A cluster sends all writes to its shards at once, so it can accept some after a failure.
    try writer.writeAll(Array(items.indices)) { (offset) throws(SearchError) in
      guard failure == nil else { return (.skipped, nil) }
      return (try write(items[offset], to: name, writer, options, isStream: isStream), nil)
    } take: { offset, result in
      guard failure == nil || call.distributed != nil else { return }
      switch result {
      case .success(let written): outcomes.append(written.outcome)
      case .failure(let error): failure = failure ?? (error, offset + 1)
      }
    }
    if let (error, number) = failure {
      var keptCount = 0
      if let request = call.distributed {
        if !isNewIndex { keptCount = try revert(outcomes, through: request, call) }
      } else {
        try rollBack(outcomes, to: descriptions, call)
      }
      if error.engineError != nil { throw error }
      var cause = error.cause.map { ": " + $0.reason } ?? ""
      if keptCount > 0 {
        cause += "; \(keptCount) of the documents that the cluster accepted could not be reverted"
      }
      throw importError(error, "document \(number): " + error.reason + cause)
    }
    for name in Set(outcomes.map(\.index)).sorted() {
      // A segment for each batch would be merged several times.
      guard let index = call.catalog.indices[name], !isBatch || index.isFull else { continue }
      index.refresh(now: call.now, call.context.budget)
    }
    return Response(status: 200, ["imported": .int(items.count), "index": .string(name)])
  }

  private static func fractionPaths(in items: [BulkLines.Item]) -> Set<String> {
    var paths: Set<String> = []
    for item in items {
      switch item {
      case .document(_, let source, _, _): addFractionPaths(in: source, "", to: &paths)
      case .update(_, let body):
        for source in [body["doc"], body["upsert"]] {
          addFractionPaths(in: source ?? .null, "", to: &paths)
        }
      case .deletion: break
      }
    }
    return paths
  }

  /// Collects the paths of numbers that a `long` field would truncate or reject, quoted or not.
  private static func addFractionPaths(in value: JSON, _ path: String, to paths: inout Set<String>)
  {
    switch value {
    case .number(let text), .string(let text):
      if text.utf8.last.map(ASCII.isDigit) == true, Int64(text) == nil, Double(text) != nil {
        paths.insert(path)
      }
    case .array(let values): for value in values { addFractionPaths(in: value, path, to: &paths) }
    case .object(let members):
      for member in members {
        let name = path.isEmpty ? member.name : path + "." + member.name
        addFractionPaths(in: member.value, name, to: &paths)
      }
    default: break
    }
  }

  private static func write(
    _ item: BulkLines.Item, to name: String, _ writer: DocumentWriter, _ options: WriteOptions,
    isStream: Bool
  ) throws(SearchError) -> WriteOutcome {
    var options = options
    options.operation = isStream ? "create" : "index"
    switch item {
    case .document(let id, let source, let isNew, let text):
      if isNew { options.operation = "create" }
      return try writer.put(source, text, id: id, in: name, options)
    case .deletion(let id): return try writer.delete(id, in: name, options)
    case .update(let id, let body):
      let update = try UpdateRequest(body, &options)
      return try writer.update(update, id: id, in: name, options).0
    }
  }

  /// Restores the documents and mappings that writes changed, and deletes indices they created.
  /// - Parameter descriptions: the metadata of all indices before the first write.
  private static func rollBack(
    _ outcomes: [WriteOutcome], to descriptions: [String: JSON], _ call: Call
  ) throws(SearchError) {
    // The first index of a new data stream is kept, empty, because the stream refers to it.
    for (name, index) in call.catalog.indices.sorted(by: { $0.key < $1.key })
    where descriptions[name] == nil && !index.isInDataStream {
      try call.change(.deleted(name))
    }
    for outcome in outcomes.reversed() where outcome.result != "noop" {
      guard let index = call.catalog.indices[outcome.index] else { continue }
      let (id, version, next) = (outcome.id, outcome.version, index.nextSequenceNumber)
      let change: SearchChange =
        outcome.previous.map {
          .document(
            index: index.name, id: id, routing: $0.routing, version: $0.version,
            sequenceNumber: next, source: $0.source)
        }
        ?? .removed(
          index: index.name, id: id, routing: outcome.routing, version: version,
          sequenceNumber: next)
      // Apply the change without a budget, because exceeding it may have caused the rollback.
      try call.catalog.apply(change, now: call.now)
      call.record(change)
    }
    for name in Set(outcomes.map(\.index)).sorted() {
      guard var description = call.catalog.indices[name]?.description,
        let mappings = descriptions[name]?["mappings"], mappings != description["mappings"]
      else { continue }
      description.set("mappings", mappings)
      try call.change(.index(name, description))
    }
  }

  /// Reverts a cluster's writes with new ones. A document that another client has changed since
  /// then is left as it is.
  /// - Returns: the number of documents that could not be reverted.
  private static func revert(
    _ outcomes: [WriteOutcome], through request: DistributedRequest, _ call: Call
  ) throws(SearchError) -> Int {
    // The last write of each document, with the version that the first one replaced.
    var changes: [WriteOutcome] = []
    var positions: [ShardID: [ExactText: Int]] = [:]
    for var outcome in outcomes where outcome.result != "noop" && outcome.result != "not_found" {
      guard let index = call.catalog.indices[outcome.index] else { continue }
      let shard = index.shardID(index.shardNumber(of: outcome.routing ?? outcome.id))
      if let position = positions[shard]?[ExactText(outcome.id)] {
        outcome.previous = changes[position].previous
        changes[position] = outcome
      } else {
        positions[shard, default: [:]][ExactText(outcome.id)] = changes.count
        changes.append(outcome)
      }
    }
    changes.removeAll { $0.result == "deleted" && $0.previous == nil }
    let results = try request.write(changes) { (change) throws(SearchError) in
      guard let index = call.catalog.indices[change.index] else { throw .noIndex(change.index) }
      var options = WriteOptions()
      options.routing = change.previous.map(\.routing) ?? change.routing
      if change.result == "deleted" {
        options.operation = "create"
      } else {
        options.sequenceNumber = change.sequenceNumber
        options.primaryTerm = Int64(change.primaryTerm)
      }
      let operation = change.previous.map { ShardWrite.Operation.index($0.source) } ?? .delete
      return try request.write(ShardWrite(operation, change.id, options), in: index)
    }
    return results.count { (try? $0.get()) == nil }
  }

  /// An error that aborts the import. An ordinary error response would count as a successful
  /// import.
  private static func importError(_ error: SearchError, _ words: String) -> SearchError {
    SearchError(EngineError(error.type, .usage, words))
  }
}
