import EngineAPI

/// `db.c.watch()`: changes as they happen, from the log of operations.
///
/// A resume token names the operation that it stands behind. As long as the log still has what came
/// after it, a stream goes on there, in another process too.
///
/// **Source:** MongoDB 7.0 manual, "Change Events".
final class ChangeStream: BatchSource {
  private let engine: DocumentEngine
  private let namespace: Namespace
  private let scope: Scope
  private let stages: [BSONValue]
  private let parser: PipelineParser
  private let fullDocument: String
  private let fullDocumentBefore: String
  private var position: BSONTimestamp
  private var isInvalidated = false

  private enum Scope { case collection, database, all }

  init(_ stages: [BSONValue], _ parser: PipelineParser, _ command: Command) throws(EngineError) {
    engine = command.engine
    namespace = parser.namespace
    self.parser = parser
    self.stages = Array(stages.dropFirst())
    _ = try parser.build(self.stages, into: ResultList())
    let options = stages.first?.document?["$changeStream"]?.document ?? [:]
    let isDatabase = namespace.collection.hasPrefix("$cmd")
    scope = options["allChangesForCluster"] == true ? .all : isDatabase ? .database : .collection
    fullDocument = options["fullDocument"]?.text ?? "default"
    fullDocumentBefore = options["fullDocumentBeforeChange"]?.text ?? "off"
    position = engine.operations.last
    if let token = (options["resumeAfter"] ?? options["startAfter"])?.document?["_data"]?.text {
      guard let word = UInt64(token, radix: 16) else {
        throw .server(.failedToParse, "Bad resume token: \(token)")
      }
      position = BSONTimestamp(word)
    } else if case .timestamp(let start)? = options["startAtOperationTime"] {
      position = BSONTimestamp(start.word &- 1)
    }
    guard position >= engine.operations.forgotten || position == engine.operations.last else {
      throw .server(
        .changeStreamHistoryLost,
        "Resume of change stream was not possible, as the resume point may"
          + " no longer be in the oplog.")
    }
  }

  var isExhausted: Bool { isInvalidated }

  var resumeToken: BSONDocument? { Self.token(position) }

  private static func token(_ position: BSONTimestamp) -> BSONDocument {
    ["_data": .string(Hexadecimal.text(of: position.word))]
  }

  func next(countMax: Int) throws(EngineError) -> [BSONDocument] {
    var events: [BSONDocument] = []
    for entry in engine.operations.entries(after: position) {
      if events.count >= countMax { break }
      // An event that could still be rolled back is not reported yet.
      if let replica = engine.replica, entry.timestamp > replica.commitPoint.timestamp { break }
      OperationLog.visit(entry) { operation, reader, timestamp in
        guard timestamp > position, !isInvalidated else { return }
        position = timestamp
        if let event = event(operation, reader, timestamp) { events.append(event) }
        if isInvalidated { events.append(head("invalidate", reader, timestamp)) }
      }
    }
    let results = ResultList()
    return try DocumentStream(
      ListProducer(events), try parser.build(stages, into: results), results
    ).all()
  }

  private func isWatched(_ name: String) -> Bool {
    switch scope {
    case .all: true
    case .database: name.hasPrefix(namespace.database + ".")
    case .collection: name == namespace.text
    }
  }

  private static func parts(_ name: String) -> BSONValue {
    let parts = name.split(separator: ".", maxSplits: 1).map(String.init)
    return ["db": .string(parts[0]), "coll": .string(parts.count > 1 ? parts[1] : "")]
  }

  private func head(_ type: String, _ reader: OperationReader, _ timestamp: BSONTimestamp)
    -> BSONDocument
  {
    [
      "_id": .document(Self.token(timestamp)), "operationType": .string(type),
      "clusterTime": .timestamp(timestamp), "wallTime": .date(reader.milliseconds),
    ]
  }

  private func event(
    _ operation: Operation, _ reader: OperationReader, _ timestamp: BSONTimestamp
  ) -> BSONDocument? {
    func head(_ type: String, _ name: String) -> BSONDocument {
      var event = self.head(type, reader, timestamp)
      event.append("ns", Self.parts(name))
      return event
    }
    if case .command(let database, let command) = operation {
      guard let (word, value) = command.first(where: { _ in true }),
        ["drop", "renameCollection", "dropDatabase"].contains(word)
      else { return nil }
      let name = database + "." + (value.text ?? "")
      guard
        word == "dropDatabase"
          ? scope != .collection || database == namespace.database
          : isWatched(name)
      else { return nil }
      isInvalidated = scope == .collection || scope == .database && word == "dropDatabase"
      return head(word == "renameCollection" ? "rename" : word, name)
    }
    guard isWatched(reader.namespace) else { return nil }
    switch operation {
    case .insert(_, let document):
      var event = head("insert", reader.namespace)
      event.append("documentKey", ["_id": document["_id"] ?? .null])
      event.append("fullDocument", .document(document))
      return event
    case .update(let record, let key, let change, let isDiff, let before):
      var event = head(isDiff ? "update" : "replace", reader.namespace)
      event.append("documentKey", .document(key))
      if isDiff { event.append("updateDescription", .document(DocumentDiff.description(change))) }
      if !isDiff || fullDocument != "default" {
        let current = engine.catalog.collection(id: reader.collection)?.records.document(record)
        let whole = isDiff ? current.map { BSONDocument(copying: $0) } : change
        event.append("fullDocument", whole.map { .document($0) } ?? .null)
      }
      append(before, to: &event)
      return event
    case .delete(_, let key, let before):
      var event = head("delete", reader.namespace)
      event.append("documentKey", .document(key))
      append(before, to: &event)
      return event
    case .command: return nil
    }
  }

  private func append(_ before: BSONDocument?, to event: inout BSONDocument) {
    guard fullDocumentBefore != "off" else { return }
    event.append("fullDocumentBeforeChange", before.map { .document($0) } ?? .null)
  }
}
