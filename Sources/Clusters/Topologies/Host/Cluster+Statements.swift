import EngineAPI
import Simulation

extension Cluster {
  typealias EngineWait = (
    engine: ObjectIdentifier, session: String, pending: PendingStatement, done: Completion<Outcome>
  )
  typealias QueuedStatement = (
    pending: PendingStatement, connection: any ClusterConnection, earlier: PendingStatement
  )
  typealias Condition = (deadline: Tick, holds: () -> Bool, done: (Bool) -> Void)

  /// Starts a statement, or queues it until the one before it has finished.
  func start(
    _ pending: PendingStatement, on connection: any ClusterConnection,
    after earlier: PendingStatement? = nil
  ) {
    if let earlier, !earlier.isFinished {
      pending.timeout = 0
      return queue.append((pending, connection, earlier))
    }
    pending.position.admit(pending) { [self] in
      let scope = exchange(&strictness.scope, with: .enforced)
      defer { strictness.scope = scope }
      do throws(EngineError) { try connection.execute(pending) } catch { pending.fail(error) }
    }
  }

  /// Hands a client's statement to a node. It fails if the node is stopped or stops before the
  /// statement finishes, and it waits while the node is paused or cut off from the clients.
  /// - Parameter work: an error that it throws finishes the statement.
  package func deliver(
    _ statement: PendingStatement, to node: Int, isRouter: Bool = false,
    _ work: @escaping () throws(EngineError) -> Void
  ) {
    func run() {
      guard !statement.isFinished else { return }
      let scope = exchange(&strictness.scope, with: .enforced)
      defer { strictness.scope = scope }
      statement.recordWrites {
        do throws(EngineError) { try work() } catch { statement.fail(error) }
      }
    }
    statement.node = node
    carry(statement, to: node, isRouter: isRouter) { [network] in
      switch network.state(of: node) {
      case .running: run()
      case .paused: network.after(0, on: node, run)
      case .stopped: statement.fail(ReplicationErrors.down(node))
      }
    }
  }

  /// Runs a client's statement in the session of a node's engine, and reads all of its rows. If the
  /// statement blocks in the engine, `done` runs when that wait ends.
  /// - Parameters:
  ///   - statement: a replacement for the client's statement.
  ///   - engine: must be the node's ``ClusterModel/engine(of:)`` if the statement can block.
  package func execute(
    _ pending: PendingStatement, as statement: ClientStatement? = nil, in session: any Session,
    of engine: any Engine, done: @escaping Completion<Outcome>
  ) {
    let result = interruptibly { () throws(EngineError) in
      try strictness.run(in: .enforced) { () throws(EngineError) in try engine.advance() }
      let scope = exchange(&strictness.scope, with: .enforced)
      defer { strictness.scope = scope }
      return try fetched(try (statement ?? pending.statement).run(in: session)).get()
    }
    guard case .success(.blocked(let other)) = result else { return uninterrupted { done(result) } }
    block(pending, on: other, in: session, of: engine, done: done)
  }

  /// Suspends a statement until its wait inside an engine ends.
  func block(
    _ pending: PendingStatement, on other: String?, in session: any Session, of engine: any Engine,
    done: @escaping Completion<Outcome>
  ) {
    let (id, name) = (ObjectIdentifier(engine), session.name)
    engineWaits.append((id, name, pending, done))
    (pending.timeout, pending.waitsFor) = (0, other)
    pending.onCancel = { [unowned self] in
      engineWaits.removeAll { $0.engine == id && $0.session == name }
      withExtendedLifetime(engine) { session.cancelWait() }
    }
  }

  /// Calls `done` as soon as a condition holds, or with false after a timeout.
  func when(_ holds: @escaping () -> Bool, within timeout: Tick, done: @escaping (Bool) -> Void) {
    guard !holds() else { return done(true) }
    conditions.append((network.now + timeout, holds, done))
    network.after(timeout, on: nil) {}
  }

  /// Runs the network until every ``when(_:within:done:)`` has ended.
  func awaitConditions() {
    // A load never stops adding conditions, and time passes for them anyway.
    guard load?.isRunning != true else { return }
    while !conditions.isEmpty { wait(atMost: Ticks.second) { conditions.isEmpty } }
  }

