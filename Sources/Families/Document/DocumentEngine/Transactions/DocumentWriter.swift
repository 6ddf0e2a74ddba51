import Digests
import EngineAPI

/// Applies one command's writes in memory, then logs them as a single journal record.
///
/// In a transaction, it modifies the transaction's copies of the collections and records each
/// change.
final class DocumentWriter {
  let engine: DocumentEngine
  let transaction: Transaction?
  private let context: CommandContext
  private var batch = OperationBatch()
  private var timestamp = BSONTimestamp(0)
  /// Undoes the changes to a collection that an open transaction has also written to.
  var rollBack: (() -> Void)?
  /// The number of changes made so far.
  private(set) var changeCount = 0
  /// The updated documents, which the open transactions can no longer write.
  private var updated: [(collection: Int, record: Int)] = []
  private var overwrittenKeys: [Transaction.UniqueKey] = []

  init(_ engine: DocumentEngine, _ transaction: Transaction?, _ context: CommandContext) {
    self.engine = engine
    self.transaction = transaction
    self.context = context
  }

  private func begin() {
    changeCount += 1
    guard batch.isEmpty, transaction == nil else { return }
    timestamp = engine.operations.next(atMilliseconds: context.nowMilliseconds)
    batch.begin(
      atMilliseconds: context.nowMilliseconds, timestamp, isTransaction: false,
      term: engine.replica?.primaryTerm)
  }

  /// The timestamp of the next change, which is later than those of all earlier changes.
  var nextTimestamp: BSONTimestamp {
    let first = engine.operations.next(atMilliseconds: context.nowMilliseconds)
    return BSONTimestamp(first.word + UInt64(transaction?.changes.count ?? changeCount))
  }

  private func noteUpdate(of record: Int, in collection: Collection) {
    if engine.oldestTransactionMilliseconds != nil { updated.append((collection.id, record)) }
  }

  /// Remembers the unique keys of a document that is about to change. A concurrent writer cannot
  /// take them, even if neither its snapshot nor the current version has them.
  private func noteKeys(of record: Int, in collection: Collection) throws(EngineError) {
    if let transaction {
      guard transaction.hasWritten(record, collection.id),
        let old = collection.records.document(record)
      else { return }
      return transaction.supersededKeys.formUnion(try collection.uniqueKeys(of: old, at: record))
    }
    guard engine.oldestTransactionMilliseconds != nil, !engine.openTransactions.isEmpty,
      let old = collection.records.document(record)
    else { return }
    overwrittenKeys += try collection.uniqueKeys(of: old, at: record)
  }

  /// Undoes the command's changes, so that it can run again after a write conflict.
  func undoChanges() {
    rollBack?()
    (batch, changeCount, rollBack, updated) = (OperationBatch(), 0, nil, [])
    overwrittenKeys = []
  }

  /// Reserves journal buffer space for documents that are about to be inserted.
  func reserve(sizeBytes: Int) {
    if transaction == nil { batch.reserve(sizeBytes: sizeBytes * 9 / 8) }
  }

  func insert(_ document: UnsafeRawPointer, into collection: Collection) throws(EngineError) {
    try collection.checkKeys(of: document)
    try checkConflicts(nil, document, in: collection)
    let record: Int
    if let transaction {
      // Allocate record IDs from the shared collection, so that transactions never collide.
      let main = engine.catalog.collection(id: collection.id)
      record = main?.records.allocateRecord() ?? collection.records.allocateRecord()
      try collection.insert(document, at: record)
      transaction.recordWrite(record, collection.id)
      transaction.changes.append(
        .put(
          collection: collection.id, record: record, BSONDocument(copying: document),
          .replacement))
      changeCount += 1
    } else {
      record = collection.records.nextRecord
      try collection.insert(document, at: record)
      begin()
      batch.insert(document, at: record, into: collection)
    }
    if collection.isCapped {
      for old in collection.recordsBeyondCap() { try remove(old, from: collection) }
    }
  }

