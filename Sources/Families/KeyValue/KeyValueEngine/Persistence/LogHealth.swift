import EngineAPI
import Storage

/// The recovery work that is pending after a disk error. Writes are rejected until it is done.
/// Acknowledged writes stay in memory, and in the log's buffer if they never reached the disk.
///
/// **Source:** Redis, aof.c, flushAppendOnlyFile: under `everysec` a failed write is retried, and
/// writes are rejected in the meantime. **Differs:** under `always` Redis exits; Loupe rolls back
/// the change that could not be made durable.
enum LogHealth {
  case healthy
  /// Writing the buffer failed and must be retried.
  case writeDue(StorageError)
  /// A sync failed, so the file's contents are unknown. A full snapshot and a new log are needed.
  case rewriteDue(StorageError)
  /// A rejected change is still in the keyspace. The log must be truncated and reloaded.
  case rollBackDue(StorageError)

  var error: StorageError? {
    switch self {
    case .healthy: nil
    case .writeDue(let error), .rewriteDue(let error), .rollBackDue(let error): error
    }
  }

  var isHealthy: Bool { if case .healthy = self { true } else { false } }
}

extension KeyValueEngine {
  /// The delay before retrying a failed snapshot, because snapshots are large.
  static let rewriteIntervalMilliseconds: Int64 = 1000

  /// Runs before a change: does any pending recovery work and writes out the buffer. Under `always`
  /// it also syncs all earlier changes, so that a failure rolls back only the new change.
  /// - Throws: `MISCONF` while the disk is failing.
  func prepareLog() throws(EngineError) {
    do throws(StorageError) {
      try repairLog()
      let isSynced = keyspace.settings.pointee.logSync.isAlways
      try isSynced ? store.sync(at: environment.time.nowMilliseconds) : store.write()
    } catch {
      throw .notLogged(error)
    }
  }

  /// Performs the recovery work that is pending after a disk error.
  func repairLog() throws(StorageError) {
    switch store.health {
    case .healthy: return
    case .writeDue: try store.write()
    case .rewriteDue(let error):
      let now = environment.time.nowMilliseconds
      guard now >= store.nextRewriteMilliseconds else { throw error }
      store.nextRewriteMilliseconds = now + Self.rewriteIntervalMilliseconds
      try startNewLog()
      store.nextRewriteMilliseconds = 0
    case .rollBackDue: try truncateAndReload()
    }
    store.health = .healthy
  }

  /// Writes a full snapshot and starts a new log at an LSN past anything that the old log may hold.
  private func startNewLog() throws(StorageError) {
    guard let log = store.log else { return }
    let lsn = log.nextBase()
    try SnapshotFile.format.write(lsn: lsn, on: environment.disk) { (writer) throws(StorageError) in
      try SnapshotFile.write(keyspace, to: &writer)
    }
    try log.abandonSegment()
    noteSnapshot()
    // Remove the old files. If that fails, the next snapshot removes them.
    do throws(StorageError) {
      try log.removeSegments(before: lsn)
      try SnapshotFile.format.remove(before: lsn, on: environment.disk)
    } catch {}
  }

  /// Rolls back a change that could not be made durable and must not be acknowledged, by reloading
  /// the keyspace from disk, which never held the change.
  func rollBack(after error: StorageError) {
    store.health = .rollBackDue(error)
    do throws(StorageError) {
      try truncateAndReload()
      store.health = .healthy
    } catch {
      // The rollback is retried before the next change.
    }
  }

  private func truncateAndReload() throws(StorageError) {
    try store.log?.rollBackAfterError()
    try reload()
    keyspace.watches.marker?.noteRollback()
  }
}
