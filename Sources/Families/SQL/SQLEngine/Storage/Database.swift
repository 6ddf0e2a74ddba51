import EngineAPI

/// The state shared by all sessions: the catalog, storage, transactions and locks.
final class Database {
  let environment: Environment
  /// The time at which the database was opened, in microseconds since 1970.
  let openedMicroseconds: Int64
  /// The committed catalog. See ``StorageContext/catalog`` for a transaction's own version.
  var catalog: Catalog
  var heaps: [ObjectID: Heap] = [:]
  var indexes: [ObjectID: BTreeIndex] = [:]
  /// The recorder of all heaps; nil unless a view is open.
  var itemRecorder: ItemRecorder? {
    didSet { for heap in heaps.values { heap.recorder = itemRecorder } }
  }
  let statistics = StatisticsStore()
  let sharedBuffers = BufferCache(capacity: BufferCache.sharedCapacity)
  /// The buffers of all temporary tables.
  let localBuffers = BufferCache(capacity: BufferCache.localCapacity)
  private(set) var sequences: [ObjectID: SequenceState] = [:]
  /// The calls of `nextval`, for pg_statio_all_sequences.
  var sequenceAccessCounts: [ObjectID: Int] = [:]
  /// The write-ahead log.
  let log: TransactionLog
  let transactions = TransactionManager()
  let locks = LockManager()
  /// Replication slots by name. While any exist, the WAL includes extra data for logical decoding
  /// (``TransactionLog/hasLogicalConsumers``).
  var slots: [String: ReplicationSlot] = [:] {
    didSet {
      log.hasLogicalConsumers = !slots.isEmpty
      if !slots.isEmpty { (log.modelOrigin, log.anchors) = (nil, LSNAnchors()) }
    }
  }
  /// Whether the database belongs to a primary or a standby.
  var isReplicated = false
  /// Set if the heaps only cache rows that are stored on other nodes. Its owner clears it.
  unowned(unsafe) var remote: (any RemoteStorage)?
  /// See ``IndexLocks``.
  var contendedIndexes: [ContendedIndex] = []
  let rowLocks = RowLocks()
  let serializable = SerializableTransactions()
  /// Set while a view runs a query. See ``observing(_:)``.
  private(set) var isObserved = false
  /// The tables whose dead versions are freed after the current statement.
  var vacuumDue: Set<ObjectID> = []
  /// Incremented by every change; `\undo` uses it to detect changes.
  var changeCount = 0
  /// The number of transactions committed in each database since the engine was opened.
  var commitCounts: [ObjectID: Int] = [:]
  var rollbackCounts: [ObjectID: Int] = [:]
  var deadlockCounts: [ObjectID: Int] = [:]
  var lockConflictCounts: [ObjectID: Int] = [:]
  var snapshotConflictCounts: [ObjectID: Int] = [:]
  /// The ``writerCounts`` and the time when pg_stat_bgwriter was last reset.
  var writerReset: (counts: [Int], microseconds: Int64)?

  /// - Parameter lastVersion: the last version of the catalog that this database replaces.
  init(environment: Environment, system: any SystemObjects.Type, lastVersion: Int = 0) {
    self.environment = environment
    log = TransactionLog(budget: environment.budget)
    openedMicroseconds = environment.time.nowMicroseconds
    catalog = Catalog(system: system, numbers: CatalogNumbers(lastVersion: lastVersion))
  }

  deinit {
    sharedBuffers.tearDown()
    localBuffers.tearDown()
  }

  var bufferUsage: BufferUsage {
    BufferUsage(shared: sharedBuffers.counts, local: localBuffers.counts)
  }

  /// The next object ID and transaction ID to assign.
  var counters: LogRecord.Counters {
    LogRecord.Counters(nextObject: catalog.numbers.nextID, nextTransaction: transactions.nextID)
  }

  /// The logger through which heaps write their row changes to the WAL.
  var heapLog: HeapLog { HeapLog(log: log, transactions: transactions) }

