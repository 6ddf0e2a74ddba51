import EngineAPI

/// Changes documents for one command: in memory first, then in the journal, all at once.
///
/// Within a transaction it changes the transaction's copies, and remembers what it did.
final class DocumentWriter {
  private let engine: DocumentEngine
  private let transaction: Transaction?
  private let context: CommandContext
  private var batch = OperationBatch()
  private var timestamp = BSONTimestamp(0)
  /// Changes made so far.
  private(set) var changeCount = 0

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

  static let conflict = EngineError.server(
    .writeConflict,
    "Caused by :: Write conflict during plan execution and yielding is disabled. :: Please retry"
      + " your operation or multi-document transaction.",
    hint: "another transaction has changed the document: retry after it commits or aborts")

  /// - Throws: `WriteConflict` if somebody else has written the document, or is about to.
  private func checkConflict(_ record: Int, _ collection: Collection) throws(EngineError) {
    for other in engine.openTransactions where other !== transaction {
      if other.hasWritten(record, collection.id) { throw Self.conflict }
    }
    guard let transaction, !transaction.hasWritten(record, collection.id) else { return }
    let current = engine.catalog.collection(id: collection.id)?.records.document(record)
    let seen = collection.records.document(record)
    guard let current, let seen,
      BSONOrder.compare(BSONView(.document, current).bytes, BSONView(.document, seen).bytes) == 0
    else { throw Self.conflict }
  }

  /// Hears of documents that are about to be inserted.
  func expect(sizeBytes: Int) {
    if transaction == nil { batch.reserve(sizeBytes: sizeBytes * 9 / 8) }
  }

  func insert(_ document: UnsafeRawPointer, into collection: Collection) throws(EngineError) {
    let record: Int
    if let transaction {
      // Numbers come from the collection that all see, so that they never meet.
      let main = engine.catalog.collection(id: collection.id)
      record = main?.records.takeRecord() ?? collection.records.takeRecord()
      try collection.insert(document, at: record)
      if let main, try main.hasConflict(document, with: transaction) { throw Self.conflict }
      transaction.note(record, collection.id)
      transaction.changes.append(
        .put(
          collection: collection.id, record: record, BSONDocument(copying: document),
          isReplacement: false))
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

  /// - Parameters:
  ///   - old: a copy of the document that is there.
  ///   - isReplacement: the whole document was given, not what changes in it.
  func replace(
    _ record: Int, _ old: BSONDocument, with document: BSONDocument, in collection: Collection,
    isReplacement: Bool
  ) throws(EngineError) {
    if transaction != nil || !engine.openTransactions.isEmpty {
      try checkConflict(record, collection)
    }
    try document.withView { (view) throws(EngineError) in
      try collection.replace(record, with: view.start)
    }
    if let transaction {
      transaction.note(record, collection.id)
      transaction.changes.append(
        .put(
          collection: collection.id, record: record, document, isReplacement: isReplacement))
      changeCount += 1
      return
    }
    begin()
    old.withView { old in
      document.withView { new in
        batch.update(
          record, from: old.start, to: new.start, in: collection, isReplacement: isReplacement)
      }
    }
  }

  func remove(_ record: Int, from collection: Collection) throws(EngineError) {
    if transaction != nil || !engine.openTransactions.isEmpty {
      try checkConflict(record, collection)
    }
    guard let old = collection.records.document(record) else { return }
    if let transaction {
      try collection.remove(record)
      transaction.note(record, collection.id)
      transaction.changes.append(.remove(collection: collection.id, record: record))
      changeCount += 1
      return
    }
    begin()
    batch.delete(record, old, from: collection)
    try collection.remove(record)
  }

  /// Runs a definition, and notes it.
  func define(_ command: BSONDocument, in database: String) throws(EngineError) {
    let catalog = transaction?.catalog ?? engine.catalog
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

  // MARK: - The end

  /// Stores the reply to a retryable write or a commit in the same record as its changes.
  func noteReply(_ reply: BSONDocument, to command: BSONDocument) {
    guard engine.replica != nil, transaction == nil, !batch.isEmpty,
      let entry = SessionTable.entry(for: command, reply, at: context.nowMilliseconds)
    else { return }
    batch.session(entry)
    engine.catalog.sessions.add(entry)
  }

  /// Puts what was done into the journal.
  /// - Parameter isDurable: waits for the disk.
  func finish(isDurable: Bool) throws(EngineError) {
    guard transaction == nil, !batch.isEmpty else { return }
    let count = batch.count
    try engine.log(batch.take(), timestamp, count: count, isDurable: isDurable)
  }

  /// Makes a transaction's changes in the collections that all see, as one step.
  func commit(_ transaction: Transaction) throws(EngineError) {
    guard !transaction.changes.isEmpty else { return }
    timestamp = engine.operations.next(atMilliseconds: context.nowMilliseconds)
    batch.begin(
      atMilliseconds: context.nowMilliseconds, timestamp, isTransaction: true,
      term: engine.replica?.primaryTerm)
    var undo: [Undo] = []
    do throws(EngineError) {
      for change in transaction.changes { try redo(change, &undo) }
    } catch {
      // Each step goes back to a state that was there, so none of them can fail.
      for step in undo.reversed() { try step.run() }
      _ = batch.take()
      throw error.code == ErrorCode.duplicateKey.name ? Self.conflict : error
    }
    changeCount = batch.count
  }

  /// Takes back one change of a commit that fails.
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
    case .put(let id, let record, let document, let isReplacement):
      guard let collection = engine.catalog.collection(id: id) else { throw Self.conflict }
      let old = collection.records.document(record).map { BSONDocument(copying: $0) }
      try document.withView { (view) throws(EngineError) in
        guard let old else {
          try collection.insert(view.start, at: record)
          return batch.insert(view.start, at: record, into: collection)
        }
        try collection.replace(record, with: view.start)
        old.withView {
          batch.update(
            record, from: $0.start, to: view.start, in: collection, isReplacement: isReplacement)
        }
      }
      undo.append(.document(collection, record: record, old: old))
    case .remove(let id, let record):
      guard let collection = engine.catalog.collection(id: id) else { throw Self.conflict }
      guard let old = collection.records.document(record) else { return }
      undo.append(.document(collection, record: record, old: BSONDocument(copying: old)))
      batch.delete(record, old, from: collection)
      try collection.remove(record)
    }
  }
}

extension Collection {
  /// Whether a unique index has a key of a document already, from a document that a transaction
  /// has not written itself: what it has removed is in its way no more.
  func hasConflict(_ document: UnsafeRawPointer, with transaction: Transaction)
    throws(EngineError) -> Bool
  {
    var list = KeyList()
    for index in indexes where index.isUnique {
      try index.keys.make(document, into: &list)
      if let other = index.conflict(list, record: -1), !transaction.hasWritten(other, id) {
        return true
      }
    }
    return false
  }
}
