import EngineAPI

extension FigureRenderer {
  private static let besideGapColumns = 3

  /// Labels in a column, with each text wrapped beside its label.
  ///
  ///     replicas  n4 ●  n5 ○  n1 ●
  ///     levels    ONE ✓  QUORUM ✓  ALL ✗
  func lines(of notes: [FigureNote]) -> [StyledLine] {
    let labels = notes.map { StyledLine(VisibleText.line($0.label), .dim) }
    let widest = labels.map(\.columns).max() ?? 0
    let indent = widest == 0 ? 0 : min(widest + 2, width / 3)
    return zip(labels, notes).flatMap { label, note in
      var line = label
      if label.columns > 0 { line.append(" ") }
      line.pad(toColumns: indent)
      line.append(StyledLine(note.text))
      return line.wrapped(to: width, hanging: indent)
    }
  }

  /// Lays out figures from left to right, each in the remaining width. A figure starts a new row if
  /// it would wrap more there than at the full width.
  func lines(beside figures: [Figure]) -> [StyledLine] {
    if figures.count == 2, case .grid(let grid) = figures[1] {
      return lines(of: grid, beside: figures[0])
    }
    var finished: [StyledLine] = []
    var row: [StyledLine] = []
    for figure in figures {
      let whole = lines(of: figure).map(\.trimmed)
      let start = (row.map(\.columns).max() ?? 0) + Self.besideGapColumns
      guard !row.isEmpty, width - start >= Self.widthMin,
        let part = fitted(figure, whole: whole, after: start, rowCount: row.count)
      else {
        finished += row
        row = whole
        continue
      }
      row += [StyledLine](repeating: StyledLine(), count: max(0, part.count - row.count))
      for (index, line) in part.enumerated() {
        row[index].pad(toColumns: start)
        row[index].append(line)
      }
    }
    return finished + row
  }

  private func fitted(_ figure: Figure, whole: [StyledLine], after start: Int, rowCount: Int)
    -> [StyledLine]?
  {
    if whole.allSatisfy({ $0.columns <= width - start }) { return whole }
    if case .circle = figure { return nil }
    let part = narrowed(by: start).lines(of: figure).map(\.trimmed)
    // Notes under a table may wrap into rows that the figure on the left occupies anyway.
    let isTable = if case .table = figure { true } else { false }
    return part.count <= (isTable ? whole.count : max(whole.count, rowCount)) ? part : nil
  }

  /// Columns of equal width. If they would be too narrow, they are stacked with rules between.
  ///
  ///     INSERT 0 1          │ ERROR: timed out
  func lines(inColumns figures: [Figure]) -> [StyledLine] {
    guard !figures.isEmpty else { return [] }
    let columns = (width + 3) / figures.count - 3
    guard columns >= Self.widthMin else {
      let rule = StyledLine(String(repeating: "┄", count: width), .dim)
      return Array(figures.map { lines(of: $0) }.joined(separator: [rule]))
    }
    let parts = figures.map { narrowed(by: width - columns).lines(of: $0) }
    return (0..<(parts.map(\.count).max() ?? 0)).map { index in
      var line = StyledLine()
      for (column, part) in parts.enumerated() {
        if column > 0 {
          line.pad(toColumns: column * (columns + 3) - 2)
          line.append(glyphs.upright + " ", .dim)
        }
        if index < part.count { line.append(part[index]) }
      }
      return line
    }
  }
}
