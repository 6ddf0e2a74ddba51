import EngineAPI

/// A figure in a box, with its scroll position, its selected row, and its recent changes.
///
///     ╭ wal ─ kv:db0 ───────── 2 records ╮
///     │ 0/00  SET first 1              ✓ │
///     │+0/23  SET second 2             · │   + is new and ~ has changed since the last statement
///     │ so: a crash would lose 1 record  │   stays fixed while the rest scrolls
///     ╰─────────────────────── ↓ 3 more ─╯
public final class Pane {
  /// The figure drawn for one size.
  private struct Drawing {
    var columns: Int
    var rows: Int
    var body: [StyledLine]
    var conclusion: [StyledLine]
    /// For each line of the body: `+`, `~` or nil.
    var marks: [Character?]
  }

  public private(set) var panel: Figure.Panel
  private var previous: Figure.Panel?
  private var drawing: Drawing?
  private var top = 0
  /// The index of the selected line.
  private var selection: Int?
  /// The number of body lines last drawn, and the screen row of the first one.
  private var shown = (count: 0, row: 0)
  private var followsChange = false

  /// - Parameter title: used if the figure has no title.
  public init(_ figure: Figure, title: String) { panel = Self.panel(of: figure, title: title) }

  /// Shows a new state.
  /// - Parameter startsStep: a new statement has run, so the state shown so far becomes the
  ///   baseline for change marks.
  public func update(_ figure: Figure, title: String, startsStep: Bool) {
    let new = Self.panel(of: figure, title: title)
    guard new != panel || startsStep && previous != nil else { return }
    if startsStep { previous = new == panel ? nil : panel }
    (panel, drawing, followsChange) = (new, nil, true)
  }

  /// Clears the change marks.
  public func clearChangeMarks() {
    if previous != nil { (previous, drawing) = (nil, nil) }
  }

  private static func panel(of figure: Figure, title: String) -> Figure.Panel {
    switch figure {
    case .panel(let panel): return panel
    case .stack(let parts):
      guard case .panel(var panel)? = parts.first else { break }
      let conclusion: [Figure] =
        panel.consequence.isEmpty ? [] : [.text("so: \(panel.consequence)")]
      panel.body = .stack([panel.body] + conclusion + parts.dropFirst())
      panel.consequence = ""
      return panel
    default: break
    }
    return Figure.Panel(title: title, subject: "", body: figure, claim: nil)
  }

  // Layout.

  /// Lays the figure out for a box.
  /// - Parameter room: the largest box that the pane can get.
  /// - Returns: the box height needed to show the whole figure.
  @discardableResult
  public func layOut(in room: Area, usesASCII: Bool) -> Int {
    let room = room.inner
    if let drawing, drawing.columns == room.columns, drawing.rows == room.rows {
      return drawing.body.count + drawing.conclusion.count + 2
    }
    let renderer = FigureRenderer(width: room.columns, height: room.rows, usesASCII: usesASCII)
    let body = renderer.body(of: panel)
    let marks = previous.map { Self.marks(from: renderer.body(of: $0), to: body) }
    let conclusion = renderer.conclusion(of: panel)
    drawing = Drawing(
      columns: room.columns, rows: room.rows, body: body, conclusion: conclusion,
      marks: marks ?? body.map { _ in nil })
    if let line = selection, !selectable.contains(line) {
      selection = selectable.last { $0 < line } ?? selectable.first
    }
    return body.count + conclusion.count + 2
  }

  /// Compares table rows by their cells, or in a figure without a table, lines by their words. A
  /// column that has grown wider therefore marks nothing.
  private static func marks(from old: [StyledLine], to new: [StyledLine]) -> [Character?] {
    func content(_ line: StyledLine) -> [String] {
      line.row?.cells ?? line.plain.split { " ┄─".contains($0) }.map(String.init)
    }
    let known = Set(old.map(content))
    let names = Set(old.compactMap { $0.row?.cells.first })
    let hasTable = new.contains { $0.row != nil }
    let marks = new.map { line -> Character? in
      guard line.row != nil || !hasTable, !known.contains(content(line)) else { return nil }
      return line.row?.cells.first.map(names.contains) == false ? "+" : "~"
    }
    // If most lines of a figure without a table changed, marks would be noise, so omit them.
    return hasTable || marks.count { $0 != nil } * 2 <= marks.count ? marks : new.map { _ in nil }
  }

  // Drawing.

