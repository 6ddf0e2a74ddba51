import EngineAPI
import Storage

/// What sessions tell the log.
extension SQLEngine {
  var microseconds: Int64 {
    environment.time.nowMicroseconds - SQLSession.epochMicroseconds
  }

  /// Logs a commit, and does what the session's durability promises, before anyone sees it.
  /// - Throws: if the disk refuses. The transaction has then been taken back.
  func makeDurable(_ transaction: Transaction, of session: SQLSession) throws(EngineError) {
    let log = database.log
    guard log.isWriting(transaction.id) || log.hasMovedSequences || log.hasStatistics else {
      return
    }
    try append(.commit, transaction, of: session, session.durability)
    log.forget(transaction.id)
  }

  /// Logs that a transaction is prepared. Whoever hears of that relies on it, so it is durable.
  /// - Throws: as ``makeDurable(_:of:)``.
  func makePrepared(
    _ transaction: Transaction, of session: SQLSession, _ state: PreparedTransaction.State
  ) throws(EngineError) {
    // It has to end by a record even if it has written nothing.
    database.log.writing.insert(transaction.id)
    try append(.prepare, transaction, of: session, .fsync, state)
  }

  /// Logs that a prepared transaction is rolled back, or it would be there after a power cut.
  /// - Throws: if the disk refuses. It is still prepared then.
  func makeRolledBack(_ transaction: Transaction, of holder: SQLSession) throws(EngineError) {
    try append(.abort, transaction, of: holder, .fsync)
    database.log.forget(transaction.id)
  }

  /// - Parameter kind: of the record by which the transaction ends or is prepared.
  private func append(
    _ kind: LogRecord.Kind, _ transaction: Transaction, of session: SQLSession,
    _ durability: Durability, _ state: PreparedTransaction.State? = nil
  ) throws(EngineError) {
    let log = database.log
    let isWriting = log.isWriting(transaction.id)
    log.hasStatistics = false
    let moved = log.movedSequences
    let start = log.ownRecords(of: transaction.id) ?? log.log?.endLSN ?? 0
    log.appendSequences(database.sequences)
    let place = isWriting ? log.log?.endLSN : nil
    if isWriting {
      log.append(
        kind, transaction.id, transaction.liveIDs, time: microseconds, database.counters, state)
    }
    if log.reserve.isDiskFull, !transaction.catalogChanges.isEmpty {
      // DROP and TRUNCATE have to be logged before a checkpoint can free their space.
      _ = log.reserve.release(on: environment.disk)
    }
    do throws(StorageError) {
      try log.commit(
        durability, at: kind == .commit ? place : nil, isSettledLater: replication == nil)
      log.reserve.isDiskFull = false
    } catch {
      if isWriting, error.isOutOfSpace, log.withdraw(from: start, movedSequences: moved, kind) {
        log.reserve.isDiskFull = true
        throw .diskFull(error)
      }
      try takeBack(after: error)
      session.forgetTransaction()
      throw .notDurable(error, isPrepared: session.isHolder)
    }
  }

  /// Logs that a transaction, or its newest parts, are rolled back.
  func log(end ids: [TransactionID], of transaction: Transaction) {
    let log = database.log
    guard !ids.isEmpty, log.isWriting(transaction.id) else { return }
    log.append(.abort, transaction.id, ids, time: microseconds, database.counters)
    if ids.first == transaction.id { log.forget(transaction.id) }
  }

  /// Logs a change of the catalog that has been made.
  func log(_ change: CatalogChange, of transaction: Transaction) {
    guard change.before?.isLogged ?? change.after?.isLogged ?? false else { return }
    database.log.append(
      change.id, before: change.before.map(ObjectCodec.encoded),
      after: change.after.map(ObjectCodec.encoded),
      by: LogRecord.Writer(transaction: transaction.id, part: change.writer))
  }
}

extension EngineError {
  static let diskFullCode = "53100"

  /// A commit for which the disk has no room; nothing else is lost.
  static func diskFull(_ error: StorageError) -> EngineError {
    EngineError(
      diskFullCode, .device, "could not write to the log: \(error.description)",
      hint: "To free space, DROP or TRUNCATE tables that you do not need, and then run CHECKPOINT.")
  }

  /// A commit that the disk refused.
  /// - Parameter isPrepared: it was to end a transaction that is prepared.
  static func notDurable(_ error: StorageError, isPrepared: Bool = false) -> EngineError {
    EngineError(
      "58030", .device,
      "could not write to the log: \(error.description); the transaction "
        + (isPrepared ? "is still prepared" : "was rolled back"),
      hint: "Changes that were not durable were rolled back, and the database was reloaded from "
        + "disk.")
  }

  /// What is on disk is not known any more.
  static func logBroken(_ error: StorageError) -> EngineError {
    EngineError(
      "58030", .device,
      "could not write to the log or undo the partial write: \(error.description)",
      hint: "Reopen the database to find out whether the last transaction committed.")
  }
}
