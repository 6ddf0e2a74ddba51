/// Removes dead row versions, which no snapshot can see, from a table's indexes and heap.
///
///     before   v1 (xmax 5)      v2 (xmax 9)      v3          oldest snapshot sees all below 8
///     after    ·                v2               v3
///
/// VACUUM also frees their space in the page model (``PageVacuum``). Between VACUUMs, the engine
/// frees only the memory of dead versions, as soon as there are enough of them. They stay in the
/// page model until PostgreSQL would remove them.
///
/// VACUUM evaluates no expressions. It finds an entry in a column index by the version's stored
/// values, or else scans the whole index for entries of removed versions. So it needs no session,
/// and an index function that fails or has changed its results cannot affect it.
///
/// Invariants:
/// 1. A version is removed only if its xmin aborted, or if every active snapshot sees its xmax as
///    committed and no older transaction that has written is still open.
/// 2. Between calls, no index has an entry for a removed version.
/// 3. Removals are logged, so removed versions do not reappear after a restart.
struct Vacuum {
  /// The counts of one VACUUM run.
  struct Report: Equatable, Sendable {
    var table: String
    var pageCount = 0
    var removedCount = 0
    /// The number of deleted versions that cannot be removed yet, because a snapshot may still see
    /// them.
    var recentlyDeadCount = 0
    var keptCount = 0
  }

  private let relation: Relation
  private let heap: Heap
  private let indexes: [IndexDefinition]
  /// The catalog version that ``indexes`` came from. If it changes, VACUUM must start over.
  private let catalogVersion: Int
  private var nextPage = 0
  /// Whether so many versions are dead that scanning each index once beats a lookup per version.
  private var usesBulkDelete = false
  /// Whether to keep the versions that the page model still has, because autovacuum is off.
  private var keepsUnpruned = false
  /// The versions that have been removed but not yet logged, in ascending order.
  private var removed: [Range<Int>] = []
  private(set) var report: Report

  /// - Returns: nil for a relation without a heap.
  init?(_ relation: Relation, _ database: Database) {
    guard relation.heap != 0, let heap = database.heaps[relation.heap] else { return nil }
    self.relation = relation
    self.heap = heap
    indexes = relation.indexes.compactMap { database.catalog.index($0) }
    catalogVersion = database.catalog.version
    report = Report(table: relation.name)
  }

  var isDone: Bool { nextPage >= heap.pages.count }

  /// Whether the table and its indexes are unchanged since this VACUUM began.
  func isCurrent(in database: Database) -> Bool {
    catalogVersion == database.catalog.version && database.heaps[heap.id] === heap
  }

  /// Vacuums the whole table.
  mutating func run(_ engine: SQLEngine, _ options: PageVacuum.Options, isAutomatic: Bool = false) {
    let counts = vacuumPages(engine, options)
    freeAll(engine)
    report = counts ?? report
    if isAutomatic {
      heap.usage.autovacuums.add(at: engine.statementTime)
    } else {
      heap.usage.vacuums.add(at: engine.statementTime)
    }
    heap.usage.insertCountAtVacuum = heap.usage.insertCount
  }

  /// Frees the memory of dead versions, and leaves the page model as it is.
  mutating func freeMemory(_ engine: SQLEngine) {
    keepsUnpruned = !relation.allowsAutovacuum
    freeAll(engine)
  }

  /// Vacuums the next page.
  mutating func step(_ engine: SQLEngine) {
    guard !isDone else { return }
    vacuumPage(engine.database, engine.vacuumLimits, removalRecorder(engine))
    finishBatch(engine.database)
    if isDone { _ = vacuumPages(engine, PageVacuum.Options(for: relation)) }
  }

  /// - Returns: nil on a standby, whose pages follow the primary's.
  private func vacuumPages(_ engine: SQLEngine, _ options: PageVacuum.Options) -> Report? {
    engine.isStandby ? nil : PageVacuum(relation: relation, heap: heap, engine: engine).run(options)
  }

  private mutating func freeAll(_ engine: SQLEngine) {
    let limits = engine.vacuumLimits
    let endedCount = heap.deletedCount - heap.vacuumMark.endedCount
    usesBulkDelete = endedCount > max(HeapPage.rowCountMax, heap.liveCount / 16)
    let noteRemoval = removalRecorder(engine)
    while !isDone { vacuumPage(engine.database, limits, noteRemoval) }
    finishBatch(engine.database)
  }

  /// Describes the removed versions for views; nil unless one is open.
  private func removalRecorder(_ engine: SQLEngine) -> ((_ version: Int) -> Void)? {
    heap.recorder == nil ? nil : engine.inspector.removalRecorder(for: relation, engine)
  }

