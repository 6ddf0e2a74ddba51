import EngineAPI
import RemoteClient
import SQLSyntax

/// The client side of the PostgreSQL protocol: simple queries and COPY, as psql uses them.
///
/// A statement that waits for a lock held by another session of the same shell returns *blocked*.
/// Otherwise the user could not type the COMMIT that releases the lock.
///
/// **Source:** PostgreSQL 15, manual, "Message Flow".
final class PostgreSQLClient: ProtocolClient {
  /// How long a statement runs before the client checks whether it is waiting for a lock.
  private static let lockCheckMilliseconds = (first: 10, longest: 200)
  /// How long the statement that released a lock waits for the one that it has unblocked.
  private static let unblockedMillisecondsMax = 2000
  /// How long a statement may be silent if the server cannot be asked whether it is blocked.
  private static let silentMillisecondsMax = 1000
  private static let cancelTimeoutMilliseconds = 5000
  private static let cancelIntervalMilliseconds = 250

  let dialer: Dialer
  private(set) var wire: Wire
  private var login: PostgreSQLLogin
  /// The transaction status from the last ReadyForQuery: `I`, `T` or `E`.
  private var state = UInt8(ascii: "I")
  /// The response received so far for the running statement.
  private var response: PostgreSQLResponse?
  private var tracker = PostgreSQLSessionTracker()
  /// Off while the driver runs statements of its own.
  private var isTracking = true
  private var events: [DriverEvent] = []
  private(set) var isListening = false
  private var route: BackendRoute
  /// The response to the prelude, which precedes that of the statement.
  private var prelude: PostgreSQLResponse?
  private var siblings: [SiblingSession] = []
  private var observer = LockObserver()
  private var lastQuery: (text: [UInt8], plan: [String])?

  /// Connects, and waits for a server that is still starting.
  convenience init(_ dialer: Dialer) throws(EngineError) {
    func isStarting(_ error: EngineError, _: Int) -> Bool {
      error.sqlState == .cannotConnectNow
    }
    let found = try dialer.retrying(while: isStarting) { () throws(EngineError) in
      try Self.connectToTarget(dialer)
    }
    self.init(dialer, found.wire, found.login)
    if case .scratch(let name) = dialer.settings.purpose { try expect(database: name) }
  }

  private func expect(database name: String) throws(EngineError) {
    // The first prelude shows whether the later ones must repeat the settings.
    try send(Array("SELECT pg_catalog.current_database()".utf8), data: nil, hasPrelude: true)
    let found = try Self.rows(of: try finish()).first?.first ?? ""
    guard found != name else { return }
    close()
    throw EngineError(
      "usage", .usage,
      "\(wire.endpoint) leads to the database \(found) instead of \(name), so nothing was run",
      hint: "A pooler can give one database any name. Connect to PostgreSQL itself.")
  }

  /// Connects to the first host that satisfies `target_session_attrs`.
  private static func connectToTarget(_ dialer: Dialer) throws(EngineError) -> PostgreSQLClient {
    let target = dialer.settings.postgreSQL.target
    var found: PostgreSQLClient?
    var failure = EngineError.connection("the address has no host name")
    for kind in target == "prefer-standby" ? ["standby", "any"] : [target] where found == nil {
      do throws(EngineError) {
        _ = try dialer.dial { (wire) throws(EngineError) in
          let driver = try PostgreSQLClient(dialer, over: wire)
          try driver.expect(kind)
          found = driver
        }
      } catch {
        guard error.category == .device else { throw error }
        failure = error
      }
    }
    guard let found else { throw failure }
    return found
  }

  convenience init(_ dialer: Dialer, over wire: Wire) throws(EngineError) {
    self.init(dialer, wire, try PostgreSQLLogin(wire, dialer))
  }

  private init(_ dialer: Dialer, _ wire: Wire, _ login: PostgreSQLLogin) {
    (self.dialer, self.wire, self.login) = (dialer, wire, login)
    route = BackendRoute(dialer.settings.purpose, announcedProcess: login.process)
  }

  /// - Throws: `connection` unless the session is of a kind that `target_session_attrs` names.
  private func expect(_ kind: String) throws(EngineError) {
    guard kind != "any" else { return }
    let query =
      kind.hasPrefix("read")
      ? "SHOW transaction_read_only" : "SELECT pg_catalog.pg_is_in_recovery()"
    let isSet = ["on", "t"].contains(try firstCells(query).first ?? "")
    guard isSet != (kind == "read-only" || kind == "standby") else { return }
    close()
    throw .connection("\(wire.endpoint) does not satisfy target_session_attrs=\(kind)")
  }

