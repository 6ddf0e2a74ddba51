import EngineAPI

/// Turns logged operations into change events.
extension ChangeStream {
  /// One oplog operation, with its timestamps.
  struct Change {
    let operation: Operation
    let reader: OperationReader
    let timestamp: BSONTimestamp
    /// The event's cluster time. In a transaction, this is the timestamp of the last operation.
    let clusterTime: BSONTimestamp
  }

  private static func describe(_ namespace: Namespace) -> BSONValue {
    namespace.collection.isEmpty
      ? ["db": .string(namespace.database)]
      : ["db": .string(namespace.database), "coll": .string(namespace.collection)]
  }

  func eventHeader(_ type: String, _ change: Change, uuid: [UInt8]? = nil) -> BSONDocument {
    var event: BSONDocument = [
      "_id": .document(Self.token(change.timestamp, isInvalidation: type == "invalidate"))
    ]
    for (name, value) in change.reader.transaction ?? [:] { event.append(name, value) }
    event.append("operationType", .string(type))
    event.append("clusterTime", .timestamp(change.clusterTime))
    if showsExpandedEvents, let uuid { event.append("collectionUUID", .binary(uuid, subtype: 4)) }
    event.append("wallTime", .date(change.reader.milliseconds))
    return event
  }

  private func isMeasurement(_ change: Change, in source: Namespace) -> Bool {
    let id = change.reader.collection
    if let collection = engine.catalog.collection(id: id) { return collection.timeSeries != nil }
    var found = droppedTimeSeries[id]
    for entry in engine.operations.entries(after: change.timestamp) where found == nil {
      OperationLog.visit(entry) { operation, _, timestamp in
        guard found == nil, timestamp > change.timestamp,
          case .command(source.database, let command) = operation,
          [command["drop"], command["renameCollection"], command["to"]].contains(
            .string(source.collection))
        else { return }
        // A time series has no UUID.
        found = command["drop"] != nil && command.value(at: "event.collectionUUID")?.type == .null
      }
    }
    droppedTimeSeries[id] = found ?? false
    return found ?? false
  }

  /// - Returns: nil for an operation that the stream does not report.
  func event(_ change: Change) throws(EngineError) -> BSONDocument? {
    if case .command(let database, let command) = change.operation {
      return definitionEvent(of: command, in: database, change)
    }
    guard let source = Namespace(text: change.reader.namespace), isWatched(source) else {
      return nil
    }
    // MongoDB writes measurements to `system.buckets.NAME`, which no stream reports.
    if isMeasurement(change, in: source) { return nil }
    func event(_ type: String, _ key: BSONValue, full: BSONValue?) -> BSONDocument {
      var event = eventHeader(type, change, uuid: change.reader.uuid)
      if let full { event.append("fullDocument", full) }
      event.append("ns", Self.describe(source))
      event.append("documentKey", key)
      return event
    }
    switch change.operation {
    case .insert(_, let document):
      return event("insert", ["_id": document["_id"] ?? .null], full: .document(document))
    case .update(_, let key, let document, false, let before):
      return try adding(before, to: event("replace", .document(key), full: .document(document)))
    case .update(_, let key, let diff, true, let before):
      let full = try postImage(of: key, in: source, diff, before)
      let description = DocumentDiff.description(diff, disambiguates: showsExpandedEvents)
      let event = event("update", .document(key), full: full)
      return try adding(before, to: event.setting("updateDescription", .document(description)))
    case .delete(_, let key, let before):
      return try adding(before, to: event("delete", .document(key), full: nil))
    case .command: return nil
    }
  }

  /// Returns the post-image. `updateLookup` reads the current document, and the other modes return
  /// it as of the update.
  private func postImage(
    of key: BSONDocument, in source: Namespace, _ diff: BSONDocument, _ before: BSONDocument?
  ) throws(EngineError) -> BSONValue? {
    guard fullDocument != "default" else { return nil }
    guard fullDocument == "updateLookup" else {
      let after = before?.withView { DocumentDiff.apply(diff, to: $0.start) }
      return try image(after, isRequired: fullDocument == "required", "post-image")
    }
    guard let collection = engine.catalog.collection(source) else { return .null }
    let context = engine.context(for: source.database, engine.catalog)
    context.collation = collection.indexes.first?.definition.collation
    let query = try PreparedQuery(
      collection, ["_id": ["$eq": key["_id"] ?? .null]], sort: [:], hint: nil, context,
      try Query.scope([:], context))
    let found = try query.records(limit: 1).first.flatMap { collection.records.document($0) }
    return found.map { .document(BSONDocument(copying: $0)) } ?? .null
  }

  private func adding(_ before: BSONDocument?, to event: BSONDocument) throws(EngineError)
    -> BSONDocument
  {
    guard fullDocumentBefore != "off" else { return event }
    let image = try image(before, isRequired: fullDocumentBefore == "required", "pre-image")
    return event.setting("fullDocumentBeforeChange", image)
  }

  private func image(_ document: BSONDocument?, isRequired: Bool, _ name: String)
    throws(EngineError) -> BSONValue
  {
    if let document { return .document(document) }
    guard isRequired else { return .null }
    throw .server(
      .noMatchingDocument,
      "Change stream was configured to require a \(name), but it was not found",
      hint: "Enable changeStreamPreAndPostImages on the collection.")
  }

  private func definitionEvent(of command: BSONDocument, in database: String, _ change: Change)
    -> BSONDocument?
  {
    let name = command.firstName ?? ""
    let source = Namespace(database: database, collection: command[name]?.text ?? "")
    let target = command["to"]?.text.map {
      Namespace(database: command["database"]?.text ?? database, collection: $0)
    }
    guard isWatched(source) || target.map(isWatched) == true else { return nil }
    // Journals written by earlier releases lack these event details.
    let details = command["event"]?.document
    let options = command["options"]?.document ?? [:]
    let isView =
      details?["collectionUUID"] == .null || options["viewOn"] != nil
      || options["timeseries"] != nil
    if isView, !showsExpandedEvents { return nil }
    let (type, description): (String, BSONValue?)
    switch name {
    case "drop", "dropDatabase": (type, description) = (name, nil)
    case "renameCollection":
      (type, description) = ("rename", target.map { ["to": Self.describe($0)] })
    case _ where !showsExpandedEvents: return nil
    case "create":
      let idIndex = command["idIndex"] ?? .document(IndexDefinition.id)
      (type, description) = (
        name, .document(isView ? options : options.setting("idIndex", idIndex))
      )
    case "createIndexes": (type, description) = (name, ["indexes": command["indexes"] ?? []])
    case "dropIndexes":
      let indexes = (command["index"]?.array ?? []).map { ["name": $0] as BSONValue }
      (type, description) = (name, ["indexes": .array(indexes)])
    case "collMod":
      (type, description) = ("modify", command["index"].map { ["index": $0] } ?? command["options"])
    default: return nil
    }
    if scope == .collection, ["drop", "rename"].contains(type) { isInvalidated = true }
    if scope == .database, type == "dropDatabase" { isInvalidated = true }
    let uuid = (details?["collectionUUID"] ?? command["uuid"])?.binary
    var event = eventHeader(type, change, uuid: isView ? nil : uuid)
    event.append("ns", Self.describe(source))
    if let target { event.append("to", Self.describe(target)) }
    guard showsExpandedEvents else { return event }
    if let description { event.append("operationDescription", description) }
    for (name, value) in details?.removing("collectionUUID") ?? [:] { event.set(name, value) }
    return event
  }
}
