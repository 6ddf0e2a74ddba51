import Storage
import EngineAPI
import UnicodeText

/// One copy of one shard: an engine with a single index, and its own translog.
///
/// Each operation has the next sequence number and the term of the primary that ran it, and is
/// durable before it is sent to a replica. A replica accepts operations only at its own position.
/// If it has diverged, or lacks more than the retained history, it receives the whole shard.
package final class ShardStore {
  private static let retainedCount = 1024

  package let id: ShardID
  let engine: SearchEngine
  /// The index's description in the cluster state.
  private var metadata = JSON.null
  /// The latest operations, one per sequence number.
  private var history: [SearchChange] = []

  /// Opens the copy on a disk, or creates an empty one.
  package init(_ id: ShardID, of catalog: NodeCatalog, _ environment: Environment)
    throws(EngineError)
  {
    self.id = id
    engine = try SearchEngine(environment)
    try adopt(catalog)
  }

  private var index: SearchIndex? { engine.catalog.indices[id.index] }
  private var identity: ShardIdentity { index?.shard ?? ShardIdentity(number: id.number) }
  /// The engine, for its views and maintenance.
  package var asEngine: any Engine { engine }
  /// The number of documents, including those that have not been refreshed yet.
  package var documentCount: Int { index?.documents.count ?? 0 }
  package var nextSequenceNumber: Int64 { index?.nextSequenceNumber ?? 0 }
  package var position: ShardPosition { position(before: nextSequenceNumber) }

  /// The primary term of an operation.
  package func term(at sequenceNumber: Int64) -> Int { identity.term(at: sequenceNumber) }

  private func position(before next: Int64) -> ShardPosition {
    ShardPosition(nextSequenceNumber: next, term: identity.term(at: next - 1))
  }

  /// Applies the index's current mapping and settings from the catalog.
  package func adopt(_ catalog: NodeCatalog) throws(EngineError) {
    guard let description = catalog.descriptions[id.index], description != metadata else { return }
    metadata = description
    try store([describe(identity)])
  }

  private func describe(_ identity: ShardIdentity, next: Int64 = 0) -> SearchChange {
    var description = metadata
    description.set("shard", identity.json)
    description.set("next", .int(next))
    return .index(id.index, description)
  }

  private func store(_ changes: [SearchChange]) throws(EngineError) {
    for change in changes {
      do throws(SearchError) { try engine.catalog.apply(change, now: engine.now) } catch {
        throw EngineError("corruption", .corruption, "shard \(id) failed: \(error.reason)")
      }
    }
    let isMetadata = changes.contains { if case .index = $0 { true } else { false } }
    try engine.commit(changes, isSynced: isMetadata || syncIntervalMilliseconds == nil)
  }

  package var syncIntervalMilliseconds: Int? { index?.syncIntervalMilliseconds }

  package func sync() throws(EngineError) {
    do throws(StorageError) { try engine.log.sync() } catch { throw error.engineError }
  }

  /// Refreshes if the index would have done so during some time that its clock has not seen.
  package func refresh(afterMilliseconds skipped: Int) {
    if index?.refreshIntervalMilliseconds ?? .max <= skipped { refresh() }
  }

  package func refresh() { index?.refresh(now: engine.now, engine.environment.budget) }

  package func reply(_ request: ShardRequest) -> ShardReply? {
    guard let index else { return nil }
    if request.kind == .flush, (try? engine.perform(.checkpoint)) == nil { return nil }
    if request.isMaintenance { refresh() }
    let range = 0..<index.readers.count
    if request.kind == .merge { index.merge(range) }
    var document: StoredDocument?
    if case .get(let id, true) = request.kind {
      document = index.documents[id.text]
    } else {
      engine.catalog.refreshDue(now: engine.now, isOnDemand: true, engine.environment.budget)
    }
    if case .get(let id, false) = request.kind {
      document = try? index.document(id.text, routing: nil, isRealtime: false)
    }
    if case .get = request.kind { index.operations.recordGet(isFound: document != nil) }
    var reply = ShardReply(index)
    reply.document = document
    return reply
  }

  // MARK: - Primary

  /// Runs the remaining writes of a batch, and syncs them.
  /// - Returns: the fields that the master must add before the next write can run; nil once the
  ///   batch is done.
  package func perform(_ batch: inout ShardBatch, term: Int, with catalog: NodeCatalog)
    throws(EngineError) -> JSON?
  {
    if identity.lastTerm != term {
      var begun = identity
      begun.begin(term: term, at: nextSequenceNumber)
      try store([describe(begun)])
    }
    let call = Call(engine, RESTRequest(method: "POST", address: "/", body: []), [:])
    let additions = engine.catalog.withEntries(of: catalog.engine.catalog) { () -> JSON? in
      for write in batch.writes.dropFirst(batch.results.count) {
        do throws(SearchError) { batch.results.append(.success(try run(write, call))) } catch {
          if let additions = error.mappingAdditions { return additions }
          batch.results.append(.failure(error))
        }
      }
      return nil
    }
    try engine.commit(call.changes, isSynced: syncIntervalMilliseconds == nil)
    history += call.changes
    return additions
  }

  private func run(_ write: ShardWrite, _ call: Call) throws(SearchError) -> (
    outcome: WriteOutcome, source: JSON?
  ) {
    let writer = try DocumentWriter(call)
    switch write.operation {
    case .delete: return (try writer.delete(write.id, in: id.index, write.options), nil)
    case .update(let body):
      let (outcome, source) = try writer.update(body, id: write.id, in: id.index, write.options)
      return (outcome, source)
    case .index(let bytes):
      guard let json = try? JSON(parsing: bytes) else { throw .parsing("failed to parse") }
      return (try writer.write(json, bytes, id: write.id, in: id.index, write.options), nil)
    }
  }

  /// Discards old operations, but keeps those from sequence number `needed` onward.
  package func trimHistory(keepingFrom needed: Int64) {
    let keptCount = Int(nextSequenceNumber - min(needed, nextSequenceNumber)) + Self.retainedCount
    if history.count > 2 * keptCount { history = Array(history.suffix(keptCount)) }
  }

  /// - Parameter replica: the replica's last reported position; nil to probe whether it is up to
  ///   date.
  package func transfer(to replica: ShardPosition?) -> ShardTransfer {
    let base = replica ?? position
    let missingCount = Int(nextSequenceNumber - base.nextSequenceNumber)
    if (0...history.count).contains(missingCount), position(before: base.nextSequenceNumber) == base
    {
      return ShardTransfer(
        base: base, changes: Array(history.suffix(missingCount)), identity: identity,
        nextSequenceNumber: nextSequenceNumber)
    }
    return ShardTransfer(
      base: nil, changes: engine.catalog.documentChanges, identity: identity,
      nextSequenceNumber: nextSequenceNumber)
  }

  // MARK: - Replica

  /// Stores a transfer atomically and durably.
  /// - Returns: false if this copy is not at the position that the transfer starts from.
  @discardableResult
  package func receive(_ transfer: ShardTransfer) throws(EngineError) -> Bool {
    let new = transfer.identity ?? identity
    guard let base = transfer.base else {
      history = []
      try store(
        [.deleted(id.index), describe(new, next: transfer.nextSequenceNumber)] + transfer.changes)
      refresh()
      return true
    }
    guard base == position else { return false }
    guard !transfer.changes.isEmpty else { return true }
    try store((new.json == identity.json ? [] : [describe(new)]) + transfer.changes)
    history += transfer.changes
    trimHistory(keepingFrom: nextSequenceNumber)
    return true
  }
}

extension Catalog {
  /// The documents and recent deletions of all indices, in the order in which they were indexed.
  var documentChanges: [SearchChange] {
    var changes: [SearchChange] = []
    forEachChange { change in
      switch change {
      case .document, .removed: changes.append(change)
      case .index, .deleted, .entry, .fields: break
      }
    }
    return changes
  }
}
