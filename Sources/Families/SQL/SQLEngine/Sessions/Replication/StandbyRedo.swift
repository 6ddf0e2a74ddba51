import EngineAPI
import Storage

/// Applies a primary's WAL to a running engine, whose read-only sessions keep their snapshots.
///
/// Each of the primary's transactions runs here as a local transaction, which begins with its first
/// record. The ordinary visibility rules then hide its rows until its commit record arrives. Its
/// catalog changes are collected, and applied at the commit.
///
/// Invariants:
/// 1. Row versions have the same heap and index as on the primary. Their transaction IDs are local,
///    and never reach the disk while the node is a standby.
/// 2. Every committed index has an entry for each version that is not dead.
///
/// **Source:** PostgreSQL 15, manual, "Hot Standby". **Differs:** a standby runs its own VACUUM
/// when the primary's has finished, so `hot_standby_feedback` holds back only its own.
final class StandbyRedo {
  /// An open transaction of the primary.
  struct Running {
    let localID: TransactionID
    /// Maps the primary's transaction and subtransaction IDs to local IDs.
    var localIDs: [TransactionID: TransactionID]
    /// The after image of each catalog change, oldest first.
    var changes: [(part: TransactionID, id: ObjectID, after: [UInt8]?)] = []
    /// Heaps created for the transaction's rows. They may be orphaned when it ends.
    var newHeaps: [ObjectID] = []
    var isPrepared = false
    /// How many of ``changes`` have been checked for tables to lock.
    var lockedChangeCount = 0

    var lockOwner: Int { -Int(localID) }
  }

  /// A table and its compiled index keys, for indexing replayed rows.
  struct IndexedTable {
    let id: ObjectID
    var indexes: [(tree: BTreeIndex, keys: IndexKeys)]?
  }

  /// Records that have been flushed and not replayed.
  var backlog: [WALRecord] = []
  var isPaused = false
  private(set) var replayLSN: UInt64 = 0
  /// The time of the last replayed commit or abort, in microseconds since 2000.
  private(set) var lastTransactionTime: Int64?
  /// The primary's next object ID and transaction ID.
  private(set) var counters = LogRecord.Counters(nextObject: 0, nextTransaction: 0)
  /// The open transactions, keyed by their ID on the primary.
  private var running: [TransactionID: Running] = [:]
  /// A cache of tables keyed by heap, valid for one catalog version.
  var tables: (catalogVersion: Int, byHeap: [ObjectID: IndexedTable]) = (-1, [:])
  /// An internal session that evaluates index expressions and decodes definitions.
  private var session: SQLSession?

  var hasPrepared: Bool { running.values.contains { $0.isPrepared } }
  /// Whether the engine's state is exactly the committed state at the end of its WAL.
  var allowsRestartpoint: Bool { running.isEmpty && backlog.isEmpty }

  /// Takes over the state that recovery from disk ended with.
  func resume(after recovery: Recovery, at lsn: UInt64) {
    (replayLSN, counters, backlog, running) = (lsn, recovery.counters, [], [:])
    (tables, session) = ((-1, [:]), nil)
    for (id, open) in recovery.unfinished {
      var transaction = Running(localID: id, localIDs: [id: id])
      for part in open.transactionIDs { transaction.localIDs[part] = part }
      // Reconstruct after images: a checkpoint has only each object's final state and its before
      // images.
      var later: [ObjectID: [UInt8]?] = [:]
      for change in open.changes.reversed() {
        let after: [UInt8]? = later.updateValue(change.before, forKey: change.id) ?? change.after
        transaction.changes.append((change.subtransaction, change.id, after))
      }
      transaction.changes.reverse()
      transaction.isPrepared = open.prepared != nil
      running[id] = transaction
    }
    recovery.database.log.isReadOnly = true
  }

