import EngineAPI
import Simulation

extension Cluster {
  /// Hands a client's statement to a node. It fails if the node is stopped or stops before the
  /// statement finishes, and it waits while the node is paused.
  /// - Parameter work: an error that it throws finishes the statement.
  package func deliver(
    _ statement: PendingStatement, to node: Int, _ work: @escaping () throws(EngineError) -> Void
  ) {
    func run() {
      guard !statement.isFinished else { return }
      do throws(EngineError) { try work() } catch { statement.fail(error) }
    }
    statement.node = node
    switch network.state(of: node) {
    case .running: run()
    case .paused: network.after(0, on: node, run)
    case .stopped: statement.fail(ReplicationErrors.down(node))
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
    let wasDeferred = environment.interrupt.setDeferred(false)
    let result = Result { () throws(EngineError) in
      try engine.advance()
      return try (statement ?? pending.statement).run(in: session)
    }.flatMap(fetched)
    environment.interrupt.setDeferred(true)
    defer { environment.interrupt.setDeferred(wasDeferred) }
    guard case .success(.blocked(let other)) = result else { return done(result) }
    let (id, name) = (ObjectIdentifier(engine), session.name)
    engineWaits.append((id, name, done))
    (pending.timeout, pending.waitsFor) = (0, other)
    pending.onCancel = { [unowned self] in
      engineWaits.removeAll { $0.engine == id && $0.session == name }
      withExtendedLifetime(engine) { session.cancelWait() }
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
    uninterrupted {
      network.wait(atMost: duration) {
        collectEvents()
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
        return isDone()
      }
    }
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
