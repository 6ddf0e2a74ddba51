import EngineAPI
import Experiments
import Simulation

/// One connection of a load.
final class LoadClient {
  struct Request {
    let attempt: LoadAttempt
    let deadline: Tick
    let receipt = WriteReceipt()
    /// The statements that have yet to prepare the session.
    var setup: ArraySlice<String>
    var work: WorkloadRequest
    /// See ``CustomRequests/Success/results``.
    var results: [RecordedValue] = []
  }

  let identity: ClientIdentity
  /// The indexes of its load, and of its pool in that.
  let (load, pool): (Int, Int)
  /// Nil until the client connects, and after an error.
  var connected: (client: ExperimentClient, session: any Session)?
  var request: Request?
  /// The end of the statement in flight, once it has one.
  var result: (error: EngineError?, disposition: Disposition, time: Tick)?

  init(_ identity: ClientIdentity, load: Int, pool: Int) {
    (self.identity, self.load, self.pool) = (identity, load, pool)
  }
}

/// The clients of all loads. A pool grows when a request finds no idle client, as a driver's does.
struct LoadPools {
  private struct Pool {
    var count = 0
    var idle: [LoadClient] = []
  }

  private(set) var all: [LoadClient] = []
  private(set) var bySession: [String: LoadClient] = [:]
  /// The clients that have a result to act on.
  var finished: [LoadClient] = []
  /// No request times out before this time.
  var deadline = Tick.max
  /// By load.
  private var pools: [[Pool]] = []

  /// - Returns: nil if the pool is full and busy.
  mutating func take(from pool: Int, of load: Int, _ schedule: LoadSchedule) -> LoadClient? {
    while pools.count <= load { pools.append([Pool(), Pool()]) }
    if let client = pools[load][pool].idle.popLast() { return client }
    guard pools[load][pool].count < schedule.poolSize else { return nil }
    pools[load][pool].count += 1
    let name = "(load \(load + 1).\(pools[load].reduce(0) { $0 + $1.count }))"
    let client = LoadClient(
      ClientIdentity(name, node: schedule.definition.node), load: load, pool: pool)
    all.append(client)
    bySession[client.identity.name] = client
    return client
  }

  mutating func release(_ client: LoadClient) {
    (client.request, client.result) = (nil, nil)
    pools[client.load][client.pool].idle.append(client)
  }
}

/// The clients' requests.
extension LoadRunner {
  /// Whether a client is in the middle of a request or a transaction, which no image can hold.
  package var isBusy: Bool {
    clients.all.contains { client in
      client.request != nil || client.connected.map { $0.session.restoreStatements == nil } == true
    }
  }

  /// Closes all sessions. The pools grow again for the next requests.
  package func disconnect() {
    for client in clients.all { disconnect(client) }
    clients = LoadPools()
  }

  /// Takes the result of a statement that was blocked in a single engine.
  package func receive(_ event: EngineEvent) {
    guard case .finished(let wait) = event else { return }
    clients.bySession[wait.session]?.connected?.client.receive(wait.result)
  }

  func collectEvents() {
    guard let engine else { return }
    func isOwn(_ name: String) -> Bool { clients.bySession[name] != nil }
    if clusterEngine == nil, state.statistics.waiting > 0,
      let resuming = engine as? any ResumingEngine
    {
      for session in resuming.unblockedSessions where isOwn(session.name) {
        _ = resuming.continueStatement(of: session)
      }
    }
    guard !engine.events.isEmpty else { return }
    for event in engine.events.take(where: { isOwn($0.session) }) { receive(event) }
  }

  /// Acts on the clients' results and timeouts, and gives the waiting requests to idle clients.
  func runClients() {
    if clients.deadline <= now {
      clients.deadline = .max
      for client in clients.all where client.result == nil {
        guard let deadline = client.request?.deadline else { continue }
        if deadline <= now {
          client.connected?.client.timeOut(after: state.loads[client.load].definition.timeout)
        } else {
          clients.deadline = min(clients.deadline, deadline)
        }
      }
    }
    for client in exchange(&clients.finished, with: []) { proceed(client) }
    for load in state.loads.indices {
      for pool in state.loads[load].backlogs.indices { drain(pool, of: load) }
    }
  }