  /// Whether a request is psql's `\connect`.
  static func isConnect(_ words: [[UInt8]]) -> Bool {
    words.first?.starts(with: "\\connect".utf8) == true
  }

  var sessionState: SessionState { tracker.state }

  var serverProcess: Int? { route.process }

  /// Whether a pooler is between this client and the server.
  func isPooled() throws(EngineError) -> Bool {
    try firstCells("SELECT pg_catalog.pg_backend_pid()") != ["\(login.process)"]
  }

  func note(siblings: [SiblingSession]) { self.siblings = siblings }

  var inspected: ServerInspection.Session {
    var session = ServerInspection.Session()
    // Between transactions, a pooler's backend may serve another client.
    let isOwn = route.isPooled != true || isInTransaction || isWaiting
    (session.process, session.settings) = (isOwn ? route.process : nil, tracker.settings)
    (session.lastQuery, session.lastPlan) = (lastQuery?.text, lastQuery?.plan ?? [])
    return session
  }

  var product: String { "PostgreSQL " + login.version.prefix { $0 != " " } }

  var promptMark: String { hasFailedTransaction ? "(!)" : isInTransaction ? "(TX)" : "" }

  var isInTransaction: Bool { state != UInt8(ascii: "I") }

  var hasFailedTransaction: Bool { state == UInt8(ascii: "E") }

  var isWaiting: Bool { response != nil }

