import EngineAPI
import Simulation

/// One connection of a load.
final class LoadClient {
  struct Request {
    let number: Int
    let arrival: Tick
    let deadline: Tick
    let receipt = WriteReceipt()
    /// The statements that have not been sent. The first ``setupCount`` prepare the session.
    var statements: ArraySlice<[UInt8]>
    var setupCount = 0
  }

  let identity: ClientIdentity
  var session: (any Session)?
  var request: Request?
  /// The end of the statement in flight, once it has one.
  var result: (error: EngineError?, time: Tick)?

  /// Whether a request of several statements has left a transaction open.
  var isInTransaction: Bool {
    guard let request, request.statements.endIndex - request.setupCount > 1 else { return false }
    return session?.promptSupport?.promptMark.hasSuffix("(TX)") == true
  }

  init(_ identity: ClientIdentity) { self.identity = identity }
}

/// The clients' requests.
extension LoadRunner {
  /// How long a client waits for a response. It is longer than any system's default failover.
  private static let timeout = 60 * Ticks.second

  /// Whether a client is in the middle of a request or a transaction, which no image can hold.
  package var isBusy: Bool {
    clients.joined().contains { client in
      client.request != nil || client.session.map { $0.restoreStatements == nil } == true
    }
  }

  /// Closes all sessions. The clients connect again for their next requests.
  package func disconnect() { clients.joined().forEach(disconnect) }

  /// Takes the result of a statement that was blocked in a single engine.
  package func receive(_ event: EngineEvent) {
    guard case .finished(let wait) = event,
      let client = clients.joined().first(where: { $0.identity.name == wait.session })
    else { return }
    finish(client, wait.result)
  }

  func collectEvents() {
    guard let engine else { return }
    func isOwn(_ name: String) -> Bool { name.hasPrefix("(load ") }
    if clusterEngine == nil,
      clients.joined().contains(where: { $0.request != nil && $0.result == nil }),
      let resuming = engine as? any ResumingEngine
    {
      for session in resuming.unblockedSessions where isOwn(session.name) {
        _ = resuming.continueStatement(of: session)
      }
    }
    guard !engine.events.isEmpty else { return }
    for event in engine.events.take(where: { isOwn($0.session) }) { receive(event) }
  }

  /// Acts on a client's result or timeout, and gives an idle client the next request.
  func proceed(_ client: LoadClient, of index: Int) {
    if let request = client.request {
      if let (error, time) = client.result.take() {
        if let error {
          fail(client, error)
        } else if request.statements.isEmpty, client.isInTransaction {
          fail(client, .cluster("the request did not commit its transaction"))
        } else if request.statements.isEmpty {
          acknowledge(request, at: time)
          client.request = nil
        } else {
          return sendStatement(of: client)
        }
      } else {
        guard now >= request.deadline else { return }
        fail(client, .cluster("no response within \(Ticks.text(Self.timeout))"))
      }
    }
    guard !state.loads[index].backlog.isEmpty else {
      if !state.loads[index].isSending { disconnect(client) }
      return
    }
    do throws(EngineError) { try beginRequest(of: client, index) } catch { fail(client, error) }
  }

  private func beginRequest(of client: LoadClient, _ index: Int) throws(EngineError) {
    let number = state.loads[index].backlog.removeFirst()
    let load = state.loads[index]
    do throws(EngineError) {
      let wasDeferred = budget.interrupt.setDeferred(false)
      defer { budget.interrupt.setDeferred(wasDeferred) }
      try budget.checkLimits(taking: 256)
    } catch {
      abort(with: error)
      throw error
    }
    var statements = load.definition.statements(ofRequest: number, &state.random)
    var setup: [String] = []
    if client.session == nil {
      client.session = try engine?.openSession(for: client.identity)
      if !load.definition.sessionState.isEmpty {
        try client.session?.restore(load.definition.sessionState)
      }
      setup = load.definition.sessionSetup
      statements = setup.map { Array($0.utf8) } + statements
    }
    client.request = .init(
      number: number, arrival: load.arrival(of: number), deadline: now + Self.timeout,
      statements: statements[...],
      setupCount: setup.count)
    sendStatement(of: client)
  }

  private func sendStatement(of client: LoadClient) {
    guard let engine, let session = client.session, let request = client.request,
      let text = client.request?.statements.popFirst()
    else { return }
    let receipt = request.statements.startIndex < request.setupCount ? nil : request.receipt
    guard clusterEngine != nil, let remote = session as? ClusterSession else {
      ledger.observe(engine)
      let result = Result { () throws(EngineError) in
        try session.execute(text.span, parameters: .none)
      }
      if case .success(.blocked) = result { return }
      finish(client, result)
      return ledger.observe(engine, writtenFor: receipt)
    }
    do throws(EngineError) {
      try remote.requireReachableNode()
    } catch { return finish(client, .failure(error)) }
    ledger.nextReceipt = receipt
    remote.submit(ClientStatement(text)) { [weak self, weak client] result in
      if let client { self?.finish(client, result) }
    }
    followNetwork()
  }

  private func finish(_ client: LoadClient, _ result: Result<Outcome, EngineError>) {
    guard client.request != nil else { return }
    followNetwork()
    hasResults = true
    do throws(EngineError) {
      try check(try result.get())
      client.result = (nil, now)
    } catch { client.result = (error, now) }
  }

  /// Reads a result.
  /// - Throws: if it reports a failure.
  private func check(_ outcome: Outcome) throws(EngineError) {
    switch outcome {
    case .printed(_, let next?): try check(next)
    case .rows(let rows): while try rows.nextBatch() != nil {}
    case .documents(let source) where clusterEngine == nil: while try source.nextBatch() != nil {}
    case .reply(.error(let message)): throw .cluster(message)
    case .records(let records) where records.first?.text("confirm") == "nack":
      throw .cluster("the broker rejected the message")
    case .response(let response) where response.status >= 400:
      let error = (try? JSON(parsing: response.body))?["error"]
      // A lookup that finds nothing has succeeded.
      if response.status == 404, error == nil { return }
      throw .cluster(error?["reason"]?.stringValue ?? "status \(response.status)")
    default: break
    }
  }

  private func acknowledge(_ request: LoadClient.Request, at time: Tick) {
    state.statistics.acknowledge(after: time - request.arrival)
    let interval = state.statistics.currentInterval
    request.receipt.interval = interval
    didAcknowledge?(request.number)
    if request.receipt.isLost { state.statistics.addLost(1, in: interval) }
  }

  /// As in `\shake`, a client closes its connection after an error, which ends its transaction.
  private func fail(_ client: LoadClient, _ error: EngineError) {
    state.statistics.fail(error.message)
    if error.category == .interrupted, budget.interrupt.cause != nil { abort(with: error) }
    disconnect(client)
    (client.request, client.result, hasResults) = (nil, nil, true)
  }

  private func abort(with error: EngineError) {
    failure = error
    stopSending()
  }

  func disconnect(_ client: LoadClient) {
    guard let session = client.session.take() else { return }
    if let remote = session as? ClusterSession { remote.disconnect() } else { session.close() }
    _ = engine?.events.take { $0.session == client.identity.name }
  }
}
