import Core
import Storage

/// The journal: what each statement did, before anyone is told that it did.
///
///     DocumentWriter ─► operations ─┬─► WriteAheadLog ─► disk
///                                   └─► OperationLog (the newest, for change streams)
///
/// **Source:** MongoDB 7.0 manual, "Journaling": writes under `majority` are on disk before they
/// are answered; others follow within 100 ms.
final class Journal {
  static let prefix = "journal"
  static let syncIntervalMilliseconds: Int64 = 100
  /// A checkpoint is made by itself when the log is as large as this, and as the last checkpoint.
  static let checkpointSizeBytesMin = 64 << 20

  /// Nil until recovery has read it.
  var log: WriteAheadLog?
  /// A change that the disk refused is still in memory: everything is to be read anew.
  var failure: StorageError?
  /// Of the last checkpoint.
  var checkpointSizeBytes = 0
  /// Records since the engine was opened, and those a power cut would lose.
  private(set) var recordCount = 0

  /// Adds a record.
  func append(_ batch: [UInt8]) {
    recordCount += 1
    log?.append(batch)
  }

  /// Hands everything to the disk, and waits for it if that was promised.
  func commit(isDurable: Bool, now: Int64) throws(StorageError) {
    guard let log else { return }
    if isDurable {
      try sync(now: now)
    } else if log.bufferedSizeBytes > 256 << 10 {
      try log.write()
    }
  }

  func sync(now: Int64) throws(StorageError) {
    log?.lastSyncMilliseconds = now
    try log?.sync()
  }

  var wantsCheckpoint: Bool {
    guard let log, failure == nil else { return false }
    return log.segmentSizeBytes > max(Self.checkpointSizeBytesMin, checkpointSizeBytes)
  }
}
