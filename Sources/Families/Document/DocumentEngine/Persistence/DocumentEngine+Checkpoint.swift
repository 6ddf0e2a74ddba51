import EngineAPI
import Storage

/// Checkpoints, and what a disk that refuses has left to do.
extension DocumentEngine {
  /// MongoDB calls its write-ahead log the journal.
  static let walPrefix = "journal"
  /// **Source:** MongoDB 7.0 manual, "Journaling": a write under `majority` is synced before it is
  /// acknowledged, and any other write within 100 ms.
  static let walPolicy = LogPolicy(syncIntervalMilliseconds: 100)

  func syncWAL() throws(StorageError) { try wal?.sync(at: environment.time.nowMilliseconds) }

  /// Writes a checkpoint and drops the journal before it.
  func checkpoint() throws(EngineError) {
    try heal()
    let stable = try stableCatalog()
    do throws(StorageError) {
      try syncWAL()
      // A rollback changes the oplog without adding to the journal.
      try wal?.checkpoint(CheckpointFile.format, rewrites: replica != nil) {
        (writer) throws(StorageError) in
        try CheckpointFile.write(stable, operations, stable: replica?.stableTimestamp, to: &writer)
      }
    } catch { throw error.engineError }
  }

  func checkpointIfDue() {
    guard walFailure == nil, wal?.isCheckpointDue == true else { return }
    do throws(EngineError) { try checkpoint() } catch { wal?.postponeCheckpoint() }
  }

  /// Reads everything from the disk, as opening does.
  func read() throws(StorageError) {
    let recovery = Recovery(self)
    let log = try recovery.run()
    catalog = recovery.catalog
    let clock = operations.clock
    operations = recovery.operations
    operations.clock = clock
    if let (stable, timestamp) = recovery.stable {
      replica = replica ?? ReplicaState()
      replica?.reset(to: stable, at: timestamp, hasIndexes: false)
    }
    recoveryReport = recovery.report
    wal = log
    expiryIdle = nil
  }

  /// A change could not be made durable and is not to be acknowledged: everything is read anew from
  /// the disk, which never held the change.
  func takeBack(after error: StorageError) {
    walFailure = error
    if case .interrupted = error {} else { replica?.failure = error.engineError }
    do throws(StorageError) {
      try readBack()
    } catch {
      // It is tried again before the next command.
    }
  }

  private func readBack() throws(StorageError) {
    try wal?.rollBackAfterError()
    try read()
    walFailure = nil
  }

  /// Does what a disk that refused has left to do.
  func heal() throws(EngineError) {
    guard walFailure != nil else { return }
    do throws(StorageError) { try readBack() } catch { throw error.engineError }
  }
}
