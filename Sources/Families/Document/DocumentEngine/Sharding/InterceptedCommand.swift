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
