import EngineAPI
import SQLSyntax

/// Runs a migration's statements in the copy of a session, and reports what they do to the tables
/// that existed at its start. Queries are planned as if those tables were large.
final class SQLRehearsal: MigrationRehearsal {
  private let session: SQLSession
  private let original: Catalog
  private var hasNotedTimeout = false

  init(_ session: SQLSession) {
    (self.session, original) = (session, session.database.catalog)
    session.recorder.rehearsedCatalog = original
  }

  func run(_ text: String) throws(EngineError) -> MigrationStep {
    // These are set for each statement, because a migration may reset them.
    session.settings.put("loupe.large_tables", "on", isLocal: false)
    session.settings.put("statement_timeout", "0", isLocal: false)
    let (before, wasInTransaction) = (session.catalog, session.transaction != nil)
    let earlierCounts = readCounts
    try session.executeToEnd(text)
    guard var effects = session.recorder.tableEffects else { return MigrationStep() }
    adoptSuccessors(since: before, effects)
    let bytes = Array(text.utf8)
    let statement = try? SQLText.parse(bytes.span, for: session)?.statement
    let planned = effects.passes.count
    noteWideReads(since: earlierCounts, in: &effects)
    var step = MigrationStep()
    (step.locks, step.passes) = (effects.locks, effects.passes.map(\.report))
    guard let statement else { return step }
    switch statement {
    case .doBlock, .call:
      // The reads are counted afterward, when a routine that has committed holds no locks.
      for index in step.passes.indices.dropFirst(planned) {
        step.passes[index].locks = step.locks.filter(\.isBlocking)
      }
    default: break
    }
    step.notes = notes(on: statement, effects, before)
    guard step.passes.contains(where: { !$0.locks.isEmpty }) else { return step }
    let safer = SaferMigration(statement, text: bytes, effects, before: before, session)
    (step.remedy, step.saferStatements) = safer.advice(isInTransaction: wasInTransaction)
    return step
  }

  /// A table that takes over the name of an old one is as large and as busy, unless it is created
  /// empty under that name.
  private func adoptSuccessors(since before: Catalog, _ effects: TableEffects) {
    let isCopy = effects.passes.contains { $0.reason == .query }
    for table in session.catalog.userRelations where original.relation(table.id) == nil {
      guard before.relation(table.id).map({ $0.name != table.name }) ?? isCopy,
        original.userRelations.contains(where: {
          $0.name == table.name && $0.schema == table.schema
        })
      else { continue }
      _ = session.recorder.rehearsedCatalog?.put(.relation(table))
    }
  }

  /// What has been read from each table: entries of its indexes, and rows in sequential scans.
  private var readCounts: [ObjectID: (entries: Int, rows: Int)] {
    var counts: [ObjectID: (entries: Int, rows: Int)] = [:]
    for table in session.catalog.userRelations {
      let entries = table.indexes.compactMap(session.catalog.index).reduce(0) {
        $0 + (session.database.indexes[$1.storage]?.usage.rowCount ?? 0)
      }
      counts[table.id] = (entries, session.database.heaps[table.heap]?.usage.rowCount ?? 0)
    }
    return counts
  }

  /// Index lookups, and a scan under a LIMIT, count as a scan if they have read half of a table.
  private func noteWideReads(
    since earlier: [ObjectID: (entries: Int, rows: Int)], in effects: inout TableEffects
  ) {
    for (id, now) in readCounts.sorted(by: { $0.key < $1.key }) {
      let before = earlier[id] ?? (entries: 0, rows: 0)
      // A scan reads one batch, however small its limit is.
      let scanned = max(0, now.rows - before.rows - ColumnVector.batchRowCountMax)
      let rowCount = effects.passes.contains { $0.table == id } ? 0 : scanned
      guard let table = session.catalog.relation(id), let heap = session.database.heaps[table.heap],
        now.entries - before.entries + rowCount
          >= max(PlannedPasses.measurableRowCountMin, heap.liveCount / 2)
      else { continue }
      effects.notePass(over: id, .query, session)
    }
  }

  private func notes(on statement: Statement, _ effects: TableEffects, _ before: Catalog)
    -> [String]
  {
    var notes: [String] = []
    if !hasNotedTimeout, let lock = effects.locks.first(where: \.isBlocking),
      NumericSetting.value(of: "lock_timeout", session.setting("lock_timeout")) ?? 0 == 0
    {
      hasNotedTimeout = true
      notes.append(
        "has no lock_timeout: while it waits for a long transaction, \(lock.blocked.rawValue) of "
          + "\(lock.table) queue behind it. Start with SET lock_timeout = '5s'")
    }
    if case .update = statement, let pass = effects.passes.first, pass.report.locks.isEmpty {
      notes.append(
        "keeps each row that it updates locked until it commits; on a large table, use batches")
    }
    for lock in effects.locks {
      let id = ObjectID(lock.tableID)
      guard let old = before.relation(id), let first = original.relation(id) else { continue }
      let new = session.catalog.relation(id)
      let gone = first.liveColumns.map(\.column.name).filter {
        old.attribute(named: $0) != nil && new?.attribute(named: $0) == nil
      }
      let names = new?.name == old.name ? gone.map { "\(old.name).\($0)" } : [old.name]
      guard !names.isEmpty else { continue }
      notes.append("breaks running code that still uses \(names.inProse)")
    }
    return notes
  }
}
