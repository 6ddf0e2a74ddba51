import EngineAPI
import SQLEngine
import SQLSyntax
import Simulation
import Topologies

/// A client of `\topology sql spanner`. It runs statements in the client's own engine, and suspends
/// them while they wait for ranges.
///
/// A statement that is a whole transaction is run again if it loses a conflict, as Spanner's client
/// libraries and CockroachDB do. It keeps its age, so it eventually wins.
final class GatewayConnection: ClusterConnection {
  /// A statement gets these attempts, and one more for each session that may be ahead of it.
  private static let attemptCountMin = 100
  private static let backoffMillisecondsMax = 100

  let client: ClientIdentity
  /// The result of `pg_backend_pid()`.
  let number: Int
  unowned let gateways: SQLGateways
  let gateway: GatewayEngine
  private(set) var node: Int
  /// The statement that the engine is running.
  private(set) var current: PendingStatement?
  private(set) var latency: Tick?
  /// Whether the client's last statement has left a transaction open.
  private(set) var hasOpenTransaction = false
  /// The requests of the last statement; nil for a driver.
  var report: GatewayViewModel?
  private(set) lazy var store = RangeStore(self)
  private let environment: Environment
  private var attempt: (start: Tick, count: Int, mayRepeat: Bool) = (0, 0, false)
  /// The catalog when the statement was sent.
  private var describedSchema = SQLGateways.Schema()
  /// Ends the request that the statement is waiting for.
  private var request: (isCommit: Bool, fail: (EngineError) -> Void)?
  private var requestCount = 0
  private var hasLostTransaction = false
  /// When the scheduled timer of the engine is due, on its clock.
  private var timerMilliseconds: Int64?

  var cluster: Cluster { gateways.cluster }

  init(_ client: ClientIdentity, number: Int, to gateways: SQLGateways) throws(EngineError) {
    (self.client, self.number, self.gateways) = (client, number, gateways)
    node = client.node ?? gateways.ranges.defaultNode
    environment = gateways.cluster.environment(of: node, disk: MemoryDisk())
    gateway = try GatewayEngine(environment, session: client.name, number: number)
    try store.refreshSchema()
    try gateway.attach(to: store)
  }

  var local: any Session {
    // If the catalog is damaged, the next statement reports that.
    try? store.refreshSchema()
    return gateway.session
  }

  var transactionStatus: TransactionStatus { gateway.session.transactionStatus }

  func peek(_ statement: ClientStatement) throws(EngineError) -> Outcome? {
    statement.request == nil ? try local.peek(words: statement.allWords) : nil
  }

  /// The engine would explain a result by rows that its cache no longer has.
  func why() -> (any ViewModel)? { whyRefused() ?? report }

  func close() {
    gateway.session.close()
    gateways.remove(self)
  }

  /// Ends the statement and the transaction of a client whose node has stopped.
  func loseGateway() {
    if current.take() == nil, !gateway.isIdle { hasLostTransaction = true }
    gateway.abandonTransaction()
    hasOpenTransaction = false
  }

  // MARK: - Statements

