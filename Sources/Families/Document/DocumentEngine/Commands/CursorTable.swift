import EngineAPI

/// The open cursors, whose results clients have not fully read yet.
struct CursorTable {
  final class Cursor {
    let id: Int64
    let namespace: Namespace
    let client: ClientSession
    let stream: any BatchSource
    /// The command that opened the cursor.
    let command: BSONDocument
    let context: CommandContext
    let source: CursorSource?
    var lastUseMilliseconds: Int64
    /// Whether the cursor's session has expired or was killed.
    var hasLostSession = false
    /// In a router: why the shards could not have continued the query.
    var shardFailure: String?

    init(id: Int64, _ namespace: Namespace, _ command: Command, _ stream: any BatchSource) {
      self.id = id
      self.namespace = namespace
      (client, context) = (command.client, command.context)
      self.command = command.document
      self.stream = stream
      (source, lastUseMilliseconds) = (CursorSource(command), command.context.nowMilliseconds)
    }
  }

  /// The default number of documents in the first batch, as in MongoDB.
  static let firstBatchCount = 101

  private var cursors: [Int64: Cursor] = [:]
  /// The cursors that are change streams, which every write consults.
  private(set) var changeStreams: [Int64: Cursor] = [:]

  var count: Int { cursors.count }
  /// In no particular order.
  var all: [Cursor] { Array(cursors.values) }

  subscript(id: Int64) -> Cursor? { cursors[id] }

  mutating func add(_ cursor: Cursor) {
    cursors[cursor.id] = cursor
    if cursor.stream is ChangeStream { changeStreams[cursor.id] = cursor }
  }

  mutating func remove(_ id: Int64) { (cursors[id], changeStreams[id]) = (nil, nil) }

  mutating func removeAll(of client: ClientSession) {
    cursors = cursors.filter { $0.value.client !== client }
    changeStreams = changeStreams.filter { $0.value.client !== client }
  }

  func count(of client: ClientSession) -> Int { cursors.values.count { $0.client === client } }
}

/// A cursor batch delivered directly to an in-process client.
struct CursorBatch {
  var documents: [BSONDocument]
  /// The cursor ID for `getMore`, or 0 if the cursor is exhausted.
  var id: Int64
  /// The collection to name in `getMore`.
  var collection: String
  /// For a change stream, the resume token after the last document in the batch.
  var resumeToken: BSONDocument?
}

/// A source of documents that a cursor reads in batches.
protocol BatchSource: AnyObject {
  func next(countMax: Int) throws(EngineError) -> [BSONDocument]
  /// Whether no more documents will ever follow. A stream that waits for changes is exhausted only
  /// once none can occur.
  var isExhausted: Bool { get }
  /// The current resume token of a change stream, or nil for any other source.
  var resumeToken: BSONDocument? { get }
}

extension DocumentStream: BatchSource {
  var resumeToken: BSONDocument? { nil }
}

extension Command {
  /// Replies with the first batch, and registers a cursor for `getMore` if documents remain.
  func reply(
    _ stream: any BatchSource, _ namespace: Namespace, batchSize: Int?, isSingle: Bool = false
  ) throws(EngineError) -> BSONDocument {
    let wanted = batchSize ?? CursorTable.firstBatchCount
    let batch = wanted == 0 ? [] : try stream.next(countMax: wanted)
    var id: Int64 = 0
    if !isSingle, !stream.isExhausted {
      id = makeCursorID()
      engine.cursors.add(CursorTable.Cursor(id: id, namespace, self, stream))
    }
    return cursorReply(batch, "firstBatch", id, namespace, stream.resumeToken)
  }

  /// Generates a cursor ID. For a driver it is derived from the command, so that it does not depend
  /// on replay order.
  private func makeCursorID() -> Int64 {
    var bits = context.random.next()
    if document["$db"] != nil {
      bits = StableHash.hash(
        document.bytes, seed: UInt64(truncatingIfNeeded: context.nowMilliseconds))
    }
    var id = Int64(bitPattern: bits >> 2) | 1
    while engine.cursors[id] != nil { id += 2 }
    return id
  }

  /// Delivers a batch in the reply, or directly if the client is in-process and accepts batches.
  func cursorReply(
    _ batch: [BSONDocument], _ field: String, _ id: Int64, _ namespace: Namespace,
    _ resumeToken: BSONDocument?
  ) -> BSONDocument {
    batchCount = batch.count
    guard client.takesBatches else {
      return Self.cursorReply(batch, field, id, namespace, resumeToken)
    }
    client.batch = CursorBatch(
      documents: batch, id: id, collection: namespace.collection, resumeToken: resumeToken)
    return [:]
  }

  /// Builds a reply such as `{cursor: {firstBatch: […], id: …, ns: "test.users"}}`.
  static func cursorReply(
    _ batch: [BSONDocument], _ field: String, _ id: Int64, _ namespace: Namespace,
    _ resumeToken: BSONDocument? = nil
  ) -> BSONDocument {
    var reply = CursorReply(field, sizeBytes: batch.reduce(0) { $0 + $1.sizeBytes + 8 })
    reply.add(batch)
    return reply.finish(id, namespace, resumeToken)
  }

  /// Replies with the next batch of a cursor, and closes the cursor after its last batch.
  func reply(continuing cursor: CursorTable.Cursor, countMax: Int) throws(EngineError)
    -> BSONDocument
  {
    func remainingID() -> Int64 {
      guard cursor.stream.isExhausted else { return cursor.id }
      engine.cursors.remove(cursor.id)
      return 0
    }
    guard !client.takesBatches, let stream = cursor.stream as? DocumentStream else {
      let batch = try cursor.stream.next(countMax: countMax)
      return cursorReply(
        batch, "nextBatch", remainingID(), cursor.namespace, cursor.stream.resumeToken)
    }
    var reply = CursorReply("nextBatch", sizeBytes: 0)
    do throws(EngineError) { try stream.next(countMax: countMax) { reply.add($0) } } catch {
      // The documents in the reply are lost, so the cursor must not continue after them.
      if reply.count > 0 { engine.cursors.remove(cursor.id) }
      throw error
    }
    batchCount = reply.count
    return reply.finish(remainingID(), cursor.namespace, nil)
  }
}
