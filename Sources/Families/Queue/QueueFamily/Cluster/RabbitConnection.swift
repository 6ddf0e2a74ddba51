import EngineAPI
import QueueEngine
import Simulation
import Topologies

/// A client's channel at one node of a ``RabbitCluster``.
///
/// A client that does not specify a node stays connected until its node stops serving or is cut off
/// from the larger side of a partition. It then reconnects to another node, as a driver with a list
/// of hosts does.
final class RabbitConnection: ClusterConnection {
  /// How long a channel waits for a quorum queue to respond.
  private static let quorumTimeout = 30 * Ticks.second
  /// How long a command at the prompt waits for its side effects on other nodes.
  private static let settlingTime = 20 * Ticks.millisecond

  private let client: ClientIdentity
  private unowned let model: RabbitCluster
  /// The broker that the session belongs to. It may have stopped.
  private var broker: NodeBroker
  private var session: any Session
  private var node: Int
  /// Whether the session is that of an AMQP client, which must log in again after a failure.
  private var isRemote = false

  private var cluster: Cluster { model.cluster }

  init(_ client: ClientIdentity, of model: RabbitCluster) throws(EngineError) {
    let node = client.node ?? model.defaultNode
    let broker: NodeBroker
    if let running = model.nodes[node]?.broker {
      broker = running
    } else {
      broker = try NodeBroker(
        model.cluster.environment(of: node, disk: MemoryDisk()), node: node, boot: 0, catalog: [],
        directory: nil)
    }
    (self.client, self.model, self.node, self.broker) = (client, model, node, broker)
    session = try broker.engine.openSession(named: client.name)
  }

  private var target: Int {
    if let node = client.node { return node }
    let best = model.defaultNode
    return model.reachableCount(of: node) < model.reachableCount(of: best) ? best : node
  }

  var local: any Session {
    guard let current = model.nodes[target]?.broker, current !== broker else { return session }
    return current.inspectingSession
  }

  func why() -> (any ViewModel)? { session.why() }

  func takeNotices() -> [String] { session.takeNotices() }

  func peek(_ statement: ClientStatement) throws(EngineError) -> Outcome? {
    guard statement.request == nil, model.nodes[target]?.broker != nil else { return nil }
    return try local.peek(words: statement.allWords)
  }

  func execute(_ pending: PendingStatement) throws(EngineError) {
    if pending.statement.request == nil, pending.statement.allWords == NodeBroker.remoteMark {
      isRemote = true
      return pending.finish(try pending.statement.run(in: session))
    }
    // A node detects a partition only after the tick time has passed.
    pending.timeout = DistributionLink.tickTime + 15 * Ticks.second
    let target = target
    cluster.deliver(pending, to: target) { [self] () throws(EngineError) in
      if let current = model.nodes[target]?.broker { pending.hasReconnected = current !== broker }
      try attach(to: target)
      afterSettling(pending, isBeforeRequest: true) { [self] in
        run(pending, QueueRun(receipt: pending.receipt), since: nil)
      }
    }
  }

  /// Moves the session to the target node's current broker.
  private func attach(to target: Int) throws(EngineError) {
    guard let current = model.nodes[target]?.broker else { throw RabbitCluster.pausedError(target) }
    guard current !== broker else { return }
    let (old, oldSession, oldNode) = (broker, session, node)
    (broker, node, session) = (current, target, try current.engine.openSession(named: client.name))
    cluster.changes += 1
    defer { close(oldSession, of: old, on: oldNode) }
    if isRemote {
      _ = try session.execute(words: NodeBroker.remoteMark)
    } else if try current.recover(client.name, from: old) {
      var error = EngineError(
        "320", .conflict, "CONNECTION_FORCED - the connection to n\(oldNode + 1) was lost",
        hint: "Its consumers, exclusive queues and transaction are gone, and its unacknowledged "
          + "messages are requeued. The session is now connected to n\(target + 1).")
      error.scope = .connection
      throw error
    }
  }

