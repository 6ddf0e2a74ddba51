import EngineAPI
import Simulation
import StreamEngine
import Topologies

/// One client of a ``KafkaCluster``.
///
/// A client that is connected to a broker gets that broker's response. Any other client behaves
/// like an idempotent producer: it retries until a leader is available, and it sends records again
/// only if the new leader does not have them.
final class KafkaConnection: ClusterConnection {
  /// `retry.backoff.max.ms`
  private static let backoffMax = Ticks.second
  /// `offsets.commit.timeout.ms`, for a driver's requests to a coordinator.
  private static let coordinatorTimeout = 5 * Ticks.second
  /// How long a command waits for queries and transaction markers, so that the next one sees them.
  private static let backgroundWait = 100 * Ticks.millisecond

  /// A statement from its first attempt to its result.
  private final class Run {
    let pending: PendingStatement
    let request: KafkaRequest?
    var savepoint: GatewaySession.Savepoint
    var deadline: Tick
    var backoff = 2 * Ticks.millisecond
    /// The attempts that appended records. A later leader may have the records of any of them.
    var attempts: [(outcome: Outcome, effects: StatementEffects)] = []

    init(
      _ pending: PendingStatement, _ request: KafkaRequest?, _ savepoint: GatewaySession.Savepoint,
      deadline: Tick
    ) {
      (self.pending, self.request) = (pending, request)
      (self.savepoint, self.deadline) = (savepoint, deadline)
    }
  }

  private unowned let model: KafkaCluster
  private let gateway: ClusterGateway
  private let session: GatewaySession
  private let client: ClientIdentity
  /// The member IDs and transactional IDs that the driver has used here.
  private var names: Set<String> = []
  private let connectionEpoch: Int?

  init(_ client: ClientIdentity, of model: KafkaCluster, _ gateway: ClusterGateway) {
    self.model = model
    (self.client, self.gateway) = (client, gateway)
    connectionEpoch = client.node.map { model.cluster.nodes[$0].connectionEpoch }
    session = GatewaySession(
      client.name, node: client.node, isDriver: client.isDriver,
      acks: model.cluster.settings.mode == .asynchronous ? "1" : nil, of: gateway)
  }

  var local: any Session { session.session }
  private var network: ClusterNetwork { model.network }
  /// The broker for a driver's request.
  private var node: Int { client.node ?? model.defaultNode }

  func peek(_ statement: ClientStatement) throws(EngineError) -> Outcome? {
    guard let request = statement.request as? KafkaRequest, model.cluster.isRunning(node) else {
      return nil
    }
    noteNames(in: request)
    return try session.route(request, at: node).0.peek(request: request)
  }

  private func noteNames(in request: KafkaRequest) {
    guard request.name != "Produce", request.name != "Fetch" else { return }
    for name in ["member", "transactional_id"].compactMap(request.fields.optionalText) {
      names.insert(name)
      model.departedClients.remove(name)
    }
  }

