import EngineAPI

/// Runs BSON-encoded driver commands, which carry `$db` and a logical session ID.
extension DocumentSession {
  /// Runs a request in its stored form.
  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    let request: DocumentRequest
    do throws(EngineError) { request = try DocumentRequest(body: (words.last ?? [])[...]) } catch {
      return .reply(.bulk(BSONDocument(refusing: [:], for: error).bytes))
    }
    return try execute(request: request)
  }

  /// - Returns: the server's reply as BSON, also if the command fails.
  /// - Throws: interrupts and disk errors.
  func execute(request: any Request) throws(EngineError) -> Outcome {
    guard let request = request as? DocumentRequest else {
      return try execute(words: request.storedWords)
    }
    defer { engine.resumeWaits() }
    guard let suspendable = SuspendableStatement(in: self) else { return try perform(request, nil) }
    return try suspendable.start { () throws(EngineError) in try self.perform(request, suspendable)
    }
  }

  private func perform(_ request: DocumentRequest, _ suspendable: SuspendableStatement?)
    throws(EngineError) -> Outcome
  {
    (running, runningRequest) = (.request(request), request)
    defer { (running, runningRequest) = (nil, nil) }
    do throws(EngineError) {
      guard let suspendable else { return .reply(.bulk(try reply(request).bytes)) }
      let document = try suspendable.retryingConflicts(of: request.command) {
        () throws(EngineError) in try reply(request)
      }
      return .reply(.bulk(document.bytes))
    } catch {
      let isExternal = error.category == .interrupted || error.category == .device
      if isExternal, suspendable?.hasTimedOut != true { throw error }
      return .reply(.bulk(BSONDocument(refusing: request.command, for: error).bytes))
    }
  }

  /// Handles ``Credentials/lookup(of:)`` and `has database NAME`, which distinguishes a database
  /// whose name contains `@` from a copy's name.
  func peek(words: [[UInt8]]) throws(EngineError) -> Outcome? {
    if let user = Credentials.result(of: words, at: engine) { return user }
    guard words.count == 3, words[0].elementsEqual("has".utf8) else { return nil }
    let name = String(decoding: words[2], as: UTF8.self)
    return .value(.boolean(engine.catalog.databases.contains(name)))
  }

  private func reply(_ request: DocumentRequest) throws(EngineError) -> BSONDocument {
    guard let database = request.database else {
      throw .server(40571, "OP_MSG requests require a $db argument")
    }
    let (command, name, client) = (request.command, request.name, shell.connection.client)
    if name == "endSessions" || name == "killSessions" {
      // MongoDB accepts unknown fields in `killSessions`.
      if name == "endSessions" {
        let context = engine.context(for: database, engine.catalog)
        try Command(engine, client, name: name, command, context).readNoOptions()
      }
      for id in try Self.sessionIDs(in: request) { engine.endLogicalSession(id) }
      return ["ok": 1.0]
    }
    let logical = request.sessionID.map {
      engine.logicalSession($0, over: self.name)
    }
    if engine.isClusterClient {
      return try engine.run(forDriver: command, in: database, logical?.client ?? client)
    }
    let write = try retryableNumber(of: command, in: logical)
    if let write, let last = logical?.lastWrite, last.number == write { return last.reply }
    try logical?.client.checkTransaction(of: command)
    var reply = try run(command, in: database, logical?.client ?? client)
    reply.append("operationTime", .timestamp(engine.operations.last))
    if let write { logical?.lastWrite = .init(number: write, reply: reply) }
    return reply
  }

  /// The sessions that `endSessions` or `killSessions` lists.
  private static func sessionIDs(in request: DocumentRequest) throws(EngineError) -> [[UInt8]] {
    let name = request.name
    guard let sessions = request.command[name]?.array else {
      throw .server(.typeMismatch, "\(name) takes an array of session IDs")
    }
    return try sessions.map { (session) throws(EngineError) in
      try Options.read(value: session, of: name) { (id) throws(EngineError) in try id.sessionID() }
    }
  }

  /// Extracts the UUID from an `lsid` of the form `{id: UUID(…)}`.
  private static func sessionID(_ value: BSONValue?) -> [UInt8]? { value?.document?["id"]?.binary }

  /// The `txnNumber` of a retryable write; nil for any other command.
  private func retryableNumber(of command: BSONDocument, in session: LogicalSession?)
    throws(EngineError) -> Int64?
  {
    guard command["autocommit"] == nil, let number = command["txnNumber"]?.integer else {
      return nil
    }
    guard let session else {
      throw .server(
        .invalidOptions, "Transaction number requires a session ID to also be specified")
    }
    if let last = session.lastWrite?.number, last > number {
      throw .server(
        .transactionTooOld,
        "Retryable write with txnNumber \(number) is prohibited on session because a newer"
          + " retryable write with txnNumber \(last) has already started on this session.")
    }
    return Int64(number)
  }

  /// Runs a command as `client`, and copies its trace and replication requirements to the
  /// connection.
  private func run(_ command: BSONDocument, in database: String, _ client: ClientSession)
    throws(EngineError) -> BSONDocument
  {
    let connectionClient = shell.connection.client
    client.replicaNodes = connectionClient.replicaNodes
    client.replicationRequirements = []
    defer {
      (connectionClient.replicationRequirements, connectionClient.trace) = (
        client.replicationRequirements, client.trace
      )
      connectionClient.lastCommand = client.lastCommand
    }
    var reply = try engine.run(forDriver: command, in: database, client)
    if let error = engine.unmetWriteConcern(of: command, client) {
      reply.append(
        "writeConcernError",
        [
          "code": .integer(ErrorCode.number(of: error.code)), "codeName": .string(error.code),
          "errmsg": .string(error.message),
        ])
    }
    return reply
  }
}

