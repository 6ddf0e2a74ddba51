import EngineAPI
import SQLSyntax

/// Serializable snapshot isolation (SSI). Transactions run on their snapshots while their
/// rw-conflicts are tracked, and one is aborted when a dangerous structure could lead to a cycle.
///
///     T0 ──rw──► pivot ──rw──► T2        dangerous if T2 commits first: one must abort
///
/// `a ──rw──► b` means that a read data without seeing b's write to it, so a must precede b in any
/// equivalent serial order.
///
/// Invariants:
/// 1. ``SerializableTransaction/writers`` and ``SerializableTransaction/readers`` mirror each
///    other.
/// 2. A committed transaction is kept until all transactions concurrent with it have finished.
///
/// **Source:** Cahill, Röhm & Fekete, "Serializable Isolation for Snapshot Databases", 2008; Ports
/// & Grittner, "Serializable Snapshot Isolation in PostgreSQL", 2012; PostgreSQL 15,
/// `src/backend/storage/lmgr/README-SSI`.
/// **Differs:** old transactions are never summarized, because there is no shared memory limit, and
/// a large index is locked by key range instead of by page.
final class SerializableTransactions {
  /// The maximum number of row locks on a page before promotion to a page lock.
  static let rowsPerPageMax = 2
  /// The maximum number of page locks on a table before promotion to a table lock.
  static let pagesPerTableMax = 31
  /// The number of row versions treated as one 8 KiB page.
  static let versionsPerPage = 128
  /// The number of keys assumed to fit on one index page. A smaller index is locked as a whole.
  static let keysPerIndexPage = 300

  /// An SIREAD lock on a range of index keys.
  struct KeyRange {
    var reader: SerializableTransaction
    var lower: [SQLValue]?
    var isLowerInclusive: Bool
    var upper: [SQLValue]?
    var isUpperInclusive: Bool
  }

  private(set) var all: [SerializableTransaction] = []
  private var byID: [TransactionID: SerializableTransaction] = [:]
  private var readers: [ReadTarget: [SerializableTransaction]] = [:]
  private var ranges: [ObjectID: [KeyRange]] = [:]
  /// A logical clock that counts prepares and commits.
  private(set) var clock = 0
  /// Whether an index of one page, and a larger one, have been searched. See ``RaceFacts``.
  var hasSearchedSmallIndex = false, hasSearchedLargeIndex = false

  /// Starts tracking a transaction when it takes its snapshot.
  /// - Parameter exporter: the transaction whose snapshot it imports.
  func begin(_ id: TransactionID, isReadOnly: Bool, exporter: SerializableTransaction? = nil)
    -> SerializableTransaction
  {
    let new = SerializableTransaction(
      id: id, lastCommitBeforeSnapshot: exporter?.lastCommitBeforeSnapshot ?? clock,
      isReadOnly: isReadOnly)
    // The writers that overlap an older snapshot are unknown, so it never counts as safe.
    if isReadOnly, exporter == nil {
      new.concurrentWriters = all.filter {
        $0.stage == .running && !$0.isDoomed && !$0.isReadOnly
      }
      if new.concurrentWriters.isEmpty { new.safety = .safe }
    }
    all.append(new)
    byID[id] = new
    return new
  }

  func forgetAll() {
    all = []
    byID = [:]
    readers = [:]
    ranges = [:]
    clock = 0
  }

  /// Tracks a transaction that was prepared before a restart.
  /// - Parameter heaps: the tables that it may have read, which are all locked in full.
  func recover(_ id: TransactionID, reading heaps: [ObjectID]) -> SerializableTransaction {
    let transaction = begin(id, isReadOnly: false)
    transaction.isPrepared = true
    transaction.isRecovered = true
    transaction.hasWritten = true
    for heap in heaps { addLock(.heap(heap), by: transaction) }
    return transaction
  }

  // MARK: - SIREAD locks

  func addLock(_ target: ReadTarget, by reader: SerializableTransaction) {
    guard readers[target]?.contains(where: { $0 === reader }) != true else { return }
    readers[target, default: []].append(reader)
    reader.targets.append(target)
  }

  private func holds(_ target: ReadTarget, _ reader: SerializableTransaction) -> Bool {
    readers[target]?.contains { $0 === reader } == true
  }

  func addRowLock(_ heap: ObjectID, _ version: Int, by reader: SerializableTransaction) {
    let page = ReadTarget.page(heap, version / Self.versionsPerPage)
    let row = ReadTarget.row(heap, version)
    guard !holds(.heap(heap), reader), !holds(page, reader), !holds(row, reader) else { return }
    reader.rowCounts[page, default: 0] += 1
    guard reader.rowCounts[page, default: 0] > Self.rowsPerPageMax else {
      return addLock(row, by: reader)
    }
    reader.pageCounts[heap, default: 0] += 1
    let isMany = reader.pageCounts[heap, default: 0] > Self.pagesPerTableMax
    addLock(isMany ? .heap(heap) : page, by: reader)
  }

