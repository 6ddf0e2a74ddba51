import EngineAPI
import Storage

/// The state machine of a quorum queue or stream on one member: a broker in memory with that one
/// queue.
///
/// Publishes, subscriptions, fetches and acknowledgments are all Raft log entries, so every member
/// tracks which consumer holds which message, and a new leader resumes where the old one stopped.
///
/// A log entry is the leader's time and a byte for its kind: 0 and a ``QueueCommand``, 1 for timers
/// only, 2 and a policy's values, or 3 and a node that the leader cannot reach. The upper four bits
/// of that byte are the ``MachineVersion``.
///
/// Invariants:
/// 1. The state depends only on the initial messages and the log.
/// 2. Each node's commands are applied once and in order.
/// 3. An event is kept until its node reports that it has received it.
///
/// **Source:** RabbitMQ 3.10, rabbit_fifo.
package final class QuorumReplica {
  /// The queue's session state for a node that has sent commands.
  struct Client {
    var boot: Int
    var commandCount = 0
    var receivedCount = 0
    /// The events after the first ``receivedCount``.
    var events = Deque<QueueEvent>()
    var isSuspended = false
  }

  /// Consecutive events for one node.
  package struct Batch {
    package let node: Int
    let boot: Int
    /// The number of events that precede this batch.
    let start: Int
    package fileprivate(set) var events: [QueueEvent]
  }

  /// Side effects that the leader performs after applying an entry. Followers discard them.
  package struct Effects {
    package fileprivate(set) var batches: [Batch] = []
    fileprivate(set) var deadLetters: [(message: Message, reason: DeadLetter.Reason)] = []
  }

  private let definition: Definition
  private let environment: Environment
  private(set) var broker: Broker
  private(set) var queue: Queue
  var clients: [Int: Client] = [:]
  private(set) var policy: FieldTable = []

  /// - Parameter messages: from ``NodeBroker/convert(_:nodes:)``; empty for a new queue.
  init(_ definition: Definition, messages: [UInt8], budget: StatementBudget) throws(EngineError) {
    self.definition = definition
    environment = Environment(time: StatementClock(), disk: MemoryDisk(), budget: budget, seed: 0)
    (broker, queue) = try Self.makeQueue(definition, environment)
    guard !messages.isEmpty else { return }
    try read(messages) { (reader) throws(RecordError) in try readMessages(&reader) }
    try broker.dropExpired(in: queue)
  }

  private static func makeQueue(_ definition: Definition, _ environment: Environment)
    throws(EngineError) -> (Broker, Queue)
  {
    let broker = Broker(environment, wal: BrokerWAL(MemoryDisk(), allowsPaging: false))
    let host = VirtualHost(name: try definition.text("vhost"))
    broker.metadata.add(host)
    broker.metadata.add(User(name: User.guestName, passwordHash: []))
    broker.deadLetters = DeadLetterBacklog(isForReplica: true)
    let arguments = try definition.table("arguments")
    let plan = QueueSpec(
      name: try definition.text("name"),
      kind: arguments[field: "x-queue-type"] == .text("stream") ? .stream : .quorum,
      isDurable: true, arguments: arguments)
    let queue = broker.makeQueue(plan, in: host)
    // The `x-expires` timer starts with the first entry.
    broker.clock.removeAllTimers()
    queue.hasIdleTimer = false
    return (broker, queue)
  }

  /// Discards all state, before a snapshot is read.
  func reset() throws(EngineError) {
    (broker, queue) = try Self.makeQueue(definition, environment)
    clients = [:]
  }

  func readMessages(_ reader: inout RecordReader) throws(RecordError) {
    if let log = queue.stream { return try log.decode(&reader, broker.wal.pages) }
    for entry in try reader.list(TransientStateReader.entry) {
      queue.levels[0].append(entry)
      queue.skipSequences(to: entry.sequence)
    }
  }

  func read<Item>(_ bytes: [UInt8], _ item: (inout RecordReader) throws(RecordError) -> Item)
    throws(EngineError) -> Item
  {
    do throws(RecordError) { return try RecordReader.read(bytes, item) } catch {
      throw EngineError(
        "corruption", .corruption, "the log of \(queue.description) is damaged: \(error.reason)")
    }
  }

  // MARK: - Entries

  private enum Entry {
    case command(QueueCommand)
    case timers
    case policy(FieldTable)
    case suspension(node: Int)
  }

  private static func start(kind: UInt8, at now: Int64) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: now)
    bytes.append(MachineVersion.current.rawValue << 4 | kind)
    return bytes
  }

  package static func entry(for command: QueueCommand, at now: Int64) -> [UInt8] {
    var bytes = start(kind: 0, at: now)
    command.write(to: &bytes)
    return bytes
  }

  /// The next entry that the leader must append by itself; nil if there is none.
  func dueEntry(policy wanted: FieldTable, at now: Int64, isConnected: (Int) -> Bool) -> [UInt8]? {
    if wanted != policy {
      var bytes = Self.start(kind: 2, at: now)
      bytes.append(table: wanted)
      return bytes
    }
    let lost = clients.filter { !$0.value.isSuspended && !isConnected($0.key) }.keys.min()
    if let lost {
      var bytes = Self.start(kind: 3, at: now)
      bytes.append(number: lost)
      return bytes
    }
    return nextDeadlineMilliseconds ?? .max <= now ? Self.start(kind: 1, at: now) : nil
  }

  package var nextDeadlineMilliseconds: Int64? { broker.clock.timers.nextDue }

  package func apply(_ bytes: [UInt8]) throws(EngineError) -> Effects {
    let (time, entry) = try read(bytes) { (reader) throws(RecordError) -> (Int64, Entry) in
      let time: Int64 = try reader.number()
      let header = try reader.byte()
      guard let version = MachineVersion(rawValue: header >> 4) else {
        throw reader.makeError("an entry was written by a newer version of Loupe")
      }
      queue.machineVersion = version
      switch header & 0xF {
      case 0: return (time, .command(try QueueCommand.read(&reader)))
      case 1: return (time, .timers)
      case 2: return (time, .policy(try reader.table()))
      case 3: return (time, .suspension(node: try reader.number()))
      default: throw reader.makeError("an entry has an unknown kind")
      }
    }
    let isFirst = broker.clock.now == 0
    broker.trace = Trace()
    try broker.advance(to: time)
    if isFirst { broker.clock.touch(queue) }
    if !queue.isDeleted { try apply(entry) }
    // Snapshots of that version do not store it, and all members must agree.
    if queue.machineVersion == .classicRules { queue.overflow = OverflowState() }
    return takeEffects()
  }

  private func apply(_ entry: Entry) throws(EngineError) {
    switch entry {
    case .command(let command): try apply(command)
    case .timers: break
    case .policy(let values):
      configure(values)
      broker.clock.touch(queue)
      try broker.enforceSettings(of: queue, isInterruptible: false)
    case .suspension(let node):
      guard clients[node]?.isSuspended == false else { return }
      clients[node]?.isSuspended = true
      try ProxyServer(broker).suspendProxies(of: node, at: queue)
    }
  }

  func configure(_ values: FieldTable) {
    policy = values
    queue.settings = QueueSettings(
      arguments: queue.arguments, policy: PolicyValues(values), kind: queue.kind)
  }

  private func apply(_ command: QueueCommand) throws(EngineError) {
    let node = command.origin
    if command.boot > clients[node]?.boot ?? 0 {
      try ProxyServer(broker).closeProxies(of: node)
      broker.outbox.discardRemoteEvents(for: node)
      clients[node] = Client(boot: command.boot)
    }
    guard clients[node]?.boot == command.boot, clients[node]?.commandCount == command.number - 1
    else { return }
    clients[node]?.commandCount += 1
    while clients[node]?.receivedCount ?? .max < command.receivedCount {
      _ = clients[node]?.events.popFirst()
      clients[node]?.receivedCount += 1
    }
    if case .resume = command.operation { clients[node]?.isSuspended = false }
    try ProxyServer(broker).serve(command, at: queue)
  }

  private func takeEffects() -> Effects {
    var effects = Effects(deadLetters: broker.deadLetters.takeForLeader())
    for (node, _, event) in broker.outbox.takeRemoteEvents() {
      guard let (boot, count) = clients[node].map({ ($0.boot, $0.receivedCount + $0.events.count) })
      else { continue }
      clients[node]?.events.append(event)
      if let index = effects.batches.firstIndex(where: { $0.node == node }) {
        effects.batches[index].events.append(event)
      } else {
        effects.batches.append(Batch(node: node, boot: boot, start: count, events: [event]))
      }
    }
    return effects
  }

  /// The events that a node may not have received, for a new leader or a new connection.
  package func unconfirmedEvents(for node: Int) -> Batch? {
    guard let client = clients[node], !client.events.isEmpty else { return nil }
    return Batch(
      node: node, boot: client.boot, start: client.receivedCount, events: client.events.elements)
  }
}
