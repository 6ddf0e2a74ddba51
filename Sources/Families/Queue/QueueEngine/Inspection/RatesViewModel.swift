import EngineAPI

/// `\view queue.rates`: each queue's publish, delivery and acknowledgment counts for the last
/// minute.
struct RatesViewModel: ViewModel {
  struct QueueRates: Equatable, Sendable {
    var name: String
    /// The number of messages published in the last minute.
    var publishedCount: Int
    var deliveredCount: Int
    var acknowledgedCount: Int
    var readyCount: Int
    /// Publish counts per five-second interval, oldest first.
    var published: [Int]
  }

  private static let queuesShownMax = 12

  var queues: [QueueRates] = []
  var queueCount = 0

  init(_ broker: Broker, now: Int64) {
    var all: [QueueRates] = []
    for host in broker.metadata.sortedHosts {
      for queue in host.sortedQueues.compactMap({ ClusterLookup(broker).holder(of: $0)?.queue }) {
        let recent = { (event: Traffic.Event) in queue.traffic.recent(event, at: now) }
        all.append(
          QueueRates(
            name: queue.name, publishedCount: recent(.published).reduce(0, +),
            deliveredCount: recent(.delivered).reduce(0, +),
            acknowledgedCount: recent(.acknowledged).reduce(0, +), readyCount: queue.readyCount,
            published: recent(.published)))
      }
    }
    queueCount = all.count
    // Sort the busiest queues first, breaking ties by name.
    all.sort { ($1.publishedCount, $0.name) < ($0.publishedCount, $1.name) }
    queues = Array(all.prefix(Self.queuesShownMax))
  }

  static func sparkline(_ counts: [Int]) -> String {
    let steps = Array("▁▂▃▄▅▆▇█")
    let top = max(1, counts.max() ?? 1)
    return String(counts.map { steps[(max(0, $0) * (steps.count - 1) + top - 1) / top] })
  }

  private static func rate(_ count: Int) -> String {
    let hundredths = (count * 100 + 30) / 60
    return "\(hundredths / 100).\(hundredths / 10 % 10)\(hundredths % 10)"
  }

  func figure() -> Figure {
    let rows = queues.map { queue in
      FigureTable.Row([
        queue.name, Self.rate(queue.publishedCount), Self.rate(queue.deliveredCount),
        Self.rate(queue.acknowledgedCount), "\(queue.readyCount)", Self.sparkline(queue.published),
      ])
    }
    return .panel(
      Figure.Panel(
        title: "rates", subject: "queue", facts: ["last minute", counted(queueCount, "queue")],
        body: .table(
          FigureTable(
            [
              .init("queue"), .init("in/s", alignsRight: true), .init("out/s", alignsRight: true),
              .init("acked/s", alignsRight: true), .init("ready", alignsRight: true),
              .init("in, per 5 s", isOptional: true),
            ], rows: rows, omittedCount: queueCount - queues.count, omittedWhat: "queues")),
        claim: claim))
  }

  /// An observation only, because `\prove` cannot reproduce past rates.
  var claim: Claim? {
    guard let growing = queues.first(where: { $0.publishedCount > $0.deliveredCount }) else {
      guard queues.contains(where: { $0.publishedCount > 0 }) else { return nil }
      return Claim(
        "in the last minute, these queues delivered at least as many messages as they received",
        .observation)
    }
    let count = growing.publishedCount - growing.deliveredCount
    return Claim(
      "'\(growing.name)' received \(counted(count, "more message")) than it delivered in the "
        + "last minute",
      .observation)
  }
}
