import EngineAPI
import Storage

/// Checkpoints, which write a snapshot so that the log can be truncated.
extension KeyValueEngine {
  /// Writes a full snapshot and deletes the log records that precede it.
  func checkpoint() throws(EngineError) {
    do throws(StorageError) {
      try repairLog()
      try writeSnapshot()
    } catch {
      keyspace.statistics.pointee.hasLastSaveFailed = true
      throw .notLogged(error)
    }
  }

  func writeSnapshot() throws(StorageError) {
    guard let log = store.log else { return }
    assert(transactionRecord?.isEmpty != false, "replay must not repeat changes in the snapshot")
    let start = environment.time.monotonicNanoseconds
    try store.sync(at: environment.time.nowMilliseconds)
    try log.checkpoint(SnapshotFile.format) { (writer) throws(StorageError) in
      try SnapshotFile.write(keyspace, to: &writer)
    }
    let duration = environment.time.monotonicNanoseconds &- start
    keyspace.statistics.pointee.lastSnapshotDurationSeconds = Int(duration / 1_000_000_000)
    noteSnapshot()
  }

  func noteSnapshot() {
    keyspace.statistics.pointee.hasLastSaveFailed = false
    keyspace.statistics.pointee.changeCountAtSnapshot = keyspace.changeCount
    keyspace.statistics.pointee.lastSnapshotSeconds = environment.time.nowMilliseconds / 1000
  }
}
