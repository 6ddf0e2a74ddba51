import EngineAPI
import Simulation

/// The nodes of a cluster: `\nodes`.
struct NodesViewModel: ViewModel {
  struct Row: Equatable, Sendable {
    var name: String
    var state: String
    var role: String
    var term: Int
    var lastIndex: Int
    var commitIndex: Int
    /// The nodes to or from which this node's link is cut.
    var cutOff: [String]
    var clockErrorMilliseconds: Int
  }

  var family: String
  var topology: String
  var time: String
  var rows: [Row]
  /// How many more nodes can fail, whichever they are, before no leader can be elected; negative
  /// if none can be elected now.
  var spareCount: Int
  /// The nodes whose failure alone would prevent a leader election.
  var critical: [String]
  /// The size of a quorum.
  var majority: Int
  var hasLeader: Bool
  /// Enough time for two election timeouts.
  var electionSeconds: Int
  /// With synchronous replication, the unreachable nodes that block writes; otherwise nil.
  var awaited: [String]?

  init(_ raft: ProtocolGroup<RaftNode>, in cluster: Cluster) {
    let (network, present) = (cluster.network, cluster.members(of: raft))
    (family, topology) = (cluster.family.name, cluster.topology.summary(for: cluster.family))
    (time, hasLeader) = (Ticks.text(network.now), raft.leader != nil)
    electionSeconds = 2 * raft[0].options.electionTimeout.upperBound / Ticks.second + 1
    rows = present.map { number in
      let (node, state) = (raft[number], raft.state(of: number))
      let clients: [String] = cluster.nodes[number].isCutFromClients ? ["clients"] : []
      return Row(
        name: "n\(number + 1)", state: "\(state)", role: state == .running ? node.role.words : "-",
        term: node.currentTerm, lastIndex: node.log.lastIndex, commitIndex: node.commitIndex,
        cutOff: present.filter { $0 != number && !network.areLinked(number, $0) }
          .map { "n\($0 + 1)" } + clients,
        clockErrorMilliseconds: Int(network.skewMicroseconds(of: number) / 1000))
    }
    let newest = present.map { raft[$0] }.max { $0.lastApplied < $1.lastApplied }
    let voters = newest?.membership.voters.nodes ?? present
    majority = Quorum.size(of: voters.count)
    let chances = QuorumAnalysis(
      majority: majority, nodes: voters.filter { raft.state(of: $0) == .running }, network)
    (spareCount, critical) = (chances.spareCount, chances.critical.map { "n\($0 + 1)" })
  }

  var words: String {
    if let staleLeaderWords { return staleLeaderWords }
    guard spareCount >= 0 else {
      return "fewer than \(majority) nodes can reach each other, so no leader can be elected"
    }
    guard hasLeader else {
      return "there is no leader; run \\advance \(electionSeconds)s to let the nodes elect one"
    }
    if let awaited {
      return awaited.isEmpty
        ? "every write waits for all nodes, so one failed node blocks all writes"
        : "no writes will be acknowledged until "
          + "\(awaited.joined(separator: " and ")) can be reached"
    }
    if spareCount == 0 {
      return critical.count == rows.count(where: { $0.state == "running" })
        ? "if one more node fails, the cluster will lose its quorum"
        : "if \(critical.joined(separator: " or ")) fails, the cluster will lose its quorum"
    }
    return "\(counted(spareCount, "more node")) can fail without losing the quorum"
  }

  /// Explains why several nodes appear as leader; nil if at most one does.
  private var staleLeaderWords: String? {
    let leaders = rows.filter { $0.role == RaftNode.Role.leader.words }
    guard leaders.count > 1, let newest = leaders.max(by: { $0.term < $1.term }) else { return nil }
    let stale = leaders.map(\.name).filter { $0 != newest.name }
    return "\(stale.joined(separator: " and ")) "
      + agreeing(stale.count, "is a stale leader", "are stale leaders")
      + " and cannot commit new writes, because a majority elected \(newest.name) in term "
      + "\(newest.term)"
  }

  var claim: Claim? { Claim(words, .observation) }

  /// The keys of a pane whose rows are nodes.
  static let keys: [Figure.Key] = [
    .init("x", "stop", "\\stop {}", isDraft: true), .init("s", "start", "\\start {}"),
    .init("p", "partition", "\\partition {}"), .init("h", "heal", "\\heal"),
  ]

