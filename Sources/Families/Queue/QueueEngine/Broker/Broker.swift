import EngineAPI
import Storage

/// The state of a running broker: virtual hosts with their exchanges and queues, users, and
/// connections.
///
///     command ─► Broker ─► Exchange ─► Queue ─► Consumer ─► events, collected by the host
///                   │                    │
///                   └─── BrokerWAL ◄─────┘  durable changes, in order
///
/// Dead letters are queued and published after the change that caused them is complete, so a chain
/// of dead-letter queues does not recurse.
///
/// **Source:** RabbitMQ 3.10: rabbit_channel, rabbit_amqqueue_process, rabbit_queue_consumers.
/// **Differs:** each step is journaled atomically, so a dead letter is never in both queues or in
/// neither.
final class Broker {
  let environment: Environment
  let wal: BrokerWAL
  var hosts: NameTable<VirtualHost> = [:]
  var users: NameTable<User> = [:]
  var connections: [String: Connection] = [:] {
    didSet { lastChannel = nil }
  }
  /// The channel that ran the last command, which is likely to run the next one too.
  var lastChannel: Channel?
  var sessions = SessionDirectory()
  /// The channel of each direct reply-to address.
  var replyChannels: [String: Channel] = [:]
  var queuesByNumber: [UInt64: Queue] = [:]
  var lastQueueNumber: UInt64 = 0
  /// The queue that views show when they are given no argument.
  var lastUsedQueueNumber: UInt64 = 0
  /// Messages held by delayed exchanges, keyed by number.
  var delayed: [UInt64: DelayedMessage] = [:]
  var lastDelayNumber: UInt64 = 0
  /// The broker's current time. While a timer fires, it is the timer's due time.
  var now: Int64
  var timers = TimerQueue()
  var events = EventQueue()
  /// The random source for generated names.
  var random: SeededRandom
  var pendingDeadLetters = Deque<DeadLetter>()
  /// Whether a dead letter is being published, in which case any further one is
  /// ``DeadLetter/isChained``.
  var isPublishingDeadLetters = false
  var lastBlockNumber: UInt64 = 0
  /// Counts every change that a later command could observe.
  var changeCount = 0
  /// The trace of the running statement, for `\why`.
  var trace = Trace()
  /// Whether the running statement has changed a quorum queue, which is replicated to a majority of
  /// nodes.
  var needsMajority = false
  /// The total size of queued transient messages, which a disk image does not include.
  var transientSizeBytes = 0
  /// The number of unacknowledged messages in all queues except streams.
  var unackedCount = 0
  /// The queue whose paged-out messages last prevented capturing a ``TransientState``.
  var pagedQueueNumber: UInt64 = 0

  /// Nil unless the broker is a node of a cluster.
  var cluster: ClusterContext?
  /// Events of this broker's queues for channels on other nodes.
  var outgoing: [(node: Int, queue: Queue, event: QueueEvent)] = []
  /// Set in a ``QuorumReplica``, whose dead letters are published by its leader's node.
  var deadLetters: [(message: Message, reason: DeadLetter.Reason)]?

  init(_ environment: Environment, wal: BrokerWAL) {
    self.environment = environment
    self.wal = wal
    now = environment.time.nowMilliseconds
    random = environment.random(for: "queue.names")
  }

  /// A placeholder virtual host for deleted queues in a copied broker.
  let detachedHost = VirtualHost(name: "")

  deinit {
    // Break the reference cycles between bindings and their endpoints.
    for queue in queuesByNumber.values { queue.sources.removeAll() }
    for host in hosts.values {
      for exchange in host.exchanges.values { exchange.sources.removeAll() }
    }
  }

  /// Creates the default virtual host and the `guest` user of a new broker.
  func addDefaults() throws(EngineError) {
    hosts[VirtualHost.defaultName] = VirtualHost(
      name: VirtualHost.defaultName, description: "Default virtual host")
    let salt: [UInt8] = [1, 2, 3, 4]
    let guest = User(
      name: User.guestName, passwordHash: Password.hash("guest", salt: salt),
      tags: ["administrator"])
    guest.permissions[VirtualHost.defaultName] = try .all()
    users[guest.name] = guest
  }

  /// - Throws: 530 (NOT_ALLOWED) if the virtual host does not exist.
  func host(_ name: String) throws(EngineError) -> VirtualHost {
    if let host = hosts[name] { return host }
    throw .amqp(
      .notAllowed, "vhost \(name) not found",
      hint: NearestName.hint(name, among: hosts.sortedNames))
  }

  var sortedHosts: [VirtualHost] { hosts.sortedValues }

  var sortedUsers: [User] { users.sortedValues }

  var sortedConnections: [Connection] { connections.values.sorted { $0.name < $1.name } }

  /// The client connections, excluding proxies for channels on other nodes.
  var clientConnections: [Connection] { sortedConnections.filter { $0.origin == nil } }

  func push(_ fields: [Value.Field], to session: String) {
    events.append(.record(Record(fields)), to: session)
  }

  /// Generates a random name in RabbitMQ's format: the prefix, a hyphen and 22 characters.
  func makeName(_ prefix: String) -> String {
    let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
    let drawn = (0..<22).map { _ in letters[random.below(letters.count)] }
    return prefix + "-" + String(decoding: drawn, as: UTF8.self)
  }

  /// Checks the statement budget. Call it only when no message is in transit, except in
  /// ``pendingDeadLetters``.
  /// - Throws: `interrupted` or `memory` if the statement must stop.
  func pollBudget() throws(EngineError) {
    switch environment.budget.poll(taking: 4096) {
    case nil: return
    case .interrupted: throw .interrupted()
    case .memory: throw EngineError("memory", .limit, "there is no memory left for this statement")
    }
  }
}
