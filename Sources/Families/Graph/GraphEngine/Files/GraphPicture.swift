import EngineAPI

/// A force-directed drawing of a small graph, in which links have similar lengths and nodes repel
/// each other.
///
/// **Source:** Fruchterman, Reingold, "Graph drawing by force-directed placement", 1991.
/// **Differs:** the initial layout is a spiral instead of random, so the same graph gives the same
/// picture.
struct GraphPicture {
  /// A picture with more nodes than this is unreadable.
  static let nodeCountMax = 400
  private static let roundCount = 300
  private static let radius = 24.0
  private static let distance = 120.0
  private static let colors = [
    "#4c8eda", "#f79767", "#57c7e3", "#8dcc93", "#ecb5c9", "#ffc454", "#c990c0", "#d9c8ae",
  ]

  private struct Node {
    var caption: String
    var kind: String
    var x: Double
    var y: Double
  }

  private struct Link {
    var from: Int
    var to: Int
    var type: String
    /// The number of earlier links between the same two nodes.
    var rank: Int
  }

  private var nodes: [Node] = []
  private var links: [Link] = []

  init(_ part: Subgraph, _ store: GraphStore) throws(EngineError) {
    guard part.nodes.count <= Self.nodeCountMax else {
      throw EngineError(
        "LimitExceeded", .limit,
        "a picture can show at most \(Self.nodeCountMax) nodes, but the result has "
          + "\(part.nodes.count)",
        hint: "Add a LIMIT, or export to a .dot or .graphml file, which has no size limit.")
    }
    for (index, number) in part.nodes.numbers.enumerated() {
      let id = NodeID(number: number)
      let (angle, far) = (Double(index) * 2.399963, Double(index + 1).squareRoot())
      nodes.append(
        Node(
          caption: store.caption(of: id), kind: store.labelNames(of: id).first ?? "",
          x: Math.cos(angle) * far * Self.distance / 2, y: Math.sin(angle) * far * Self.distance / 2
        ))
    }
    for number in part.relationships.numbers.sorted() {
      let (start, end) = store.ends(of: RelationshipID(number: number))
      guard let from = part.nodes.index(of: start.number), let to = part.nodes.index(of: end.number)
      else { continue }
      let rank = links.count {
        $0.from == from && $0.to == to || $0.from == to && $0.to == from
      }
      links.append(
        Link(
          from: from, to: to, type: store.type(of: RelationshipID(number: number)), rank: rank))
    }
    layOut()
  }

  private mutating func layOut() {
    for round in 0..<Self.roundCount {
      var moves = [(x: Double, y: Double)](repeating: (0, 0), count: nodes.count)
      func push(_ a: Int, _ b: Int, _ force: (Double) -> Double) {
        let (x, y) = (nodes[a].x - nodes[b].x, nodes[a].y - nodes[b].y)
        let length = max(0.01, (x * x + y * y).squareRoot())
        let strength = force(length) / length
        moves[a].x += x * strength
        moves[a].y += y * strength
        moves[b].x -= x * strength
        moves[b].y -= y * strength
      }
      for a in nodes.indices {
        for b in nodes.indices where b > a { push(a, b) { Self.distance * Self.distance / $0 } }
      }
      for link in links where link.from != link.to && link.rank == 0 {
        push(link.from, link.to) { -$0 * $0 / Self.distance }
      }
      // The step size shrinks each round, so that the layout converges. A weak force pulls nodes to
      // the center.
      let step = Self.distance * (1 - Double(round) / Double(Self.roundCount))
      for index in nodes.indices {
        let (x, y) = (moves[index].x - nodes[index].x * 0.5, moves[index].y - nodes[index].y * 0.5)
        let length = max(0.01, (x * x + y * y).squareRoot())
        nodes[index].x += x / length * min(length, step)
        nodes[index].y += y / length * min(length, step)
      }
    }
  }

  private static func number(_ value: Double) -> String { "\(Int(value.rounded()))" }

