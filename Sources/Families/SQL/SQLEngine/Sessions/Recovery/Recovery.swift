import EngineAPI
import Storage

/// Crash recovery: loads the newest checkpoint, then replays the WAL that follows it.
///
///     checkpoint ─► redo every record in order ─► undo uncommitted changes ─► catalog, indexes
///                        │
///                        └─ analysis: which transactions committed, aborted or did not finish
///
/// Redo repeats history, including aborted transactions, so that row versions get the indices that
/// later records refer to. An unfinished transaction is a loser: its row versions are marked as
/// aborted, and its catalog changes are undone, newest first. A prepared transaction stays open,
/// and its catalog changes are visible only to itself. Undo writes nothing, so an interrupted
/// recovery is simply repeated. The WAL therefore continues after a loser's records, and undoing
/// them again must preserve later commits.
///
/// Catalog objects stay encoded until undo is complete, and are then decoded in dependency order.
///
/// **Source:** ARIES (Mohan et al., 1992). **Differs:** no page can be newer than the WAL, so
/// analysis and redo share one pass, and undo needs no compensation log records.
final class Recovery {
  let engine: SQLEngine
  let database: Database
  var report = RecoveryViewModel()
  var objects: [ObjectID: [UInt8]] = [:]
  var open: [TransactionID: OpenTransaction] = [:]
  private var committed: [Range<TransactionID>] = []
  private var aborted: [TransactionID] = []
  var counters: LogRecord.Counters
  /// A counter that numbers catalog changes in WAL order.
  private var changeNumber = 0
  /// The number of each object's newest committed change.
  private var committedChanges: [ObjectID: Int] = [:]
  /// The counters of the checkpoint's heaps, which cannot be derived from the stored row versions.
  var sizes: [(heap: Heap, versionCount: Int, endedCount: Int, mark: VacuumMark)] = []
  /// The page models of the checkpoint's heaps, which need all row versions to be loaded.
  var layouts: [(heap: Heap, encoded: [UInt8])] = []
  /// The pages of each index, kept until the index has been rebuilt.
  var indexStructures: [ObjectID: IndexStructure] = [:]
  /// The highest transaction or subtransaction ID that wrote a record.
  private var lastWriter = TransactionManager.none

  /// Prepared transactions awaiting COMMIT PREPARED, held here until `restorePrepared` runs.
  var prepared: [(id: TransactionID, open: OpenTransaction)] = []

  /// The other transactions without a commit or abort record. On a standby they are still running,
  /// and include the prepared ones.
  var unfinished: [(id: TransactionID, open: OpenTransaction)] = []

  /// A transaction that has written records but has no commit or abort record yet.
  struct OpenTransaction {
    /// A catalog change, with the object's before and after images.
    struct Change {
      var subtransaction: TransactionID
      var id: ObjectID
      var before: [UInt8]?
      var after: [UInt8]?
      var number: Int
    }

    /// The IDs under which the transaction and its subtransactions have written, in ascending
    /// order.
    var transactionIDs: [TransactionID] = []
    /// The transaction's catalog changes, oldest first.
    var changes: [Change] = []
    /// The state and time recorded by PREPARE TRANSACTION; nil if the transaction is not prepared.
    var prepared: (state: PreparedState, time: Int64)?
    /// The number of WAL records that the transaction has written.
    var recordCount = 0
    /// The transaction's most recent WAL records.
    var recentRecords: [(lsn: UInt64, record: LogRecord)] = []

    mutating func note(_ part: TransactionID) {
      if let last = transactionIDs.last, part <= last {
        if part == last || transactionIDs.contains(part) { return }
      }
      transactionIDs.append(part)
    }
  }

  init(_ engine: SQLEngine, _ database: Database) {
    self.engine = engine
    self.database = database
    counters = database.counters
    objects[Catalog.publicSchema] = database.catalog.objects[Catalog.publicSchema]
      .map(ObjectCodec.encoded)
  }

