import EngineAPI
import SQLSyntax

/// Changes the catalog transactionally: other sessions see a definition only after it commits.
///
///     committed catalog   v7 ────────────────► v9 ─────────► v9 and t2    Database.catalog
///     session A             └ create t2: v8 ··► v10 (v9, t2) ┘ commit     Transaction.catalog
///     session B             └── create t3: v9 ┘ commit
///
/// A transaction that runs DDL works on a private copy of the catalog, whose cost is proportional
/// to its changes (``LayeredTable``). When another transaction commits, the copy is rebuilt from
/// the committed catalog and the transaction's own changes, so it always shows the state that
/// COMMIT would produce.
///
/// Invariants:
/// 1. If two open transactions change the same object or claim the same name, or one drops an
///    object that the other's objects need, the second waits for the first to end. Table locks
///    protect the rows separately.
/// 2. A session that has not changed the catalog sees the committed one.
///
/// **Source:** PostgreSQL 15. **Differs:** it versions each catalog row, and detects conflicts
/// through the unique indexes and row locks of its catalog tables.
struct CatalogEditor {
  let session: SQLSession

  /// Adds or replaces an object transactionally. A new object is owned by the current role.
  func put(_ object: CatalogObject) {
    let change = change { $0.put(object) }
    if change.before == nil { session.owners.assignOwner(of: object) }
    if session.run != nil { TuningNotices(session: session).note(change) }
  }

  /// Adds an object whose owner and privileges are already decided.
  func putCopy(_ object: CatalogObject) { change { $0.put(object) } }

  func remove(_ id: ObjectID) { change { $0.remove(id) } }

  @discardableResult
  private func change(_ body: (inout Catalog) -> CatalogChange) -> CatalogChange {
    guard let transaction = session.transaction else {
      let change = body(&session.database.catalog)
      session.engine.rebaseCatalogs()
      return change
    }
    var privateCatalog = transaction.catalog ?? session.database.catalog
    // Release this reference, or every change would copy the shared storage.
    transaction.catalog = nil
    var change = body(&privateCatalog)
    transaction.catalog = privateCatalog
    change.writer = transaction.writerID
    transaction.catalogChanges.append(change)
    for case let object? in [change.before, change.after] {
      if let storage = object.storageID { transaction.storages[storage] = change.id }
    }
    transaction.hasWritten = true
    session.engine.log(change, of: transaction)
    updateStorage(after: change)
    return change
  }

  /// Keeps the usage counters of a table or index that gets new storage, and the page model in step
  /// with the definitions.
  private func updateStorage(after change: CatalogChange) {
    let database = session.database
    if let old = change.before?.storageID, let new = change.after?.storageID, old != new {
      if let usage = database.heaps[old]?.usage { database.heaps[new]?.usage = usage }
      if let usage = database.indexes[old]?.usage { database.indexes[new]?.usage = usage }
    }
    var id = change.id
    if case .index(let index)? = change.after ?? change.before { id = index.relation }
    guard let table = session.catalog.relation(id), let heap = database.heaps[table.heap],
      heap.versionCount > 0
    else { return }
    heap.layout.isUnlogged = table.isUnlogged
    heap.layout.adopt(HeapShape(table, session))
  }

  /// Rolls back all catalog changes after the first `count`.
  func undoDefinitions(of transaction: Transaction, downTo count: Int) {
    guard transaction.catalogChanges.count > count else { return }
    if count == 0 {
      transaction.catalog = nil
      transaction.catalogChanges = []
      return
    }
    var privateCatalog = transaction.catalog ?? session.database.catalog
    transaction.catalog = nil
    while transaction.catalogChanges.count > count {
      privateCatalog.undo(transaction.catalogChanges.removeLast())
    }
    transaction.catalog = privateCatalog
  }

  /// Makes a committing transaction's definitions visible to all sessions.
  func publishDefinitions(of transaction: Transaction) {
    guard transaction.catalog != nil else { return }
    session.engine.notifyWaiters(ofDefinitionsIn: transaction)
    if let privateCatalog = transaction.catalog { session.database.catalog = privateCatalog }
    transaction.catalog = nil
    transaction.catalogChanges = []
    session.engine.rebaseCatalogs()
  }

