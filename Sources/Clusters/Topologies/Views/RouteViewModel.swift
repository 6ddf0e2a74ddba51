import EngineAPI
import Simulation

/// The shards that took part in a statement, and the rows that they returned: `\why`.
struct RouteViewModel: ViewModel {
  static let visitCountMax = 12

  var family: String
  var statement: String
  var reason: String
  var advice: String?
  var shardCount: Int
  var visits: [Route.Visit]
  var movedCount: Int
  var milliseconds: Double

  init(_ route: Route, _ family: String) {
    (self.family, statement, reason) = (family, route.statement, route.reason)
    (shardCount, movedCount, advice) = (route.shardCount, route.movedCount, route.advice)
    // The requests ran concurrently, so group them by shard.
    visits = route.nodes.flatMap { node in route.visits.filter { $0.node == node } }
    milliseconds = Ticks.inMilliseconds(route.duration)
  }

  var claim: Claim? {
    let count = Set(visits.map(\.node)).count
    let time = Ticks.text(Ticks.milliseconds(milliseconds))
    guard count > 0 else { return Claim("the statement did not use any shards", .observation) }
    let asked =
      count == 1
      ? "the statement used 1 of \(counted(shardCount, "shard"))"
      : "the statement used \(count) of \(shardCount) shards"
    let moved = movedCount == 0 ? "" : ", moved \(counted(movedCount, "row")),"
    return Claim("\(asked)\(moved) and took \(time)", .observation)
  }

  func figure() -> Figure {
    let rows = visits.prefix(Self.visitCountMax).map { visit in
      FigureTable.Row(["n\(visit.node + 1)", visit.words, visit.movedCount.map { "\($0)" } ?? ""])
    }
    return .panel(
      Figure.Panel(
        title: "route", subject: family, facts: [statement],
        body: .stack(
          [
            .text(reason),
            .table(
              FigureTable(
                [.init("shard"), .init("request"), .init("rows moved", alignsRight: true)],
                rows: rows, omittedCount: visits.count - rows.count, omittedWhat: "more")),
          ] + (advice.map { [.text($0)] } ?? [])), claim: claim,
        participants: visits.map { "n\($0.node + 1)" }))
  }
}
