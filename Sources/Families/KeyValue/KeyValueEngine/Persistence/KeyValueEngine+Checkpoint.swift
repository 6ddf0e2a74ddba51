import EngineAPI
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

  func writeSnapshot() throws(StorageError) {
    guard let log = store.log else { return }
    try store.sync(at: environment.time.nowMilliseconds)
    try log.checkpoint(SnapshotFile.format) { (writer) throws(StorageError) in
      try SnapshotFile.write(keyspace, to: &writer)
    }
    noteSnapshot()
  }

  func noteSnapshot() {
    keyspace.statistics.pointee.changeCountAtSnapshot = keyspace.changeCount
    keyspace.statistics.pointee.lastSnapshotSeconds = environment.time.nowMilliseconds / 1000
  }
}
