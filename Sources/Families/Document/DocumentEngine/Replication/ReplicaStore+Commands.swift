import EngineAPI

extension ReplicaStore {
  /// The sender of a command.
  package enum Caller {
    /// A session of the shell, or a router on behalf of one of its clients.
    case session(String)
    /// A driver's connection. Transactions and cursors belong to the command's logical session.
    case connection(String)
  }

  private func client(named name: String) -> ClientSession {
    let client = clients[name] ?? documents.openClient(named: name)
    clients[name] = client
    client.isDisconnected = false
    return client
  }

  /// Runs a command on this member, unless it is the retry of a write that the member has applied.
  /// - Throws: the error that a reply with `ok: 0` would carry.
  package func run(
    _ command: BSONDocument, in database: String, for caller: Caller,
    check: DocumentShard.UpdateCheck? = nil
  ) throws(EngineError) -> BSONDocument {
    if let reply = try documents.catalog.sessions.reply(to: command) {
      return reply.setting("ok", 1.0)
    }
    (documents.updateCheck, documents.blockingTransaction) = (check, nil)
    defer { documents.updateCheck = nil }
    switch caller {
    case .session(let name):
      let client = client(named: name)
      try client.checkTransaction(of: command)
      return try documents.run(command, in: database, session: client)
    case .connection(let name):
      if let verb = command.firstName, verb == "endSessions" || verb == "killSessions" {
        for session in command[verb]?.array ?? [] {
          if let id = session.document?["id"]?.binary { documents.endLogicalSession(id) }
        }
      }
      let session = command.sessionID.map { documents.logicalSession($0, over: name) }
      lastSessionIDs[name] = command.sessionID
      let client = session?.client ?? client(named: name)
      try client.checkTransaction(of: command)
      return try documents.run(forDriver: command, in: database, client)
    }
  }

  /// Whether a command is the retry of a write that this member has applied.
  package func hasApplied(_ command: BSONDocument) -> Bool {
    (try? documents.catalog.sessions.reply(to: command)) != nil
  }

  /// By session ID: the number of the last retryable write or commit that this member has applied.
  package var appliedWrites: [[UInt8]: Int] { documents.catalog.sessions.numbers }

  /// An open transaction that a command outside any transaction has to wait for.
  package struct Conflict {
    package let sessionName: String?
    /// The time until the transaction is too old.
    package let millisecondsLeft: Int
    package let hasEnded: () -> Bool
    package let abort: () -> Void
  }

  /// The conflict on which the last command failed, if any.
  package func takeConflict() -> Conflict? {
    guard let holder = documents.blockingTransaction.take() else { return nil }
    let engine = documents
    let end = holder.startMilliseconds + engine.transactionLifetimeMilliseconds
    return Conflict(
      sessionName: engine.sessionName(of: holder),
      millisecondsLeft: Int(max(0, end - engine.environment.time.nowMilliseconds)),
      hasEnded: { !engine.keepsLocks(holder) },
      abort: { engine.abortForAge(holder) })
  }

  /// A router's access, for commands that leave no cursor or transaction open.
  package var shard: DocumentShard { DocumentShard(documents, client(named: "mongos")) }

  /// Reads the whole result of a router's query, in the caller's transaction if it names one.
  package func fetch(_ command: BSONDocument, in database: String, for caller: Caller)
    throws(EngineError) -> [BSONDocument]
  {
    documents.blockingTransaction = nil
    guard command["autocommit"] != nil, case .session(let name) = caller else {
      return try shard.fetch(command, in: database)
    }
    try client(named: name).checkTransaction(of: command)
    return try DocumentShard(documents, client(named: name)).fetch(command, in: database)
  }

  /// Records that the driver of a router's session has closed its connections.
  package func noteDisconnect(of name: String) { clients[name]?.isDisconnected = true }

  /// Closes a session or a connection. A driver's logical sessions outlive their connections.
  package func close(_ name: String) {
    lastSessionIDs[name] = nil
    if let client = clients.removeValue(forKey: name) { documents.close(client) }
    documents.detachLogicalSessions(from: name)
  }

  /// The explanation of a session's last command, for `\why`.
  package func why(_ name: String) -> (any ViewModel)? {
    let client = lastSessionIDs[name].map { documents.logicalSessions[$0]?.client } ?? clients[name]
    return client.flatMap(documents.why)
  }
}
