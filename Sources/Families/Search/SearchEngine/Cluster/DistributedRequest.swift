import EngineAPI

/// A client's request on its coordinating node, with the responses of the shards so far.
///
/// The request runs in the same handler as on a single node, in passes. A pass that lacks a shard's
/// response records the message to send, and its own response is discarded:
///
///     pass ─► needs segments, a document, an index or writes ─► messages ─► next pass
///          └► needs nothing ─► response
///
/// Invariants:
/// 1. The writes of a request are sent once, by the first pass that lacks nothing else.
/// 2. Later passes get the results of those writes in order, and run no pipeline again.
package final class DistributedRequest {
  /// The next action after a pass.
  package enum Step {
    case finished(Response)
    case createIndices([String])
    case write([ShardBatch])
    case fetchReplies([ShardRequest])
  }

  package let request: RESTRequest
  /// The cluster as seen by the node that runs the current pass.
  var view = ClusterView()
  private(set) var replies: [ShardRequest: [ShardReply]] = [:]
  /// The documents that a by-query request changes.
  var hits: [(SearchIndex, StoredDocument)] = []
  var search: SearchRecord?
  package private(set) var hasWritten = false
  private var results: [ShardBatch.Item?] = []
  private var writtenShards: Set<ShardID> = []
  /// The errors from the master's failed attempts to create indices, keyed by index name.
  private var creationErrors: [String: SearchError] = [:]
  private var pass = Pass()
  /// A sentinel error that aborts the preparation of a write whose result is not known yet.
  private let suspension = SearchError("suspended", "")

  private struct Pass {
    var writeCount = 0
    var batches: [ShardBatch] = []
    var batchPositions: [ShardID: Int] = [:]
    var missingIndices: [String] = []
    var shardRequests: [ShardRequest] = []
    var requested: Set<ShardRequest> = []
    var readers: [String: [SegmentReader]] = [:]
    var unavailable: [ShardID] = []
  }

  package init(_ request: RESTRequest) { self.request = request }

  var writtenHits: [(SearchIndex, StoredDocument)]? { hasWritten ? hits : nil }

  func beginPass(_ view: ClusterView) {
    (self.view, pass) = (view, Pass())
    if !hasWritten { results = [] }
  }

  /// The messages that the pass needs; nil if its response is final.
  func endPass() -> Step? {
    let reads = pass.shardRequests.filter { !$0.isMaintenance }
    if !pass.missingIndices.isEmpty || !pass.batches.isEmpty {
      guard reads.isEmpty else { return .fetchReplies(reads) }
      guard pass.missingIndices.isEmpty else { return .createIndices(pass.missingIndices) }
      hasWritten = true
      writtenShards = Set(pass.batches.map(\.shard))
      return .write(pass.batches.take())
    }
    let maintenance = pass.shardRequests.filter(\.isMaintenance)
    if !pass.shardRequests.isEmpty {
      return .fetchReplies(maintenance.isEmpty ? reads : maintenance)
    }
    return nil
  }

  /// Whether the pass still needs shard reads, in which case its errors are not final.
  var isIncomplete: Bool { pass.shardRequests.contains { !$0.isMaintenance } }

  /// The error for a request that read from too few shards and cannot report that in `_shards`.
  var unreportedFailure: SearchError? {
    guard !pass.unavailable.isEmpty, !request.reportsShards else { return nil }
    return .missingShards(pass.unavailable, isPartial: true)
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

  /// The result of the request's next write, or a placeholder if it has yet to be sent.
  /// - Parameter prepare: runs the pipelines and enqueues the write.
  func result(_ prepare: () throws(SearchError) -> WriteOutcome) throws(SearchError) -> (
    outcome: WriteOutcome, source: JSON?
  ) {
    defer { pass.writeCount += 1 }
    if !hasWritten {
      do throws(SearchError) { results.append(.success((try prepare(), nil))) } catch {
        results.append(error === suspension ? nil : .failure(error))
      }
    }
    guard pass.writeCount < results.count else {
      throw SearchError("illegal_state_exception", "the request changed as it ran", status: 500)
    }
    if let result = results[pass.writeCount] { return try result.get() }
    return (WriteOutcome(index: "", id: "", version: 0, sequenceNumber: -2, result: "noop"), nil)
  }

  /// - Returns: the error that the caller must throw.
  func enqueue(_ write: ShardWrite, in index: SearchIndex) -> SearchError {
    var write = write
    write.slot = pass.writeCount
    let shard = index.shardID(index.shardNumber(of: write.options.routing ?? write.id))
    let position = pass.batchPositions[shard] ?? pass.batches.count
    if position == pass.batches.count {
      pass.batchPositions[shard] = position
      pass.batches.append(ShardBatch(shard: shard))
    }
    pass.batches[position].writes.append(write)
    return suspension
  }

  /// - Returns: the error that the caller must throw.
  func requireIndex(_ name: String) -> SearchError {
    if let fault = creationErrors[name] { return fault }
    if !pass.missingIndices.contains(name) { pass.missingIndices.append(name) }
    return suspension
  }

  // MARK: - Reads

  /// - Returns: nil if the request has not been sent to the shard yet.
  func fetchReplies(_ question: ShardRequest) -> [ShardReply]? {
    if let known = replies[question] { return known }
    if pass.requested.insert(question).inserted { pass.shardRequests.append(question) }
    return nil
  }

  /// A write refreshes only the shards that it changed.
  func refresh(_ index: SearchIndex) {
    for shard in (0..<index.shardCount).map(index.shardID)
    where !hasWritten || !request.namesDocuments || writtenShards.contains(shard) {
      _ = fetchReplies(ShardRequest(shard, .refresh))
    }
  }

  func document(_ question: ShardRequest) throws(SearchError) -> StoredDocument? {
    guard let replies = fetchReplies(question), case .get(let id, _) = question.kind else {
      return nil
    }
    guard let reply = replies.first else {
      let name = question.shard.index
      throw .noShard("No shard available for [get [\(name)][\(id)]: routing [null]]", index: name)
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
    if let known = pass.readers[index.name] { return known }
    var readers: [SegmentReader] = []
    for shard in searchedShards(of: index) {
      guard let replies = fetchReplies(ShardRequest(shard, .query)) else { continue }
      if let reply = replies.first { readers += reply.readers } else { pass.unavailable += [shard] }
    }
    pass.readers[index.name] = readers
    return readers
  }

  private func isUnavailable(_ shard: ShardID) -> Bool {
    replies[ShardRequest(shard, .query)]?.isEmpty == true
  }

  /// - Throws: if no shard is available, or if one is missing and partial results are not allowed.
  func checkShards(of indices: [SearchIndex]) throws(SearchError) {
    let shards = indices.flatMap(searchedShards)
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

extension Array {
  fileprivate mutating func take() -> Self {
    defer { self = [] }
    return self
  }
}