  /// See ``ReplicatedDatabase/replay(cancelsConflicts:)``.
  func replay(in engine: SQLEngine, cancelsConflicts: Bool) throws(EngineError) -> Bool {
    guard !backlog.isEmpty else { return true }
    engine.finishRows(before: nil)
    let session = self.session ?? SQLSession(name: "startup", number: 0, engine: engine)
    self.session = session
    session.stack = StackMeter(sizeBytes: engine.environment.stackSizeBytes)
    let recovery = Recovery(engine, engine.database)
    var doneCount = 0
    defer { backlog.removeFirst(doneCount) }
    for entry in backlog {
      let record: LogRecord
      do throws(RecordError) { record = try LogRecord(entry.payload) } catch {
        throw .internalError("a WAL record is invalid: \(error.reason)")
      }
      if case .commit(let end) = record, let transaction = running[end.transaction] {
        let definitions = try definitions(of: transaction, recovery, session)
        let conflicts = definitions.map { engine.sessions(conflictingWith: $0) } ?? []
        guard conflicts.isEmpty || cancelsConflicts else { return false }
        for other in conflicts { engine.cancelForRecovery(other, .recoveryLock) }
        if let definitions { try publish(definitions, recovery, session) }
      }
      if case .vacuum(let id, let removed, _) = record, let heap = engine.database.heaps[id] {
        let conflicts = engine.sessions(needing: removed, of: heap)
        guard conflicts.isEmpty || cancelsConflicts else { return false }
        for other in conflicts { engine.cancelForRecovery(other, .recoverySnapshot) }
      }
      do throws(RecordError) { try apply(record, recovery, session) } catch {
        throw .internalError("a WAL record cannot be replayed: \(error.reason)")
      }
      (replayLSN, doneCount) = (entry.endLSN, doneCount + 1)
    }
    lockChangedTables(recovery, session)
    engine.resumeUnblocked()
    engine.freeDeadVersions()
    if allowsRestartpoint { engine.checkpointIfDue(session) }
    return true
  }

  /// Makes readers wait for the primary's open DDL. A reader that came first conflicts at the
  /// commit.
  private func lockChangedTables(_ recovery: Recovery, _ session: SQLSession) {
    for (id, open) in running.sorted(by: { $0.key < $1.key })
    where open.changes.count != open.lockedChangeCount {
      running[id]?.lockedChangeCount = open.changes.count
      // The WAL may end inside a statement, whose definitions are then incomplete.
      guard let definitions = try? definitions(of: open, recovery, session) else { continue }
      for table in recovery.engine.tables(lockedBy: definitions) {
        _ = recovery.database.locks.acquire(
          .relation(table), .accessExclusive, owner: open.lockOwner, subtransaction: open.localID)
      }
    }
  }

  private func apply(_ record: LogRecord, _ recovery: Recovery, _ session: SQLSession)
    throws(RecordError)
  {
    let database = recovery.database
    switch record {
    case .change(let change, let writer):
      let local = localWriter(writer, database)
      if database.heaps[change.heap] == nil {
        running[writer.transaction]?.newHeaps.append(change.heap)
      }
      let heap = recovery.heap(change.heap)
      let first = heap.versionCount
      try recovery.redo(change, local)
      heap.layout.file.cache = database.sharedBuffers
      if let table = table(of: heap.id, database).flatMap({ session.catalog.relation($0.id) }) {
        session.completeLayout(of: table)
      }
      index(first..<heap.versionCount, of: heap, writer: local.transaction, session)
    case .object(let images, let writer):
      _ = localWriter(writer, database)
      running[writer.transaction]?.changes.append((writer.part, images.id, images.after))
      counters.nextObject = max(counters.nextObject, images.id + 1)
    case .sequence(let id, let state):
      database.setSequence(id, state, isTemporary: true)
      counters.nextObject = max(counters.nextObject, id + 1)
    case .commit(let end): commit(end, database)
    case .abort(let end): abort(end, database)
    case .prepare(let end, _):
      _ = localWriter(.init(transaction: end.transaction, part: end.transaction), database)
      running[end.transaction]?.isPrepared = true
      advance(to: end.counters)
    case .counters(let new): advance(to: new)
    case .vacuum(let heap, _, let mark):
      if mark != nil, let table = table(of: heap, database) { database.vacuumDue.insert(table.id) }
    case .statistics(let heap, let bytes):
      database.statistics.put(try StatisticsCodec.read(bytes, of: heap))
    case .note(.slot(let slot)): database.slots[slot.name] = slot
    case .note(.dropped(let name)): database.slots[name] = nil
    case .note: break
    case .layout(let id, let change): database.heaps[id]?.layout.apply(change)
    case .fill(let id, let attribute, let value):
      database.heaps[id]?.fill(attribute, with: try Recovery.values(value, 1)[0])
    case .rewrite, .empty: throw RecordError(offset: 0, reason: "it changes rows in place")
    }
    counters.nextObject = max(counters.nextObject, recovery.counters.nextObject)
  }

