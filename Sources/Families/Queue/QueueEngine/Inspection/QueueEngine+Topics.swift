import EngineAPI

/// What `\view` can show.
extension QueueEngine {
  private static let argumentCountMax = 200

  var topics: [Topic] {
    [
      Topic("queue.broker", "exchanges, bindings and queues as a routing graph", syntax: "[VHOST]"),
      Topic(
        "queue.queue", "one queue: ready, unacked by consumer, dead letters", syntax: "NAME [VHOST]"
      ),
      Topic("queue.journal", "what is on the disk, and what a power cut would lose"),
      Topic("queue.rates", "what came and went in the last minute"),
    ]
  }

  func snapshot(of topic: String, arguments: [String]) throws(EngineError) -> any Snapshot {
    do throws(EngineError) { return try state(of: topic, arguments) } catch {
      // Who only looks closes nothing.
      var error = error
      error.scope = nil
      throw error
    }
  }

  private func state(of topic: String, _ arguments: [String]) throws(EngineError) -> any Snapshot {
    broker.now = max(broker.now, environment.time.nowMilliseconds)
    switch topic {
    case "queue.broker": return BrokerSnapshot(try host(arguments.first))
    case "queue.queue":
      let host = try host(arguments.count > 1 ? arguments[1] : nil)
      if let name = arguments.first { return try QueueSnapshot(try host.queue(name), broker) }
      guard let only = host.sortedQueues.first else {
        throw EngineError(
          "reference", .reference, "there is no queue yet", hint: "queue.declare tasks")
      }
      guard host.queues.count == 1 else {
        throw EngineError(
          "usage", .usage, "which queue?",
          hint: "\\view queue.queue \(QuotedWord.text(of: only.name))")
      }
      return try QueueSnapshot(only, broker)
    case "queue.journal":
      if let snapshot = JournalSnapshot(self) { return snapshot }
      throw EngineError("reference", .reference, "the journal is not open")
    case "queue.rates": return RatesSnapshot(broker)
    default:
      throw EngineError(
        "reference", .reference, "there is no view '\(topic)'",
        hint: NearestName.hint(topic, among: topics.map(\.name)))
    }
  }

  private func host(_ name: String?) throws(EngineError) -> VirtualHost {
    try broker.host(name ?? VirtualHost.defaultName)
  }

  func arguments(of topic: String, after words: [String]) -> [String] {
    let hosts = broker.sortedHosts.map(\.name)
    switch topic {
    case "queue.broker" where words.isEmpty: return hosts
    case "queue.queue" where words.isEmpty:
      let queues = broker.hosts[VirtualHost.defaultName]?.queues ?? [:]
      return Array(queues.keys.sorted().prefix(Self.argumentCountMax))
    default: return []
    }
  }
}