  var svg: String {
    let margin = 60.0
    let (left, top) = (
      (nodes.map(\.x).min() ?? 0) - margin, (nodes.map(\.y).min() ?? 0) - margin
    )
    let width = (nodes.map(\.x).max() ?? 0) + margin - left
    let height = (nodes.map(\.y).max() ?? 0) + margin - top
    var lines = [
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"\(Self.number(width))\" "
        + "height=\"\(Self.number(height))\" font-family=\"sans-serif\" font-size=\"10\" "
        + "text-anchor=\"middle\">",
      "<defs><marker id=\"arrow\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" markerWidth=\"8\" "
        + "markerHeight=\"8\" orient=\"auto\"><path d=\"M0 0L8 4L0 8z\" fill=\"#888\"/></marker>"
        + "</defs>",
    ]
    for link in links { lines += text(of: link, left, top) }
    let kinds = Array(Set(nodes.map(\.kind))).sorted()
    for node in nodes {
      let colour = Self.colors[(kinds.firstIndex(of: node.kind) ?? 0) % Self.colors.count]
      let (x, y) = (Self.number(node.x - left), Self.number(node.y - top))
      lines.append(
        "<circle cx=\"\(x)\" cy=\"\(y)\" r=\"\(Self.number(Self.radius))\" fill=\"\(colour)\">"
          + "<title>\(GraphWriter.escaped(node.caption)) \(GraphWriter.escaped(node.kind))</title>"
          + "</circle>")
      let caption = node.caption.count > 12 ? node.caption.prefix(11) + "…" : node.caption[...]
      lines.append(
        "<text x=\"\(x)\" y=\"\(Self.number(node.y - top + 4))\">"
          + "\(GraphWriter.escaped(String(caption)))</text>")
    }
    return (lines + ["</svg>", ""]).joined(separator: "\n")
  }

  /// The SVG for an arrow between two node borders. Parallel links are curved apart.
  private func text(of link: Link, _ left: Double, _ top: Double) -> [String] {
    let (from, to) = (nodes[link.from], nodes[link.to])
    let (x, y) = (from.x - left, from.y - top)
    let type = GraphWriter.escaped(link.type)
    let style = "fill=\"none\" stroke=\"#888\" marker-end=\"url(#arrow)\""
    if link.from == link.to {
      let side = Self.radius + 14 + Double(link.rank) * 10
      return [
        "<path d=\"M\(Self.number(x - 8)) \(Self.number(y - Self.radius + 2))"
          + "C\(Self.number(x - side)) \(Self.number(y - 2 * side)) "
          + "\(Self.number(x + side)) \(Self.number(y - 2 * side)) "
          + "\(Self.number(x + 8)) \(Self.number(y - Self.radius))\" \(style)/>",
        "<text x=\"\(Self.number(x))\" y=\"\(Self.number(y - 1.6 * side))\" fill=\"#555\">"
          + "\(type)</text>",
      ]
    }
    let (dx, dy) = (to.x - from.x, to.y - from.y)
    let length = max(1, (dx * dx + dy * dy).squareRoot())
    let (ux, uy) = (dx / length, dy / length)
    let bend = Double((link.rank + 1) / 2 * 40) * (link.rank % 2 == 0 ? 1 : -1)
    let (mx, my) = (x + dx / 2 - uy * bend, y + dy / 2 + ux * bend)
    let (ex, ey) = (x + dx - ux * Self.radius, y + dy - uy * Self.radius)
    return [
      "<path d=\"M\(Self.number(x + ux * Self.radius)) \(Self.number(y + uy * Self.radius))"
        + "Q\(Self.number(mx)) \(Self.number(my)) \(Self.number(ex)) \(Self.number(ey))\" "
        + "\(style)/>",
      "<text x=\"\(Self.number((mx + x + dx / 2) / 2))\" "
        + "y=\"\(Self.number((my + y + dy / 2) / 2 - 4))\" fill=\"#555\">\(type)</text>",
    ]
  }
}