  /// Sets the state of the sequence with the given storage ID. A rollback does not undo this.
  /// - Parameter isTemporary: whether the sequence is temporary, and so not logged.
  func setSequence(_ storageID: ObjectID, _ state: SequenceState, isTemporary: Bool) {
    sequences[storageID] = state
    if !isTemporary { log.markAdvanced(storageID) }
  }

  /// Whether a copy of the database may read different index pages, so that page counts would
  /// differ.
  var pageCountsMayDifferInCopies: Bool { heaps.values.contains(where: \.mayDifferInCopies) }

  /// Runs scans that leave no trace: they count nothing, use no buffers, prune no pages and take no
  /// predicate locks.
  func observing<Result, Failure>(_ body: () throws(Failure) -> Result) throws(Failure) -> Result {
    let heapUsage = heaps.values.map { ($0, $0.usage) }
    let trees = indexes.values.map { ($0, $0.usage, $0.lastAccess, $0.deadRange) }
    let recorder = itemRecorder.take()
    isObserved = true
    defer {
      for (heap, usage) in heapUsage { heap.usage = usage }
      for (tree, usage, access, dead) in trees {
        (tree.usage, tree.lastAccess, tree.deadRange) = (usage, access, dead)
      }
      (itemRecorder, isObserved) = (recorder, false)
    }
    return try statistics.inspecting(body)
  }

  func newObjectID() -> ObjectID { catalog.numbers.newID() }

  /// - Parameter isTemporary: whether the heap is temporary, and so not logged.
  func newHeap(isTemporary: Bool) -> ObjectID {
    openHeap(newObjectID(), isTemporary: isTemporary).id
  }

  func openHeap(_ id: ObjectID, isTemporary: Bool) -> Heap {
    let heap = Heap(id: id)
    if !isTemporary { heap.changes = heapLog }
    heap.layout.file.cache = isTemporary ? localBuffers : sharedBuffers
    heap.rowLocks = rowLocks
    heaps[id] = heap
    heap.recorder = itemRecorder
    itemRecorder?.noteUse(of: heap.collection)
    return heap
  }

  /// Assigns new, empty storage to an index.
  func makeIndex(_ definition: inout IndexDefinition) {
    definition.storage = newObjectID()
    openIndex(definition)
  }

  /// Frees the heaps and indexes that no catalog object uses any longer.
  /// - Parameter storages: maps each storage ID to the object that used it.
  func release(_ storages: [ObjectID: ObjectID]) {
    for (storage, id) in storages where catalog.objects[id]?.storageID != storage {
      if let heap = heaps.removeValue(forKey: storage) {
        itemRecorder?.noteRelease(of: heap, successor: catalog.relation(id)?.heap)
        heap.layout.file.cache?.discard(heap.layout.file)
      }
      if let file = indexes.removeValue(forKey: storage)?.pages?.file { file.cache?.discard(file) }
      statistics.forget(storage)
      sequenceAccessCounts[storage] = nil
    }
  }

  /// Creates an empty B-tree for an index's existing storage ID.
  func openIndex(_ definition: IndexDefinition) {
    indexes[definition.storage] = BTreeIndex(
      order: definition.order, pageKeyCount: definition.pageKeyCount)
  }

  /// Schedules a table for cleanup if enough of its versions have been deleted or updated.
  func noteDeletions(in heap: Heap, of relation: ObjectID) {
    let ended = heap.deletedCount - heap.vacuumMark.endedCount
    if ended > Heap.vacuumThreshold, heap.isVacuumWorthwhile(for: ended) {
      vacuumDue.insert(relation)
    }
  }

  /// The state that a query sees. A standby knows only what PostgreSQL would have logged.
  func visibleState(of sequence: Relation) -> SequenceState? {
    let state = sequences[sequence.heap]
    return log.isReadOnly ? state.flatMap(sequence.recovered) : state
  }
}