  func close() {
    // If the broker has closed the connection, the client may still be running.
    if model.cluster.nodes[node].connectionEpoch == connectionEpoch {
      model.departedClients.formUnion(names)
    }
    session.close()
    model.settle()
  }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    guard !session.isWaiting else {
      throw EngineError("IllegalStateException", .conflict, "this session is waiting for records")
    }
    var request = pending.statement.request as? KafkaRequest
    if request == nil { request = try KafkaRequest(storedWords: pending.statement.allWords) }
    if let request { noteNames(in: request) }
    let run = Run(
      pending, request, session.savepoint, deadline: network.now + KafkaCluster.clientTimeout)
    pending.timeout = 2 * KafkaCluster.clientTimeout
    model.settle()
    afterBackground(run) { [self] in attempt(run) }
  }

  private func afterBackground(_ run: Run, _ work: @escaping () -> Void) {
    guard run.request == nil else { return work() }
    model.wait(atMost: Self.backgroundWait, until: { [gateway] in gateway.isFullyReplicated }) {
      _ in work()
    }
  }

  private func attempt(_ run: Run) {
    guard !run.pending.isFinished else { return }
    guard client.node != nil || run.request != nil else { return perform(run) }
    model.cluster.deliver(run.pending, to: node) { [self] in perform(run) }
  }

  private func perform(_ run: Run) {
    let (target, engine) = session.route(run.request, at: node)
    // Timers can send buffered records, which a retry must not bring back.
    try? engine.advance()
    run.savepoint = session.savepoint
    model.cluster.execute(run.pending, in: target, of: engine) { [self] result in
      if session.isWaiting { block(run) } else { didRun(run, result, session.takeEffects()) }
    }
    model.settle()
  }

  /// Waits for records, or for the other members of a group.
  private func block(_ run: Run) {
    run.pending.timeout = 0
    run.pending.onCancel = { [self] in
      model.blocked[client.name] = nil
      local.cancelWait()
    }
    model.blocked[client.name] = { [self] result in
      run.deadline = network.now + KafkaCluster.clientTimeout
      didRun(run, result, session.takeEffects())
    }
  }

  private func didRun(
    _ run: Run, _ result: Result<Outcome, EngineError>, _ effects: StatementEffects
  ) {
    // A topic is created in the background, while the client retries.
    if run.request?.name == "Metadata" { run.pending.finish(result) }
    model.propose(effects.records, via: client.node) { [self] failure in
      if let failure { return run.pending.fail(failure) }
      switch result {
      case .success(let outcome):
        if let request = run.request { return respond(to: request, run, outcome, effects) }
        run.attempts.append((outcome, effects))
        resolve(run, after: nil)
      case .failure(let error):
        guard error.isRetriableInCluster, run.request == nil else { return run.pending.fail(error) }
        guard !effects.hasProduced else { return run.pending.fail(error) }
        session.rollBack(to: run.savepoint)
        guard client.node == nil || !effects.records.isEmpty || error.isConcurrentTransaction else {
          return run.pending.fail(error)
        }
        network.after(run.backoff, on: nil) { [self] in resolve(run, after: error) }
        run.backoff = min(2 * run.backoff, Self.backoffMax)
      }
    }
  }

  /// Waits until one attempt's records are committed, or runs the statement again if all are lost.
  private func resolve(_ run: Run, after error: EngineError?) {
    let statuses = { [gateway, client] in
      run.attempts.map { gateway.status(of: $0.effects, followsLeader: client.node == nil) }
    }
    let isDecided = { run.pending.isFinished || !statuses().contains(.pending) }
    model.wait(atMost: run.deadline - network.now, until: isDecided) { [self] isDecided in
      guard !run.pending.isFinished else { return }
      if !isDecided, let last = run.attempts.last {
        return run.pending.fail(gateway.timeoutError(of: last.effects))
      }
      let statuses = statuses()
      if let index = statuses.firstIndex(of: .committed) {
        let outcome = run.attempts[index].outcome
        return afterBackground(run) { run.pending.finish(outcome) }
      }
      for case .failed(let failure) in statuses { return run.pending.fail(failure) }
      // A statement that has changed the metadata cannot run again.
      if let changed = run.attempts.first(where: { !$0.effects.records.isEmpty }) {
        guard !changed.effects.hasProduced else { return run.pending.fail(.recordsLost) }
        return run.pending.finish(changed.outcome)
      }
      if error == nil { session.rollBack(to: run.savepoint) }
      guard network.now < run.deadline else {
        return run.pending.fail(error ?? .replicationTimeout)
      }
      run.attempts.removeAll { !$0.effects.hasProduced }
      attempt(run)
    }
  }

  /// Responds to a driver when its writes are committed, or when this broker can no longer commit
  /// them.
  private func respond(
    to request: KafkaRequest, _ run: Run, _ outcome: Outcome, _ effects: StatementEffects
  ) {
    let isProduce = request.name == "Produce"
    let timeout =
      isProduce
      ? Int(request.fields.integer("timeout")) * Ticks.millisecond : Self.coordinatorTimeout
    let status = { [gateway] in gateway.status(of: effects, followsLeader: false) }
    let isDecided = { run.pending.isFinished || status() != .pending }
    model.wait(atMost: timeout, until: isDecided) { [gateway] _ in
      if isProduce {
        return run.pending.finish(
          Result { () throws(EngineError) in try gateway.response(to: request, outcome, effects) })
      }
      switch status() {
      case .committed: run.pending.finish(outcome)
      case .failed(let error): run.pending.fail(error)
      case .pending, .lost: run.pending.fail(.coordinatorNotAvailable)
      }
    }
  }
}

extension EngineError {
  fileprivate static var recordsLost: EngineError {
    EngineError(
      "NotLeaderOrFollowerException", .conflict,
      "The leader failed before it had replicated the records, so they were not written.")
  }
}
