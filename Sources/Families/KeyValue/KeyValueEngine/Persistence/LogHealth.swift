import EngineAPI
import Storage

/// What a disk that refused has left to do. Until it is done nothing may be changed; what was
/// acknowledged before stays in memory, and in the log's buffer if it never reached the disk.
///
/// **Source:** Redis, aof.c, flushAppendOnlyFile: under `everysec` a failed write is tried again,
/// and changes are refused meanwhile. **Differs:** under `always` Redis ends; here the change that
/// could not be made durable is taken back.
enum LogHealth {
  case well
  /// The buffer was not taken. It is offered again.
  case writeDue(StorageError)
  /// A sync failed, so nobody knows what the file holds: all keys go into a snapshot, and the log
  /// begins anew.
  case rewriteDue(StorageError)
  /// A change that was refused is still among the keys: the log is cut back and read anew.
  case rollBackDue(StorageError)

  var error: StorageError? {
    switch self {
    case .well: nil
    case .writeDue(let error), .rewriteDue(let error), .rollBackDue(let error): error
    }
  }

  var isWell: Bool { if case .well = self { true } else { false } }
}

extension KeyValueEngine {
  /// Snapshots are large: after one that failed, the next is not tried before so many milliseconds.
  static let rewriteIntervalMilliseconds: Int64 = 1000

  /// Before a change: hands a full buffer to the disk, and does what is due. Under `always` all
  /// that was changed before must be durable, so that a change that fails is taken back alone.
  /// - Throws: `MISCONF` while the disk refuses.
  func prepareLog() throws(EngineError) {
    do throws(StorageError) {
      try heal()
      let isSynced = keyspace.settings.pointee.logSync.isAlways
      try isSynced ? store.sync(at: environment.time.nowMilliseconds) : store.write()
    } catch {
      throw .notLogged(error)
    }
  }

  /// Does what a disk that refused has left to do.
  func heal() throws(StorageError) {
    switch store.health {
    case .well: return
    case .writeDue: try store.write()
    case .rewriteDue(let error):
      let now = environment.time.nowMilliseconds
      guard now >= store.nextRewriteMilliseconds else { throw error }
      store.nextRewriteMilliseconds = now + Self.rewriteIntervalMilliseconds
      try beginLogAnew()
      store.nextRewriteMilliseconds = 0
    case .rollBackDue: try readBack()
    }
    store.health = .well
  }

  /// Puts all keys into a snapshot and begins a log behind everything that the old one may hold.
  private func beginLogAnew() throws(StorageError) {
    guard let log = store.log else { return }
    let lsn = log.nextBase()
    try SnapshotFile.format.write(lsn: lsn, on: environment.disk) { (writer) throws(StorageError) in
      try SnapshotFile.write(keyspace, to: &writer)
    }
    try log.abandonSegment()
    noteSnapshot()
    // What is old takes room; if it can't go now, the next snapshot removes it.
    do throws(StorageError) {
      try log.removeSegments(before: lsn)
      try SnapshotFile.format.remove(before: lsn, on: environment.disk)
    } catch {}
  }

  /// A change could not be made durable and is not to be acknowledged: the keyspace is read anew
  /// from the disk, which never held the change.
  func takeBack(after error: StorageError) {
    store.health = .rollBackDue(error)
    do throws(StorageError) {
      try readBack()
      store.health = .well
    } catch {
      // It is tried again before the next change.
    }
  }

  private func readBack() throws(StorageError) {
    try store.log?.rollBackToDurable()
    try read()
  }
}
