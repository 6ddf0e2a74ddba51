import EngineAPI
import Storage

extension DocumentEngine {
  /// Runs a command document as sent by a driver, and returns the server's reply.
  ///
  ///     try engine.run(["find": "users", "filter": ["age": 5]], in: "test", session: client)
  ///
  /// - Throws: the error that MongoDB would report with `ok: 0`. Errors of individual writes are
  ///   returned in the reply.
  func run(
    _ document: BSONDocument, in database: String, session client: ClientSession,
    skipsInterceptor: Bool = false
  ) throws(EngineError) -> BSONDocument {
    guard let name = document.firstName else {
      throw .server(.failedToParse, "an empty command")
    }
    guard let entry = CommandTable.entries[name] ?? (isClusterClient ? CommandTable.unknown : nil)
    else { throw CommandTable.unknownCommandError(name) }
    let database = document["$db"]?.text ?? database
    try Namespace.check(database: database)
    try client.checkReadRouting(of: document, name)
    try StableAPI.check(document, named: name, environment.strictness)
    refresh(client)
    if name == "refreshSessions" { refreshSessions(document[name]?.array ?? []) }
    if interceptor == nil, Self.isMonitoring(document, named: name) {
      // This command may run concurrently with a paused write, so it draws no seed and does not
      // touch the journal.
      commandCounts[name, default: 0] += 1
      client.lastCommand = .other(name: name, database: database, collection: nil)
      let command = Command(self, client, name: name, document, context(for: database, catalog))
      return try entry.handler(command).setting("ok", .double(1))
    }
    try recoverFromWALFailure()
    abortOldTransactions()
    commandCounts[name, default: 0] += Self.operationCount(of: document, named: name)
    guard let interceptor, !skipsInterceptor else {
      return try execute(document, entry, named: name, in: database, session: client)
    }
    // A deferred reply must contain its documents.
    if isClusterClient { client.takesBatches = false }
    let command = InterceptedCommand(
      name: name, document: document, database: database, entry: entry, engine: self,
      client: client)
    let reply = try interceptor(command)
    failRoutedCursors(after: command, reply: reply)
    return reply
  }

  /// As in MongoDB's `opcounters`, each document or statement of a batch counts as an operation.
  private static func operationCount(of command: BSONDocument, named name: String) -> Int {
    guard name == "insert" || name == "update" || name == "delete" else { return 1 }
    return command.withView { view in
      guard let batch = view.field(name == "insert" ? "documents" : name + "s"),
        batch.type == .array
      else { return 1 }
      return batch.elementCount
    }
  }

  /// - Parameter gathered: the collections to read instead of the engine's own.
  func execute(
    _ document: BSONDocument, _ entry: CommandTable.Entry, named name: String, in database: String,
    session client: ClientSession, over gathered: Catalog? = nil
  ) throws(EngineError) -> BSONDocument {
    try enterTransaction(document, client, name, entry)
    let isInTransaction = document["autocommit"] == false
    let catalog =
      isInTransaction
      ? client.transaction?.catalog ?? catalog : try snapshot(for: document, client) ?? catalog
    let context = context(for: database, gathered ?? catalog, seed: takeRandom())
    let command = Command(self, client, name: name, document, context)
    if let limit = document["maxTimeMS"]?.integer, (1...Int(Int32.max)).contains(limit) {
      environment.budget.startTimer(
        milliseconds: Int64(limit) - environment.time.queuedMilliseconds)
    }
    defer { environment.budget.stopTimer() }
    var reply = try perform(command, isInTransaction: isInTransaction) { () throws(EngineError) in
      if isInTransaction { try TransactionRestrictions.check(command) }
      try context.catalog.checkSpelling(in: document, database: database)
      let reply = try entry.handler(command)
      command.writer.noteReply(reply, to: document)
      return reply
    }
    reply.append("ok", .double(1))
    return reply
  }

