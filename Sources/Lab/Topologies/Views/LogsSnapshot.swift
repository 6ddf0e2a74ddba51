import EngineAPI
import Simulation

/// The logs of all nodes: `\view replication`.
struct LogsSnapshot: Snapshot {
  static let entryCountMax = 12

  struct Row: Equatable, Sendable {
    var index: Int
    var what: String
    /// The term of the entry at each node, and whether it is committed there.
    var terms: [String]
  }

  var family: String
  var nodes: [String]
  var rows: [Row]
  var omittedCount: Int
  /// At somebody's, and not committed by anybody.
  var openCount: Int

  init(_ engine: ReplicatedEngine) {
    let members = engine.present.nodes.map { engine.world.members[$0].node }
    family = engine.family.name
    nodes = engine.present.nodes.map { World<RaftNode>.name($0) }
    let last = members.map(\.log.lastIndex).max() ?? 0
    let first = max(1, last - Self.entryCountMax + 1)
    omittedCount = first - 1
    openCount = max(0, last - (members.map(\.commitIndex).max() ?? 0))
    rows =
      last < first
      ? []
      : (first...last).map { index in
        let entry =
          engine.committed[index]
          ?? members.lazy.compactMap { $0.log[index] }.max { $0.term < $1.term }
          .map(CommittedLog.Entry.init)
        return Row(
          index: index, what: Self.words(for: entry, engine.steps),
          terms: members.map { node in
            // The beginning of a log gives way to what came of it.
            let known = index <= node.log.snapshotIndex ? entry?.term : nil
            guard let term = node.log.term(at: index) ?? known else { return "·" }
            return index <= node.commitIndex ? "\(term)" : "(\(term))"
          })
      }
  }

  private static func words(for entry: CommittedLog.Entry?, _ steps: StepStore) -> String {
    guard let number = entry?.step else {
      return entry?.isAboutMembers == true ? "says who takes part" : "begins a term"
    }
    guard let summary = steps.summary(of: number) else { return "a statement" }
    return "\(summary.label) (\(summary.sizeBytes) B)"
  }

  var claim: Claim? {
    Claim(
      openCount == 0
        ? "everything is committed: no failover loses it"
        : "\(counted(openCount, "entry is", "entries are")) not committed: a new leader "
          + "may not have \(openCount == 1 ? "it" : "them")", .observation)
  }

  func figure() -> Figure {
    let table = FigureTable(
      [.init("entry", alignsRight: true)] + nodes.map { .init($0, alignsRight: true) }
        + [.init("what was done to the disk")],
      rows: rows.map { .init(["\($0.index)"] + $0.terms + [$0.what]) },
      omittedCount: omittedCount, omittedWhat: "earlier entries")
    return .panel(
      Figure.Panel(
        title: "replication", subject: family, facts: ["number = term", "(n) = not committed"],
        body: .table(table), claim: claim))
  }
}
