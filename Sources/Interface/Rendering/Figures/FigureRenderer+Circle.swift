import EngineAPI

extension FigureRenderer {
  /// Draws a ring as a circle of Braille dots, with colored arcs and marked points.
  ///
  ///            n1
  ///          ⡠⠒●⠒⢄
  ///      n3 ○  RF 3 ● n2
  ///          ⠑⠤◆⠤⠊
  func lines(of ring: FigureRing) -> [StyledLine] {
    let wanted = worth == .detail ? ring.rowCount : min(7, ring.rowCount)
    // An odd number of rows has a middle row for the text.
    let rows = (max(5, min(wanted, (width - 2 * ring.labelColumns) / 2)) - 1) | 1
    var circle = CircleDrawing(rows: rows, margin: ring.labelColumns)
    circle.draw(ring.arcs, thickening: ring.walk, usesASCII: glyphs.usesASCII)
    for (index, text) in ring.center.enumerated() {
      circle.writeInside(StyledLine(text), rowOffset: index - (ring.center.count - 1) / 2)
    }
    for (point, cell) in zip(ring.points, ring.points.map { circle.plot($0) }) {
      if let cell { circle.label(VisibleText.line(point.label), beside: cell, point.role) }
    }
    // In a pane, a label that appears above or below must not move the circle.
    return circle.lines.filter { $0.columns > 0 || height != nil }
  }
}

extension FigureRing {
  /// The room on each side of the circle.
  var labelColumns: Int {
    let labels = points.map { TextWidth.columns(of: VisibleText.line($0.label)) }
    return min(12, max(2, labels.max() ?? 0)) + 1
  }
}

extension Arc {
  fileprivate func contains(_ position: Double) -> Bool {
    start <= end ? (start..<end).contains(position) : position >= start || position < end
  }
}

/// The cells of a circle. A cell is twice as high as wide, and has 2 by 4 Braille dots.
private struct CircleDrawing {
  typealias Cell = (row: Int, column: Int)

  private let rows: Int
  private let margin: Int
  /// The circle's rows, with one above and one below for labels.
  private var tracks: [Track]
  /// The columns in each row that are occupied by a symbol or label.
  private var occupied: [Set<Int>]
  /// The position on the ring of each symbol.
  private var symbols: [(cell: Cell, position: Double)] = []
  /// The columns that the circle spans in each row.
  private var outlines: [Int: ClosedRange<Int>] = [:]

  init(rows: Int, margin: Int) {
    (self.rows, self.margin) = (rows, margin)
    tracks = Array(repeating: Track(count: 2 * rows + 1 + 2 * margin, empty: " "), count: rows + 2)
    occupied = Array(repeating: [], count: rows + 2)
  }

  private var middle: Cell { (rows / 2 + 1, margin + rows) }

  /// The dot at a fraction of a turn, counted from the top left corner of the drawing.
  private func dot(at position: Double, inset: Double = 0) -> (x: Int, y: Int) {
    let angle = position.isFinite ? position * 2 * Double.pi : 0
    let radius = Double(2 * rows) - 1.6 - inset
    let x = Double(2 * middle.column + 1) + radius * Math.sin(angle)
    let y = Double(4 * middle.row + 2) - radius * Math.cos(angle)
    return (Int(x), Int(y))
  }

  mutating func draw(_ arcs: [Arc], thickening walk: Arc?, usesASCII: Bool) {
    let bits: [[UInt32]] = [[1, 2, 4, 0x40], [8, 0x10, 0x20, 0x80]]
    var dots = tracks.map { _ in [UInt32](repeating: 0, count: 2 * rows + 1 + 2 * margin) }
    var thickCells: Set<[Int]> = []
    let stepCount = 24 * rows
    for step in 0..<stepCount {
      let position = (Double(step) + 0.5) / Double(stepCount)
      let isThick = walk?.contains(position) == true
      for inset in isThick ? [0, 0.8, 1.6, 2.4] : [0] {
        let (x, y) = dot(at: position, inset: inset)
        let (row, column) = (y / 4, x / 2)
        let outline = outlines[row] ?? column...column
        outlines[row] = min(outline.lowerBound, column)...max(outline.upperBound, column)
        let known = dots[row][column]
        dots[row][column] |= bits[x % 2][y % 4]
        guard dots[row][column] != known else { continue }
        if isThick { thickCells.insert([row, column]) }
        let braille = Unicode.Scalar(0x2800 + dots[row][column]).map { String($0) } ?? "."
        let ascii = thickCells.contains([row, column]) ? "#" : "."
        let role = arcs.first { $0.contains(position) }?.role ?? .dim
        tracks[row].put(usesASCII ? ascii : braille, at: column, role)
      }
    }
  }

  /// Draws a point's symbol on the circle. If another one has its cell, it goes to the next free
  /// cell on its own side of that one, so that a walk meets them in their true order.
  mutating func plot(_ point: FigureRing.Point) -> Cell? {
    func cell(at position: Double) -> Cell {
      let (x, y) = dot(at: position)
      return (y / 4, x / 2)
    }
    var found = cell(at: point.position)
    if let other = symbols.first(where: { $0.cell == found }) {
      guard !point.isOptional else { return nil }
      let gap = point.position - other.position
      let direction: Double = (gap > 0) == (abs(gap) < 0.5) ? 1 : -1
      let cells = (1..<24).map {
        cell(at: point.position + direction * Double($0) / Double(12 * rows))
      }
      guard let free = cells.first(where: { !occupied[$0.row].contains($0.column) }) else {
        return nil
      }
      found = free
    }
    tracks[found.row].put(String(point.symbol), at: found.column, point.role)
    occupied[found.row].insert(found.column)
    symbols.append((found, point.position))
    return found
  }

  /// Writes a label outside the circle, unless another one is in the way.
  mutating func label(_ text: String, beside cell: Cell, _ role: Figure.Role) {
    let count = min(margin - 1, TextWidth.columns(of: text))
    guard count > 0 else { return }
    let outline = outlines[cell.row] ?? cell.column...cell.column
    var start: Cell = (
      cell.row,
      cell.column < middle.column ? outline.lowerBound - count - 1 : outline.upperBound + 2
    )
    if cell.row == 1 || cell.row == rows {
      start = (cell.row == 1 ? 0 : rows + 1, cell.column - count / 2)
    }
    let room = start.column..<start.column + count
    guard occupied[start.row].isDisjoint(with: room) else { return }
    tracks[start.row].put(label: text, in: room, role, "…")
    occupied[start.row].formUnion(room.lowerBound - 1...room.upperBound)
  }

  mutating func writeInside(_ text: StyledLine, rowOffset: Int) {
    guard abs(rowOffset) < rows / 2 else { return }
    let line = text.fitting(2 * rows - 5, ellipsis: "…")
    var column = middle.column - line.columns / 2
    for piece in line.pieces {
      let end = column + TextWidth.columns(of: piece.text)
      tracks[middle.row + rowOffset].put(label: piece.text, in: column..<end, piece.role, "")
      column = end
    }
  }

  var lines: [StyledLine] { tracks.map(\.line.trimmed) }
}
