import EngineAPI
import JavaScript

/// A fast path for collection calls with literal arguments, which bypasses the script interpreter:
///
///     db.users.find(   ─► cached: the collection and the method        ┐
///     {age: 5}         ─► BSON, already encoded by the reader          ┴─► engine ─► result
///
/// Names are resolved as a script would resolve them, and again after any script has run, since it
/// may have rebound them. Results and errors are the same as the interpreter's.
final class DirectCalls {
  enum Method: String, CaseIterable {
    case find, findOne, insertOne, updateOne, updateMany, deleteOne, deleteMany
  }

  private struct Call {
    /// The statement text up to the opening parenthesis, such as `db.users.find(`.
    let head: [UInt8]
    let method: Method
    let object: CollectionObject
    let collection: Collection
  }

  /// The maximum number of cached calls.
  private static let callCountMax = 16

  private unowned let shell: Shell
  private var calls: [Call] = []
  /// The script count and the catalog when the calls were cached. A change invalidates the cache.
  private var scriptCount: Int32 = -1
  private var catalog: Catalog?
  private var catalogVersion = 0
  /// The built-in collection methods, kept to detect when a script has overridden one.
  private var functions: [Method: ScriptObject] = [:]
  /// The last update result, cached because most updates return the same counts.
  private var lastResult = (matched: -1, modified: 0, document: BSONDocument())

  private var engine: DocumentEngine { shell.engine }
  private var client: ClientSession { shell.connection.client }

  init(_ shell: Shell) { self.shell = shell }

  /// Records the built-in methods of the collection prototype.
  func recordBuiltins(methodsOf prototype: ScriptObject) {
    for method in Method.allCases {
      functions[method] = prototype.ownValue(method.rawValue)?.object
    }
  }

  /// Clears the cached calls, because a name may have been rebound.
  func invalidate() { calls = [] }

  // MARK: - Lookup

  /// Resolves the collection call that a statement begins with.
  private func call(_ statement: StatementReader) -> Call? {
    let realm = shell.realm
    if scriptCount != realm.scriptCount || catalog !== engine.catalog
      || catalogVersion != engine.catalog.version
    {
      calls = []
      (scriptCount, catalog) = (realm.scriptCount, engine.catalog)
      catalogVersion = engine.catalog.version
    }
    for call in calls where call.head.count == statement.headCount {
      let isSame = call.head.withUnsafeBytes { head in
        statement.text.withUnsafeBytes {
          BSONOrder.compare(head, UnsafeRawBufferPointer(rebasing: $0[..<head.count])) == 0
        }
      }
      if isSame { return call }
    }
    guard let found = lookUp(Array(statement.text[..<statement.headCount])) else { return nil }
    if calls.count == Self.callCountMax { calls = [] }
    calls.append(found)
    return found
  }

  private func lookUp(_ head: [UInt8]) -> Call? {
    var names = head.dropLast().split(
      separator: UInt8(ascii: "."), omittingEmptySubsequences: false
    ).map { String(decoding: $0, as: UTF8.self) }
    guard names.count > 2, names.removeFirst() == "db", let word = names.popLast(),
      let method = Method(rawValue: word), let database = shell.current,
      database.connection === shell.connection, database.connection.transaction == nil,
      database.connection.defaults.isEmpty,
      var value = try? shell.realm.global("db")
    else { return nil }
    for name in names {
      guard let next = try? shell.realm.get(value, name) else { return nil }
      value = next
    }
    // A collection obtained from a session must use that session's connection and transaction.
    guard let object = value.object?.host as? CollectionObject,
      object.database.connection === shell.connection,
      let function = try? shell.realm.get(value, word), let known = functions[method],
      function.object === known,
      let collection = engine.catalog.collection(
        Namespace(database: object.database.name, collection: object.name)),
      !collection.isView, collection.collation == nil,
      collection.name.utf8.elementsEqual("\(object.database.name).\(object.name)".utf8)
    else { return nil }
    return Call(head: head, method: method, object: object, collection: collection)
  }

  // MARK: - Execution

  /// Runs a parsed statement on the fast path.
  /// - Returns: nil if the statement needs the script interpreter.
  func run(_ statement: StatementReader) throws(EngineError) -> Outcome? {
    // Recovery rebuilds the collections, so it must run before the call is resolved.
    try engine.recoverFromWALFailure()
    // The profiler, a router, a remote server and a retry need commands in document form.
    guard statement.isSingleCall, !engine.profiler.isOn, shell.server == nil,
      engine.interceptor == nil, shell.suspendable == nil,
      !engine.environment.budget.forces(.general),
      let call = call(statement)
    else { return nil }
    let arguments = statement.literals
    for argument in arguments where argument.isArray { return nil }
    switch (call.method, arguments.count) {
    case (.find, 1): return try find(statement.view(arguments[0]), call)
    case (.findOne, 1):
      guard let found = try document(statement.view(arguments[0]), call) else { return nil }
      return .value(found.map { .encoded(.init($0)) } ?? .null)
    case (.insertOne, 1): return try insert(statement.view(arguments[0]), call)
    case (.updateOne, 2), (.updateMany, 2):
      return try update(statement.view(arguments[0]), statement.view(arguments[1]), call)
    case (.deleteOne, 1), (.deleteMany, 1):
      return try delete(statement.view(arguments[0]), call)
    default: return nil
    }
  }

