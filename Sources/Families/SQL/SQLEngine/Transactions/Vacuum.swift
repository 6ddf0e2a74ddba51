/// Removes versions that nobody can see any more, from the indexes and from the heap.
///
///     before   v1 (ended by 5)  v2 (ended by 9)  v3          oldest snapshot shows all below 8
///     after    ·                v2               v3
///
/// It computes nothing: an entry under columns is found by the values that the version still has,
/// or its index is gone through for entries whose version is gone. So it needs no
/// session, and a function that fails, or gives something else by now, is not in its way.
///
/// Invariants:
/// 1. A version is removed only if its maker was rolled back, or if who ended it has committed and
///    every snapshot in use shows that.
/// 2. When a call is over, no index has an entry for a version that the heap has not.
/// 3. What it removed is logged, so that it does not come back when the database is opened again.
struct Vacuum {
  /// What has been done.
  struct Report: Equatable, Sendable {
    var table: String
    var pageCount = 0
    var removedCount = 0
    /// Ended versions that a snapshot may still show.
    var heldCount = 0
    var keptCount = 0
  }

  private let heap: Heap
  private let indexes: [IndexDefinition]
  /// Of the catalog that names ``indexes``: under another one it has to begin anew.
  private let catalogVersion: Int
  private var nextPage = 0
  /// So many versions go that all indexes are gone through, and none is searched for each.
  private var sweeps = false
  /// What has been removed and is not logged yet, ascending.
  private var removed: [Range<Int>] = []
  private(set) var report: Report

  /// - Returns: nil for what has no rows of its own.
  init?(_ relation: Relation, _ database: Database) {
    guard relation.heap != 0, let heap = database.heaps[relation.heap] else { return nil }
    self.heap = heap
    indexes = relation.indexes.compactMap { database.catalog.index($0) }
    catalogVersion = database.catalog.version
    report = Report(table: relation.name)
  }

  var isDone: Bool { nextPage >= heap.pages.count }

  /// Whether the table and its indexes are what they were when it began.
  func isCurrent(in database: Database) -> Bool {
    catalogVersion == database.catalog.version && database.heaps[heap.id] === heap
  }

  /// Goes over all that is left.
  mutating func run(_ engine: SQLEngine, isAutomatic: Bool = false) {
    let limits = engine.vacuumLimits
    let endedCount = heap.endedCount - heap.vacuumMark.endedCount
    sweeps = endedCount > max(HeapPage.rowCountMax, heap.liveCount / 16)
    while !isDone { goOver(engine.database, limits) }
    settle(engine.database)
    if isAutomatic {
      heap.usage.autovacuums.add(at: engine.statementTime)
    } else {
      heap.usage.vacuums.add(at: engine.statementTime)
    }
    heap.usage.insertCountAtVacuum = heap.usage.insertCount
  }

  /// Goes over one page.
  mutating func step(_ engine: SQLEngine) {
    guard !isDone else { return }
    goOver(engine.database, engine.vacuumLimits)
    settle(engine.database)
  }

  private mutating func goOver(_ database: Database, _ limits: VacuumLimits) {
    let page = heap.pages[nextPage]
    let first = nextPage * HeapPage.rowCountMax
    nextPage += 1
    report.pageCount += 1
    guard page.removedCount < page.count else { return }
    if page.isSettled(database.transactions) {
      report.keptCount += page.count
      return
    }
    for (place, version) in page.versions.enumerated() where !version.isRemoved {
      if limits.allowRemoval(of: version, database.transactions) {
        remove(first + place, database)
      } else if version.xmax != TransactionManager.none,
        database.transactions.status(of: version.xmax) == .committed
      {
        report.heldCount += 1
      } else {
        report.keptCount += 1
      }
    }
  }