  /// - Parameter words: the statement, optionally followed by its COPY data.
  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    let text = words.first ?? []
    if Self.isConnect(words) { return try reconnect(to: text.text) }
    try send(text, data: words.count > 1 ? words[1] : nil, hasPrelude: true)
    // An idle connection could keep a later statement from dropping or copying the database.
    defer { if !siblings.contains(where: \.isActive) { observer.close() } }
    do throws(EngineError) {
      return try awaitResultOrLock().get()
    } catch {
      guard error == .interrupted() else { throw error }
      return try cancel()
    }
  }

  /// Runs a statement to completion, even if it has to wait for a lock.
  func run(_ text: String) throws(EngineError) -> Outcome {
    isTracking = false
    defer { isTracking = true }
    try send(Array(text.utf8), data: nil)
    return try finish()
  }

  /// Runs a query and returns its cells, with an empty string for NULL.
  func rows(_ query: String) throws(EngineError) -> [[String]] { try Self.rows(of: try run(query)) }

  /// Runs a query and returns its first column.
  func firstCells(_ query: String) throws(EngineError) -> [String] {
    try rows(query).compactMap(\.first)
  }

  private static func rows(of outcome: Outcome) throws(EngineError) -> [[String]] {
    if case .rows(let rows) = outcome { try rows.texts() } else { [] }
  }

  func columns(of statement: [UInt8]) throws(EngineError) -> [Column] {
    try Self.expectText(statement)
    var message: [UInt8] = []
    MessageWriter.write("P", to: &message) { $0 += [0] + statement + [0, 0, 0] }
    MessageWriter.write("D", to: &message) { $0 += [UInt8(ascii: "S"), 0] }
    MessageWriter.write("S", to: &message)
    try wire.send(message)
    (response, isTracking) = (PostgreSQLResponse(to: statement, data: nil), false)
    defer { isTracking = true }
    var (result, types) = (Result<Outcome, EngineError>?.none, [String]())
    while result == nil {
      types = response?.columnTypes.map { "format_type(\($0.id), \($0.modifier))" } ?? []
      result = try readMessage()
    }
    guard case .rows(let described)? = try result?.get(), !types.isEmpty else { return [] }
    let names = try rows("SELECT " + types.joined(separator: ", ")).first ?? []
    return zip(described.columns, names).map { Column($0.name, type: $1, kind: $0.kind) }
  }

  private static func expectText(_ text: [UInt8]) throws(EngineError) {
    guard text.contains(0) else { return }
    throw EngineError(
      .characterNotInRepertoire, .usage, "invalid byte sequence for encoding \"UTF8\": 0x00")
  }

  private func send(_ text: [UInt8], data: [UInt8]?, hasPrelude: Bool = false) throws(EngineError) {
    try Self.expectText(text)
    var message: [UInt8] = []
    let mayShareLocks = { [siblings] in
      !siblings.isEmpty || PostgreSQLSessionTracker.mayKeepLocks(after: text)
    }
    if hasPrelude,
      let query = route.prelude(
        status: state, settings: tracker.state.setup, mayShareLocks: mayShareLocks)
    {
      MessageWriter.write("Q", to: &message) { MessageWriter.append(query, to: &$0) }
      prelude = PostgreSQLResponse(to: [], data: nil)
    }
    MessageWriter.write("Q", to: &message) { $0 += text + [0] }
    try wire.send(message)
    response = PostgreSQLResponse(to: text, data: data)
  }

  /// Reads messages until ReadyForQuery and returns the statement's outcome.
  private func finish() throws(EngineError) -> Outcome {
    while true {
      if let result = try readMessage() { return try result.get() }
    }
  }

  /// - Returns: the statement's result if this was its last message, otherwise nil.
  private func readMessage() throws(EngineError) -> Result<Outcome, EngineError>? {
    var (letter, reader) = try wire.postgreSQLMessage()
    switch letter {
    case "A":
      let process = Int64(try reader.integer(Int32.self))
      let (channel, payload) = (try reader.text(), try reader.text())
      let fields: Record = [
        "channel": .text(channel), "payload": .text(payload), "process": .int64(process),
      ]
      events.append(.pushed(.record(fields)))
    case "Z" where prelude != nil: prelude.take().map { route.receive($0.result) }
    case "Z":
      state = try reader.integer(UInt8.self)
      defer { response = nil }
      if response?.tag == "LISTEN" { isListening = true }
      if let response, isTracking {
        let tag = response.error == nil ? response.tag : nil
        tracker.record(response.statement, tag: tag, isInTransaction: isInTransaction)
        noteQuery(of: response)
      }
      return response?.result
    // This notice belongs to no user statement, so display it directly.
    case "N" where response == nil || !isTracking: dialer.notify(try ServerNotice(&reader).notice)
    case "G": try wire.send(response?.copyMessages() ?? [])
    case "E":
      let remark = try ServerNotice(&reader)
      guard !remark.isFatal else { throw .connection(remark.message) }
      if prelude != nil {
        prelude?.receive(error: remark)
      } else {
        response?.receive(error: remark)
      }
    default:
      do throws(EngineError) {
        if prelude != nil {
          try prelude?.receive(letter, &reader)
        } else {
          try response?.receive(letter, &reader)
        }
      } catch { throw .malformedResponse(error.message) }
    }
    return nil
  }

  private func noteQuery(of response: PostgreSQLResponse) {
    let word = PostgreSQLSessionTracker.leadingWords(of: response.statement).first ?? ""
    if word == "explain", case .rows(let rows)? = try? response.result.get() {
      lastQuery = (response.statement, ((try? rows.texts()) ?? []).compactMap(\.first))
    } else if ["select", "insert", "update", "delete", "merge", "with", "values", "table"]
      .contains(word)
    {
      lastQuery = (response.statement, [])
    }
  }

  // MARK: - Lock waits and cancellation

  /// Reads the response until it ends, or another session of this shell blocks the statement. Rows
  /// and notices can precede a wait, because only ReadyForQuery ends a response.
  private func awaitResultOrLock(limitMilliseconds limit: Int = .max) throws(EngineError)
    -> Result<Outcome, EngineError>
  {
    // Over a slow link, every response takes a while, and asking would double that.
    let (first, longest) = Self.lockCheckMilliseconds
    var (interval, waited, canAsk) = (max(first, min(login.durationMilliseconds, longest)), 0, true)
    while waited < limit {
      if try siblings.isEmpty ? true : wire.hasPostgreSQLMessage(within: interval) {
        if let result = try readMessage() { return result }
        continue
      }
      if limit == .max, dialer.budget.interrupt.isSet { throw .interrupted() }
      (waited, interval) = (waited + interval, min(2 * interval, longest))
      if canAsk, let process = route.process {
        switch observer.find(blockerOf: process, among: siblings, dialer, at: wire.endpoint) {
        case .blocked(let name): return .success(.blocked(waitsFor: name))
        case .notBlocked: continue
        case .unknown: canAsk = false
        }
      }
      // The statement may wait for a sibling's lock, or for the backend that the sibling has.
      if waited >= Self.silentMillisecondsMax, siblings.contains(where: \.isActive) { break }
    }
    return .success(.blocked(waitsFor: nil))
  }

  /// Cancels the statement, and reads its outcome. The server ignores a request that overtakes the
  /// statement, so it is repeated until the statement ends.
  private func cancel() throws(EngineError) -> Outcome {
    (wire.isInterruptible, wire.waitLimitMilliseconds) = (false, Self.cancelTimeoutMilliseconds)
    defer {
      wire.isInterruptible = true
      wire.waitLimitMilliseconds = dialer.settings.responseTimeoutMilliseconds
    }
    for _ in 0..<Self.cancelTimeoutMilliseconds / Self.cancelIntervalMilliseconds {
      try sendCancelRequest()
      let end = dialer.network.nowMilliseconds + Int64(Self.cancelIntervalMilliseconds)
      while dialer.network.nowMilliseconds < end,
        try wire.hasPostgreSQLMessage(within: Self.cancelIntervalMilliseconds)
      {
        if let result = try readMessage() { return try result.get() }
      }
    }
    throw .connection("\(wire.endpoint) has not canceled the statement")
  }

  private func sendCancelRequest() throws(EngineError) {
    _ = try dialer.dial(wire.endpoint) { (wire) throws(EngineError) in
      (wire.isInterruptible, wire.waitLimitMilliseconds) = (false, Self.cancelTimeoutMilliseconds)
      try wire.send(
        BigEndian.bytes(Int32(16)) + BigEndian.bytes(StartupRequest.cancelCode) + login.key)
      // A pooler drops the request if its client leaves first, so libpq waits too.
      _ = try wire.readToEnd()
    }
  }

  func cancelWait() -> Bool {
    if isWaiting { _ = try? cancel() }
    return !isWaiting
  }

  func takeEvents(withinMilliseconds milliseconds: Int) throws(EngineError) -> [DriverEvent] {
    if isWaiting, milliseconds > 0, !siblings.isEmpty, !dialer.budget.interrupt.isSet {
      let result = try awaitResultOrLock(limitMilliseconds: Self.unblockedMillisecondsMax)
      if !isWaiting { events.append(.finished(result)) }
    }
    while events.count < Self.eventCountMax,
      try wire.hasPostgreSQLMessage(
        within: isWaiting && siblings.isEmpty ? milliseconds : 0)
    {
      if let result = try readMessage() { events.append(.finished(result)) }
    }
    defer { events = [] }
    return events
  }

  /// Implements psql's `\connect "DATABASE" "ROLE"`. Keeps the old connection on failure.
  private func reconnect(to command: String) throws(EngineError) -> Outcome {
    let names = command.split(separator: "\"").enumerated().filter { $0.offset % 2 == 1 }
      .map { $0.element == "-" ? nil : String($0.element) }
    let before = dialer.address
    dialer.address.path = names.first.flatMap { $0 } ?? before.path
    dialer.address.user = names.dropFirst().first.flatMap { $0 } ?? before.user
    let other: PostgreSQLClient
    do throws(EngineError) {
      other = try logIn(isOtherUser: dialer.address.user != before.user)
    } catch {
      dialer.address = before
      var failure = EngineError(
        .sqlclientUnableToEstablishSqlconnection, error.category, error.message,
        hint: "Previous connection kept")
      failure.detail = error.detail
      throw failure
    }
    close()
    (wire, login, state, isListening) = (other.wire, other.login, other.state, false)
    (tracker, route) = (PostgreSQLSessionTracker(), other.route)
    return .tag(
      "You are now connected to database \"\(login.database)\" as user \"\(login.user)\".",
      notices: [])
  }

  private func logIn(isOtherUser: Bool) throws(EngineError) -> PostgreSQLClient {
    try dialer.askingForPassword { () throws(EngineError) in
      do throws(EngineError) { return try PostgreSQLClient(dialer) } catch {
        guard isOtherUser, error.sqlState == .invalidPassword, dialer.canAskForPassword else {
          throw error
        }
        // The password was that of the earlier user.
        dialer.address.password = nil
        try dialer.requestPassword()
        throw error
      }
    }
  }

  func close() {
    observer.close()
    try? wire.send([UInt8(ascii: "X"), 0, 0, 0, 4])
  }
}

extension Wire {
  /// Whether a whole message has arrived. The server sends its buffer when that is full, so a
  /// statement can wait for a lock in the middle of a row.
  fileprivate func hasPostgreSQLMessage(within milliseconds: Int) throws(EngineError) -> Bool {
    repeat {
      if bufferedCount >= 5,
        bufferedCount > Int(BigEndian.integer(Array(try peek(5)[1...]), as: Int32.self) ?? 0)
      {
        return true
      }
    } while try receiveMore(withinMilliseconds: milliseconds)
    return false
  }

  /// Reads the next server message. A read interrupted by Ctrl-C consumes nothing.
  func postgreSQLMessage() throws(EngineError) -> (Unicode.Scalar, MessageReader) {
    let head = try peek(5)
    let size = Int(BigEndian.integer(Array(head[1...]), as: Int32.self) ?? 0)
    guard size >= 4 else { throw .malformedResponse("a message has an invalid length") }
    var reader = MessageReader(try take(1 + size))
    _ = try reader.take(5)
    return (Unicode.Scalar(head[0]), reader)
  }
}
