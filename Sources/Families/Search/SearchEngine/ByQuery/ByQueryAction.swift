import EngineAPI

/// Changes the documents that a query finds: `_delete_by_query`, `_update_by_query`, `_reindex`.
///
///     search ─► slices ─► batches ─► script for each document ─► writes
///
/// A failed write ends its slice after its batch. A failed script ends the request before the
/// writes of its batch. Nothing is rolled back. Slices run one after another.
struct ByQueryAction {
  typealias Found = (index: SearchIndex, document: StoredDocument)

  private let call: Call
  private let request: ByQueryRequest
  private let writer: DocumentWriter

  /// The change to one document.
  private struct Write {
    var source: JSON
    var index: String
    /// The document ID; nil to generate one.
    var id: String?
    var operation: String
    var options: WriteOptions
  }

  init(_ call: Call, _ request: ByQueryRequest) throws(SearchError) {
    (self.call, self.request) = (call, request)
    writer = try DocumentWriter(call)
  }

  /// Rejects a destination that is not writable or is also a source.
  func checkDestination() throws(SearchError) {
    guard let name = request.destination.index else { return }
    try writer.checkTarget(name)
    if request.writeOptions.requiresAlias { _ = try writer.target(name, request.writeOptions) }
    let target = call.catalog.writeIndex(ofAlias: name)?.name ?? name
    let sources = try call.searchedIndices(request.indexNames, request.expansion)
    guard sources.contains(where: { $0.index.name == target }) else { return }
    throw .validation("reindex cannot write into an index its reading from [\(target)]")
  }

  func run() throws(SearchError) -> ByQueryStatus {
    let indices = try call.searchedIndices(request.indexNames, request.expansion)
    let shardCount = indices.map(\.index.shardCount).min() ?? 1
    let count = request.sliceCount ?? min(shardCount, 20, request.documentCountMax ?? .max)
    try SearchRequest.check(sliceCount: count, indices.first?.index.settings ?? IndexSettings())
    let hits = try find(in: indices)
    var slices = [[Found]](repeating: [], count: count)
    for hit in hits {
      slices[SearchRequest.Slice.id(of: hit.document.id, count: count)].append(hit)
    }
    var status = ByQueryStatus(requestsPerSecond: request.requestsPerSecond)
    var touched: Set<String> = []
    for (id, hits) in slices.enumerated() {
      var slice = try run(hits, countMax: (request.documentCountMax ?? .max) / count, &touched)
      slice.sliceID = count > 1 ? id : request.search.slice?.id
      if status.requestsPerSecond > 0 {
        slice.requestsPerSecond = request.requestsPerSecond / Float(count)
      }
      if count > 1 { status.add(slice) } else { status = slice }
    }
    request.refresh.apply(to: touched, call)
    return status
  }

  private func find(in indices: [ResolvedIndex]) throws(SearchError) -> [Found] {
    do throws(SearchError) {
      let runner = try SearchRunner(request.search, indices, call.context)
      let hits = try runner.run(countMax: .max).hits
      call.engine.itemRecorder?.noteReads(of: hits, runner, areTermsRead: true)
      return hits.compactMap { hit in
        let target = runner.targets[hit.target]
        let document = target.readers[hit.reader].segment.stored[Int(hit.document)]
        return document.map { (target.index, $0) }
      }
    } catch { throw error.asSearchFailure }
  }

  /// Runs one slice.
  /// - Parameter countMax: limits the successful writes. It cuts a batch short before the results
  ///   of that batch are known.
  private func run(_ hits: [Found], countMax: Int, _ touched: inout Set<String>)
    throws(SearchError) -> ByQueryStatus
  {
    var status = ByQueryStatus(total: min(hits.count, countMax))
    let size = request.search.size
    for start in stride(from: 0, to: hits.count, by: size) {
      guard status.failures.isEmpty, status.writeCount < countMax else { break }
      status.batches += 1
      let batch = hits[start...].prefix(min(size, countMax - status.writeCount))
      try writer.writeAll(try batch.map(prepare), apply) { (write, result) throws(SearchError) in
        do throws(SearchError) { count(write, try result.get().outcome, &status, &touched) } catch {
          if error.engineError != nil { throw error }
          if error.status == 409 { status.conflicts += 1 }
          guard error.status != 409 || request.abortsOnConflict else { return }
          status.failures.append([
            "index": .string(write.index), "type": "_doc",
            "id": write.id.map { .string($0) } ?? .null, "cause": error.description,
            "status": .int(error.status),
          ])
        }
      }
    }
    return status
  }