  private mutating func remove(_ version: Int, _ database: Database) {
    for index in sweeps ? [] : indexes {
      guard let attributes = index.attributes else { continue }
      // A partial index may not have it, which does no harm.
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

  /// Takes the removed versions out of indexes over expressions, and logs them.
  private mutating func settle(_ database: Database) {
    if !removed.isEmpty {
      for index in indexes where sweeps || index.attributes == nil {
        database.indexes[index.storage]?.removeEntries { heap.version($0).isRemoved }
      }
    }
    if isDone { heap.noteVacuumed() }
    heap.changes?.vacuum(removed, of: heap, isDone: isDone)
    removed = []
  }
}

/// What VACUUM has to leave in place.
struct VacuumLimits {
  /// Snapshots that are in use.
  var views: [ReadView]
  /// Rolled back parts of statements that wait: run again, they see what those parts wrote.
  var revivable: Set<TransactionID>

  func allowRemoval(of version: RowVersion, _ transactions: TransactionManager) -> Bool {
    if version.isRemoved { return false }
    if transactions.status(of: version.xmin) == .aborted {
      return revivable.isEmpty || !revivable.contains(version.xmin)
    }
    guard version.xmax != TransactionManager.none,
      transactions.status(of: version.xmax) == .committed
    else { return false }
    let ended = transactions.top(of: version.xmax)
    return views.allSatisfy { $0.includes(ended) }
  }
}

extension SQLEngine {
  /// Snapshots that are in use.
  var views: [ReadView] {
    [pulledRows?.view].compactMap { $0 }
      + sessions.flatMap { session -> [ReadView] in
        let kept = session.transaction.map { [$0.readView].compactMap { $0 } + $0.heldViews } ?? []
        return kept + (session.run?.readView.map { [$0] } ?? [])
      }
  }

  var vacuumLimits: VacuumLimits {
    VacuumLimits(
      views: views, revivable: Set(sessions.flatMap { $0.run?.abortedParts.flatMap { $0 } ?? [] }))
  }

  /// The first transaction that some snapshot in use may not show.
  var horizon: TransactionID {
    let next = database.transactions.nextID
    return views.map { view in min(view.running.first ?? view.end, view.end) }.min() ?? next
  }

  func isRemovable(_ version: RowVersion) -> Bool {
    vacuumLimits.allowRemoval(of: version, database.transactions)
  }

  // Housekeeping by itself.

  /// Vacuums the tables in which enough has been ended since the last time. Tables that an open
  /// transaction has written to wait for its end: only then is it known what is dead. Where several
  /// write at once that end may never come, so such a table waits for twice as many only.
  func vacuumWhereDue() {
    guard pausedRuns.isEmpty else { return }
    forgetOldTransactions()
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
      vacuum.run(self, isAutomatic: true)
    }
  }

  private func isVacuumOverdue(_ id: ObjectID) -> Bool {
    guard let heap = database.catalog.relation(id).flatMap({ database.heaps[$0.heap] })
    else { return false }
    return heap.isVacuumWorthwhile(for: (heap.endedCount - heap.vacuumMark.endedCount) / 2)
      && !isLocked(id, for: .shareUpdateExclusive)
  }

  /// Whether somebody holds a lock that a mode would have to wait for.
  func isLocked(_ id: ObjectID, for mode: LockMode) -> Bool {
    let state = database.locks.states[.relation(id)]
    return state?.blockers(of: mode, owner: 0).isEmpty == false
  }

  /// Lets go of what is known of transactions that all snapshots show, when there are many.
  private func forgetOldTransactions() {
    let transactions = database.transactions
    guard transactions.isForgettingDue else { return }
    var horizon = min(horizon, transactions.running.first ?? transactions.nextID)
    if let oldest = vacuumLimits.revivable.min() { horizon = min(horizon, oldest) }
    if transactions.hasAborted(below: horizon) {
      for heap in database.heaps.values { heap.forgetRolledBack(below: horizon, transactions) }
    }
    transactions.forget(below: horizon)
  }
}

extension Database {
  /// Notes a table for VACUUM when enough of its versions have been ended.
  func noteEnds(in heap: Heap, of relation: ObjectID) {
    let ended = heap.endedCount - heap.vacuumMark.endedCount
    if ended > Heap.vacuumThreshold, heap.isVacuumWorthwhile(for: ended) {
      vacuumDue.insert(relation)
    }
  }

  /// Notes a table for VACUUM that has grown while transactions were rolled back that wrote to it.
  func noteRollback(of relation: ObjectID) {
    guard let heap = catalog.relation(relation).flatMap({ heaps[$0.heap] }) else { return }
    if heap.isVacuumWorthwhile(for: heap.versionCount - heap.vacuumMark.versionCount) {
      vacuumDue.insert(relation)
    }
  }
}
