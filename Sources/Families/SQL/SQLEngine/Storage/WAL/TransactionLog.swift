import EngineAPI
import Storage

/// The SQL engine's write-ahead log, which records a transaction's changes before its commit is
/// acknowledged.
///
///     Heap, SQLSession.put, sequences ─► records ─► WriteAheadLog ─► disk
///                                                       ▲
///     COMMIT ─► advanced sequences, commit record ──────┘ synced before the acknowledgment
///
/// A row change is logged with its heap, its version index, and its old and new values. Catalog
/// objects are logged as full before and after images. A transaction survives a crash if its commit
/// record does. The changes of other transactions are redone too, and then undone (``Recovery``).
///
/// Temporary tables, indexes (which are rebuilt from the rows) and read-only transactions are not
/// logged.
///
/// **Source:** ARIES (Mohan et al., 1992): repeat history, then undo the losers. As in PostgreSQL,
/// undo only sets the transaction's status, because row versions are never overwritten.
final class TransactionLog {
  /// The counters of pg_stat_wal.
  struct Statistics {
    /// The modeled WAL before the counters were reset.
    var earlierUsage = WALUsage()
    /// The number of writes before a commit, because the buffer was full.
    var fullBufferCount = 0
    /// The number of syncs before the counters were reset.
    var earlierSyncCount = 0
    var resetMicroseconds: Int64?
  }

  static let prefix = "wal"
  /// The WAL buffer is written to disk once it exceeds this size.
  static let bufferSizeBytesMax = 256 << 10

  /// The underlying WAL; nil until recovery has finished reading it.
  var log: WriteAheadLog?
  /// The error that prevents further writes; nil while the WAL is healthy.
  var failure: EngineError?
  /// Whether local writes are disabled, as on a standby, whose WAL holds only the primary's
  /// records.
  var isReadOnly = false
  /// Open transactions that have written WAL records.
  var writing: Set<TransactionID> = []
  /// The row version that was written or deleted last. Views without arguments follow it.
  var lastChange: (heap: ObjectID, version: Int) = (0, 0)
  private var lastWriter = TransactionManager.none
  /// The start of the run of consecutive records, all from ``lastWriter``, that ends the WAL.
  private var runStartLSN: WriteAheadLog.LSN = 0
  /// Sequences that have advanced since they were last logged.
  private(set) var advancedSequences: Set<ObjectID> = []
  /// Whether ANALYZE or VACUUM has logged records that the next commit must make durable.
  var hasMaintenance = false
  /// The number of commits that have been acknowledged but not yet synced.
  private(set) var unsyncedCommitCount = 0
  /// The number of commit records since the last checkpoint. `lostCommitCount` counts those that a
  /// power loss would lose.
  private(set) var commitCount = 0
  private(set) var lostCommitCount = 0
  /// The LSN and durability level of the most recent commits.
  private(set) var recentCommits: [(lsn: WriteAheadLog.LSN, durability: Durability)] = []
  static let recentCommitCountMax = 16
  /// The end of the last commit that was acknowledged without a sync.
  private var asynchronousCommitEnd: WriteAheadLog.LSN = 0
  /// Whether an unsynced commit has `group` durability, so that a timed sync is pending.
  private var hasPendingGroupCommit = false
  /// For each heap, the bytes of bulk insert records since the last checkpoint.
  var loadedSizeBytes: [ObjectID: Int] = [:]
  /// Whether the WAL has logical decoding consumers. If so, UPDATE records include all columns, and
  /// additional records are written for decoding.
  var hasLogicalConsumers = false
  /// Counts the records that change user data or definitions.
  private(set) var recordCount = 0
  private(set) var counters = LogRecord.Counters(nextObject: 0, nextTransaction: 0)
  var statistics = Statistics()
  let model = WALModel()
  /// The LSN of the model's start; nil until ``WALPositions`` reports one.
  var modelOrigin: Int64?
  /// The LSNs of the current segment's records, if they are not simply shifted positions.
  var anchors = LSNAnchors()
  /// The current segment's records that only store the shift of LSNs. Views leave them out.
  var shiftRecordCount = 0
  var scratch: [UInt8] = []
  var reserve = DiskReserve()
  /// The buffer size that triggers a write before commit. It is raised after a failed write.
  private var earlyWriteSizeBytes = bufferSizeBytesMax
  private let budget: StatementBudget
  /// When the records of open transactions were last known to be durable.
  private var lastCleanMilliseconds: Int64 = 0

  init(budget: StatementBudget) { self.budget = budget }

  /// Starts appending to the WAL that recovery has read.
  func adopt(_ log: WriteAheadLog, _ counters: LogRecord.Counters, commitCount: Int) {
    self.commitCount = commitCount
    self.log = log
    self.counters = counters
    advancedSequences = []
  }

  /// The LSN of the end of the log; nil unless LSNs advance with the model.
  var modeledEndLSN: UInt64? { modelOrigin.map { UInt64(clamping: $0 + Int64(model.endOffset)) } }

  /// Whether a transaction is open and has written WAL records.
  func isWriting(_ id: TransactionID) -> Bool { id == lastWriter || writing.contains(id) }

