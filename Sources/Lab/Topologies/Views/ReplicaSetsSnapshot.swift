import EngineAPI
import Simulation

/// The nodes of a cluster without a leader, and which writes each has.
struct ReplicaSetsSnapshot: Snapshot {
  static let writeCountMax = 10

  struct Row: Equatable, Sendable {
    var what: String
    var has: [Bool]
  }

  var family: String
  var topology: String
  var nodes: [String]
  var states: [String]
  /// By node, from 1; empty if there is one only.
  var centres: [Int]
  var hintCounts: [Int]
  var rows: [Row]
  var omittedCount: Int
  /// Writes that somebody lacks.
  var missingCount: Int

  init(_ engine: LeaderlessEngine) {
    (family, topology) = (engine.family.name, engine.topology.summary(for: engine.family))
    let members = engine.world.members
    nodes = members.indices.map { World<RingNode>.name($0) }
    centres =
      engine.topology.dataCentreCount == 1
      ? [] : members.indices.map { engine.topology.dataCentre(of: $0) + 1 }
    states = members.indices.map { node in
      let cut = members.indices.filter {
        $0 != node && engine.world.network.isCut(from: node, to: $0)
      }
      let names = cut.map { World<RingNode>.name($0) }.joined(separator: " ")
      let state = "\(members[node].state)"
      return cut.isEmpty || state != "running" ? state : "without \(names)"
    }
    hintCounts = members.map(\.node.hints.count)
    let known = members.indices.map { Set(engine.known(to: $0)) }
    let numbers = engine.baseCount..<engine.writeCount
    missingCount = numbers.count { number in known.contains { !$0.contains(number) } }
    let shown = engine.names.suffix(Self.writeCountMax)
    let first = engine.writeCount - shown.count
    rows = zip(first..., shown).map { number, name in
      Row(what: name, has: known.map { number < engine.baseCount || $0.contains(number) })
    }
    omittedCount = first
  }

  var claim: Claim? {
    Claim(
      missingCount == 0
        ? "all nodes know the same"
        : "\(counted(missingCount, "write is", "writes are")) not everywhere: "
          + "who asks one node may not see \(missingCount == 1 ? "it" : "them")", .observation)
  }

  func figure() -> Figure {
    var body: [FigureTable.Row] = [.init(["state"] + states, role: .dim)]
    if !centres.isEmpty {
      body.append(.init(["data centre"] + centres.map { "dc\($0)" }, role: .dim))
    }
    if hintCounts.contains(where: { $0 > 0 }) {
      body.append(.init(["kept for others"] + hintCounts.map { "\($0)" }, role: .dim))
    }
    body += rows.map { row in
      .init(
        [row.what] + row.has.map { $0 ? "✓" : "·" },
        role: row.has.contains(false) ? .warning : .plain)
    }
    return .panel(
      Figure.Panel(
        title: "nodes", subject: family, facts: [topology],
        body: .table(
          FigureTable(
            [.init("write")] + nodes.map { .init($0) }, rows: body, omittedCount: omittedCount,
            omittedWhat: "earlier writes")), claim: claim))
  }
}
