import EngineAPI

/// Commands that create, modify and drop collections and indexes.
enum DDLCommands {
  static let table: [String: CommandTable.Handler] = [
    "drop": drop, "dropDatabase": dropDatabase, "renameCollection": rename, "collMod": modify,
    "dropIndexes": dropIndexes, "deleteIndexes": dropIndexes, "listIndexes": listIndexes,
    "listCollections": listCollections, "listDatabases": listDatabases, "validate": validate,
    "reIndex": reindex, "convertToCapped": convertToCapped,
  ]

  // MARK: - Create

  /// Builds the definition of a new collection, generating its UUID and ID.
  static func creation(
    of namespace: Namespace, options: BSONDocument, _ engine: DocumentEngine
  ) -> BSONDocument {
    var definition: BSONDocument = [
      "create": .string(namespace.collection), "uuid": .binary(engine.makeUUID(), subtype: 4),
      "id": .integer(engine.catalog.takeID()), "options": .document(options),
    ]
    // Record the `_id` index explicitly, because earlier releases gave it no collation.
    if let collation = options["collation"] {
      definition.append("idIndex", .document(IndexDefinition.id.setting("collation", collation)))
    }
    return definition
  }

  /// Whether the name is one of the `system.` names that clients may not create.
  static func isReserved(_ namespace: Namespace) -> Bool {
    let own = ["system.js"] + (namespace.database == "admin" ? AccessControl.collections : [])
    return namespace.collection.hasPrefix("system.") && !own.contains(namespace.collection)
  }

  static func create(_ namespace: Namespace, options: BSONDocument, _ command: Command)
    throws(EngineError)
  {
    try namespace.check()
    if isReserved(namespace) {
      throw .server(.invalidNamespace, "cannot write to '\(namespace.text)'")
    }
    try command.writer.define(
      creation(of: namespace, options: options, command.engine), in: namespace.database)
  }

  @Sendable
  static func create(_ command: Command) throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    let options = try CollectionOptions(command).document
    if let existing = command.catalog.collection(namespace) {
      if existing.options == options, command.client.transaction == nil { return [:] }
      throw .server(
        .namespaceExists,
        "namespace \(namespace.text) already exists, but with different options: "
          + ExtendedJSONWriter.text(of: existing.options))
    }
    try check(options, of: namespace, command)
    try create(namespace, options: options, command)
    return [:]
  }

  // MARK: - Drop, rename and convert

  /// - Throws: `LockTimeout` if an open transaction has written to the collection.
  static func checkNotLocked(_ collection: Collection, _ engine: DocumentEngine)
    throws(EngineError)
  {
    let writers = engine.openTransactions.filter { $0.written[collection.id] != nil }
    guard let holder = writers.first(where: engine.keepsLocks) else { return }
    engine.blockingTransaction = holder
    throw .server(
      .lockTimeout,
      "Unable to acquire X lock on '\(collection.namespace.text)': a transaction has"
        + " written to it", hint: "commit or abort that transaction")
  }

  @Sendable
  private static func drop(_ command: Command) throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    try command.readNoOptions()
    if namespace.collection == "system.profile" {
      try command.engine.profiler.drop(command.database)
    }
    guard let collection = command.catalog.collection(namespace) else { return [:] }
    try checkNotLocked(collection, command.engine)
    try command.writer.define(["drop": .string(namespace.collection)], in: command.database)
    guard !collection.isView else { return ["ns": .string(namespace.text)] }
    return ["nIndexesWas": .integer(collection.indexes.count), "ns": .string(namespace.text)]
  }

  @Sendable
  private static func dropDatabase(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.readNoOptions()
    guard command[command.name]?.integer == 1 else {
      throw .server(5_255_100, "Have to pass 1 as 'drop' parameter")
    }
    command.engine.profiler.remove(command.database)
    let collections = command.catalog.collections(of: command.database)
    for collection in collections { try checkNotLocked(collection, command.engine) }
    guard !collections.isEmpty else { return [:] }
    // Each drop is logged, so that change streams report it.
    for collection in collections {
      try command.writer.define(
        ["drop": .string(collection.namespace.collection)], in: command.database)
    }
    try command.writer.define(["dropDatabase": 1], in: command.database)
    return ["dropped": .string(command.database)]
  }

  @Sendable
  private static func rename(_ command: Command) throws(EngineError) -> BSONDocument {
    func namespace(_ text: String) throws(EngineError) -> Namespace {
      guard let found = Namespace(text: text) else {
        throw .server(.invalidNamespace, "Invalid namespace specified '\(text)'")
      }
      return found
    }
    try command.requireAdminDatabase()
    let (source, destination, dropsTarget) = try command.read { (options) throws(EngineError) in
      try options.ignoreHint("stayTemp", .flag)
      return (
        try options.requiredString("renameCollection"), try options.requiredString("to"),
        try options.flag("dropTarget") ?? false
      )
    }
    let (from, to) = (try namespace(source), try namespace(destination))
    try to.check()
    if isReserved(to) { throw .server(.illegalOperation, "Invalid system namespace: \(to.text)") }
    guard let collection = command.catalog.collection(from) else {
      throw .server(
        .namespaceNotFound, "Source collection \(from.text) does not exist")
    }
    guard from != to else {
      throw .server(.illegalOperation, "Can't rename a collection to itself")
    }
    try checkNotLocked(collection, command.engine)
    guard !collection.isView, collection.timeSeries == nil else {
      throw .server(.commandNotSupportedOnView, "cannot rename a view or time series: \(from.text)")
    }
    var description: BSONDocument = [
      "to": ["db": .string(to.database), "coll": .string(to.collection)]
    ]
    if let target = command.catalog.collection(to) {
      description.append("dropTarget", .binary(target.uuid, subtype: 4))
      guard !target.isView else {
        throw .server(.namespaceExists, "a view already exists with that name: \(to.text)")
      }
      guard dropsTarget else {
        throw .server(.namespaceExists, "target namespace exists")
      }
      try checkNotLocked(target, command.engine)
    }
    try command.writer.define(
      [
        "renameCollection": .string(from.collection), "to": .string(to.collection),
        "database": .string(to.database),
      ], in: from.database, event: ["operationDescription": .document(description)])
    return [:]
  }

  @Sendable
  private static func convertToCapped(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    let size = try command.read { (options) throws(EngineError) in try options.integer("size") }
    guard let size, size > 0 else {
      throw .server(.invalidOptions, "Capped collection size must be greater than zero")
    }
    try WriteCommands.check(collection)
    try checkNotLocked(collection, command.engine)
    let options = collection.options.setting("capped", true).setting("size", .integer(size))
    try command.writer.atomically(in: collection.namespace) { () throws(EngineError) in
      try command.writer.define(
        ["collMod": .string(collection.namespace.collection), "options": .document(options)],
        in: command.database)
      for record in collection.recordsBeyondCap() {
        try command.writer.remove(record, from: collection)
      }
    }
    return [:]
  }
}
