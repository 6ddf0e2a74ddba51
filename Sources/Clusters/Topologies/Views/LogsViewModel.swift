import EngineAPI
import Simulation

/// The replicated logs of all nodes, side by side: `\view replication`.
struct LogsViewModel: ViewModel {
  static let entryCountMax = 12

  struct Row: Equatable, Sendable {
    var index: Int
    var what: String
    /// The entry's term on each node, marked with whether it is committed there.
    var terms: [String]
  }

  var family: String
  var nodes: [String]
  var rows: [Row]
  var omittedCount: Int
  /// Entries that some node has and no node has committed.
  var openCount: Int
  /// Nodes with an entry that differs from the committed one at its index.
  var divergedNodes: [String]

  init(_ engine: LogShippingCluster) {
    let members = engine.memberNodes.map { engine.raft[$0] }
    family = engine.family.name
    nodes = engine.memberNodes.map { World<RaftNode>.name($0) }
    let last = members.map(\.log.lastIndex).max() ?? 0
    let first = max(1, last - Self.entryCountMax + 1)
    omittedCount = first - 1
    let commitIndex = members.map(\.commitIndex).max() ?? 0
    openCount = max(0, last - commitIndex)
    divergedNodes = zip(nodes, members).filter { _, node in
      let index = min(node.log.lastIndex, commitIndex)
      guard let entry = engine.committed[index], let term = node.log.term(at: index) else {
        return false
      }
      return entry.term != term
    }.map(\.0)
    rows =
      last < first
      ? []
      : (first...last).map { index in
        let entry =
          engine.committed[index]
          ?? members.lazy.compactMap { $0.log[index] }.max { $0.term < $1.term }
          .map(CommittedLog.Entry.init)
        return Row(
          index: index, what: Self.summary(for: entry, engine.steps),
          terms: members.map { node in
            // A snapshot may have replaced the entry.
            let known = index <= node.log.snapshotIndex ? entry?.term : nil
            guard let term = node.log.term(at: index) ?? known else { return "·" }
            return index <= node.commitIndex ? "\(term)" : "(\(term))"
          })
      }
  }

  private static func summary(for entry: CommittedLog.Entry?, _ steps: StepStore) -> String {
    guard let number = entry?.step else {
      return entry?.isMembershipChange == true ? "membership change" : "no-op of a new leader"
    }
    guard let summary = steps.summary(of: number) else { return "a statement" }
    return "\(summary.label) (\(summary.sizeBytes) B)"
  }

  var claim: Claim? {
    if !divergedNodes.isEmpty {
      return Claim(
        "the leader will overwrite the conflicting entries on "
          + divergedNodes.joined(separator: " and "), .observation)
    }
    return Claim(
      openCount == 0
        ? "every entry is committed, so a failover would lose nothing"
        : "\(counted(openCount, "entry is", "entries are")) not committed, so a failover could "
          + "lose \(openCount == 1 ? "it" : "them")", .observation)
  }

  func figure() -> Figure {
    let tableRows = rows.map { row in
      let terms = row.terms.map { term in
        FigureText(term, term == "·" ? .dim : term.hasPrefix("(") ? .warning : .good)
      }
      return FigureTable.Row(styled: [FigureText("\(row.index)")] + terms + [FigureText(row.what)])
    }
    let meaning = "the entry's term on this node; in parentheses until it is committed there"
    let table = FigureTable(
      [.init("entry", alignsRight: true)]
        + nodes.map { .init($0, alignsRight: true, meaning: meaning) }
        + [.init("content", meaning: "the statement, and the size of its disk writes")],
      rows: tableRows, omittedCount: omittedCount, omittedWhat: "earlier entries")
    return .panel(
      Figure.Panel(
        title: "replication", subject: family, facts: ["number = term", "(n) = not committed"],
        body: .table(table), claim: claim,
        keys: [.init("x", "stop", "\\stop n", isDraft: true), .init("h", "heal", "\\heal")],
        participants: nodes))
  }
}