  private func localWriter(_ writer: LogRecord.Writer, _ database: Database) -> LogRecord.Writer {
    counters.nextTransaction = max(counters.nextTransaction, writer.part + 1)
    if running[writer.transaction] == nil {
      let id = database.transactions.begin()
      running[writer.transaction] = Running(localID: id, localIDs: [writer.transaction: id])
    }
    let top = running[writer.transaction]?.localID ?? TransactionManager.none
    if let part = running[writer.transaction]?.localIDs[writer.part] {
      return LogRecord.Writer(transaction: top, part: part)
    }
    let part = database.transactions.begin(under: top)
    running[writer.transaction]?.localIDs[writer.part] = part
    return LogRecord.Writer(transaction: top, part: part)
  }

  private func advance(to new: LogRecord.Counters) {
    counters.nextObject = max(counters.nextObject, new.nextObject)
    counters.nextTransaction = max(counters.nextTransaction, new.nextTransaction)
  }

  private func commit(_ end: LogRecord.TransactionEnd, _ database: Database) {
    advance(to: end.counters)
    lastTransactionTime = end.time
    guard let transaction = running.removeValue(forKey: end.transaction) else { return }
    for (part, local) in transaction.localIDs {
      database.transactions.end([local], as: end.includes(part) ? .committed : .aborted)
    }
    release(transaction, database)
    database.changeCount += 1
  }

  private func abort(_ end: LogRecord.TransactionEnd, _ database: Database) {
    advance(to: end.counters)
    guard var transaction = running.removeValue(forKey: end.transaction) else { return }
    let isWhole = end.includes(end.transaction)
    for (part, local) in transaction.localIDs where isWhole || end.includes(part) {
      database.transactions.end([local], as: .aborted)
      transaction.localIDs[part] = nil
    }
    guard !isWhole else {
      lastTransactionTime = end.time
      return release(transaction, database)
    }
    transaction.changes.removeAll { end.includes($0.part) }
    running[end.transaction] = transaction
  }

  private func release(_ transaction: Running, _ database: Database) {
    database.locks.releaseTransaction(owner: transaction.lockOwner)
    for heap in transaction.newHeaps where table(of: heap, database) == nil {
      database.heaps[heap] = nil
      database.statistics.forget(heap)
    }
  }

  /// Ends recovery: rolls back the primary's unfinished transactions and enables logging.
  func finish(in engine: SQLEngine) {
    let database = engine.database
    let unfinished = running.sorted { $0.key < $1.key }
    for (_, transaction) in unfinished {
      database.transactions.end(transaction.localIDs.values.sorted(), as: .aborted)
      release(transaction, database)
    }
    // New transactions must not reuse an ID that occurs in the WAL.
    database.transactions.skip(to: counters.nextTransaction)
    database.catalog.numbers.skip(to: counters.nextObject)
    database.log.isReadOnly = false
    for heap in database.heaps.values { heap.changes = database.heapLog }
    engine.logAborts(of: unfinished.map { (id: $0.key, parts: Array($0.value.localIDs.keys)) })
    tearDown()
    engine.resumeUnblocked()
  }

  /// Breaks the reference cycles through the session, which retains the ``Replication``.
  func tearDown() {
    tables = (-1, [:])
    session.take()?.tearDown()
  }
}
