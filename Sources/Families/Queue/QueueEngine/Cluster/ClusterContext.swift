import EngineAPI

/// A broker's cluster state, and its outgoing messages to the other nodes.
final class ClusterContext {
  /// Which definition changes count as local and are recorded in the catalog.
  enum Recording {
    case all
    /// Another node's changes are being applied. They can delete further objects here.
    case deletions
    case nothing
  }

  let node: Int
  /// The number of times that the node has started.
  let boot: Int
  weak var directory: (any ClusterDirectory)?
  var catalog: Catalog
  var recording = Recording.all
  /// The entry of the queue that is being added from the catalog.
  var applied: CatalogEntry?
  /// The queues, keyed by ``QueuePlacement/id``.
  var queues: [String: Queue] = [:]
  /// The channels that have used queues on other nodes, by their names there.
  var channels: [String: Channel] = [:]
  var run: QueueRun?
  /// The number of commands awaiting a result, across all queues.
  var pendingCount = 0
  var output = NodeBroker.Output()
  /// Runs after the broker's timers.
  var didAdvance: (() -> Void)?
  /// When ``didAdvance`` next has work to do.
  var wakeMilliseconds: Int64?
  private var serial = 0

  init(node: Int, boot: Int, catalog: Catalog, directory: (any ClusterDirectory)?) {
    (self.node, self.boot, self.catalog) = (node, boot, catalog)
    self.directory = directory
  }

  var allNodes: [Int] { directory?.allNodes ?? [node] }
  var runningNodes: [Int] { directory?.runningNodes ?? [node] }

  func takeSerial() -> Int {
    serial += 1
    return serial
  }

  // MARK: - Definitions

  func noteAdded(_ definition: Definition, isDurable: Bool, queue: Queue? = nil, at now: Int64) {
    guard recording == .all else { return }
    let entry = CatalogEntry(
      definition: definition, version: (max(now, catalog.latestTime + 1), node),
      isDurable: isDurable, placement: queue?.placement, isExclusive: queue?.isExclusive == true)
    if catalog.add(entry) { output.definitions.append(entry) }
  }

  func noteDeleted(_ definition: Definition) {
    guard recording != .nothing else { return }
    var deleted = catalog.entries[definition.key].map { [$0] } ?? []
    if definition.kind == .host || definition.kind == .user {
      let (member, name) = (definition.kind == .host ? "vhost" : "user", definition.json["name"])
      deleted += catalog.sorted.filter { $0.definition.json[member] == name }
    }
    for entry in deleted.map(\.tombstone) where catalog.add(entry) {
      output.definitions.append(entry)
    }
  }

  // MARK: - Queue placement

  /// Registers a new queue, on the nodes that the catalog names or else on this one.
  func register(_ queue: Queue, at now: Int64) {
    let isQuorum = queue.kind != .classic
    let placement =
      applied?.placement
      ?? QueuePlacement(
        id: "\(node + 1)x\(boot)x\(takeSerial())", isQuorum: isQuorum,
        nodes: isQuorum ? members(for: queue.arguments, queue.kind) : [node])
    attach(queue, placement)
    noteAdded(.queue(queue), isDurable: queue.isDurable, queue: queue, at: now)
  }

  func attach(_ queue: Queue, _ placement: QueuePlacement) {
    queue.placement = placement
    queues[placement.id] = queue
    guard placement.isQuorum || placement.home != node else { return }
    queue.remote = RemoteQueue(placement)
    guard placement.isQuorum else { return }
    output.quorumQueues.append((placement, false))
    send(.resume, to: queue, isPartOfStatement: false)
  }

  func remove(_ queue: Queue) {
    noteDeleted(.queue(queue))
    guard let placement = queue.placement else { return }
    queues[placement.id] = nil
    abandonCommands(of: queue, isRejecting: false)
    if placement.isQuorum { output.quorumQueues.append((placement, true)) }
  }

  /// How many nodes store a queue. The defaults are those of RabbitMQ 3.10.
  static func memberCount(for arguments: FieldTable, _ kind: Queue.Kind) -> Int {
    let size: Int64 =
      switch kind {
      case .classic: 1
      case .quorum: arguments[field: "x-quorum-initial-group-size"]?.integer ?? 3
      case .stream: arguments[field: "x-initial-cluster-size"]?.integer ?? .max
      }
    return max(1, Int(clamping: size))
  }

  /// Chooses a queue's members: this node first, then running nodes, then stopped ones.
  private func members(for arguments: FieldTable, _ kind: Queue.Kind) -> [Int] {
    let (all, running) = (allNodes, runningNodes)
    let others = all.filter { $0 > node } + all.filter { $0 < node }
    let stopped = others.filter { !running.contains($0) }
    let ordered: [Int] = [node] + others.filter { running.contains($0) } + stopped
    return Array(ordered.prefix(Self.memberCount(for: arguments, kind)))
  }

  /// Refuses a queue that this cluster cannot create.
  func check(_ plan: QueueSpec, _ resource: String) throws(EngineError) {
    guard recording == .all else { return }
    try Self.check(plan.arguments, prefix: "x-")
    guard plan.kind != .classic else { return }
    let (members, running) = (members(for: plan.arguments, plan.kind), runningNodes)
    guard members.count(where: running.contains) <= members.count / 2 else { return }
    throw .internalFailure(
      "Cannot declare a queue '\(resource)' on node '\(rabbitName(of: node))': cluster_not_formed",
      hint: "A quorum queue needs a majority of its members. See \\nodes.")
  }

