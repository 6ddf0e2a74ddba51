import EngineAPI
import SQLSyntax
import Storage

/// WAL logging of commits, prepares, aborts and catalog changes.
extension SQLEngine {
  var microseconds: Int64 {
    environment.time.nowMicroseconds - DateTimeText.epochMicroseconds
  }

  /// Logs a commit at the session's durability level, before the commit becomes visible.
  /// - Throws: if the disk write fails. The transaction has then been rolled back.
  func makeDurable(_ transaction: Transaction, of session: SQLSession) throws(EngineError) {
    let log = database.log
    guard log.isWriting(transaction.id) || log.hasAdvancedSequences || log.hasMaintenance else {
      return
    }
    try append(.commit, transaction, of: session, session.durability)
    log.forget(transaction.id)
  }

  /// Logs PREPARE TRANSACTION. The record is always fsynced, because the coordinator relies on it.
  /// - Throws: as ``makeDurable(_:of:)``.
  func logPrepare(
    _ transaction: Transaction, of session: SQLSession, _ state: PreparedState
  ) throws(EngineError) {
    // A prepared transaction needs a commit or abort record even if it has written nothing.
    database.log.writing.insert(transaction.id)
    try append(.prepare, transaction, of: session, .fsync, state)
  }

  /// Logs and fsyncs ROLLBACK PREPARED, so that the transaction does not reappear after a power
  /// loss.
  /// - Throws: if the disk write fails. The transaction then remains prepared.
  func logRollbackPrepared(_ transaction: Transaction, of holder: SQLSession) throws(EngineError) {
    try append(.abort, transaction, of: holder, .fsync)
    database.log.forget(transaction.id)
  }

  /// - Parameter kind: the type of record to write: commit, abort or prepare.
  private func append(
    _ kind: LogRecord.Kind, _ transaction: Transaction, of session: SQLSession,
    _ durability: Durability, _ state: PreparedState? = nil
  ) throws(EngineError) {
    let log = database.log
    let isWriting = log.isWriting(transaction.id)
    log.hasMaintenance = false
    database.walPositions.updateShift()
    let moved = log.advancedSequences
    let start = log.bufferedRunStart(of: transaction.id) ?? log.log?.endLSN ?? 0
    log.appendSequences(database.sequences)
    let recordLSN = isWriting ? log.log?.endLSN : nil
    if isWriting {
      log.append(
        kind, transaction.id, transaction.liveIDs, time: microseconds, database.counters, state)
    }
    if log.reserve.isDiskFull, !transaction.catalogChanges.isEmpty {
      // DROP and TRUNCATE have to be logged before a checkpoint can free their space.
      _ = log.reserve.release(on: environment.disk)
    }
    do throws(StorageError) {
      // A cluster's node writes at once, so that a full disk fails this commit and no other.
      let isFlushedLater = replication == nil && !environment.isClusterNode
      try log.commit(
        durability, at: kind == .commit ? recordLSN : nil, isFlushedLater: isFlushedLater)
      log.reserve.isDiskFull = false
    } catch {
      if isWriting, error.isOutOfSpace, log.withdraw(from: start, advancedSequences: moved, kind) {
        log.reserve.isDiskFull = true
        throw .diskFull(error)
      }
      try reloadFromDisk(after: error)
      session.forgetTransaction()
      throw .notDurable(error, isPrepared: session.isHolder)
    }
  }

  /// Logs the rollback of a transaction or of its most recent subtransactions.
  func log(end ids: [TransactionID], of transaction: Transaction) {
    let log = database.log
    guard !ids.isEmpty, log.isWriting(transaction.id) else { return }
    log.append(.abort, transaction.id, ids, time: microseconds, database.counters)
    if ids.first == transaction.id { log.forget(transaction.id) }
  }

  /// Logs a catalog change that has already been applied.
  func log(_ change: CatalogChange, of transaction: Transaction) {
    guard change.before?.isLogged ?? change.after?.isLogged ?? false else { return }
    database.log.append(
      change.id, before: change.before.map(ObjectCodec.encoded),
      after: change.after.map(ObjectCodec.encoded),
      by: LogRecord.Writer(transaction: transaction.id, part: change.writer))
  }
}

extension EngineError {
  /// The error for a commit that failed because the disk is full. No other data is lost.
  static func diskFull(_ error: StorageError) -> EngineError {
    EngineError(
      .diskFull, .device, "could not write to the log: \(error.description)",
      hint: "To free space, DROP or TRUNCATE tables that you do not need, and then run CHECKPOINT.")
  }

  /// The error for a commit whose disk write failed.
  /// - Parameter isPrepared: whether the write would have ended a prepared transaction.
  static func notDurable(_ error: StorageError, isPrepared: Bool = false) -> EngineError {
    EngineError(
      .ioError, .device,
      "could not write to the log: \(error.description); the transaction "
        + (isPrepared ? "is still prepared" : "was rolled back"),
      hint: "Changes that were not durable were rolled back, and the database was reloaded from "
        + "disk.")
  }

  /// The error for a failed WAL write that could not be undone, which leaves the disk state
  /// unknown.
  static func logBroken(_ error: StorageError) -> EngineError {
    EngineError(
      .ioError, .device,
      "could not write to the log or undo the partial write: \(error.description)",
      hint: "Reopen the database to find out whether the last transaction committed.")
  }
}