  // MARK: - Appending

  /// Begins a record that belongs to a transaction.
  @inline(__always)
  func begin(_ kind: LogRecord.Kind, _ writer: LogRecord.Writer) {
    if writer.transaction != lastWriter {
      lastWriter = writer.transaction
      runStartLSN = log?.endLSN ?? 0
      writing.insert(writer.transaction)
    }
    scratch.removeAll(keepingCapacity: true)
    scratch.append(atMost: 1 + 2 * Varint.sizeBytesMax) { head in
      head.put(kind.head)
      head.put(varint: UInt64(writer.transaction))
      head.put(varint: UInt64(writer.part - writer.transaction))
    }
  }

  /// Begins a record that belongs to no transaction.
  func begin(_ kind: LogRecord.Kind) {
    lastWriter = TransactionManager.none
    scratch.removeAll(keepingCapacity: true)
    scratch.append(kind.head)
  }

  /// Appends the current record to the WAL. Call this before the model counts the record.
  @inline(__always)
  func end(isChange: Bool = true) {
    guard let log, failure == nil, !isReadOnly else { return }
    if isChange { recordCount += 1 }
    if let lsn = modeledEndLSN { anchors.add(lsn, at: log.endLSN) }
    log.append(scratch)
    if log.bufferedSizeBytes >= earlyWriteSizeBytes { writeEarly(log) }
  }

  /// Adds a ``RowDigest`` to the statement's writes. Recovery and a standby's redo add nothing.
  @inline(__always)
  func noteWrite(_ digest: @autoclosure () -> UInt64) {
    if log != nil, !isReadOnly { budget.writeDigest &+= digest() }
  }

  /// Writes a full buffer to disk. On failure the buffer is kept; the commit retries the write and
  /// reports the error.
  private func writeEarly(_ log: WriteAheadLog) {
    statistics.fullBufferCount += 1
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
    if !isReadOnly { model.add(scratch.count) }
  }

  /// Appends a record that only logical decoding reads.
  func append(_ note: LogicalDecodingRecord) {
    begin(.note)
    note.append(to: &scratch)
    end()
  }

  func markAdvanced(_ sequence: ObjectID) { advancedSequences.insert(sequence) }

  /// Logs the current state of the sequences that have advanced.
  func appendSequences(_ states: [ObjectID: SequenceState]) {
    guard !advancedSequences.isEmpty else { return }
    for id in advancedSequences.sorted() {
      guard let state = states[id] else { continue }
      if id == WALPositions.shiftID { shiftRecordCount += 1 }
      begin(.sequence)
      scratch.append(number: id)
      scratch.append(number: state.last)
      scratch.append(flag: state.isCalled)
      end()
    }
    advancedSequences.removeAll()
  }

  var hasAdvancedSequences: Bool { !advancedSequences.isEmpty }

  /// Appends a change of the page model. It does not end the current transaction's run of records,
  /// so a full disk withdraws it with them. The model stays valid without any one record.
  func append(_ record: LayoutRecord, of storage: ObjectID) {
    scratch.removeAll(keepingCapacity: true)
    scratch.append(LogRecord.layoutHead)
    scratch.append(number: storage)
    record.append(to: &scratch)
    end(isChange: false)
  }

  func append(counters new: LogRecord.Counters, evenIfUnchanged: Bool = false) {
    guard evenIfUnchanged || new != counters else { return }
    begin(.counters)
    appendCounters(new)
    end(isChange: false)
  }

  /// Resets the per-checkpoint state after a checkpoint that stored `counters`.
  func noteCheckpoint(_ counters: LogRecord.Counters) {
    self.counters = counters
    commitCount = 0
    loadedSizeBytes = [:]
    model.noteCheckpoint()
    (anchors, shiftRecordCount) = (LSNAnchors(), 0)
    if let log, let lsn = modeledEndLSN { anchors.add(lsn, at: log.endLSN) }
  }

  private func appendCounters(_ new: LogRecord.Counters) {
    counters = new
    scratch.append(number: new.nextObject)
    scratch.append(number: new.nextTransaction)
  }

  /// Logs a commit, prepare or abort record for a transaction or its subtransactions.
  func append(
    _ kind: LogRecord.Kind, _ transaction: TransactionID, _ ids: [TransactionID], time: Int64,
    _ counters: LogRecord.Counters, _ state: PreparedState? = nil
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
    scratch.append(ranges: LogRecord.TransactionEnd.ranges(ids))
    appendCounters(counters)
    state?.append(to: &scratch)
    end()
    model.add(WALModel.RecordSize.transactionEnd)
  }

  /// Stops tracking a finished transaction, so that its ID no longer counts as writing.
  func forget(_ transaction: TransactionID) {
    writing.remove(transaction)
    if lastWriter == transaction { lastWriter = TransactionManager.none }
  }
}

// MARK: - Durability

/// The durability guarantee of COMMIT.
enum Durability: String, CaseIterable, Sendable {
  /// The commit is on stable storage before it is acknowledged.
  case fsync
  /// Group commit: commits are synced together within ``syncIntervalMilliseconds``.
  case group
  /// Commits are written to disk but not synced.
  case none