extension DocumentEngine {
  /// The error for a write concern that a single node cannot meet. The write itself is applied.
  func unmetWriteConcern(of command: BSONDocument, _ client: ClientSession) -> EngineError? {
    guard case .single = client.replicaNodes, !isClusterClient,
      let copies = command["writeConcern"]?.document?["w"]
    else { return nil }
    if let name = copies.text, name != "majority" {
      return .server(
        .unknownReplWriteConcern,
        "No write concern mode named '\(name)' found in replica set configuration")
    }
    return copies.integer ?? 0 > 1
      ? .server(.unsatisfiableWriteConcern, "Not enough data-bearing nodes") : nil
  }

  /// A database `shop@test` is `shop` in a copy of the data. The engine belongs to the copy, and
  /// the reply uses the requested name, because drivers send it in later commands.
  func run(forDriver command: BSONDocument, in database: String, _ client: ClientSession)
    throws(EngineError) -> BSONDocument
  {
    let isCopy = database.utf8.contains(UInt8(ascii: "@")) && !catalog.databases.contains(database)
    let at = isCopy ? database.dropLast().lastIndex(of: "@") : nil
    let asked = at.map { command.setting("$db", .string(String(database[..<$0]))) } ?? command
    let reply = try run(asked, in: database, session: client)
    let snapshot = Self.wantsSnapshot(command) ? client.snapshot : nil
    guard at != nil || snapshot != nil, var cursor = reply["cursor"]?.document else {
      guard let snapshot else { return reply }
      return reply.setting("atClusterTime", .timestamp(snapshot.time))
    }
    if at != nil, let collection = cursor["ns"]?.text?.drop(while: { $0 != "." }) {
      cursor = cursor.setting("ns", .string(database + collection))
    }
    if let snapshot { cursor.append("atClusterTime", .timestamp(snapshot.time)) }
    return reply.setting("cursor", .document(cursor))
  }

  private static func wantsSnapshot(_ command: BSONDocument) -> Bool {
    command["autocommit"] == nil && command["readConcern"]?.document?["level"] == "snapshot"
  }
}

// Saves and restores the retryable-write state of logical sessions.
extension DocumentSession {
  /// Each logical session's last retryable write, saved so that a retry is also deduplicated during
  /// replay; nil if there are none.
  var savedWrites: BSONValue? {
    let sessions = engine.logicalSessions.values.filter { $0.connections.first ?? name == name }
      .sorted { $0.id.lexicographicallyPrecedes($1.id) }
    let writes = sessions.compactMap { session -> BSONValue? in
      guard let write = session.lastWrite else { return nil }
      return [
        "id": .binary(session.id, subtype: 4), "number": .int64(write.number),
        "reply": .document(write.reply),
      ]
    }
    return writes.isEmpty ? nil : .array(writes)
  }

  func restore(writes: BSONValue) {
    for write in writes.array ?? [] {
      guard let id = Self.sessionID(write), let number = write.document?["number"]?.integer,
        let reply = write.document?["reply"]?.document
      else { continue }
      engine.logicalSession(id, over: name).lastWrite = .init(number: Int64(number), reply: reply)
    }
  }
}

extension BSONDocument {
  /// The error reply that a driver receives for a failed command.
  package init(refusing command: BSONDocument, for error: EngineError) {
    let code = ErrorCode.number(of: error.code)
    var reply: BSONDocument = [
      "ok": 0.0, "errmsg": .string(error.message), "code": .integer(code),
      "codeName": .string(error.code),
    ]
    for (name, value) in WriteCommands.Errors.details(of: error) { reply.append(name, value) }
    if let hint = error.hint { reply.append("hint", .string(hint)) }
    if let label = error.label(for: command) { reply.append("errorLabels", [.string(label)]) }
    self = reply
  }
}
