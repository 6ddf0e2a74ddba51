import EngineAPI

/// `\view sql.locks`: the locks that each session holds, and which sessions block which.
struct LocksViewModel: ViewModel {
  static let rowsShownMax = 11

  struct Row: Equatable, Sendable {
    /// The locked object, such as `table stock`, `row stock (1)`, or `advisory 42`.
    var target: String
    /// The lock mode, such as `AccessShareLock`, `FOR UPDATE`, or `changed`.
    var mode: String
    var session: String
    var isGranted: Bool
    /// How long the session has been waiting, if the lock is not granted.
    var waitMilliseconds: Int64 = 0
    var blockers: [String] = []

    /// A one-line description of the wait, such as `B waits for A: row stock (1) ┄ 2 s`.
    var waitText: FigureText {
      let cause = blockers.isEmpty ? "" : " for " + blockers.joined(separator: ", ")
      return "\(session) \("waits", .warning)\(cause): \(target) ┄ \(time(waitMilliseconds))"
    }
  }

  /// An example statement that would block on a lock currently held.
  struct Obstacle: Equatable, Sendable {
    /// A description of the blocked statement, such as `a DELETE of stock (1)`.
    var waiter: String
    var holder: String
    /// Statements to run in a new session. The last one blocks.
    var statements: [String]
  }

  /// The listed locks. Waits come first, so that uncontended locks never crowd them out.
  var rows: [Row]
  var waitCount: Int
  /// The number of locks not listed.
  var omittedCount: Int
  var waits: Waits
  /// An example of a statement that would block, or nil if no lock is held.
  var obstacle: Obstacle?
  var backends: [BackendSummary] = []

  init(_ engine: SQLEngine, _ arguments: [String]) throws(EngineError) {
    let only = try arguments.first.map { (name) throws(EngineError) in
      try engine.table(named: name)
    }
    let reader = LockReader(engine)
    let waits = Waits(engine)
    self.waits = waits
    let held = engine.holders.map { reader.held(by: $0, only) }
    let all = engine.waiting.compactMap { reader.wait(of: $0, waits) } + held.flatMap(\.rows)
    rows = Array(all.prefix(Self.rowsShownMax))
    waitCount = engine.waiting.count
    omittedCount = all.count - rows.count + held.reduce(0) { $0 + $1.unlistedCount }
    obstacle = held.compactMap(\.obstacle).min { $0.rank < $1.rank }?.obstacle
  }

  func figure() -> Figure {
    let waiting = rows.filter { !$0.isGranted }
    let table = FigureTable(
      [
        .init("lock"), .init("mode", isOptional: true, meaning: "the lock's strength"),
        .init("session"), .init("state"),
      ],
      rows: rows.map { row in
        FigureTable.Row(
          styled: [
            FigureText(row.target), FigureText(row.mode, .dim), FigureText(row.session),
            Self.state(of: row, waiting),
          ], role: row.isGranted ? .plain : .warning, item: row.session)
      }, omittedCount: omittedCount, omittedWhat: "locks")
    let blocked = waiting.map { FigureNote("blocked", $0.waitText) }
    let list: Figure = rows.isEmpty ? .text("No session holds a lock.") : .table(table)
    let parts = (blocked.isEmpty ? [] : [.notes(blocked)]) + [list] + backends.figures
    return .panel(
      Figure.Panel(
        title: "locks", subject: "sql", facts: ["\(waitCount) waiting"],
        body: parts.count == 1 ? list : .stack(parts), claim: claim,
        keys: [
          .init("s", "switch to session", "\\session {}"),
          .init("x", "close session", "\\close {}", isDraft: true),
        ], participants: waits.sessions))
  }

  private static func state(of row: Row, _ waiting: [Row]) -> FigureText {
    guard row.isGranted else { return "waiting" }
    let blocked = waiting.filter { $0.target == row.target && $0.blockers.contains(row.session) }
    guard !blocked.isEmpty else { return FigureText("held", .good) }
    return "\("blocks", .bad) \(blocked.map(\.session).joined(separator: ", "))"
  }

  static func time(_ milliseconds: Int64) -> String {
    milliseconds < 1000 ? "\(milliseconds) ms" : "\(milliseconds / 1000) s"
  }

