import EngineAPI

/// What a ``SnapshotLog`` keeps: all of it is in memory, and changes by records.
public protocol LoggedStore: AnyObject {
  /// Takes in a record of the log, or a chunk of a snapshot.
  func apply(record: [UInt8]) throws(RecordFault)
  /// Hands over everything, in the order in which it can be taken in again.
  func write(to snapshot: inout CheckpointRecordWriter) throws(StorageError)
  /// How much there is: `3 nodes`.
  var contents: String { get }
  /// What a record did, in a few words.
  static func words(of record: [UInt8]) -> String
}

/// A store on its disk: a snapshot, and a log of what was committed since.
///
///     snapshot-<LSN>   everything there was at that LSN
///     log-<LSN>        a record for each commit since
///
/// A commit is durable before it is answered. If the disk refuses it, its record is cut off again.
public final class SnapshotLog {
  private let log: WriteAheadLog
  /// What opening found.
  public let recovery: SnapshotLogRecovery
  private let format: CheckpointFormat
  private let store: any LoggedStore

  /// Reads what is on the disk into a store.
  /// - Parameters:
  ///   - subject: whose log it is, for views.
  ///   - segmentSizeBytesMax: the log is shortened when it is as long as this, and as the snapshot.
  public init(
    _ format: CheckpointFormat, of store: any LoggedStore, on disk: any Disk, subject: String,
    segmentSizeBytesMax: Int
  ) throws(StorageError) {
    self.format = format
    self.store = store
    var recovery = SnapshotLogRecovery(subject: subject)
    let snapshot = try format.loadNewest(on: disk, apply: store.apply)
    if snapshot != nil { recovery.snapshotContents = store.contents }
    var newest: [(lsn: UInt64, record: [UInt8])] = []
    (log, recovery.log) = try WriteAheadLog.recover(
      on: disk, prefix: "log", after: snapshot,
      policy: LogPolicy(checkpointSizeBytesMin: segmentSizeBytesMax)
    ) { lsn, record in
      try store.apply(record: record)
      newest.append((lsn, record))
      if newest.count > SnapshotLogRecovery.shownCountMax { newest.removeFirst() }
    }
    recovery.records = newest.map {
      .init(lsn: $0.lsn, words: type(of: store).words(of: $0.record))
    }
    recovery.contents = store.contents
    self.recovery = recovery
  }

  /// Makes a record durable.
  public func commit(_ record: [UInt8]) throws(StorageError) {
    log.append(record)
    do throws(StorageError) { try log.sync() } catch {
      try log.rollBackToDurable()
      throw error
    }
  }

  public var needsCheckpoint: Bool { log.isCheckpointDue }

  /// Puts everything into a snapshot and begins the log behind it.
  public func checkpoint() throws(StorageError) {
    try log.checkpoint(format, contents: store.write)
  }
}

/// What an engine asks of its log.
extension SnapshotLog {
  public var exposure: Exposure { log.exposure }

  /// Hands all records to the system, without waiting for the disk.
  public func settle() throws(EngineError) {
    do throws(StorageError) { try log.write() } catch { throw error.engineError }
  }

  public func close() throws(EngineError) {
    do throws(StorageError) { try log.close() } catch { throw error.engineError }
  }

  /// The log as it is now, for a view.
  /// - Parameter policy: when records are made durable: `sync=every commit`.
  public func snapshot(policy: String) throws(EngineError) -> LogSnapshot {
    do throws(StorageError) {
      return try log.snapshot(
        subject: recovery.subject, policy: policy, countMax: 8, cut: recovery.log.cut,
        words: type(of: store).words)
    } catch { throw error.engineError }
  }
}
