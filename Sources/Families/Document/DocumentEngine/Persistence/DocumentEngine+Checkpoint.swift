import EngineAPI
import Storage

/// Checkpointing, and recovery from failed journal writes.
extension DocumentEngine {
  /// MongoDB calls its write-ahead log the journal.
  static let walPrefix = "journal"
  /// **Source:** MongoDB 7.0 manual, "Journaling": a write under `majority` is synced before it is
  /// acknowledged, and any other write within 100 ms.
  static let walPolicy = LogPolicy(syncIntervalMilliseconds: 100)

  func syncWAL() throws(StorageError) { try wal?.sync(at: environment.time.nowMilliseconds) }

  /// Writes a checkpoint and truncates the journal up to it.
  func checkpoint() throws(EngineError) {
    try recoverFromWALFailure()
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
    // An oversized entry stays in the oplog until the next write, and would be written twice.
    let newestSizeBytes = operations.live.last?.bytes.count ?? 0
    if newestSizeBytes > OperationLog.sizeBytesMax, wal?.segmentSizeBytes ?? 0 < 2 * newestSizeBytes
    {
      return
    }
    do throws(EngineError) { try checkpoint() } catch { wal?.postponeCheckpoint() }
  }

  /// Loads the catalog and the oplog from disk by running recovery, as at startup.
  func loadFromDisk() throws(StorageError) {
    let recovery = Recovery(self)
    let log = try recovery.run()
    if let itemRecorder { catalog.reportReplacement(by: recovery.catalog, to: itemRecorder) }
    recovery.catalog.adoptCollections(of: catalog)
    for transaction in openTransactions { recovery.catalog.reserveIDs(of: transaction) }
    catalog = recovery.catalog
    catalog.itemRecorder = itemRecorder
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

  /// Rolls back a change that could not be made durable by reloading the state from disk. The
  /// change must not be acknowledged.
  func rollBack(after error: StorageError) {
    walFailure = error
    if case .interrupted = error {} else { replica?.failure = error.engineError }
    do throws(StorageError) {
      try reloadFromDisk()
    } catch {
      // The reload is retried before the next command.
    }
  }

  private func reloadFromDisk() throws(StorageError) {
    try wal?.rollBackAfterError()
    try loadFromDisk()
    walFailure = nil
  }

  /// Retries the reload from disk if a journal failure is still pending.
  func recoverFromWALFailure() throws(EngineError) {
    guard walFailure != nil else { return }
    do throws(StorageError) { try reloadFromDisk() } catch { throw error.engineError }
  }
}
