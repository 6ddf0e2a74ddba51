import EngineAPI
import Storage

/// The message flow of a running broker: it enqueues, dispatches, settles, expires and dead-letters
/// messages, and creates and deletes the queues, exchanges and connections that they pass through.
///
///     request ─► Router ─► Queue ─► ConsumerScheduler ─► Outbox ─► events, collected by the host
///                            │
///                            └─► BrokerWAL  durable changes, in order
///
/// Its state is divided among the structs in `State/`. None of them refers to the broker, so a
/// mutating call on one cannot reenter it. The jobs that only use a broker are stateless structs:
/// ``RequestHandler``, ``DefinitionEditor``, ``BrokerRecovery``, ``CheckpointWriter``,
/// ``DirectReplies``, ``ClusterLookup``, ``RemoteQueueClient`` and ``ProxyServer``.
///
/// **Source:** RabbitMQ 3.10: rabbit_amqqueue_process.
/// **Differs:** each step is journaled atomically, so a dead letter is never in both queues or in
/// neither.
final class Broker {
  let environment: Environment
  var limits = BrokerLimits()
  let wal: BrokerWAL
  var metadata = MetadataStore()
  var queues = QueueDirectory()
  var connections = ConnectionRegistry()
  var scheduler = ConsumerScheduler()
  var deadLetters = DeadLetterBacklog()
  var delayed = DelayedMessageStore()
  var memory = MemoryUsage()
  var outbox = Outbox()
  var clock: BrokerClock
  var names: NameGenerator
  /// Counts every change that a later command could observe.
  var changeCount = 0
  /// The trace of the running statement, for `\why`.
  var trace = Trace()
  /// The settings without effect in the last queues and policies defined, for the prompt's notices.
  var inertSettings: Set<String> = []
  var lastPublication = LastPublication()
  /// Set only while a view is open.
  var itemRecorder: ItemRecorder?
  /// Nil unless the broker is a node of a cluster.
  var cluster: ClusterContext?

  init(_ environment: Environment, wal: BrokerWAL) {
    self.environment = environment
    self.wal = wal
    clock = BrokerClock(now: environment.time.nowMilliseconds)
    names = NameGenerator(environment.random(for: "queue.names"))
  }

  deinit {
    // Break the reference cycles between bindings and their endpoints.
    for queue in queues.all { queue.sources.removeAll() }
    for host in metadata.hosts.values {
      for exchange in host.exchanges.values { exchange.sources.removeAll() }
    }
  }

  /// Checks the statement budget. Call it only when no message is in transit, except in
  /// ``deadLetters``.
  /// - Throws: `interrupted` or `memory` if the statement must stop.
  func pollBudget() throws(EngineError) {
    switch environment.budget.poll(taking: 4096) {
    case nil: return
    case .interrupted: throw .interrupted()
    case .memory: throw EngineError("memory", .limit, "there is no memory left for this statement")
    }
  }
}
