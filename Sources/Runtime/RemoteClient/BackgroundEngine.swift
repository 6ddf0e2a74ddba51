import EngineAPI
import Workbench

/// A real server as an engine whose statements never block the process. Each one is reported as
/// blocked, and its result arrives as an event, so that many clients can wait at once.
///
/// Invariant: a client that gives up cancels its statement before it connects again. A server does
/// not notice a closed connection during a lock wait, so the load would use up its connections.
final class BackgroundEngine: BackgroundServer {
  /// How long the server may be silent during one of Loupe's own statements.
  private static let timeoutMilliseconds = (interruptible: 20_000, other: 4000)

  let server: ServerEngine
  let rules: any LoadRules
  fileprivate var sessions: [BackgroundSession] = []
  /// The tasks that are canceling a closed session's statement, and when they give up.
  fileprivate var closing: [(name: String, task: BackgroundTask, endMilliseconds: Int64)] = []
  /// The requests that give a new connection the settings of the user's session.
  fileprivate let setup: [[[UInt8]]]
  /// What a shell that runs here, as MongoDB's does, needs for the same purpose.
  let localSetup: (statements: [String], state: [UInt8])
  private var primaries: Set<ServerAddress.ServerEndpoint>
  var events = EventQueue()

  init(like model: ServerSession, _ rules: any LoadRules) throws(EngineError) {
    guard !model.transactionStatus.isOpen, let statements = model.localSession.restoreStatements
    else {
      throw EngineError(
        "usage", .usage,
        "a load cannot copy the settings of a session that has an open transaction or cursor",
        hint: "Start the load first, or in another session.")
    }
    setup = try model.withConnection { (client) throws(EngineError) in
      try rules.settings(of: client)
    }
    model.noteUse()
    var settings = model.engine.currentSettings
    (settings.purpose, settings.ignoredOptions) = (.load, [])
    (server, self.rules) = (try model.engine.sibling(settings), rules)
    localSetup = server.system.isStateless ? (statements, model.localSession.savedState) : ([], [])
    primaries = Set(model.driver?.primaries ?? [])
  }

  func hasSameTarget(as other: any BackgroundServer) -> Bool {
    guard let other = other as? BackgroundEngine else { return false }
    let (own, theirs) = (server.settings.address, other.server.settings.address)
    return (own.path, own.user) == (theirs.path, theirs.user) && setup == other.setup
  }

  func freeConnectionCount() throws(EngineError) -> Int? {
    try withOwnConnection(rules.freeConnectionCount)
  }

  func makeData(keyCount: Int, connectionCount: Int) throws(EngineError) -> any LoadData {
    try ServerLoadData(keyCount: keyCount, connectionCount: connectionCount, on: self)
  }

  func withOwnConnection<Result>(
    isInterruptible: Bool = true, _ work: (OwnConnection) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    var settings = server.settings
    settings.responseTimeoutMilliseconds =
      isInterruptible ? Self.timeoutMilliseconds.interruptible : Self.timeoutMilliseconds.other
    if !isInterruptible {
      settings.retryMilliseconds = min(settings.retryMilliseconds, Self.timeoutMilliseconds.other)
    }
    let engine = try server.sibling(settings)
    let session = try ServerSession(
      "(setup)", of: engine,
      isInterruptible ? server.environment.budget : server.environment.budget.ignoringInterrupts(),
      setup: setup)
    defer { withExtendedLifetime(engine) { session.close() } }
    for statement in localSetup.statements { _ = try session.execute(statement) }
    return try work(OwnConnection(session: session))
  }

  func openSession(named name: String) -> any Session {
    sessions.append(BackgroundSession(name, of: self))
    return sessions[sessions.count - 1]
  }

  func advance() {
    for entry in closing {
      if nowMilliseconds < entry.endMilliseconds { entry.task.step() } else { entry.task.cancel() }
    }
    closing.removeAll { !$0.task.isRunning }
    for session in sessions { session.task.step() }
  }

  private func remote(named name: String) -> ServerSession? {
    sessions.first { $0.name == name }?.remote
  }

  func isLost(_ session: String) -> Bool { remote(named: session)?.hasLostConnection() == true }

  func newPrimary(writtenBy name: String) -> String? {
    guard let endpoint = remote(named: name)?.driver?.wire.endpoint, !primaries.contains(endpoint)
    else { return nil }
    let isLocal = primaries.allSatisfy { $0.host == endpoint.host }
    primaries = primaries.count > 1 ? primaries.union([endpoint]) : [endpoint]
    return isLocal ? ":\(endpoint.port)" : "\(endpoint)"
  }

  func pause() { server.pause() }

  var nowMilliseconds: Int64 { server.network.nowMilliseconds }

  var recovery: any ViewModel { server.recovery }

  func close() {
    for session in sessions { session.close() }
    while !closing.isEmpty {
      pause()
      advance()
    }
  }
}

private final class BackgroundSession: Session {
  let name: String
  let task: BackgroundTask
  private unowned let engine: BackgroundEngine
  /// Ctrl-C at the prompt must not end these statements.
  private let budget = StatementBudget(interrupt: InterruptFlag())
  private(set) var remote: ServerSession?
  private var savedLocalState: [UInt8] = []

  init(_ name: String, of engine: BackgroundEngine) {
    (self.name, self.engine, task) = (name, engine, engine.server.makeTask(budget))
  }

  var transactionStatus: TransactionStatus { remote?.transactionStatus ?? TransactionStatus() }

  func extent(of text: Span<UInt8>, isAtEnd: Bool) -> StatementExtent { .line(of: text, isAtEnd) }

  func facts(of submission: Submission) -> StatementFacts? { remote?.facts(of: submission) }

  func restore(_ savedState: [UInt8]) { savedLocalState = savedState }

  func execute(_ statement: Span<UInt8>, parameters: Parameters) -> Outcome {
    let text = statement.withUnsafeBufferPointer { Array($0) }
    task.start { [self] in
      let result = Result { () throws(EngineError) in try run(text) }
      if !budget.interrupt.isSet { engine.events.append(.init(session: name, result: result)) }
    }
    return .blocked(waitsFor: nil)
  }

  private func run(_ statement: [UInt8]) throws(EngineError) -> Outcome {
    if remote == nil {
      while engine.closing.contains(where: { $0.name == name }) { try task.wait() }
      remote = try ServerSession(
        name, of: engine.server, budget, backgroundTask: task, setup: engine.setup)
      if !savedLocalState.isEmpty { try remote?.localSession.restore(savedLocalState) }
    }
    guard let remote else { throw .abandoned }
    defer { remote.dialer.notices = [] }
    let outcome = try remote.execute(statement.span, parameters: .none)
    guard case .blocked = outcome else { return outcome }
    while true {
      for case .finished(let result) in try remote.driver?.takeEvents(withinMilliseconds: 50) ?? []
      {
        return try result.get()
      }
    }
  }

  func close() {
    let busy = task.isRunning ? remote?.driver : nil
    budget.interrupt.set()
    task.cancel()
    remote.take()?.close()
    engine.sessions.removeAll { $0 === self }
    guard let busy else { return }
    task.start {
      _ = busy.cancelWait()
      busy.close()
    }
    if task.isRunning { engine.closing.append((name, task, task.nowMilliseconds + 5000)) }
  }
}

extension StatementBudget {
  /// A budget for a statement that must run to its end. Loads and panes go on beside it.
  func ignoringInterrupts() -> StatementBudget {
    let budget = StatementBudget(interrupt: InterruptFlag())
    budget.backgroundWork = backgroundWork
    return budget
  }
}
