import EngineAPI

/// A shard router's connection to the engine of one shard.
package struct DocumentShard {
  /// Sees each document that an update changes (`old` is nil for an upsert) before it is stored.
  /// An error rejects the change.
  package typealias UpdateCheck = (_ old: BSONDocument?, _ new: BSONDocument) throws(EngineError) ->
    Void

  private let engine: DocumentEngine
  private let client: ClientSession

  package init(_ session: any Session) throws(EngineError) {
    guard let session = session as? DocumentSession else {
      throw .server(.internalError, "the shard is not a document database")
    }
    (engine, client) = (session.engine, session.shell.connection.client)
  }

  init(_ engine: DocumentEngine, _ client: ClientSession) {
    (self.engine, self.client) = (engine, client)
  }

  /// A separate connection to the same shard, which is opened on the first use of its name.
  package func connection(named name: String) -> DocumentShard {
    DocumentShard(
      engine, engine.clients.first { $0.name == name } ?? engine.openClient(named: name))
  }

  /// A function that closes the connection and aborts its transaction. It does not keep the engine
  /// of a stopped shard alive.
  package var close: () -> Void { { [weak engine, client] in engine?.close(client) } }

  /// A function that records whether the router's client has closed its connections.
  package var setDisconnected: (Bool) -> Void { { [weak client] in client?.isDisconnected = $0 } }

  /// All collections and views, in creation order.
  package var namespaces: [Namespace] { engine.catalog.sorted.map(\.namespace) }

  /// A collection's definition, without documents.
  package func collection(_ namespace: Namespace) -> GatheredCollection? {
    engine.catalog.collection(namespace).map(GatheredCollection.init)
  }

  /// Intercepts the commands of clients that bypass the router.
  package func interceptOtherClients(_ interceptor: @escaping InterceptedCommand.Interceptor) {
    engine.interceptor = interceptor
  }

  /// - Throws: the error that a reply with `ok: 0` would carry.
  @discardableResult
  package func run(_ command: BSONDocument, in database: String, check: UpdateCheck?)
    throws(EngineError) -> BSONDocument
  {
    engine.updateCheck = check
    defer { engine.updateCheck = nil }
    return try engine.run(command, in: database, session: client, skipsInterceptor: true)
  }

  /// Runs an update in a transaction and aborts it, so only the check sees the changes.
  package func dryRun(_ command: BSONDocument, in database: String, check: @escaping UpdateCheck)
    throws(EngineError)
  {
    defer { client.transaction = nil }
    let first = command.setting("autocommit", false).setting("startTransaction", true)
    try run(first, in: database, check: check)
  }

  /// Runs a command that returns a cursor, and reads the cursor to its end.
  package func fetch(_ command: BSONDocument, in database: String) throws(EngineError)
    -> [BSONDocument]
  {
    client.takesBatches = true
    var cursorID: Int64 = 0
    defer {
      (client.takesBatches, client.batch) = (false, nil)
      engine.cursors.remove(cursorID)
    }
    try run(command, in: database, check: nil)
    var documents = client.batch?.documents ?? []
    while let id = client.batch?.id, id != 0, let collection = client.batch?.collection {
      (cursorID, client.batch) = (id, nil)
      try run(["getMore": .int64(id), "collection": .string(collection)], in: database, check: nil)
      documents += client.batch?.documents ?? []
    }
    return documents
  }
}
