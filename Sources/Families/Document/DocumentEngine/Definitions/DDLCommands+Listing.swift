import EngineAPI

/// Commands that list and check collections.
extension DDLCommands {
  /// Replies with a cursor over the documents.
  static func list(
    _ documents: [BSONDocument], _ namespace: Namespace, batchSize: Int?, _ command: Command
  ) throws(EngineError) -> BSONDocument {
    let results = ResultList()
    let stream = DocumentStream(ListProducer(documents), results, results)
    guard let batchSize else { return Command.cursorReply(documents, "firstBatch", 0, namespace) }
    return try command.reply(stream, namespace, batchSize: batchSize)
  }

  private static func matches(_ document: BSONDocument, _ test: DocumentTest) throws(EngineError)
    -> Bool
  {
    try document.withView { (view) throws(EngineError) in try test(view.start) }
  }

  @Sendable
  static func listCollections(_ command: Command) throws(EngineError) -> BSONDocument {
    let (filter, isBrief, batchSize) = try command.read { (options) throws(EngineError) in
      try options.ignoreHint("authorizedCollections", .bool)
      return (
        try options.document("filter") ?? .empty, try options.bool("nameOnly") ?? false,
        try options.cursorBatchSize()
      )
    }
    let test = FilterCompiler(command.context).compile(
      try FilterParser(command.context).parse(filter))
    var found: [BSONDocument] = []
    for collection in command.catalog.collections(of: command.database) {
      let type =
        collection.isView ? "view" : collection.timeSeries != nil ? "timeseries" : "collection"
      var document: BSONDocument = [
        "name": .string(collection.namespace.collection), "type": .string(type),
      ]
      if !isBrief {
        document.append("options", .document(collection.options))
        var info: BSONDocument = ["readOnly": .bool(collection.isView)]
        if type == "collection" { info.append("uuid", .binary(collection.uuid, subtype: 4)) }
        document.append("info", .document(info))
        if let id = collection.indexes.first(where: { $0.definition.isID }) {
          document.append("idIndex", .document(id.definition.document))
        }
      }
      if try matches(document, test) { found.append(document) }
    }
    let namespace = Namespace(database: command.database, collection: "$cmd.listCollections")
    return try list(found, namespace, batchSize: batchSize, command)
  }

  @Sendable
  static func listDatabases(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.requireAdminDatabase()
    let (filter, isBrief) = try command.read { (options) throws(EngineError) in
      try options.ignoreHint("authorizedDatabases", .bool)
      return (try options.document("filter") ?? .empty, try options.flag("nameOnly") ?? false)
    }
    let test = FilterCompiler(command.context).compile(
      try FilterParser(command.context).parse(filter))
    let names = Set(command.catalog.databases).union(["admin", "config", "local"]).sorted()
    var (databases, total) = ([BSONValue](), 0)
    for name in names {
      let collections = command.catalog.collections(of: name)
      let size = collections.reduce(0) { sum, collection in
        sum + collection.records.sizeBytes + collection.indexes.reduce(0) { $0 + $1.sizeBytes }
      }
      var entry: BSONDocument = ["name": .string(name)]
      if !isBrief {
        entry.append("sizeOnDisk", .int64(Int64(size)))
        entry.append("empty", .bool(collections.isEmpty))
      }
      guard try matches(entry, test) else { continue }
      total += size
      databases.append(.document(entry))
    }
    var reply: BSONDocument = ["databases": .array(databases)]
    if !isBrief {
      reply.append("totalSize", .int64(Int64(total)))
      reply.append("totalSizeMb", .int64(Int64(total >> 20)))
    }
    return reply
  }

  @Sendable
  static func validate(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    try command.read { (options) throws(EngineError) in
      for name in ["full", "background", "metadata", "checkBSONConformance", "scandata"] {
        try options.ignoreHint(name, .flag)
      }
      try options.refuse("repair", unless: false)
    }
    try WriteCommands.check(collection)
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
    var (next, noncompliantCount) = (0, 0)
    while let validator = collection.validator,
      let (record, document) = collection.records.next(from: next)
    {
      next = record + 1
      try command.context.spend()
      if (try? validator(document)) != true { noncompliantCount += 1 }
    }
    let warning: BSONValue =
      "Detected one or more documents not compliant with the collection's schema."
    return [
      "ns": .string(collection.namespace.text), "uuid": .binary(collection.uuid, subtype: 4),
      "nInvalidDocuments": 0, "nNonCompliantDocuments": .integer(noncompliantCount),
      "nrecords": .integer(collection.records.count),
      "nIndexes": .integer(collection.indexes.count),
      "keysPerIndex": .document(keys), "indexDetails": .document(details),
      "valid": .bool(errors.isEmpty), "repaired": false, "readTimestamp": .null,
      "warnings": noncompliantCount > 0 ? [warning] : [],
      "errors": .array(errors),
    ]
  }

  @Sendable
  static func reindex(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    try command.readNoOptions()
    try collection.rebuildIndexes()
    return [
      "nIndexesWas": .integer(collection.indexes.count),
      "nIndexes": .integer(collection.indexes.count),
      "indexes": .array(collection.indexes.map { .document($0.definition.document) }),
    ]
  }
}
