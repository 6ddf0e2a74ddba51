import EngineAPI

/// `\why` for a command on a sharded collection: the shards that the router contacted.
struct ShardRouteViewModel: ViewModel {
  struct Visit: Equatable, Sendable {
    var shard: Int
    /// The member that responded last.
    var node: Int?
    var requestCount = 0
    var documentCount = 0
  }

  var command: String
  var router: Int
  var shardCount: Int
  var visits: [Visit] = []

  mutating func note(shard: Int, node: Int?, documentCount: Int) {
    var visit = visits.first { $0.shard == shard } ?? Visit(shard: shard)
    visit.node = node
    visit.requestCount += 1
    visit.documentCount += documentCount
    visits = (visits.filter { $0.shard != shard } + [visit]).sorted { $0.shard < $1.shard }
  }

  var claim: Claim? {
    let words =
      visits.count < shardCount || shardCount == 1
      ? "targeted: the command went to \(visits.count) of \(counted(shardCount, "shard"))"
      : "scatter-gather: the command went to all \(shardCount) shards"
    return Claim(words, .observation)
  }

  func figure() -> Figure {
    let rows = visits.map { visit in
      FigureTable.Row([
        ReplicaSetConfiguration.name(ofShard: visit.shard), visit.node.map { "n\($0 + 1)" } ?? "-",
        "\(visit.requestCount)", "\(visit.documentCount)",
      ])
    }
    let headings: [FigureTable.Heading] = [
      .init("shard"), .init("member"), .init("requests", alignsRight: true),
      .init("documents returned", alignsRight: true),
    ]
    return .panel(
      Figure.Panel(
        title: "route", subject: "doc", facts: [command, "mongos on n\(router + 1)"],
        body: .table(FigureTable(headings, rows: rows)), claim: claim))
  }
}
