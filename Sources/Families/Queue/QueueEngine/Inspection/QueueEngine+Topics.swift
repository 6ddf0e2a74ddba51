import EngineAPI

/// The topics of `\view`.
extension QueueEngine {
  private static let argumentCountMax = 200

  var topics: [Topic] {
    [
      Topic(
        "queue.broker", "the routes from exchanges to queues", syntax: "[VHOST]", pane: 1),
      Topic(
        "queue.queue", "a queue's ready messages, and each consumer's prefetch slots",
        syntax: "[NAME [VHOST]]", pane: 2),
      Topic("queue.route", "the route of the last published message"),
      Topic("queue.journal", "the journal, and which records a crash would lose"),
      Topic("queue.rates", "the message rates of the last minute"),
    ]
  }

  func viewModel(of topic: String, arguments: [String]) throws(EngineError) -> any ViewModel {
    do throws(EngineError) { return try state(of: topic, arguments) } catch {
      // A failed view does not close the channel.
      var error = error
      error.scope = nil
      throw error
    }
  }

  private func state(of topic: String, _ arguments: [String]) throws(EngineError) -> any ViewModel {
    let now = max(broker.clock.now, environment.time.nowMilliseconds)
    switch topic {
    case "queue.broker":
      let queue = followedQueue
      let host = try host(arguments.first ?? queue?.host.name)
      return BrokerViewModel(host, of: broker, following: queue)
    case "queue.queue":
      guard let queue = try viewedQueue(arguments) else { return EmptyViewModel() }
      return try contents(of: queue, now: now)
    case "queue.route": return try RouteViewModel(broker)
    case "queue.journal":
      if let viewModel = JournalViewModel(self) { return viewModel }
      throw EngineError("reference", .reference, "the journal is not open")
    case "queue.rates": return RatesViewModel(broker, now: now)
    default:
      throw EngineError(
        "reference", .reference, "there is no view '\(topic)'",
        hint: NearestName.hint(topic, among: topics.map(\.name)))
    }
  }

  private func contents(of queue: Queue, now: Int64) throws(EngineError) -> any ViewModel {
    let holder = try ClusterLookup(broker).reachableHolder(of: queue)
    if let log = holder.queue.stream { return StreamViewModel(log, of: holder.queue) }
    return try QueueViewModel(holder.queue, holder.broker, now: now)
  }

  /// The queue that the arguments of `queue.queue` select; nil if there are no queues.
  func viewedQueue(_ arguments: [String]) throws(EngineError) -> Queue? {
    guard let name = arguments.first else { return followedQueue }
    return try host(arguments.count > 1 ? arguments[1] : nil).queue(name)
  }

  /// The queue that was used last, or else the newest.
  private var followedQueue: Queue? {
    broker.queues.defaultForViews
  }

  private func host(_ name: String?) throws(EngineError) -> VirtualHost {
    try broker.metadata.host(name ?? VirtualHost.defaultName)
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    let hosts = broker.metadata.sortedHosts.map(\.name)
    switch topic {
    case "queue.broker" where words.isEmpty: return hosts
    case "queue.queue" where words.isEmpty:
      let queues = broker.metadata.hosts[VirtualHost.defaultName]?.queues ?? [:]
      return Array(queues.sortedNames.prefix(Self.argumentCountMax))
    default: return []
    }
  }
}
