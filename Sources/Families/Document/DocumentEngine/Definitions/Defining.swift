import EngineAPI

/// Commands that make and change collections and indexes.
enum Defining {
  static let table: [String: CommandTable.Handler] = [
    "drop": drop, "dropDatabase": dropDatabase, "renameCollection": rename, "collMod": modify,
    "dropIndexes": dropIndexes, "deleteIndexes": dropIndexes, "listIndexes": listIndexes,
    "listCollections": listCollections, "listDatabases": listDatabases, "validate": validate,
    "reIndex": reindex, "convertToCapped": convertToCapped,
  ]

  // MARK: - Create

  /// The definition of a new collection, with all that has to be drawn for it.
  static func creation(
    of namespace: Namespace, options: BSONDocument, _ engine: DocumentEngine
  ) -> BSONDocument {
    [
      "create": .string(namespace.collection), "uuid": .binary(engine.makeUUID(), subtype: 4),
      "id": .integer(engine.catalog.takeID()), "options": .document(options),
    ]
  }

  static func create(_ namespace: Namespace, options: BSONDocument, _ command: Command)
    throws(EngineError)
  {
    try namespace.check()
    let own = ["system.js"] + (namespace.database == "admin" ? AccessControl.collections : [])
    if namespace.collection.hasPrefix("system."), !own.contains(namespace.collection) {
      throw .server(.invalidNamespace, "cannot write to '\(namespace.text)'")
    }
    try command.writer.define(
      creation(of: namespace, options: options, command.engine), in: namespace.database)
  }

  private static let optionNames: Set<String> = [
    "capped", "size", "max", "viewOn", "pipeline", "validator", "validationLevel",
    "validationAction", "timeseries", "expireAfterSeconds", "collation", "storageEngine",
    "indexOptionDefaults", "changeStreamPreAndPostImages", "autoIndexId", "temp", "idIndex",
  ]

  /// Fields that any command may have.
  private static let commonNames: Set<String> = [
    "lsid", "$db", "writeConcern", "readConcern", "comment", "$clusterTime", "$readPreference",
    "maxTimeMS", "txnNumber", "autocommit", "startTransaction", "apiVersion", "apiStrict",
  ]