  func run() throws(StorageError) {
    let environment = database.environment
    let (log, found) = try WriteAheadLog.recover(
      on: environment.disk, prefix: TransactionLog.prefix, after: try loadNewestCheckpoint(),
      policy: LogPolicy(bufferSizeBytesMax: TransactionLog.bufferSizeBytesMax),
      now: environment.time.nowMilliseconds
    ) { lsn, payload in try redo(try LogRecord(payload), lsn) }
    report.log = found
    report.log.recordCount -= database.log.shiftRecordCount
    undo()
    var running = prepared.map { (id: $0.id, parts: $0.open.transactionIDs) }
    if engine.isStandby {
      running = unfinished.map { (id: $0.id, parts: [$0.id] + $0.open.transactionIDs) }
    }
    database.transactions.restore(
      nextID: counters.nextTransaction, committed: committed, aborted: aborted, running: running)
    try readCatalog()
    finish(appendingTo: log)
  }

  /// Connects the recovered data to the WAL and the buffer cache.
  func finish(appendingTo log: WriteAheadLog) {
    database.log.adopt(log, counters, commitCount: report.committedCount)
    if database.log.lastChange.heap == 0 { database.log.lastChange = newestCheckpointedVersion }
    database.sharedBuffers.follow(database.catalog)
    for heap in database.heaps.values { heap.layout.file.cache = database.sharedBuffers }
    for tree in database.indexes.values {
      tree.pages?.file.cache = database.sharedBuffers
      tree.forgetSteps()
    }
    guard !engine.isStandby else { return }
    for heap in database.heaps.values { heap.changes = database.heapLog }
  }

  /// The last version of the table that was written most recently before the checkpoint.
  private var newestCheckpointedVersion: (heap: ObjectID, version: Int) {
    let ends: [(writer: TransactionID, heap: ObjectID, version: Int)] = database.heaps.values
      .filter { $0.versionCount > 0 }
      .map { ($0.version($0.versionCount - 1).xmin, $0.id, $0.versionCount - 1) }
    return ends.max { $0 < $1 }.map { ($0.heap, $0.version) } ?? (0, 0)
  }

  private func redo(_ record: LogRecord, _ lsn: UInt64) throws(RecordError) {
    report.note(record, lsn)
    switch record {
    case .change(let change, let writer):
      note(writer, record, lsn)
      try redo(change, writer)
      database.log.lastChange = (change.heap, change.lastVersion)
      if case .insert(let heap, _, let rows) = change, rows.count > 1 {
        database.log.loadedSizeBytes[heap, default: 0] += rows.bytes.count
      }
    case .object(let images, let writer):
      note(writer, record, lsn)
      changeNumber += 1
      open[writer.transaction]?.changes.append(
        OpenTransaction.Change(
          subtransaction: writer.part, id: images.id, before: objects[images.id],
          after: images.after,
          number: changeNumber))
      objects[images.id] = images.after
      counters.nextObject = max(counters.nextObject, images.id + 1)
    case .sequence(let stateID, let state):
      if stateID == WALPositions.shiftID { database.walPositions.noteReplayedShift(state, at: lsn) }
      database.setSequence(stateID, state, isTemporary: false)
      counters.nextObject = max(counters.nextObject, stateID + 1)
    case .commit(let end): commit(end)
    case .abort(let end): abort(end)
    case .prepare(let end, let state): prepare(end, state)
    case .counters(let counters): advance(to: counters)
    case .rewrite(let id, let index, _, let after):
      let heap = heap(id)
      guard index < heap.versionCount, !heap.version(index).isRemoved else { return }
      heap.rewrite(index, try Self.row(after))
    case .fill(let heap, let attribute, let value):
      self.heap(heap).fill(attribute, with: try Self.values(value, 1)[0])
    case .empty(let heap): self.heap(heap).removeAll()
    case .vacuum(let id, let removed, let mark):
      let heap = heap(id)
      heap.layout.catchUp()
      for stretch in removed {
        for index in stretch.clamped(to: 0..<heap.versionCount) { heap.remove(index) }
      }
      if let mark { heap.restore(deletedCount: heap.deletedCount, mark) }
    case .statistics(let heap, let bytes):
      database.statistics.put(try StatisticsCodec.read(bytes, of: heap))
    case .note(.slot(let slot)): database.slots[slot.name] = slot
    case .note(.dropped(let name)): database.slots[name] = nil
    case .note: break
    case .layout(let storage, .indexPages(let structure)): indexStructures[storage] = structure
    case .layout(let storage, .split(let key)): indexStructures[storage]?.addLeaf(from: key)
    case .layout(let id, let change): heap(id).layout.apply(change)
    }
  }

