import EngineAPI

/// The operations that `currentOp` lists and `killOp` ends.
///
/// **Source:** MongoDB 7.0 manual, "currentOp". **Differs:** `currentOp` does not list itself.
extension DocumentEngine {
  /// The first ID for paused and queued commands. Other operations use their client's ID, which is
  /// stable across replays.
  private static let firstOperationID = 1_000_000_000
  /// The maximum size of a command shown in `currentOp`. MongoDB also truncates larger ones.
  private static let shownSizeBytesMax = 1024

  /// Whether a command only lists or kills operations.
  static func isMonitoring(_ command: BSONDocument, named name: String) -> Bool {
    guard name == "aggregate" else {
      return (name == "currentOp" || name == "killOp") && command["autocommit"] == nil
    }
    guard command[name]?.integer == 1, command["autocommit"] == nil,
      let stages = command["pipeline"]?.array?.map({ $0.document?.firstName ?? "" })
    else { return false }
    return stages.first == "$currentOp"
      && stages.dropFirst().allSatisfy(
        ["$match", "$project", "$sort", "$limit", "$count"].contains)
  }

  /// The commands that are paused, queued, or blocked by a transaction.
  var activeOperations: [BSONDocument] {
    let paused = statementQueue.pausedStatements().map {
      operation(
        Self.firstOperationID + $0.number, of: $0.session,
        ($0.session as? DocumentSession)?.runningRequest, $0.elapsedMilliseconds, isWaiting: false)
    }
    let queued = statementQueue.statements.compactMap { entry -> BSONDocument? in
      guard let session = entry.work.statementSession else { return nil }
      var request: DocumentRequest?
      if case .request(let given, _) = entry.work { request = given as? DocumentRequest }
      return operation(
        Self.firstOperationID + entry.number, of: session, request, entry.elapsedMilliseconds,
        isWaiting: true)
    }
    let blocked = waits.map {
      operation(
        $0.session.shell.connection.client.id, of: $0.session, $0.request,
        Int(environment.time.nowMilliseconds - $0.startMilliseconds), isWaiting: true)
    }
    return paused + queued + blocked
  }

  /// - Parameter request: nil for a shell statement.
  private func operation(
    _ id: Int, of session: any Session, _ request: DocumentRequest?, _ milliseconds: Int,
    isWaiting: Bool
  ) -> BSONDocument {
    let kinds = [
      "find": "query", "insert": "insert", "update": "update", "delete": "remove",
      "getMore": "getmore",
    ]
    var document: BSONDocument = [
      "type": "op", "opid": .integer(id), "client": .string(session.name), "active": true,
      "secs_running": .int64(Int64(milliseconds / 1000)),
      "microsecs_running": .int64(Int64(milliseconds) * 1000),
      "op": .string(kinds[request?.name ?? ""] ?? "command"), "waitingForLock": .bool(isWaiting),
    ]
    guard let request else { return document }
    document.append(
      "ns", .string(request.summary.targets.first ?? "\(request.database ?? "").$cmd"))
    let isShort = request.command.bytes.count <= Self.shownSizeBytesMax
    document.append(
      "command",
      isShort ? .document(request.command) : ["$truncated": .string(request.summary.line)]
    )
    return document
  }

  /// The clients that have an open transaction or cursor.
  var idleSessions: [BSONDocument] {
    clients.compactMap { client in
      guard client.transaction != nil || cursors.count(of: client) > 0, !isActive(client) else {
        return nil
      }
      var document: BSONDocument = [
        "type": "idleSession", "opid": .integer(client.id), "client": .string(client.name),
        "active": false, "cursors": .integer(cursors.count(of: client)),
      ]
      if let transaction = client.transaction {
        document.append(
          "transaction",
          [
            "parameters": ["txnNumber": .integer(transaction.number), "autocommit": false],
            "startWallClockTime": .date(transaction.startMilliseconds),
            "writes": .integer(transaction.changes.count),
          ])
      }
      return document
    }
  }

  /// Whether a paused command may be using a client's transaction or cursors.
  private func isActive(_ client: ClientSession) -> Bool {
    pausedCommands.contains { paused in
      guard let request = paused.session.runningRequest else {
        return client.name.split(separator: " ").first == paused.session.name[...]
      }
      let logical = request.sessionID.flatMap { logicalSessions[$0]?.client }
      return client === logical ?? paused.session.shell.connection.client
    }
  }

  func killOperation(_ id: Int) {
    let killed = EngineError.stopped(.interrupted(.request))
    let number = id &- Self.firstOperationID
    statementQueue.pausedStatements().first { $0.number == number }?.interrupt()
    statementQueue.statements.first { $0.number == number }?.failure = killed
    if let index = waits.firstIndex(where: { $0.session.shell.connection.client.id == id }) {
      waits[index].isKilled = true
    } else if let client = clients.first(where: { $0.id == id }), !isActive(client) {
      client.abortTransaction()
      cursors.removeAll(of: client)
    }
  }
}
