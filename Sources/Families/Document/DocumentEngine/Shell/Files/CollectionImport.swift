import EngineAPI
import JavaScript

/// One import into a collection, run in a separate session.
///
/// On the local engine, the import is a transaction. A server may have no transactions (a
/// standalone MongoDB) or limit them to a minute. So on a server or a cluster, the import records
/// the `_id` of each inserted document, and rolls back by deleting those.
///
/// Invariants:
/// 1. A rollback never deletes a document that was in the collection before.
/// 2. A rollback that leaves documents behind throws an error that says how many.
final class CollectionImport {
  /// The arguments of `importStep`, which ``DocumentLoader`` calls.
  enum Step: String { case begin, add, commit, rollBack }

  private static let batchCountMax = 1000
  private static let batchSizeBytesMax = 4 << 20
  /// A transaction is one journal record, which has at most 1 GiB.
  private static let loggedBytesMax = 1000 << 20

  private let session: SessionObject
  private let collection: CollectionObject
  private let isTransaction: Bool
  private var isNewCollection = false
  private var isCapped = false
  private var count = 0
  /// The size of the inserted documents in the journal.
  private var loggedBytes = 0
  /// The IDs of the documents that were inserted outside a transaction.
  private var insertedIDs: [BSONValue] = []
  /// The IDs of a batch whose outcome is unknown, and whether no other document can have these IDs.
  private var inDoubt: (ids: [BSONValue], areOwn: Bool) = ([], true)

  private var shell: Shell { session.shell }

  static func isTransaction(into name: String, _ shell: Shell) -> Bool {
    shell.server == nil && shell.engine.interceptor == nil
      && !name.hasPrefix(TimeSeriesBuckets.prefix)
  }

  init(into target: CollectionObject) throws(ScriptError) {
    let (shell, name) = (target.shell, target.name)
    guard target.database.connection.transaction == nil else {
      throw shell.invalidInputError("a file cannot be imported inside a transaction")
    }
    isTransaction = Self.isTransaction(into: name, shell)
    // A user who may insert need not have the privilege to list collections.
    if !isTransaction,
      let found = try? target.database.list([
        "listCollections": 1, "filter": ["name": .string(name)],
      ])
    {
      isNewCollection = found.isEmpty && !name.hasPrefix(TimeSeriesBuckets.prefix)
      isCapped = found.first?["options"]?.document?["capped"]?.isTrue == true
    }
    session = SessionObject(shell)
    session.connection.defaults = target.database.connection.defaults
    let database = DatabaseObject(shell, name: target.database.name, session.connection)
    collection = CollectionObject(database, name: name)
    if isTransaction { session.connection.startTransaction() }
  }

  func add(_ content: [UInt8], _ format: FileFormat) throws(ScriptError) {
    var reader = DocumentReader(content, format)
    var (batch, sizeBytes) = ([BSONDocument](), 0)
    while true {
      let next: BSONDocument?
      do throws(EngineError) { next = try reader.next() } catch { throw shell.scriptError(error) }
      guard let next else { return try insert(batch) }
      if batch.count == Self.batchCountMax || sizeBytes + next.sizeBytes > Self.batchSizeBytesMax {
        try insert(batch)
        (batch, sizeBytes) = ([], 0)
      }
      batch.append(next)
      sizeBytes += next.sizeBytes
    }
  }

  private func insert(_ batch: [BSONDocument]) throws(ScriptError) {
    guard !batch.isEmpty else { return }
    try requireRoom(for: batch)
    let documents = isTransaction ? batch : batch.map(withID)
    let command: BSONDocument = [
      "insert": .string(collection.name), "documents": .array(documents.map { .document($0) }),
      "comment": .string(WriteCommands.importComment),
    ]
    if !isTransaction {
      inDoubt = (
        documents.compactMap { $0["_id"] }, isNewCollection || batch.allSatisfy { $0["_id"] == nil }
      )
    }
    let reply = try collection.run(command)
    // The insert is ordered, so it has stopped at the first error.
    let fault = reply["writeErrors"]?.array?.first?.document
    let insertedCount = fault == nil ? batch.count : max(0, reply["n"]?.integer ?? 0)
    insertedIDs += inDoubt.ids.prefix(insertedCount)
    inDoubt = ([], true)
    count += insertedCount
    if let fault { throw shell.scriptError(writeError: fault) }
  }

  /// The commit needs the journal record, its copy in a disk in memory, and a checkpoint.
  private func requireRoom(for batch: [BSONDocument]) throws(ScriptError) {
    let sizeBytes = batch.reduce(0) { $0 + $1.sizeBytes + 40 }
    guard isTransaction else { return try shell.realm.charge(bytes: 8 * sizeBytes) }
    loggedBytes += sizeBytes
    guard loggedBytes <= Self.loggedBytesMax else {
      throw shell.invalidInputError("one import can write at most 1000 MiB; split the file")
    }
    do throws(EngineError) {
      try shell.engine.environment.budget.checkLimits(taking: 3 * loggedBytes + 8 * sizeBytes)
    } catch { throw .aborted(error) }
  }