  func addRangeLock(_ index: ObjectID, _ range: KeyRange) {
    ranges[index, default: []].append(range)
  }

  /// Locks a whole table for the readers of an index or a heap that is dropped or replaced.
  ///
  /// **Source:** `TransferPredicateLocksToHeapRelation` in PostgreSQL's predicate.c.
  func transferLocks(from storage: ObjectID, toHeap heap: ObjectID) {
    for range in ranges[storage] ?? [] { addLock(.heap(heap), by: range.reader) }
    for reader in all where reader.targets.contains(where: { $0.storage == storage }) {
      addLock(.heap(heap), by: reader)
    }
  }

  /// A transaction's locks without those that a coarser lock covers. Its key ranges on an index
  /// count as one lock.
  func distinctLocks(of reader: SerializableTransaction) -> [ReadTarget] {
    let indexes = ranges.filter { $0.value.contains { $0.reader === reader } }.keys.sorted()
    return reader.targets.filter { target in
      switch target {
      case .heap, .index: true
      case .page(let heap, _): !holds(.heap(heap), reader)
      case .row(let heap, let version):
        !holds(.heap(heap), reader) && !holds(.page(heap, version / Self.versionsPerPage), reader)
      }
    } + indexes.map(ReadTarget.index).filter { !holds($0, reader) }
  }

  // MARK: - Conflicts

  /// Checks for an rw-conflict when a reader does not see another transaction's write.
  func checkConflictOut(_ reader: SerializableTransaction, past writerID: TransactionID)
    throws(EngineError)
  {
    if reader.isDoomed {
      throw .notSerializable("identification as a pivot, during conflict out checking")
    }
    guard let writer = byID[writerID], writer !== reader, !writer.isDoomed else { return }
    if reader.isReadOnly, writer.isCommitted {
      guard let earliest = writer.earliestWriterCommit, reader.lastCommitBeforeSnapshot >= earliest
      else { return }
    }
    // A writer that committed before the reader's snapshot does not conflict with it.
    guard !writer.committed(before: reader.lastCommitBeforeSnapshot + 1) else { return }
    try flagConflict(reader, writer, by: reader)
  }

  /// Checks a write for rw-conflicts with the holders of SIREAD locks on its targets.
  func checkConflictIn(_ writer: SerializableTransaction, _ targets: [ReadTarget])
    throws(EngineError)
  {
    try checkNotDoomed(writer)
    writer.hasWritten = true
    for target in targets {
      for reader in readers[target] ?? [] { try checkConflict(reader, writer) }
    }
  }

  /// Checks an index insert for rw-conflicts with the holders of index and key range locks.
  func checkConflictIn(
    _ writer: SerializableTransaction, key: [SQLValue], to index: ObjectID, _ order: KeyOrder
  ) throws(EngineError) {
    try checkConflictIn(writer, [.index(index)])
    for range in ranges[index] ?? [] {
      if let lower = range.lower {
        let result = order.comparePrefix(key, lower)
        if range.isLowerInclusive ? result < 0 : result <= 0 { continue }
      }
      if let upper = range.upper {
        let result = order.comparePrefix(key, upper)
        if range.isUpperInclusive ? result > 0 : result >= 0 { continue }
      }
      try checkConflict(range.reader, writer)
    }
  }

  private func checkNotDoomed(_ transaction: SerializableTransaction) throws(EngineError) {
    if transaction.isDoomed {
      throw .notSerializable("identification as a pivot, during conflict in checking")
    }
  }

  private func checkConflict(_ reader: SerializableTransaction, _ writer: SerializableTransaction)
    throws(EngineError)
  {
    guard reader !== writer, !reader.isDoomed, reader.safety != .safe,
      !reader.committed(before: writer.lastCommitBeforeSnapshot + 1)
    else { return }
    try flagConflict(reader, writer, by: writer)
  }

  /// Records the conflict `reader ──rw──► writer`.
  private func flagConflict(
    _ reader: SerializableTransaction, _ writer: SerializableTransaction,
    by active: SerializableTransaction
  ) throws(EngineError) {
    guard !reader.writers.contains(where: { $0 === writer }) else { return }
    if isDangerous(reader, writer) {
      if active === writer {
        throw .notSerializable("identification as a pivot, during write")
      }
      if writer.isPrepared {
        throw .notSerializable("conflict out to pivot \(writer.id), during read")
      }
      writer.isDoomed = true
    }
    reader.writers.append(writer)
    writer.readers.append(reader)
  }

