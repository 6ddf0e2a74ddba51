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

  /// What the brokers have made of one request.
  private struct Attempt {
    var result: Result<Outcome, EngineError>
    var effects: StatementEffects
    /// The client's state before the request.
    var savepoint: GatewaySession.Savepoint
    /// When its wait for records or for a group ended; nil if it did not wait.
    var unblockedAt: Tick?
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
  private var position: ClientPosition { ClientPosition(of: client, in: model.cluster) }
  /// The broker for a driver's request.
  private var node: Int { client.node ?? model.bootstrapBroker(for: position) }
  /// The brokers among which a command looks for leaders; nil for all of them.
  private var reachedBrokers: [Int]? {
    client.node == nil && !client.isDriver ? position.side : nil
  }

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
    pending.timeout = 2 * KafkaCluster.clientTimeout
    model.settle()
    guard let request else {
      let waiter = Waiter(model.cluster)
      return waiter.run(
        for: pending, { [self] () throws(EngineError) in try runCommand(pending, waiter) },
        done: pending.finish)
    }
    send(pending, request) { [self] attempt in
      do throws(EngineError) {
        let attempt = try attempt.get()
        respond(to: request, pending, try attempt.result.get(), attempt.effects)
      } catch { pending.fail(error) }
    }
  }

  /// Sends a command until its records are committed, as Kafka's clients do. It is sent again only
  /// if a broker has refused it without effect, or a new leader has none of its records.
  private func runCommand(_ pending: PendingStatement, _ waiter: Waiter) throws(EngineError)
    -> Outcome
  {
    var (deadline, backoff) = (network.now + KafkaCluster.clientTimeout, 2 * Ticks.millisecond)
    // A later leader may have the records of any attempt.
    var accepted: [Attempt] = []
    try awaitBackground(pending, waiter, isBeforeRequest: true)
    while true {
      let attempt: Attempt = try waiter.wait { send(pending, nil, done: $0) }
      if let time = attempt.unblockedAt { deadline = time + KafkaCluster.clientTimeout }
      var refusal: EngineError?
      if case .failure(let error) = attempt.result {
        guard error.isRetriableInCluster, !attempt.effects.hasProduced else { throw error }
        session.rollBack(to: attempt.savepoint)
        guard
          client.node == nil || !attempt.effects.records.isEmpty || error.isConcurrentTransaction
        else { throw error }
        try waiter.wait { (done: @escaping Completion<Void>) in
          network.after(backoff, on: nil) { done(.success(())) }
        }
        (refusal, backoff) = (error, min(2 * backoff, Self.backoffMax))
      } else {
        accepted.append(attempt)
      }
      if let outcome = try awaitCommit(of: accepted, until: deadline, pending, waiter) {
        return outcome
      }
      if refusal == nil { session.rollBack(to: attempt.savepoint) }
      guard network.now < deadline else { throw refusal ?? .replicationTimeout }
      accepted.removeAll { !$0.effects.hasProduced }
    }
  }

  /// Waits until the records of one attempt are committed.
  /// - Returns: nil if all are lost.
  private func awaitCommit(
    of attempts: [Attempt], until deadline: Tick, _ pending: PendingStatement, _ waiter: Waiter
  )
    throws(EngineError) -> Outcome?
  {
    let statuses = { [self] in
      attempts.map {
        gateway.status(of: $0.effects, followsLeader: client.node == nil, among: reachedBrokers)
      }
    }
    let isDecided = try wait(waiter, atMost: deadline - network.now) {
      !statuses().contains(.pending)
    }
    if !isDecided, let last = attempts.last { throw gateway.timeoutError(of: last.effects) }
    if let index = statuses().firstIndex(of: .committed) {
      if let receipt = pending.receipt { note(attempts[index].effects, for: receipt) }
      if client.node == nil {
        // The records are committed, so a leader that stops now does not fail the command.
        // If it is beyond a partition, its successor has confirmed them.
        let senders = brokers(of: attempts[index]).filter(position.reaches)
        try waiter.wait { (done: @escaping Completion<Void>) in
          model.cluster.chargeRequests(of: pending, to: senders) { _ in done(.success(())) }
        }
      }
      try awaitBackground(pending, waiter)
      return try attempts[index].result.get()
    }
    for case .failed(let failure) in statuses() { throw failure }
    // A command that has changed the metadata cannot be sent again.
    guard let changed = attempts.first(where: { !$0.effects.records.isEmpty }) else { return nil }
    guard !changed.effects.hasProduced else { throw .recordsLost }
    return try changed.result.get()
  }

  /// The brokers that a client sends a command to. They are known only once it has run.
  private func brokers(of attempt: Attempt) -> [Int] {
    attempt.effects.hasProduced ? attempt.effects.leaders : [node]
  }

  private func awaitBackground(
    _ pending: PendingStatement, _ waiter: Waiter, isBeforeRequest: Bool = false
  ) throws(EngineError) {
    guard !pending.isLoad else { return }
    let start = network.now
    _ = try wait(waiter, atMost: Self.backgroundWait) { [gateway] in gateway.isFullyReplicated }
    pending.trip?.exclude(network.now - start, isBeforeRequest: isBeforeRequest)
  }

  private func note(_ effects: StatementEffects, for receipt: WriteReceipt) {
    for range in effects.producedRanges {
      model.cluster.ledger.add(receipt, at: range.lastOffset, in: range.logName) {
        WriteLedger.Log(contains: { audit, offset in
          (audit.model as? KafkaCluster)?.shared.flatMap { range.isKept(offset, in: $0.gateway) }
        })
      }
    }
  }

  private func wait(_ waiter: Waiter, atMost timeout: Tick, until holds: @escaping () -> Bool)
    throws(EngineError) -> Bool
  {
    try waiter.wait { done in model.wait(atMost: timeout, until: holds) { done(.success($0)) } }
  }

  /// Runs a request or a command on the brokers, and commits its changes to the metadata.
  private func send(
    _ pending: PendingStatement, _ request: KafkaRequest?, done: @escaping Completion<Attempt>
  ) {
    guard client.node != nil || request != nil else {
      return pending.recordWrites { perform(pending, request, done) }
    }
    model.cluster.deliver(pending, to: node) { [self] in perform(pending, request, done) }
  }

  private func perform(
    _ pending: PendingStatement, _ request: KafkaRequest?, _ done: @escaping Completion<Attempt>
  ) {
    let (target, engine) = session.route(request, at: node)
    let reached = reachedBrokers
    session.limit(to: reached)
    // Timers can send buffered records, which a retry must not bring back.
    try? engine.advance()
    let savepoint = session.savepoint
    func propose(_ result: Result<Outcome, EngineError>, unblockedAt: Tick?) {
      let attempt = Attempt(
        result: result, effects: session.takeEffects(), savepoint: savepoint,
        unblockedAt: unblockedAt)
      // A topic is created in the background, while the client retries.
      if request?.name == "Metadata" { pending.finish(result) }
      if case .success = result {
        for broker in brokers(of: attempt) { pending.trip?.visit(broker, at: network.now) }
      }
      // In a partition, the client cannot count on reaching the controller itself.
      model.propose(attempt.effects.records, via: reached == nil ? client.node : node) { failure in
        done(failure.map { .failure($0) } ?? .success(attempt))
      }
    }
    model.cluster.execute(pending, in: target, of: engine) { [self] result in
      guard session.isWaiting else { return propose(result, unblockedAt: nil) }
      // It waits for records, or for the other members of a group.
      pending.timeout = 0
      pending.onCancel = { [self] in
        model.blocked[client.name] = nil
        local.cancelWait()
      }
      model.blocked[client.name] = { [self] in propose($0, unblockedAt: network.now) }
    }
    model.settle()
  }

  /// Responds to a driver when its writes are committed, or when this broker can no longer commit
  /// them.
  private func respond(
    to request: KafkaRequest, _ pending: PendingStatement, _ outcome: Outcome,
    _ effects: StatementEffects
  ) {
    let isProduce = request.name == "Produce"
    let timeout =
      isProduce
      ? Int(request.fields.integer("timeout")) * Ticks.millisecond : Self.coordinatorTimeout
    let status = { [gateway] in gateway.status(of: effects, followsLeader: false) }
    let isDecided = { pending.isFinished || status() != .pending }
    model.wait(atMost: timeout, until: isDecided) { [self, gateway] _ in
      if isProduce {
        if let receipt = pending.receipt, status() == .committed { note(effects, for: receipt) }
        return pending.finish(
          Result { () throws(EngineError) in try gateway.response(to: request, outcome, effects) })
      }
      switch status() {
      case .committed: pending.finish(outcome)
      case .failed(let error): pending.fail(error)
      case .pending, .lost: pending.fail(.coordinatorNotAvailable)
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
