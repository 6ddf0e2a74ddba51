import EngineAPI
import StreamEngine

/// `\view stream.replication`: the leader, ISR and offsets of each partition.
struct ReplicationViewModel: ViewModel {
  private static let rowCountMax = 24

  struct Row: Equatable, Sendable {
    var partition: String
    var leader: String?
    var leaderEpoch: Int
    var isr: [String]
    var highWatermark: Int64?
    /// For each node: its log end offset, `?` if it is stopped, or `·` if it is not a replica.
    var endOffsets: [String]
  }

  var nodes: [String]
  var rows: [Row]
  var omittedCount: Int
  var words: String

  /// - Parameter otherwise: the conclusion if no record is at risk.
  init(_ reports: [PartitionReport], nodes: [Int], otherwise: String) {
    func name(_ node: Int) -> String { "n\(node + 1)" }
    self.nodes = nodes.map(name)
    rows = reports.prefix(Self.rowCountMax).map { report in
      Row(
        partition: report.name, leader: report.state.leader.map(name),
        leaderEpoch: Int(report.state.leaderEpoch), isr: report.state.isr.map(name),
        highWatermark: report.highWatermark,
        endOffsets: nodes.map { node in
          guard report.state.replicas.contains(node) else { return "·" }
          return report.endOffsets[node].map { "\($0)" } ?? "?"
        })
    }
    omittedCount = reports.count - rows.count
    words = otherwise
    for report in reports.reversed() {
      guard let leader = report.state.leader, let watermark = report.highWatermark,
        let end = report.endOffsets[leader], end > watermark
      else { continue }
      words =
        "\(report.name) has \(counted(end - watermark, "record")) above the high watermark, "
        + "which consumers cannot read and a failover could lose"
    }
    if let report = reports.first(where: { !$0.staleLeaders.isEmpty }) {
      words =
        "\(name(report.staleLeaders[0])) still acts as the leader of \(report.name), so records "
        + "that it accepts with acks=1 can be lost"
    }
  }

  var claim: Claim? { Claim(words, .observation) }

  func figure() -> Figure {
    let tableRows = rows.map { row -> FigureTable.Row in
      let offsets = zip(nodes, row.endOffsets).map { node, offset -> FigureText in
        if offset == "·" { return FigureText(offset, .dim) }
        return FigureText(
          offset, node == row.leader ? .accent : row.isr.contains(node) ? .plain : .warning)
      }
      let cells: [FigureText] = [
        FigureText(row.partition),
        FigureText(row.leader ?? "none", row.leader == nil ? .warning : .accent),
        FigureText("\(row.leaderEpoch)"), FigureText(row.isr.joined(separator: " ")),
        FigureText(row.highWatermark.map { "\($0)" } ?? "?"),
      ]
      return FigureTable.Row(styled: cells + offsets)
    }
    let headings: [FigureTable.Heading] = [
      .init("partition"), .init("leader"),
      .init("epoch", alignsRight: true, meaning: "the leader epoch; every election increases it"),
      .init("ISR", meaning: "the in-sync replicas; only they can win a clean election"),
      .init("high watermark", alignsRight: true, meaning: "consumers read only below this offset"),
    ]
    let meaning = "the log end offset on this broker; · if it is not a replica, ? if it is stopped"
    let table = FigureTable(
      headings + nodes.map { FigureTable.Heading($0, alignsRight: true, meaning: meaning) },
      rows: tableRows, omittedCount: omittedCount, omittedWhat: "partitions")
    return .panel(
      Figure.Panel(
        title: "replication", subject: "stream", facts: ["under each broker: its log end offset"],
        body: .table(table), claim: claim,
        keys: [.init("x", "stop", "\\stop n", isDraft: true), .init("h", "heal", "\\heal")],
        participants: nodes))
  }
}
