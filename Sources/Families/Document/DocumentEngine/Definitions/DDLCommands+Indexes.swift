import EngineAPI

/// The `createIndexes`, `dropIndexes` and `listIndexes` commands.
extension DDLCommands {
  /// Per collection, including the `_id` index.
  static let indexCountMax = 64

  @Sendable
  static func createIndexes(_ command: Command) throws(EngineError) -> BSONDocument {
    let given = try command.read { (options) throws(EngineError) in
      try options.ignoreHint("commitQuorum", .any)
      // mongorestore sends this flag. Unknown index options are still rejected.
      try options.ignoreHint("ignoreUnknownIndexOptions", .flag)
      return try options.documents("indexes") ?? options.missing("indexes", nil, placeholder: [])
    }
    guard !given.isEmpty else {
      throw .server(.badValue, "Must specify at least one index to create")
    }
    return try command.writer.atomically(in: try command.namespace()) { () throws(EngineError) in
      try add(given, command)
    }
  }

  private static func add(_ given: [BSONDocument], _ command: Command) throws(EngineError)
    -> BSONDocument
  {
    let isNew = command.catalog.collection(try command.namespace()) == nil
    let collection = try WriteCommands.target(command)
    let before = collection.indexes.count
    var all = collection.indexes.map(\.definition)
    for document in given {
      // Earlier releases built indexes without the default collation. Applications that create
      // their indexes on every start must still find them.
      let isEarlier = all.first.map { $0.isID && $0.collation != collection.collation } ?? false
      let existing = isEarlier ? all.first { $0.name == document["name"]?.text } : nil
      let specification = try IndexSpecification(
        document, defaultCollation: existing.map(\.collation) ?? collection.collation)
      if specification.isOnID {
        try specification.checkIsIDIndex(
          collation: existing.map(\.collation) ?? collection.collation)
        continue
      }
      let definition = try IndexDefinition(specification.document)
      try check(definition, on: collection, command.context)
      if try !contains(definition, all) { all.append(definition) }
      guard all.count <= indexCountMax else {
        throw .server(
          .cannotCreateIndex, "add index fails, too many indexes for \(collection.name)")
      }
    }
    let new = all[before...].map { BSONValue.document($0.document) }
    var reply: BSONDocument = [
      "numIndexesBefore": .integer(before), "numIndexesAfter": .integer(all.count),
    ]
    guard !new.isEmpty else { return reply.setting("note", "all indexes already exist") }
    if command.client.transaction == nil {
      try checkNotLocked(collection, command.engine)
    } else if command.engine.catalog.collection(id: collection.id) != nil
      || collection.records.count > 0
    {
      throw .server(
        .operationNotSupportedInTransaction,
        "Cannot create new indexes on existing collection \(collection.name) in a multi-document"
          + " transaction.")
    }
    // As in MongoDB, each index of an empty collection has its own change event.
    for group in collection.records.count == 0 ? new.map({ [$0] }) : [new] {
      try command.writer.define(
        ["createIndexes": .string(collection.namespace.collection), "indexes": .array(group)],
        in: command.database)
    }
    reply.append("createdCollectionAutomatically", .bool(isNew))
    return reply
  }

  private static func check(
    _ definition: IndexDefinition, on collection: Collection, _ context: CommandContext
  ) throws(EngineError) {
    if let filter = definition.partialFilter {
      try IndexSpecification.check(partialFilter: try FilterParser(context).parse(filter))
    }
    if collection.timeSeries != nil, definition.isUnique || definition.isText {
      throw .server(
        .invalidOptions, "Unique and text indexes are not supported on time-series collections")
    }
  }

  /// Whether a collection can have both indexes.
  static func canCoexist(_ one: IndexDefinition, _ other: IndexDefinition) -> Bool {
    (try? contains(one, [other])) == false
  }

