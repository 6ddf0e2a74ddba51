import EngineAPI

/// The token ring as a circle, and the clockwise walk from a key to its replicas. The lowest token
/// is at the top. Each range has the color of the node whose token ends it.
///
/// Invariants:
/// 1. A node's symbols stand at its tokens, whatever the key.
/// 2. The walk meets the tokens in their order on the ring, and ends at the last replica.
struct RingDrawing {
  private typealias Mark = (position: Double, token: Int64, node: RingViewModel.Node)

  /// More tokens have no labels, and still more no ticks, which would cover the circle.
  private static let tokenCountMax = (labeled: 10, ticked: 20)
  /// A longer run of skipped tokens is abbreviated.
  private static let skipCountMax = 2

  let nodes: [RingViewModel.Node]
  let key: RingViewModel.Key?
  let replicationFactor: Int?
  /// Further keys, which get a dot each.
  var storedKeys: [(text: String, token: Int64)] = []
  /// A node whose range is emphasized instead of the key's walk.
  var newNode: String?

  static func position(of token: Int64) -> Double { Double(token) / 0x1p64 + 0.5 }

  private var marks: [Mark] {
    nodes.flatMap { node in node.tokens.map { Mark(Self.position(of: $0), $0, node) } }
      .sorted { $0.token < $1.token }
  }

  /// A joining node owns no range yet.
  private var owners: [Mark] { marks.filter { !$0.node.state.hasSuffix("joining") } }

  /// The tokens from the key to its last replica. A token is skipped if its node has been met, or
  /// if the replication strategy passes over it.
  private var steps: [(mark: Mark, number: Int?)] {
    guard let key, case let owners = owners, !owners.isEmpty else { return [] }
    var wanted = Set(key.replicas.map(\.name)).intersection(owners.map(\.node.name))
    let (first, count) = (owners.firstIndex { $0.token >= key.token } ?? 0, wanted.count)
    var steps: [(mark: Mark, number: Int?)] = []
    for mark in owners[first...] + owners[..<first] where !wanted.isEmpty {
      steps.append((mark, wanted.remove(mark.node.name).map { _ in count - wanted.count }))
    }
    return steps
  }

  // MARK: - The circle

  func circle(rows: Int = 9) -> Figure {
    let marks = marks
    let isLabeled = marks.count <= Self.tokenCountMax.labeled
    var points: [FigureRing.Point] = []
    if isLabeled {
      points = marks.map {
        .init(at: $0.position, $0.node.symbol, label: $0.node.name, role: $0.node.color)
      }
    }
    if let key {
      points.append(
        .init(at: Self.position(of: key.token), "◆", label: Self.label(key.text), role: .accent))
    }
    func addDot(at position: Double, label: String, _ role: Figure.Role) {
      var point = FigureRing.Point(at: position, "•", label: label, role: role)
      point.isOptional = true
      points.append(point)
    }
    if isLabeled {
      for key in storedKeys {
        addDot(at: Self.position(of: key.token), label: Self.label(key.text), .dim)
      }
    } else if marks.count <= Self.tokenCountMax.ticked {
      // The ticks leave the walk's arc visible.
      let walked = Set(steps.map(\.mark.token))
      for mark in marks where !walked.contains(mark.token) {
        addDot(at: mark.position, label: "", mark.node.color)
      }
    }
    var ring = FigureRing(
      arcs: arcs(endingAt: owners), points: points,
      center: center(tokenCount: marks.count, isSmall: rows <= 7))
    ring.walk = newRange ?? walkedArc
    ring.rowCount = rows
    return .circle(ring)
  }

  /// A longer label would move the circle.
  private static func label(_ key: String) -> String { key.utf8.count <= 2 ? key : "" }

  private func center(tokenCount: Int, isSmall: Bool) -> [FigureText] {
    let upCount = nodes.count { $0.role != .bad }
    var center = replicationFactor.map { [FigureText("RF \($0)", .plain)] } ?? []
    // A real cluster's system tables list the members, but not their health.
    if !nodes.contains(where: { $0.state == "member" }) {
      let text = "\(upCount)\(isSmall ? "/" : " of ")\(nodes.count) up"
      center.append(FigureText(text, upCount == nodes.count ? .good : .warning))
    }
    guard tokenCount > nodes.count, !isSmall else { return center }
    return center + [FigureText("\(tokenCount) tokens", .dim)]
  }