  private func drain(_ pool: Int, of load: Int) {
    while !state.loads[load].backlogs[pool].isEmpty {
      // A result that has arrived frees its client, so that the pool need not grow.
      guard clients.finished.isEmpty || state.loads[load].groupSize > 1 else { return }
      guard let client = clients.take(from: pool, of: load, state.loads[load]) else { break }
      begin(state.loads[load].backlogs[pool].removeFirst(), on: client)
    }
    for index in state.loads[load].backlogs[pool].indices.reversed() {
      guard !exchange(&state.loads[load].backlogs[pool][index].hasWaited, with: true) else { break }
      if state.loads[load].definition.clientCount != nil || !isDatabaseBehind(pool, of: load) {
        state.statistics.pooledCount += 1
      }
    }
  }

  /// Whether more clients would only join the wait for an outage, a lock or a node's queue.
  private func isDatabaseBehind(_ pool: Int, of load: Int) -> Bool {
    let kind = state.loads[load].backlogs[pool][0].kind
    if state.statistics.tallies[kind.rawValue].isStalled(at: now) { return true }
    guard let cluster = clusterEngine?.cluster, cluster.engineWaits.isEmpty else { return true }
    return cluster.busyUntil.keys.contains {
      cluster.backlog(of: $0) > 10 * cluster.deployment.serviceTime
    }
  }

  private func proceed(_ client: LoadClient) {
    guard let request = client.request, let (error, disposition, time) = client.result.take() else {
      return
    }
    if let error { return fail(request.attempt, of: client, error, disposition) }
    guard request.work.isComplete else { return sendStatement(of: client) }
    if let error = client.connected?.client.uncommittedFailure {
      return fail(request.attempt, of: client, error, .refused(.invalid))
    }
    acknowledge(request, of: client.load, at: time)
    if request.attempt.kind == .write, let node = server?.newPrimary(client.identity.name) {
      state.statistics.mark(.failover, node)
    }
    clients.release(client)
    if !state.loads[client.load].isSending { disconnect(client) }
  }

  private func begin(_ attempt: LoadAttempt, on client: LoadClient) {
    let (definition, history) = (
      state.loads[client.load].definition, state.loads[client.load].history
    )
    do throws(EngineError) {
      let setup = try connect(client, definition)
      let deadline =
        definition.timeout.map { attempt.start + $0 }
        ?? now + ExperimentClient.timeoutSeconds * Ticks.second
      let (workload, time) = (definition.workload, now)
      let work = state.checks.entries[history].history.begin(
        workload.operations[attempt.operation], of: workload, key: attempt.key,
        number: attempt.number, repeating: attempt.arguments, at: time)
      if attempt.arguments == nil, state.checks.custom?.add(attempt) == false {
        state.checks.custom = nil
      }
      if attempt.kind == .write, server != nil { writtenKeys.insert(attempt.key) }
      client.request = .init(attempt: attempt, deadline: deadline, setup: setup[...], work: work)
      sendStatement(of: client)
    } catch { fail(attempt, of: client, error, .unknown) }
  }

  /// - Returns: the statements that a new session needs.
  private func connect(_ client: LoadClient, _ definition: LoadDefinition) throws(EngineError)
    -> [String]
  {
    do throws(EngineError) {
      let wasDeferred = budget.interrupt.setDeferred(false)
      defer { budget.interrupt.setDeferred(wasDeferred) }
      try budget.checkLimits(taking: 256)
    } catch {
      abort(with: error)
      throw error
    }
    if server?.hasLostConnection(client.identity.name) == true { disconnect(client) }
    guard client.connected == nil, let session = try engine?.openSession(for: client.identity)
    else { return [] }
    if client.pool == 1, let route = definition.readRoute {
      (session as? ClusterSession)?.routeReads(to: route)
    }
    let reading: RecordedResult.Reading =
      !definition.statement.isEmpty && definition.variablePrefixes.isEmpty
      ? .discarded(readsCursors: clusterEngine == nil) : .recorded
    client.connected = (
      ExperimentClient(SessionConnection(session), state.support, reading: reading), session
    )
    if !definition.sessionState.isEmpty { try session.restore(definition.sessionState) }
    return definition.sessionSetup
  }

