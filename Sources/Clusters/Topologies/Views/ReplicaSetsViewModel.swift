import EngineAPI
import Simulation

/// The nodes of a ring, with their faults and the recent writes that they lack: `\nodes`.
struct ReplicaSetsViewModel: ViewModel {
  struct Row: Equatable, Sendable {
    var what: String
    /// Whether each node has the write; false for a node that is not one of its replicas.
    var has: [Bool]
  }

  struct Detail: Equatable, Sendable {
    var state: String
    var role: Figure.Role
    var location: String?
    /// The nodes that this node's messages cannot reach.
    var cutLinks: [String]
    var delay: Tick
    var skewMicroseconds: Int64
    /// The number of unsynced records that the node's last crash lost.
    var lostRecordCount: Int
    /// The number of recent writes that the node should have as a replica but lacks.
    var missingCount: Int
  }

  var family: String
  var topology: String
  var nodes: [String]
  var states: [String]
  /// Each node's data center, from 1; empty if there is only one.
  var centres: [Int]
  var hintCounts: [Int]
  /// The most recent writes, oldest first.
  var rows: [Row]
  var omittedCount: Int
  /// Recent writes that at least one replica lacks.
  var missingCount: Int
  var details: [Detail]
  /// Whether hints cover all missing writes.
  var isHinted: Bool
  var lossShare: Double
  /// The progress of the current or last join or leave.
  var movement: String?

  init(_ cluster: RingCluster) {
    let members = cluster.present
    let (network, writes) = (cluster.network, RecentWrites(cluster).writes)
    (family, topology) = (
      cluster.family.name, cluster.cluster.topology.summary(for: cluster.family)
    )
    nodes = members.map(\.name)
    centres =
      cluster.settings.dataCenterCount == 1 ? [] : members.map { $0.location.dataCenter + 1 }
    states = members.map { "\(network.state(of: $0.id))" }
    hintCounts = members.map { member in
      cluster.members.reduce(0) { $0 + member.hintCount(for: $1.id) }
    }
    rows = writes.map { write in
      Row(what: write.label, has: members.map { write.holders.contains($0.id) })
    }
    omittedCount = cluster.writeCount - writes.count
    missingCount = writes.count { !$0.lacking.isEmpty }
    (isHinted, lossShare) = (writes.allSatisfy(\.isHinted), network.links.lossShare)
    details = members.map { member in
      Detail(
        state: cluster.stateText(of: member), role: cluster.role(of: member),
        location: cluster.locationText(of: member),
        cutLinks: members.filter { network.links.isCut(from: member.id, to: $0.id) }.map(\.name),
        delay: network.links.delays[member.id],
        skewMicroseconds: network.skewMicroseconds(of: member.id),
        lostRecordCount: member.lostRecordCount,
        missingCount: writes.count { $0.lacking.contains(member.id) })
    }
    movement = cluster.movement.map { Self.text(of: $0, in: cluster) }
  }

  private static func text(of movement: RangeMovement, in cluster: RingCluster) -> String {
    let name = cluster.members[movement.node].name
    let moved = "\(counted(movement.partitionCount, "partition")) moved"
    if movement.isFinished { return "\(name) \(movement.isJoin ? "joined" : "left"): \(moved)" }
    let progress =
      movement.streams.isEmpty
      ? "streaming starts when time advances"
      : "\(movement.streams.count(where: \.isFinished)) of "
        + "\(counted(movement.streams.count, "transfer")) complete, \(moved)"
    return "\(name) is \(movement.isJoin ? "joining" : "leaving"): \(progress)"
  }

  var claim: Claim? {
    let recent = rows.count == 1 ? "the last write" : "the last \(rows.count) writes"
    guard missingCount > 0 else {
      let running = counted(states.count { $0 == "running" }, "node is", "nodes are") + " running"
      return Claim(rows.isEmpty ? running : "the replicas agree on \(recent)", .observation)
    }
    let lacking = zip(nodes, details).filter { $1.missingCount > 0 }.map(\.0)
    let subject = rows.count == 1 ? recent : "\(missingCount) of \(recent)"
    let isUneven = details.contains { (1..<missingCount).contains($0.missingCount) }
    let words =
      "\(subject) \(missingCount == 1 ? "is" : "are") missing on \(isUneven ? "some of " : "")"
      + lacking.inProse
    guard isHinted else { return Claim(words, .observation) }
    let starts = zip(nodes, states).filter { $1 != "running" }.map { "\\start \($0.0)" }
    return Claim(
      "\(words); hints will deliver \(missingCount == 1 ? "it" : "them") once all nodes are "
        + "reachable",
      shownBy: [viewStep(missingCount)]
        + (["\\heal"] + starts + ["\\advance 60s"]).map { .command($0) }
        + [viewStep(0)])
  }

  private func viewStep(_ count: Int) -> Experiment.Step {
    .inspect("missingCount", of: "\(family).nodes", due: count)
  }

  /// A column appears only if it has a value for some node.
  func figure() -> Figure {
    func text(_ count: Int) -> String { count == 0 ? "" : "\(count)" }
    func signed(_ time: Tick) -> String {
      time == 0 ? "" : (time < 0 ? "-" : "+") + Ticks.text(abs(time))
    }
    let all: [(heading: FigureTable.Heading, cells: [String])] = [
      (.init("node"), nodes), (.init("state"), details.map(\.state)),
      (.init("location"), details.map { $0.location ?? "" }),
      (.init("cannot reach"), details.map { Self.abbreviated($0.cutLinks) }),
      (.init("delay", alignsRight: true), details.map { signed($0.delay) }),
      (.init("clock", alignsRight: true), details.map { signed(Int($0.skewMicroseconds) * 1000) }),
      (.init("hints", alignsRight: true), hintCounts.map(text)),
      (.init("missing", alignsRight: true), details.map { text($0.missingCount) }),
    ]
    let columns = all.filter { !$0.cells.allSatisfy(\.isEmpty) }
    let body = details.enumerated().map { index, node in
      let isAffected = !node.cutLinks.isEmpty || node.missingCount > 0
      return FigureTable.Row(
        columns.map { $0.cells[index] },
        role: node.role == .plain && isAffected ? .warning : node.role, item: nodes[index])
    }
    var notes = zip(nodes, details).filter { $1.lostRecordCount > 0 }.map {
      "\($0) lost \(counted($1.lostRecordCount, "unsynced record")) in its last crash"
    }
    if lossShare > 0 {
      notes.append("the network loses \(Math.format(lossShare * 100, decimals: 0))% of messages")
    }
    if let movement { notes.append(movement) }
    let table = Figure.table(FigureTable(columns.map(\.heading), rows: body))
    return .panel(
      Figure.Panel(
        title: "nodes", subject: family, facts: [topology],
        body: .stack([table] + notes.map { .text($0) }), claim: claim,
        keys: Figure.Key.nodeFaults + [.addNode, .wait], participants: nodes))
  }

  /// Abbreviates runs of node names, as in `n1 n4-n9`.
  private static func abbreviated(_ names: [String]) -> String {
    var runs: [ClosedRange<Int>] = []
    for number in names.compactMap({ Int($0.dropFirst()) }) {
      let first = runs.last?.upperBound == number - 1 ? runs.removeLast().lowerBound : number
      runs.append(first...number)
    }
    return runs.map { run in
      run.count > 2
        ? "n\(run.lowerBound)-n\(run.upperBound)" : run.map { "n\($0)" }.joined(separator: " ")
    }.joined(separator: " ")
  }
}
