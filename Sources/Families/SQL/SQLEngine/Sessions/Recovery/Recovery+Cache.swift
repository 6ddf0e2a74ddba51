import EngineAPI
import Storage

/// Skips recovery if another engine has already recovered the same files.
extension Recovery {
  /// Has the same effect as ``run()``.
  /// - Precondition: the database is the engine's first.
  func run(using cache: RecoveryCache) throws(StorageError) {
    guard let key = cacheKey else { return try run() }
    for case let state as RecoveredState in cache.states(for: key) { return try state.load(self) }
    try run()
    // Prepared transactions own sessions and locks, and the cause of a warning may be temporary.
    // A recovery that has repaired the files would have to repair them again.
    guard engine.prepared.isEmpty, report.warnings.isEmpty, cacheKey == key,
      let log = database.log.log
    else { return }
    cache.store(RecoveredState(self, log), for: key)
  }

  /// The files, renamed for the engine's role and node. A standby recovers differently. The files
  /// of two nodes share no blocks, so under the same names they would be compared byte by byte.
  private var cacheKey: DiskImage? {
    guard let image = try? database.environment.disk.image() else { return nil }
    let owner = "\(engine.isStandby ? "standby" : "primary") \(engine.replication?.node ?? -1) "
    var key = DiskImage()
    for (name, bytes) in image.files { key.files[owner + name] = bytes }
    return key
  }
}

/// The result of a recovery, from which any number of engines can start.
///
/// A copy has its own heap pages and tree nodes, which share their arrays until they are written.
/// It therefore costs one small allocation per page or node, and statements need no further checks.
///
/// Invariants, which `RecoveryCacheTests` checks:
/// 1. The state includes everything that recovery changes in an engine.
/// 2. It shares no mutable object with an engine, and refers to no engine, WAL or disk.
private final class RecoveredState {
  private let catalog: Catalog
  private let heaps: [ObjectID: Heap]
  private let indexes: [ObjectID: BTreeIndex]
  private let statistics = StatisticsStore()
  private let transactions = TransactionManager()
  private let sequences: [ObjectID: SequenceState]
  private let slots: [String: ReplicationSlot]
  private let log: RecoveredLog
  private let report: RecoveryViewModel
  private let anchors: LSNAnchors
  private let shiftRecordCount: Int
  private let lastChange: (heap: ObjectID, version: Int)
  private let counters: LogRecord.Counters
  private let unfinished: [(id: TransactionID, open: Recovery.OpenTransaction)]

  init(_ recovery: Recovery, _ log: WriteAheadLog) {
    let database = recovery.database
    catalog = Catalog(copying: database.catalog)
    let heaps = database.heaps.mapValues { Heap(copying: $0) }
    self.heaps = heaps
    indexes = database.indexes.mapValues { BTreeIndex(copying: $0, heaps: heaps) }
    statistics.copy(from: database.statistics)
    transactions.copy(from: database.transactions)
    (sequences, slots) = (database.sequences, database.slots)
    self.log = RecoveredLog(log)
    (anchors, shiftRecordCount) = (database.log.anchors, database.log.shiftRecordCount)
    lastChange = database.log.lastChange
    (report, counters, unfinished) = (recovery.report, recovery.counters, recovery.unfinished)
  }

  /// Completes a recovery that has not started.
  func load(_ recovery: Recovery) throws(StorageError) {
    let (database, environment) = (recovery.database, recovery.database.environment)
    database.catalog = Catalog(copying: catalog)
    database.heaps = heaps.mapValues { Heap(copying: $0) }
    for heap in database.heaps.values { heap.rowLocks = database.rowLocks }
    database.indexes = indexes.mapValues { BTreeIndex(copying: $0, heaps: database.heaps) }
    database.statistics.copy(from: statistics)
    database.transactions.copy(from: transactions)
    for (id, state) in sequences { database.setSequence(id, state, isTemporary: false) }
    database.slots = slots
    (database.log.anchors, database.log.shiftRecordCount) = (anchors, shiftRecordCount)
    database.log.lastChange = lastChange
    (recovery.report, recovery.counters, recovery.unfinished) = (report, counters, unfinished)
    recovery.finish(
      appendingTo: try log.open(on: environment.disk, now: environment.time.nowMilliseconds))
  }
}
