import Core
import Storage

/// Snapshots that shorten the log.
extension KeyValueEngine {
  /// Writes a snapshot of everything and drops the log before it.
  func checkpoint() throws(EngineError) {
    do throws(StorageError) {
      try heal()
      try writeSnapshot()
    } catch {
      throw .notLogged(error)
    }
  }

  /// The order makes every point in between recoverable, and a disk that refuses harmless: the log
  /// is durable, then it goes on in a new segment, then the snapshot is there under its name, and
  /// only then is anything removed.
  func writeSnapshot() throws(StorageError) {
    guard let log = store.log else { return }
    try store.sync(at: environment.time.nowMilliseconds)
    let lsn = log.endLSN
    try log.startSegment()
    store.sizeAfterRewrite = log.segmentSizeBytes
    if try SnapshotFile.format.newest(on: environment.disk) != lsn {
      try log.makingRoom { () throws(StorageError) in
        try SnapshotFile.write(keyspace, lsn: lsn, on: environment.disk)
      }
    }
    noteSnapshot()
    try removeLog(before: lsn)
  }

  /// Removes what a snapshot has made needless.
  func removeLog(before lsn: UInt64) throws(StorageError) {
    try store.log?.removeSegments(before: lsn)
    try SnapshotFile.format.remove(before: lsn, on: environment.disk)
  }

  func noteSnapshot() {
    keyspace.statistics.pointee.changeCountAtSnapshot = keyspace.changeCount
    keyspace.statistics.pointee.lastSnapshotSeconds = environment.time.nowMilliseconds / 1000
  }

  /// - Returns: where the log goes on from; 0 without a snapshot.
  func loadNewestSnapshot() throws(StorageError) -> UInt64 {
    guard let lsn = try SnapshotFile.format.newest(on: environment.disk) else { return 0 }
    try SnapshotFile.load(lsn: lsn, into: keyspace, from: environment.disk)
    recoveryReport.snapshotFile = SnapshotFile.format.fileName(lsn: lsn)
    recoveryReport.snapshotKeyCount = keyspace.keyCount
    return lsn
  }
}
