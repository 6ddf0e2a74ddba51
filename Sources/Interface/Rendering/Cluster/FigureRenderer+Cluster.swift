import EngineAPI

extension FigureRenderer {
  /// Without a height to fill, this many messages and events are drawn.
  private static let printedCounts = (messages: 4, events: 6)

  /// Draws boxes, the links and messages between them, and then notes and events.
  ///
  ///     ┌ n1 ✗ down ┄┄┐ ┌ n2 follower ┐ ┏ n3 ★ leader ┓
  ///     ┊ log ■■✗   3 ┊ │ log ■■·   2 │ ┃ log ■■□   3 ┃
  ///     └┄┄┄┄┄┄┬┄┄┄┄┄┄┘ └──────┬──────┘ ┗━━━━━━┯━━━━━━┛
  ///            ✗┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄●───────────────●
  ///            ┊               │ AppendEntries │
  ///            ┊               │······◀━━━━━━━━┤
  ///
  /// In a pane, the boxes and messages keep their rows from frame to frame.
  func lines(of cluster: FigureCluster) -> [StyledLine] {
    guard !cluster.nodes.isEmpty else { return [] }
    let grid = NodeGrid(cluster.nodes, width: width)
    let wires = ClusterWires(cluster, columns: grid.wireColumns, width: width)
    let links = wires.linkLines(showsNames: grid.rows.count > 2)
    let notes = lines(of: cluster.clientNotes + cluster.cutNotes + cluster.notes)
    // A message takes two lines. Room for one, and for a note, comes before the boxes' rows.
    let contentCount = height.map { min(grid.contentCount, ($0 - 4) / grid.rows.count - 2) }
    guard contentCount ?? .max >= min(2, grid.contentCount), grid.hasRoomForWires else {
      let lines = grid.listLines + notes
      return lines + eventLines(cluster.events, countMax: height.map { $0 - lines.count })
    }
    let (upper, lower) = grid.lines(contentCount: contentCount ?? grid.contentCount)
    var lines = upper + links
    if let height {
      let free = height - upper.count - lower.count - 1
      let count = max(2, min(14, (free - 1) / 4 * 2)) + 1 - links.count
      lines += wires.messageLines(countMax: max(1, count / 2), paddedTo: count)
    } else {
      lines += wires.messageLines(countMax: Self.printedCounts.messages, paddedTo: 0)
    }
    // The messages give way to the notes.
    if let height, lines.count + lower.count + notes.count > height {
      lines = upper + links
      if lines.count + lower.count + notes.count > height { return grid.listLines + notes }
    }
    lines += lower
    let legend = legendLines(cluster.legend)
    if height.map({ lines.count + legend.count + notes.count + 2 <= $0 }) ?? true {
      lines += legend
    }
    let room = height.map { $0 - lines.count - notes.count }
    let events = eventLines(cluster.events, countMax: room.map { $0 > 5 ? $0 - 1 : $0 })
    let gap = max(0, (height ?? 0) - lines.count - events.count - notes.count)
    return lines + events + Array(repeating: StyledLine(), count: gap) + notes
  }

  /// The rows that a cluster's boxes and one message take beyond its list of nodes.
  func boxRowCount(of cluster: FigureCluster) -> Int {
    guard !cluster.nodes.isEmpty else { return 0 }
    let grid = NodeGrid(cluster.nodes, width: width)
    guard grid.hasRoomForWires else { return 0 }
    let hasNotes = !(cluster.clientNotes + cluster.cutNotes + cluster.notes).isEmpty
    let count = grid.rows.count * (grid.contentCount + 2) + (hasNotes ? 3 : 4)
    return max(0, count - cluster.nodes.count)
  }

