import EngineAPI
import Storage

/// The log of the sql engine: what a transaction did, before anyone is told that it did.
///
///     Heap, SQLSession.put, sequences ─► records ─► WriteAheadLog ─► disk
///                                                       ▲
///     COMMIT ─► sequences that moved, commit record ────┘ synced before it is answered
///
/// Rows are logged where they are put: which version of which heap, with its values before and
/// after. Catalog objects are logged whole, before and after. A transaction is there after a crash
/// if its commit record is; what the others did is redone with the rest, and then undone
/// (``Recovery``).
///
/// Not logged: temporary tables, indexes (they are built from the rows), and which transactions
/// only read.
///
/// **Source:** ARIES (Mohan et al., 1992): repeat history, then undo the losers; PostgreSQL for
/// undo by the transaction's status alone, as versions are never overwritten.
final class TransactionLog {
  static let prefix = "wal"
  /// The buffer is handed to the disk when it is larger.
  static let bufferSizeBytesMax = 256 << 10

  /// Nil until recovery has read the log, and for a database that is being recovered.
  var log: WriteAheadLog?
  /// Why nothing can be written any more; nil while all is well.
  var failure: EngineError?
  /// On a standby the log holds only the primary's records.
  var isReadOnly = false
  /// Transactions that have records in the log and have not ended.
  var writing: Set<TransactionID> = []
  /// The row version that was written or deleted last. Views without arguments follow it.
  var lastChange: (heap: ObjectID, version: Int) = (0, 0)
  private var lastWriting = TransactionManager.none
  /// Where the records begin behind which there are none but ``lastWriting``'s.
  private var stretchStart: WriteAheadLog.LSN = 0
  /// Sequences that have moved since their last record.
  private(set) var movedSequences: Set<ObjectID> = []
  /// ANALYZE has written something since the last commit, which is to make it durable.
  var hasStatistics = false
  /// Commits that were answered and are not durable.
  private(set) var undurableCommitCount = 0
  /// COMMIT records since the last checkpoint, and those of them that a power cut would lose.
  private(set) var commitCount = 0
  private(set) var lostCommitCount = 0
  /// What the newest commits promised, by the places of their records.
  private(set) var promises: [(lsn: WriteAheadLog.LSN, durability: Durability)] = []
  static let promisesKeptMax = 16
  /// The end of the last commit that was acknowledged without a sync.
  private var asynchronousCommitEnd: WriteAheadLog.LSN = 0
  /// Among them are some that promised to be durable soon.
  private var hasGroup = false
  /// Of the records since then that hold many new rows, by their heaps.
  var loadedSizeBytes: [ObjectID: Int] = [:]
  /// Somebody follows the log: an UPDATE is there with all columns of its row, and what else only
  /// followers read.
  var hasFollowers = false
  /// Grows with every record that changes what somebody put into the database.
  private(set) var recordCount = 0
  private(set) var counters = LogRecord.Counters(nextObject: 0, nextTransaction: 0)
  var scratch: [UInt8] = []
  var reserve = DiskReserve()
  /// The buffer is handed to the disk when it is so large; more after the disk has refused it.
  private var earlyWriteSizeBytes = bufferSizeBytesMax

  /// Takes over a log that recovery has read.
  func adopt(_ log: WriteAheadLog, _ counters: LogRecord.Counters, commitCount: Int) {
    self.commitCount = commitCount
    self.log = log
    self.counters = counters
    movedSequences = []
  }

  /// Whether a transaction is among ``writing``.
  func isWriting(_ id: TransactionID) -> Bool { id == lastWriting || writing.contains(id) }

  // MARK: - Appending

  /// Begins a record of a transaction.
  @inline(__always)
  func begin(_ kind: LogRecord.Kind, _ writer: LogRecord.Writer) {
    if writer.transaction != lastWriting {
      lastWriting = writer.transaction
      stretchStart = log?.endLSN ?? 0
      writing.insert(writer.transaction)
    }
    scratch.removeAll(keepingCapacity: true)
    scratch.append(atMost: 1 + 2 * Varint.sizeBytesMax) { head in
      head.put(kind.head)
      head.put(varint: UInt64(writer.transaction))
      head.put(varint: UInt64(writer.part - writer.transaction))
    }
  }

  /// Begins a record that is no transaction's.
  func begin(_ kind: LogRecord.Kind) {
    lastWriting = TransactionManager.none
    scratch.removeAll(keepingCapacity: true)
    scratch.append(kind.head)
  }