  private var walkedArc: Arc? {
    guard let key, let last = steps.last else { return nil }
    return Arc(from: Self.position(of: key.token), to: last.mark.position, label: "")
  }

  private var newRange: Arc? {
    let marks = marks
    let own = marks.indices.filter { marks[$0].node.name == newNode }
    guard own.count == 1, marks.count > 1 else { return nil }
    let before = marks[(own[0] + marks.count - 1) % marks.count]
    return Arc(from: before.position, to: marks[own[0]].position, label: "")
  }

  /// The node that owned the range of ``newNode``; nil if that has several ranges.
  var formerOwner: String? {
    let marks = marks
    guard newRange != nil, let index = marks.firstIndex(where: { $0.node.name == newNode }) else {
      return nil
    }
    return marks[(index + 1) % marks.count].node.name
  }

  private func arcs(endingAt marks: [Mark]) -> [Arc] {
    guard let first = marks.first else { return [] }
    let ends = marks + [Mark(1, .max, first.node)]
    return zip([0] + marks.map(\.position), ends).filter { $0 < $1.position }.map { start, end in
      Arc(from: start, to: end.position, label: end.node.name, role: end.node.color)
    }
  }

  // MARK: - The walk, unrolled

  /// The tokens that the walk meets, and under each its number among the replicas.
  ///
  ///     ◆──●n3──○n3──●n5──●n1──▶
  ///        1st  skip 2nd  3rd
  /// - Parameter isShort: the skipped tokens have no names, and there are no numbers.
  /// - Parameter columnsMax: a longer walk lists only the replicas, and can be wrapped.
  func walk(isShort: Bool = false, columnsMax: Int = .max) -> [FigureText] {
    let steps = steps
    guard !steps.isEmpty else { return [] }
    let rule = isShort ? "─" : "──"
    var (line, numbers, skipCount) = (FigureText("◆", .accent), " ", 0)
    for (mark, number) in steps {
      skipCount = number == nil ? skipCount + 1 : 0
      let isAbbreviated = skipCount > (isShort ? 0 : Self.skipCountMax)
      guard skipCount <= (isShort ? 1 : Self.skipCountMax + 1) else { continue }
      let text =
        isAbbreviated ? (isShort ? "○" : "○…") : (number == nil ? "○" : "●") + mark.node.name
      line.append(rule, .dim)
      numbers += String(repeating: " ", count: max(1, line.plain.count - numbers.count))
      numbers += number.map(Self.ordinal) ?? (isAbbreviated ? "" : "skip")
      line.append(text, number == nil ? .dim : mark.node.color)
    }
    line.append(rule + "▶", .dim)
    guard line.plain.count <= columnsMax else {
      let nodes = steps.filter { $0.number != nil }.map(\.mark.node)
      let names = nodes.map { FigureText("●" + $0.name, $0.color) }
      return [FigureText(joining: [FigureText("◆", .accent)] + names)]
    }
    return isShort ? [line] : [line, FigureText(numbers, .dim)]
  }

  private static func ordinal(_ number: Int) -> String {
    "\(number)" + (number <= 3 ? ["st", "nd", "rd"][number - 1] : "th")
  }
}

extension RingViewModel.Node {
  var symbol: Character { role == .bad ? "○" : "●" }
  var color: Figure.Role { role == .bad ? .bad : .participant(name) }
}

extension Figure.Key {
  /// The fault injection keys of a table whose rows are nodes.
  static let nodeFaults: [Figure.Key] = [
    .init("x", "stop node", "\\stop {}", isDraft: true), .init("s", "start", "\\start {}"),
    .init("p", "partition", "\\partition {}"), .init("h", "heal", "\\heal"),
  ]
  static let addNode = Figure.Key("a", "add node", "\\join")
  static let wait = Figure.Key("w", "wait 10 s", "\\advance 10s")
}