  private func legendLines(_ legend: [FigureText]) -> [StyledLine] {
    var lines: [StyledLine] = []
    for item in legend.map({ StyledLine($0, .dim) }) {
      if let last = lines.last, last.columns + 3 + item.columns <= width {
        lines[lines.count - 1].append(item.indented(by: 3))
      } else {
        lines.append(item)
      }
    }
    return lines.map { $0.indented(by: max(0, width - $0.columns) / 2) }
  }

  /// The newest events that fit, under a rule if there is room for one.
  private func eventLines(_ events: [FigureNote], countMax: Int?) -> [StyledLine] {
    let hasRule = countMax ?? .max > 3 && !events.isEmpty
    let events = events.suffix(max(0, countMax ?? Self.printedCounts.events))
    let timeColumns = events.map { TextWidth.columns(of: $0.label) }.max() ?? 0
    var lines: [StyledLine] = []
    for event in events.reversed() {
      let time = StyledLine(event.label, .dim)
      var line = time.indented(by: timeColumns - time.columns)
      line.append(StyledLine(event.text).indented(by: 2))
      let wrapped = line.wrapped(to: width, hanging: timeColumns + 2)
      guard lines.count + wrapped.count + (hasRule ? 1 : 0) <= countMax ?? .max else { break }
      lines = wrapped + lines
    }
    let rule = StyledLine("events " + String(repeating: "┄", count: width - 7), .dim)
    return hasRule ? [rule] + lines : lines
  }

  /// Stacks figures. A cluster gets the height that the others leave.
  func lines(stacking figures: [Figure]) -> [StyledLine] {
    guard height != nil, let index = figures.firstIndex(where: \.fillsHeight) else {
      return figures.flatMap { lines(of: $0) }
    }
    let above = figures[..<index].flatMap { lines(of: $0) }
    let below = figures[(index + 1)...].flatMap { lines(of: $0) }
    return above + shortened(by: above.count + below.count).lines(of: figures[index]) + below
  }
}

extension Figure {
  /// Whether the figure adapts to the height of its pane, instead of scrolling.
  var fillsHeight: Bool { cluster != nil }

  /// Its picture of a cluster, if it has one.
  package var cluster: FigureCluster? {
    switch self {
    case .cluster(let cluster): cluster
    case .stack(let parts): parts.lazy.compactMap(\.cluster).first
    default: nil
    }
  }
}

extension FigureCluster {
  fileprivate var clientNotes: [FigureNote] {
    clients.enumerated().map { index, client in
      let target: FigureText = client.node.map { " \("→", .dim) \(nodes[$0].name)" } ?? ""
      let name = FigureText(client.name, .participant(client.name))
      return FigureNote(
        index > 0 ? "" : agreeing(clients.count, "client"),
        "\(name)\(target)  \(client.request)  \(client.status)")
    }
  }

  /// Nodes that are cut off from the same nodes are listed together, and each cut only once.
  fileprivate var cutNotes: [FigureNote] {
    guard !cuts.isEmpty else { return [] }
    let all = Set(cuts)
    let oneWay = cuts.filter { !all.contains(Link(from: $0.to, to: $0.from)) }
    let unreachable = nodes.indices.map { one in
      nodes.indices.filter {
        all.contains(Link(from: one, to: $0)) && all.contains(Link(from: $0, to: one))
      }
    }
    func names(_ group: [Int]) -> String { group.map { nodes[$0].name }.joined(separator: " ") }
    var (texts, listed) = ([FigureText](), Set<Int>())
    for node in nodes.indices where !listed.contains(node) {
      let others = unreachable[node].filter { !listed.contains($0) }
      guard !others.isEmpty else { continue }
      let group = nodes.indices.filter { unreachable[$0] == unreachable[node] }
      listed.formUnion(group)
      texts.append("\(names(group)) \("╳", .bad) \(names(others))")
    }
    texts += oneWay.map { "\(nodes[$0.from].name) \("cannot send to", .bad) \(nodes[$0.to].name)" }
    return [FigureNote("partition", FigureText(joining: texts, separator: "; "))]
  }
}
