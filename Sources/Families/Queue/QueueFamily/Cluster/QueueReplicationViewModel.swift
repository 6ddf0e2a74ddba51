import EngineAPI
import QueueEngine
import Topologies

/// `\view queue.replication`: the replicas of each queue.
struct QueueReplicationViewModel: ViewModel {
  /// A classic queue on its home node, or one member of a quorum queue.
  struct Copy: Equatable, Sendable {
    var node: String
    /// `home`, a Raft role, or `down`.
    var role: String
    var readyCount: Int?
    var unackedCount: Int?
    var term: Int?
    var lastIndex: Int?
    var commitIndex: Int?
  }

  struct QueueCopies: Equatable, Sendable {
    var name: String
    var type: String
    var isAvailable: Bool
    var copies: [Copy]
  }

  private static let queuesShownMax = 12

  var queues: [QueueCopies]
  var queueCount: Int

  init(_ model: RabbitCluster) {
    let all = model.queues
    queueCount = all.count
    queues = all.prefix(Self.queuesShownMax).map { queue in
      QueueCopies(
        name: queue.name, type: queue.type,
        isAvailable: model.isAvailable(queue), copies: Self.copies(of: queue, in: model))
    }
  }

  private static func copies(of queue: QueueOverview, in model: RabbitCluster) -> [Copy] {
    let members = model.members(of: queue.placement)
    return queue.placement.nodes.sorted().map { node in
      let member = members.first { $0.node == node }
      let counts = member?.replica.counts ?? queue.counts
      return Copy(
        node: "n\(node + 1)", role: member?.role ?? (counts == nil ? "down" : "home"),
        readyCount: counts?.readyCount, unackedCount: counts?.unackedCount, term: member?.term,
        lastIndex: member?.index.last, commitIndex: member?.index.committed)
    }
  }

  var claim: Claim? {
    if let queue = queues.first(where: { !$0.isAvailable }), let copy = queue.copies.first {
      return Claim(
        queue.type == "classic"
          ? "'\(queue.name)' is stored only on \(copy.node); a node that considers \(copy.node) "
            + "down confirms and drops the queue's messages"
          : "'\(queue.name)' has no majority, so it confirms and delivers nothing", .observation)
    }
    guard !queues.isEmpty else { return nil }
    return Claim(
      "a classic queue needs its home node, and a quorum queue needs a majority of its members",
      .rule(source: "RabbitMQ, Clustering Guide; Quorum Queues"))
  }

  func figure() -> Figure {
    let rows = queues.flatMap { queue in
      queue.copies.map { copy -> FigureTable.Row in
        let role: Figure.Role =
          copy.role == "down" ? .bad : ["leader", "home"].contains(copy.role) ? .accent : .plain
        let numbers = [
          copy.readyCount, copy.unackedCount, copy.term, copy.lastIndex, copy.commitIndex,
        ]
        let names = [
          FigureText(queue.name, queue.isAvailable ? .plain : .bad), FigureText(queue.type),
          FigureText(copy.node), FigureText(copy.role, role),
        ]
        return FigureTable.Row(
          styled: names + numbers.map { FigureText($0.map(String.init) ?? "-") })
      }
    }
    let headings: [FigureTable.Heading] = [
      .init("queue"), .init("type"), .init("node"), .init("role"),
      .init("ready", alignsRight: true), .init("unacked", alignsRight: true),
      .init("term", alignsRight: true, isOptional: true),
      .init("log", alignsRight: true, isOptional: true, meaning: "the last index of its Raft log"),
      .init("commit", alignsRight: true, isOptional: true, meaning: "its commit index"),
    ]
    return .panel(
      Figure.Panel(
        title: "replication", subject: "queue", facts: [counted(queueCount, "queue")],
        body: .table(
          FigureTable(
            headings, rows: rows, omittedCount: queueCount - queues.count, omittedWhat: "queues")),
        claim: claim))
  }
}
