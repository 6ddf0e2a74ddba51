import EngineAPI

/// How a node is kept: its labels and properties, and the list of links that a traversal follows.
struct StoreSnapshot: Snapshot {
  static let linkCountMax = 8

  struct Link: Equatable {
    var relationship: UInt32
    var type: String
    var isOutgoing: Bool
    var neighbour: UInt32
  }

  var node: UInt32
  var labels: [String]
  var properties: String
  var outgoingCount: Int
  var incomingCount: Int
  var links: [Link]

  init(of node: NodeID, in store: GraphStore) {
    self.node = node.number
    let index = Int(node.number)
    labels = store.labelNames(of: node)
    properties = ValueText.text(of: .map(store.map(of: store.properties(of: node))))
    outgoingCount = store.outgoing[index].links.count
    incomingCount = store.incoming[index].links.count
    let all =
      store.outgoing[index].links.map { ($0, true) }
      + store.incoming[index].links.map { ($0, false) }
    links = all.prefix(Self.linkCountMax).map { link, isOutgoing in
      Link(
        relationship: link.relationship, type: store.types[link.type], isOutgoing: isOutgoing,
        neighbour: link.neighbour)
    }
  }

  var claim: Claim? {
    Claim(
      "a link names the node at its other end, so a step needs no search, however large the graph "
        + "is",
      .rule(source: "Robinson, Webber, Eifrem: Graph Databases, Native Graph Storage"))
  }

  func figure() -> Figure {
    let rows = links.map { link in
      FigureTable.Row([
        link.isOutgoing ? "out" : "in", "\(link.relationship)", link.type, "node \(link.neighbour)",
      ])
    }
    let total = outgoingCount + incomingCount
    return .panel(
      Figure.Panel(
        title: "store", subject: "cypher:node \(node)",
        facts: ["\(outgoingCount) out", "\(incomingCount) in"],
        body: .stack([
          .text("labels      " + (labels.isEmpty ? "none" : labels.joined(separator: ", "))),
          .text("properties  " + Excerpt.line(of: Array(properties.utf8)[...], lengthMax: 64)),
          .table(
            FigureTable(
              [.init("list"), .init("rel", alignsRight: true), .init("type"), .init("leads to")],
              rows: rows, omittedCount: total - links.count, omittedWhat: "links")),
        ]), claim: claim))
  }
}
