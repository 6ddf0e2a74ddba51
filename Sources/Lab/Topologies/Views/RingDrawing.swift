import EngineAPI

/// The token ring as a circle. The lowest token is at the top, and tokens increase clockwise. Each
/// range has the color of the node whose token ends it.
struct RingDrawing {
  private typealias Mark = (position: Double, node: RingSnapshot.Node)

  /// With more tokens than this, only one token of each node is labeled.
  private static let labeledCountMax = 10

  let nodes: [RingSnapshot.Node]
  let key: RingSnapshot.Key?
  let replicationFactor: Int?

  private static func position(of token: Int64) -> Double { Double(token) / 0x1p64 + 0.5 }

  var figure: Figure {
    let marks = nodes.flatMap { node in node.tokens.map { Mark(Self.position(of: $0), node) } }
      .sorted { $0.position < $1.position }
    var points = labeled(marks).map { position, node in
      FigureRing.Point(at: position, node.symbol, label: node.name, role: node.color)
    }
    if let key {
      points.append(.init(at: Self.position(of: key.token), "◆", label: "", role: .accent))
    }
    let upCount = nodes.count { $0.role != .bad }
    var center = replicationFactor.map { [FigureText("RF \($0)", .plain)] } ?? []
    center.append(
      FigureText("\(upCount) of \(nodes.count) up", upCount == nodes.count ? .good : .warning))
    if marks.count > nodes.count { center.append(FigureText("\(marks.count) tokens", .dim)) }
    // A joining node owns no range yet.
    let owners = marks.filter { !$0.node.state.hasSuffix("joining") }
    return .circle(FigureRing(arcs: arcs(endingAt: owners), points: points, center: center))
  }

  private func arcs(endingAt marks: [Mark]) -> [Arc] {
    guard let first = marks.first else { return [] }
    let ends = marks + [Mark(1, first.node)]
    return zip([0] + marks.map(\.position), ends).filter { $0 < $1.position }.map { start, end in
      Arc(from: start, to: end.position, label: end.node.name, role: end.node.color)
    }
  }

  /// Of many tokens, those that spread the labels most evenly.
  private func labeled(_ marks: [Mark]) -> [Mark] {
    guard marks.count > Self.labeledCountMax else { return marks }
    return nodes.enumerated().compactMap { index, node in
      func distance(_ mark: Mark) -> Double {
        let gap = abs(mark.position - Double(index) / Double(nodes.count))
        return min(gap, 1 - gap)
      }
      return marks.filter { $0.node.name == node.name }.min { distance($0) < distance($1) }
    }
  }
}

extension RingSnapshot.Node {
  var symbol: Character { role == .bad ? "○" : "●" }
  var color: Figure.Role { role == .bad ? .bad : .actor(name) }
}

extension Figure.Key {
  /// For a table whose rows are nodes.
  static let nodeFaults: [Figure.Key] = [
    .init("x", "stop node", "\\stop {}"), .init("s", "start", "\\start {}"),
    .init("p", "partition", "\\partition {}"), .init("h", "heal", "\\heal"),
  ]
  static let addNode = Figure.Key("a", "add node", "\\join")
  static let wait = Figure.Key("w", "wait 10 s", "\\advance 10s")
}
