import EngineAPI

/// How a node is stored: its labels, its properties and its adjacency lists.
struct StoreViewModel: ViewModel {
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
      store.outgoing[index].links.prefix(Self.linkCountMax).map { ($0, true) }
      + store.incoming[index].links.prefix(Self.linkCountMax).map { ($0, false) }
    links = all.prefix(Self.linkCountMax).map { link, isOutgoing in
      Link(
        relationship: link.relationship, type: store.types[link.type], isOutgoing: isOutgoing,
        neighbour: link.neighbor)
    }
  }

  var claim: Claim? {
    Claim(
      "each entry holds its neighbor's ID, so a hop does not need an index lookup "
        + "(index-free adjacency)",
      .rule(source: "Robinson, Webber, Eifrem: Graph Databases, Native Graph Storage"))
  }

  func figure() -> Figure {
    let rows = links.map { link in
      FigureTable.Row(
        [
          "\(link.relationship)", link.isOutgoing ? "out" : "in", link.type,
          "node \(link.neighbour)",
        ], item: "\(link.neighbour)")
    }
    let total = outgoingCount + incomingCount
    return .panel(
      Figure.Panel(
        title: "store", subject: "cypher:node \(node)",
        facts: ["\(outgoingCount) out", "\(incomingCount) in"],
        body: .stack([
          .notes([
            FigureNote("labels", "\(labels.isEmpty ? "none" : labels.joined(separator: ", "))"),
            FigureNote(
              "properties", "\(Excerpt.line(of: Array(properties.utf8)[...], lengthMax: 400))"),
          ]),
          .table(
            FigureTable(
              [.init("rel", alignsRight: true), .init("list"), .init("type"), .init("neighbor")],
              rows: rows, omittedCount: total - links.count, omittedWhat: "relationships")),
        ]), claim: claim,
        keys: [.init("f", "follow", "\\view cypher.store \(Figure.Key.selection)")]))
  }
}
