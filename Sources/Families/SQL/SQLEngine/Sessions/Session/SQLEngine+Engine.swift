import EngineAPI
import SQLSyntax
import Storage

/// The `Engine` operations that the shell calls between statements.
extension SQLEngine {
  func advance() throws(EngineError) {
    terminateIdleSessions()
    endOverdueWaits()
    let (log, now) = (database.log, environment.time.nowMilliseconds)
    let isCommitDue = log.nextSyncMilliseconds.map { $0 <= now } ?? false
    // In a cluster, the durable WAL must not depend on idle time.
    guard failure == nil, isCommitDue || replication == nil && log.hasOverdueRecords(now: now)
    else { return }
    do throws(EngineError) { try makeDurable() } catch {
      // If the disk is full, the sync is retried later, and the next writer gets the error.
      if error.sqlState != .diskFull { throw error }
    }
  }

  var nextDeadlineMilliseconds: Int64? {
    let sync = failure == nil ? database.log.nextSyncMilliseconds : nil
    let next = min(nextWaitDeadline ?? .max, idleCheckMilliseconds ?? .max, sync ?? .max)
    return next == .max ? nil : next
  }

  var restoreStatements: [String]? { statementStatistics.restoringCommand.map { [$0] } ?? [] }

  func flushBuffers() throws(EngineError) {
    isInteractive = true
    // Skip this in a cluster, where the WAL's contents must not depend on idle time.
    guard failure == nil, replication == nil, let log = database.log.log else { return }
    database.log.appendSequences(database.sequences)
    database.log.append(counters: database.counters)
    do throws(StorageError) { try log.write() } catch {
      if error.isOutOfSpace, database.log.deferWrite() {
        // The records of open transactions can wait for their commits, which report the error.
        guard database.log.hasUnwrittenCommit else { return }
        throw .diskFull(error)
      }
      try reloadFromDisk(after: error)
      throw .notDurable(error)
    }
  }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    if let failure { throw failure }
    stepCount += 1
    switch task {
    case .checkpoint:
      try checkpoint()
      return .tag("CHECKPOINT", notices: [])
    case .flush:
      try makeDurable()
      return .tag("FLUSH", notices: [])
    case .compact(let oneStep): return compact(oneStep: oneStep)
    }
  }

  var unsyncedWrites: UnsyncedWrites { database.log.unsyncedWrites }

  func close() throws(EngineError) {
    guard failure == nil else { return }
    database.log.appendSequences(database.sequences)
    if replication == nil { database.log.append(counters: database.counters) }
    try makeDurable()
    do throws(StorageError) { try database.log.log?.close() } catch { throw error.engineError }
  }

  /// Makes all acknowledged commits durable.
  private func makeDurable() throws(EngineError) {
    if database.walPositions.isModeled {
      database.walPositions.updateShift()
      database.log.appendSequences(database.sequences)
    }
    do throws(StorageError) {
      try database.log.sync(now: environment.time.nowMilliseconds)
    } catch {
      if error.isOutOfSpace, database.log.deferWrite() { throw .diskFull(error) }
      try reloadFromDisk(after: error)
      throw .notDurable(error)
    }
  }
}
