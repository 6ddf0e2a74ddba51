import EngineAPI

/// The fields of `update`, `delete` and `findAndModify`, all checked before the first write.
struct WriteRequest {
  /// One update or delete.
  struct Statement {
    var filter = BSONDocument.empty
    /// The update document or pipeline, or nil for a delete.
    var change: BSONValue?
    var arrayFilters: [BSONValue] = []
    var isMulti = false
    var isUpsert = false
    var hint: BSONValue?
    var collation: BSONDocument?
    /// The `c` field: constant variables for a pipeline update, which are not evaluated as
    /// expressions.
    var constants: BSONDocument?
    /// The statement as the client sent it.
    var document = BSONDocument.empty
  }

  var statements: [Statement] = []
  var isOrdered = true
  var lets = BSONDocument.empty
  /// The sort order. Like `projection` and `returnsNew`, it is used only by `findAndModify`.
  var sort = BSONDocument.empty
  var projection = BSONDocument.empty
  var returnsNew = false

  init(_ command: Command) throws(EngineError) {
    try command.read { (options) throws(EngineError) in
      lets = try options.document("let") ?? .empty
      command.context.bypassesValidation = try options.flag("bypassDocumentValidation") ?? false
      guard command.name == "update" || command.name == "delete" else {
        return try readFindAndModify(options)
      }
      isOrdered = try options.bool("ordered") ?? true
      let (field, isUpdate) = command.name == "update" ? ("updates", true) : ("deletes", false)
      let owner = isUpdate ? "update.updates" : "delete.deletes"
      for document in try options.documents(field) ?? options.missing(field, nil, placeholder: []) {
        var statement = Statement(document: document)
        try Options.read(document, of: owner) { (options) throws(EngineError) in
          try statement.read(options, isUpdate: isUpdate)
        }
        statements.append(statement)
      }
    }
    try Self.checkBatch(count: statements.count)
  }

  static func checkBatch(count: Int) throws(EngineError) {
    guard count < 1 || count > 100_000 else { return }
    throw .server(
      .invalidLength, "Write batch sizes must be between 1 and 100000. Got \(count) operations.")
  }

  private mutating func readFindAndModify(_ options: Options) throws(EngineError) {
    var statement = Statement(filter: try options.document("query") ?? .empty)
    statement.change = try Statement.change(options, "update")
    statement.isUpsert = try options.flag("upsert") ?? false
    statement.arrayFilters = try Statement.arrayFilters(options)
    statement.hint = try options.indexHint()
    statement.collation = try options.document("collation")
    statements = [statement]
    sort = try options.document("sort") ?? .empty
    projection = try options.document("fields") ?? .empty
    returnsNew = try options.flag("new") ?? false
    guard try options.flag("remove") == true else { return }
    let conflicts = [
      ("an update", statement.change != nil), ("upsert=true", statement.isUpsert),
      ("new=true", returnsNew), ("arrayFilters", options.has("arrayFilters")),
    ]
    for (name, isGiven) in conflicts where isGiven {
      throw .server(.failedToParse, "Cannot specify both \(name) and remove=true")
    }
  }
}

extension WriteRequest.Statement {
  fileprivate mutating func read(_ options: Options, isUpdate: Bool) throws(EngineError) {
    filter = try options.requiredDocument("q")
    if isUpdate {
      change = try Self.change(options, "u") ?? options.missing("u", nil, placeholder: .null)
      isMulti = try options.bool("multi") ?? false
      isUpsert = try options.bool("upsert") ?? false
      if options.isFullyRead { return }
      arrayFilters = try Self.arrayFilters(options)
      constants = try options.document("c")
    } else {
      let limit = options.required("limit")
      guard limit.integer == 0 || limit.integer == 1 else {
        throw .server(
          .failedToParse,
          "The limit field in delete objects must be 0 or 1. Got "
            + ExtendedJSONWriter.text(of: limit))
      }
      isMulti = limit.integer == 0
    }
    hint = try options.indexHint()
    collation = try options.document("collation")
  }

  fileprivate static func change(_ options: Options, _ name: String) throws(EngineError)
    -> BSONValue?
  {
    try options.typed(name, expected: "object or array", wrongType: .failedToParse) {
      $0.type == .document || $0.type == .array ? $0 : nil
    }
  }

  fileprivate static func arrayFilters(_ options: Options) throws(EngineError) -> [BSONValue] {
    try options.documents("arrayFilters")?.map { .document($0) } ?? []
  }
}
