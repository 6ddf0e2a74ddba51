import EngineAPI
import Storage

/// A commit log record: one mutation and the latest generated timestamp.
///
/// | field | encoding |
/// | --- | --- |
/// | last timestamp | zigzag varint |
/// | count of tables | varint |
/// | per table | its id and the count of its changes, varints |
/// | per put | 1, size and key, size and cell |
/// | per deletion | 2, size and first key, size and end, timestamp and time as zigzag varints |
struct CommitLogRecord: Equatable {
  var lastTimestamp: Int64
  var mutation: Mutation

  init(lastTimestamp: Int64, mutation: Mutation) {
    self.lastTimestamp = lastTimestamp
    self.mutation = mutation
  }

  var encoded: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: lastTimestamp)
    bytes.append(list: mutation.parts) { bytes, part in
      bytes.append(number: part.table)
      bytes.append(list: part.changes) { Self.append($1, to: &$0) }
    }
    return bytes
  }

  private static func append(_ change: Mutation.Change, to bytes: inout [UInt8]) {
    switch change {
    case .put(let key, let cell):
      bytes.append(1)
      bytes.append(sized: key)
      bytes.append(sized: cell)
    case .delete(let range, let timestamp, let time):
      bytes.append(2)
      bytes.append(sized: range.lower)
      bytes.append(sized: range.upper)
      bytes.append(number: timestamp)
      bytes.append(number: time)
    }
  }

  /// Decodes a record; nil if the payload is malformed.
  init?(_ payload: [UInt8]) {
    let record = payload.withUnsafeBytes { bytes -> CommitLogRecord? in
      do throws(RecordError) { return try Self.read(RecordReader(bytes)) } catch { return nil }
    }
    guard let record else { return nil }
    self = record
  }

  private static func read(_ bytes: RecordReader) throws(RecordError) -> CommitLogRecord {
    var reader = bytes
    let timestamp = try reader.signed()
    var mutation = Mutation()
    for _ in 0..<(try reader.count()) {
      let table: UInt32 = try reader.number()
      for _ in 0..<(try reader.count()) { mutation.add(try readChange(&reader), to: table) }
    }
    try reader.finish()
    return CommitLogRecord(lastTimestamp: timestamp, mutation: mutation)
  }

  private static func readChange(
    _ reader: inout RecordReader
  ) throws(RecordError) -> Mutation.Change {
    let kind = try reader.byte()
    let (first, second) = (try reader.array(), try reader.array())
    switch kind {
    case 1 where StoredCell.Header(second) != nil: return .put(key: first, cell: second)
    case 2:
      return .delete(
        KeyRange(first, second), timestamp: try reader.signed(),
        atMilliseconds: try reader.signed())
    default: throw reader.makeError("no change stands here")
    }
  }
}

/// When the commit log is synced to disk.
enum CommitLogSync: String, CaseIterable, Sendable {
  /// Sync before acknowledging each statement.
  case batch
  /// Sync once per second. A power failure can lose the last second of writes.
  case periodic

  static let periodMilliseconds: Int64 = 1000
}

/// The commit log that all tables share.
final class CommitLog {
  static let prefix = "commitlog"
  private static let limits = LogPolicy(
    syncIntervalMilliseconds: CommitLogSync.periodMilliseconds, bufferSizeBytesMax: 64 << 10)

  private let time: any TimeSource
  let log: WriteAheadLog
  let recovery: LogRecovery
  var policy: CommitLogSync = .periodic
  /// Whether a sync has failed, leaving the file's contents unknown.
  private(set) var isBroken = false
  private(set) var start: UInt64

  /// - Parameters:
  ///   - start: the LSN at which replay starts.
  ///   - visit: receives each record and its position.
  init(
    _ environment: Environment, from start: UInt64,
    visit: (CommitLogRecord, UInt64) throws(StorageError) -> Void
  ) throws(StorageError) {
    time = environment.time
    self.start = start
    (log, recovery) = try WriteAheadLog.open(
      on: PrefixDisk(environment.disk, prefix: Self.prefix, names: nil), prefix: Self.prefix,
      from: start
    ) { (lsn, payload) throws(StorageError) in
      guard let record = CommitLogRecord(payload) else {
        throw environment.disk.damage(
          in: Self.prefix, at: Int(lsn - start), "a record holds no mutation")
      }
      try visit(record, lsn + 1)
    }
    log.policy = Self.limits
    // A replica acknowledges a write before the buffers are flushed, and its disk may be full.
    if environment.isClusterNode { log.policy.bufferSizeBytesMax = 0 }
    log.lastSyncMilliseconds = environment.time.nowMilliseconds
  }

  var sizeBytes: Int { Int(log.endLSN - start) }

  /// Appends a record. If writing it fails, it is removed from the log.
  /// - Returns: the record's position, which the trees use to track flushed writes.
  func append(_ record: CommitLogRecord) throws(StorageError) -> UInt64 {
    let lsn = log.append(record.encoded)
    do throws(StorageError) {
      try policy == .batch ? log.write() : log.writeIfBufferIsFull()
    } catch {
      log.removeBuffered(from: lsn)
      throw error
    }
    if policy == .batch { try sync() }
    return lsn + 1
  }

  /// Writes the buffered records to the file without syncing.
  func write() throws(StorageError) { if !isBroken { try log.write() } }

  func sync() throws(StorageError) {
    guard !isBroken else { return }
    log.lastSyncMilliseconds = time.nowMilliseconds
    try log.write()
    do throws(StorageError) { try log.sync() } catch {
      isBroken = true
      throw error
    }
  }

  /// When the next sync is due; nil if there is nothing to sync.
  var nextSyncMilliseconds: Int64? { isBroken ? nil : log.nextSyncMilliseconds }

  /// Starts a new segment.
  /// - Returns: the segment's base LSN.
  func startSegment() throws(StorageError) -> UInt64 {
    try sync()
    try log.startSegment()
    return log.segmentBase
  }

  func removeSegments(before lsn: UInt64) throws(StorageError) {
    start = lsn
    try log.removeSegments(before: lsn)
  }

  /// Discards the log and starts a new one. All of its records must already be in SSTables.
  /// - Parameter position: the new log starts after this position.
  func restart(beyond position: UInt64) throws(StorageError) {
    let base = log.nextBase(beyond: position)
    try log.abandonSegment(beyond: position)
    isBroken = false
    start = base
    try log.removeSegments(before: base)
  }

  func close() throws(StorageError) {
    guard !isBroken else { return }
    try log.close()
  }
}