  /// Puts the record that was begun into the log.
  @inline(__always)
  func end(isChange: Bool = true) {
    guard let log, failure == nil, !isReadOnly else { return }
    if isChange { recordCount += 1 }
    log.append(scratch)
    if log.bufferedSizeBytes >= earlyWriteSizeBytes { writeEarly(log) }
  }

  /// Hands a full buffer to the disk. If the disk refuses, the buffer stays as it is; the commit
  /// writes it again, and tells why that fails.
  private func writeEarly(_ log: WriteAheadLog) {
    do throws(StorageError) {
      try log.write()
      earlyWriteSizeBytes = Self.bufferSizeBytesMax
    } catch { earlyWriteSizeBytes = 2 * log.bufferedSizeBytes }
  }

  func append(
    _ id: ObjectID, before: [UInt8]?, after: [UInt8]?, by writer: LogRecord.Writer
  ) {
    begin(.object, writer)
    scratch.append(number: id)
    scratch.append(optional: before) { $0.append(sized: $1) }
    scratch.append(optional: after) { $0.append(sized: $1) }
    end()
  }

  /// Tells followers what no other record does.
  func append(_ note: DecodingNote) {
    begin(.note)
    note.append(to: &scratch)
    end()
  }

  func noteMoved(_ sequence: ObjectID) { movedSequences.insert(sequence) }

  /// Logs where sequences stand that have moved.
  func appendSequences(_ states: [ObjectID: SequenceState]) {
    guard !movedSequences.isEmpty else { return }
    for id in movedSequences.sorted() {
      guard let state = states[id] else { continue }
      begin(.sequence)
      scratch.append(number: id)
      scratch.append(number: state.last)
      scratch.append(flag: state.isCalled)
      end()
    }
    movedSequences.removeAll()
  }

  var hasMovedSequences: Bool { !movedSequences.isEmpty }

  func append<Number: FixedWidthInteger>(stretches: [Range<Number>]) {
    scratch.append(count: stretches.count)
    var last: Number = 0
    for stretch in stretches {
      scratch.append(count: Int(stretch.lowerBound - last))
      scratch.append(count: stretch.count)
      last = stretch.upperBound
    }
  }

  func append(counters new: LogRecord.Counters, evenIfUnchanged: Bool = false) {
    guard evenIfUnchanged || new != counters else { return }
    begin(.counters)
    appendCounters(new)
    end(isChange: false)
  }

  /// The newest checkpoint has these.
  func noteCheckpoint(_ counters: LogRecord.Counters) {
    self.counters = counters
    commitCount = 0
    loadedSizeBytes = [:]
  }

  private func appendCounters(_ new: LogRecord.Counters) {
    counters = new
    scratch.append(number: new.nextObject)
    scratch.append(number: new.nextTransaction)
  }

  /// Logs the end of a transaction, or of parts of it, or that it is prepared.
  func append(
    _ kind: LogRecord.Kind, _ transaction: TransactionID, _ ids: [TransactionID], time: Int64,
    _ counters: LogRecord.Counters, _ state: PreparedTransaction.State? = nil
  ) {
    if kind == .commit {
      commitCount += 1
      lostCommitCount += 1
    }
    begin(kind)
    scratch.append(atMost: 2 * Varint.sizeBytesMax) { head in
      head.put(varint: UInt64(transaction))
      head.put(signed: time)
    }
    append(stretches: LogRecord.TransactionEnd.stretches(ids))
    appendCounters(counters)
    state?.append(to: &scratch)
    end()
  }

  /// A transaction has ended; the next record may be another's with the same number no more.
  func forget(_ transaction: TransactionID) {
    writing.remove(transaction)
    if lastWriting == transaction { lastWriting = TransactionManager.none }
  }
}

// MARK: - Durability

/// What COMMIT promises.
enum Durability: String, CaseIterable, Sendable {
  /// The commit is on stable storage before it is answered.
  case fsync
  /// Commits go to stable storage together, ``syncIntervalMilliseconds`` later at most.
  case group
  /// Commits are handed to the disk, which does with them what it likes.
  case none

  /// As PostgreSQL's `wal_writer_delay`.
  static let syncIntervalMilliseconds: Int64 = 200
}

extension TransactionLog {
  /// More than this is not kept in memory until the disk has room again.
  static let pendingSizeBytesMax = 16 << 20

