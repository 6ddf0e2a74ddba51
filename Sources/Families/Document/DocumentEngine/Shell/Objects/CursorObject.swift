import EngineAPI
import JavaScript

/// A lazy cursor: the query runs when the first document is requested, and results arrive in
/// batches.
final class CursorObject: HostObject {
  let database: DatabaseObject
  /// The `find` or `aggregate` command, with the options that cursor methods have added.
  private(set) var command: BSONDocument
  private var documents: ArraySlice<BSONDocument> = []
  /// The server's cursor ID; 0 if the server has no more results.
  private var id: Int64 = 0
  private var namespace = ""
  private var hasRun = false
  private(set) var isClosed = false
  /// The functions passed to `map()`, applied to each document in order.
  private var transforms: [ScriptValue] = []
  /// Whether the cursor is tailable, so that new documents may arrive after the last one.
  private(set) var isTailing = false
  /// A change stream's resume token after the last fetched batch (`postBatchResumeToken`).
  private var fetchedToken: BSONDocument?
  /// The resume token of the last change event returned to the caller.
  private var lastReturnedToken: BSONDocument?
  var shell: Shell { database.shell }

  init(_ database: DatabaseObject, _ command: BSONDocument, isTailing: Bool = false) {
    self.database = database
    self.command = command
    self.isTailing = isTailing
  }

  let className = "Cursor"

  var isFind: Bool { command.firstName == "find" }

  /// Sets a query option. Throws if the query has already run.
  func set(_ name: String, _ value: BSONValue) throws(ScriptError) {
    guard !hasRun else {
      throw shell.scriptError(
        EngineError("MongoCursorInUseError", .usage, "Cursor is already initialized"),
        named: "MongoCursorInUseError")
    }
    let stage = ["sort": "$sort", "skip": "$skip", "limit": "$limit", "projection": "$project"][
      name]
    if let stage, let stages = command["pipeline"]?.array {
      command.set("pipeline", .array(stages + [.document([stage: value])]))
    } else {
      command.set(name, value)
    }
  }

  func addTransform(_ function: ScriptValue) { transforms.append(function) }

  var isTransformed: Bool { !transforms.isEmpty }

  // MARK: - Fetching

  /// The next document, without `map()` applied; nil after the last one.
  func nextDocument() throws(ScriptError) -> BSONDocument? {
    guard try hasNext(), let next = documents.popFirst() else { return nil }
    if isTailing { lastReturnedToken = next["_id"]?.document }
    return next
  }

  /// The token to pass as `resumeAfter` to resume from the current position.
  var resumeToken: BSONDocument? { documents.isEmpty ? fetchedToken : lastReturnedToken }

  /// Whether another document is available. Fetches a batch if the buffer is empty.
  func hasNext() throws(ScriptError) -> Bool {
    if !documents.isEmpty { return true }
    if !hasRun {
      hasRun = true
      if !isClosed { try fetch(command, "firstBatch") }
    } else if id != 0 {
      try fetch(["getMore": .int64(id), "collection": .string(namespace)], "nextBatch")
    }
    return !documents.isEmpty
  }

  private func fetch(_ command: BSONDocument, _ field: String) throws(ScriptError) {
    let client = database.connection.client
    client.takesBatches = true
    defer { (client.takesBatches, client.batch) = (false, nil) }
    let reply = try database.run(command)
    guard let batch = client.batch else { return consume(reply, field) }
    (documents, id, namespace) = (batch.documents[...], batch.id, batch.collection)
    fetchedToken = batch.resumeToken
  }

  /// Buffers the documents of a reply, and records its cursor ID.
  private func consume(_ reply: BSONDocument, _ field: String) {
    var batch: [BSONDocument] = []
    reply.withView { view in
      guard let cursor = view.field("cursor"), let list = cursor.field(field) else { return }
      var elements = list.elements
      while let element = elements.next() {
        batch.append(BSONDocument(copying: element.view.start))
      }
      id = Int64(cursor.field("id")?.value.integer ?? 0)
      fetchedToken = cursor.field("postBatchResumeToken")?.value.document
      // The namespace is needed only for `getMore`.
      guard id != 0, let name = cursor.field("ns")?.string else { return }
      namespace = String(name.drop { $0 != "." }.dropFirst())
    }
    documents = batch[...]
  }

  func remainingDocuments() throws(ScriptError) -> [BSONDocument] {
    var result: [BSONDocument] = []
    while let next = try nextDocument() {
      try shell.realm.charge(bytes: next.sizeBytes)
      result.append(next)
    }
    return result
  }

  /// The next document as a script value, with the `map()` functions applied.
  func next() throws(ScriptError) -> ScriptValue? {
    guard let document = try nextDocument() else { return nil }
    var value = ScriptValue.object(try shell.script(document))
    for transform in transforms {
      value = try shell.realm.call(transform, this: .undefined, [value])
    }
    return value
  }

  func close() throws(ScriptError) {
    if id != 0 {
      _ = try database.run(["killCursors": .string(namespace), "cursors": .array([.int64(id)])])
    }
    (documents, id, isClosed) = ([], 0, true)
  }