  private func prepare(_ hit: Found) throws(SearchError) -> Write {
    let (index, document) = hit
    try PlanRunner.poll(call.context.budget, taking: 4 * document.source.count)
    var write = Write(
      source: .null, index: request.destination.index ?? index.name, id: document.id,
      operation: request.kind == .delete ? "delete" : "index", options: request.writeOptions)
    switch request.destination.routing {
    case "keep": write.options.routing = document.routing
    case "discard": break
    case let text: write.options.routing = String(text.dropFirst())
    }
    if request.kind != .reindex {
      write.options.sequenceNumber = document.sequenceNumber
      write.options.primaryTerm = Int64(index.primaryTerm(of: document))
    } else if write.options.versionType != .internal {
      write.options.version = document.version
    }
    guard request.kind != .delete else { return write }
    guard index.mapping.hasSource else {
      throw .illegalArgument("[\(index.name)][_doc][\(document.id)] didn't store _source")
    }
    write.source = request.sourceFilter.apply(
      to: index.mapping.visibleSource(of: document) ?? .object([]))
    if let script = request.script { try run(script, on: &write, hit) }
    return write
  }

  private func apply(_ write: Write) throws(SearchError) -> WriteResult {
    try PlanRunner.poll(call.context.budget)
    switch write.operation {
    case "noop": return (.skipped, nil)
    case "delete":
      guard let id = write.id else { throw .validation("id is missing") }
      return (try writer.delete(id, in: write.index, write.options), nil)
    default:
      return (try writer.put(write.source, id: write.id, in: write.index, write.options), nil)
    }
  }

  private func count(
    _ write: Write, _ outcome: WriteOutcome, _ status: inout ByQueryStatus,
    _ touched: inout Set<String>
  ) {
    guard write.operation != "noop" else { return status.noops += 1 }
    touched.insert(outcome.index)
    switch (write.operation, outcome.result) {
    case ("delete", _): status.deleted += 1
    case (_, "created"): status.created += 1
    default: status.updated += 1
    }
  }

  /// A script sees the metadata of the document that was read. Only a reindex may change them.
  private func run(_ script: Script, on write: inout Write, _ hit: Found) throws(SearchError) {
    let metadata: [(name: String, value: ScriptValue)] = [
      ("_index", .string(hit.index.name)), ("_id", .string(hit.document.id)),
      ("_version", .long(hit.document.version)),
      ("_routing", hit.document.routing.map { .string($0) } ?? .null),
    ]
    let map = ScriptMap(
      [("_source", ScriptValue(write.source)), ("op", .string("index")), ("_now", .int(call.now))]
        + metadata)
    let known = map.entries.map(\.name)
    try script.run(["ctx": .map(map)])
    guard let operation = map["op"], !operation.isNull else {
      throw .illegalArgument("Script cleared operation type")
    }
    let others = map.entries.map(\.name).filter { !known.contains($0) }
    guard others.isEmpty else {
      throw .illegalArgument("Invalid fields added to context [\(others.joined(separator: ","))]")
    }
    write.operation = operation.text.lowercased()
    guard ["noop", "index", "delete"].contains(write.operation) else {
      throw .illegalArgument(
        "Operation type [\(write.operation)] not allowed, only [noop, index, delete] are allowed")
    }
    write.source = try map["_source"]?.json(call.context.budget) ?? .null
    for (name, old) in metadata {
      let new = map[name] ?? .null
      if new == old { continue }
      guard request.kind == .reindex else {
        throw .illegalArgument("Modifying [\(name)] not allowed")
      }
      try set(name, to: new.isNull ? nil : new.text, in: &write)
    }
  }

  private func set(_ name: String, to text: String?, in write: inout Write) throws(SearchError) {
    switch name {
    case "_index":
      guard let text else { throw .illegalArgument("Can't reindex without a destination index!") }
      write.index = text
    case "_id": write.id = text
    case "_routing": write.options.routing = text
    default:
      write.options.version = text.flatMap { Int64($0) }
      if text == nil { write.options.versionType = .internal }
      try write.options.validate(id: write.id)
    }
  }
}
