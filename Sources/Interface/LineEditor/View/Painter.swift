import EngineAPI

/// Generates the escape sequences that update a terminal from the last painted layout to a new one.
///
/// Each paint is one byte array, written at once: move up to the first row, write each row and
/// erase to its right, erase below, and move to the cursor. The terminal itself wraps a full row
/// that continues in the next, so that it can be copied as one line.
///
/// A statement taller than the screen is shown through a window around the cursor.
struct Painter {
  var palette: Palette
  /// The last painted state; nil if the editor has nothing on the screen.
  private var painted: Painted?

  /// The rows and the cursor position that are on the screen.
  private struct Painted {
    var rows: [Layout.Row]
    /// The first row of the layout that is shown.
    var top: Int
    /// The cursor's screen row, relative to the editor's first row.
    var cursorRow: Int
    var cursorColumn: Int
  }

  init(palette: Palette) { self.palette = palette }

  /// Replaces the last painted layout with a new one.
  mutating func paint(_ layout: Layout, size: TerminalSize) -> [UInt8] {
    let top = windowTop(layout, height: size.rows)
    let bottom = min(layout.rows.count, top + size.rows)
    var rows = Array(layout.rows[top..<bottom])
    markHiddenRows(&rows, layout, top: top, bottom: bottom)
    var output = Output(palette: palette)
    output.text("\u{1B}[?2026h\u{1B}[?25l")
    goToStart(&output)
    output.rows(rows, width: size.columns)
    let cursorRow = layout.cursorRow - top
    output.text("\r")
    output.move(rows.count - 1 - cursorRow, "A")
    output.move(layout.cursorColumn, "C")
    output.text("\u{1B}[?25h\u{1B}[?2026l")
    painted = Painted(
      rows: rows, top: top, cursorRow: cursorRow, cursorColumn: layout.cursorColumn)
    return output.bytes
  }

  /// Paints all rows of a layout for the last time, and leaves the cursor on the row below them.
  mutating func finish(_ layout: Layout, size: TerminalSize) -> [UInt8] {
    var output = Output(palette: palette)
    output.text("\u{1B}[?2026h")
    goToStart(&output)
    output.rows(layout.rows, width: size.columns)
    output.text("\r\n\u{1B}[?2026l")
    painted = nil
    return output.bytes
  }

  /// Erases the editor's rows, and leaves the cursor where they began.
  mutating func erase() -> [UInt8] {
    var output = Output(palette: palette)
    goToStart(&output)
    output.text("\u{1B}[J")
    painted = nil
    return output.bytes
  }

  /// A row with the escape sequences of its colors.
  func text(of row: Layout.Row) -> String {
    row.spans.map { span in
      let code = palette.code(for: span.style)
      return code.isEmpty ? span.text : "\u{1B}[\(code)m\(span.text)\u{1B}[0m"
    }.joined()
  }

  /// Clears the whole screen.
  mutating func clearScreen() -> [UInt8] {
    painted = nil
    return Array("\u{1B}[H\u{1B}[2J".utf8)
  }

  /// Discards the painted state, after other output has changed the screen.
  mutating func invalidate() { painted = nil }

  /// Recomputes the cursor row after the terminal has reflowed its rows to a new width.
  mutating func resize(toWidth width: Int) {
    guard var shown = painted else { return }
    var rowsAbove = 0
    var lineCells = 0
    for row in shown.rows.prefix(shown.cursorRow) {
      lineCells += row.cells
      if row.isWrapped { continue }
      rowsAbove += max(1, (lineCells + width - 1) / width)
      lineCells = 0
    }
    shown.cursorRow = rowsAbove + (lineCells + shown.cursorColumn) / width
    painted = shown
  }

  private func goToStart(_ output: inout Output) {
    output.text("\r")
    if let painted { output.move(painted.cursorRow, "A") }
  }

  /// The first row to show. The window scrolls only as far as needed to keep the cursor visible.
  private func windowTop(_ layout: Layout, height: Int) -> Int {
    let rowCount = layout.rows.count
    guard rowCount > height else { return 0 }
    let margin = height >= 4 ? 1 : 0
    let lowest = layout.cursorRow + margin - height + 1
    let highest = layout.cursorRow - margin
    let preferred = max(lowest, min(painted?.top ?? lowest, highest))
    return max(0, min(preferred, rowCount - height))
  }

  /// Replaces the window's edge rows with the number of rows hidden beyond them.
  private func markHiddenRows(_ rows: inout [Layout.Row], _ layout: Layout, top: Int, bottom: Int) {
    guard rows.count >= 4 else { return }
    if top > 0 { rows[0] = Self.hiddenRowsIndicator(top + 1, "above") }
    let below = layout.rows.count - bottom
    if below > 0 { rows[rows.count - 1] = Self.hiddenRowsIndicator(below + 1, "below") }
  }

  private static func hiddenRowsIndicator(_ count: Int, _ direction: String) -> Layout.Row {
    let text = "… \(counted(count, "more row")) \(direction)"
    return Layout.Row(spans: [Layout.Span(text, .remark)], cells: CharacterWidth.cells(of: text))
  }
}

/// A buffer of text and escape sequences for the terminal.
private struct Output {
  let palette: Palette
  var bytes: [UInt8] = []

  init(palette: Palette) { self.palette = palette }

  mutating func text(_ text: String) { bytes.append(contentsOf: text.utf8) }

  /// Moves the cursor up (`A`) or right (`C`).
  mutating func move(_ count: Int, _ direction: String) {
    if count > 0 { text("\u{1B}[\(count)\(direction)") }
  }

  mutating func rows(_ rows: [Layout.Row], width: Int) {
    for (index, row) in rows.enumerated() {
      let isLast = index == rows.count - 1
      let isFull = row.cells >= width
      // Erasing after a full row would delete its last cell, so erase before writing it.
      if isLast && isFull { text("\u{1B}[J") }
      for span in row.spans { self.span(span) }
      if isLast {
        if !isFull { text("\u{1B}[J") }
      } else if !isFull {
        text("\u{1B}[K\r\n")
      } else if !canWrap(row, into: rows[index + 1], isLast: index + 2 == rows.count, width: width)
      {
        text("\r\n")
      }
    }
  }

  /// Whether the terminal's automatic wrapping can be relied on to start the next row.
  private func canWrap(
    _ row: Layout.Row, into next: Layout.Row, isLast: Bool, width: Int
  ) -> Bool {
    row.isWrapped && next.cells > 0 && !(isLast && next.cells >= width)
      && row.spans.allSatisfy { $0.ambiguousColumns == nil }
  }

  private mutating func span(_ span: Layout.Span) {
    // For a character of ambiguous width, blank its cells, draw it with wrapping off, and then
    // reposition the cursor.
    if let columns = span.ambiguousColumns {
      text(String(repeating: " ", count: columns.count))
      text("\u{1B}[\(columns.lowerBound + 1)G\u{1B}[?7l")
    }
    let code = palette.code(for: span.style)
    text(code.isEmpty ? span.text : "\u{1B}[\(code)m\(span.text)\u{1B}[0m")
    if let columns = span.ambiguousColumns {
      text("\u{1B}[?7h\u{1B}[\(columns.upperBound + 1)G")
    }
  }
}
