import EngineAPI

/// A node, what it is linked to, and what that is linked to.
///
///     (Ann:Person) ◉
///     ├─KNOWS─▶ (Bob:Person)
///     │  └─LIKES─▶ (Jazz:Genre)
///     └◀─KNOWS─ (Cat:Person)
struct NeighbourhoodSnapshot: Snapshot {
  /// A node has so many branches; of more it is said how many.
  static let branchCountMax = 6
  static let lineCountMax = 14

  struct Branch: Equatable {
    var type: String
    var isOutgoing: Bool
    var node: String
    /// Drawn elsewhere already.
    var isKnown: Bool
    var branches: [Branch] = []
    var omittedCount = 0
  }

  var centre: String
  var number: UInt32
  var degree: Int
  var branches: [Branch] = []
  var omittedCount = 0
  /// Nobody has an open transaction: other sessions see the same.
  var isCommitted: Bool

  init(around node: NodeID, depth: Int, in store: GraphStore, isCommitted: Bool) {
    self.isCommitted = isCommitted
    centre = Self.text(of: node, in: store)
    number = node.number
    degree = Self.links(of: node, in: store).count
    var known: Set<UInt32> = [node.number]
    var room = Self.lineCountMax
    (branches, omittedCount) = Self.branches(of: node, depth, in: store, &known, &room, from: nil)
  }

  /// A name if there is one, and labels.
  private static func text(of node: NodeID, in store: GraphStore) -> String {
    let properties = store.map(of: store.properties(of: node))
    let name =
      ["name", "title", "id"].compactMap { properties[$0] }.first ?? properties.entries.first?.value
    let labels = store.labelNames(of: node).map { ":" + $0 }.joined()
    return "(\(name.map(ValueText.plain) ?? "\(node.number)")\(labels))"
  }

  private static func links(of node: NodeID, in store: GraphStore) -> [(
    AdjacencyList.Link, isOutgoing: Bool
  )] {
    store.outgoing[Int(node.number)].links.map { ($0, true) }
      + store.incoming[Int(node.number)].links.filter { $0.neighbour != node.number }.map {
        ($0, false)
      }
  }

  private static func branches(
    of node: NodeID, _ depth: Int, in store: GraphStore, _ known: inout Set<UInt32>,
    _ room: inout Int,
    from relationship: UInt32?
  ) -> ([Branch], Int) {
    let all = links(of: node, in: store).filter { $0.0.relationship != relationship }
    let shown = all.prefix(min(branchCountMax, max(0, room)))
    room -= shown.count
    var branches = shown.map { link, isOutgoing in
      Branch(
        type: store.types[link.type], isOutgoing: isOutgoing,
        node: text(of: NodeID(number: link.neighbour), in: store),
        isKnown: !known.insert(link.neighbour).inserted)
    }
    if depth > 1 {
      for (index, (link, _)) in shown.enumerated() where !branches[index].isKnown {
        let next = NodeID(number: link.neighbour)
        (branches[index].branches, branches[index].omittedCount) = Self.branches(
          of: next, depth - 1, in: store, &known, &room, from: link.relationship)
      }
    }
    return (branches, all.count - shown.count)
  }

  var claim: Claim? {
    let words =
      "a step from here looks at \(counted(degree, "relationship")), and at no index"
    guard isCommitted else { return Claim(words, .observation) }
    return Claim(
      words,
      shownBy: [
        .run(
          "MATCH (n)-[r]-() WHERE id(n) = \(number) RETURN count(r) AS count;",
          due: "\(degree)")
      ])
  }

  func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: "graph", subject: "cypher",
        facts: ["node \(number)", counted(degree, "relationship")],
        body: .tree(
          FigureTree(centre + " ◉", role: .accent, children: Self.trees(branches, omittedCount))),
        claim: claim))
  }

  private static func trees(_ branches: [Branch], _ omittedCount: Int) -> [FigureTree] {
    branches.map { branch in
      let arrow = branch.isOutgoing ? "─\(branch.type)─▶" : "◀─\(branch.type)─"
      return FigureTree(
        "\(arrow) \(branch.node)\(branch.isKnown ? " ↺" : "")",
        role: branch.isKnown ? .dim : .plain,
        children: trees(branch.branches, branch.omittedCount))
    } + (omittedCount > 0 ? [FigureTree("… \(omittedCount) more", role: .dim)] : [])
  }
}
