import EngineAPI
import Simulation

/// `\nodes` for a ``FamilyClusterModel``. It has the properties of a ``NodesViewModel`` too, for
/// programs that read it as JSON.
struct ClusterStatusViewModel: ViewModel {
  var family: String
  var topology: String
  var time: String
  var rows: [NodesViewModel.Row]
  /// How many more nodes can fail before no majority is connected; negative if none is now.
  var spareCount: Int
  var critical: [String]
  var majority: Int
  var hasLeader: Bool
  var words: String
  var table: FigureTable

  init(_ status: ClusterStatus, of cluster: Cluster) {
    let network = cluster.network
    let present = cluster.present.map(\.id)
    (family, topology) = (cluster.family.name, status.configuration)
    (time, words) = (Ticks.text(network.now), status.conclusion)
    hasLeader = status.nodes.values.contains(where: \.isLeader)
    rows = present.map { node in
      let own = network.state(of: node) == .stopped ? nil : status.nodes[node]
      let position = own?.position ?? (term: 0, last: 0, committed: 0)
      return NodesViewModel.Row(
        name: "n\(node + 1)", state: "\(network.state(of: node))", role: own?.role ?? "-",
        term: position.term, lastIndex: position.last, commitIndex: position.committed,
        cutOff: present.filter {
          network.links.isCut(from: node, to: $0) || network.links.isCut(from: $0, to: node)
        }
        .map { "n\($0 + 1)" } + (cluster.nodes[node].isCutFromClients ? ["clients"] : []),
        clockErrorMilliseconds: Int(network.skewMicroseconds(of: node) / 1000))
    }
    let running = present.filter(cluster.isRunning)
    majority = Quorum.size(of: present.count)
    let chances = QuorumAnalysis(majority: majority, nodes: running, network)
    spareCount = chances.spareCount
    critical = chances.critical.map { "n\($0 + 1)" }
    table = Self.table(rows, present.map { status.nodes[$0] }, status.headings)
  }

  private static func table(
    _ rows: [NodesViewModel.Row], _ nodes: [ClusterStatus.Node?], _ own: [FigureTable.Heading]
  ) -> FigureTable {
    let hasCuts = rows.contains { !$0.cutOff.isEmpty }
    let hasErrors = rows.contains { $0.clockErrorMilliseconds != 0 }
    var headings: [FigureTable.Heading] = [.init("node"), .init("state"), .init("role")] + own
    if hasCuts { headings.append(.init("cut off from")) }
    if hasErrors { headings.append(.init("clock", meaning: "how far its clock is ahead")) }
    let tableRows = zip(rows, nodes).map { row, node in
      let state: Figure.Role =
        row.state == "running" ? .good : row.state == "paused" ? .warning : .bad
      let isLeader = node?.isLeader == true && row.state != "stopped"
      var cells = [
        FigureText(row.name), FigureText(row.state, state),
        FigureText(row.role, isLeader ? .accent : .plain),
      ]
      cells += own.indices.map { node?.cells.dropFirst($0).first ?? "" }
      if hasCuts { cells.append(FigureText(row.cutOff.joined(separator: " "), .bad)) }
      if hasErrors { cells.append("\(row.clockErrorMilliseconds) ms") }
      return FigureTable.Row(styled: cells, item: row.name)
    }
    return FigureTable(headings, rows: tableRows)
  }

  var claim: Claim? { Claim(words, .observation) }

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: "nodes", subject: family, facts: [topology, "t=\(time)"], body: .table(table),
        claim: claim, keys: NodesViewModel.keys, participants: rows.map(\.name)))
  }
}