  /// Draws the pane as ``layOut(in:usesASCII:)`` has laid it out.
  /// - Parameter note: text for the bottom border.
  public func draw(in area: Area, on canvas: inout Canvas, isFocused: Bool, note: String = "") {
    guard let drawing else { return }
    let inner = area.inner
    let fits = drawing.body.count + drawing.conclusion.count <= inner.rows
    let pinned = !fits && drawing.conclusion.count * 3 <= inner.rows ? drawing.conclusion : []
    let lines = pinned.isEmpty ? drawing.body + drawing.conclusion : drawing.body
    shown = (inner.rows - pinned.count, inner.top)
    if followsChange, selection == nil { revealNewRows(of: drawing) }
    followsChange = false
    top = max(0, min(top, lines.count - shown.count))
    let below = lines.count - top - shown.count
    let notes = [top > 0 ? "↑ \(top) more" : "", below > 0 ? "↓ \(below) more" : "", note]
    var title = FigureText(panel.title, .accent)
    if !panel.subject.isEmpty { title.append(" \("─", .dim) \(panel.subject)" as FigureText) }
    canvas.box(
      area, title: title, facts: panel.facts,
      footer: notes.filter { !$0.isEmpty }.joined(separator: " · "), isFocused: isFocused)
    for (offset, line) in (lines.dropFirst(top).prefix(shown.count) + pinned).enumerated() {
      let row = inner.top + offset
      canvas.put(canvas.cells(of: line), row: row, column: inner.left, countMax: inner.columns)
      guard offset < shown.count, top + offset < drawing.marks.count else { continue }
      let isSelected = isFocused && top + offset == selection
      decorate(line, drawing.marks[top + offset], isSelected, row: row, inner, on: &canvas)
    }
  }

  /// Only the first table is followed, so that details below never scroll it out of view.
  private func revealNewRows(of drawing: Drawing) {
    let headings = drawing.body.lazy.compactMap(\.row).first?.headings
    let added = drawing.body.indices.filter {
      drawing.marks[$0] == "+" && drawing.body[$0].row?.headings == headings
    }
    for line in added.suffix(1) + added.prefix(1) { reveal(line) }
  }

  private func decorate(
    _ line: StyledLine, _ mark: Character?, _ isSelected: Bool, row: Int, _ inner: Area,
    on canvas: inout Canvas
  ) {
    if let mark {
      let cells = canvas.cells(of: StyledLine(String(mark), mark == "+" ? .good : .warning))
      canvas.put(cells, row: row, column: inner.left + (line.row?.columns.lowerBound ?? 0) - 1)
    }
    guard let span = line.row?.columns.clamped(to: 0..<inner.columns) else { return }
    let columns = inner.left + span.lowerBound..<inner.left + span.upperBound
    let palette = canvas.palette
    if isSelected {
      canvas.restyle(row: row, columns: columns) { $0 = Cell.Style(isInverse: true) }
    } else if mark != nil, palette != .none {
      canvas.restyle(row: row, columns: columns) { style in
        style.background = palette.changeBackground
        if style.background == nil, !style.isFaint { style.isBold = true }
      }
    }
  }

  // Selecting and scrolling.

  private var selectable: [Int] {
    guard let body = drawing?.body else { return [] }
    return body.indices.filter { body[$0].row != nil }
  }

  /// Whether the figure has a table.
  public var hasRows: Bool { !selectable.isEmpty }

  /// The selected row's item, which key commands act on, and the explanation that Enter shows.
  public var selectedRow: (item: String?, explanation: String)? {
    guard let selection, let body = drawing?.body, selection < body.count else { return nil }
    return body[selection].row.map { ($0.item, $0.explanation) }
  }

  /// Selects the next or previous row. Beyond the last one, it scrolls to the text that follows.
  public func moveSelection(by step: Int) {
    let current = selection ?? (step > 0 ? top - 1 : top + shown.count)
    let next = step > 0 ? selectable.first { $0 > current } : selectable.last { $0 < current }
    guard let next else { return scroll(by: step) }
    selection = next
    reveal(next)
  }

  /// Selects the table row that is drawn in a row of the screen, if there is one.
  public func select(row: Int) {
    let offset = row - shown.row
    if (0..<shown.count).contains(offset), selectable.contains(top + offset) {
      selection = top + offset
    }
  }

  /// Scrolls by lines; a negative count scrolls up.
  public func scroll(by count: Int) { top = max(0, top + count) }

  /// The number of lines that Page Up and Page Down scroll.
  public var pageLines: Int { max(1, shown.count - 1) }

  private func reveal(_ line: Int) { top = min(line, max(top, line - shown.count + 1)) }
}
