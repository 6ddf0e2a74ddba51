import EngineAPI

extension FigureRenderer {
  /// The least width of a column, with its rule and its margin.
  private static let gridColumnsMin = 14

  /// Draws a grid beside a circle and its notes. The circle alone decides where the grid begins, so
  /// that the grid stays still.
  func lines(of grid: FigureGrid, beside figure: Figure) -> [StyledLine] {
    let start = max(Self.widthMin, figure.circleColumns) + 1
    guard width - start >= Self.gridColumnsMin * grid.headings.count else {
      return lines(of: figure) + lines(of: grid)
    }
    let left = narrowed(by: width - start + 1).lines(of: figure)
    let right = narrowed(by: start).lines(of: grid)
    return (0..<max(left.count, right.count)).map { index in
      var line = index < left.count ? left[index] : StyledLine()
      line.pad(toColumns: start)
      guard index < right.count else { return line }
      line.append(right[index])
      line.row?.neighbors = (right[index].row?.neighbors ?? []).map { $0.shifted(by: start) }
      return line
    }
  }

  /// Draws the headings, and under them each section with its title.
  ///
  ///     │ n1 ● replica 3 │ n3 ● replica 1
  ///     │┄ memtable ┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄
  ///     │+1 qty=9        │+1 qty=9
  func lines(of grid: FigureGrid) -> [StyledLine] {
    guard !grid.headings.isEmpty else { return [] }
    let pitch = max(4, width / grid.headings.count)
    var lines = [line(of: grid.headings, pitch: pitch)]
    let parts = grid.items.indices.map { index in
      StyledLine.Row(
        headings: [], cells: [grid.items[index]], item: grid.items[index],
        explanation: explanation(ofColumn: index, in: grid),
        columns: index * pitch + 2..<(index + 1) * pitch)
    }
    if height != nil {
      lines[0].row = parts.first
      lines[0].row?.neighbors = Array(parts.dropFirst())
    }
    for section in grid.sections {
      var title = StyledLine(glyphs.upright + "┄ \(VisibleText.line(section.title)) ", .dim)
      title.append(String(repeating: "┄", count: max(0, width - title.columns)), .dim)
      lines.append(title)
      for index in 0..<max(section.lineCountMin, section.cells.map(\.count).max() ?? 0) {
        let cells = section.cells.map { index < $0.count ? $0[index] : FigureGrid.Line("") }
        lines.append(line(of: cells, pitch: pitch))
      }
    }
    return lines.map(fitting)
  }

  private func line(of cells: [FigureGrid.Line], pitch: Int) -> StyledLine {
    var line = StyledLine()
    for (index, cell) in cells.enumerated() {
      line.pad(toColumns: index * pitch)
      line.append(glyphs.upright, .dim)
      let mark = cell.mark.map { String($0.symbol(usesASCII: glyphs.usesASCII)) }
      line.append(mark ?? " ", cell.mark?.role ?? .plain)
      let texts = ([cell.text] + cell.shorter).map { StyledLine($0) }
      let text = texts.first { $0.columns <= pitch - 2 } ?? texts[texts.count - 1]
      line.append(text.fitting(pitch - 2, ellipsis: glyphs.ellipsis))
    }
    return line
  }

  /// A column's lines, without shortening.
  private func explanation(ofColumn index: Int, in grid: FigureGrid) -> String {
    let sections = grid.sections.map { section in
      let cells = section.cells[index].map { StyledLine($0.text).plain.trimmed }
      let name = section.title.prefix { $0 != ":" && $0 != "," }
      return "\(name): \(cells.isEmpty ? "empty" : cells.joined(separator: "; "))"
    }
    return ([grid.headings[index].text.plain] + sections).joined(separator: "\n")
  }
}

extension StyledLine.Row {
  fileprivate func shifted(by count: Int) -> StyledLine.Row {
    var row = self
    row.columns = columns.lowerBound + count..<columns.upperBound + count
    return row
  }
}

extension Figure {
  /// The width of its circle with the labels; 0 if it has none.
  fileprivate var circleColumns: Int {
    switch self {
    case .circle(let ring): 2 * ring.rowCount + 1 + 2 * ring.labelColumns
    case .stack(let parts): parts.map(\.circleColumns).max() ?? 0
    default: 0
    }
  }
}