  /// A cancel request arrives on a connection of its own.
  func waitsForEarlierStatements(_ statement: ClientStatement) -> Bool {
    statement.text != nil || statement.words != DriverRequest.cancelWords
  }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    guard waitsForEarlierStatements(pending.statement) else { return pending.finish(try cancel()) }
    if current != nil { cancelStatement() }
    if StreamingConnection.isBookkeeping(pending.statement) {
      return pending.finish(try pending.statement.run(in: local))
    }
    if client.node == nil, gateway.isIdle { node = gateways.ranges.gateway(for: pending.position) }
    let (start, schema) = (cluster.network.now, gateways.currentSchema())
    cluster.deliver(pending, to: node, isRouter: true) { [self] () throws(EngineError) in
      if exchange(&hasLostTransaction, with: false) {
        throw ReplicationSupport.postgres.errors.lostTransaction()
      }
      (current, attempt, describedSchema) = (pending, (start, 0, gateway.isIdle), schema)
      pending.onCancel = { [weak self] in self?.cancelStatement() }
      run(pending)
    }
  }

  private func run(_ pending: PendingStatement) {
    store.beginAttempt(isRetry: attempt.count > 0)
    attempt.count += 1
    if !client.isDriver {
      report = GatewayViewModel(node: cluster.nodes[node].name, attemptCount: attempt.count)
    }
    step {
      Result { () throws(EngineError) in
        try refreshSchema(for: pending.statement)
        return try pending.statement.run(in: gateway.session)
      }
    }
  }

  /// - Throws: 40001 if a driver would decode the result with the columns of an earlier catalog.
  private func refreshSchema(for statement: ClientStatement) throws(EngineError) {
    guard client.isDriver, attempt.mayRepeat, let text = statement.text,
      gateways.currentSchema().version != describedSchema.version
    else { return try store.refreshSchema() }
    func columns() -> [ResultColumn]? {
      let outline = try? gateway.session.statementPreparer?.outline(
        of: text.span, parameterTypes: [])
      return outline?.columns?.map(ResultColumn.init)
    }
    try store.install(describedSchema)
    let described = columns()
    try store.refreshSchema()
    if described != nil, columns() != described { throw gateways.ranges.error(.schemaChanged) }
  }

  /// Lets the engine work until its statement ends or waits.
  /// - Parameter work: returns the result, unless that arrives as an event.
  private func step(_ work: () -> Result<Outcome, EngineError>?) {
    let (engine, changeCount) = (gateway.engine, gateway.engine.changeCount)
    let scope = exchange(&environment.strictness.scope, with: .enforced)
    let wasDeferred = environment.interrupt.setDeferred(false)
    gateway.nextObjectID = gateways.nextObjectID
    var result = work()
    environment.interrupt.setDeferred(wasDeferred)
    environment.strictness.scope = scope
    if engine.changeCount != changeCount { cluster.changes += 1 }
    for event in engine.events.take() {
      switch event {
      case .finished(let wait): result = result ?? wait.result
      case .pushed(let push, let session): cluster.events.append(push, to: session)
      }
    }
    scheduleTimer()
    switch result {
    case nil, .success(.blocked)?: if !gateway.isWaitingForStore { current?.timeout = 0 }
    case let result?: finish(result)
    }
  }

  private func finish(_ result: Result<Outcome, EngineError>) {
    guard let pending = current else { return }
    if case .failure(let error) = result, error.code == SQLState.serializationFailure.rawValue,
      attempt.mayRepeat, gateway.isIdle, store.allowsRetry,
      attempt.count < Self.attemptCountMin + gateways.connections.count
    {
      let delay = min(attempt.count - 1, Self.backoffMillisecondsMax)
      return cluster.network.after(delay * Ticks.millisecond, on: node) { [self] in
        if current === pending { run(pending) }
      }
    }
    (current, hasOpenTransaction) = (nil, !gateway.isIdle)
    if pending.statement.text != nil { latency = cluster.network.now - attempt.start }
    pending.finish(result)
  }

  /// Wakes the engine for `pg_sleep` and for idle timeouts.
  private func scheduleTimer() {
    guard let due = gateway.engine.nextDeadlineMilliseconds, due < timerMilliseconds ?? .max else {
      return
    }
    timerMilliseconds = due
    let delay = min(max(due - environment.time.nowMilliseconds, 1), 60_000)
    cluster.network.after(Int(delay) * Ticks.millisecond, on: nil) { [weak self] in
      guard let self, timerMilliseconds == due else { return }
      timerMilliseconds = nil
      step {
        do throws(EngineError) { try gateway.engine.advance() } catch { return .failure(error) }
        return nil
      }
    }
  }

  // MARK: - Canceling

  private func cancelStatement() {
    current = nil
    gateway.session.cancelWait()
  }

  /// Serves a driver's cancel request.
  private func cancel() throws(EngineError) -> Outcome {
    guard let request else {
      defer { step { nil } }
      return try gateway.session.execute(request: DriverRequest.cancel)
    }
    if !request.isCommit {
      request.fail(Self.canceled(.queryCanceled, by: "user request"))
    } else if current?.waitsFor != nil {
      request.fail(
        EngineError(
          .statementCompletionUnknown, .conflict,
          "transaction outcome unknown: the commit was canceled while it waited for a lock",
          hint: "Check whether the transaction committed before you retry it."))
    }
    return .tag("CANCEL", notices: [])
  }

  private static func canceled(_ state: SQLState, by cause: String) -> EngineError {
    EngineError(state, .conflict, "canceling statement due to \(cause)")
  }

  // MARK: - Waiting for ranges

  /// Sends a request from inside the running statement, and returns its result.
  /// - Parameter isCommit: no timeout applies, because the commit could still succeed.
  func wait<Value>(isCommit: Bool = false, for send: (@escaping Completion<Value>) -> Void)
    throws(EngineError) -> Value
  {
    guard let pending = current, !cluster.isShutDown else { throw .abandoned }
    requestCount += 1
    var result: Result<Value, EngineError>?
    let done: Completion<Value> = { [weak self, number = requestCount] in
      guard let self, requestCount == number, result == nil else { return }
      result = $0
      guard request != nil else { return }
      step {
        gateway.resume()
        return nil
      }
    }
    defer { (request, requestCount) = (nil, requestCount + 1) }
    uninterrupted { send(done) }
    if result == nil, current === pending {
      request = (isCommit, { done(.failure($0)) })
      if !isCommit { scheduleTimeouts() }
      try gateway.suspend()
    }
    pending.progressCount += 1
    guard let result else { throw .abandoned }
    return try result.get()
  }

  func uninterrupted(_ work: () -> Void) {
    let wasDeferred = environment.interrupt.setDeferred(true)
    work()
    environment.interrupt.setDeferred(wasDeferred)
  }

  private func scheduleTimeouts() {
    scheduleLockTimeout()
    let timeout = Int(gateway.statementTimeoutMilliseconds) * Ticks.millisecond
    guard timeout > 0 else { return }
    ifStillWaiting(after: attempt.start + timeout - cluster.network.now) {
      $0.request?.fail(
        Self.canceled(.queryCanceled, by: "statement timeout").because(.statementTimeout))
    }
  }

  private func scheduleLockTimeout() {
    guard gateway.lockTimeoutMilliseconds > 0 else { return }
    ifStillWaiting(after: Int(gateway.lockTimeoutMilliseconds) * Ticks.millisecond) {
      guard $0.current?.waitsFor != nil else { return $0.scheduleLockTimeout() }
      $0.request?.fail(Self.canceled(.lockNotAvailable, by: "lock timeout").because(.lockTimeout))
    }
  }

  private func ifStillWaiting(after delay: Tick, _ work: @escaping (GatewayConnection) -> Void) {
    cluster.network.after(max(0, delay), on: node) { [weak self, number = requestCount] in
      if let self, requestCount == number { work(self) }
    }
  }
}
