import EngineAPI

extension Defining {
  private static let indexOptions: Set<String> = [
    "v", "key", "name", "unique", "sparse", "hidden", "background", "partialFilterExpression",
    "expireAfterSeconds", "collation", "weights", "default_language", "language_override",
    "textIndexVersion", "2dsphereIndexVersion", "bits", "min", "max", "wildcardProjection", "ns",
    "storageEngine", "prepareUnique", "dropDups", "bucketSize",
  ]

  @Sendable
  static func createIndexes(_ command: Command) throws(EngineError) -> BSONDocument {
    try command.writer.atomically(in: try command.namespace()) { () throws(EngineError) in
      try addIndexes(command)
    }
  }

  private static func addIndexes(_ command: Command) throws(EngineError) -> BSONDocument {
    let given = try command.listField("indexes")
    guard !given.isEmpty else {
      throw .server(.badValue, "Must specify at least one index to create")
    }
    let isNew = command.catalog.collection(try command.namespace()) == nil
    let collection = try Writing.target(command)
    if isNew == false, command.client.transaction != nil, collection.records.count > 0 {
      throw .server(
        .operationNotSupportedInTransaction,
        "Cannot create new indexes on existing collection"
          + " \(collection.namespace.text) in a multi-document transaction.")
    }
    let before = collection.indexes.count
    var new: [BSONValue] = []
    for value in given {
      let document = try checked(value.document ?? [:])
      let definition = try IndexDefinition(document)
      _ = try Collation(requested: document["collation"]?.document ?? [:])
      guard definition.fields.count <= 32 else {
        throw .server(13103, "too many compound keys")
      }
      if try isThere(definition, collection) { continue }
      if definition.isText, collection.indexes.contains(where: { $0.definition.isText }) {
        throw .server(
          .cannotCreateIndex,
          "only one text index per collection allowed, found existing text index"
            + " \"\(collection.indexes.first { $0.definition.isText }?.name ?? "")\"")
      }
      new.append(.document(document))
    }
    guard collection.indexes.count + new.count <= 64 else {
      throw .server(
        .cannotCreateIndex,
        "add index fails, too many indexes for "
          + "\(collection.namespace.text)")
    }
    if !new.isEmpty {
      try command.writer.define(
        ["createIndexes": .string(collection.namespace.collection), "indexes": .array(new)],
        in: command.database)
    }
    var reply: BSONDocument = [
      "numIndexesBefore": .integer(before), "numIndexesAfter": .integer(collection.indexes.count),
      "createdCollectionAutomatically": .bool(isNew),
    ]
    if new.isEmpty { reply.append("note", "all indexes already exist") }
    return reply
  }

  /// Checks an index as it was asked for, and fills in what it leaves out.
  private static func checked(_ document: BSONDocument) throws(EngineError) -> BSONDocument {
    guard let key = document["key"]?.document else {
      throw .server(
        .failedToParse,
        "The 'key' field is a required property of an index"
          + " specification")
    }
    guard !key.isEmpty else {
      throw .server(.cannotCreateIndex, "Index keys cannot be an empty field.")
    }
    for name in document.names where !indexOptions.contains(name) {
      throw .server(
        .invalidIndexSpecificationOption,
        "The field '\(name)' is not valid for an index"
          + " specification. Specification: \(ExtendedJSONWriter.text(of: document))",
        hint: NearestName.hint(name, among: indexOptions.sorted()))
    }
    for (path, value) in key { try check(path, value) }
    try checkOptions(document, key)
    return completed(document, key)
  }

  private static func check(_ path: String, _ value: BSONValue) throws(EngineError) {
    if value.number?.double == 0 || value.number?.isNaN ?? false {
      throw .server(
        .cannotCreateIndex, "Values in the index key pattern cannot be 0.")
    }
    if !value.isNumber, value.text == nil {
      throw .server(
        .cannotCreateIndex,
        "Values in v:2 index key pattern cannot be of type \(value.type.name)."
          + " Only numbers > 0, numbers < 0, and strings are allowed.")
    }
    let isBad = path.isEmpty || path.hasPrefix("$") && path != "$**" || path.hasSuffix(".")
    if isBad {
      throw .server(.cannotCreateIndex, "Index key contains an illegal field name: '\(path)'")
    }
  }

