import EngineAPI
import Experiments
import Simulation

/// One connection of a load.
final class LoadClient {
  struct Request {
    let attempt: LoadAttempt
    let deadline: Tick
    let receipt = WriteReceipt()
    /// The statements that have not been sent. The first ``setupCount`` prepare the session.
    var statements: ArraySlice<[UInt8]>
    var setupCount = 0
  }

  let identity: ClientIdentity
  /// The indexes of its load, and of its pool in that.
  let (load, pool): (Int, Int)
  /// Nil until the client connects, and after an error.
  var connected: (client: ExperimentClient, session: any Session)?
  var request: Request?
  /// The end of the statement in flight, once it has one.
  var result: (error: EngineError?, isFinal: Bool, time: Tick)?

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
      guard clients.finished.isEmpty else { return }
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
    guard let request = client.request, let (error, isFinal, time) = client.result.take() else {
      return
    }
    if let error { return fail(request.attempt, of: client, error, isFinal: isFinal) }
    guard request.statements.isEmpty else { return sendStatement(of: client) }
    if let error = client.connected?.client.uncommittedFailure {
      return fail(request.attempt, of: client, error, isFinal: true)
    }
    acknowledge(request, at: time)
    if request.attempt.kind == .write, let node = server?.newPrimary(client.identity.name) {
      state.statistics.mark(.failover, node)
    }
    clients.release(client)
    if !state.loads[client.load].isSending { disconnect(client) }
  }

  private func begin(_ attempt: LoadAttempt, on client: LoadClient) {
    var attempt = attempt
    let definition = state.loads[client.load].definition
    // A register's write can take effect after its retry, so each attempt has its own value.
    if attempt.kind == .write, !attempt.hasValue || definition.check?.model == .registers {
      attempt.value = state.history?.makeValue(for: attempt.number) ?? attempt.number
      attempt.hasValue = true
    }
    do throws(EngineError) {
      let setup = try connect(client, definition)
      let deadline =
        definition.timeout.map { attempt.start + $0 }
        ?? now + ExperimentClient.timeoutSeconds * Ticks.second
      let statements = setup.map { Array($0.utf8) } + definition.statements(of: attempt)
      client.request = .init(
        attempt: attempt, deadline: deadline, statements: statements[...], setupCount: setup.count)
      sendStatement(of: client)
    } catch { fail(attempt, of: client, error, isFinal: false) }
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
    let reading: RecordedResult.Reading =
      definition.check == nil && definition.variablePrefixes.isEmpty
      ? .discarded(readsCursors: clusterEngine == nil) : .recorded
    client.connected = (
      ExperimentClient(SessionConnection(session), state.support, reading: reading), session
    )
    if !definition.sessionState.isEmpty { try session.restore(definition.sessionState) }
    return definition.sessionSetup
  }

  private func sendStatement(of client: LoadClient) {
    guard let engine, let sender = client.connected?.client, let request = client.request,
      let text = client.request?.statements.popFirst()
    else { return }
    let (attempt, position) = (request.attempt, request.statements.startIndex - request.setupCount)
    let (receipt, start) = (position < 0 || attempt.kind == .read ? nil : request.receipt, now)
    if position == 0, attempt.kind == .write {
      state.history?.beginWrite(attempt.value, key: attempt.key, at: start)
      if server != nil { writtenKeys.insert(attempt.key) }
    }
    let read =
      position == 0 && attempt.kind == .read
      ? state.history?.beginRead(key: attempt.key, at: start) : nil
    clients.deadline = min(clients.deadline, request.deadline)
    if clusterEngine == nil { ledger.observe(engine) } else { ledger.nextReceipt = receipt }
    sender.submit(text) { [weak self, weak client] result in
      guard let self, let client else { return }
      followNetwork()
      let end = now
      if let read, result.failure == nil,
        state.history?.finish(read, with: result.value, at: end) == true
      {
        state.statistics.addStaleRead()
      }
      let failure = result.failure ?? setVariables(of: client, from: result, at: position)
      let isFinal = ![.unknown, .refused(.conflict)].contains(result.disposition)
      client.result = (failure, isFinal, end)
      clients.finished.append(client)
    }
    guard clusterEngine == nil else { return followNetwork() }
    if !sender.isWaiting { ledger.observe(engine, writtenFor: receipt) }
  }

  /// Puts the values of a `\gset` into the request's remaining statements.
  private func setVariables(of client: LoadClient, from result: RecordedResult, at position: Int)
    -> EngineError?
  {
    guard let prefix = state.loads[client.load].definition.variablePrefixes[position],
      let rest = client.request?.statements
    else { return nil }
    do throws(EngineError) {
      guard let found = try result.namedValues(prefix: prefix, in: state.family) else {
        throw .cluster("no rows returned for \\gset")
      }
      if let own = found.first(where: { ["n", "key"].contains($0.name) }) {
        throw .cluster("\\gset cannot set :\(own.name), which is the load's own; add a prefix")
      }
      let definition = state.loads[client.load].definition
      let values = found.map { ($0.name, $0.value?.text(in: state.family.name) ?? "NULL") }
      let next = definition.variablePrefixes.keys.filter { $0 > position }.min() ?? .max
      for index in rest.indices {
        let known =
          index - (client.request?.setupCount ?? 0) <= next
          ? values + definition.variables.map { ($0, $1) } : values
        client.request?.statements[index] = LoadDefinition.filling(
          String(decoding: rest[index], as: UTF8.self), with: known)
      }
      return nil
    } catch { return error }
  }

  private func acknowledge(_ request: LoadClient.Request, at time: Tick) {
    let attempt = request.attempt
    state.statistics.acknowledge(attempt.kind, after: time - attempt.arrival)
    if attempt.kind == .write { state.history?.acknowledge(attempt.value, at: time) }
    let interval = state.statistics.currentInterval
    request.receipt.interval = interval
    didAcknowledge?(attempt.number)
    if request.receipt.isLost { state.statistics.addLost(1, in: interval) }
  }

  /// As in `\shake`, a client closes its connection after an error, which ends its transaction.
  private func fail(
    _ attempt: LoadAttempt, of client: LoadClient, _ error: EngineError, isFinal: Bool
  ) {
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
      state.statistics.fail(attempt.kind, message)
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