  private func sendStatement(of client: LoadClient) {
    let setup = client.request?.setup.popFirst()
    guard let engine, let sender = client.connected?.client,
      let text = setup ?? client.request?.work.nextStatement(), let request = client.request
    else { return }
    let receipt = setup != nil || request.attempt.kind == .read ? nil : request.receipt
    clients.deadline = min(clients.deadline, request.deadline)
    if clusterEngine == nil { ledger.observe(engine) } else { ledger.nextReceipt = receipt }
    sender.submit(Array(text.utf8)) { [weak self, weak client] result in
      guard let self, let client else { return }
      followNetwork()
      state.statistics.addRefusal(of: result)
      client.result = (result.failure, result.disposition, now)
      if result.failure == nil, setup == nil, let error = take(result, for: client) {
        client.result = (error, .refused(.invalid), now)
      }
      clients.finished.append(client)
    }
    guard clusterEngine == nil else { return followNetwork() }
    if !sender.isWaiting { ledger.observe(engine, writtenFor: receipt) }
  }

  /// - Returns: the error of a `\gset`.
  private func take(_ result: RecordedResult, for client: LoadClient) -> EngineError? {
    guard var request = client.request.take() else { return nil }
    defer { client.request = request }
    let (history, time) = (state.loads[client.load].history, now)
    state.checks.entries[history].history.take(result.value, for: &request.work, at: time)
    let position = request.work.sentCount - 1
    guard state.loads[client.load].definition.variablePrefixes[position] != nil else {
      // A long result belongs to a read, and would take much memory.
      if state.checks.custom != nil, result.value != .any, result.value.rows.count <= 32 {
        request.results.append(result.value)
      }
      return nil
    }
    let definition = state.loads[client.load].definition
    do throws(EngineError) {
      try definition.setVariables(of: &request.work, from: result, in: state.family)
      return nil
    } catch { return error }
  }

  private func acknowledge(_ request: LoadClient.Request, of load: Int, at time: Tick) {
    let (attempt, history) = (request.attempt, state.loads[load].history)
    state.statistics.acknowledge(attempt, after: time - attempt.arrival)
    let staleCount = state.checks.entries[history].history.findings.staleReads
    state.checks.entries[history].history.finish(request.work, at: time)
    if state.checks.entries[history].history.findings.staleReads > staleCount {
      state.statistics.addStaleRead()
    }
    state.checks.custom?.acknowledged.append(
      .init(hasWrites: request.receipt.hasWrites, results: request.results))
    let interval = state.statistics.currentInterval
    request.receipt.interval = interval
    didAcknowledge?(attempt.number)
    if request.receipt.isLost { state.statistics.addLost(1, in: interval) }
  }

  /// As in `\shake`, a client closes its connection after an error, which ends its transaction.
  private func fail(
    _ attempt: LoadAttempt, of client: LoadClient, _ error: EngineError, _ disposition: Disposition
  ) {
    var attempt = attempt
    if let work = client.request?.work {
      let history = state.loads[client.load].history
      attempt.arguments = state.checks.entries[history].history.fail(work, disposition)
    }
    let isFinal = ![.unknown, .refused(.conflict)].contains(disposition)
    if error.category == .interrupted, budget.interrupt.cause != nil { abort(with: error) }
    fail(attempt, in: client.load, error.message, isFinal: isFinal || failure != nil)
    disconnect(client)
    clients.release(client)
    hasWork = true
  }

  /// - Parameter isFinal: another attempt would fail in the same way.
  func fail(_ attempt: LoadAttempt, in load: Int, _ message: String, isFinal: Bool = false) {
    var random = state.random
    defer { state.random = random }
    if !isFinal, state.loads[load].retry(attempt, at: now, &random) {
      state.statistics.addRetry(after: message)
    } else {
      state.statistics.fail(attempt, message)
    }
  }

  private func abort(with error: EngineError) {
    failure = error
    stopSending()
  }

  func disconnect(_ client: LoadClient) {
    guard let connected = client.connected.take() else { return }
    connected.client.close()
    _ = engine?.events.take { $0.session == client.identity.name }
  }
}