  /// Refuses the cluster-only arguments and policy keys that Loupe does not support.
  static func check(_ settings: FieldTable, prefix: String = "") throws(EngineError) {
    let supported: [(name: String, value: String?, hint: String)] = [
      ("ha-mode", nil, "Classic queues cannot be mirrored. Use x-queue-type=quorum."),
      ("dead-letter-strategy", "at-most-once", "Only at-most-once is supported."),
      ("queue-master-locator", "client-local", "Declare the queue through the node that you want."),
      ("queue-leader-locator", "client-local", "Declare the queue through the node that you want."),
    ]
    for (name, value, hint) in supported {
      guard let given = settings[field: prefix + name]?.string, given != value else { continue }
      throw EngineError(
        "unsupported", .unsupported, "\(prefix)\(name)=\(given) is not supported in a cluster",
        hint: hint)
    }
  }

  // MARK: - Commands

  /// Whether a classic queue's home node is down or partitioned.
  func isDown(_ queue: Queue) -> Bool {
    guard let placement = queue.remote?.placement, !placement.isQuorum else { return false }
    return !runningNodes.contains(placement.home)
  }

  /// - Throws: 404 if the queue is down.
  func expectUp(_ queue: Queue) throws(EngineError) {
    guard isDown(queue), let home = queue.placement?.home else { return }
    throw .amqp(
      .notFound,
      "home node '\(rabbitName(of: home))' of durable \(queue.description) is down or inaccessible",
      hint: "A classic queue is stored only on its home node. See \\nodes.")
  }

  /// - Parameter key: the key under which the running statement looks up the result.
  func send(
    _ operation: QueueOperation, to queue: Queue, on channel: Channel? = nil, key: String? = nil,
    isPartOfStatement: Bool = true
  ) {
    guard let remote = queue.remote, !queue.isDeleted, !isDown(queue) else { return }
    remote.commandCount += 1
    pendingCount += 1
    let command = QueueCommand(
      origin: node, boot: boot, number: remote.commandCount, receivedCount: remote.receivedCount,
      channel: channel.map { name(of: $0, using: queue) } ?? "", operation: operation)
    let run = isPartOfStatement ? run : nil
    run?.openCount += 1
    switch operation {
    // The channel's own broker decides whether closing it is a change.
    case .count, .closeChannel: break
    default: run?.hasChanged = true
    }
    remote.pending.append(RemoteQueue.Pending(command: command, run: run, key: key))
    output.commands.append((remote.placement, command))
  }

  /// The result of an operation on a queue that is not on this node.
  /// - Parameter fallback: the result if a quorum queue does not respond in time.
  /// - Throws: ``QueueRun/pending`` if the statement must run again when the result arrives.
  func result(
    of operation: QueueOperation, at queue: Queue, on channel: Channel? = nil,
    fallback: QueueResult? = nil
  ) throws(EngineError) -> QueueResult {
    try expectUp(queue)
    guard let run, let placement = queue.placement else { throw QueueRun.pending }
    let key =
      "\(placement.id) \(operation.name) \(channel.map { name(of: $0, using: queue) } ?? "")"
    if let result = run.results[key] {
      if let error = result.error { throw error }
      return result
    }
    if run.hasTimedOut {
      guard let fallback else { throw run.timeoutError ?? QueueRun.pending }
      return fallback
    }
    if placement.isQuorum {
      let connected = runningNodes + (directory?.partitionedNodes ?? [])
      if !placement.nodes.contains(where: { connected.contains($0) }) {
        guard let fallback else { throw Self.failure(of: operation, at: queue, "nodedown") }
        // A consumer that is canceled now must not get messages when the queue returns.
        if case .cancel = operation {
          send(operation, to: queue, on: channel, isPartOfStatement: false)
        }
        return fallback
      }
      run.timeoutError = Self.failure(of: operation, at: queue, "timeout")
    }
    send(operation, to: queue, on: channel, key: key)
    throw QueueRun.pending
  }

  private static func failure(of operation: QueueOperation, at queue: Queue, _ reason: String)
    -> EngineError
  {
    let action: String =
      switch operation {
      case .get, .take: "get a message from"
      case .purge: "purge"
      default: "consume from"
      }
    return .internalFailure(
      "Cannot \(action) queue '\(queue.description)': \(reason)",
      hint: "A quorum queue needs a majority of its members. See \\view replication.")
  }

  private func name(of channel: Channel, using queue: Queue) -> String {
    if channel.remote == nil {
      let state = RemoteChannel(name: "\(channel.session)#\(node + 1)x\(takeSerial())")
      channel.remote = state
      channels[state.name] = channel
    }
    channel.remote?.queues[queue.number] = queue
    return channel.remote?.name ?? ""
  }

  /// Ends the wait for a command.
  func complete(_ pending: RemoteQueue.Pending, with result: QueueResult?) {
    pendingCount -= 1
    guard let run = pending.run else { return }
    if let key = pending.key { run.results[key] = result }
    if result?.isAccepted == false { run.isRejected = true }
    run.openCount -= 1
    if run.openCount == 0 { output.readyRuns.append(run) }
  }

  /// Abandons the pending commands of a queue that was deleted or whose node went down.
  func abandonCommands(of queue: Queue, isRejecting: Bool) {
    while let pending = queue.remote?.pending.popFirst() {
      if isRejecting, case .enqueue = pending.command.operation { pending.run?.isRejected = true }
      complete(pending, with: nil)
    }
  }
}

extension EngineError {
  /// A 541 (INTERNAL_ERROR) that is not a disk error, and so does not restart the broker.
  static func internalFailure(_ explanation: String, hint: String) -> EngineError {
    var error = EngineError.amqp(.internalError, explanation, hint: hint)
    error.category = .conflict
    return error
  }
}
