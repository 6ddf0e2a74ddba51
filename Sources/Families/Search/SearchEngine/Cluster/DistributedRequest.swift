import EngineAPI
import UnicodeText

/// A client's request on its coordinating node, with the responses of the shards so far.
///
/// The request runs once, in the same handler as on a single node. Where the handler needs other
/// nodes, it sends messages and is suspended until their responses have been recorded:
///
///     handler ─► needs segments, a document, an index or writes ─► messages ─► continues
///
/// Invariants:
/// 1. Each write is prepared and sent once.
/// 2. A request whose reads have missed a shard, or whose wait has failed, sends no writes.
package final class DistributedRequest {
  /// Messages that are sent in parallel.
  package enum Messages {
    case createIndex(String)
    case write([ShardBatch])
    case read([ShardRequest])
  }

  package let request: RESTRequest
  /// The cluster as seen by the node that runs the handler.
  var view = ClusterView()
  /// Sends messages and waits for their responses; nil where the handler cannot wait.
  var exchange: ((Messages) throws(EngineError) -> Void)?
  /// The error that ended a wait. It fails the request, even if the handler goes on without data.
  private(set) var failure: EngineError?
  private(set) var replies: [ShardRequest: [ShardReply]] = [:]
  var search: SearchRecord?
  private(set) var hasWritten = false
  private var writtenShards: Set<ShardID> = []
  /// The errors from the master's failed attempts to create indices, keyed by index name.
  private var creationErrors: [String: SearchError] = [:]
  /// The writes that have not been sent yet.
  private var batches: [ShardBatch] = []
  private var batchPositions: [ShardID: Int] = [:]
  private var isBatching = false
  /// The results of the writes that are being sent, by slot.
  private var results: [ShardBatch.Item?] = []
  /// The reads that the handler needed while it could not wait.
  private var missingReads: [ShardRequest] = []
  private var readersByIndex: [String: [SegmentReader]] = [:]
  private var unavailable: [ShardID] = []

  package init(_ request: RESTRequest) { self.request = request }

  /// The reads to send before a handler that could not wait has all its data. Refreshes come first.
  func takeMissingReads() -> [ShardRequest] {
    guard !missingReads.isEmpty else { return [] }
    defer { (missingReads, readersByIndex, unavailable) = ([], [:], []) }
    let maintenance = missingReads.filter(\.isMaintenance)
    return maintenance.isEmpty ? missingReads : maintenance
  }

  /// The error for a request that read from too few shards and cannot report that in `_shards`.
  var unreportedFailure: SearchError? {
    guard !unavailable.isEmpty, !request.reportsShards else { return nil }
    return .missingShards(unavailable, isPartial: true)
  }

  private func send(_ messages: Messages) throws(SearchError) {
    if failure == nil, let exchange {
      do throws(EngineError) { try exchange(messages) } catch { failure = error }
    }
    if let failure { throw SearchError(failure) }
  }

  // MARK: - Responses

  /// - Parameter replies: empty if no copy responded.
  package func record(_ replies: [ShardReply], for request: ShardRequest) {
    self.replies[request] = replies
  }

  package func record(_ batch: ShardBatch) {
    for (write, result) in zip(batch.writes, batch.results) where write.slot < results.count {
      results[write.slot] = result
    }
  }

  package func record(creationOf name: String, failure: ClusterFailure?) {
    creationErrors[name] = failure?.error ?? .noIndex(name)
  }

  // MARK: - Writes

  /// Prepares a write for each item, and sends them together, in one batch for each shard.
  /// - Parameter prepare: calls ``write(_:in:)`` at most once.
  func write<Item>(_ items: [Item], _ prepare: (Item) throws(SearchError) -> WriteResult)
    throws(SearchError) -> [ShardBatch.Item]
  {
    isBatching = true
    defer { (isBatching, results, batches, batchPositions) = (false, [], [], [:]) }
    for (slot, item) in items.enumerated() {
      let result = Result { () throws(SearchError) in try prepare(item) }
      if case .failure(let error) = result, error.engineError != nil { throw error }
      if results.count == slot { results.append(result) }
      assert(results.count == slot + 1, "an item is at most one write")
    }
    if let unreportedFailure { throw unreportedFailure }
    if !batches.isEmpty {
      hasWritten = true
      writtenShards.formUnion(batches.map(\.shard))
      try send(.write(batches))
    }
    return results.map {
      $0 ?? .failure(SearchError("illegal_state_exception", "a write has no result", status: 500))
    }
  }

  /// Sends a write to its primary. Inside ``write(_:_:)`` it joins the batch, and the value that is
  /// returned here is not used.
  func write(_ write: ShardWrite, in index: SearchIndex) throws(SearchError) -> WriteResult {
    guard isBatching else {
      let sent = try self.write([write]) { (write) throws(SearchError) in
        try self.write(write, in: index)
      }
      return try sent[0].get()
    }
    var write = write
    write.slot = results.count
    results.append(nil)
    let shard = index.shardID(index.shardNumber(of: write.options.routing ?? write.id))
    let position = batchPositions[shard] ?? batches.count
    if position == batches.count {
      batchPositions[shard] = position
      batches.append(ShardBatch(shard: shard))
    }
    batches[position].writes.append(write)
    return (.skipped, nil)
  }

  /// Has the master create the index that a write names.
  /// - Throws: if that has been tried, and the index is still missing.
  func createIndex(_ name: String) throws(SearchError) {
    if let fault = creationErrors[name] ?? unreportedFailure { throw fault }
    guard exchange != nil else { throw .noIndex(name) }
    try send(.createIndex(name))
  }

  // MARK: - Reads

  /// Sends those of the requests that have not been sent, and waits for their replies.
  func fetch(_ requests: [ShardRequest]) {
    var seen = Set(missingReads)
    let missing = requests.filter { replies[$0] == nil && seen.insert($0).inserted }
    guard !missing.isEmpty else { return }
    guard exchange != nil else { return missingReads += missing }
    // An error is kept in `failure`.
    try? send(.read(missing))
  }

  /// A write refreshes only the shards that it changed.
  func refresh(_ index: SearchIndex) {
    let shards = (0..<index.shardCount).map(index.shardID).filter {
      !hasWritten || !request.namesDocuments || writtenShards.contains($0)
    }
    fetch(shards.map { ShardRequest($0, .refresh) })
  }

  func document(_ question: ShardRequest) throws(SearchError) -> StoredDocument? {
    fetch([question])
    guard let replies = replies[question], case .get(let id, _) = question.kind else {
      return nil
    }
    guard let reply = replies.first else {
      let name = question.shard.index
      throw .noShard(
        "No shard available for [get [\(name)][\(id.text)]: routing [null]]", index: name)
    }
    return reply.document
  }

  /// The shards to search after applying `routing` and `preference`.
  private func searchedShards(of index: SearchIndex) -> [ShardID] {
    var numbers = Array(0..<index.shardCount)
    guard !request.namesDocuments else { return numbers.map(index.shardID) }
    if let routing = request.parameters["routing"], !routing.isEmpty {
      numbers = Set(JSON.string(routing).names.map(index.shardNumber)).sorted()
    }
    if let wanted = (try? ReadPreference(request))?.shards {
      numbers = numbers.filter(wanted.contains)
    }
    return numbers.map(index.shardID)
  }

  func readers(of index: SearchIndex) -> [SegmentReader] {
    if let known = readersByIndex[index.name] { return known }
    var readers: [SegmentReader] = []
    let shards = searchedShards(of: index)
    fetch(shards.map { ShardRequest($0, .query) })
    for shard in shards {
      guard let replies = replies[ShardRequest(shard, .query)] else { continue }
      if let reply = replies.first { readers += reply.readers } else { unavailable += [shard] }
    }
    readersByIndex[index.name] = readers
    return readers
  }

  private func isUnavailable(_ shard: ShardID) -> Bool {
    replies[ShardRequest(shard, .query)]?.isEmpty == true
  }

  /// - Throws: if no shard is available, or if one is missing and partial results are not allowed.
  func checkShards(of indices: [SearchIndex]) throws(SearchError) {
    let shards = indices.flatMap(searchedShards)
    fetch(shards.map { ShardRequest($0, .query) })
    let missing = shards.filter(isUnavailable)
    guard !missing.isEmpty else { return }
    guard request.parameters.flag("allow_partial_search_results", view.allowsPartialResults) else {
      throw .missingShards(missing, isPartial: true)
    }
    if missing.count == shards.count { throw .missingShards(missing, isPartial: false) }
  }

  /// The `_shards` of a search. A shard without a copy counts as neither successful nor failed.
  func shardSummary(of indices: [SearchIndex]) -> JSON {
    let shards = indices.flatMap(searchedShards)
    let successfulCount = shards.count(where: { !isUnavailable($0) })
    return [
      "total": .int(shards.count), "successful": .int(successfulCount), "skipped": 0, "failed": 0,
    ]
  }
}

/// One node's view of its cluster.
package struct ClusterView {
  package var state = ClusterState()
  package var master: Int?
  package var pendingTaskCount = 0
  /// The HTTP address of each member.
  package var addresses: [Int: (host: String, port: Int)] = [:]
  var allowsPartialResults = true

  package init() {}
}
