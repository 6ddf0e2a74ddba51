import EngineAPI
import EngineHost
import Workbench

/// A session on a real server, which survives the loss of its connection.
///
/// | connection lost | effect |
/// | --- | --- |
/// | with nothing that it alone knew | the next statement reconnects |
/// | with ``WireProtocol/unrestoredState`` | statements fail until the user has been told |
/// | in a transaction, or with watched keys | statements fail until the transaction is ended |
/// | with state that cannot be restored | statements fail until `\connect` starts a new session |
/// | while a statement runs | it fails and is not retried, because it may have taken effect |
final class ServerSession: RemoteSession, RemoteServer {
  /// How long a statement that may wait for another session runs before it counts as blocked.
  private static let blockingMilliseconds: Int64 = 500

  unowned let engine: ServerEngine
  /// Retained, because its sessions do not retain it.
  private let localEngine: any Engine
  let localSession: any Session
  let relay: any RemoteExecution
  let dialer: Dialer
  private let task: BackgroundTask
  /// The protocol client; nil while disconnected.
  private(set) var driver: (any ProtocolClient)?
  /// The state of the lost connection, until it is restored or discarded.
  private var lostState = SessionState()
  /// Whether the user has yet to learn that the connection's other state is gone.
  private var isLossUnreported = false
  /// A mirror of the server's object names for completion; nil until it is first needed.
  var mirror: CatalogMirror?
  /// The engine's ``ServerEngine/useCount`` at this session's last statement.
  private(set) var lastUse = 0
  /// The result of the statement that ran on ``task``, until it is delivered.
  private var taskResult: Result<Outcome, EngineError>?
  /// Whether its owner runs all of its work on ``task``.
  private let isBackground: Bool

  /// - Parameters:
  ///   - backgroundTask: the task on which the owner runs all of this session's work, if it does.
  ///   - setup: requests that set up the connection.
  init(
    _ name: String, of engine: ServerEngine, _ budget: StatementBudget,
    backgroundTask: BackgroundTask? = nil, setup: [[[UInt8]]] = []
  ) throws(EngineError) {
    localEngine = try engine.emptyEngine(budget)
    localSession = try localEngine.openSession(named: name)
    guard let relay = localSession as? any RemoteExecution else {
      throw .builtInOnly("this family")
    }
    (self.relay, self.engine) = (relay, engine)
    (task, isBackground) = (backgroundTask ?? engine.makeTask(budget), backgroundTask != nil)
    (dialer, lostState.setup) = (Dialer(engine.settings, task, budget), setup)
    dialer.askPassword = engine.askPassword
    do throws(EngineError) { _ = try connect() } catch {
      localSession.close()
      var error = error
      error.notices = dialer.notices + error.notices
      throw error
    }
    if let statement = engine.system.localSessionSetup(dialer.address.path) {
      _ = try localSession.execute(statement)
    }
  }

  var inspected: ServerInspection.Session {
    var session = driver?.inspected ?? ServerInspection.Session()
    session.name = name
    return session
  }

  func noteUse() {
    engine.useCount += 1
    lastUse = engine.useCount
  }

  var name: String { localSession.name }

  var loginSummary: String {
    let (database, user) = (dialer.address.path, dialer.address.user)
    // A shell that runs here chooses its database itself, and shows it in the prompt.
    let isKnown = !database.isEmpty && engine.system.localSessionSetup(database) == nil
    return [isKnown ? "database \(database)" : nil, user.map { "user \($0)" }]
      .compactMap(\.self).joined(separator: ", ")
  }

  func columns(of statement: [UInt8]) throws(EngineError) -> [Column] {
    try withConnection { (driver) throws(EngineError) in try driver.columns(of: statement) }
  }