  var claim: Claim? {
    if let wait = waits.claim() { return wait }
    guard let obstacle else {
      return Claim(
        "no session is waiting; writes lock the rows they change, but plain reads do not",
        .rule(source: "PostgreSQL 15, 13.3.2 Row-Level Locks"))
    }
    var steps = obstacle.statements.map { Experiment.Step.run($0) }
    if !steps.isEmpty { steps[steps.count - 1].due = "waits" }
    return Claim("\(obstacle.waiter) would now wait for \(obstacle.holder)", shownBy: steps)
  }
}

/// Collects the current locks for display.
struct LockReader {
  /// The locks that one session holds.
  struct Held {
    var rows: [LocksViewModel.Row] = []
    /// The number of row locks that were counted but not listed.
    var unlistedCount = 0
    /// The best example of a statement that these locks would block. A lower rank is better.
    var obstacle: (rank: Int, obstacle: LocksViewModel.Obstacle)?

    mutating func offer(_ rank: Int, _ obstacle: LocksViewModel.Obstacle) {
      if self.obstacle.map({ rank < $0.rank }) ?? true { self.obstacle = (rank, obstacle) }
    }
  }

  /// The maximum number of modified rows to find per transaction.
  private static let changesMax = 200

  private let engine: SQLEngine
  private let database: Database
  /// A session used only to format key values.
  private let formattingSession: SQLSession
  /// The visibility that a new session would have.
  private let newSessionVisibility: Visibility

  init(_ engine: SQLEngine) {
    self.engine = engine
    database = engine.database
    formattingSession = SQLSession(name: "view", number: 0, engine: engine)
    newSessionVisibility = formattingSession.visibility()
  }

  /// Describes the lock that a session is waiting for, or returns nil if it is not waiting.
  func wait(of session: SQLSession, _ waits: Waits) -> LocksViewModel.Row? {
    guard let run = session.run, let wait = run.wait else { return nil }
    var (target, mode) = describe(of: wait)
    if let row = run.awaitedRow { (target, mode) = ("row \(name(of: row))", "wanted") }
    if let branch = session.branches?.waiting, let row = branch.session.run?.awaitedRow {
      target = "row \(LockReader(branch.engine).name(of: row)) on n\(branch.shard + 1)"
    }
    return LocksViewModel.Row(
      target: target, mode: mode, session: session.name, isGranted: false,
      waitMilliseconds: engine.environment.time.nowMilliseconds - run.waitStartMilliseconds,
      blockers: waits.all.first { $0.session == session.name }?.blockers ?? [])
  }

  private func describe(of wait: Wait) -> (String, String) {
    switch wait {
    case .lock(let target, let mode): (name(of: target), mode.catalogName)
    case .transactions(let parts):
      (
        "transaction T\(parts.first.map { database.transactions.topLevelID(of: $0) } ?? 0)",
        "its end"
      )
    case .safeSnapshot: ("a safe snapshot", "DEFERRABLE")
    case .time: ("time", "pg_sleep")
    case .store: ("a response from a range", "wanted")
    case .shard(let shard): ("a lock on n\(shard + 1)", "wanted")
    case .disconnection(let id, _):
      ("database \(database.catalog.database(id)?.name ?? "\(id)")", "no other sessions")
    }
  }

  private func name(of target: LockTarget) -> String {
    switch target {
    case .relation(let id):
      (database.catalog.index(id) == nil ? "table " : "index ")
        + (database.catalog.objects[id]?.name ?? "\(id)")
    case .advisory(let key, _): "advisory \(key)"
    case .advisoryPair(let high, let low, _): "advisory \(high), \(low)"
    }
  }

  private func name(of row: RowLocks.Row) -> String {
    let table = TableText(row.heap, database, formattingSession)
    return table.name + table.key(ofVersion: row.version)
  }

