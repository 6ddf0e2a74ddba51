import EngineAPI

/// A change stream (`db.c.watch()`), which reads change events from the oplog.
///
/// A resume token identifies the last operation reported. A stream can resume from it, even in
/// another process, as long as the oplog still contains the later operations.
///
/// **Source:** MongoDB 7.0 manual, "Change Events".
final class ChangeStream: BatchSource {
  enum Scope { case collection, database, all }

  private static let allowedStages = [
    "$match", "$project", "$addFields", "$set", "$unset", "$replaceRoot", "$replaceWith", "$redact",
  ]

  /// The engine owns its open cursors.
  unowned let engine: DocumentEngine
  private let namespace: Namespace
  /// The stages after `$changeStream`; nil if there are none.
  private let first: (any Stage)?
  private let results = ResultList()
  private(set) var scope = Scope.collection
  private(set) var fullDocument = "default"
  private(set) var fullDocumentBefore = "off"
  private(set) var showsExpandedEvents = false
  /// The last operation that the stream has read.
  private(set) var position: BSONTimestamp
  /// Whether the stream was invalidated because the watched collection or database no longer
  /// exists.
  var isInvalidated = false
  /// Whether each collection that no longer exists was a time series, by ID.
  var droppedTimeSeries: [Int: Bool] = [:]

  init(_ stages: [BSONValue], _ parser: PipelineParser, _ command: Command) throws(EngineError) {
    engine = command.engine
    namespace = parser.namespace
    first = stages.count > 1 ? try parser.build(Array(stages.dropFirst()), into: results) : nil
    position = engine.operations.last
    for name in stages.dropFirst().compactMap(\.document?.firstName)
    where !Self.allowedStages.contains(name) {
      throw .server(.illegalOperation, "\(name) is not permitted in a $changeStream pipeline")
    }
    if let collection = command.catalog.collection(namespace),
      collection.isView || collection.timeSeries != nil
    {
      throw .server(
        .commandNotSupportedOnView, "a view or time series has no change stream: \(namespace.text)")
    }
    try Options.read(
      value: stages[0].document?["$changeStream"] ?? .null, of: "$changeStream", read)
    if let historyError { throw historyError }
    if scope != .all, ["admin", "config", "local"].contains(namespace.database) {
      try engine.environment.strictness.refuse(
        .server(
          .invalidNamespace,
          "$changeStream may not be opened on the internal \(namespace.database) database"))
    }
  }

  private var historyError: EngineError? {
    guard position < engine.operations.truncatedThrough, position != engine.operations.last else {
      return nil
    }
    return .server(
      .changeStreamHistoryLost,
      "Resume of change stream was not possible, as the resume point may no longer be in the oplog."
    )
  }

  private func read(_ options: Options) throws(EngineError) {
    if namespace.collection.hasPrefix("$cmd") { scope = .database }
    if try options.bool("allChangesForCluster") == true {
      guard scope == .database, namespace.database == "admin" else {
        throw .server(
          .invalidOptions,
          "A $changeStream with 'allChangesForCluster:true' may only be opened on the 'admin'"
            + " database, and with no collection name")
      }
      scope = .all
    }
    let images = ["whenAvailable", "required"]
    fullDocument =
      try options.choice("fullDocument", among: ["default", "updateLookup"] + images) ?? "default"
    fullDocumentBefore =
      try options.choice("fullDocumentBeforeChange", among: ["off"] + images) ?? "off"
    showsExpandedEvents = try options.bool("showExpandedEvents") ?? false
    try options.refuse("showSystemEvents", unless: false)
    let (resumed, started) = (
      try options.document("resumeAfter"), try options.document("startAfter")
    )
    let time = try options.timestamp("startAtOperationTime")
    guard [resumed != nil, started != nil, time != nil].count(where: { $0 }) <= 1 else {
      throw .server(
        time == nil ? 50865 : 40674,
        "Specify only one of 'resumeAfter', 'startAfter' and 'startAtOperationTime'")
    }
    if let time { start(at: time) }
    guard let token = resumed ?? started else { return }
    guard let text = token["_data"]?.text else {
      throw .server(40647, "Bad resume token: _data of missing or of wrong type")
    }
    let isInvalidation = text.count == 18 && text.hasSuffix(Self.invalidationSuffix)
    guard let word = UInt64(text.dropLast(isInvalidation ? 2 : 0), radix: 16) else {
      throw .server(.failedToParse, "Bad resume token: \(text)")
    }
    guard !isInvalidation || resumed == nil else {
      throw .server(
        .invalidResumeToken,
        "Attempting to resume a change stream using 'resumeAfter' is not allowed from an invalidate"
          + " notification", hint: "Use 'startAfter'.")
    }
    position = BSONTimestamp(word)
  }

