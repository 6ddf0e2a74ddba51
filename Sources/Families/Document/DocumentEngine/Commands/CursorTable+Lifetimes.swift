import EngineAPI

/// The collection and indexes that a cursor's plan reads.
struct CursorSource {
  private let id: Int
  private let uuid: [UInt8]
  private let namespace: Namespace
  private let indexes: [IndexDefinition]

  /// - Returns: nil if the command reads no collection of this engine, or reads in a transaction.
  init?(_ command: Command) {
    guard command["autocommit"] == nil, let plan = command.trace.plan,
      let namespace = Namespace(text: command.trace.namespace),
      let collection = command.engine.catalog.collection(namespace)
    else { return nil }
    (id, uuid, self.namespace) = (collection.id, collection.uuid, namespace)
    let names = plan.path.scans.map(\.name)
    indexes = collection.indexes.map(\.definition).filter { names.contains($0.name) }
  }

  /// Why the plan cannot continue.
  fileprivate func failure(in catalog: Catalog) -> String? {
    guard let collection = catalog.collection(id: id), collection.uuid == uuid else {
      return "collection dropped."
    }
    guard collection.namespace == namespace else {
      return "collection renamed from '\(namespace.text)' to '\(collection.name)'."
    }
    let current = collection.indexes.map(\.definition)
    return indexes.first { !current.contains(where: $0.hasSameEntries) }.map {
      "query plan killed :: index '\($0.name)' dropped"
    }
  }
}

extension CursorTable.Cursor {
  /// Whether MongoDB runs the whole command in its query layer. Other pipelines read ahead.
  fileprivate var isPlainQuery: Bool {
    guard command.firstName == "aggregate" else { return command.firstName == "find" }
    return (command["pipeline"]?.stages ?? []).allSatisfy {
      ["$match", "$sort", "$skip", "$limit", "$project"].contains($0.name)
    }
  }
}

/// A cursor ends with its session, its transaction, its collection or its index.
///
/// `cursorTimeoutMillis` applies only to cursors without a session. Drivers and mongosh give each
/// cursor an implicit session, which expires after 30 idle minutes even with `noCursorTimeout`.
///
/// **Source:** MongoDB 7.0 manual, "Cursor Behaviors" and "cursor.noCursorTimeout()".
extension DocumentEngine {
  func isIdle(since milliseconds: Int64) -> Bool {
    nowMilliseconds - milliseconds >= Int64(parameters[.sessionTimeoutMinutes]) * 60_000
  }

  /// Restarts the idle time of a client's session.
  func refresh(_ client: ClientSession) {
    if isIdle(since: client.lastUseMilliseconds) {
      for cursor in cursors.all where cursor.client === client && hasTimedOut(cursor) {
        cursor.hasLostSession = true
      }
    }
    client.lastUseMilliseconds = nowMilliseconds
  }

  /// Runs `refreshSessions`. A shard knows a router's sessions only from their cursors.
  func refreshSessions(_ sessions: [BSONValue]) {
    let ids = Set(sessions.compactMap { $0.document?["id"]?.binary })
    for id in ids { (logicalSessions[id]?.client).map(refresh) }
    for cursor in cursors.all where cursor.command.sessionID.map(ids.contains) == true {
      refresh(cursor.client)
    }
  }

  /// The oldest position from which an open change stream can still continue.
  var slowestStreamPosition: BSONTimestamp {
    var slowest = BSONTimestamp(.max)
    for cursor in cursors.changeStreams.values where !hasTimedOut(cursor) {
      guard let stream = cursor.stream as? ChangeStream,
        stream.position >= operations.truncatedThrough
      else { continue }
      slowest = min(slowest, stream.position)
    }
    return slowest
  }

  private func hasTimedOut(_ cursor: CursorTable.Cursor) -> Bool {
    let hasSession = cursor.command["$db"] == nil || cursor.command.sessionID != nil
    let lastUse =
      cursor.client.isNamedSession ? cursor.client.lastUseMilliseconds : cursor.lastUseMilliseconds
    if hasSession, cursor.hasLostSession || isIdle(since: lastUse) { return true }
    return (!hasSession || parameters[.timesOutSessionCursors] == 1)
      && cursor.command["noCursorTimeout"] != true
      && nowMilliseconds - cursor.lastUseMilliseconds >= parameters[.cursorTimeoutMilliseconds]
  }