  /// A node's role with its symbol, or its state if it is not running.
  static func text(ofRole role: String, in state: String) -> FigureText {
    switch (state, role) {
    case ("stopped", _): FigureText("✗ stopped", .bad)
    case ("paused", _): FigureText("○ paused", .warning)
    case (_, "leader"): FigureText("★ leader", .accent)
    case (_, "follower"): "● follower"
    default: FigureText("◆ \(role)", .warning)
    }
  }

  func figure() -> Figure {
    let hasCuts = rows.contains { !$0.cutOff.isEmpty }
    let hasErrors = rows.contains { $0.clockErrorMilliseconds != 0 }
    var headings: [FigureTable.Heading] = [
      .init("node"), .init("state"), .init("role"),
      .init("term", alignsRight: true, isOptional: true, meaning: "the latest term it has seen"),
      .init("log", alignsRight: true, meaning: "the index of its last log entry"),
      .init(
        "committed", alignsRight: true, isOptional: true,
        meaning: "the highest index that it knows to be committed"),
    ]
    if hasCuts { headings.append(.init("cut off from")) }
    if hasErrors { headings.append(.init("clock", meaning: "how far its clock is ahead")) }
    let last = rows.map(\.lastIndex).max() ?? 0
    let tableRows = rows.map { row in
      let state: Figure.Role =
        row.state == "running" ? .good : row.state == "paused" ? .warning : .bad
      let role: Figure.Role =
        row.role == "leader" ? .accent : row.role.hasSuffix("candidate") ? .warning : .plain
      var cells: [FigureText] = [
        FigureText(row.name), FigureText(row.state, state), FigureText(row.role, role),
        "\(row.term)", "\(row.lastIndex, row.lastIndex < last ? .warning : .plain)",
        "\(row.commitIndex, row.commitIndex < row.lastIndex ? .warning : .plain)",
      ]
      if hasCuts { cells.append(FigureText(row.cutOff.joined(separator: " "), .bad)) }
      if hasErrors { cells.append("\(row.clockErrorMilliseconds) ms") }
      return FigureTable.Row(styled: cells, item: row.name)
    }
    return .panel(
      Figure.Panel(
        title: "nodes", subject: family, facts: [topology, "t=\(time)"],
        body: .table(FigureTable(headings, rows: tableRows)), claim: claim, keys: Self.keys,
        participants: rows.map(\.name)))
  }
}

/// Determines whether a leader can be elected, now and after further node failures.
struct QuorumAnalysis {
  let majority: Int
  /// The nodes that each node can reach, including itself, in the order of `nodes`.
  let links: [NodeSet]
  /// The running voters.
  let nodes: [Int]

  init(majority: Int, nodes: [Int], _ network: ClusterNetwork) {
    (self.majority, self.nodes) = (majority, nodes)
    links = nodes.map { one in NodeSet(nodes.filter { network.areLinked(one, $0) }) }
  }

  private func isPossible(without failed: NodeSet) -> Bool {
    zip(nodes, links).contains { node, reached in
      !failed.contains(node) && reached.nodes.count { !failed.contains($0) } >= majority
    }
  }

  /// Whether a leader can be elected after any `count` nodes fail.
  private func isPossible(
    withoutAny count: Int, from start: Int = 0, _ failed: NodeSet = NodeSet()
  ) -> Bool {
    guard count > 0 else { return isPossible(without: failed) }
    return nodes.indices.dropFirst(start).allSatisfy { index in
      var more = failed
      more.insert(nodes[index])
      return isPossible(withoutAny: count - 1, from: index + 1, more)
    }
  }

  /// The number of arbitrary node failures tolerated; -1 if no leader can be elected now.
  var spareCount: Int {
    // The search is exponential in the number of nodes.
    guard nodes.count <= 9 else {
      return isPossible(without: NodeSet()) ? nodes.count - majority : -1
    }
    var count = -1
    while count + 1 < nodes.count, isPossible(withoutAny: count + 1) { count += 1 }
    return count
  }

  /// The nodes whose failure alone would prevent an election.
  var critical: [Int] { nodes.filter { !isPossible(without: NodeSet([$0])) } }
}

extension Cluster {
  func members(of raft: ProtocolGroup<RaftNode>) -> [Int] {
    raft.nodes.filter { $0 < nodes.count && !nodes[$0].hasLeft }
  }
}

extension RaftNode.Role {
  var words: String {
    switch self {
    case .follower: "follower"
    case .preCandidate: "pre-candidate"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }
}
