import EngineAPI
import Simulation

/// A transaction at its gateway. The caller buffers its writes, and must end it with
/// ``commit(_:schema:done:)`` or ``rollback()``.
///
/// A read-write transaction is certain to have read consistent data only if its commit succeeds.
package final class RangeTransaction {
  package enum Mode: Equatable {
    /// Reads take locks, and see the newest versions.
    case readWrite
    /// A snapshot with every commit that was acknowledged before the first read.
    case strong
    case exactStaleness(Tick)
    /// The newest snapshot within this bound that the nearest replicas can serve.
    case maxStaleness(Tick)
  }

  package let mode: Mode
  /// The running statement. The prompt shows it as blocked while it waits for another session.
  package var statement: PendingStatement?
  /// The timestamp of a snapshot, once it is taken.
  package private(set) var readTimestamp: Tick?
  /// A failure ends the transaction, except for `schemaChanged` in a read.
  package private(set) var failure: RangeFailure?
  let session: String
  private(set) var owner: TransactionOwner
  private unowned let store: RangeCluster
  private var isOpen = true
  private var isCommitting = false
  /// Once a commit request may have arrived, only the coordinator knows the outcome.
  private var hasSentCommit = false
  /// By relation: the keys that it has asked to lock, and the locks that it was granted.
  private var requested: [Int: KeySpanSet] = [:]
  private var grants: [Int: [TransactionPart.Grant]] = [:]
  private var calls: [(call: RangeCall, fail: (EngineError) -> Void)] = []
  /// The statements that are shown as blocked by this transaction.
  private var blocked: [PendingStatement] = []

  init(_ mode: Mode, _ owner: TransactionOwner, session: String, _ store: RangeCluster) {
    (self.mode, self.owner, self.session, self.store) = (mode, owner, session, store)
  }

  package var node: Int { owner.gateway }

  /// The version of the gateway's catalog. A range with a later one refuses its requests.
  package var schemaVersion: Int {
    get { owner.schemaVersion }
    set { owner.schemaVersion = newValue }
  }

  // MARK: - Reads

  /// Reads committed rows in key order.
  /// - Parameter exclusive: takes write locks, as `FOR UPDATE` does.
  package func read(
    _ spans: [KeySpan], of relation: Int, exclusive: Bool = false,
    done: @escaping Completion<[RangeRow]>
  ) {
    do throws(EngineError) { try prepareRequest(to: [relation]) } catch {
      return done(.failure(error))
    }
    let part = TransactionPart(relation: relation, keys: KeySpanSet(spans))
    var operation = RangeOperation.read(isExclusive: exclusive)
    if mode == .readWrite {
      requested[relation, default: KeySpanSet()].formUnion(part.keys)
    } else {
      let timestamp = takeSnapshot()
      guard store.clock.reading(on: node) - timestamp <= RangeSettings.retention else {
        end(.snapshotTooOld)
        return done(.failure(store.error(.snapshotTooOld)))
      }
      operation = .snapshot(timestamp, isStale: mode != .strong)
    }
    send(operation, [part], orFail: done) { done(.success($0.flatMap { $0.result.rows })) }
  }

  /// Chooses the snapshot's timestamp, unless it has one. The first read also does this.
  @discardableResult
  package func takeSnapshot() -> Tick {
    let timestamp = readTimestamp ?? chooseTimestamp()
    readTimestamp = timestamp
    return timestamp
  }

  private func chooseTimestamp() -> Tick {
    switch mode {
    case .readWrite, .strong: return store.clock.latest(on: node)
    case .exactStaleness(let age): return store.clock.reading(on: node) - age
    case .maxStaleness(let age):
      // Later reads use the same timestamp, so it should suit every range that it can.
      let oldest = store.clock.latest(on: node) - min(age, RangeSettings.retention)
      return store.directory.all.compactMap { store.replicas(of: $0, nearestTo: node).first }
        .map(\.safeTime).filter { $0 >= oldest }.min() ?? store.clock.latest(on: node)
    }
  }

  /// Drops the completions of the reads in flight. The transaction stays open.
  package func cancelReads() {
    guard !isCommitting else { return }
    for (call, _) in exchange(&calls, with: []) { call.cancel() }
  }

  // MARK: - Commit

  /// - Parameter writes: the last write of a key counts. The range of the first one coordinates.
  package func commit(
    _ writes: [RangeWrite], schema: RangeSchemaChange? = nil, done: @escaping Completion<Void>
  ) {
    cancelReads()
    let changes = TransactionPart.parts(of: writes, schema)
    assert(mode == .readWrite || changes.isEmpty, "a snapshot is read-only")
    do throws(EngineError) { try prepareRequest(to: changes.map(\.relation)) } catch {
      rollback()
      return done(.failure(error))
    }
    isCommitting = true
    guard let first = changes.first else {
      return send(.validate, addingGrants(to: []), orFail: done) { [self] _ in
        end(nil)
        done(.success(()))
      }
    }
    store.cluster.changes += 1
    if !changes.allSatisfy(\.isBookkeeping) { store.beginTrace(of: self) }
    for part in changes { requested[part.relation, default: KeySpanSet()].formUnion(part.keys) }
    let anchor = writes.first ?? RangeWrite(relation: first.relation, key: [], value: nil)
    commit(changes, at: anchor, hasLocks: false, done)
  }

  private func commit(
    _ changes: [TransactionPart], at anchor: RangeWrite, hasLocks: Bool,
    _ done: @escaping Completion<Void>
  ) {
    let whole = addingGrants(to: changes)
    var parts = store.directory.divide(whole).map(\.part)
    let index = parts.firstIndex {
      $0.relation == anchor.relation && $0.bounds.contains(KeySpan(key: anchor.key))
    }
    guard let index, !whole.contains(where: { store.directory.dropped.contains($0.relation) })
    else {
      end(.schemaChanged)
      return done(.failure(store.error(.schemaChanged)))
    }
    // A prepared transaction cannot be wounded, so it must not have to wait for any lock.
    guard hasLocks || parts.count == 1 else {
      return send(.lock, parts.filter { !$0.keys.isEmpty }, orFail: done) { [self] _ in
        commit(changes, at: anchor, hasLocks: true, done)
      }
    }
    let own = parts.remove(at: index)
    hasSentCommit = true
    send(.commit(others: parts), [own], orFail: done) { [self] responses in
      store.trace(owner.id) { $0.timestamp = responses.first?.result.timestamp }
      requested = [:]
      end(nil)
      done(.success(()))
    } didSplit: { [self] in
      (calls, hasSentCommit) = ([], false)
      commit(changes, at: anchor, hasLocks: hasLocks, done)
    }
  }

  private func addingGrants(to changes: [TransactionPart]) -> [TransactionPart] {
    let onlyRead = Set(grants.keys).subtracting(changes.map(\.relation)).sorted()
    var parts = changes + onlyRead.map { TransactionPart(relation: $0) }
    for index in parts.indices { parts[index].grants = grants[parts[index].relation] ?? [] }
    return parts
  }

  // MARK: - Requests

  private func prepareRequest(to relations: [Int]) throws(EngineError) {
    for relation in relations where isOpen { try store.createRange(of: relation, from: node) }
    guard isOpen, !isCommitting else { throw store.error(failure ?? .aborted) }
    failure = nil
  }

  private func send<Value>(
    _ operation: RangeOperation, _ parts: [TransactionPart],
    orFail done: @escaping Completion<Value>, then: @escaping ([RangeCall.Response]) -> Void,
    didSplit: (() -> Void)? = nil
  ) {
    let call = RangeCall(operation, for: owner, from: node, store)
    calls.append((call, { done(.failure($0)) }))
    call.didSplit = didSplit
    call.didBlock = { [self] in store.transactions[$0]?.block(statement) }
    call.send(parts) { [self] result in
      calls.removeAll { $0.call === call }
      if calls.isEmpty, let statement, statement.waitsFor != nil { resume(statement) }
      switch result.flatMap(keepGrants) {
      case .success(let responses): then(responses)
      case .failure(let reason):
        if reason == .schemaChanged, !isCommitting { failure = reason } else { end(reason) }
        done(.failure(store.error(reason)))
      }
    }
  }

  /// A range that grants locks under a new ID has lost the earlier ones.
  private func keepGrants(of responses: [RangeCall.Response])
    -> Result<[RangeCall.Response], RangeFailure>
  {
    for (_, part, result) in responses where result.grant != 0 {
      var known = grants.removeValue(forKey: part.relation) ?? []
      defer { grants[part.relation] = known }
      let bounds = KeySpanSet([part.bounds])
      guard !known.contains(where: { $0.id != result.grant && $0.keys.overlaps(bounds) }) else {
        return .failure(.locksLost)
      }
      if let index = known.firstIndex(where: { $0.id == result.grant }) {
        known[index].keys.formUnion(part.keys)
      } else {
        known.append((result.grant, part.keys))
      }
    }
    return .success(responses)
  }

  // MARK: - Ending

  /// Releases the locks, and drops the pending completions. A commit in flight may still succeed.
  package func rollback() { abandon(nil) }

  func abandon(_ reason: RangeFailure?) {
    for (call, _) in exchange(&calls, with: []) { call.cancel() }
    end(reason)
  }

  func wound() { if !hasSentCommit { end(.wounded) } }

  private func end(_ reason: RangeFailure?) {
    guard isOpen else { return }
    (isOpen, failure, statement) = (false, reason ?? failure, nil)
    let id = owner.id
    store.transactions[id] = nil
    guard !store.cluster.isShutDown else { return }
    let (error, now) = (reason.map(store.error), store.network.now)
    if isCommitting { store.trace(id) { ($0.end, $0.failure) = (now, error?.message) } }
    let parts = requested.sorted { $0.key < $1.key }.map { TransactionPart(relation: $0, keys: $1) }
    store.notifyLeaders(of: parts, "Release", from: node) { $0.release(id) }
    for waiting in exchange(&blocked, with: []) where waiting.waitsFor == session {
      resume(waiting)
    }
    let open = exchange(&calls, with: [])
    for (call, _) in open { call.cancel() }
    if let error { for (_, fail) in open { fail(error) } }
  }

  // MARK: - Blocked statements

  private func block(_ waiting: PendingStatement?) {
    // The transactions of a load end by themselves as time passes.
    guard let waiting, statement?.isConcurrent != true, waiting.client.name != session else {
      return
    }
    (waiting.timeout, waiting.waitsFor) = (0, session)
    if !blocked.contains(where: { $0 === waiting }) { blocked.append(waiting) }
  }

  /// Makes the prompt wait until a statement has finished, or is blocked again.
  private func resume(_ waiting: PendingStatement) {
    let timeout = store.settings.requestTimeout
    (waiting.timeout, waiting.waitsFor) = (timeout, nil)
    guard !waiting.isConcurrent, !store.network.followsClock else { return }
    store.cluster.when({ waiting.isFinished || waiting.timeout == 0 }, within: timeout) { _ in }
  }
}

extension TransactionPart {
  /// One part for each changed relation.
  fileprivate static func parts(of writes: [RangeWrite], _ schema: RangeSchemaChange?)
    -> [TransactionPart]
  {
    let byRelation = Dictionary(grouping: writes) { $0.relation }
    let altered = Set(schema.map { $0.relations + $0.dropped } ?? [])
    return altered.union(byRelation.keys).sorted().map { relation in
      var part = TransactionPart(relation: relation)
      for write in (byRelation[relation] ?? []).sorted(by: { KeySpan.precedes($0.key, $1.key) }) {
        if part.mutation.writes.last?.key == write.key { part.mutation.writes.removeLast() }
        part.mutation.writes.append((write.key, write.value))
        part.keys.insert(KeySpan(key: write.key))
      }
      part.mutation.schemaVersion = schema?.version
      part.mutation.dropsRange = schema?.dropped.contains(relation) == true
      if altered.contains(relation) { part.keys = KeySpanSet([.all]) }
      return part
    }
  }
}