  private func note(_ writer: LogRecord.Writer, _ record: LogRecord, _ lsn: UInt64) {
    lastWriter = max(lastWriter, writer.part)
    counters.nextTransaction = max(counters.nextTransaction, writer.part + 1)
    var transaction = open.removeValue(forKey: writer.transaction) ?? OpenTransaction()
    transaction.note(writer.part)
    transaction.recordCount += 1
    if transaction.recentRecords.count == RecoveryViewModel.recordsShownMax {
      transaction.recentRecords.removeFirst()
    }
    transaction.recentRecords.append((lsn, record))
    open[writer.transaction] = transaction
  }

  func redo(_ change: LogRecord.RowChange, _ writer: LogRecord.Writer) throws(RecordError) {
    let heap = heap(change.heap)
    switch change {
    case .insert(_, let first, let rows):
      let (values, columnCount) = (try rows.values(), rows.columnCount)
      for row in 0..<rows.count {
        let values = Array(values[row * columnCount..<(row + 1) * columnCount])
        try put(values, at: first + row, of: heap, by: writer.part)
      }
    case .update(_, let old, let new, let columnCount, let changes):
      let hasOld = old < heap.versionCount && !heap.version(old).isRemoved
      guard hasOld else { throw RecordError(offset: 0, reason: "an UPDATE of a missing row") }
      if new >= heap.versionCount {
        var row = heap.row(old)
        while row.count < columnCount { row.append(.null) }
        row.removeLast(row.count - columnCount)
        for change in changes { row[change.attribute] = change.after.value }
        try put(row, at: new, of: heap, by: writer.part)
      }
      heap.markDeleted(old, by: writer.part, command: 0, next: new)
    case .delete(_, let index, _):
      guard index < heap.versionCount else {
        throw RecordError(offset: 0, reason: "a DELETE of a missing row")
      }
      heap.markDeleted(index, by: writer.part, command: 0)
    }
  }

  private func put(
    _ row: [SQLValue], at index: Int, of heap: Heap, by writer: TransactionID
  ) throws(RecordError) {
    try put(row, at: index, of: heap, RecordReader(UnsafeRawBufferPointer(start: nil, count: 0)))
    heap.replace(index, RowVersion(xmin: writer, cmin: 0, next: index))
  }

  /// Appends a row version at `index`. Skipped indices belonged to versions that have been removed.
  func put(
    _ row: [SQLValue], at index: Int, of heap: Heap, _ reader: RecordReader
  ) throws(RecordError) {
    guard index >= heap.versionCount, index - heap.versionCount < Self.gapMax else {
      throw reader.makeError("a row version is a duplicate or out of range")
    }
    heap.skip(to: index)
    heap.insert(row, by: TransactionManager.frozen, command: 0)
  }

  /// The limit on a gap in version indices, above what a table can produce between two checkpoints.
  private static let gapMax = 1 << 30

  static func values(_ bytes: [UInt8], _ count: Int) throws(RecordError) -> [SQLValue] {
    let result = bytes.withUnsafeBytes { bytes -> Result<[SQLValue], RecordError> in
      var reader = RecordReader(bytes)
      do throws(RecordError) {
        let values = try reader.values(count)
        try reader.finish()
        return .success(values)
      } catch { return .failure(error) }
    }
    return try result.get()
  }

