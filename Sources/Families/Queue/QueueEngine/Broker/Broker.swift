import EngineAPI
import Storage

/// All that a running broker holds: virtual hosts with exchanges and queues, users, connections.
///
///     command ─► Broker ─► Exchange ─► Queue ─► Consumer ─► events, taken by the host
///                   │                    │
///                   └─── BrokerWAL ◄─────┘  what is durable, in the order in which it happened
///
/// What follows from a change but belongs elsewhere (a dead letter to be published) becomes an
/// errand, done when the change is complete: so no chain of queues goes deeper into the stack.
///
/// **Source:** RabbitMQ 3.10: rabbit_channel, rabbit_amqqueue_process, rabbit_queue_consumers.
/// **Differs:** a step is written to the journal as a whole, so a dead letter is never in both
/// queues, nor in none.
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
  /// By direct reply-to address.
  var replyChannels: [String: Channel] = [:]
  var queuesByNumber: [UInt64: Queue] = [:]
  var lastQueueNumber: UInt64 = 0
  /// The queue that views show when they are given no argument.
  var lastUsedQueueNumber: UInt64 = 0
  /// Messages that wait in exchanges, by number.
  var delayed: [UInt64: DelayedMessage] = [:]
  var lastDelayNumber: UInt64 = 0
  /// The time at which things happen: that of a timer while it goes off.
  var now: Int64
  var timers = TimerQueue()
  var events = EventQueue()
  /// Draws names.
  var random: SeededRandom
  var errands = Deque<DeadLetter>()
  /// A dead letter is being published, so any further one is ``DeadLetter/isChained``.
  var isRunningErrands = false
  var routingMark = 0
  var lastBlockNumber: UInt64 = 0
  /// Changes of anything that a later command may notice.
  var changeCount = 0
  /// What the running statement did, for `\why`.
  var trace = Trace()
  /// The running statement has changed a quorum queue, which a majority of nodes keeps.
  var needsMajority = false
  /// Transient messages in queues, in bytes: what an image of the disk does not hold.
  var transientSizeBytes = 0
  /// The unacknowledged messages of all queues, other than streams.
  var unackedCount = 0
  /// The queue whose pages last prevented a ``TransientState``.
  var pagedQueueNumber: UInt64 = 0

  /// Nil unless the broker is a node of a cluster.
  var cluster: ClusterContext?
  /// Events of this broker's queues for channels on other nodes.
  var outgoing: [(node: Int, queue: Queue, event: QueueEvent)] = []
  /// Set in a ``QuorumReplica``, whose dead letters are published by its leader's node.
  var deadLetters: [(message: Message, reason: DeadLetter.Reason)]?
  /// The version of the Raft log entry that a ``QuorumReplica`` is applying.
  var machineVersion = MachineVersion.current

  init(_ environment: Environment, wal: BrokerWAL) {
    self.environment = environment
    self.wal = wal
    now = environment.time.nowMilliseconds
    random = environment.random(for: "queue.names")
  }

  /// Where queues belong that are gone, in a copy.
  let nowhere = VirtualHost(name: "")

  deinit {
    // Bindings and what they join hold each other.
    for queue in queuesByNumber.values { queue.sources.removeAll() }
    for host in hosts.values {
      for exchange in host.exchanges.values { exchange.sources.removeAll() }
    }
  }

  /// What a broker that was never used holds.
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

  /// - Throws: 530, as for a connection to a host that is not there.
  func host(_ name: String) throws(EngineError) -> VirtualHost {
    if let host = hosts[name] { return host }
    throw .amqp(
      .notAllowed, "vhost \(name) not found",
      hint: NearestName.hint(name, among: hosts.sortedNames))
  }

  var sortedHosts: [VirtualHost] { hosts.sortedValues }

  var sortedUsers: [User] { users.sortedValues }

  var sortedConnections: [Connection] { connections.values.sorted { $0.name < $1.name } }

  /// Without the proxies of channels on other nodes.
  var clientConnections: [Connection] { sortedConnections.filter { $0.origin == nil } }

  func push(_ fields: [Value.Field], to session: String) {
    events.append(.record(Record(fields)), to: session)
  }

  /// A name as servers make them.
  func makeName(_ prefix: String) -> String {
    let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)
    let drawn = (0..<22).map { _ in letters[random.below(letters.count)] }
    return prefix + "-" + String(decoding: drawn, as: UTF8.self)
  }

  /// Runs something that reads or writes pages.
  func onDisk<Result>(_ work: () throws(StorageError) -> Result) throws(EngineError) -> Result {
    do throws(StorageError) { return try work() } catch { throw error.engineError }
  }

  /// Call this only where no message is in transit, other than in ``errands``.
  /// - Throws: `interrupted` or `memory` if the statement may not go on.
  func pollBudget() throws(EngineError) {
    switch environment.budget.poll(taking: 4096) {
    case nil: return
    case .interrupted: throw .interrupted()
    case .memory: throw EngineError("memory", .limit, "there is no memory left for this statement")
    }
  }
}
