import EngineAPI
import Storage

/// An engine as a primary or a hot standby. This is the interface that a cluster uses.
///
/// Invariants:
/// 1. Only flushed WAL is sent, so a crash never truncates WAL that a standby has received.
/// 2. A standby's WAL is a prefix of its upstream node's WAL, with the same LSNs.
package final class ReplicatedDatabase {
  private let sql: SQLEngine
  private let replication: Replication

  init(_ environment: Environment, _ inspector: any Inspector, node: Int, isStandby: Bool)
    throws(EngineError)
  {
    replication = Replication(node: node, isStandby: isStandby)
    sql = try SQLEngine(environment: environment, inspector: inspector, replication: replication)
  }

  /// Formats an LSN as PostgreSQL does, such as `16/B374D848`.
  package static func text(ofLSN lsn: UInt64) -> String { LogSequenceNumber.text(lsn) }

  package var engine: any Engine { sql }
  package var isStandby: Bool { sql.isStandby }

  package var host: (any ReplicationHost)? {
    get { replication.host }
    set { replication.host = newValue }
  }

  /// The server-level values of the settings that `ALTER SYSTEM` can change.
  package var settings: [String: String] {
    get { replication.settings }
    set { replication.settings = newValue }
  }

  // MARK: - WAL

  package var endLSN: UInt64 { sql.database.log.log?.endLSN ?? 0 }
  package var flushLSN: UInt64 { sql.database.log.log?.durableLSN ?? 0 }
  package var replayLSN: UInt64 { replication.redo?.replayLSN ?? flushLSN }

  /// Whether recovery would give new sessions the same data, and leave replay in the same state.
  package var survivesRestart: Bool {
    sql.failure == nil && replayLSN == endLSN && !isReplayPaused && heldCommitCount == 0
      && (isStandby || !sql.database.log.hasAdvancedSequences)
  }

  /// Checkpoints retain the WAL starting at this LSN.
  package var retainedLSN: UInt64 {
    get { replication.retainedLSN }
    set { replication.retainedLSN = newValue }
  }

  package func flush() throws(EngineError) {
    do throws(StorageError) {
      try sql.database.log.sync(now: sql.environment.time.nowMilliseconds)
    } catch { throw error.engineError }
  }

  /// The flushed records starting at an LSN; nil if they have been removed or are unreadable.
  package func records(from lsn: UInt64) -> [WALRecord]? { sql.records(from: lsn) }

  /// The transactions that committed at or after an LSN.
  package func transactions(from lsn: UInt64) -> [DiscardedTransaction] {
    sql.committedTransactions(from: lsn)
  }

  // MARK: - Primary

  /// Makes held commits visible once the standbys have confirmed them.
  package func releaseCommits(where isConfirmed: (CommitWait) -> Bool) {
    sql.releaseCommits { isConfirmed($0.wait) }
  }

  package var heldCommitCount: Int { replication.heldCommits.count }

  /// Writes the first record of a new timeline.
  package func logEndOfRecovery() throws(EngineError) {
    sql.database.log.append(counters: sql.database.counters, evenIfUnchanged: true)
    try flush()
  }

  package var nextTransactionID: Int { Int(sql.database.transactions.nextID) }

  package func skipTransactions(to id: Int) throws(EngineError) {
    sql.database.transactions.skip(to: TransactionID(id))
    try logEndOfRecovery()
  }

  /// Loses what PostgreSQL's WAL does not have, after crash recovery or a promotion.
  package func discardUnloggedState(isPromotion: Bool) throws(EngineError) {
    try sql.discardUnloggedState(dropsSlots: isPromotion)
    try flush()
  }

  /// - Returns: whether there are any.
  package func resetUnloggedRelations() throws(EngineError) -> Bool {
    try sql.resetUnloggedRelations()
  }

  package func terminateDrivers() {
    for session in sql.sessions where session.isDriver { sql.terminate(session) }
  }

  // MARK: - Standby

  /// Appends and flushes the records that directly follow the end of the WAL, and ignores the
  /// others.
  package func receive(_ records: [WALRecord]) throws(EngineError) {
    guard let redo = replication.redo, let log = sql.database.log.log else { return }
    for record in records where record.lsn == log.endLSN {
      log.append(record.payload)
      redo.backlog.append(record)
    }
    try flush()
  }

  package var isReplayPaused: Bool { replication.redo?.isPaused == true }

  /// Replays the received WAL unless replay is paused.
  /// - Parameter cancelsConflicts: whether to cancel transactions that use a table that replay must
  ///   change.
  /// - Returns: false if replay has stopped because of such a transaction.
  /// - Throws: if a record cannot be applied to the running engine. It must then be reopened.
  package func replay(cancelsConflicts: Bool) throws(EngineError) -> Bool {
    guard let redo = replication.redo, !redo.isPaused else { return true }
    return try redo.replay(in: sql, cancelsConflicts: cancelsConflicts)
  }

  /// Replays all received WAL and makes the engine writable. Its sessions stay open.
  /// - Returns: false if the engine must instead be reopened as a primary, to restore the locks of
  ///   prepared transactions.
  package func promote() throws(EngineError) -> Bool {
    guard let redo = replication.redo else { return true }
    _ = try redo.replay(in: sql, cancelsConflicts: true)
    guard !redo.hasPrepared else { return false }
    (replication.redo, replication.promotedLSN) = (nil, redo.replayLSN)
    redo.finish(in: sql)
    return true
  }

  // MARK: - Sessions

  /// Removes and returns the standby confirmation that the session's last statement is waiting for.
  package func takeCommitWait(of session: any Session) -> CommitWait? {
    (session as? SQLSession)?.commitWait.take()
  }

  /// Shows a session's wait for standbys in `pg_stat_activity`, and lets signals end it.
  package func setAwaitingStandbys(_ isWaiting: Bool, in session: any Session) {
    (session as? SQLSession)?.isAwaitingStandbys = isWaiting
  }

  /// Removes and returns the waits for standbys that `pg_cancel_backend` has ended, and those that
  /// `pg_terminate_backend` has ended with an error.
  package func takeSignaledWaits() -> [(session: String, error: EngineError?)] {
    exchange(&replication.signaledWaits, with: [])
  }

  /// Opens a session with the settings and prepared statements of a client's previous one.
  package func openSession(continuing previous: any Session) -> any Session {
    let opened = sql.openSession(named: previous.name)
    guard let old = previous as? SQLSession, let new = opened as? SQLSession else { return opened }
    new.settings = old.transaction == nil ? old.settings : old.settingsAtBegin
    new.resultFormats = old.resultFormats
    for (name, entry) in old.prepared.sorted { new.prepared[name] = entry }
    new.prepared.forgetPlans()
    return opened
  }
}