  func closeIdleCursors() {
    guard environment.strictness.isOn else { return }
    for cursor in cursors.all where hasTimedOut(cursor) { cursors.remove(cursor.id) }
  }

  func cursorNotFound(_ id: Int64) -> EngineError {
    .server(
      .cursorNotFound, "cursor id \(id) not found",
      hint: "The cursor was closed, or was idle for localLogicalSessionTimeoutMinutes"
        + " (\(parameters[.sessionTimeoutMinutes])) or cursorTimeoutMillis"
        + " (\(parameters[.cursorTimeoutMilliseconds])). A smaller batchSize keeps it in use.")
  }

  /// Checks that a `getMore` may read a cursor, and lets the cursor see the writes since its last
  /// batch.
  func resume(_ cursor: CursorTable.Cursor, for command: Command) throws(EngineError) {
    if let error = ownerError(of: cursor, for: command) { try environment.strictness.refuse(error) }
    if let error = hasTimedOut(cursor) ? cursorNotFound(cursor.id) : planError(of: cursor) {
      if environment.strictness.isOn { cursors.remove(cursor.id) }
      try environment.strictness.refuse(error)
    }
    (cursor.lastUseMilliseconds, cursor.hasLostSession) = (nowMilliseconds, false)
    cursor.context.batchNumber += 1
  }

  /// A router has no collections to check its cursors against, so it marks them when it has routed
  /// a command that drops or renames theirs.
  func failRoutedCursors(after command: InterceptedCommand, reply: BSONDocument) {
    func fail(_ reason: String, where isAffected: (Namespace) -> Bool) {
      guard reply["ok"]?.isTrue == true else { return }
      for cursor in cursors.all
      where cursor.shardFailure == nil && isAffected(cursor.namespace) && cursor.isPlainQuery {
        cursor.shardFailure = reason
      }
    }
    let dropped = "collection dropped."
    switch command.name {
    // The reply for a view has no index count, and a view's cursors read another collection.
    case "drop" where reply["nIndexesWas"] != nil:
      fail(dropped) { $0.text == reply["ns"]?.text }
    case "dropDatabase": fail(dropped) { $0.database == command.database }
    case "renameCollection":
      let (old, new) = (command[command.name]?.text ?? "", command["to"]?.text ?? "")
      fail("collection renamed from '\(old)' to '\(new)'.") { $0.text == old }
      fail(dropped) { $0.text == new }
    default: break
    }
  }

  private func planError(of cursor: CursorTable.Cursor) -> EngineError? {
    // A pipeline that has read all of its input no longer has a query plan.
    let isFinished = (cursor.stream as? DocumentStream)?.isFinished == true
    let source = !isFinished || cursor.command.firstName == "find" ? cursor.source : nil
    return (cursor.shardFailure ?? source?.failure(in: catalog)).map {
      .server(
        .queryPlanKilled, $0,
        hint: "A cursor needs its collection and index for every batch. Run the query again.")
    }
  }

  private func ownerError(of cursor: CursorTable.Cursor, for command: Command) -> EngineError? {
    func error(_ code: Int, _ reason: String) -> EngineError {
      .server(
        code, "Cannot run getMore on cursor \(cursor.id), which was \(reason)",
        hint: "Read the whole cursor in the session and transaction that opened it.")
    }
    func transaction(of document: BSONDocument) -> Int? {
      document["autocommit"] == nil ? nil : document["txnNumber"]?.integer
    }
    if let own = cursor.command.sessionID, let other = command.document.sessionID, own != other {
      return error(50738, "created in another session")
    }
    let current = transaction(of: command.document)
    guard let own = transaction(of: cursor.command) else {
      return current.map { error(50739, "not created in a transaction, in transaction \($0)") }
    }
    if cursor.client.transaction?.number == own { return nil }
    return current.map { error(50741, "created in transaction \(own), in transaction \($0)") }
      ?? error(50740, "created in transaction \(own), without a txnNumber")
  }
}