  /// At the prompt, waits for pending work between nodes first, so that consecutive commands do not
  /// race. Drivers do not get this delay.
  private func afterSettling(
    _ pending: PendingStatement, isBeforeRequest: Bool = false, until end: Tick? = nil,
    _ work: @escaping () -> Void
  ) {
    let network = cluster.network
    let end = end ?? network.now + Self.settlingTime + cluster.regionAllowance
    guard !client.isDriver, !pending.isLoad, network.now < end, !model.isIdle else { return work() }
    network.after(Ticks.millisecond, on: node) { [self] in
      pending.trip?.exclude(Ticks.millisecond, isBeforeRequest: isBeforeRequest)
      afterSettling(pending, isBeforeRequest: isBeforeRequest, until: end, work)
    }
  }

  /// - Parameter batchCount: the node's count of definition batches before the statement first ran.
  private func run(_ pending: PendingStatement, _ run: QueueRun, since batchCount: Int?) {
    guard !pending.isFinished, let host = model.nodes[node], host.broker === broker else { return }
    let (broker, batchCount) = (broker, batchCount ?? host.definitionBatchCount)
    let changeCount = broker.engine.changeCount
    pending.onCancel = nil
    var result: Result<Outcome, EngineError>?
    broker.begin(run)
    cluster.execute(pending, in: session, of: broker.engine) { result = $0 }
    broker.end()
    if run.hasChanged || broker.engine.changeCount != changeCount { cluster.changes += 1 }
    host.flush()
    guard let result, !pending.isFinished else { return }
    if case .failure(let error) = result, QueueRun.isPending(error) {
      return awaitResults(of: run, for: pending, since: batchCount)
    }
    let respond: (QueueRun) -> Void = { [weak self, weak host] run in
      guard let self, let host else { return }
      guard host.definitionBatchCount != batchCount else { return finish(pending, result, run) }
      host.afterSharingDefinitions { [weak self] in self?.finish(pending, result, run) }
    }
    guard run.awaitsConfirms, run.openCount > 0, case .success = result else { return respond(run) }
    run.onResults = { [weak run] in if let run { respond(run) } }
  }

  private func awaitResults(of run: QueueRun, for pending: PendingStatement, since count: Int) {
    run.onResults = { [weak self, weak run] in
      if let run { self?.run(pending, run, since: count) }
    }
    // The queue may still deliver a message or add a consumer. Closing the channel undoes that.
    pending.onCancel = { [weak self] in self?.closeChannel() }
    guard run.timeoutError != nil else { return }
    cluster.network.after(Self.quorumTimeout, on: node) { [weak run] in
      guard let run, let resume = run.onResults.take() else { return }
      run.hasTimedOut = true
      resume()
    }
  }

  private func finish(
    _ pending: PendingStatement, _ result: Result<Outcome, EngineError>, _ run: QueueRun
  ) {
    let deliver: () -> Void = { [self] in
      let corrected: Result<Outcome, EngineError> = result.flatMap { run.confirmed($0) }
      if case .success = result, case .failure = corrected { closeChannel() }
      pending.finish(corrected)
    }
    if run.awaitsConfirms { deliver() } else { afterSettling(pending, deliver) }
  }

  private func closeChannel() {
    guard let host = model.nodes[node], host.broker === broker else { return }
    host.perform { (broker) throws(EngineError) in try broker.closeChannel(of: client.name) }
  }

  func close() { close(session, of: broker, on: node) }

  private func close(_ session: any Session, of broker: NodeBroker, on node: Int) {
    guard let host = model.nodes[node], host.broker === broker else { return }
    let work: () -> Void = { [weak host] in
      guard let host, host.broker === broker else { return }
      host.perform { _ in session.close() }
    }
    if cluster.isRunning(node) { work() } else { cluster.network.after(0, on: node, work) }
  }
}