  /// Resumes the statements whose waits have ended, and passes on pushes.
  func collectEvents() {
    for node in heldRequests.isEmpty ? [] : heldRequests.keys.sorted()
    where network.state(of: node) != .paused {
      for queue in heldRequests.removeValue(forKey: node) ?? [] { queue() }
    }
    capabilities.hosting.collectEvents()
    while let index = conditions.firstIndex(where: { $0.deadline <= network.now || $0.holds() }) {
      let condition = conditions.remove(at: index)
      condition.done(condition.holds())
      capabilities.hosting.collectEvents()
    }
    while let index = queue.firstIndex(where: { $0.earlier.isFinished }) {
      let next = queue.remove(at: index)
      if !next.pending.isFinished { start(next.pending, on: next.connection) }
      capabilities.hosting.collectEvents()
    }
  }

  func collectEngineEvents() {
    var hasFound = true
    while hasFound, let model {
      hasFound = false
      for node in nodes {
        guard let engine = model.engine(of: node.id), !engine.events.isEmpty else { continue }
        hasFound = true
        for event in engine.events.take() {
          if node.isCutFromClients, case .pushed = event {
            node.heldPushes.append(event)
          } else {
            deliver(event, from: ObjectIdentifier(engine))
          }
        }
      }
    }
  }

  private func deliver(_ event: EngineEvent, from engine: ObjectIdentifier) {
    switch event {
    case .finished(let wait):
      let index = engineWaits.firstIndex { $0.engine == engine && $0.session == wait.session }
      if let index { engineWaits.remove(at: index).done(wait.result.flatMap(fetched)) }
    case .pushed(let push, let session): events.append(push, to: session)
    }
  }

  func fetched(_ outcome: Outcome) -> Result<Outcome, EngineError> {
    guard case .rows(let rows) = outcome, rows.isStreaming else { return .success(outcome) }
    return Result { () throws(EngineError) in .rows(try FetchedRows(rows, environment.budget)) }
  }

  /// Closes the connections of a node's clients, and fails their statements.
  /// - Parameter error: nil for the family's error for a lost connection.
  package func dropConnections(to node: Int, with error: EngineError? = nil) {
    nodes[node].connectionEpoch += 1
    for statement in pending where statement.node == node {
      statement.fail(error ?? family.replication.errors.lostConnection(to: node))
    }
  }

  /// Runs the network until a condition holds, with the nodes' clocks frozen. It is for
  /// bootstrapping and for `\join` and `\leave`, and must not be used inside a statement or a job.
  /// - Returns: whether the condition holds.
  @discardableResult
  package func wait(atMost duration: Tick, until isDone: () -> Bool) -> Bool {
    // A message does not say whose statement it serves, which matters if several are in flight.
    let scope = strictness.scope
    defer { strictness.scope = scope }
    if scope != .exempt, load?.isRunning == true || pending.count(where: { !$0.isFinished }) > 1 {
      strictness.scope = .enforced
    }
    uninterrupted {
      network.wait(atMost: duration) {
        collectEvents()
        load?.pump()
        return isDone()
      }
    }
    return isDone()
  }

  /// Runs the network while the nodes' clocks advance.
  func run(until end: Tick, orUntil isDone: () -> Bool = { false }) {
    uninterrupted {
      network.run(until: end) {
        collectEvents()
        load?.pump()
        return isDone()
      }
    }
  }

  /// Runs a client's own work.
  func interruptibly(_ work: () throws(EngineError) -> Outcome) -> Result<Outcome, EngineError> {
    let wasDeferred = environment.interrupt.setDeferred(false)
    defer { environment.interrupt.setDeferred(wasDeferred) }
    return Result(catching: work)
  }

  func uninterrupted<Value>(_ work: () throws(EngineError) -> Value) throws(EngineError) -> Value {
    let wasDeferred = environment.interrupt.setDeferred(true)
    defer { environment.interrupt.setDeferred(wasDeferred) }
    return try work()
  }

  func uninterrupted(_ work: () -> Void) {
    let wasDeferred = environment.interrupt.setDeferred(true)
    work()
    environment.interrupt.setDeferred(wasDeferred)
  }
}
