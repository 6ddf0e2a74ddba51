import EngineAPI

/// The write commands: `insert`, `update`, `delete` and `findAndModify`.
enum WriteCommands {
  /// Returns the target collection, creating it if it does not exist.
  static func target(_ command: Command) throws(EngineError) -> Collection {
    let namespace = try command.namespace()
    if let found = command.catalog.collection(namespace) {
      try check(found)
      return found
    }
    try DDLCommands.create(namespace, options: [:], command)
    guard let created = command.catalog.collection(namespace) else {
      throw .server(.namespaceNotFound, "ns does not exist: \(namespace.text)")
    }
    return created
  }

  static func check(_ collection: Collection) throws(EngineError) {
    if collection.isView {
      throw .server(
        .commandNotSupportedOnView,
        "Namespace \(collection.namespace.text) is a view, not a"
          + " collection")
    }
  }

  /// The `comment` that marks an import's inserts. An import is atomic, so it runs in a transaction
  /// regardless of the collection type.
  static let importComment = "loupe import"

  /// Rejects writes to a capped or time series collection in a transaction.
  static func checkTransaction(of command: Command, on collection: Collection?) throws(EngineError)
  {
    guard let collection, collection.isCapped || collection.timeSeries != nil,
      command["autocommit"] != nil, command["comment"]?.text != importComment
    else { return }
    let kind = collection.isCapped ? "capped" : "time-series"
    throw .server(
      .operationNotSupportedInTransaction,
      "Collection '\(collection.namespace.text)' is a \(kind) collection. Writes in transactions"
        + " are not allowed on \(kind) collections.")
  }

  /// The errors of individual writes, for the reply's `writeErrors`.
  struct Errors {
    private(set) var list: [BSONValue] = []

    mutating func add(_ error: EngineError, at index: Int) {
      list.append(.document(BSONDocument(writeError: error, at: index)))
    }

    /// Returns the extra error fields that drivers read: the duplicate key, or the details of a
    /// validation failure.
    static func details(of error: EngineError) -> [(name: String, value: BSONValue)] {
      guard let detail = error.detail, let found = try? ExtendedJSONReader.value(detail) else {
        return []
      }
      guard error.code == ErrorCode.duplicateKey.name else { return [("errInfo", found)] }
      return (found.document ?? [:]).map { ($0.name, $0.value) }
    }

    func append(to reply: inout BSONDocument) {
      if !list.isEmpty { reply.append("writeErrors", .array(list)) }
    }
  }

  /// Whether an error affects only one write and belongs in `writeErrors`. Interrupts, I/O errors
  /// and conflicts fail the whole command instead.
  static func isPerWriteError(_ error: EngineError, _ command: Command) -> Bool {
    error.category != .interrupted && error.category != .device
      && error.category != .conflict
  }

  /// Whether the remaining writes are skipped after one fails. In a transaction they always are,
  /// and the transaction is aborted.
  static func stopsAfterError(_ command: Command, isOrdered: Bool) -> Bool {
    guard command.client.transaction != nil else { return isOrdered }
    command.client.abortTransaction()
    return true
  }

  // MARK: - Insert

  @Sendable
  static func insert(_ command: Command) throws(EngineError) -> BSONDocument {
    let isOrdered = try command.read { (options) throws(EngineError) in
      let type = options.withField("documents") { $0.type }
      if type != .array { _ = try options.requiredArray("documents") }
      command.context.bypassesValidation = try options.flag("bypassDocumentValidation") ?? false
      command.context.keepsEmptyTimestamps = try options.flag("bypassEmptyTsReplacement") ?? false
      return try options.bool("ordered") ?? true
    }
    return try command.document.withView { (view) throws(EngineError) in
      let list = view.field("documents") ?? view
      try WriteRequest.checkBatch(count: list.elementCount)
      if let reply = try TimeSeriesBuckets.insert(list, isOrdered: isOrdered, command) {
        return reply
      }
      let collection = try target(command)
      try checkTransaction(of: command, on: collection)
      return try insert(list, collection, isOrdered: isOrdered, command)
    }
  }

  /// Inserts documents directly from the command's buffer.
  private static func insert(
    _ list: BSONView, _ collection: Collection, isOrdered: Bool, _ command: Command
  )
    throws(EngineError) -> BSONDocument
  {
    var errors = Errors()
    var (index, count) = (0, 0)
    var elements = list.elements
    command.writer.reserve(sizeBytes: list.sizeBytes)
    while let element = elements.next() {
      if index & 1023 == 1023 { try command.context.poll() }
      do throws(EngineError) {
        guard element.view.type == .document else {
          throw .server(.typeMismatch, "BSON field 'insert.documents.\(index)' is the wrong type")
        }
        try insert(given: element.view.start, into: collection, command)
        count += 1
      } catch {
        guard isPerWriteError(error, command) else { throw error }
        errors.add(error, at: index)
        if stopsAfterError(command, isOrdered: isOrdered) { break }
      }
      index += 1
    }
    command.trace.namespace = collection.name
    command.trace.returned = count
    var reply: BSONDocument = ["n": .integer(count)]
    errors.append(to: &reply)
    return reply
  }

  /// Inserts a client's document, in which an empty timestamp stands for the current one.
  static func insert(
    given document: UnsafeRawPointer, into collection: Collection, _ command: Command
  ) throws(EngineError) {
    guard !command.context.keepsEmptyTimestamps,
      let filled = DocumentRules.fillingTimestamps(document, command.writer.nextTimestamp)
    else { return try insert(document, into: collection, command) }
    try filled.withView { (view) throws(EngineError) in
      try insert(view.start, into: collection, command)
    }
  }