  static func row(_ bytes: [UInt8]) throws(RecordError) -> [SQLValue] {
    let result = bytes.withUnsafeBytes { bytes -> Result<[SQLValue], RecordError> in
      var reader = RecordReader(bytes)
      do throws(RecordError) {
        return .success(
          try reader.list { (reader) throws(RecordError) in try reader.value() })
      } catch { return .failure(error) }
    }
    return try result.get()
  }

  func heap(_ id: ObjectID) -> Heap {
    if let heap = database.heaps[id] { return heap }
    let heap = Heap(id: id)
    heap.rowLocks = database.rowLocks
    database.heaps[id] = heap
    counters.nextObject = max(counters.nextObject, id + 1)
    return heap
  }

  /// Applies logged counters. The next transaction ID can decrease, because the IDs of read-only
  /// transactions are reused.
  private func advance(to end: LogRecord.Counters) {
    counters.nextObject = max(counters.nextObject, end.nextObject)
    counters.nextTransaction = max(end.nextTransaction, lastWriter + 1)
  }

  private func commit(_ end: LogRecord.TransactionEnd) {
    advance(to: end.counters)
    report.committedCount += 1
    for part in end.parts {
      if let last = committed.last, last.upperBound == part.lowerBound {
        committed[committed.count - 1] = last.lowerBound..<part.upperBound
      } else {
        committed.append(part)
      }
    }
    guard let transaction = open.removeValue(forKey: end.transaction) else { return }
    for part in transaction.transactionIDs where !end.includes(part) {
      aborted.append(part)
    }
    for change in transaction.changes { committedChanges[change.id] = change.number }
  }

  /// Undoes the catalog changes of the aborted transaction or subtransactions, newest first.
  private func abort(_ end: LogRecord.TransactionEnd) {
    advance(to: end.counters)
    guard var transaction = open.removeValue(forKey: end.transaction) else { return }
    let isEnded = { (part: TransactionID) in end.includes(part) }
    for change in transaction.changes.reversed() where isEnded(change.subtransaction) {
      objects[change.id] = change.before
    }
    aborted += transaction.transactionIDs.filter(isEnded)
    if isEnded(end.transaction) {
      report.rolledBackCount += 1
      return
    }
    transaction.changes.removeAll { isEnded($0.subtransaction) }
    transaction.transactionIDs.removeAll(where: isEnded)
    open[end.transaction] = transaction
  }

  /// Keeps a prepared transaction open, along with the IDs that can still commit.
  private func prepare(_ end: LogRecord.TransactionEnd, _ state: PreparedState) {
    advance(to: end.counters)
    var transaction = open.removeValue(forKey: end.transaction) ?? OpenTransaction()
    aborted += transaction.transactionIDs.filter { !end.includes($0) }
    transaction.transactionIDs = end.parts.flatMap { Array($0) }
    transaction.prepared = (state, end.time)
    lastWriter = max(lastWriter, transaction.transactionIDs.last ?? 0)
    open[end.transaction] = transaction
  }

  private func undo() {
    for id in open.keys.sorted(by: >) {
      guard let transaction = open[id] else { continue }
      // Skip changes that a later committed change superseded. That commit was possible only
      // because an earlier recovery had already rolled this transaction back.
      for change in transaction.changes.reversed()
      where committedChanges[change.id, default: 0] <= change.number {
        objects[change.id] = change.before
      }
      guard transaction.prepared == nil || engine.isStandby else {
        prepared.append((id, transaction))
        continue
      }
      unfinished.append((id, transaction))
      if engine.isStandby { continue }
      aborted += transaction.transactionIDs
      report.noteLost(id, transaction)
    }
    open = [:]
  }
}

extension LogRecord.RowChange {
  /// The last row version that the change writes or deletes.
  fileprivate var lastVersion: Int {
    switch self {
    case .insert(_, let first, let rows): first + max(rows.count, 1) - 1
    case .update(_, _, let new, _, _): new
    case .delete(_, let index, _): index
    }
  }
}