  /// - Parameter old: a copy of the document being replaced.
  func replace(
    _ record: Int, _ old: BSONDocument, with document: BSONDocument, in collection: Collection,
    _ kind: UpdateKind
  ) throws(EngineError) {
    try document.withView { (view) throws(EngineError) in
      try checkConflicts(record, view.start, in: collection)
      try collection.checkKeys(of: view.start)
      try noteKeys(of: record, in: collection)
      try collection.replace(record, with: view.start)
    }
    if let transaction {
      transaction.recordWrite(record, collection.id)
      transaction.changes.append(
        .put(
          collection: collection.id, record: record, document, kind))
      changeCount += 1
      return
    }
    begin()
    noteUpdate(of: record, in: collection)
    old.withView { old in
      document.withView { new in
        batch.update(
          record, from: old.start, to: new.start, in: collection, kind)
      }
    }
  }

  func remove(_ record: Int, from collection: Collection) throws(EngineError) {
    try checkConflicts(record, nil, in: collection)
    guard let old = collection.records.document(record) else { return }
    try noteKeys(of: record, in: collection)
    if let transaction {
      try collection.remove(record)
      transaction.recordWrite(record, collection.id)
      transaction.changes.append(.remove(collection: collection.id, record: record))
      changeCount += 1
      return
    }
    begin()
    batch.delete(record, old, from: collection)
    try collection.remove(record)
  }

  /// Runs a DDL command and logs it.
  /// - Parameter event: extra fields for its change event that the command does not contain.
  func define(_ command: BSONDocument, in database: String, event: BSONDocument = [:])
    throws(EngineError)
  {
    let catalog = transaction?.catalog ?? engine.catalog
    let target = command["database"]?.text ?? database
    if ["create", "renameCollection"].contains(command.firstName),
      let other = catalog.database(resembling: target)
    {
      try context.budget.strictness.refuse(
        .server(
          .databaseDifferCase,
          "db already exists with different case already have: [\(other)] trying to create"
            + " [\(target)]", hint: "Database names must differ in more than case. Use \(other)."))
    }
    var command = command
    let name = command.firstName.flatMap { command[$0]?.text } ?? ""
    if let collection = catalog.collection(Namespace(database: database, collection: name)) {
      // Views and time series have no UUID.
      let hasUUID = !collection.isView && collection.timeSeries == nil
      let uuid: BSONValue = hasUUID ? .binary(collection.uuid, subtype: 4) : .null
      command.append("event", .document(event.setting("collectionUUID", uuid)))
    }
    try Definitions(engine, catalog).apply(command, in: database, context)
    if let transaction {
      transaction.changes.append(.define(command, database: database))
      changeCount += 1
      return
    }
    begin()
    batch.command(command, in: database)
  }

  /// Makes changes to one collection that take effect together or not at all: after an error its
  /// documents, indexes and options are as before, and the journal gets none of the changes.
  func atomically<Result>(
    in namespace: Namespace, _ body: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    // An error aborts a transaction, with all its changes.
    guard transaction == nil else { return try body() }
    let rollBack = engine.catalog.savepoint(of: namespace)
    let saved = (batch, changeCount)
    do throws(EngineError) { return try body() } catch {
      rollBack()
      (batch, changeCount) = saved
      throw error
    }
  }

  // MARK: - Commit

  /// Stores the reply to a retryable write or a commit in the same record as its changes.
  func noteReply(_ reply: BSONDocument, to command: BSONDocument) {
    guard engine.replica != nil, transaction == nil, !batch.isEmpty,
      let entry = SessionTable.entry(for: command, reply, at: context.nowMilliseconds)
    else { return }
    batch.session(entry)
    engine.catalog.sessions.add(entry)
  }

  /// Writes the command's changes to the journal.
  /// - Parameter isDurable: whether to wait until the journal is synced.
  func finish(isDurable: Bool) throws(EngineError) {
    guard transaction == nil, !batch.isEmpty else { return }
    let count = batch.count
    batch.noteWrites(in: context.budget)
    try engine.log(batch.take(), timestamp, count: count, isDurable: isDurable)
    guard !updated.isEmpty || !overwrittenKeys.isEmpty else { return }
    for open in engine.openTransactions {
      open.overwrittenKeys.formUnion(overwrittenKeys)
      for (collection, record) in updated {
        open.overwritten[collection, default: []].insert(record)
      }
    }
  }