  private mutating func vacuumPage(
    _ database: Database, _ limits: VacuumLimits, _ noteRemoval: ((Int) -> Void)?
  ) {
    let page = heap.pages[nextPage]
    let first = nextPage * HeapPage.rowCountMax
    nextPage += 1
    report.pageCount += 1
    guard page.removedCount < page.count else { return }
    if page.isAllLive(database.transactions) {
      report.keptCount += page.count
      return
    }
    for (slot, version) in page.versions.enumerated() where !version.isRemoved {
      if limits.allowRemoval(of: version, database.transactions) {
        if keepsUnpruned, heap.layout.line(of: first + slot) != nil { continue }
        noteRemoval?(first + slot)
        remove(first + slot, database)
      } else if version.xmax != TransactionManager.none,
        database.transactions.status(of: version.xmax) == .committed
      {
        report.recentlyDeadCount += 1
      } else {
        report.keptCount += 1
      }
    }
  }

  private mutating func remove(_ version: Int, _ database: Database) {
    // Recovery needs the values to assign the version a page.
    if removed.isEmpty { heap.layout.logShape() }
    for index in usesBulkDelete ? [] : indexes {
      guard let attributes = index.attributes else { continue }
      // A partial index may have no entry for the version, which is harmless.
      database.indexes[index.storage]?.remove(
        attributes.map { heap.value(version, $0) }, version: version)
    }
    heap.remove(version)
    report.removedCount += 1
    if let last = removed.last, last.upperBound == version {
      removed[removed.count - 1] = last.lowerBound..<(version + 1)
    } else {
      removed.append(version..<(version + 1))
    }
  }

  /// Removes dead entries from the indexes that need a full scan, and logs the removed versions.
  private mutating func finishBatch(_ database: Database) {
    if !removed.isEmpty {
      for index in indexes where usesBulkDelete || index.attributes == nil {
        database.indexes[index.storage]?.removeEntries { heap.version($0).isRemoved }
      }
    }
    if isDone { heap.noteVacuumed() }
    heap.changes?.vacuum(removed, of: heap, isDone: isDone)
    removed = []
  }
}

/// Frees the memory of dead versions between VACUUMs.
extension SQLEngine {
  /// Frees the dead versions of tables that have enough. A table with an open writer is postponed,
  /// because its dead versions are only known once the writer finishes. With several writers the
  /// table may never be idle, so it is postponed only until it has twice the threshold.
  func freeDeadVersions() {
    guard pausedRuns.isEmpty else { return }
    if !retiredStorages.isEmpty { releaseRetiredStorages() }
    truncateTransactionStatus()
    guard !database.vacuumDue.isEmpty else { return }
    for id in database.vacuumDue.sorted() {
      let writers = database.locks.states[.relation(id)]?.blockers(of: .shareRowExclusive, owner: 0)
      switch writers?.count ?? 0 {
      case 0: database.vacuumDue.remove(id)
      case 1: continue
      default: if !isVacuumOverdue(id) { continue }
      }
      guard let relation = database.catalog.relation(id),
        var vacuum = Vacuum(relation, database)
      else { continue }
      vacuum.freeMemory(self)
    }
  }

  private func isVacuumOverdue(_ id: ObjectID) -> Bool {
    guard let heap = database.catalog.relation(id).flatMap({ database.heaps[$0.heap] })
    else { return false }
    return heap.isVacuumWorthwhile(for: (heap.deletedCount - heap.vacuumMark.endedCount) / 2)
      && !isLocked(id, for: .shareUpdateExclusive)
  }

  /// Whether any session holds a lock on the table that conflicts with the mode.
  func isLocked(_ id: ObjectID, for mode: LockMode) -> Bool {
    let state = database.locks.states[.relation(id)]
    return state?.blockers(of: mode, owner: 0).isEmpty == false
  }

  /// Once many status entries have accumulated, discards those below the xmin horizon.
  private func truncateTransactionStatus() {
    let transactions = database.transactions
    guard transactions.isTruncationDue else { return }
    let horizon = min(horizon, transactions.running.first ?? transactions.nextID)
    if transactions.hasAborted(below: horizon) {
      for heap in database.heaps.values { heap.freezeAborted(below: horizon, transactions) }
    }
    transactions.truncate(below: horizon)
  }
}

extension Database {
  /// After a rollback, schedules a table for cleanup if it has grown enough since its last
  /// VACUUM.
  func noteRollback(of relation: ObjectID) {
    guard let heap = catalog.relation(relation).flatMap({ heaps[$0.heap] }) else { return }
    if heap.isVacuumWorthwhile(for: heap.versionCount - heap.vacuumMark.versionCount) {
      vacuumDue.insert(relation)
    }
  }
}
