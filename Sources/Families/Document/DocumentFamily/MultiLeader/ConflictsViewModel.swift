import DocumentEngine
import EngineAPI

/// `\view doc.conflicts`: the leaves of the revision trees that have branched.
struct ConflictsViewModel: ViewModel {
  struct Version: Equatable, Sendable {
    var revision: String
    var parent: String?
    var writtenOn: String
    /// Extended JSON; nil for a deletion.
    var body: String?
  }

  struct Conflict: Equatable, Sendable {
    var item: String
    /// The nodes that have exactly these versions.
    var nodes: [String]
    /// Why the first of the versions wins.
    var reason: String
    var versions: [Version]
  }

  private static let shownCountMax = 20

  var conflictCount: Int
  var conflicts: [Conflict] = []
  var haveConverged: Bool
  var nodes: [String]

  init(_ leaders: [LeaderNode], haveConverged: Bool) {
    let items = Set(leaders.flatMap(\.trees.conflicts)).sorted()
    (conflictCount, self.haveConverged) = (items.count, haveConverged)
    nodes = leaders.map { "n\($0.id + 1)" }
    for item in items.prefix(Self.shownCountMax) {
      let start = conflicts.count
      for (name, leader) in zip(nodes, leaders) where leader.trees.conflicts.contains(item) {
        let leaves = leader.trees.leaves(of: item)
        let versions = leaves.map { Self.version($0, in: leader.trees) }
        if let index = conflicts[start...].firstIndex(where: { $0.versions == versions }) {
          conflicts[index].nodes.append(name)
          continue
        }
        let rule = leaves[0].generation > leaves[1].generation ? "more edits" : "higher hash"
        let reason = leaves[1].body == nil ? "not deleted" : rule
        conflicts.append(.init(item: item.text, nodes: [name], reason: reason, versions: versions))
      }
    }
  }

  private static func version(_ leaf: Revision, in trees: RevisionStore) -> Version {
    Version(
      revision: leaf.name, parent: leaf.parents.first.flatMap { trees[$0]?.name },
      writtenOn: "n\(Revision.node(of: leaf.id.writer) + 1)",
      body: leaf.body.map { ExtendedJSONWriter.text(of: .document($0.removing("_id"))) })
  }

  var claim: Claim? {
    let none =
      haveConverged
      ? "no document on \(nodes.joined(separator: ", ")) has conflicting revisions"
      : "no conflict is known yet, but some revisions have not been replicated"
    let some = "queries return only the winner, and the next change ends the conflict"
    return Claim(conflictCount == 0 ? none : some, .observation)
  }

  func figure() -> Figure {
    let headings: [FigureTable.Heading] = [
      .init("revision", meaning: "the number of edits, and a hash"),
      .init("parent", isOptional: true, meaning: "the revision that was edited"),
      .init("by", meaning: "the node that accepted the write"), .init("result"), .init("contents"),
    ]
    var rows: [FigureTable.Row] = []
    for conflict in conflicts {
      rows.append(.divider("\(conflict.item) on \(conflict.nodes.joined(separator: " "))"))
      for (index, version) in conflict.versions.enumerated() {
        var cells = [version.revision, version.parent ?? "-", version.writtenOn].map {
          FigureText($0)
        }
        cells.append(index == 0 ? .init("wins: \(conflict.reason)", .good) : .init("loses", .bad))
        rows.append(.init(styled: cells + [FigureText(version.body ?? "(deleted)")]))
      }
    }
    let table = FigureTable(
      headings, rows: rows, omittedCount: max(0, conflictCount - Self.shownCountMax),
      omittedWhat: "more conflicts")
    return .panel(
      Figure.Panel(
        title: "conflicts", subject: "doc", facts: [counted(conflictCount, "conflict")],
        body: rows.isEmpty ? .stack([]) : .table(table), claim: claim, participants: nodes))
  }
}

extension CollectionItem {
  var text: String {
    switch kind {
    case .options: "the collection \(namespace.text)"
    case .index: "the index \(id.text ?? "") of \(namespace.text)"
    case .document: "\(namespace.text) _id \(ExtendedJSONWriter.text(of: id))"
    }
  }
}