  static func checkOptions(_ document: BSONDocument, _ key: BSONDocument)
    throws(EngineError)
  {
    if let seconds = document["expireAfterSeconds"] {
      guard key.count == 1 else {
        throw .server(
          .cannotCreateIndex,
          "TTL indexes are single-field indexes, compound indexes do not support"
            + " TTL. Index spec: \(ExtendedJSONWriter.text(of: document))")
      }
      guard let number = seconds.double, (0...2_147_483_647).contains(number) else {
        throw .server(
          .cannotCreateIndex,
          "TTL index 'expireAfterSeconds' option must be within an acceptable"
            + " range, try a different number than \(ExtendedJSONWriter.text(of: seconds)).")
      }
    }
    let isHashed = key.contains { $0.value.text == "hashed" }
    if isHashed, document["unique"]?.isTrue ?? false {
      throw .server(
        16764, "Currently hashed indexes cannot guarantee uniqueness. Use a regular index.")
    }
  }

  /// With a name and all that MongoDB fills in.
  private static func completed(_ document: BSONDocument, _ key: BSONDocument) -> BSONDocument {
    let name =
      document["name"]?.text
      ?? key.map { "\($0.name)_\($0.value.text ?? ExtendedJSONWriter.text(of: $0.value))" }
      .joined(separator: "_")
    var result: BSONDocument = ["v": 2, "key": .document(key), "name": .string(name)]
    for (field, value) in document
    where !["v", "key", "name", "ns", "background", "dropDups"].contains(field) {
      result.append(field, value)
    }
    if key.contains(where: { $0.value.text == "text" }) {
      let texts = key.filter { $0.value.text == "text" }.map(\.name)
      if result["weights"] == nil {
        result.append("weights", .document(BSONDocument(texts.map { ($0, 1) })))
      }
      if result["default_language"] == nil { result.append("default_language", "english") }
      if result["language_override"] == nil { result.append("language_override", "language") }
      result.append("textIndexVersion", 3)
    }
    if key.contains(where: { $0.value.text == "2dsphere" }) {
      result.append("2dsphereIndexVersion", 3)
    }
    return result
  }

  /// Whether the same index is there.
  /// - Throws: if another one has its name, or its key with other options.
  private static func isThere(_ definition: IndexDefinition, _ collection: Collection)
    throws(EngineError) -> Bool
  {
    if definition.key == ["_id": 1] { return true }
    let options = { (document: BSONDocument) in
      document.removing("name").removing("v").removing("hidden")
    }
    for index in collection.indexes {
      let isSame = options(index.definition.document) == options(definition.document)
      let hasKey =
        index.definition.key == definition.key
        && index.definition.partialFilter == definition.partialFilter
        && index.definition.collation == definition.collation
      if index.name == definition.name {
        if isSame { return true }
        throw .server(
          .indexKeySpecsConflict,
          "An existing index has the same name as the requested index. When"
            + " index names are not specified, they are auto generated and can cause conflicts."
            + " Please refer to our documentation. Requested index: "
            + "\(ExtendedJSONWriter.text(of: definition.document)), existing index: "
            + ExtendedJSONWriter.text(of: index.definition.document))
      }
      if hasKey {
        throw .server(
          .indexOptionsConflict, "Index already exists with a different name: \(index.name)")
      }
    }
    return false
  }

  @Sendable
  static func dropIndexes(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    let before = collection.indexes.count
    let wanted = command["index"] ?? .null
    var names: [BSONValue] = []
    if wanted == "*" {
      names = collection.indexes.filter { !$0.definition.isID }.map { .string($0.name) }
    } else {
      for value in wanted.array ?? [wanted] {
        let found = collection.indexes.first {
          $0.name == value.text || $0.definition.key == value.document
        }
        guard let found else {
          throw .server(
            .indexNotFound,
            value.text.map { "index not found with name [\($0)]" }
              ?? "can't find index with key: \(ExtendedJSONWriter.text(of: value))",
            hint: value.text.flatMap {
              NearestName.hint($0, among: collection.indexes.map(\.name))
            })
        }
        guard !found.definition.isID else {
          throw .server(.invalidOptions, "cannot drop _id index")
        }
        names.append(.string(found.name))
      }
    }
    if !names.isEmpty {
      try command.writer.define(
        ["dropIndexes": .string(collection.namespace.collection), "index": .array(names)],
        in: command.database)
    }
    return ["nIndexesWas": .integer(before)]
  }

  @Sendable
  static func listIndexes(_ command: Command) throws(EngineError) -> BSONDocument {
    let collection = try command.existingCollection()
    if collection.isView { try Writing.check(collection) }
    return list(collection.indexes.map(\.definition.document), collection.namespace)
  }
}