  /// Collects a session's locks, restricted to one table if `only` is given.
  func held(by session: SQLSession, _ only: Relation?) -> Held {
    var held = Held()
    func add(_ target: String, _ mode: String) {
      let row = LocksViewModel.Row(
        target: target, mode: mode, session: session.name, isGranted: true)
      if !held.rows.contains(row) { held.rows.append(row) }
    }
    for (target, holder) in database.locks.held(by: session.number) {
      if let only, target != .relation(only.id) { continue }
      add(name(of: target), holder.mode.catalogName)
      if let (rank, obstacle) = obstacle(target, holder.mode, session) {
        held.offer(rank, obstacle)
      }
    }
    guard let transaction = session.transaction else { return held }
    let locked = database.rowLocks.rows(of: transaction.id).filter {
      only == nil || only?.heap == $0.heap
    }
    held.unlistedCount = max(0, locked.count - Self.changesMax)
    for row in locked.prefix(Self.changesMax) {
      for holder in database.rowLocks.holders[row] ?? [] where holder.owner == transaction.id {
        add("row \(name(of: row))", holder.strength.keywords)
        obstacle(row, session).map { held.offer(0, $0) }
      }
    }
    for (row, isDeleted) in changes(of: transaction, session, only) {
      add("row \(name(of: row))", isDeleted ? "deleted" : "changed")
      obstacle(row, session).map { held.offer(0, $0) }
    }
    return held
  }

  /// Finds the rows that a transaction has updated or deleted. They have no lock table entry; the
  /// `xmax` of the old version identifies the transaction.
  private func changes(
    of transaction: Transaction, _ session: SQLSession, _ only: Relation?
  ) -> [(row: RowLocks.Row, isDeleted: Bool)] {
    guard transaction.hasWritten else { return [] }
    let manager = database.transactions
    var found: [(row: RowLocks.Row, isDeleted: Bool)] = []
    for (target, holder) in database.locks.held(by: session.number)
    where holder.mode >= .rowExclusive {
      guard case .relation(let id) = target, only == nil || only?.id == id,
        let heap = database.catalog.relation(id).flatMap({ database.heaps[$0.heap] })
      else { continue }
      for (number, page) in heap.pages.enumerated() where !page.isAllLive(manager) {
        for (slot, version) in page.versions.enumerated()
        where version.xmax != TransactionManager.none
          && manager.status(of: version.xmax) == .running
          && manager.topLevelID(of: version.xmax) == transaction.id
          && manager.topLevelID(of: version.xmin) != transaction.id
        {
          let index = number * HeapPage.rowCountMax + slot
          found.append((RowLocks.Row(heap: heap.id, version: index), version.next == index))
          if found.count == Self.changesMax { return found }
        }
      }
    }
    return found
  }

  // Builds an example statement that would block on this row.

  private func obstacle(_ row: RowLocks.Row, _ session: SQLSession) -> LocksViewModel.Obstacle? {
    guard let heap = database.heaps[row.heap], newSessionVisibility.sees(heap.version(row.version)),
      let relation = database.catalog.relations.first(where: { $0.heap == row.heap }),
      !Catalog.isTemporary(relation.schema)
    else { return nil }
    let ctid = TupleID.text(of: heap.layout.locations[row.version])
    return LocksViewModel.Obstacle(
      waiter: "a DELETE of \(name(of: row))", holder: session.name,
      statements: ["DELETE FROM \(ProofTable(relation, engine).name) WHERE ctid = '\(ctid)'"])
  }

  private func obstacle(_ target: LockTarget, _ mode: LockMode, _ session: SQLSession)
    -> (Int, LocksViewModel.Obstacle)?
  {
    switch target {
    case .relation(let id):
      guard let relation = database.catalog.relation(id), relation.kind == .table,
        !Catalog.isTemporary(relation.schema)
      else { return nil }
      let name = ProofTable(relation, engine).name
      let (rank, waiter, statements): (Int, String, [String]) =
        if mode.conflicts(with: .accessShare) {
          (1, "a query that reads \(relation.name)", ["SELECT count(*) FROM \(name)"])
        } else if mode.conflicts(with: .rowExclusive) {
          (2, "a write to \(relation.name)", ["DELETE FROM \(name) WHERE false"])
        } else {
          (4, "a DROP or ALTER of \(relation.name)", ["BEGIN", "LOCK TABLE \(name)"])
        }
      return (rank, .init(waiter: waiter, holder: session.name, statements: statements))
    case .advisory(let key, _):
      return (
        3,
        .init(
          waiter: "a request for advisory lock \(key)", holder: session.name,
          statements: ["SELECT pg_advisory_lock(\(key))"])
      )
    case .advisoryPair(let high, let low, _):
      return (
        3,
        .init(
          waiter: "a request for advisory lock \(high), \(low)", holder: session.name,
          statements: ["SELECT pg_advisory_lock(\(high), \(low))"])
      )
    }
  }
}
