import EngineAPI

extension ResultGrid {
  /// How a grid is shown.
  public enum Appearance {
    /// Beside the prompt, where identifiers are shortened unless all columns fit.
    case preview
    case unfocused, focused
  }

  private struct DrawnColumn {
    var index: Int
    /// The heading, and then the visible cells.
    var lines: [StyledLine]
    var width: Int
  }

  private static let gapColumns: Int = 2
  /// Only the last column can be wider. Opening a row shows the rest of a value.
  private static let cellColumnsMax: Int = 60

  /// Draws the rows and columns around the cursor.
  public func draw(in box: Area, on canvas: inout Canvas, as appearance: Appearance) {
    var facts: [String] = []
    var notes: [String] = [table.note]
    if !filter.isEmpty {
      notes.append(
        "filter: \(filter) in \(ProgressLine.grouped(table.rowCount))"
          + (isSearching ? ", searching…" : ""))
    }
    if appearance == .preview { notes.append("Ctrl-O browses") }
    drawn.area = box.inner.split(rows: 1).1
    if let below = opened?.draw(rows[cursor.row], of: table, in: box.inner, on: &canvas) {
      if below > 0 { notes.append("↓ \(below) more") }
    } else {
      drawCells(in: box.inner, on: &canvas, appearance)
      if drawn.spans.count < table.columns.count {
        let last: Int = origin.column + drawn.spans.count
        facts.append("columns \(origin.column + 1)-\(last) of \(table.columns.count)")
      }
    }
    let position: String =
      "row \(ProgressLine.grouped(cursor.row + 1)) of \(ProgressLine.grouped(rows.count))"
    facts.append(rows.isEmpty ? "no rows" : position)
    let room: Int = box.columns - facts.joined(separator: " · ").count - 21
    var title = FigureText("result", .accent)
    if room > 12, !subject.isEmpty {
      title.append(" ─ " + TextWidth.fitting(VisibleText.line(subject), columns: room), .dim)
    }
    canvas.box(
      box, title: title, facts: facts,
      footer: notes.filter { !$0.isEmpty }.joined(separator: " · "),
      isFocused: appearance == .focused)
  }

  private func drawCells(in area: Area, on canvas: inout Canvas, _ appearance: Appearance) {
    let rowCount: Int = max(1, area.rows - 1)
    origin.row = max(
      0, cursor.row - rowCount + 1, min(origin.row, cursor.row, rows.count - rowCount))
    var (left, isCut): (Int, Bool) = (area.left, false)
    drawn.spans = []
    let first: Int = origin.column
    var columns: [DrawnColumn] = visibleColumns(in: area, .unfocused)
    let needed: Int = columns.reduce(-Self.gapColumns) { $0 + $1.width + Self.gapColumns }
    if appearance == .preview, columns.count < table.columns.count || needed > area.columns {
      origin.column = first
      columns = visibleColumns(in: area, .preview)
    }
    for column in columns {
      let width: Int = min(column.width, area.right - left)
      isCut = width < column.width || column.index < table.columns.count - 1
      for (offset, whole) in column.lines.prefix(area.rows).enumerated() {
        let line: StyledLine = whole.fitting(width, ellipsis: "…")
        let shift: Int = table.columns[column.index].kind == .number ? width - line.columns : 0
        canvas.put(canvas.cells(of: line), row: area.top + offset, column: left + shift)
      }
      drawn.spans.append(left..<left + width)
      left += width + Self.gapColumns
    }
    func mark(_ symbol: String, row: Int, column: Int) {
      canvas.put(canvas.cells(of: StyledLine(symbol, .accent)), row: row, column: column)
    }
    if origin.column > 0 { mark("◂", row: area.top, column: area.left - 1) }
    if isCut { mark("▸", row: area.top, column: area.right) }
    guard appearance == .focused, !rows.isEmpty,
      let span = drawn.spans.dropFirst(cursor.column - origin.column).first
    else { return }
    let (row, background) = (
      area.top + 1 + cursor.row - origin.row, canvas.palette.changeBackground
    )
    mark("▸", row: row, column: area.left - 1)
    canvas.restyle(row: row, columns: area.left..<area.right) { $0.background = background }
    canvas.restyle(row: row, columns: span) { $0 = Cell.Style(isInverse: true) }
  }

  /// Scrolls sideways as little as shows the cursor's whole column.
  private func visibleColumns(in area: Area, _ appearance: Appearance) -> [DrawnColumn] {
    var columns: [DrawnColumn] = [column(cursor.column, in: area, appearance)]
    var used: Int = columns[0].width
    for index in stride(from: cursor.column - 1, through: origin.column, by: -1) {
      let earlier: DrawnColumn = column(index, in: area, appearance)
      guard used + Self.gapColumns + earlier.width <= area.columns else { break }
      used += Self.gapColumns + earlier.width
      columns.insert(earlier, at: 0)
    }
    origin.column = columns[0].index
    for index in table.columns.indices.dropFirst(cursor.column + 1) {
      let later: DrawnColumn = column(index, in: area, appearance)
      guard used + Self.gapColumns + min(later.width, 4) <= area.columns else { break }
      used += Self.gapColumns + later.width
      columns.append(later)
    }
    return columns
  }

  private func column(_ index: Int, in area: Area, _ appearance: Appearance) -> DrawnColumn {
    // In a preview, one long value must not push all other columns out.
    let share: Int = appearance == .preview ? area.columns * 3 / 5 : area.columns
    let limit: Int =
      index == table.columns.count - 1 ? area.columns : min(share, Self.cellColumnsMax)
    var heading = StyledLine(VisibleText.line(table.columns[index].name), .accent)
    if let sort, sort.column == index { heading.append(sort.isDescending ? " ▼" : " ▲", .warning) }
    let wanted = TextFilter(filter)
    let cells: [StyledLine] = rows.dropFirst(origin.row).prefix(max(0, area.rows - 1)).map { row in
      guard let bytes = table.cell(row, index) else { return StyledLine("NULL", .dim) }
      if let text = wanted.highlighting(bytes, columns: limit) { return StyledLine(text) }
      let line = StyledLine(VisibleText.line(bytes.prefix(8 * area.columns)))
      return appearance == .preview ? line.shorteningIdentifiers : line
    }
    var width: Int = cells.reduce(max(1, heading.columns)) { max($0, $1.columns) }
    if appearance != .preview {
      width = max(width, widths[index] ?? 0)
      widths[index] = width
    }
    return DrawnColumn(index: index, lines: [heading] + cells, width: min(width, limit))
  }
}