  /// Runs a command for an in-process client that supplies a closure instead of a command document.
  func run<Result>(
    _ name: String, in database: String, session client: ClientSession,
    _ body: (Command) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    try recoverFromWALFailure()
    commandCounts[name, default: 0] += 1
    let context = context(for: database, catalog, seed: takeRandom())
    let command = Command(self, client, name: name, [:], context)
    return try perform(command, isInTransaction: false) { () throws(EngineError) in
      try body(command)
    }
  }

  /// Runs a command's body and writes its changes to the journal.
  private func perform<Result>(
    _ command: Command, isInTransaction: Bool, _ body: () throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let started = profilerTime
    let result: Result
    do throws(EngineError) {
      result = try body()
      try command.writer.finish(isDurable: command.isDurable)
    } catch {
      command.client.lastCommand = .failed(error)
      lastClient = command.client
      command.profile(error, since: started)
      try fail(command, error, isInTransaction: isInTransaction)
      throw error
    }
    note(command)
    command.profile(nil, since: started)
    command.client.record(
      concernsOf: command.document, hasWritten: command.writer.changeCount > 0)
    return result
  }

  /// Handles the partial changes of a failed command: depending on the error, they are discarded or
  /// written to the journal.
  private func fail(_ command: Command, _ error: EngineError, isInTransaction: Bool)
    throws(EngineError)
  {
    // Any error aborts the transaction.
    if isInTransaction, command.client.transaction != nil {
      return command.client.abortTransaction()
    }
    if error.code == ErrorCode.writeConflict.name { return command.writer.undoChanges() }
    guard command.writer.changeCount > 0, walFailure == nil else { return }
    if error.category == .interrupted {
      // An interrupted command cannot be replayed deterministically, so it is rolled back entirely.
      // Reloading from disk drops unsynced writes, so first sync any that were already
      // acknowledged.
      var cause = StorageError.interrupted
      do throws(StorageError) { try syncWAL() } catch {
        cause = error
      }
      rollBack(after: cause)
    } else {
      try command.writer.finish(isDurable: command.isDurable)
    }
  }

  private func note(_ command: Command) {
    command.trace.command = command.name
    let isAboutData = !command.trace.namespace.isEmpty
    lastClient = command.client
    if isAboutData {
      command.client.trace = command.trace
      command.client.lastCommand = .traced
    } else if command.name == "getMore" || command.name == "killCursors",
      case .traced? = command.client.lastCommand
    {
      // The cursor belongs to the traced query, whose counters are updated as the cursor is read.
    } else {
      command.client.lastCommand = .other(
        name: command.name, database: command.database, collection: command[command.name]?.text)
    }
  }

  /// Starts a transaction if the command has `startTransaction`, or checks that the transaction it
  /// refers to exists.
  func enterTransaction(
    _ document: BSONDocument, _ client: ClientSession, _ name: String, _ entry: CommandTable.Entry
  ) throws(EngineError) {
    guard let autocommit = document["autocommit"] else { return }
    guard autocommit == false else {
      throw .server(.invalidOptions, "The 'autocommit' field must be false")
    }
    let number = document["txnNumber"]?.integer ?? 0
    if document["startTransaction"] == true {
      client.transaction = Transaction(
        startedBy: document, catalog, startMilliseconds: nowMilliseconds)
      (client.abortedNumber, client.committedNumber, client.abortReason) = (nil, nil, nil)
      oldestTransactionMilliseconds = min(oldestTransactionMilliseconds ?? .max, nowMilliseconds)
    }
    let isEnd = name == "commitTransaction" || name == "abortTransaction"
    guard client.transaction != nil || isEnd else {
      if client.abortedNumber == number { throw client.abortedError }
      throw .server(
        .noSuchTransaction,
        "Given transaction number \(number) does not match any in-progress"
          + " transactions. The active transaction number is -1")
    }
    guard entry.isTransactional else {
      throw .server(
        .operationNotSupportedInTransaction, "Cannot run '\(name)' in a multi-document transaction."
      )
    }
  }
}