  /// After a write for which the disk had no room: lets its records wait for the next write.
  /// - Returns: false if there are too many.
  func deferWrite() -> Bool {
    guard let log, log.bufferedSizeBytes <= Self.pendingSizeBytesMax else { return false }
    do throws(StorageError) { try log.clearFailedWrite() } catch { return false }
    return true
  }

  /// Where the records begin that a transaction has appended without a break, as far as they are in
  /// memory only.
  func ownRecords(of transaction: TransactionID) -> WriteAheadLog.LSN? {
    guard let log, lastWriting == transaction else { return nil }
    return max(stretchStart, log.writtenLSN)
  }

  /// After a write for which the disk had no room: takes the records of a commit back, so that its
  /// transaction can be rolled back alone. All others wait for the next write.
  /// - Parameters:
  ///   - start: of what nobody needs but the transaction.
  ///   - sequences: that have records behind it.
  ///   - kind: of its last record.
  /// - Returns: false if that can't be done.
  func withdraw(
    from start: WriteAheadLog.LSN, movedSequences sequences: Set<ObjectID>, _ kind: LogRecord.Kind
  ) -> Bool {
    guard let log, log.writtenLSN <= start else { return false }
    log.removeBuffered(from: start)
    if kind == .commit {
      commitCount -= 1
      lostCommitCount -= 1
    }
    movedSequences.formUnion(sequences)
    return deferWrite()
  }

  /// Does for a commit record what was promised.
  /// - Parameter lsn: where it is; nil if only sequences or statistics are committed.
  /// - Parameter isSettledLater: whether `settle()` writes the buffer before the client's response.
  func commit(_ durability: Durability, at lsn: WriteAheadLog.LSN?, isSettledLater: Bool)
    throws(StorageError)
  {
    guard let log else { return }
    if let lsn {
      if promises.count == Self.promisesKeptMax { promises.removeFirst() }
      promises.append((lsn, durability))
    }
    switch durability {
    case .fsync: try sync(log)
    case .group, .none:
      undurableCommitCount += 1
      if durability == .group { hasGroup = true }
      try isSettledLater ? log.writeIfBufferIsFull() : log.write()
      asynchronousCommitEnd = log.endLSN
    }
  }

  var hasUnwrittenCommit: Bool { log.map { $0.writtenLSN < asynchronousCommitEnd } ?? false }

  private func sync(_ log: WriteAheadLog) throws(StorageError) {
    try log.sync()
    undurableCommitCount = 0
    lostCommitCount = 0
    hasGroup = false
  }

  /// Makes everything durable.
  func sync(now: Int64) throws(StorageError) {
    guard let log else { return }
    log.lastSyncMilliseconds = now
    try sync(log)
  }

  /// When the next sync is due; nil if none is.
  var nextSyncMilliseconds: Int64? {
    guard hasGroup, failure == nil, let log else { return nil }
    return log.lastSyncMilliseconds + Durability.syncIntervalMilliseconds
  }

  /// Whether the log has become long enough for a checkpoint. Rows that were loaded together and
  /// are still there do not count: a checkpoint would only write them once more.
  func wantsCheckpoint(_ heaps: [ObjectID: Heap]) -> Bool {
    guard let log, failure == nil else { return false }
    let excess = log.checkpointExcessBytes
    guard excess > 0 else { return false }
    var keptSizeBytes = 0
    for (id, size) in loadedSizeBytes {
      guard let heap = heaps[id], heap.versionCount > 0 else { continue }
      keptSizeBytes += size / heap.versionCount * heap.liveCount
    }
    return excess > keptSizeBytes
  }

  var exposure: Exposure {
    guard undurableCommitCount > 0, let log else { return .none }
    return Exposure(recordCount: undurableCommitCount, sizeBytes: log.unsyncedSizeBytes)
  }
}

extension LogRecord.TransactionEnd {
  /// Whether a number is among those that end.
  func includes(_ part: TransactionID) -> Bool {
    var low = 0
    var high = parts.count
    while low < high {
      let middle = (low + high) / 2
      if parts[middle].contains(part) { return true }
      if parts[middle].lowerBound < part { low = middle + 1 } else { high = middle }
    }
    return false
  }

  /// Ascending numbers as stretches.
  static func stretches(_ ids: [TransactionID]) -> [Range<TransactionID>] {
    var parts: [Range<TransactionID>] = []
    for id in ids {
      if let last = parts.last, last.upperBound == id {
        parts[parts.count - 1] = last.lowerBound..<(id + 1)
      } else {
        parts.append(id..<(id + 1))
      }
    }
    return parts
  }
}
