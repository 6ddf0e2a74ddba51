import EngineAPI

extension FigureRenderer {
  private static let gapColumns = 2
  /// A cell that needs more lines than this is cut.
  private static let cellLinesMax = 12
  /// Cells wider than this can wrap, so they do not cause an optional column to be dropped.
  private static let comfortableColumns = 28

  /// Draws the headings, the rows and the number of omitted rows. If the table is too wide,
  /// optional columns are dropped, and then the widest left-aligned columns wrap.
  ///
  ///     key      type    ttl
  ///     cart:42  hash      -
  ///     … 12 older records
  func lines(of table: FigureTable) -> [StyledLine] {
    let rows = table.rows.filter { !$0.isDivider }
    let count = max(table.headings.count, rows.map(\.texts.count).max() ?? 0)
    let headings = (0..<count).map { $0 < table.headings.count ? table.headings[$0] : .init("") }
    let titles = headings.map { StyledLine(VisibleText.line($0.title), .dim) }
    var grid = table.rows.map { row in
      (0..<count).map {
        $0 < row.texts.count && !row.isDivider ? StyledLine(row.texts[$0], row.role) : StyledLine()
      }
    }
    // In a pane, a list's rows can be opened, so their identifiers are the first to give up width.
    if height != nil, rows.first?.lineCountMax != nil,
      naturalWidths(titles, grid).reduce(0, +) + Self.gapColumns * (count - 1) > width
    {
      grid = grid.map { $0.map(\.shorteningIdentifiers) }
    }
    let natural: [Int] = naturalWidths(titles, grid)
    let shown = shownColumns(headings, natural: natural)
    let widths = TableLayout(
      natural: shown.map { natural[$0] }, isShortenable: shown.map { !headings[$0].alignsRight },
      limit: width, edge: 0, separator: Self.gapColumns
    ).widths
    let layout = zip(shown, widths).map { (index: $0, width: $1, heading: headings[$0]) }
    let tableWidth = widths.reduce(-Self.gapColumns) { $0 + $1 + Self.gapColumns }
    var lines = titles.contains { $0.columns > 0 } ? self.lines(of: titles, layout) : []
    if height != nil, lines.count == 1 {
      lines[0].row = StyledLine.Row(
        headings: headings.map(\.title), cells: [], explanation: "", columns: 0..<1, isHeading: true
      )
    }
    for (cells, row) in zip(grid, table.rows) {
      guard !row.isDivider else {
        lines += divider(row, columns: tableWidth)
        continue
      }
      var rowLines = self.lines(of: cells, layout, countMax: row.lineCountMax)
      // Columns that do not fit at all are printed below the row, each after its heading.
      for index in shown.dropFirst(widths.count)
      where cells[index].columns > 0 && row.lineCountMax != 1 {
        var line = titles[index].indented(by: 2)
        line.append(" ")
        line.append(cells[index])
        rowLines += line.wrapped(to: width, hanging: 4).prefix(Self.cellLinesMax)
      }
      if height != nil || row.mark != nil {
        rowLines[0].row = StyledLine.Row(
          headings: headings.map(\.title), cells: row.cells, item: row.item,
          explanation: row.explanation ?? explanation(of: row, headings),
          columns: 0..<max(1, tableWidth), mark: row.mark)
      }
      lines += rowLines
    }
    return lines + omission(of: table)
  }

  private func naturalWidths(_ titles: [StyledLine], _ grid: [[StyledLine]]) -> [Int] {
    titles.indices.map { column in
      grid.reduce(titles[column].columns) { max($0, $1[column].columns) }
    }
  }

  private func shownColumns(_ headings: [FigureTable.Heading], natural: [Int]) -> [Int] {
    var shown = Array(headings.indices)
    func needed() -> Int {
      shown.reduce(-Self.gapColumns) {
        $0 + min(natural[$1], Self.comfortableColumns) + Self.gapColumns
      }
    }
    while needed() > width, let last = shown.lastIndex(where: { headings[$0].isOptional }) {
      shown.remove(at: last)
    }
    return shown
  }

  /// The lines of one row: at least one.
  private func lines(
    of cells: [StyledLine], _ layout: [(index: Int, width: Int, heading: FigureTable.Heading)],
    countMax: Int? = nil
  ) -> [StyledLine] {
    var lines = [StyledLine()]
    var start = 0
    for column in layout {
      let parts = self.lines(of: cells[column.index], width: column.width, countMax: countMax)
      for (index, part) in parts.enumerated() {
        if index == lines.count { lines.append(StyledLine()) }
        let shift = column.heading.alignsRight ? column.width - part.columns : 0
        lines[index].pad(toColumns: start + shift)
        lines[index].append(part)
      }
      start += column.width + Self.gapColumns
    }
    return lines
  }

  private func lines(of cell: StyledLine, width: Int, countMax: Int?) -> [StyledLine] {
    guard countMax != 1 else { return [cell.fitting(width, ellipsis: glyphs.ellipsis)] }
    var parts = cell.wrapped(to: width)
    guard parts.count > countMax ?? Self.cellLinesMax else { return parts }
    guard let countMax else {
      return parts.prefix(Self.cellLinesMax - 1) + [StyledLine(glyphs.ellipsis, .dim)]
    }
    parts[countMax - 1].append(" " + glyphs.ellipsis, .dim)
    parts[countMax - 1] = parts[countMax - 1].fitting(width, ellipsis: glyphs.ellipsis)
    return Array(parts.prefix(countMax))
  }

  private func divider(_ row: FigureTable.Row, columns: Int) -> [StyledLine] {
    let label = row.texts.first.map { StyledLine($0, row.role) } ?? StyledLine()
    guard label.columns + 6 <= width else { return label.wrapped(to: width) }
    let blank = label.columns > 0 ? " " : ""
    let free = max(4, min(width, columns) - label.columns - 2 * blank.count)
    var line = StyledLine(String(repeating: "┄", count: free / 2) + blank, row.role)
    line.append(label)
    line.append(blank + String(repeating: "┄", count: free - free / 2), row.role)
    return [line]
  }

  /// Every cell after its heading, including the columns that were dropped.
  private func explanation(of row: FigureTable.Row, _ headings: [FigureTable.Heading]) -> String {
    zip(row.texts.map { StyledLine($0) }, headings).filter { $0.0.columns > 0 }.map {
      cell, heading in
      (heading.title.isEmpty ? "" : "\(heading.title): ") + cell.plain
        + (heading.meaning.isEmpty ? "" : " (\(heading.meaning))")
    }.joined(separator: "\n")
  }

  private func omission(of table: FigureTable) -> [StyledLine] {
    guard table.omittedCount > 0 else { return [] }
    let count = ProgressLine.grouped(table.omittedCount)
    let noun = agreeing(table.omittedCount, "more", VisibleText.line(table.omittedWhat))
    return wrapped("\(glyphs.dots) \(count) \(noun)", .dim, hanging: 2)
  }
}