  /// Whether an equal index exists.
  /// - Throws: if a different index has the same name, or an equivalent one has a different name or
  ///   options.
  private static func contains(_ new: IndexDefinition, _ existing: [IndexDefinition])
    throws(EngineError) -> Bool
  {
    func conflict(_ code: ErrorCode, _ message: String, _ old: IndexDefinition) -> EngineError {
      .server(
        code,
        "\(message) Requested index: \(ExtendedJSONWriter.text(of: new.document)), existing index: "
          + ExtendedJSONWriter.text(of: old.document))
    }
    for old in existing {
      // These properties identify an index, so two indexes that differ in any of them can coexist.
      let isEquivalent =
        old.has(key: new.key) && old.partialFilter == new.partialFilter
        && old.collation == new.collation && old.isUnique == new.isUnique
        && old.isSparse == new.isSparse
        && old.document["wildcardProjection"] == new.document["wildcardProjection"]
      if old.name == new.name, !isEquivalent {
        throw conflict(
          .indexKeySpecsConflict, "An existing index has the same name as the requested index.", old
        )
      }
      if isEquivalent {
        let hasSameOptions = [
          "expireAfterSeconds", "weights", "default_language", "language_override",
        ]
        .allSatisfy { BSONOrder.compare(old.document[$0] ?? .null, new.document[$0] ?? .null) == 0 }
        if old.name == new.name, hasSameOptions { return true }
        guard hasSameOptions else {
          throw conflict(
            .indexOptionsConflict, "An equivalent index already exists with different options.", old
          )
        }
        throw .server(
          .indexOptionsConflict, "Index already exists with a different name: \(old.name)")
      }
      if old.isText, new.isText {
        throw .server(
          .cannotCreateIndex,
          "only one text index per collection allowed, found existing text index \"\(old.name)\"")
      }
    }
    return false
  }

  /// Returns the index with the given name or key pattern.
  static func index(_ target: BSONValue, of collection: Collection) throws(EngineError) -> Index {
    let found = collection.indexes.filter { index in
      target.document.map(index.definition.has) ?? (index.name == target.text)
    }
    guard found.count <= 1 else {
      throw .server(
        .ambiguousIndexKeyPattern,
        "\(found.count) indexes found for key: \(ExtendedJSONWriter.text(of: target)), identify by"
          + " name instead.")
    }
    guard let index = found.first else {
      throw .server(
        .indexNotFound,
        target.text.map { "index not found with name [\($0)]" }
          ?? "can't find index with key: \(ExtendedJSONWriter.text(of: target))",
        hint: target.text.flatMap { NearestName.hint($0, among: collection.indexes.map(\.name)) })
    }
    return index
  }

  @Sendable
  static func dropIndexes(_ command: Command) throws(EngineError) -> BSONDocument {
    let wanted = try command.read { (options) throws(EngineError) in
      try options.typed("index", expected: "string or object") {
        [.string, .document, .array].contains($0.type) ? $0 : nil
      } ?? options.missing("index", nil, placeholder: .null)
    }
    let collection = try command.existingCollection()
    try WriteCommands.check(collection)
    try checkNotLocked(collection, command.engine)
    var reply: BSONDocument = ["nIndexesWas": .integer(collection.indexes.count)]
    var dropped: [IndexDefinition] = []
    if wanted == "*" {
      dropped = collection.indexes.map(\.definition).filter { !$0.isID }
      reply.append("msg", "non-_id indexes dropped for collection")
    } else {
      for target in wanted.array ?? [wanted] {
        let found = try index(target, of: collection)
        guard !found.definition.isID else {
          throw .server(.invalidOptions, "cannot drop _id index")
        }
        dropped.append(found.definition)
      }
    }
    for index in dropped where collection.index(named: index.name) != nil {
      try command.writer.define(
        ["dropIndexes": .string(collection.namespace.collection), "index": [.string(index.name)]],
        in: command.database,
        event: ["operationDescription": ["indexes": [.document(index.document)]]])
    }
    return reply
  }

  @Sendable
  static func listIndexes(_ command: Command) throws(EngineError) -> BSONDocument {
    let batchSize = try command.read { (options) throws(EngineError) in
      try options.cursorBatchSize()
    }
    let collection = try command.existingCollection()
    try WriteCommands.check(collection)
    let indexes = collection.indexes.map(\.definition.document)
    return try list(indexes, collection.namespace, batchSize: batchSize, command)
  }
}

extension IndexDefinition {
  /// Compares key patterns by value, because drivers send 1 as an integer or a double.
  fileprivate func has(key other: BSONDocument) -> Bool {
    BSONOrder.compare(.document(key), .document(other)) == 0
  }
}