  /// The default of PostgreSQL's `wal_writer_delay`.
  static let syncIntervalMilliseconds: Int64 = 200
  /// PostgreSQL's background writer logs the running transactions at this interval, and the WAL
  /// writer then flushes the log up to that record.
  static let openTransactionSyncMilliseconds: Int64 = 15_000
}

extension TransactionLog {
  /// The maximum size of the records buffered in memory while the disk is full.
  static let pendingSizeBytesMax = 16 << 20

  /// After a write fails because the disk is full, keeps its records buffered for the next write.
  /// - Returns: false if the buffer is too large or the failed write cannot be undone.
  func deferWrite() -> Bool {
    guard let log, log.bufferedSizeBytes <= Self.pendingSizeBytesMax else { return false }
    do throws(StorageError) { try log.clearFailedWrite() } catch { return false }
    return true
  }

  /// The start of the unwritten records at the end of the WAL that all belong to a transaction; nil
  /// if the last record is not that transaction's.
  func bufferedRunStart(of transaction: TransactionID) -> WriteAheadLog.LSN? {
    guard let log, lastWriter == transaction else { return nil }
    return max(runStartLSN, log.writtenLSN)
  }

  /// After a write fails because the disk is full, removes a commit's records from the buffer so
  /// that only its transaction has to roll back. Other records stay buffered for the next write.
  /// - Parameters:
  ///   - start: the first LSN of the records that only this transaction needs.
  ///   - sequences: the sequences logged after `start`, which must be logged again.
  ///   - kind: the type of the transaction's last record.
  /// - Returns: false if the records cannot be withdrawn.
  func withdraw(
    from start: WriteAheadLog.LSN, advancedSequences sequences: Set<ObjectID>,
    _ kind: LogRecord.Kind
  ) -> Bool {
    guard let log, log.writtenLSN <= start else { return false }
    log.removeBuffered(from: start)
    if kind == .commit {
      commitCount -= 1
      lostCommitCount -= 1
    }
    advancedSequences.formUnion(sequences)
    return deferWrite()
  }

  /// Writes or syncs a commit record as its durability level requires.
  /// - Parameter lsn: the record's LSN; nil if only sequences or statistics are committed.
  /// - Parameter isFlushedLater: whether `flushBuffers()` writes the buffer before the response is
  ///   sent.
  func commit(_ durability: Durability, at lsn: WriteAheadLog.LSN?, isFlushedLater: Bool)
    throws(StorageError)
  {
    guard let log else { return }
    if let lsn {
      if recentCommits.count == Self.recentCommitCountMax { recentCommits.removeFirst() }
      recentCommits.append((lsn, durability))
    }
    switch durability {
    case .fsync: try sync(log)
    case .group, .none:
      unsyncedCommitCount += 1
      if durability == .group { hasPendingGroupCommit = true }
      try isFlushedLater ? log.writeIfBufferIsFull() : log.write()
      asynchronousCommitEnd = log.endLSN
    }
  }

  var hasUnwrittenCommit: Bool { log.map { $0.writtenLSN < asynchronousCommitEnd } ?? false }

  private func sync(_ log: WriteAheadLog) throws(StorageError) {
    try log.sync()
    unsyncedCommitCount = 0
    lostCommitCount = 0
    hasPendingGroupCommit = false
  }

  /// Syncs the whole WAL to stable storage.
  func sync(now: Int64) throws(StorageError) {
    guard let log else { return }
    log.lastSyncMilliseconds = now
    try sync(log)
  }

  /// When the next sync is due; nil if none is.
  var nextSyncMilliseconds: Int64? {
    guard hasPendingGroupCommit, failure == nil, let log else { return nil }
    return log.lastSyncMilliseconds + Durability.syncIntervalMilliseconds
  }

  /// Whether the records of open transactions have waited long enough for a sync. No client depends
  /// on them, so they set no deadline. Call this before every statement.
  func hasOverdueRecords(now: Int64) -> Bool {
    guard !writing.isEmpty, failure == nil, let log, log.unsyncedSizeBytes > 0 else {
      lastCleanMilliseconds = now
      return false
    }
    let start = max(lastCleanMilliseconds, log.lastSyncMilliseconds)
    return now - start >= Durability.openTransactionSyncMilliseconds
  }

  /// Whether the WAL is large enough for a checkpoint. Bulk-loaded rows that are still live do not
  /// count, because a checkpoint would only write them again.
  func needsCheckpoint(_ heaps: [ObjectID: Heap]) -> Bool {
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

  var unsyncedWrites: UnsyncedWrites {
    guard unsyncedCommitCount > 0, let log else { return .none }
    return UnsyncedWrites(recordCount: unsyncedCommitCount, sizeBytes: log.unsyncedSizeBytes)
  }
}

extension LogRecord.TransactionEnd {
  /// Whether this record ends the given transaction or subtransaction ID.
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

  /// Groups ascending IDs into contiguous ranges.
  static func ranges(_ ids: [TransactionID]) -> [Range<TransactionID>] {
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
