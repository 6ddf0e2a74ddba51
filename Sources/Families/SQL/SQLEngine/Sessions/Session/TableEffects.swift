import EngineAPI

/// The table locks of one statement, and the tables that it scans or rewrites. They are recorded
/// where the work starts, so they are the same for an empty table as for a large one.
struct TableEffects {
  /// A table that was read in full.
  struct Pass {
    var table: ObjectID
    var reason: PassReason
    var report: TablePass
    /// The table's size at the time.
    var pageCount: Int
    var versionCount: Int
  }

  /// The tables that other sessions may be using. Effects on newer ones are left out.
  private let known: Catalog
  /// The strongest lock on each table, in the order in which they were taken.
  private(set) var locks: [TableLock] = []
  private(set) var passes: [Pass] = []
  private var modes: [ObjectID: LockMode] = [:]

  init(on known: Catalog) { self.known = known }

  /// In the units of ``WorkCounts``. A rewrite also writes each row.
  var units: Int {
    passes.reduce(0) { $0 + ($1.pageCount + $1.versionCount) * ($1.reason == .rewrite ? 2 : 1) }
  }

  func hasPass(over table: ObjectID, _ reason: PassReason) -> Bool {
    passes.contains { $0.table == table && $0.reason == reason }
  }

  mutating func notePass(over id: ObjectID, _ reason: PassReason, _ session: SQLSession) {
    // A rewrite includes the table's checks and indexes.
    guard let table = relation(id, session), !table.isPartitioned, !hasPass(over: id, .rewrite),
      !passes.contains(where: { $0.table == id && $0.reason == reason && !$0.report.locks.isEmpty })
    else { return }
    let blocking = noteLocks(session).filter(\.isBlocking)
    if hasPass(over: id, reason) {
      guard !blocking.isEmpty else { return }
      passes.removeAll { $0.table == id && $0.reason == reason }
    }
    let heap = session.database.heaps[table.heap]
    let report = TablePass(
      tableID: Int(id), table: table.name, isRewrite: reason == .rewrite, purpose: reason.purpose,
      locks: blocking)
    passes.append(
      Pass(
        table: id, reason: reason, report: report, pageCount: heap?.blockCount ?? 0,
        versionCount: heap?.versionCount ?? 0))
  }

  /// Call before the transaction ends.
  /// - Returns: the strongest lock that the session now holds on each table.
  @discardableResult
  mutating func noteLocks(_ session: SQLSession) -> [TableLock] {
    let all = session.database.locks.held(by: session.number)
    var held: [TableLock] = []
    for case (.relation(let id), let holder) in all where holder.mode >= .shareUpdateExclusive {
      guard let table = relation(id, session),
        !all.contains(where: { $0.target == .relation(id) && $0.holder.mode > holder.mode }),
        !held.contains(where: { $0.tableID == Int(id) })
      else { continue }
      let lock = TableLock(
        tableID: Int(id), table: table.name, mode: holder.mode.keywords.uppercased(),
        blocked: Self.blocked(by: holder.mode, on: table))
      held.append(lock)
      if let mode = modes[id], mode >= holder.mode { continue }
      modes[id] = holder.mode
      locks = locks.filter { $0.tableID != lock.tableID } + [lock]
    }
    return held
  }

  private static func blocked(by mode: LockMode, on table: Relation) -> TableLock.Blocked {
    if mode.conflicts(with: .accessShare) { return .readsAndWrites }
    let takesWrites = table.kind != .materializedView
    return takesWrites && mode.conflicts(with: .rowExclusive) ? .writes : .schemaChanges
  }

  /// A known table or view, under its newest name.
  private func relation(_ id: ObjectID, _ session: SQLSession) -> Relation? {
    guard id >= Catalog.firstUserID, let old = known.relation(id), !old.isTemporary,
      [.table, .view, .materializedView].contains(old.kind)
    else { return nil }
    return session.catalog.relation(id) ?? old
  }
}