  /// Adds an `_id` if needed, then validates and inserts the document.
  static func insert(
    _ document: UnsafeRawPointer, into collection: Collection, _ command: Command
  ) throws(EngineError) {
    guard startsWithID(document) else {
      let ready = withIDFirst(BSONDocument(copying: document), command)
      return try ready.withView { (view) throws(EngineError) in
        try insert(view.start, into: collection, command)
      }
    }
    try DocumentRules.check(document)
    if collection.needsValidation {
      try DocumentRules.validate(BSONDocument(copying: document), collection, command.context)
    }
    try command.writer.insert(document, into: collection)
  }

  private static func startsWithID(_ document: UnsafeRawPointer) -> Bool {
    var elements = BSONElements(document)
    return elements.next()?.isID ?? false
  }

  /// Returns the document with `_id` as its first field, generating one if it is missing.
  static func withIDFirst(_ document: BSONDocument, _ command: Command) -> BSONDocument {
    if document.withView({ startsWithID($0.start) }) { return document }
    var writer = BSONWriter(capacity: document.sizeBytes + 20)
    writer.append("_id", document["_id"] ?? .objectID(command.engine.makeObjectID()))
    document.withView { view in
      var elements = view.elements
      while let element = elements.next() {
        if !element.isID { writer.append(element) }
      }
    }
    return writer.finish()
  }

  // MARK: - Delete

  @Sendable
  static func delete(_ command: Command) throws(EngineError) -> BSONDocument {
    let request = try WriteRequest(command)
    let collection = try existing(command, orCreate: false)
    var count = 0
    let errors = try forEachStatement(of: request, collection, command) {
      (statement, _, lets) throws(EngineError) in
      let deleted = try delete(
        statement.filter, hint: statement.hint, isSingle: !statement.isMulti, lets: lets,
        collection,
        command)
      count += deleted
      return Outcome(matched: deleted)
    }
    var reply: BSONDocument = ["n": .integer(count)]
    errors.append(to: &reply)
    return reply
  }

  /// Runs the statements of a batch, passing each with its index and its variables.
  static func forEachStatement(
    of request: WriteRequest, _ collection: Collection?, _ command: Command,
    _ body: (WriteRequest.Statement, Int, BSONDocument) throws(EngineError) -> Outcome
  ) throws(EngineError) -> Errors {
    var errors = Errors()
    for (index, statement) in request.statements.enumerated() {
      do throws(EngineError) {
        let started = command.engine.profilerTime
        let outcome = try body(
          statement, index, try begin(statement, of: request, collection, command))
        command.profile(statement, outcome, since: started)
      } catch {
        guard isPerWriteError(error, command) else { throw error }
        errors.add(error, at: index)
        if stopsAfterError(command, isOrdered: request.isOrdered) { break }
      }
    }
    return errors
  }

  /// Starts one statement, which has its own collation.
  /// - Returns: the statement's variables.
  static func begin(
    _ statement: WriteRequest.Statement, of request: WriteRequest, _ collection: Collection?,
    _ command: Command
  ) throws(EngineError) -> BSONDocument {
    try command.context.spend()
    try command.useCollation(statement.collation, on: collection)
    var lets = try Query.evaluated(request.lets, command.context)
    guard let constants = statement.constants else { return lets }
    guard statement.change?.type == .array else {
      throw .server(51198, "Constant values may only be specified for pipeline updates")
    }
    for (name, value) in constants { lets = lets.setting(name, ["$literal": value]) }
    return lets
  }

  /// Deletes all matching documents, or only the first if `isSingle` is set.
  /// - Returns: the number of documents deleted.
  static func delete(
    _ filter: BSONDocument, hint: BSONValue?, isSingle: Bool, lets: BSONDocument = .empty,
    _ collection: Collection?, _ command: Command
  ) throws(EngineError) -> Int {
    if hint == nil, let collection, let found = command.lookUp(filter, collection) {
      guard let found else { return 0 }
      try command.writer.remove(found, from: collection)
      return 1
    }
    let query = try PreparedQuery(
      collection, filter, sort: [:], hint: hint, command.context,
      try Query.scope(lets, command.context))
    let records = try query.records(limit: isSingle ? 1 : .max)
    guard let collection else { return 0 }
    query.trace(command, filter)
    query.traceCounts(command)
    for record in records { try command.writer.remove(record, from: collection) }
    return records.count
  }
}

extension BSONDocument {
  /// Creates an element of a reply's `writeErrors`.
  package init(writeError error: EngineError, at index: Int) {
    self = [
      "index": .integer(index), "code": .integer(ErrorCode.number(of: error.code)),
      "errmsg": .string(error.message),
    ]
    for (name, value) in WriteCommands.Errors.details(of: error) { append(name, value) }
  }
}

extension EngineError {
  /// The error that an element of `writeErrors` describes.
  package init(writeError entry: BSONDocument) {
    let number = entry["code"]?.integer ?? 0
    self.init(
      ErrorCode(rawValue: number)?.name ?? "Location\(number)", .constraint,
      entry["errmsg"]?.text ?? "the write failed",
      hint: entry["hint"]?.text
        ?? entry["errInfo"]?.document.flatMap { ValidationReport.summary(of: $0) })
  }
}