  /// Looks up a document by `_id`.
  /// - Returns: nil if the filter is not a plain `_id` match; `.some(nil)` if no document matches.
  private func document(_ filter: BSONView, _ call: Call) throws(EngineError) -> BSONDocument?? {
    let collection = call.collection
    guard let record = Command.find(filter, collection, nil) else { return nil }
    try engine.noteLookup(
      CommandTrace(lookingUp: record, BSONDocument(copying: filter.start), collection), client)
    if let recorder = engine.itemRecorder { collection.reportRead(record, index: 0, to: recorder) }
    return .some(
      record.flatMap { collection.records.document($0) }.map { BSONDocument(copying: $0) })
  }

  private func find(_ filter: BSONView, _ call: Call) throws(EngineError) -> Outcome {
    if let found = try document(filter, call) {
      shell.lastCursor = nil
      return .documents(FoundDocument(found))
    }
    let command: BSONDocument = [
      "find": .string(call.object.name), "filter": .document(BSONDocument(copying: filter.start)),
    ]
    let cursor = CursorObject(call.object.database, command)
    shell.lastCursor = cursor
    do throws(ScriptError) { return .documents(try CursorDocuments(cursor)) } catch {
      throw shell.realm.uncaught(error)
    }
  }

  private func insert(_ document: BSONView, _ call: Call) throws(EngineError) -> Outcome {
    var document = BSONDocument(copying: document.start)
    let id = document["_id"] ?? .objectID(engine.makeObjectID())
    if document["_id"] == nil {
      document = BSONDocument([("_id", id)] + document.map { ($0.name, $0.value) })
    }
    try write("insert", call) { (command) throws(EngineError) in
      command.trace.namespace = call.collection.name
      try document.withView { (view) throws(EngineError) in
        try WriteCommands.insert(given: view.start, into: call.collection, command)
      }
      command.trace.returned = 1
    }
    return outcome(["acknowledged": true, "insertedId": id])
  }

  private func update(_ filter: BSONView, _ change: BSONView, _ call: Call) throws(EngineError)
    -> Outcome?
  {
    var elements = change.elements
    // Without an update operator, fall back to the interpreter, which reports the error.
    guard let first = elements.next(), first.nameBytes.first == UInt8(ascii: "$") else {
      return nil
    }
    let result = try write("update", call) { (command) throws(EngineError) in
      let plan = try command.engine.updatePlan(
        BSONDocument(copying: change.start), command.context)
      let update = WriteCommands.Update(
        filter: BSONDocument(copying: filter.start), plan: plan,
        isMulti: call.method == .updateMany)
      return try WriteCommands.update(update, call.collection, command)
    }
    if lastResult.matched != result.matched || lastResult.modified != result.modified {
      let document = CollectionObject.result(matched: result.matched, modified: result.modified)
      lastResult = (result.matched, result.modified, document)
    }
    return outcome(lastResult.document)
  }

  private func delete(_ filter: BSONView, _ call: Call) throws(EngineError) -> Outcome {
    let count = try write("delete", call) { (command) throws(EngineError) in
      try WriteCommands.delete(
        BSONDocument(copying: filter.start), hint: nil, isSingle: call.method == .deleteOne,
        call.collection, command)
    }
    return outcome(["acknowledged": true, "deletedCount": .integer(count)])
  }

  private func outcome(_ document: BSONDocument) -> Outcome { .value(.encoded(.init(document))) }

  /// Runs a single write. Errors get a source span, as they do in a script.
  private func write<Result>(
    _ name: String, _ call: Call, _ body: (Command) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    var failure: EngineError?
    do throws(EngineError) {
      let result = try engine.run(name, in: call.object.database.name, session: client) {
        (command) throws(EngineError) -> Result? in
        do throws(EngineError) { return try body(command) } catch {
          guard WriteCommands.isPerWriteError(error, command) else { throw error }
          failure = EngineError(writeError: BSONDocument(writeError: error, at: 0))
          return nil
        }
      }
      if let result { return result }
    } catch { failure = error }
    var error = failure ?? .interrupted()
    if error.category != .interrupted, error.span == nil { error.span = SourceSpan(0..<1) }
    throw error
  }
}

/// The result of a `find` by `_id`: zero or one document.
private final class FoundDocument: DocumentSource {
  private var document: BSONDocument?

  init(_ document: BSONDocument?) { self.document = document }

  private func take() -> BSONDocument? {
    defer { document = nil }
    return document
  }

  func nextBatch() throws(EngineError) -> [EngineAPI.Value]? {
    take().map { [.encoded(.init($0))] }
  }

  func writeLines(to output: inout [UInt8]) throws(EngineError) -> Int? {
    guard let document = take() else { return 0 }
    document.write(to: &output)
    output.append(0x0A)
    return 1
  }
}
