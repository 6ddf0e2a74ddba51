import EngineAPI
import Storage

/// What the shell asks of the engine between statements.
extension DocumentEngine {
  func advance() throws(EngineError) {
    let now = environment.time.nowMilliseconds
    if walFailure == nil, wal?.isSyncDue(at: now) == true {
      do throws(StorageError) { try syncWAL() } catch { takeBack(after: error) }
    }
    resumeWaits()
    guard now >= nextExpiryMilliseconds else { return }
    nextExpiryMilliseconds = Self.nextMinute(now)
    if let idleUntil = expiryIdleUntil, now < idleUntil { return }
    try runExpiryMonitor(now)
  }

  var nextDeadlineMilliseconds: Int64? {
    let expiry = catalog.hasExpiry ? max(nextExpiryMilliseconds, expiryIdleUntil ?? .min) : nil
    return [wal?.nextSyncMilliseconds, nextWaitDeadlineMilliseconds].reduce(expiry) {
      (earliest, next) in next.map { min($0, earliest ?? .max) } ?? earliest
    }
  }

  func settle() throws(EngineError) {
    try heal()
    do throws(StorageError) { try wal?.write() } catch {
      takeBack(after: error)
      throw error.engineError
    }
  }

  var exposure: Exposure { wal?.exposure ?? .none }

  var recovery: any Snapshot { recoveryReport }

  var changeCount: Int? { changeCounter }

  func close() throws(EngineError) {
    try heal()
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
      try heal()
      do throws(StorageError) { try syncWAL() } catch {
        takeBack(after: error)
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