  private func withID(_ document: BSONDocument) -> BSONDocument {
    guard document["_id"] == nil else { return document }
    return BSONDocument([("_id", .objectID(shell.engine.makeObjectID()))] + Array(document))
  }

  /// - Returns: the result of the import.
  func commit() throws(ScriptError) -> ScriptValue {
    if isTransaction { try session.end("commitTransaction") }
    session.close()
    return .string("collection \(collection.name): \(counted(count, "document"))")
  }

  /// - Throws: if documents remain.
  func rollBack() throws(EngineError) {
    let interrupt = shell.engine.environment.budget.interrupt
    let wasDeferred = interrupt.setDeferred(true)
    defer {
      session.close()
      interrupt.setDeferred(wasDeferred)
    }
    guard !isTransaction else { return }
    var reason = isCapped ? "the collection is capped" : "other documents have the same _id"
    do throws(ScriptError) { if !isCapped { try deleteInserted() } } catch {
      reason = shell.realm.uncaught(error).message
    }
    guard count > 0 || !inDoubt.ids.isEmpty else { return }
    let which = count > 0 ? "the first " : ""
    let more = inDoubt.ids.isEmpty ? "" : ", and up to \(inDoubt.ids.count) more may have been"
    throw EngineError(
      "import", .conflict,
      "\(which)\(counted(count, "document")) of the file \(count == 1 ? "was" : "were") written to "
        + "\(collection.name)\(more) (\(reason)).")
  }

  private func deleteInserted() throws(ScriptError) {
    if !inDoubt.ids.isEmpty, try countDocuments(inDoubt.ids) == 0 { inDoubt.ids = [] }
    if !inDoubt.ids.isEmpty, inDoubt.areOwn {
      try delete(inDoubt.ids)
      inDoubt.ids = []
    }
    // Delete from the end, so that a failure leaves a prefix of the file.
    while !insertedIDs.isEmpty {
      let ids = Array(insertedIDs.suffix(Self.batchCountMax))
      // In a time series or a sharded collection, `_id` need not be unique.
      if !isNewCollection, try countDocuments(ids) > ids.count { return }
      try delete(ids)
      insertedIDs.removeLast(ids.count)
      count -= ids.count
    }
    // The empty collection is kept if the user lacks the privilege to drop it.
    if isNewCollection, (try? countDocuments(nil)) == 0 {
      _ = try? collection.run(["drop": .string(collection.name)])
    }
  }

  private static func filter(_ ids: [BSONValue]) -> BSONValue { ["_id": ["$in": .array(ids)]] }

  /// - Parameter ids: nil for all documents.
  private func countDocuments(_ ids: [BSONValue]?) throws(ScriptError) -> Int {
    let reply = try collection.run([
      "count": .string(collection.name), "query": ids.map(Self.filter) ?? [:],
      "$readPreference": ["mode": "primary"],
    ])
    return reply["n"]?.integer ?? .max
  }

  private func delete(_ ids: [BSONValue]) throws(ScriptError) {
    _ = try collection.write([
      "delete": .string(collection.name), "deletes": [["q": Self.filter(ids), "limit": 0]],
    ])
  }
}

extension CollectionObject {
  /// Imports a whole file in one statement.
  func importWhole(_ content: [UInt8], _ format: FileFormat) throws(ScriptError) -> ScriptValue {
    let work = try CollectionImport(into: self)
    do throws(ScriptError) {
      try work.add(content, format)
      return try work.commit()
    } catch {
      var failure = shell.realm.uncaught(error)
      do throws(EngineError) { try work.rollBack() } catch {
        failure.detail = "The import could not be rolled back: \(error.message)"
      }
      if case .aborted = error { throw .aborted(failure) }
      throw shell.scriptError(failure)
    }
  }

  func run(importStep name: String) throws(ScriptError) -> ScriptValue {
    switch (CollectionImport.Step(rawValue: name), shell.activeImport) {
    case (.begin, let earlier):
      try? earlier?.rollBack()
      shell.activeImport = nil
      shell.activeImport = try CollectionImport(into: self)
    case (.add, let work?):
      // The documents are attached under the name of their format.
      for format in [FileFormat.bson, .jsonl] {
        try work.add(shell.files[format.rawValue] ?? [], format)
      }
    case (.commit, let work?):
      let result = try work.commit()
      shell.activeImport = nil
      return result
    case (.rollBack, let work?):
      shell.activeImport = nil
      do throws(EngineError) { try work.rollBack() } catch { throw shell.scriptError(error) }
    default: throw shell.invalidInputError("importStep() is internal; use \\import to load a file")
    }
    return .undefined
  }
}
