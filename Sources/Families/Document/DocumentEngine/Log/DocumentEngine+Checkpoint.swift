import Core
import Storage

/// Checkpoints, and what a disk that refuses has left to do.
extension DocumentEngine {
  /// Writes a checkpoint and drops the journal before it.
  ///
  /// The order makes every point in between recoverable: the journal is durable, then it goes on in
  /// a new segment, then the checkpoint is there under its name, and only then is anything removed.
  func checkpoint() throws(EngineError) {
    try heal()
    guard let log = journal.log else { return }
    do throws(StorageError) {
      try journal.sync(now: environment.time.nowMilliseconds)
      let lsn = log.endLSN
      try log.startSegment()
      if try CheckpointFile.format.newest(on: environment.disk) != lsn {
        journal.checkpointSizeBytes = try log.makingRoom { () throws(StorageError) in
          try writeCheckpoint(lsn)
        }
      }
      try log.removeSegments(before: lsn)
      try CheckpointFile.format.remove(before: lsn, on: environment.disk)
    } catch { throw error.engineError }
  }

  private func writeCheckpoint(_ lsn: UInt64) throws(StorageError) -> Int {
    let format = CheckpointFile.format
    do throws(StorageError) {
      let size = try CheckpointFile.write(catalog, operations, lsn: lsn, on: environment.disk)
      try format.publish(lsn: lsn, on: environment.disk)
      return size
    } catch {
      format.discard(on: environment.disk)
      throw error
    }
  }

  /// A checkpoint that nobody asked for: if it fails, the next one is tried when the journal has
  /// doubled.
  func checkpointIfDue() {
    guard journal.wantsCheckpoint else { return }
    do throws(EngineError) { try checkpoint() } catch {
      journal.checkpointSizeBytes = 2 * (journal.log?.segmentSizeBytes ?? 0)
    }
  }

  /// Reads everything from the disk, as opening does.
  func read() throws(StorageError) {
    let recovery = Recovery(self)
    let log = try recovery.run()
    catalog = recovery.catalog
    operations = recovery.operations
    recoveryReport = recovery.report
    journal.log = log
    expiryIdle = nil
  }

  /// A change could not be made durable and is not to be acknowledged: everything is read anew from
  /// the disk, which never held the change.
  func takeBack(after error: StorageError) {
    journal.failure = error
    do throws(StorageError) {
      try readBack()
    } catch {
      // It is tried again before the next command.
    }
  }

  private func readBack() throws(StorageError) {
    try journal.log?.rollBackToDurable()
    try read()
    journal.failure = nil
  }

  /// Does what a disk that refused has left to do.
  func heal() throws(EngineError) {
    guard journal.failure != nil else { return }
    do throws(StorageError) { try readBack() } catch { throw error.engineError }
  }
}
