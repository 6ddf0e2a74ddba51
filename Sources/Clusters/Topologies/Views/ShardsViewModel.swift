import EngineAPI
import Simulation

/// The shards of a family, with their keys and their load: `\nodes` and `\view shards`.
struct ShardsViewModel: ViewModel {
  struct Row: Equatable, Sendable {
    var name: String
    var state: String
    /// A description of the keys that the shard owns.
    var has: String
    /// The number of rows; nil while the shard is unavailable, or if rows are not counted.
    var rowCount: Int?
    var requestCount: Int
    /// The shard's fraction of all requests.
    var share: Double
  }

  var family: String
  var topology: String
  var time: String
  /// The shard map's epoch, which increases with each change.
  var epoch: Int
  var rows: [Row]
  var hot: ShardLoad.Hot?
  var countsRows: Bool
  /// The keys of `by=` that match no column.
  var unmatchedKeys: [String] = []
  var ignoredKeysNotice: String?
  /// The hot shard's listed value or partition, if it has only one, which `\split` refuses.
  var indivisibleValue: String?

  /// - Parameter countsRows: counting runs a query on each shard, which is too slow for a pane.
  init(_ cluster: ShardedCluster, countsRows: Bool = true) {
    self.countsRows = countsRows
    (family, topology) = (cluster.family.name, cluster.topology.summary(for: cluster.family))
    (time, epoch) = (Ticks.text(cluster.network.now), cluster.map.epoch)
    let load = cluster.load
    rows = cluster.shards.indices.filter { cluster.shards[$0].status != .removed }.map { node in
      let isStaging = cluster.shards[node].status == .staging
      let state = "\(cluster.network.state(of: node))"
      return Row(
        name: "n\(node + 1)", state: isStaging ? "receiving rows" : state,
        has: isStaging ? "" : cluster.map.summary(for: node),
        rowCount: isStaging || !countsRows
          ? nil : try? cluster.router.rowCount(at: node, of: cluster),
        requestCount: load.count(of: node), share: load.share(of: node))
    }
    hot = load.hottest(of: cluster.serving)
    let listed = cluster.map.shardsByValue.filter { [hot] in $0.value == hot?.node }
    if listed.count == 1 { indivisibleValue = listed.first?.key }
    if countsRows, !cluster.configuredKeys.isEmpty {
      unmatchedKeys = ((try? cluster.router.unmatchedKeys(of: cluster)) ?? []).map(\.text)
      ignoredKeysNotice = (cluster.router as? any KeyIgnoringRouter)?.ignoredKeysNotice(of: cluster)
    }
  }

  private var words: String? {
    let down = rows.filter { $0.state != "running" && !$0.has.isEmpty }.map(\.name)
    if !down.isEmpty {
      return "the rows on \(down.inProse) are unavailable; the other shards are still available"
    }
    if !unmatchedKeys.isEmpty {
      return "by=\(unmatchedKeys.joined(separator: ",")) matches no column or field, so it "
        + "distributes no rows; `\\topology \(family) sharded` uses the default keys"
    }
    if let hot {
      let start = "n\(hot.node + 1) gets \(hot.share.percent) of the requests"
      if let key = hot.key {
        return "\(start), most of them for '\(key)': a split cannot divide one key"
      }
      if let indivisibleValue { return "\(start), and a split cannot divide '\(indivisibleValue)'" }
      if rows.contains(where: { isHot($0) && $0.rowCount ?? 2 < 2 }) { return start }
      return "\(start): \\split n\(hot.node + 1) would move some of its keys to a new shard"
    }
    guard countsRows else { return nil }
    if let ignoredKeysNotice { return ignoredKeysNotice }
    let counts = rows.compactMap(\.rowCount)
    guard let most = counts.max(), most > 0 else { return "there are no rows yet" }
    let share = Double(most) / Double(counts.reduce(0, +))
    if share == 1, let full = rows.first(where: { $0.rowCount == most }) {
      return "all rows are on \(full.name)"
    }
    return "if one shard fails, at most \(share.percent) of the rows will be unavailable"
  }

  private func isHot(_ row: Row) -> Bool { hot.map { row.name == "n\($0.node + 1)" } ?? false }

  var claim: Claim? { words.map { Claim($0, .observation) } }

  func figure() -> Figure {
    var headings: [FigureTable.Heading] = [
      .init("node"), .init("state"), .init("keys", meaning: "the shard keys that it owns"),
      .init("requests", alignsRight: true),
      .init("share", alignsRight: true, meaning: "its share of all requests"),
      .init("", isOptional: true),
    ]
    if countsRows { headings.insert(.init("rows", alignsRight: true), at: 3) }
    let keys: [Figure.Key] =
      Figure.Key.nodeFaults.prefix(2) + [
        .init("d", "split", "\\split {}"), .init("m", "merge", "\\merge {} ", isDraft: true), .wait,
      ]
    return .panel(
      Figure.Panel(
        title: countsRows ? "nodes" : "shards", subject: family, facts: [topology, "t=\(time)"],
        body: .table(FigureTable(headings, rows: rows.map(tableRow))), claim: claim, keys: keys,
        participants: rows.map(\.name)))
  }

  private func tableRow(_ row: Row) -> FigureTable.Row {
    let role: Figure.Role = row.state == "running" ? .good : row.has.isEmpty ? .warning : .bad
    let isIdle = row.requestCount == 0
    var cells = [
      FigureText(row.name), FigureText(row.state, role), FigureText(row.has),
      FigureText("\(row.requestCount)"),
      FigureText(isIdle ? "" : row.share.percent, isHot(row) ? .warning : .plain),
      isIdle ? "" : .bar(row.share, columns: 10, isHot(row) ? .warning : .participant(row.name)),
    ]
    if countsRows { cells.insert(FigureText(row.rowCount.map { "\($0)" } ?? ""), at: 3) }
    return .init(styled: cells, item: row.name)
  }
}
