import EngineAPI
import Storage

/// The result of recovery, shown by `\crash`.
struct RecoveryViewModel: ViewModel {
  /// A recovered queue.
  struct QueueState: Equatable, Sendable {
    var name: String
    var messageCount: Int
    var redeliveredCount: Int
  }

  private static let queuesShownMax = 8

  var checkpointFile: String?
  var log = LogRecovery()
  var queues: [QueueState] = []
  var queueCount = 0
  var messageCount = 0

  mutating func note(_ broker: Broker) {
    for host in broker.metadata.sortedHosts {
      for queue in host.sortedQueues {
        queueCount += 1
        messageCount += queue.readyCount
        guard queues.count < Self.queuesShownMax else { continue }
        let inMemory = queue.levels.flatMap { $0.inMemory.front + $0.inMemory.back }
        queues.append(
          QueueState(
            name: queue.name, messageCount: queue.readyCount,
            redeliveredCount: inMemory.count(where: \.isRedelivered)))
      }
    }
  }

  func figure() -> Figure {
    let rows = queues.map { queue in
      FigureTable.Row([queue.name, "\(queue.messageCount)", "\(queue.redeliveredCount)"])
    }
    return .panel(
      Figure.Panel(
        title: "recovery", subject: "queue",
        facts: [
          checkpointFile ?? "no checkpoint", counted(log.recordCount, "record"),
          "\(log.sizeBytes) B",
        ],
        body: .table(
          FigureTable(
            [
              .init("durable queue"), .init("messages", alignsRight: true),
              .init("redelivered", alignsRight: true),
            ], rows: rows, omittedCount: queueCount - rows.count, omittedWhat: "queues")),
        claim: claim))
  }

  /// An observation only: it cannot be repeated, because the transient state is already lost.
  var claim: Claim? {
    let queues =
      counted(queueCount, "durable queue was recovered", "durable queues were recovered")
    let messages =
      counted(messageCount, "persistent message")
    return Claim(
      "\(queues) with \(messages); \(log.tailSummary)", .observation)
  }
}