  /// Verifies that new definitions can be decoded as in recovery, using half the stack. An
  /// undecodable definition would prevent the database from opening.
  /// - Parameter first: the index of the statement's first change.
  func readBackDefinitions(from first: Int = 0) throws(EngineError) {
    guard let transaction = session.transaction, let catalog = transaction.catalog,
      transaction.catalogChanges.count > first
    else { return }
    let before = session.stack
    defer { session.stack = before }
    session.stack = StackMeter(sizeBytes: session.engine.environment.stackSizeBytes / 2)
    for id in Set(transaction.catalogChanges[first...].map(\.id)).sorted() {
      guard let object = catalog.objects[id], object.isLogged else { continue }
      let bytes = ObjectCodec.encoded(object)
      // A view is stored as printed text, so a fault of the printer must fail here too.
      guard bytes.count > Self.shallowSizeBytes || catalog.relation(id)?.view != nil else {
        continue
      }
      do throws(RecordError) { _ = try ObjectReader.object(bytes, session) } catch {
        throw .sql(
          .statementTooComplex, "stack depth limit exceeded",
          detail: "The definition could not be read again: \(error.reason)")
      }
    }
  }

  /// Definitions up to this size cannot nest deeply enough to overflow the stack.
  private static let shallowSizeBytes = 1000

  /// Before a commit, waits for conflicting commands that have not been validated yet.
  func awaitConflictingDDL() throws(EngineError) {
    while let changes = session.transaction?.catalogChanges, !changes.isEmpty {
      let writers = try conflictingWriters(of: changes[...])
      guard !writers.isEmpty else { return }
      try session.wait(forTransactions: writers)
    }
  }

  /// The open (sub)transactions whose catalog changes conflict with some of this transaction's.
  func conflictingWriters(of changes: ArraySlice<CatalogChange>) throws(EngineError)
    -> [TransactionID]
  {
    guard let transaction = session.transaction, !changes.isEmpty else { return [] }
    try session.databases.requireExistingDatabase(for: changes)
    var parts: [TransactionID] = []
    for other in session.engine.holders where other !== session {
      guard let otherTransaction = other.transaction, let theirs = otherTransaction.catalog,
        let mine = transaction.catalog
      else { continue }
      let conflict = DefinitionConflict(
        changes: changes, catalog: mine, otherChanges: otherTransaction.catalogChanges,
        otherCatalog: theirs)
      parts += conflict.writers
    }
    return parts
  }

  /// Modifies a relation if it still exists.
  func change(_ id: ObjectID, _ edit: (inout Relation) -> Void) {
    guard var relation = session.catalog.relation(id) else { return }
    edit(&relation)
    put(.relation(relation))
  }
}

extension SQLEngine {
  /// Rebuilds each open transaction's private catalog on top of the committed catalog.
  func rebaseCatalogs() {
    let open = holders.compactMap(\.transaction).filter { $0.catalog != nil }
    // Release the copies first, so that the committed catalog can be updated in place.
    for transaction in open { transaction.catalog = nil }
    database.catalog.mergeChanges()
    for transaction in open {
      var privateCatalog = database.catalog
      for change in transaction.catalogChanges { privateCatalog.redo(change) }
      transaction.catalog = privateCatalog
    }
  }

  /// The catalog with all uncommitted changes applied, which is the state that the WAL describes.
  var loggedCatalog: Catalog {
    var catalog = database.catalog
    for session in holders {
      for change in session.transaction?.catalogChanges ?? [] { catalog.redo(change) }
    }
    return catalog
  }
}

/// Detects conflicts between the catalog changes of two transactions.
struct DefinitionConflict {
  /// The other transaction's subtransactions that made conflicting changes.
  private(set) var writers: [TransactionID] = []

  init(
    changes: ArraySlice<CatalogChange>, catalog: Catalog, otherChanges: [CatalogChange],
    otherCatalog: Catalog
  ) {
    let ids = Set(changes.map(\.id))
    let names = Set(changes.compactMap { $0.after?.scopedName })
    let needs = Self.referencedObjects(of: ids, in: catalog)
    let dropped = ids.filter { catalog.objects[$0] == nil }
    for otherChange in otherChanges {
      let isSame = ids.contains(otherChange.id)
      let isNamesake = otherChange.after.map { names.contains($0.scopedName) } ?? false
      let isNeeded = needs.contains(otherChange.id) && otherCatalog.objects[otherChange.id] == nil
      let needsDropped =
        !dropped.isEmpty
        && !Self.referencedObjects(of: [otherChange.id], in: otherCatalog).isDisjoint(with: dropped)
      if isSame || isNamesake || isNeeded || needsDropped { writers.append(otherChange.writer) }
    }
  }

  /// The objects that the given objects depend on.
  private static func referencedObjects(of ids: Set<ObjectID>, in catalog: Catalog) -> Set<ObjectID>
  {
    var needs: Set<ObjectID> = []
    for id in ids {
      guard let object = catalog.objects[id] else { continue }
      for dependency in catalog.dependencies(of: object) {
        needs.insert(dependency.referenced.object)
      }
    }
    return needs
  }
}
