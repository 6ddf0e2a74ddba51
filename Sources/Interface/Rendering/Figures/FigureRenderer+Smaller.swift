import EngineAPI

/// The forms of drawings for the point and the context of a pane.
extension FigureRenderer {
  /// A drawing of at most this many lines needs no smaller form.
  private var drawingRowsMax: Int { worth == .point ? 4 : 9 }

  /// - Returns: nil if the whole figure is drawn.
  func smallerForm(of figure: Figure, rowCount: Int) -> [StyledLine]? {
    guard worth != .detail, rowCount > drawingRowsMax else { return nil }
    let forms: [[StyledLine]]
    switch figure {
    case .circle(let ring) where worth == .point: forms = [[unrolled(ring)]]
    case .tree(let tree): forms = [3, 2, 1].map { lines(of: tree.folded(below: $0)) }
    case .layers(let tree): forms = [lines(ofLevels: tree)]
    case .lanes(let lanes):
      forms = [lines(of: lanes.filter { !$0.marks.isEmpty }.map(\.withoutNote))]
    default: return nil
    }
    return forms.first { $0.count <= drawingRowsMax } ?? forms.last
  }

  /// A ring as a line. Its points keep their order, but are spread evenly, so that all are named.
  private func unrolled(_ ring: FigureRing) -> StyledLine {
    let points = ring.points.filter { !$0.isOptional }.sorted { $0.position < $1.position }
    guard points.contains(where: { !$0.label.isEmpty }) else { return ticks(of: ring) }
    let texts = points.map { "\($0.symbol)\(VisibleText.line($0.label))" }
    let free = width - 7 - texts.reduce(0) { $0 + TextWidth.columns(of: $1) }
    let gap = String(repeating: glyphs.rule, count: max(0, free / (points.count + 1)))
    var line = StyledLine("ring " + glyphs.laneStart + gap, .dim)
    for (point, text) in zip(points, texts) {
      line.append(text, point.role)
      line.append(gap, .dim)
    }
    line.append(glyphs.laneEnd, .dim)
    return line
  }

  /// A ring without labels as a line, with each point at its position.
  private func ticks(of ring: FigureRing) -> StyledLine {
    let count = width - 7
    var line = StyledLine("ring " + glyphs.laneStart, .dim)
    for column in 0..<count {
      let point = ring.points.first { min(count - 1, Int($0.position * Double(count))) == column }
      line.append(point.map { String($0.symbol) } ?? glyphs.rule, point?.role ?? .dim)
    }
    line.append(glyphs.laneEnd, .dim)
    return line
  }

  /// One line for each level: its marked node, or its first one, and the number of others.
  private func lines(ofLevels tree: LayeredTree) -> [StyledLine] {
    var level = [tree.root]
    let notes = tree.levels.compactMap { name -> FigureNote? in
      defer { level = level.flatMap(\.children) }
      guard let node = level.first(where: \.isMarked) ?? level.first else { return nil }
      let others = level.count > 1 ? " \(glyphs.dots)" : ""
      return FigureNote(name, "\(node.label, node.isMarked ? .accent : .plain)\(others, .dim)")
    }
    return lines(of: notes)
  }
}

extension FigureTree {
  private var nodeCount: Int { children.reduce(1) { $0 + $1.nodeCount } }

  fileprivate func folded(below depth: Int) -> FigureTree {
    guard depth > 0 || children.isEmpty else {
      return FigureTree("\(label) (+\(nodeCount - 1) below)", role: role)
    }
    return FigureTree(label, role: role, children: children.map { $0.folded(below: depth - 1) })
  }
}

extension Lane {
  fileprivate var withoutNote: Lane {
    var lane = self
    lane.note = ""
    return lane
  }
}

extension Figure {
  /// Whether the figure has parts side by side or along a time axis, which wrapping would garble.
  package var needsWidth: Bool {
    switch self {
    case .columns, .lanes, .layers, .cluster, .grid: true
    case .panel(let panel): panel.body.needsWidth
    case .stack(let parts), .beside(let parts): parts.contains(where: \.needsWidth)
    default: false
    }
  }

  /// Whether a part of the figure would lose its meaning if it were cropped.
  var hasDrawing: Bool {
    switch self {
    case .circle, .tree, .layers, .lanes, .grid: true
    case .panel(let panel): panel.body.hasDrawing
    case .stack(let parts), .beside(let parts), .columns(let parts):
      parts.contains(where: \.hasDrawing)
    default: false
    }
  }
}
