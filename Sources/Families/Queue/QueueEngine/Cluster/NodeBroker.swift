import EngineAPI
import Storage

/// The broker of one node in a cluster. It has all definitions, the node's own connections, and the
/// classic queues that were declared through the node.
///
///     channel ─► exchange ─► local classic queue
///                        └─► RemoteQueue ── QueueCommand ─► home node, or a quorum queue's leader
///                                        ◄─ QueueEvent ────
///
/// It sends nothing itself. After each call, its owner takes the ``Output`` and delivers it.
package final class NodeBroker {
  /// The side effects that the broker's owner must carry out.
  package struct Output {
    /// Definition changes to broadcast to all other nodes.
    package internal(set) var definitions: [CatalogEntry] = []
    /// A catalog record that must be persisted before any message is sent.
    package internal(set) var catalogRecord: [UInt8]?
    package internal(set) var quorumQueues: [(placement: QueuePlacement, isDeleted: Bool)] = []
    package internal(set) var commands: [(queue: QueuePlacement, command: QueueCommand)] = []
    package internal(set) var events: [(node: Int, queue: String, event: QueueEvent)] = []
    package internal(set) var replies: [DirectReply] = []
    package internal(set) var readyRuns: [QueueRun] = []
    /// The disk has failed, and the node must stop.
    package internal(set) var hasFailed = false
  }

  /// A message for a direct reply-to consumer on another node.
  package struct DirectReply {
    package let node: Int
    let address: String
    let message: Message
  }

  let queueEngine: QueueEngine
  let context: ClusterContext
  var broker: Broker { queueEngine.broker }
  package var engine: any Engine { queueEngine }

  /// Opens a node's broker, and brings its definitions in line with its catalog.
  package init(
    _ environment: Environment, node: Int, boot: Int, catalog records: [[UInt8]],
    directory: (any ClusterDirectory)?
  ) throws(EngineError) {
    queueEngine = try QueueEngine(environment)
    context = ClusterContext(
      node: node, boot: boot, catalog: try Catalog(records: records), directory: directory)
    broker.cluster = context
    broker.wal.observer = {
      [unowned broker = queueEngine.broker, context = context] definition, isDeleted in
      guard ![.exchange, .queue, .binding].contains(definition.kind) else { return }
      guard !isDeleted else { return context.noteDeleted(definition) }
      context.noteAdded(definition, isDurable: true, at: broker.clock.now)
    }
    if !records.isEmpty { try step { () throws(EngineError) in try adoptCatalog() } }
  }

  /// Runs background work as one journal record.
  func step(_ work: () throws(EngineError) -> Void) throws(EngineError) {
    broker.clock.advance(to: queueEngine.environment.time.nowMilliseconds)
    broker.trace = Trace()
    try work()
    try broker.publishDeadLetters()
    try queueEngine.commit()
  }

  package func takeOutput() -> Output {
    var output = context.output
    context.output = Output()
    output.catalogRecord = context.catalog.takeRecord()
    output.events = broker.outbox.takeRemoteEvents().compactMap { node, queue, event in
      queue.placement.map { (node, $0.id, event) }
    }
    return output
  }

  /// Runs after the broker's own timers, whenever time may have passed.
  package var didAdvance: (() -> Void)? {
    get { context.didAdvance }
    set { context.didAdvance = newValue }
  }

  /// When ``didAdvance`` must run next.
  package var wakeMilliseconds: Int64? {
    get { context.wakeMilliseconds }
    set { context.wakeMilliseconds = newValue }
  }

  // MARK: - Clients

  /// Associates the next statement in any of this broker's sessions with `run`, until ``end()``.
  package func begin(_ run: QueueRun) { context.run = run }

  package func end() { context.run = nil }

  /// Whether any command waits for a result.
  package var hasPendingCommands: Bool { context.pendingCount > 0 }

  /// A session for completion and exports, which is not registered with the broker.
  package var inspectingSession: any Session { QueueSession(name: "inspect", engine: queueEngine) }

  /// The command with which the wire protocol marks a session as belonging to an AMQP client.
  package static let remoteMark = [Array(SessionDirectory.remoteCommand.utf8)]

  package func closeChannel(of session: String) throws(EngineError) {
    guard let channel = broker.connections.channel(of: session) else { return }
    try step { () throws(EngineError) in try broker.close(channel) }
  }

  /// Reconnects a session of the prompt as a driver's automatic recovery does: with the same user,
  /// virtual host, prefetch limit and confirm mode.
  /// - Returns: whether the old channel had consumers, messages or a transaction, which are lost.
  package func recover(_ session: String, from old: NodeBroker) throws(EngineError) -> Bool {
    guard let previous = old.broker.connections.channel(of: session) else { return false }
    let connection = previous.connection
    if broker.connections[connection.name] == nil {
      try broker.connect(connection.name, user: connection.user.name, host: connection.host.name)
    }
    let channel = try broker.channel(of: session)
    channel.isConfirming = previous.isConfirming
    channel.prefetchCount = previous.prefetchCount
    channel.sharedPrefetchCount = previous.sharedPrefetchCount
    if previous.transaction != nil { channel.transaction = Transaction() }
    let work = previous.transaction.map { $0.publications.count + $0.dispositions.count } ?? 0
    return work + previous.consumers.count + previous.unacked.count > 0
      || !connection.exclusiveQueues.isEmpty
  }

  // MARK: - Messages from other nodes

  /// Runs a command for a classic queue of this node.
  package func serve(_ command: QueueCommand, at id: String) throws(EngineError) {
    // Ignore commands for a deleted queue. The sender sees the deletion in the definitions.
    guard let queue = context.queues[id], queue.remote == nil else { return }
    try step { () throws(EngineError) in try ProxyServer(broker).serve(command, at: queue) }
    if case .enqueue(_, true) = command.operation { try queueEngine.flushBuffers() }
  }

  /// Handles an event from a classic queue.
  package func receive(_ event: QueueEvent, from id: String) {
    guard let queue = context.queues[id] else { return }
    broker.clock.advance(to: queueEngine.environment.time.nowMilliseconds)
    RemoteQueueClient(broker)?.receive(event, from: queue)
  }

  /// Handles one event of a batch from a quorum queue, unless it is a duplicate.
  package func receive(event index: Int, of batch: QuorumReplica.Batch, from id: String) {
    guard batch.boot == context.boot, let remote = context.queues[id]?.remote,
      remote.receivedCount == batch.start + index
    else { return }
    remote.receivedCount += 1
    receive(batch.events[index], from: id)
  }

  package func receive(_ reply: DirectReply) throws(EngineError) {
    DirectReplies(broker).send(reply.message, to: reply.address)
  }

  package func handleLoss(of node: Int) throws(EngineError) {
    try step { () throws(EngineError) in try RemoteQueueClient(broker)?.handleLoss(of: node) }
  }

  // MARK: - Quorum queues

  /// The commands to send again when a quorum queue has a new leader.
  package func pendingCommands(for id: String) -> [QueueCommand] {
    context.queues[id]?.remote?.pending.elements.map(\.command) ?? []
  }

  package func placement(of id: String) -> QueuePlacement? { context.queues[id]?.placement }

  package func name(of id: String) -> String? { context.queues[id]?.name }

  package func makeReplica(of id: String, messages: [UInt8]) throws(EngineError) -> QuorumReplica? {
    guard let queue = context.queues[id] else { return nil }
    // Every member must apply each entry completely, so a replica's budget is unlimited.
    return try QuorumReplica(
      .queue(queue), messages: messages, budget: StatementBudget(interrupt: InterruptFlag()))
  }

  /// At the leader: the next entry to append for a policy, a lost node or a timer.
  package func dueEntry(for replica: QuorumReplica, of id: String, isConnected: (Int) -> Bool)
    -> [UInt8]?
  {
    guard let queue = context.queues[id], !replica.queue.isDeleted else { return nil }
    let values = PolicyValues(
      queue.host.policies.first { $0.isNamed(queue.policy) },
      queue.host.operatorPolicies.first { $0.isNamed(queue.operatorPolicy) })
    return replica.dueEntry(
      policy: values.fields, at: queueEngine.environment.time.nowMilliseconds,
      isConnected: isConnected)
  }

  /// At the leader: publishes a quorum queue's dead letters, and deletes the queue if it expired.
  package func perform(_ effects: QuorumReplica.Effects?, of replica: QuorumReplica, id: String)
    throws(EngineError)
  {
    let letters = effects?.deadLetters ?? []
    guard let queue = context.queues[id], !letters.isEmpty || replica.queue.isDeleted else {
      return
    }
    try step {
      for (message, reason) in letters { broker.deadLetter(message, reason, from: queue) }
      if replica.queue.isDeleted { broker.delete(queue) }
    }
  }
}
