import EngineAPI

/// A driver's request that is not a statement. It changes the effect of later statements, so the
/// undo journal stores it.
package enum DriverRequest: Request {
  /// Starts the session afresh in a database, as a driver's session. Unlike at the prompt,
  /// `pg_sleep` then waits for the clock.
  case connect(database: String, user: String, settings: [(name: String, value: String)])
  case prepare(name: String, text: [UInt8], types: [UInt32])
  /// Unlike DEALLOCATE, this succeeds even if the prepared statement does not exist.
  case deallocate(name: String)
  /// Unlike CLOSE, it also works for a missing cursor and in a failed transaction.
  case closeCursor(name: String)
  /// Runs the following statements, up to ``end``, in one implicit transaction, unless a
  /// transaction is already open.
  case group
  case end(commits: Bool)
  /// Reports a protocol error outside any statement, which aborts an open transaction.
  case fail
  /// Raises `query_canceled` in a waiting statement, if one of its handlers may catch that. In a
  /// cluster it also ends a commit's wait for synchronous standbys. The result's tag is empty if
  /// there is no such wait.
  case cancel

  /// The name under which the settings of ``connect`` carry the client's address.
  package static let addressKey = "loupe.client_address"
  package static let serverAddressKey = "loupe.server_address"

  package static let cancelWords = ["cancel"]

  package var summary: RequestSummary {
    let words = storedWords.prefix(2).map { String(decoding: $0, as: UTF8.self) }
    return RequestSummary(operation: words[0], targets: Array(words.dropFirst()))
  }

  package var storedWords: [[UInt8]] {
    func bytes(_ words: [String]) -> [[UInt8]] { words.map { Array($0.utf8) } }
    switch self {
    case .connect(let database, let user, let settings):
      return bytes(["connect", database, user] + settings.flatMap { [$0.name, $0.value] })
    case .prepare(let name, let text, let types):
      return bytes(["prepare", name]) + [text] + bytes(types.map { String($0) })
    case .deallocate(let name): return bytes(["deallocate", name])
    case .closeCursor(let name): return bytes(["close", name])
    case .group: return bytes(["begin"])
    case .end(let commits): return bytes([commits ? "commit" : "rollback"])
    case .fail: return bytes(["fail"])
    case .cancel: return bytes(Self.cancelWords)
    }
  }

  package init?(_ words: [[UInt8]]) {
    let texts = words.map { String(decoding: $0, as: UTF8.self) }
    switch (texts.first, texts.count) {
    case ("connect", 3...) where texts.count % 2 == 1:
      let settings = stride(from: 3, to: texts.count, by: 2).map { (texts[$0], texts[$0 + 1]) }
      self = .connect(database: texts[1], user: texts[2], settings: settings)
    case ("prepare", 3...):
      self = .prepare(
        name: texts[1], text: words[2], types: texts.dropFirst(3).map { UInt32($0) ?? 0 })
    case ("deallocate", 2): self = .deallocate(name: texts[1])
    case ("close", 2): self = .closeCursor(name: texts[1])
    case ("begin", 1): self = .group
    case ("commit", 1): self = .end(commits: true)
    case ("rollback", 1): self = .end(commits: false)
    case ("fail", 1): self = .fail
    case ("cancel", 1): self = .cancel
    default: return nil
    }
  }
}

extension SQLSession {
  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    guard let request = DriverRequest(words) else {
      throw EngineError("usage", .usage, "this family takes statements as text, not as words")
    }
    return try execute(request: request)
  }

  func execute(request: any Request) throws(EngineError) -> Outcome {
    guard let request = request as? DriverRequest else {
      return try execute(words: request.storedWords)
    }
    if let failure = engine.failure { throw failure }
    engine.finishRows(before: self)
    defer { becomeIdle() }
    var warnings: [Notice] = []
    switch request {
    case .connect(let database, let user, let settings):
      let (key, serverKey) = (DriverRequest.addressKey, DriverRequest.serverAddressKey)
      warnings = try connect(
        driverTo: database, as: user, settings.filter { $0.name != key && $0.name != serverKey })
      activity.clientAddress = settings.last { $0.name == key }?.value ?? ""
      activity.serverAddress = settings.last { $0.name == serverKey }?.value ?? ""
    case .prepare(let name, let text, let types):
      try prepared.prepare(name, text, types)
      // PostgreSQL needs the transaction's snapshot to analyze a query.
      if let transaction, transaction.isolation.usesTransactionSnapshot,
        transaction.snapshot == nil,
        prepared[name]?.statement.hasCacheablePlan == true
      {
        transaction.hasQueried = true
        takeView(transaction)
      }
    case .deallocate(let name): prepared[name] = nil
    case .closeCursor(let name): cursors[name] = nil
    case .group: isGrouping = true
    case .end(let commits):
      isGrouping = false
      guard let transaction, !transaction.isExplicit else { break }
      // The client did not send this statement, so pg_stat_activity keeps the one before.
      let before = activity
      defer { activity = before }
      return try execute(commits ? "COMMIT" : "ROLLBACK")
    case .fail: failTransaction()
    case .cancel:
      guard mayCatchCancel else { break }
      engine.failWait(of: self, .canceled)
      engine.resumeUnblocked()
      return .tag("CANCEL", notices: [])
    }
    return .tag("", notices: warnings)
  }

  /// Applies a driver's startup message. Drivers name the database after the user by default; if
  /// there is no such database, they get the first one.
  /// - Returns: warnings about stored settings.
  private func connect(
    driverTo database: String, as user: String, _ given: [(name: String, value: String)]
  ) throws(EngineError) -> [Notice] {
    let isOwnName = database == user && catalog.database(named: database) == nil
    let role = try login.loginRole(named: user)
    if let error = ServerLimits(session: self).connectionError(for: role) {
      try engine.environment.strictness.refuse(error)
    }
    // CREATE DATABASE has truncated a long name in the same way.
    var name =
      isOwnName ? Catalog.defaultDatabaseName : String(database.prefix(Catalog.nameByteCountMax))
    while name.utf8.count > Catalog.nameByteCountMax { name.unicodeScalars.removeLast() }
    _ = try databases.connect(to: name, as: role.name)
    try login.requireConnectPrivilege(of: role)
    settings.put(SettingNames.client, "on", isLocal: false)
    return try StoredSettingCommands(session: self).applyInitialSettings(of: given)
  }
}

extension StatementPreparer {
  /// The isolation level of a sql session's next statement.
  package var isolationName: String? {
    (self as? SQLSession)?.transaction?.isolation.rawValue
      ?? setting("default_transaction_isolation")
  }

  /// Whether a sql session belongs to a gateway, whose snapshots can have an earlier catalog.
  package var isGateway: Bool { (self as? SQLSession)?.database.remote != nil }

  /// Whether a sql statement waits inside a PL/pgSQL block with exception handlers, or for a
  /// gateway's store, where it may be too late to cancel a commit.
  package var mayCatchCancel: Bool {
    guard let session = self as? SQLSession else { return false }
    guard let wait = session.run?.wait else { return false }
    return wait == .store || session.routines.subtransactionCount > 0
  }
}
