import EngineAPI

/// The end of a log as recovery found it, with which identical files open without being read.
public struct RecoveredLog {
  private let prefix: String
  private let fileName: String
  private let segment: Range<WriteAheadLog.LSN>
  private let segmentRecordCount: Int
  private let newest: RecordRing
  private let policy: LogPolicy
  private let checkpointSizeBytes: Int

  /// - Precondition: nothing has been appended to the log since its recovery.
  public init(_ log: WriteAheadLog) {
    assert(log.endLSN == log.durableLSN && log.syncCount == 0, "the log has just been recovered")
    (prefix, fileName, segment) = (log.prefix, log.fileName, log.segmentBase..<log.endLSN)
    (segmentRecordCount, newest) = (log.segmentRecordCount, log.newest)
    (policy, checkpointSizeBytes) = (log.policy, log.checkpointSizeBytes)
  }

  /// Opens the log on a disk with the same files, and syncs it as recovery does.
  /// - Parameter now: when the first sync interval starts.
  public func open(on disk: any Disk, now: Int64) throws(StorageError) -> WriteAheadLog {
    let file = try onDisk { () throws(DiskError) in
      try disk.syncNames()
      let file = try disk.open(fileName, create: false)
      try file.sync()
      return file
    }
    let log = WriteAheadLog(
      disk: disk, prefix: prefix, file: file, fileName: fileName, base: segment.lowerBound,
      end: segment.upperBound)
    (log.segmentRecordCount, log.newest) = (segmentRecordCount, newest)
    (log.policy, log.checkpointSizeBytes) = (policy, checkpointSizeBytes)
    log.lastSyncMilliseconds = now
    return log
  }
}
