import EngineAPI
import Storage

/// Background work and lifecycle hooks that the shell calls between statements.
extension DocumentEngine {
  func advance() throws(EngineError) {
    abortOldTransactions()
    runTimers()
    let now = environment.time.nowMilliseconds
    guard now >= nextExpiryMilliseconds else { return }
    nextExpiryMilliseconds = Self.nextMinute(now)
    closeIdleCursors()
    endIdleLogicalSessions()
    if let idleUntil = expiryIdleUntil, now < idleUntil { return }
    try runExpiryMonitor(now)
  }

  /// The time of the next journal sync. None is scheduled while a write is paused, because a failed
  /// sync reloads the collections, which that write would not notice.
  private var nextSyncMilliseconds: Int64? {
    walFailure == nil && pausedCommands.allSatisfy(\.isReading) ? wal?.nextSyncMilliseconds : nil
  }

  func runTimers() {
    if let due = nextSyncMilliseconds, due <= environment.time.nowMilliseconds {
      do throws(StorageError) { try syncWAL() } catch { rollBack(after: error) }
    }
    resumeWaits()
  }

  var nextTimerMilliseconds: Int64? {
    let (sync, wait) = (nextSyncMilliseconds, nextWaitDeadlineMilliseconds)
    return sync.map { min($0, wait ?? .max) } ?? wait
  }

  var nextDeadlineMilliseconds: Int64? {
    let expiry = catalog.hasExpiry ? max(nextExpiryMilliseconds, expiryIdleUntil ?? .min) : nil
    return nextTimerMilliseconds.map { min($0, expiry ?? .max) } ?? expiry
  }

  func flushBuffers() throws(EngineError) {
    // Commands write their own journal records, so no pending reply depends on this flush.
    guard pausedCommands.isEmpty else { return }
    try recoverFromWALFailure()
    do throws(StorageError) { try wal?.write() } catch {
      rollBack(after: error)
      throw error.engineError
    }
  }

  var unsyncedWrites: UnsyncedWrites { wal?.unsyncedWrites ?? .none }

  var recovery: any ViewModel { recoveryReport }

  var restoreStatements: [String]? { parameters.restoreStatements }

  var changeCount: Int? { changeCounter }

  func close() throws(EngineError) {
    try recoverFromWALFailure()
    do throws(StorageError) {
      try syncWAL()
      try wal?.close()
    } catch { throw error.engineError }
  }

  func perform(_ task: MaintenanceTask) throws(EngineError) -> Outcome {
    switch task {
    case .checkpoint:
      try checkpoint()
      return .tag("CHECKPOINT", notices: [])
    case .flush:
      try recoverFromWALFailure()
      do throws(StorageError) { try syncWAL() } catch {
        rollBack(after: error)
        throw error.engineError
      }
      return .tag("FLUSH", notices: [])
    case .compact:
      throw EngineError(
        "unsupported", .unsupported, "the doc family keeps its data in memory: nothing to compact",
        hint: "\\checkpoint writes a snapshot and truncates the journal")
    }
  }
}
