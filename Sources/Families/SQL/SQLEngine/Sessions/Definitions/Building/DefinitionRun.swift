import EngineAPI
import SQLSyntax

/// Runs one command that may change the catalog, at the top level or inside a routine.
///
/// A command decides what to do from the definitions that it reads, and catalog objects have no
/// locks. So it runs in a subtransaction and is validated afterward. If it conflicts with another
/// transaction's definitions, it is rolled back, waits, and reads the catalog again. Only this
/// command starts over: the routine around it keeps its effects.
///
/// Invariants, for a command that has succeeded:
/// 1. Its changes conflict with no open transaction, and with none that committed while it waited.
/// 2. It has locked each table that it dropped or rewrote, so no waiting statement uses one.
final class DefinitionRun {
  private let session: SQLSession
  private let transaction: Transaction
  /// The depth of routine calls at which the command runs.
  fileprivate let depth: Int
  /// The changes that other transactions have committed during the command's waits.
  var concurrentChanges: [CatalogChange] = []
  /// The work that follows the command, in further transactions.
  var indexChanges: [ConcurrentIndexChange] = []
  private var isOutdated = false

  init(_ session: SQLSession, _ transaction: Transaction) {
    (self.session, self.transaction, depth) = (session, transaction, session.routines.depth)
  }

  /// Stops a command that has waited for a lock, if the definitions have changed meanwhile.
  func requireCurrentCatalog() throws(EngineError) {
    guard !concurrentChanges.isEmpty else { return }
    isOutdated = true
    throw .serialization("the definitions changed while the command waited")
  }

  func perform(in run: StatementRun, _ command: () throws(EngineError) -> Outcome)
    throws(EngineError) -> Outcome
  {
    let parent = transaction.writerID
    let (notices, sentNotices) = (session.notices, session.sentNotices)
    run.definitions.append(self)
    defer { run.definitions.removeLast() }
    while true {
      let start = RollbackPoint(transaction)
      let writer = session.database.transactions.begin(under: transaction.id)
      transaction.liveIDs.append(writer)
      (transaction.writerID, concurrentChanges, isOutdated) = (writer, [], false)
      indexChanges = []
      let result = Result(catching: command)
      transaction.writerID = parent
      if let error = session.fiber.unwindingError { throw error }
      var (rivals, tables) = ([TransactionID](), [ObjectID]())
      if !isOutdated {
        let outcome = try result.get()
        let changes = transaction.catalogChanges.dropFirst(start.catalogCount)
        rivals = try session.catalogEditor.conflictingWriters(of: changes)
        tables = replacedTables(in: changes).filter { !session.tryLock($0, .accessExclusive) }
        if rivals.isEmpty, tables.isEmpty, !conflictsWithCommitted(changes) { return outcome }
      }
      session.database.locks.reassign(from: writer, to: parent, owner: session.number)
      session.rollBack(to: start, transaction)
      if !concurrentChanges.isEmpty { session.engine.rebaseCatalogs() }
      (session.notices, session.sentNotices) = (notices, sentNotices)
      if !rivals.isEmpty { try session.wait(forTransactions: rivals) }
      for table in tables { try session.lockWhileRunning(table, .accessExclusive) }
    }
  }

  private func conflictsWithCommitted(_ changes: ArraySlice<CatalogChange>) -> Bool {
    !concurrentChanges.isEmpty
      && !DefinitionConflict(
        changes: changes, catalog: session.catalog, otherChanges: concurrentChanges,
        otherCatalog: session.database.catalog
      ).writers.isEmpty
  }

  /// The committed tables that the changes drop or rewrite. A command locks the tables that it
  /// names, but it can reach others, through CASCADE for example.
  private func replacedTables(in changes: ArraySlice<CatalogChange>) -> [ObjectID] {
    changes.compactMap { change in
      guard case .relation(let old)? = change.before,
        session.database.catalog.objects[old.id] != nil
      else { return nil }
      guard case .relation(let new)? = change.after else { return old.id }
      return old.kind == .table && !new.hasLayout(of: old) ? old.id : nil
    }
  }
}

extension SQLSession {
  /// Runs a command that may change the catalog.
  func define(_ command: () throws(EngineError) -> Outcome) throws(EngineError) -> Outcome {
    guard definitionRun == nil, let run, let transaction else { return try command() }
    let definition = DefinitionRun(self, transaction)
    let outcome = try definition.perform(in: run, command)
    try branches.map(DefinitionShipment.init)?.run()
    try ConcurrentIndexChange.run(definition.indexChanges, self)
    return outcome
  }

  /// The definition command that is running, unless it is in a call of a routine.
  var definitionRun: DefinitionRun? {
    run?.definitions.last.flatMap { $0.depth == routines.depth ? $0 : nil }
  }
}

/// A replaced heap or index that a waiting statement, a cursor or an unread result may still scan.
struct RetiredStorage {
  struct Reader {
    var transaction: TransactionID?
    weak var rows: PulledRows?
  }

  var storage: ObjectID
  var object: ObjectID
  var readers: [Reader]
}

/// Definitions that commit while other sessions have statements in progress.
extension SQLEngine {
  /// Call before a transaction's definitions become visible.
  func notifyWaiters(ofDefinitionsIn transaction: Transaction) {
    let others = sessions.filter { $0.transaction !== transaction }
    guard !others.isEmpty else { return }
    for definition in others.flatMap({ $0.run?.definitions ?? [] }) {
      definition.concurrentChanges += transaction.catalogChanges
    }
    // CONCURRENTLY replaces an index or a materialized view without locking out its readers.
    for change in transaction.catalogChanges {
      guard let storage = change.before?.storageID, storage != change.after?.storageID else {
        continue
      }
      var table = change.id
      if case .index(let index)? = change.before { table = index.relation }
      if let heap = transaction.catalog?.relation(table)?.heap {
        database.serializable.transferLocks(from: storage, toHeap: heap)
      }
      let owners = Set(database.locks.states[.relation(table)]?.holders.map(\.owner) ?? [])
      let readers = others.filter { owners.contains($0.number) }
      guard !readers.isEmpty else { continue }
      transaction.storages[storage] = nil
      retiredStorages.append(
        RetiredStorage(
          storage: storage, object: change.id,
          readers: readers.map { .init(transaction: $0.transaction?.id, rows: $0.pulledRows) }))
    }
  }

  func releaseRetiredStorages() {
    let (database, open) = (database, sessions.compactMap(\.transaction).map { Optional($0.id) })
    retiredStorages.removeAll { retired in
      let isUnused = retired.readers.allSatisfy {
        $0.rows?.isRunning != true && !open.contains($0.transaction)
      }
      if isUnused { database.release([retired.storage: retired.object]) }
      return isUnused
    }
  }
}

extension Statement {
  /// Whether the statement itself may change the catalog, apart from the routines that it calls.
  var isDefinition: Bool {
    switch self {
    case .query(let query): query.intoClause != nil
    case .update: !isPlanned
    case .insert, .delete, .merge, .execute, .explain, .prepare, .declareCursor, .copy, .call,
      .doBlock:
      false
    default: requiresSnapshot
    }
  }
}