  @Sendable
  static func create(_ command: Command) throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    var options = BSONDocument()
    for (name, value) in command.document where name != command.name {
      if optionNames.contains(name) {
        options.append(name, value)
      } else if name == "clusteredIndex" || name == "encryptedFields" {
        throw .server(.commandNotSupported, "'\(name)' is not supported")
      } else if !commonNames.contains(name) {
        throw .server(40415, "BSON field 'create.\(name)' is an unknown field.")
      }
    }
    if command.catalog.collection(namespace) != nil {
      throw .server(
        .namespaceExists, "Collection \(namespace.text) already exists.")
    }
    if options["capped"] == true {
      guard let size = options["size"]?.integer, size > 0 else {
        throw .server(.invalidOptions, "the 'size' field is required when 'capped' is true")
      }
    }
    if let series = options["timeseries"]?.document, series["timeField"]?.text == nil {
      throw .server(
        40414, "BSON field 'create.timeseries.timeField' is missing but a required field")
    }
    if let source = options["viewOn"]?.text {
      let parser = PipelineParser(
        command.context, try Query.scope([:], command.context), writer: nil,
        Namespace(database: command.database, collection: source))
      _ = try parser.build(options["pipeline"]?.array ?? [], into: ResultList())
    }
    try create(namespace, options: options, command)
    return [:]
  }

  // MARK: - Drop, rename, change

  /// - Throws: `LockTimeout` while a transaction has written to a collection.
  private static func checkFree(_ collection: Collection, _ engine: DocumentEngine)
    throws(EngineError)
  {
    guard engine.openTransactions.contains(where: { $0.written[collection.id] != nil }) else {
      return
    }
    throw .server(
      .lockTimeout,
      "Unable to acquire X lock on '\(collection.namespace.text)': a transaction has"
        + " written to it", hint: "commit or abort that transaction")
  }

  @Sendable
  private static func drop(_ command: Command) throws(EngineError) -> BSONDocument {
    let namespace = try command.namespace()
    guard let collection = command.catalog.collection(namespace) else { return [:] }
    try checkFree(collection, command.engine)
    try command.writer.define(["drop": .string(namespace.collection)], in: command.database)
    return ["nIndexesWas": .integer(collection.indexes.count), "ns": .string(namespace.text)]
  }

  @Sendable
  private static func dropDatabase(_ command: Command) throws(EngineError) -> BSONDocument {
    let collections = command.catalog.collections(of: command.database)
    for collection in collections { try checkFree(collection, command.engine) }
    guard !collections.isEmpty else { return [:] }
    try command.writer.define(["dropDatabase": 1], in: command.database)
    return ["dropped": .string(command.database)]
  }

  @Sendable
  private static func rename(_ command: Command) throws(EngineError) -> BSONDocument {
    func namespace(_ text: String) throws(EngineError) -> Namespace {
      let parts = text.split(separator: ".", maxSplits: 1).map(String.init)
      guard parts.count == 2 else {
        throw .server(.invalidNamespace, "Invalid namespace specified '\(text)'")
      }
      return Namespace(database: parts[0], collection: parts[1])
    }
    let from = try namespace(try command.textField("renameCollection"))
    let to = try namespace(try command.textField("to"))
    try to.check()
    guard let collection = command.catalog.collection(from) else {
      throw .server(
        .namespaceNotFound, "Source collection \(from.text) does not exist")
    }
    guard from != to else {
      throw .server(.illegalOperation, "Can't rename a collection to itself")
    }
    try checkFree(collection, command.engine)
    guard !collection.isView else {
      throw .server(.commandNotSupportedOnView, "cannot rename view: \(from.text)")
    }
    if let target = command.catalog.collection(to) {
      guard !target.isView else {
        throw .server(.namespaceExists, "a view already exists with that name: \(to.text)")
      }
      guard command["dropTarget"]?.isTrue ?? false else {
        throw .server(.namespaceExists, "target namespace exists")
      }
      try checkFree(target, command.engine)
    }
    try command.writer.define(
      [
        "renameCollection": .string(from.collection), "to": .string(to.collection),
        "database": .string(to.database),
      ], in: from.database)
    return [:]
  }

  @Sendable
  private static func modify(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    var options = collection.options
    var changes: BSONDocument = ["collMod": .string(collection.namespace.collection)]
    var reply = BSONDocument()
    for (name, value) in command.document where name != "collMod" {
      if name == "index" {
        let spec = value.document ?? [:]
        let place = collection.indexes.firstIndex {
          $0.name == spec["name"]?.text || $0.definition.key == spec["keyPattern"]?.document
        }
        guard let place else {
          throw .server(.indexNotFound, "cannot find index for ns \(collection.namespace.text)")
        }
        var document = collection.indexes[place].definition.document
        for field in ["expireAfterSeconds", "hidden", "unique"] {
          guard let new = spec[field] else { continue }
          if let old = document[field] { reply.append(field + "_old", old) }
          reply.append(field + "_new", new)
          document = document.setting(field, new)
        }
        do throws(EngineError) {
          try checkOptions(document, collection.indexes[place].definition.key)
        } catch { throw .server(.invalidOptions, error.message) }
        changes.append("index", .document(document))
      } else if name == "viewOn" || name == "pipeline", !collection.isView {
        throw .server(.invalidOptions, "option only supported on a view: \(name)")
      } else if optionNames.contains(name) {
        options = options.setting(name, value)
      } else if name == "cappedSize" || name == "cappedMax" {
        options = options.setting(name == "cappedSize" ? "size" : "max", value)
      } else if !commonNames.contains(name) {
        throw .server(40415, "BSON field 'collMod.\(name)' is an unknown field.")
      }
    }
    if options != collection.options { changes.append("options", .document(options)) }
    try command.writer.atomically(in: collection.namespace) { () throws(EngineError) in
      try command.writer.define(changes, in: command.database)
    }
    return reply
  }

  @Sendable
  private static func convertToCapped(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    guard let size = command["size"]?.integer, size > 0 else {
      throw .server(.invalidOptions, "Capped collection size must be greater than zero")
    }
    try Writing.check(collection)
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

  // MARK: - Listings

  static func list(_ documents: [BSONDocument], _ namespace: Namespace) -> BSONDocument {
    Command.cursorReply(documents, "firstBatch", 0, namespace)
  }

  @Sendable
  private static func listCollections(_ command: Command) throws(EngineError) -> BSONDocument {
    let filter = try command.documentField("filter")
    let test = FilterCompiler(command.context).compile(
      try FilterParser(command.context).parse(filter))
    var found: [BSONDocument] = []
    for collection in command.catalog.collections(of: command.database) {
      let type =
        collection.isView ? "view" : collection.timeSeries != nil ? "timeseries" : "collection"
      var document: BSONDocument = [
        "name": .string(collection.namespace.collection), "type": .string(type),
      ]
      if command["nameOnly"]?.isTrue != true {
        document.append("options", .document(collection.options))
        var info: BSONDocument = ["readOnly": .bool(collection.isView)]
        if !collection.isView { info.append("uuid", .binary(collection.uuid, subtype: 4)) }
        document.append("info", .document(info))
        if let id = collection.indexes.first(where: { $0.definition.isID }) {
          document.append("idIndex", .document(id.definition.document))
        }
      }
      if try document.withView({ (view) throws(EngineError) in try test(view.start) }) {
        found.append(document)
      }
    }
    return list(
      found, Namespace(database: command.database, collection: "$cmd.listCollections"))
  }

  @Sendable
  private static func listDatabases(_ command: Command) throws(EngineError) -> BSONDocument {
    let names = Set(command.catalog.databases).union(["admin", "config", "local"]).sorted()
    var (databases, total) = ([BSONValue](), 0)
    let isBrief = command["nameOnly"]?.isTrue ?? false
    for name in names {
      let collections = command.catalog.collections(of: name)
      let size = collections.reduce(0) { sum, collection in
        sum + collection.records.sizeBytes + collection.indexes.reduce(0) { $0 + $1.sizeBytes }
      }
      total += size
      databases.append(
        isBrief
          ? ["name": .string(name)]
          : [
            "name": .string(name), "sizeOnDisk": .int64(Int64(size)),
            "empty": .bool(collections.isEmpty),
          ])
    }
    var reply: BSONDocument = ["databases": .array(databases)]
    if !isBrief {
      reply.append("totalSize", .int64(Int64(total)))
      reply.append("totalSizeMb", .int64(Int64(total >> 20)))
    }
    return reply
  }

  @Sendable
  private static func validate(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    try Writing.check(collection)
    var (errors, keys, details) = ([BSONValue](), BSONDocument(), BSONDocument())
    if let broken = collection.records.checkInvariants() { errors.append(.string(broken)) }
    var list = KeyList()
    for index in collection.indexes {
      var (due, next) = (0, 0)
      while let (record, document) = collection.records.next(from: next) {
        next = record + 1
        try index.keys.make(document, into: &list)
        due += list.count
      }
      let broken =
        index.tree.checkInvariants()
        ?? (due == index.tree.count ? nil : "\(index.tree.count) keys, \(due) expected")
      if let broken { errors.append(.string("index \(index.name): \(broken)")) }
      keys.append(index.name, .integer(index.tree.count))
      details.append(index.name, ["valid": .bool(broken == nil)])
    }
    return [
      "ns": .string(collection.namespace.text), "uuid": .binary(collection.uuid, subtype: 4),
      "nInvalidDocuments": 0, "nNonCompliantDocuments": 0,
      "nrecords": .integer(collection.records.count),
      "nIndexes": .integer(collection.indexes.count),
      "keysPerIndex": .document(keys), "indexDetails": .document(details),
      "valid": .bool(errors.isEmpty), "repaired": false, "readTimestamp": .null, "warnings": [],
      "errors": .array(errors),
    ]
  }

  @Sendable
  private static func reindex(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    try collection.rebuildIndexes()
    return [
      "nIndexesWas": .integer(collection.indexes.count),
      "nIndexes": .integer(collection.indexes.count),
      "indexes": .array(collection.indexes.map { .document($0.definition.document) }),
    ]
  }
}