  /// A shell that runs here, as MongoDB's does, keeps its transactions itself.
  var transactionStatus: TransactionStatus {
    guard let driver, driver.isInTransaction else { return localSession.transactionStatus }
    return TransactionStatus(driver.hasFailedTransaction ? .failed : .open)
  }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent {
    localSession.extent(of: text, isAtEnd: isAtEnd)
  }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) throws(EngineError) -> Outcome {
    beginStatement()
    defer { finishStatement() }
    guard engine.system.hidesLockWaits, !isBackground,
      engine.sessions.contains(where: { $0 !== self && $0.transactionStatus.isOpen })
    else { return try relay.relay(statement, parameters: parameters, to: self) }
    let text = statement.withUnsafeBufferPointer { Array($0) }
    task.start { [self] in
      taskResult = Result { () throws(EngineError) in
        try relay.relay(text.span, parameters: parameters, to: self)
      }
    }
    awaitTask()
    return try taskResult.take()?.get() ?? .blocked(waitsFor: nil)
  }

  /// Waits until the statement ends, or one of its requests seems to wait for a lock.
  private func awaitTask() {
    while task.isRunning, (driver?.lockWaitMilliseconds ?? 0) < Self.blockingMilliseconds {
      engine.wait()
      task.step()
    }
  }

  func execute(words: [[UInt8]]) throws(EngineError) -> Outcome {
    beginStatement()
    defer { finishStatement() }
    return try relay.relay(words: words, to: self)
  }

  private func beginStatement() {
    guard !isBackground else { return }
    noteUse()
    engine.releaseViewConnection()
  }

  private func finishStatement() {
    mirror?.isStale = true
    guard !isBackground else { return }
    takeEvents()
    // The results of the statements that this one has unblocked follow its own.
    var waitingCount: Int
    repeat {
      waitingCount = engine.sessions.count(where: \.isWaiting)
      for session in engine.sessions where session !== self && session.expectsEvents {
        session.takeEvents(mayBeUnblocked: session.isWaiting)
      }
    } while engine.sessions.count(where: \.isWaiting) < waitingCount
  }

  // Connection handling.

  func sendRequest(_ words: [[UInt8]]) throws(EngineError) -> Outcome {
    if driver?.isWaiting != true { readEvents() }
    let ending = engine.system.ending(words)
    if lostState.hasTransaction, let ending {
      lostState.hasTransaction = false
      guard case .rollback(let tag) = ending else {
        throw refusal("the transaction was lost with its connection; nothing was committed")
      }
      return .tag(tag, notices: [])
    }
    let (isNewSession, wasLost) = (engine.system.startsNewSession(words), driver == nil)
    let before = (state: lostState, isUnreported: isLossUnreported)
    if isNewSession { (lostState, isLossUnreported) = (SessionState(), false) }
    do throws(EngineError) {
      let outcome = try withConnection { (driver) throws(EngineError) in
        try driver.sendRequest(words)
      }
      if isNewSession { engine.noteNewLogin(of: self) }
      return outcome
    } catch {
      // The user has ended the transaction, whatever its outcome.
      if ending != nil { lostState.hasTransaction = false }
      if isNewSession, wasLost { (driver, (lostState, isLossUnreported)) = (nil, before) }
      throw error
    }
  }

  /// Runs `work` on the connection, reconnecting first if it was closed.
  func withConnection<Result>(_ work: (any ProtocolClient) throws(EngineError) -> Result)
    throws(EngineError)
    -> Result
  {
    guard driver?.isWaiting != true else {
      throw EngineError("usage", .usage, "the session is still waiting for its last statement")
    }
    readEvents()
    try refuseIfStateIsLost()
    let driver = if let driver { driver } else { try reconnect() }
    driver.note(siblings: siblings)
    let state = driver.sessionState
    do throws(EngineError) { return try work(driver) } catch {
      // Closing an AMQP channel also aborts its transaction.
      if error.scope == .channel { lostState.hasTransaction = state.hasTransaction }
      guard error.endsConnection else { throw error }
      lose(state, isOwnChoice: error.category == .interrupted)
      var error = error
      if isLossUnreported { error.lostSession = "" }
      if error.category == .device {
        error.hint =
          error.hint ?? "The statement may have taken effect."
          + (isLossUnreported ? "" : " The next statement will reconnect.")
      }
      throw error
    }
  }

  private var siblings: [SiblingSession] {
    engine.sessions.compactMap { other in
      guard other !== self, let driver = other.driver else { return nil }
      return SiblingSession(
        name: other.name, process: driver.serverProcess,
        isActive: driver.isInTransaction || driver.isWaiting)
    }
  }

  /// - Parameter isOwnChoice: whether Loupe has given up the connection, to stop a statement.
  private func lose(_ state: SessionState, isOwnChoice: Bool = false) {
    (driver, lostState) = (nil, state)
    isLossUnreported =
      engine.system.unrestoredState != nil && (!isOwnChoice || engine.system.hidesSessionState)
  }

  /// Checks an idle connection, without sending anything.
  func hasLostConnection() -> Bool {
    readEvents()
    return driver == nil
  }

  func acknowledgeLoss() { isLossUnreported = false }

  private func refuseIfStateIsLost() throws(EngineError) {
    if lostState.hasTransaction {
      throw refusal(
        "the transaction was lost with its connection; this statement was not sent",
        hint: "Run \(engine.system.rollbackCommand), then retry the transaction.")
    }
    if let name = lostState.unrestorable {
      throw refusal(
        "the session's \(name) were lost with its connection; this statement was not sent",
        hint: "Run \\connect ADDRESS to start a new session.")
    }
    guard isLossUnreported else { return }
    throw refusal(
      "the connection was lost; this statement was not sent",
      hint: "At the prompt, the next statement starts a new session"
        + (lostState.setup.isEmpty
          ? "." : ", and first repeats the settings that you typed."))
  }

  private func refusal(_ message: String, hint: String? = nil) -> EngineError {
    var error = EngineError.connection(message, hint: hint)
    guard isLossUnreported else { return error }
    error.lostSession = engine.family.name + HostedSession.suffix(of: name)
    error.detail = engine.system.unrestoredState.map { "The session has lost any \($0)." }
    return error
  }

  private func connect() throws(EngineError) -> any ProtocolClient {
    let made = try dialer.askingForPassword { () throws(EngineError) in
      try engine.system.makeClient(dialer)
    }
    for request in lostState.setup {
      do throws(EngineError) { _ = try made.sendRequest(request) } catch {
        made.close()
        throw .connection(
          "could not restore the session's settings; this statement was not sent: \(error.message)",
          hint: "Run \\connect ADDRESS to start a new session.")
      }
    }
    (driver, lostState) = (made, SessionState())
    engine.discover(dialer.address.endpoints)
    engine.notePassword(of: dialer.address)
    engine.connection = RemoteConnection(
      product: made.product, endpoint: "\(made.wire.endpoint)", isEncrypted: made.wire.isEncrypted)
    return made
  }

  private func reconnect() throws(EngineError) -> any ProtocolClient {
    let repeated = lostState.setup.isEmpty ? "" : " and repeated the settings that you typed"
    let made = try connect()
    if !engine.system.isStateless, !isBackground {
      engine.notices.append("reconnected to \(made.wire.endpoint)\(repeated)")
    }
    return made
  }

  private var isWaiting: Bool { task.isRunning || driver?.isWaiting == true }

  var expectsEvents: Bool { isWaiting || driver?.isListening == true }

  /// Continues a blocked statement, and forwards its result and the server's messages.
  /// - Parameter mayBeUnblocked: waits a moment for that result.
  func takeEvents(mayBeUnblocked: Bool = false) {
    guard task.isRunning else { return readEvents(withinMilliseconds: mayBeUnblocked ? 100 : 0) }
    let end = task.nowMilliseconds + (mayBeUnblocked ? Self.blockingMilliseconds : 0)
    task.step()
    while task.isRunning, task.nowMilliseconds < end {
      engine.wait()
      task.step()
    }
    if let result = taskResult.take() { engine.events.append(.init(session: name, result: result)) }
  }

  /// Also detects a closed connection.
  private func readEvents(withinMilliseconds milliseconds: Int = 0) {
    guard let driver else { return }
    driver.note(siblings: siblings)
    let (wasWaiting, wasListening) = (driver.isWaiting, driver.isListening)
    var state = driver.sessionState
    // AMQP may have lost the transaction with a channel already.
    state.hasTransaction = state.hasTransaction || lostState.hasTransaction
    do throws(EngineError) {
      for event in try driver.takeEvents(withinMilliseconds: milliseconds) {
        switch event {
        case .pushed(let push): engine.events.append(relay.formatPush(push), to: name)
        case .finished(let result): engine.events.append(.init(session: name, result: result))
        }
      }
    } catch {
      lose(state)
      if wasWaiting {
        engine.events.append(.init(session: name, result: .failure(error)))
      } else if wasListening {
        engine.notices.append("\(error.message); session \(name) is no longer listening")
      }
    }
  }

  func cancelWait() {
    if task.isRunning, !isBackground { _ = driver?.cancelWait() }
    task.cancel()
    taskResult = nil
    guard let driver, driver.isWaiting, !isBackground, !driver.cancelWait() else { return }
    lose(driver.sessionState, isOwnChoice: true)
  }

  func close() {
    cancelWait()
    // A shell that runs here aborts its transactions, but must not wait for a silent server.
    driver?.wire.waitLimitMilliseconds = isBackground ? 0 : 2000
    dialer.address.endpoints = []
    localSession.close()
    driver?.close()
    driver = nil
    engine.remove(self)
  }
}