  /// Applies a transaction's changes to the shared collections atomically.
  /// - Parameter sessionID: the ID of the transaction's session; nil for a shell's session.
  func commit(_ transaction: Transaction, of client: ClientSession, sessionID: [UInt8]?)
    throws(EngineError)
  {
    guard !transaction.changes.isEmpty else { return }
    timestamp = engine.operations.next(atMilliseconds: context.nowMilliseconds)
    batch.begin(
      atMilliseconds: context.nowMilliseconds, timestamp, isTransaction: true,
      term: engine.replica?.primaryTerm)
    // Without authentication, `uid` is the hash of an empty user name.
    let session: BSONValue = [
      "id": .binary(sessionID ?? client.uuid(madeAt: timestamp), subtype: 4),
      "uid": .binary(Digest.sha256.hash([]), subtype: 0),
    ]
    batch.session(["txnNumber": .int64(Int64(transaction.number)), "lsid": session])
    var (remaining, undo) = (transaction.takeChanges(), [Undo]())
    var sizeBytes = 0
    for case .put(_, _, let document, _) in remaining { sizeBytes += document.sizeBytes + 16 }
    batch.reserve(sizeBytes: sizeBytes + 256)
    // Each change is freed as soon as it is applied, so that a large import is not held twice.
    remaining.reverse()
    do throws(EngineError) {
      while let change = remaining.popLast() { try redo(change, &undo) }
    } catch {
      // Each undo step restores a previously valid state, so none can fail.
      for step in undo.reversed() { try step.run() }
      _ = batch.take()
      throw error.code == ErrorCode.duplicateKey.name ? Self.conflict : error
    }
    changeCount = batch.count
  }

  /// Undoes one change of a failed commit.
  private enum Undo {
    case document(Collection, record: Int, old: BSONDocument?)
    case definition(rollBack: () -> Void)

    func run() throws(EngineError) {
      switch self {
      case .definition(let rollBack): rollBack()
      case .document(let collection, let record, nil): try collection.remove(record)
      case .document(let collection, let record, let old?):
        try old.withView { (view) throws(EngineError) in
          try collection.records.document(record) == nil
            ? collection.insert(view.start, at: record)
            : collection.replace(record, with: view.start)
        }
      }
    }
  }

  private func redo(_ change: Transaction.Change, _ undo: inout [Undo]) throws(EngineError) {
    switch change {
    case .define(let command, let database):
      let name = command.firstName ?? ""
      let namespace = Namespace(database: database, collection: command[name]?.text ?? "")
      // Creating it again would replace the collection that another session has created since.
      if name == "create", engine.catalog.collection(namespace) != nil { throw Self.conflict }
      undo.append(.definition(rollBack: engine.catalog.savepoint(of: namespace)))
      try Definitions(engine, engine.catalog).apply(command, in: database, context)
      batch.command(command, in: database)
    case .put(let id, let record, let document, let kind):
      guard let collection = engine.catalog.collection(id: id) else { throw Self.conflict }
      let old = collection.records.document(record).map { BSONDocument(copying: $0) }
      try document.withView { (view) throws(EngineError) in
        guard let old else {
          try collection.insert(view.start, at: record)
          return batch.insert(view.start, at: record, into: collection)
        }
        assert(
          document["_id"].map { BSONOrder.compare($0, old["_id"] ?? $0) == 0 } != false,
          "no other document has the record ID")
        try noteKeys(of: record, in: collection)
        try collection.replace(record, with: view.start)
        noteUpdate(of: record, in: collection)
        old.withView {
          batch.update(
            record, from: $0.start, to: view.start, in: collection, kind)
        }
      }
      undo.append(.document(collection, record: record, old: old))
    case .remove(let id, let record):
      guard let collection = engine.catalog.collection(id: id) else { throw Self.conflict }
      guard let old = collection.records.document(record) else { return }
      try noteKeys(of: record, in: collection)
      undo.append(.document(collection, record: record, old: BSONDocument(copying: old)))
      batch.delete(record, old, from: collection)
      try collection.remove(record)
    }
  }
}