  /// All events of a transaction have the time of its commit, so a stream starts before them all.
  private func start(at time: BSONTimestamp) {
    position = BSONTimestamp(max(time.word, 1) - 1)
    guard let entry = engine.operations.entries(after: position).first,
      entry.bytes.withUnsafeBytes({ (try? OperationReader($0))?.isTransaction == true })
    else { return }
    position = min(position, BSONTimestamp(entry.timestamp.word - 1))
  }

  var isExhausted: Bool { isInvalidated }

  var resumeToken: BSONDocument? { Self.token(position, isInvalidation: isInvalidated) }

  private static let invalidationSuffix = "01"

  static func token(_ position: BSONTimestamp, isInvalidation: Bool) -> BSONDocument {
    [
      "_data": .string(
        Hexadecimal.text(of: position.word) + (isInvalidation ? invalidationSuffix : ""))
    ]
  }

  /// Returns the events of whole journal records, so a batch can exceed `countMax`. It also ends
  /// once it reaches the size limit of a document.
  func next(countMax: Int) throws(EngineError) -> [BSONDocument] {
    if let historyError { try engine.environment.strictness.refuse(historyError) }
    let start = (position, isInvalidated)
    do throws(EngineError) { return try readEvents(countMax: countMax) } catch {
      // The client gets none of this batch, so the stream must not continue after it.
      (position, isInvalidated) = start
      throw error
    }
  }

  private func readEvents(countMax: Int) throws(EngineError) -> [BSONDocument] {
    var events: [BSONDocument] = []
    var sizeBytes = 0
    for entry in engine.operations.entries(after: position) {
      if events.count >= countMax || isInvalidated { break }
      // An event that could still be rolled back is not reported yet.
      if let replica = engine.replica, entry.timestamp > replica.commitPoint.timestamp { break }
      var changes: [Change] = []
      OperationLog.visit(entry) {
        let time = $1.isTransaction ? entry.lastTimestamp : $2
        changes.append(Change(operation: $0, reader: $1, timestamp: $2, clusterTime: time))
      }
      for change in changes where change.timestamp > position && !isInvalidated {
        guard sizeBytes < BSONDocument.sizeBytesMax else { return events }
        let count = events.count
        if let event = try event(change) { events += try transformed(event) }
        if isInvalidated { events += try transformed(eventHeader("invalidate", change)) }
        for event in events[count...] { sizeBytes += event.sizeBytes }
        position = change.timestamp
      }
    }
    return events
  }

  /// Runs the rest of the pipeline over one event.
  private func transformed(_ event: BSONDocument) throws(EngineError) -> [BSONDocument] {
    guard let first else { return [event] }
    _ = try first.take(event)
    let found = results.takeBatch(countMax: .max)
    guard found.allSatisfy({ $0["_id"] == event["_id"] }) else {
      throw .server(
        .changeStreamFatalError,
        "Encountered an event whose _id field, which contains the resume token, was modified by the"
          + " pipeline.")
    }
    return found
  }

  /// - Parameter source: the operation's namespace, which has no collection for a database-level
  ///   operation.
  func isWatched(_ source: Namespace) -> Bool {
    if scope == .collection { return source == namespace }
    guard !source.collection.hasPrefix("system.") else { return false }
    return scope == .all
      ? !["admin", "config", "local"].contains(source.database)
      : source.database == namespace.database
  }
}