  /// Whether `reader ──rw──► writer` completes a dangerous structure: two consecutive rw-conflicts
  /// whose final writer commits first.
  private func isDangerous(
    _ reader: SerializableTransaction, _ writer: SerializableTransaction
  ) -> Bool {
    if reader.isRecovered || writer.isRecovered { return true }
    if writer.isCommitted, writer.earliestWriterCommit != nil { return true }
    // The writer is the pivot: reader → writer → last.
    for last in writer.writers {
      guard let sequenceNumber = last.earliestCommit else { continue }
      if !reader.committed(before: sequenceNumber), !writer.committed(before: sequenceNumber),
        !reader.isReadOnly || sequenceNumber <= reader.lastCommitBeforeSnapshot
      {
        return true
      }
    }
    // The reader is the pivot: first → reader → writer.
    guard let sequenceNumber = writer.earliestCommit, !reader.isReadOnly else { return false }
    return reader.readers.contains { first in
      !first.isDoomed && !first.committed(before: sequenceNumber)
        && (!first.isReadOnly || first.lastCommitBeforeSnapshot >= sequenceNumber)
    }
  }

  // MARK: - Commit and rollback

  /// Runs the pre-commit check, which may doom a pivot that is still in progress.
  func prepare(_ transaction: SerializableTransaction) throws(EngineError) {
    if transaction.isDoomed {
      throw .notSerializable("identification as a pivot, during commit attempt")
    }
    for pivot in transaction.readers where !pivot.isCommitted && !pivot.isDoomed {
      let isCycle = pivot.readers.contains { first in
        first === transaction || !first.isCommitted && !first.isReadOnly && !first.isDoomed
      }
      guard isCycle else { continue }
      if pivot.isPrepared {
        throw .notSerializable("commit attempt with conflict in from prepared pivot")
      }
      pivot.isDoomed = true
    }
    (transaction.isPrepared, transaction.prepareSequenceNumber) = (true, clock + 1)
  }

  func commit(_ transaction: SerializableTransaction) {
    clock += 1
    transaction.stage = .committed(at: clock)
    if !transaction.hasWritten { transaction.isReadOnly = true }
    if !transaction.isReadOnly {
      // A recovered transaction's conflicts out are unknown, so assume the earliest possible
      // commit.
      transaction.earliestWriterCommit =
        transaction.isRecovered
        ? 0 : transaction.writers.filter(\.isCommitted).compactMap(\.earliestCommit).min()
    }
    for writer in transaction.writers where writer.isCommitted {
      removeConflict(transaction, writer)
    }
    for reader in transaction.readers where reader.isCommitted || reader.isReadOnly {
      removeConflict(reader, transaction)
    }
    updateSnapshotSafety(transaction)
    discardOld()
  }

  func rollBack(_ transaction: SerializableTransaction) {
    guard transaction.stage == .running else { return }
    transaction.stage = .rolledBack
    transaction.isDoomed = true
    for writer in transaction.writers { removeConflict(transaction, writer) }
    for reader in transaction.readers { removeConflict(reader, transaction) }
    updateSnapshotSafety(transaction)
    discard(transaction)
    discardOld()
  }

  private func removeConflict(_ reader: SerializableTransaction, _ writer: SerializableTransaction)
  {
    reader.writers.removeAll { $0 === writer }
    writer.readers.removeAll { $0 === reader }
  }

  /// When a writer finishes, updates the snapshot safety of the READ ONLY transactions concurrent
  /// with it.
  private func updateSnapshotSafety(_ writer: SerializableTransaction) {
    for reader in all where reader.concurrentWriters.contains(where: { $0 === writer }) {
      reader.concurrentWriters.removeAll { $0 === writer }
      if writer.isCommitted, writer.hasWritten, let earliest = writer.earliestWriterCommit,
        earliest <= reader.lastCommitBeforeSnapshot
      {
        reader.safety = .unsafe
        reader.concurrentWriters = []
      } else if reader.concurrentWriters.isEmpty, reader.safety == .unknown {
        reader.safety = .safe
        releaseLocks(of: reader)
      }
    }
  }

  /// Discards committed transactions that are not concurrent with any running one.
  private func discardOld() {
    let oldest =
      all.filter { $0.stage == .running }.map(\.lastCommitBeforeSnapshot).min() ?? Int.max
    for transaction in all where transaction.committed(before: oldest == .max ? .max : oldest + 1) {
      discard(transaction)
    }
  }

  private func discard(_ transaction: SerializableTransaction) {
    for writer in transaction.writers { removeConflict(transaction, writer) }
    for reader in transaction.readers { removeConflict(reader, transaction) }
    releaseLocks(of: transaction)
    byID[transaction.id] = nil
    all.removeAll { $0 === transaction }
  }

  private func releaseLocks(of transaction: SerializableTransaction) {
    for target in transaction.targets {
      readers[target]?.removeAll { $0 === transaction }
      if readers[target]?.isEmpty == true { readers[target] = nil }
    }
    transaction.targets = []
    for index in ranges.keys.sorted() {
      ranges[index]?.removeAll { $0.reader === transaction }
      if ranges[index]?.isEmpty == true { ranges[index] = nil }
    }
  }
}

extension EngineError {
  static func notSerializable(_ reason: String) -> EngineError {
    .sql(
      .serializationFailure,
      "could not serialize access due to read/write dependencies among transactions",
      hint: "The transaction might succeed if retried.",
      detail: "Reason code: Canceled on \(reason).")
  }
}