extension SQLEngine {
  private static let shownChangeCountMax = 3

  func records(from lsn: UInt64) -> [WALRecord]? {
    var records: [WALRecord] = []
    do throws(StorageError) {
      try database.log.log?.visitDurable(from: lsn) { (entry) throws(StorageError) in
        records.append(WALRecord(lsn: entry.lsn, endLSN: entry.endLSN, payload: entry.payload))
      }
    } catch { return nil }
    return records
  }

  func committedTransactions(from lsn: UInt64) -> [DiscardedTransaction] {
    let session = SQLSession(name: "rewind", number: 0, engine: self)
    var changes: [TransactionID: (shown: [String], count: Int)] = [:]
    var found: [DiscardedTransaction] = []
    for entry in records(from: lsn) ?? [] {
      guard let record = try? LogRecord(entry.payload) else { continue }
      switch record {
      case .change(_, let writer), .object(_, let writer):
        var own = changes[writer.transaction] ?? (shown: [], count: 0)
        own.count += 1
        if own.count <= Self.shownChangeCountMax {
          let words = LogRecordSummary(record, database, session)
          var parts = [words.operation, words.target]
          if case .change = record { parts.append(words.change) }
          own.shown.append(parts.filter { !$0.isEmpty }.joined(separator: " "))
        }
        changes[writer.transaction] = own
      case .commit(let end):
        var own = changes.removeValue(forKey: end.transaction) ?? (shown: ["COMMIT"], count: 0)
        let omittedCount = own.count - own.shown.count
        if omittedCount > 0 { own.shown.append(counted(omittedCount, "more record")) }
        found.append(
          DiscardedTransaction(
            lsn: entry.lsn, id: end.transaction, changes: own.shown.joined(separator: "; ")))
      default: break
      }
    }
    return found
  }
}
