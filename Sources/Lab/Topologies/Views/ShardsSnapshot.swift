import EngineAPI
import Simulation

/// The shards of a family: what each has, and how much it is asked for. `\nodes`.
struct ShardsSnapshot: Snapshot {
  struct Row: Equatable, Sendable {
    var name: String
    var state: String
    /// The part of the keys that is its own.
    var has: String
    /// Nil while it can't be asked.
    var rowCount: Int?
    var requestCount: Int
    /// Of all requests.
    var share: Double
  }

  var family: String
  var topology: String
  var time: String
  /// Grows with each change of the map.
  var epoch: Int
  var rows: [Row]
  var hot: ShardLoad.Hot?

  init(_ cluster: ShardedEngine) {
    (family, topology) = (cluster.family.name, cluster.topology.summary(for: cluster.family))
    (time, epoch) = (Ticks.text(cluster.world.now), cluster.map.epoch)
    let load = cluster.load
    rows = cluster.shards.indices.filter { cluster.shards[$0].standing != .gone }.map { node in
      let isStaging = cluster.shards[node].standing == .staging
      let state = "\(cluster.world.members[node].state)"
      return Row(
        name: "n\(node + 1)", state: isStaging ? "is being filled" : state,
        has: isStaging ? "" : cluster.map.words(for: node),
        rowCount: isStaging ? nil : try? cluster.router.rowCount(at: node, of: cluster),
        requestCount: load.count(of: node), share: load.share(of: node))
    }
    hot = load.hottest(of: cluster.serving)
  }

  private var words: String {
    let down = rows.filter { $0.state != "running" && !$0.has.isEmpty }.map(\.name)
    if !down.isEmpty {
      return "what \(down.joined(separator: " and ")) \(down.count == 1 ? "has" : "have") can't be "
        + "read or written; the other shards go on"
    }
    if let hot {
      let start = "n\(hot.node + 1) gets \(hot.share.percent) of the requests"
      if let key = hot.key {
        return "\(start), most of them for '\(key)': a split can't part those"
      }
      return "\(start): \\split n\(hot.node + 1) gives half of them to a new shard"
    }
    let counts = rows.compactMap(\.rowCount)
    guard let most = counts.max(), most > 0 else { return "there are no rows yet" }
    let share = Double(most) / Double(counts.reduce(0, +))
    if share == 1, let full = rows.first(where: { $0.rowCount == most }) {
      return "all rows are on \(full.name)"
    }
    return "if one shard fails, the others go on without \(share.percent) of the rows at most"
  }

  private func isHot(_ row: Row) -> Bool { hot.map { row.name == "n\($0.node + 1)" } ?? false }

  var claim: Claim? { Claim(words, .observation) }

  func figure() -> Figure {
    let headings: [FigureTable.Heading] = [
      .init("node"), .init("state"), .init("has"), .init("rows", alignsRight: true),
      .init("requests", alignsRight: true), .init("share", alignsRight: true),
    ]
    let table = FigureTable(
      headings,
      rows: rows.map { row in
        .init(
          [
            row.name, row.state, row.has, row.rowCount.map { "\($0)" } ?? "",
            "\(row.requestCount)", row.requestCount == 0 ? "" : row.share.percent,
          ],
          role: row.state != "running" ? .bad : isHot(row) ? .warning : .plain)
      })
    return .panel(
      Figure.Panel(
        title: "nodes", subject: family, facts: [topology, "t=\(time)"], body: .table(table),
        claim: claim))
  }
}
