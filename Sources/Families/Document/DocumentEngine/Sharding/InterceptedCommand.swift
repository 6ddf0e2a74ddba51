import EngineAPI

/// A command that an engine has passed to its interceptor instead of running it.
///
/// A shard router is an engine without data. Its shells and its drivers' sessions work as on one
/// node, and the interceptor sends their commands to the shards. The engine still holds the cursors
/// and runs the part of a query that merges the shards' documents.
package struct InterceptedCommand {
  package typealias Interceptor = (InterceptedCommand) throws(EngineError) -> BSONDocument

  package let name: String
  package var document: BSONDocument
  package let database: String
  let entry: CommandTable.Entry
  let engine: DocumentEngine
  let client: ClientSession

  /// Opens an empty engine that passes every command to an interceptor.
  package static func openEngine(_ environment: Environment, interceptor: @escaping Interceptor)
    throws(EngineError) -> any Engine
  {
    let engine = try DocumentEngine(environment)
    engine.scriptRunner = ServerScripts(engine).run
    engine.interceptor = interceptor
    return engine
  }

  package subscript(field: String) -> BSONValue? { document[field] }

  /// Names the shell session or the driver's logical session that sent the command.
  package var clientName: String { client.name }

  /// Whether the command comes from a causally consistent session of the shell.
  package var isCausal: Bool { client.isCausal }

  /// Whether the command reads or changes users or roles.
  package var isAccessControlCommand: Bool { AccessControl.table[name] != nil }

  /// Whether a transaction may contain the command.
  package var isTransactional: Bool { entry.isTransactional }

  /// The transaction of the client's session in the intercepting engine. It has no writes, and ends
  /// when the session does.
  package struct SessionTransaction {
    package let isOpen: () -> Bool
    package let isDisconnected: () -> Bool
    package let abort: () -> Void
  }

  /// Starts or continues the command's transaction in the intercepting engine.
  /// - Returns: nil if the command ends a transaction that is not open.
  package func enterTransaction() throws(EngineError) -> SessionTransaction? {
    try engine.enterTransaction(document, client, name, entry)
    guard let transaction = client.transaction else { return nil }
    return SessionTransaction(
      isOpen: { [client] in client.transaction === transaction },
      isDisconnected: { [client] in client.isDisconnected },
      abort: { [client] in client.abortTransaction() })
  }

  /// Checks a pipeline that the router runs for a transaction.
  package func checkStagesInTransaction() throws(EngineError) {
    try TransactionRestrictions.checkStages(of: document, engine.environment.strictness)
  }

  /// Reads the whole cursor of the reply that `body` produces in the intercepting engine.
  package func documents(of body: () throws(EngineError) -> BSONDocument) throws(EngineError)
    -> [BSONDocument]
  {
    let takesBatches = client.takesBatches
    client.takesBatches = false
    defer { client.takesBatches = takesBatches }
    var (reply, documents) = (try body(), [BSONDocument]())
    while let cursor = reply["cursor"]?.document {
      documents +=
        (cursor["firstBatch"] ?? cursor["nextBatch"])?.array?.compactMap(\.document) ?? []
      guard let id = cursor["id"], id.integer != 0 else { break }
      let collection = String((cursor["ns"]?.text ?? "").dropFirst(database.count + 1))
      reply = try engine.run(
        ["getMore": id, "collection": .string(collection)], in: database, session: client,
        skipsInterceptor: true)
    }
    return documents
  }

  /// Runs the command in the intercepting engine.
  /// - Parameter collections: replace the engine's own collections. The command must not write.
  package func runLocally(over collections: [GatheredCollection]? = nil) throws(EngineError)
    -> BSONDocument
  {
    var catalog: Catalog?
    if let collections {
      catalog = Catalog()
      for collection in collections { catalog?.add(try collection.build(in: engine)) }
    }
    return try engine.execute(
      document, entry, named: name, in: database, session: client, over: catalog)
  }

  /// Replies to `find` or `aggregate` with a cursor over its complete result.
  package func reply(withCursorOver documents: [BSONDocument]) throws(EngineError) -> BSONDocument {
    let entry = CommandTable.Entry(handler: { (command) throws(EngineError) in
      let results = ResultList()
      let collection = command[command.name]?.text ?? "$cmd.\(command.name)"
      let batchSize = command["cursor"]?.document?["batchSize"] ?? command["batchSize"]
      return try command.reply(
        DocumentStream(ListProducer(documents), results, results),
        Namespace(database: command.database, collection: collection),
        batchSize: batchSize?.integer,
        isSingle: command["singleBatch"]?.isTrue ?? false)
    })
    return try engine.execute(document, entry, named: name, in: database, session: client)
  }

  /// The statements of an `update` or `delete` command, validated as one node validates them.
  package func statements() throws(EngineError) -> [BSONDocument] {
    let context = engine.context(for: database, engine.catalog)
    let command = Command(engine, client, name: name, document, context)
    return try WriteRequest(command).statements.map(\.document)
  }

  /// The document with a generated `_id` if it has none.
  package func withGeneratedID(_ document: BSONDocument) -> BSONDocument {
    document["_id"] == nil ? document.setting("_id", .objectID(engine.makeObjectID())) : document
  }
}
