import DocumentEngine
import EngineAPI
import Simulation
import Topologies

/// Secondaries pull the oplog. Each `getMore` also reports the secondary's position, and waits at
/// the primary until there are new entries or a new commit point.
extension ReplicaMember {
  /// MongoDB's `storage.journal.commitIntervalMs`.
  private static let journalInterval = 100 * Ticks.millisecond

  // MARK: - On the primary

  /// Sends new oplog entries to the waiting secondaries.
  /// - Parameter isJournaled: whether to sync the journal now instead of after the commit interval.
  func didWrite(isJournaled: Bool) {
    if isJournaled {
      flushJournal()
    } else if !isFlushScheduled {
      isFlushScheduled = true
      network.after(Self.journalInterval, on: id) { [self] in
        isFlushScheduled = false
        didWrite(isJournaled: true)
        resumeWaiters()
      }
    }
    replicate()
  }

  private func flushJournal() {
    guard durable != store.last else { return }
    if attempt({ () throws(EngineError) in try store.sync() }) { durable = store.last }
  }

  /// Writes a no-op entry if the oplog ends before a cluster time that a read waits for.
  func advanceOplog(to time: BSONTimestamp) {
    if isPrimary, store.last.timestamp < time { appendNoop("noop write for afterClusterTime") }
  }

  func appendNoop(_ note: String) {
    attempt { () throws(EngineError) in try store.appendNoop(note) }
    didWrite(isJournaled: true)
  }

  /// The newest entry that is durable on a majority.
  var majorityPosition: OpTime {
    configuration.majorityValue { $0 == id ? durable : positions[$0] ?? .zero }
  }

  /// Advances the commit point, and responds to the secondaries that are waiting for updates.
  func replicate() {
    guard isPrimary, !isStopped else { return }
    let point = majorityPosition
    if point.term == term { advanceCommitPoint(to: point) }
    for node in tailing.keys.sorted() {
      guard let request = tailing[node], hasUpdates(for: request) else { continue }
      tailing[node] = nil
      respond(to: request)
    }
  }

  private func hasUpdates(for request: MemberStatus) -> Bool {
    request.last != store.last || request.commitPoint < store.commitPoint
  }

  private func advanceCommitPoint(to point: OpTime) {
    guard point > store.commitPoint else { return }
    if !model.hasLostDisk { assertCanCommit(point) }
    attempt { () throws(EngineError) in try store.advanceCommitPoint(to: point) }
    // A driver's change stream looks for new events whenever this counter changes.
    if store.hasCursors, network.followsClock { model.cluster.changes += 1 }
  }

  private func serve(_ request: MemberStatus) {
    guard isPrimary, request.term == term else { return }
    guard store.contains(request.last) else { return respond(to: request) }
    positions[request.node] = max(positions[request.node] ?? .zero, request.durable)
    replicate()
    if hasUpdates(for: request) { respond(to: request) } else { tailing[request.node] = request }
    promoteSyncedMember()
  }

  private func respond(to request: MemberStatus) {
    guard let batch = store.batch(after: request.last) else {
      let ends = store.termEnds
      return sendResponse("OplogStartMissing", request) { secondary, _ in
        secondary.diverge(from: ends)
      }
    }
    let verb = batch.isEmpty ? "commit point" : "oplog batch (\(counted(batch.count, "operation")))"
    sendResponse(verb, request) { $0.apply(batch, from: $1) }
  }

  /// The secondary handles a response only if its state has not changed since it sent the request.
  private func sendResponse(
    _ verb: String, _ request: MemberStatus,
    _ handle: @escaping (ReplicaMember, MemberStatus) -> Void
  ) {
    send(verb, to: request.node) { secondary, source in
      guard secondary.term == source.term, secondary.primary == source.node,
        secondary.store.last == request.last
      else { return }
      handle(secondary, source)
    }
  }

  private func serveInitialSync(_ request: MemberStatus) {
    guard isPrimary, request.term == term else { return }
    var image = DiskImage()
    attempt { () throws(EngineError) in
      try store.sync()
      let disk = try model.cluster.nodes[id].dataDisk()
      do throws(DiskError) { image = try disk.contents() } catch { throw .device(error) }
    }
    sendResponse("initial sync data", request) { [image] secondary, _ in secondary.install(image) }
  }

  // MARK: - On a secondary

  func fetch() {
    guard let primary, !isPrimary else { return }
    lastFetchTime = network.now
    guard store.hasData else { return requestInitialSync() }
    assert(isStopped || durable == store.last, "a secondary reports only a durable position")
    send("getMore, replSetUpdatePosition", to: primary) { $0.serve($1) }
  }

  private func requestInitialSync() {
    guard let primary else { return }
    send("initial sync request", to: primary) { $0.serveInitialSync($1) }
  }

  private func apply(_ batch: ReplicaStore.Batch, from source: MemberStatus) {
    guard !batch.isEmpty || min(source.commitPoint, store.last) > store.commitPoint else { return }
    guard attempt({ () throws(EngineError) in try store.apply(batch) }) else { return }
    durable = store.last
    advanceCommitPoint(to: min(source.commitPoint, store.last))
    fetch()
  }

  /// The primary does not have this member's last entry.
  private func diverge(from ends: [OpTime]) {
    guard let point = store.commonPoint(with: ends), point != store.last,
      point >= store.commitPoint || !model.hasLostDisk
    else {
      network.note("is too stale to catch up from the oplog", at: id)
      return requestInitialSync()
    }
    assert(point >= store.commitPoint, "a rollback removes no committed entry")
    var count = 0
    let isRunning = attempt { () throws(EngineError) in
      let discarded = try store.rollBack(to: point)
      count = discarded.count { $0["op"] != "n" }
      try RollbackFile.append(discarded, on: model.cluster.nodes[id])
    }
    guard isRunning else { return }
    network.note("rolls back \(counted(count, "operation"))", at: id, isLoss: count > 0)
    didReplaceData()
  }

  private func install(_ image: DiskImage) {
    let isRunning = attempt { () throws(EngineError) in
      try model.cluster.nodes[id].replaceData(with: image)
      store = try Self.openStore(id, of: model.cluster)
    }
    guard isRunning else { return }
    network.note("finishes its initial sync", at: id)
    didReplaceData()
  }

  private func didReplaceData() {
    durable = store.last
    topologyVersion += 1
    fetch()
  }
}

/// The newest operations that a member has rolled back, as a BSON document `{operations: […]}` in
/// the file `rollback`. MongoDB saves the affected documents in a `rollback` directory instead.
enum RollbackFile {
  private static let name = "rollback"
  static let operationCountMax = 1000

  static func operations(on node: NodeMachine) throws(EngineError) -> [BSONDocument] {
    guard let bytes = try node.read(name) else { return [] }
    return (try? BSONDocument(checking: bytes))?["operations"]?.array?.compactMap(\.document) ?? []
  }

  static func append(_ discarded: [BSONDocument], on node: NodeMachine) throws(EngineError) {
    let all = try operations(on: node) + discarded.filter { $0["op"] != "n" }
    let kept: [BSONValue] = all.suffix(operationCountMax).map { .document($0) }
    let file: BSONDocument = ["operations": .array(kept)]
    try node.write(file.bytes, to: name)
  }
}
