import EngineAPI
import Simulation

/// The nodes of a cluster: `\nodes`.
struct NodesSnapshot: Snapshot {
  struct Row: Equatable, Sendable {
    var name: String
    var state: String
    var role: String
    var term: Int
    var lastIndex: Int
    var commitIndex: Int
    /// Whom it can't reach, or who can't reach it.
    var cutOff: [String]
    var clockErrorMilliseconds: Int
  }

  var family: String
  var topology: String
  var time: String
  var rows: [Row]
  /// How many nodes may fail yet, whichever they are, so that a leader can be elected; negative if
  /// none can be now.
  var spareCount: Int
  /// Nodes without which no leader could be elected.
  var critical: [String]
  /// How many have to agree.
  var majority: Int
  var hasLeader: Bool
  /// Every write waits for all nodes: these are the ones that don't answer, nil where it does not.
  var awaited: [String]?

  init(_ engine: ReplicatedEngine) {
    let (world, present) = (engine.world, engine.present.nodes)
    (family, topology) = (engine.family.name, engine.topology.summary(for: engine.family))
    time = Ticks.text(world.now)
    hasLeader = world.leader != nil
    func reach(_ one: Int, _ other: Int) -> Bool {
      !world.network.isCut(from: one, to: other) && !world.network.isCut(from: other, to: one)
    }
    rows = present.map { number in
      let member = world.members[number]
      let cut = present.filter { $0 != number && !reach(number, $0) }
      return Row(
        name: World<RaftNode>.name(number), state: "\(member.state)",
        role: member.state == .running ? member.node.role.words : "-",
        term: member.node.currentTerm,
        lastIndex: member.node.log.lastIndex, commitIndex: member.node.commitIndex,
        cutOff: cut.map { World<RaftNode>.name($0) },
        clockErrorMilliseconds: member.clock.error(at: world.now) / Ticks.millisecond)
    }
    let newest = present.map { world.members[$0].node }.max { $0.lastApplied < $1.lastApplied }
    let voters = newest?.membership.voters.nodes ?? present
    let running = voters.filter { world.members[$0].state == .running }
    majority = Quorum.size(of: voters.count)
    let chances = ElectionChances(
      majority: majority, links: running.map { one in NodeSet(running.filter { reach(one, $0) }) },
      nodes: running)
    spareCount = chances.spareCount
    critical = chances.critical.map { World<RaftNode>.name($0) }
    if engine.topology.kind == .replicas, engine.standardConfirmation == .everybody {
      awaited = present.filter { node in
        world.members[node].state != .running
          || world.leader.map { !reach($0, node) } ?? false
      }.map { World<RaftNode>.name($0) }
    }
  }

  private var words: String {
    guard spareCount >= 0 else {
      return "no \(majority) nodes reach each other: no leader can be elected"
    }
    guard hasLeader else { return "nobody leads: \\advance 1s lets them elect a leader" }
    if let awaited {
      return awaited.isEmpty
        ? "every write waits for all nodes: if one fails, nothing can be saved"
        : "no write is answered until \(awaited.joined(separator: " and ")) can be reached"
    }
    if spareCount == 0 {
      return critical.count == rows.count(where: { $0.state == "running" })
        ? "one more node that fails, and nothing can be elected"
        : critical.count == 1
          ? "if \(critical[0]) fails, nothing can be elected"
          : "if one of \(critical.joined(separator: " ")) fails, nothing can be elected"
    }
    return "\(counted(spareCount, "more node")) can fail without losing the quorum"
  }

  var claim: Claim? { Claim(words, .observation) }

  func figure() -> Figure {
    let hasCuts = rows.contains { !$0.cutOff.isEmpty }
    let hasErrors = rows.contains { $0.clockErrorMilliseconds != 0 }
    let headings: [FigureTable.Heading] =
      [
        .init("node"), .init("state"), .init("role"), .init("term", alignsRight: true),
        .init("log", alignsRight: true), .init("committed", alignsRight: true),
      ] + (hasCuts ? [.init("cut off from")] : []) + (hasErrors ? [.init("clock")] : [])
    let table = FigureTable(
      headings,
      rows: rows.map { row in
        .init(
          [
            row.name, row.state, row.role, "\(row.term)", "\(row.lastIndex)", "\(row.commitIndex)",
          ] + (hasCuts ? [row.cutOff.joined(separator: " ")] : [])
            + (hasErrors ? ["\(row.clockErrorMilliseconds) ms"] : []),
          role: row.state != "running" ? .bad : row.role == "leader" ? .accent : .plain)
      })
    return .panel(
      Figure.Panel(
        title: "nodes", subject: family, facts: [topology, "t=\(time)"], body: .table(table),
        claim: claim))
  }
}

/// Whether a leader can be elected, now and when more nodes fail.
struct ElectionChances {
  let majority: Int
  /// Whom each node reaches, itself included, in the order of `nodes`.
  let links: [NodeSet]
  /// Those that run and vote.
  let nodes: [Int]

  private func isPossible(without failed: NodeSet) -> Bool {
    zip(nodes, links).contains { node, reached in
      !failed.contains(node) && reached.nodes.count { !failed.contains($0) } >= majority
    }
  }

  /// Whether one can be elected whichever nodes fail.
  private func isPossible(
    withoutAny count: Int, from start: Int = 0, _ failed: NodeSet = NodeSet()
  ) -> Bool {
    guard count > 0 else { return isPossible(without: failed) }
    return nodes.indices.dropFirst(start).allSatisfy { place in
      var more = failed
      more.insert(nodes[place])
      return isPossible(withoutAny: count - 1, from: place + 1, more)
    }
  }

  /// How many may fail, whichever they are; -1 if no leader can be elected as it is.
  var spareCount: Int {
    var count = -1
    while count + 1 < nodes.count, isPossible(withoutAny: count + 1) { count += 1 }
    return count
  }

  /// Nodes without which none can be elected.
  var critical: [Int] { nodes.filter { !isPossible(without: NodeSet([$0])) } }
}

extension RaftNode.Role {
  var words: String {
    switch self {
    case .follower: "follower"
    case .preCandidate: "asks for votes"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }
}