  var bufferedCount: Int { documents.count }

  var isExhausted: Bool { hasRun && documents.isEmpty && id == 0 }

  func iterator(in realm: Realm) -> (() throws(ScriptError) -> ScriptValue?)? {
    { [self] () throws(ScriptError) in try next() }
  }

  // MARK: - Creating cursors

  /// Implements `aggregate([…], options)`. The stages may also be passed as separate arguments.
  /// - Parameter name: the collection name, or `1` for a database-level pipeline.
  static func aggregation(_ call: Invocation, _ database: DatabaseObject, _ name: String)
    throws(ScriptError) -> ScriptValue
  {
    let shell = database.shell
    var stages: [BSONValue] = []
    var options = ScriptValue.undefined
    if case .array(let given) = try shell.bson(call[0]) {
      (stages, options) = (given, call[1])
    } else {
      for stage in call.arguments { stages.append(try shell.bson(stage)) }
    }
    var command: BSONDocument = [
      "aggregate": name == "1" ? 1 : .string(name), "pipeline": .array(stages),
    ]
    var cursor: BSONValue = [:]
    var explains: BSONValue?
    for (field, value) in try shell.options(options) {
      switch field {
      case "cursor": cursor = value
      case "batchSize": cursor = ["batchSize": value]
      case "explain": explains = value
      default: shell.add([field: value], to: &command)
      }
    }
    command.append("cursor", cursor)
    if let explains, explains.isTrue {
      let verbosity = explains.text ?? "queryPlanner"
      return .object(
        try shell.script(
          try database.run(["explain": .document(command), "verbosity": .string(verbosity)])))
    }
    let made = CursorObject(database, command)
    // A pipeline that ends in `$out` or `$merge` runs at once, even if its cursor is never read.
    let last = stages.last?.document?.names.first
    if last == "$out" || last == "$merge" { _ = try made.hasNext() }
    return shell.cursor(made)
  }

  /// Implements `watch()`: opens a change stream.
  static func changeStream(_ call: Invocation, _ database: DatabaseObject, _ collection: String?)
    throws(ScriptError) -> ScriptValue
  {
    let shell = database.shell
    var stages: [BSONValue] = []
    var options = call[1]
    if case .object(let object) = call[0] {
      if object.isArray { stages = try shell.bson(call[0]).array ?? [] } else { options = call[0] }
    }
    var command: BSONDocument = ["aggregate": collection.map { .string($0) } ?? 1]
    try shell.read(options, of: "watch") { (options) throws(EngineError) in
      let size = try options.integer("batchSize", atLeast: 0)
      command.append("cursor", size.map { ["batchSize": .integer($0)] } ?? [:])
      // A script never waits for changes.
      try options.ignoreHint("maxAwaitTimeMS", .number)
      for name in ["collation", "comment"] {
        if let value = options.value(name) { command.append(name, value) }
      }
      command.append(
        "pipeline", .array([["$changeStream": .document(options.remainder())]] + stages))
    }
    let cursor = CursorObject(database, command, isTailing: true)
    // Open the stream now, so that it includes changes made before the first read.
    _ = try cursor.hasNext()
    return shell.cursor(cursor)
  }
}

/// A cursor's documents as a statement result, delivered in batches.
final class CursorDocuments: DocumentSource {
  private let cursor: CursorObject

  /// - Throws: any query error, because the query runs here.
  init(_ cursor: CursorObject) throws(ScriptError) {
    self.cursor = cursor
    _ = try cursor.hasNext()
  }

  func nextBatch() throws(EngineError) -> [EngineAPI.Value]? {
    do throws(ScriptError) {
      var values: [EngineAPI.Value] = []
      while values.count < Shell.batchCount, let next = try nextValue() { values.append(next) }
      // Prefetch, so that the caller can check whether more results follow.
      if !cursor.isTailing { _ = try cursor.hasNext() }
      return values.isEmpty ? nil : values
    } catch {
      throw cursor.shell.realm.uncaught(error)
    }
  }

  func writeLines(to output: inout [UInt8]) throws(EngineError) -> Int? {
    if cursor.isTransformed { return nil }
    var writer = ExtendedJSONWriter(.shown, sizeBytes: 256 * min(cursor.bufferedCount, 20))
    var count = 0
    do throws(ScriptError) {
      while count < Shell.batchCount, let next = try cursor.nextDocument() {
        next.withView { writer.append(line: $0) }
        count += 1
      }
      if !cursor.isTailing { _ = try cursor.hasNext() }
    } catch {
      throw cursor.shell.realm.uncaught(error)
    }
    output.append(contentsOf: writer.bytes)
    return count
  }

  private func nextValue() throws(ScriptError) -> EngineAPI.Value? {
    guard cursor.isTransformed else {
      return try cursor.nextDocument().map { BSONValue.document($0).encodedResult }
    }
    guard let value = try cursor.next() else { return nil }
    if let result = try cursor.shell.result(value) { return result }
    return .text(try cursor.shell.realm.inspected(value))
  }

  var continuation: String? {
    cursor.bufferedCount > 0 ? "Type \"it\" for more" : nil
  }
}
