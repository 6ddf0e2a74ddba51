import EngineAPI

/// Answers that clients have not taken whole yet.
struct CursorTable {
  final class Cursor {
    let id: Int64
    let namespace: Namespace
    let client: ClientSession
    let stream: any BatchSource
    /// The command that opened it.
    let command: BSONDocument

    init(id: Int64, _ namespace: Namespace, _ command: Command, _ stream: any BatchSource) {
      self.id = id
      self.namespace = namespace
      client = command.client
      self.command = command.document
      self.stream = stream
    }
  }

  /// As MongoDB: more documents come with the first answer only if somebody asks.
  static let firstBatchCount = 101

  private var cursors: [Int64: Cursor] = [:]

  var count: Int { cursors.count }

  subscript(id: Int64) -> Cursor? { cursors[id] }

  mutating func add(_ cursor: Cursor) { cursors[cursor.id] = cursor }

  mutating func remove(_ id: Int64) { cursors[id] = nil }

  mutating func removeAll(of client: ClientSession) {
    cursors = cursors.filter { $0.value.client !== client }
  }

  func count(of client: ClientSession) -> Int { cursors.values.count { $0.client === client } }
}

/// Documents of a cursor for a client in this process.
struct CursorBatch {
  var documents: [BSONDocument]
  /// What the server calls the rest; 0 if there is none.
  var id: Int64
  /// Where the rest is asked for.
  var collection: String
  /// Where a change stream stands behind the last of them.
  var resumeToken: BSONDocument?
}

/// Gives documents in batches.
protocol BatchSource: AnyObject {
  func next(countMax: Int) throws(EngineError) -> [BSONDocument]
  /// Nothing will ever follow. What waits for changes is never so, until there can be none.
  var isExhausted: Bool { get }
  /// What a change stream goes on from; nil for all that is no change stream.
  var resumeToken: BSONDocument? { get }
}

extension DocumentStream: BatchSource {
  var resumeToken: BSONDocument? { nil }
}

extension Command {
  /// Answers with the first documents, and keeps the others for `getMore`.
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

  /// A driver's ID is computed from its command, so that a replay in another order gives the same.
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

  /// Gives documents to the client, in the reply unless it takes them as they are.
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

  /// `{cursor: {firstBatch: […], id: …, ns: "test.users"}}`
  static func cursorReply(
    _ batch: [BSONDocument], _ field: String, _ id: Int64, _ namespace: Namespace,
    _ resumeToken: BSONDocument? = nil
  ) -> BSONDocument {
    var reply = CursorReply(field, sizeBytes: batch.reduce(0) { $0 + $1.sizeBytes + 8 })
    reply.add(batch)
    return reply.finish(id, namespace, resumeToken)
  }

  /// Answers with the next batch of a cursor, and closes the cursor after its last one.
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
