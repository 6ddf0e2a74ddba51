import EngineAPI
import Simulation

/// `\view ranges`: each range's keys, replicas and recent writes.
struct RangesViewModel: ViewModel {
  struct Replica: Equatable, Sendable {
    var node: String
    var region: String?
    var isLeader: Bool
    var isRunning: Bool

    fileprivate var text: FigureText {
      guard isRunning else { return FigureText(node + "✗", .bad) }
      return isLeader ? "\(node)\("★", .accent)" : FigureText(node + " ")
    }
  }

  struct Row: Equatable, Sendable {
    var name: String
    var relation: String
    var startKey: String?
    var endKey: String?
    var replicas: [Replica]
    var rowCount: Int
    var recentWriteCount: Int
  }

  /// Fewer writes say nothing about their distribution.
  private static let hotWriteCountMin = 10

  var family: String
  var regions: [String]
  var ranges: [Row]

  init(_ summaries: [RangeSummary], in cluster: Cluster) {
    (family, regions) = (cluster.family.name, cluster.deployment.regions)
    ranges = summaries.map { range in
      let replicas = range.replicas.map {
        Replica(
          node: "n\($0 + 1)", region: cluster.region(of: $0), isLeader: $0 == range.leader,
          isRunning: cluster.isRunning($0))
      }
      return Row(
        name: "r\(range.id)", relation: range.relation, startKey: range.startKey,
        endKey: range.endKey, replicas: replicas, rowCount: range.rowCount,
        recentWriteCount: range.recentWriteCount)
    }
  }

  var claim: Claim? { Claim(outage ?? hotSpot ?? leaders, .observation) }

  private var outage: String? {
    if let range = ranges.first(where: {
      2 * $0.replicas.count(where: \.isRunning) <= $0.replicas.count
    }) {
      return "\(range.name) has no majority of running replicas, so it cannot commit"
    }
    return ranges.first { !$0.replicas.contains { $0.isLeader && $0.isRunning } }.map {
      "\($0.name) has no running leader, so its writes and strong reads wait"
    }
  }

  /// The busiest range of the relations that have been split.
  private var hotSpot: String? {
    let relations = Dictionary(grouping: ranges, by: \.relation).filter { $0.value.count > 1 }
    let split = ranges.filter { relations[$0.relation] != nil }
    guard let top = split.max(by: { $0.recentWriteCount < $1.recentWriteCount }),
      let total = relations[top.relation]?.reduce(0, { $0 + $1.recentWriteCount }),
      total >= Self.hotWriteCountMin
    else { return nil }
    let share = "\(top.recentWriteCount) of the \(total) recent writes to \(top.relation)"
    guard 5 * top.recentWriteCount >= 4 * total else { return "no range took more than \(share)" }
    return "\(top.name) is a hot range: it took \(share)"
  }

  private var leaders: String {
    let nodes = Set(ranges.flatMap(\.replicas).filter(\.isLeader).map(\.node)).sorted()
    guard !nodes.isEmpty else { return "there are no tables yet; each will start as one range" }
    return "writes and strong reads go to the leaders (★) on \(nodes.inProse)"
  }

  func figure() -> Figure {
    let columns: [String?] = regions.isEmpty ? [nil] : regions
    var headings: [FigureTable.Heading] = [
      .init("range"), .init("keys", meaning: "from the first key to just below the second"),
    ]
    headings += columns.map { .init($0 ?? "replicas", meaning: "★ leads, and ✗ is not running") }
    headings += [
      .init("rows", alignsRight: true),
      .init("writes", alignsRight: true, meaning: "the versions committed in the last minute"),
      .init("", isOptional: true),
    ]
    let most = Double(max(1, ranges.map(\.recentWriteCount).max() ?? 0))
    let rows = ranges.map { range in
      let span = " \(range.startKey ?? "")…\(range.endKey ?? "")"
      var cells = [FigureText(range.name), FigureText(range.relation + (span == " …" ? "" : span))]
      cells += columns.map { region in
        FigureText(joining: range.replicas.filter { $0.region == region }.map(\.text))
      }
      cells += ["\(range.rowCount)", "\(range.recentWriteCount)"]
      cells.append(.bar(Double(range.recentWriteCount) / most, columns: 8, .accent))
      return FigureTable.Row(styled: cells, item: range.name)
    }
    return .panel(
      Figure.Panel(
        title: "ranges", subject: family, facts: [counted(ranges.count, "range")],
        body: .table(FigureTable(headings, rows: rows)), claim: claim, keys: [.wait],
        participants: Set(ranges.flatMap(\.replicas).map(\.node)).sorted()))
  }
}
