import EngineAPI

/// The fields of a `find` command.
struct FindRequest {
  var filter = BSONDocument.empty
  var sort = BSONDocument.empty
  var projection = BSONDocument.empty
  var lets = BSONDocument.empty
  var hint: BSONValue?
  var skip = 0
  /// The maximum number of documents, or 0 for no limit.
  var limit = 0
  var batchSize: Int?
  var isSingleBatch = false
  var allowsDiskUse: Bool?
  var isTailable = false
  var showsRecordID = false
  var returnsKey = false
  /// The inclusive lower and exclusive upper bound in the hinted index.
  var minimum: BSONDocument?
  var maximum: BSONDocument?

  /// Reads the command and sets its collation.
  init(_ command: Command, on collection: Collection?) throws(EngineError) {
    let collation = try command.read { (options) throws(EngineError) in
      try read(options)
      return try options.document("collation")
    }
    try command.useCollation(collation, on: collection)
    if sort["$natural"] != nil, sort.count > 1 || sort["$natural"]?.double?.magnitude != 1 {
      throw .server(.badValue, "$natural sort must be the only key, with a value of -1 or 1")
    }
    guard isTailable else { return }
    guard !isSingleBatch else {
      throw .server(.badValue, "cannot use tailable option with the 'singleBatch' option")
    }
    guard sort.isEmpty || sort.count == 1 && sort["$natural"]?.integer == 1 else {
      throw .server(.badValue, "cannot use tailable option with a sort other than {$natural: 1}")
    }
  }

  /// Whether the request needs only the first match, unmodified.
  var isPlain: Bool {
    sort.isEmpty && projection.isEmpty && lets.isEmpty && hint == nil && skip == 0
      && batchSize != 0 && !showsRecordID && !returnsKey && minimum == nil && maximum == nil
  }

  private mutating func read(_ options: Options) throws(EngineError) {
    filter = try options.document("filter") ?? .empty
    sort = try options.document("sort") ?? .empty
    projection = try options.document("projection") ?? .empty
    limit = try options.integer("limit", atLeast: 0) ?? 0
    isSingleBatch = try options.bool("singleBatch") ?? false
    if options.isFullyRead { return }
    skip = try options.integer("skip", atLeast: 0) ?? 0
    batchSize = try options.integer("batchSize", atLeast: 0)
    lets = try options.document("let") ?? .empty
    hint = try options.indexHint()
    showsRecordID = try options.bool("showRecordId") ?? false
    returnsKey = try options.bool("returnKey") ?? false
    minimum = try options.document("min").flatMap { $0.isEmpty ? nil : $0 }
    maximum = try options.document("max").flatMap { $0.isEmpty ? nil : $0 }
    isTailable = try options.bool("tailable") ?? false
    if try options.bool("awaitData") == true, !isTailable {
      throw .server(.failedToParse, "Cannot set 'awaitData' without also setting 'tailable'")
    }
    allowsDiskUse = try options.bool("allowDiskUse")
    _ = try options.bool("noCursorTimeout")
    for name in ["allowPartialResults", "oplogReplay"] {
      try options.ignoreHint(name, .bool)
    }
  }
}

/// The fields of an `aggregate` command.
struct AggregateRequest {
  let namespace: Namespace
  var stages: [BSONValue] = []
  var lets = BSONDocument.empty
  var batchSize: Int?
  var isExplained = false

  /// Reads the command and sets its collation.
  init(_ command: Command) throws(EngineError) {
    let target = command[command.name]
    guard target?.isNumber != true || target?.integer == 1 else {
      throw .server(
        .failedToParse,
        "Invalid command format: the 'aggregate' field must specify a collection name or 1")
    }
    namespace =
      target?.isNumber == true
      ? Namespace(database: command.database, collection: "$cmd.aggregate")
      : try command.namespace()
    let collation = try command.read { (options) throws(EngineError) in
      stages = try options.requiredArray("pipeline")
      lets = try options.document("let") ?? .empty
      batchSize = try options.cursorBatchSize()
      isExplained = try options.bool("explain") ?? false
      command.hint = try options.indexHint()
      command.context.bypassesValidation = try options.flag("bypassDocumentValidation") ?? false
      command.context.allowsDiskUse = try options.bool("allowDiskUse")
      return try options.document("collation")
    }
    let first = stages.first?.document?.firstName ?? ""
    let sources = ["$documents", "$currentOp", "$listLocalSessions"]
    if target?.isNumber == true, !sources.contains(first), !isWatching {
      throw .server(
        .invalidNamespace, "{aggregate: 1} is not valid for '\(first)'; a collection is required.")
    }
    // A change stream does not inherit the collection's collation.
    try command.useCollation(
      collation, on: isWatching ? nil : command.catalog.collection(namespace))
    for name in command.document.sourceNames {
      let other = command.catalog.collection(
        Namespace(database: command.database, collection: name))
      if let other, other.isView { try other.checkCollation(command.context.collation) }
    }
  }

  var isWatching: Bool { stages.first?.document?.firstName == "$changeStream" }

  var isWriting: Bool { ["$out", "$merge"].contains(stages.last?.document?.firstName) }
}

/// The fields of `count` and `distinct`.
struct SummaryRequest {
  var filter = BSONDocument.empty
  var hint: BSONValue?
  var skip = 0
  /// The maximum number of documents to count, or 0 for no limit.
  var limit = 0
  /// The path whose values `distinct` returns.
  var key = ""

  /// Reads the command and sets its collation.
  init(_ command: Command, on collection: Collection?) throws(EngineError) {
    let collation = try command.read { (options) throws(EngineError) in
      filter = try options.document("query") ?? .empty
      if command.name == "count" {
        hint = try options.indexHint()
        skip = try options.integer("skip", atLeast: 0, wrongType: .badValue) ?? 0
        limit = (try options.integer("limit", wrongType: .badValue) ?? 0).clampedMagnitude
        try options.ignoreHint("fields", .any)
      } else {
        key = try options.requiredString("key")
        if key.isEmpty || key.hasSuffix(".") { _ = try FieldPath(key) }
      }
      return try options.document("collation")
    }
    try command.useCollation(collation, on: collection)
  }
}

extension BSONDocument {
  /// Shared, because each `[:]` allocates.
  static let empty = BSONDocument()
}
