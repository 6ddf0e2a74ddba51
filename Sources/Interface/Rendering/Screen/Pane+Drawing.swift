import EngineAPI

extension Pane {
  /// The lines that the scrolling part keeps before the conclusion, and the summary, get any.
  private static let bodyLineCountMin = (conclusion: 3, summary: 5)

  /// Draws the largest form that fits a box.
  public func draw(in area: Area, on canvas: inout Canvas, isFocused: Bool, isZoomed: Bool = false)
  {
    usesASCII = canvas.usesASCII
    layOut(in: area, isZoomed: isZoomed)
    guard let drawing else { return }
    let (sparklineArea, inner) = areas(in: area)
    let fits = drawing.lineCount <= inner.rows
    let free = inner.rows - drawing.conclusion.count
    let isPinned = !fits && free >= min(drawing.body.count, Self.bodyLineCountMin.conclusion)
    let pinned = isPinned ? drawing.conclusion : []
    let bodyLineCountMin = max(Self.bodyLineCountMin.summary, 1 + (drawing.markedLines?.count ?? 0))
    let hasHeader = fits || free - drawing.header.count >= min(9, bodyLineCountMin)
    let header = hasHeader ? drawing.header : []
    // A list has no end to scroll to while more rows follow, and a log must end with its records.
    var lines =
      isPinned || window != nil && !fits ? drawing.body : drawing.body + drawing.conclusion
    shown = (max(0, inner.rows - pinned.count - header.count), inner.top + header.count)
    revealMarkedRows(of: drawing)
    top = max(0, min(top, lines.count - shown.count))
    let position = top
    // A pane with a single line shows a row rather than the headings.
    if shown.count == 1, window != nil { top = drawing.selectable.first { $0 > top } ?? top }
    defer { top = position }
    if let heading = coveringHeading { lines[top] = heading }
    var title = FigureText(panel.title, .accent)
    if !panel.subject.isEmpty { title.append(" \("─", .dim) \(panel.subject)" as FigureText) }
    canvas.box(
      area, title: title, facts: panel.facts,
      footer: footer(below: lines.count - top - shown.count),
      isFocused: isFocused)
    drawSparklines(in: sparklineArea, on: &canvas)
    let visible = lines.dropFirst(top).prefix(shown.count)
    for (offset, line) in (header + visible + pinned).prefix(inner.rows).enumerated() {
      let cells = canvas.cells(of: line)
      canvas.put(cells, row: inner.top + offset, column: inner.left, countMax: inner.columns)
    }
    for (index, line) in zip(top..., visible) where index < drawing.marks.count {
      guard line.row?.isHeading != true else { continue }
      let isSelected = isFocused && index == selection
      var line = line
      if isSelected { line.row = parts(ofLine: index).prefix(selectedPart + 1).last }
      decorate(line, drawing.marks[index], isSelected, row: shown.row + index - top, inner, &canvas)
    }
  }

  private func drawSparklines(in area: Area, on canvas: inout Canvas) {
    let labelColumns = sparklines.map(\.label.count).max() ?? 0
    for (row, sparkline) in sparklines.prefix(area.rows).enumerated() {
      let line = sparkline.line(
        columns: area.columns, labelColumns: labelColumns, usesASCII: canvas.usesASCII)
      canvas.write(line, in: area.split(rows: row).1)
    }
  }

  /// The headings of the table that is scrolled past them. They are drawn over the top line.
  var coveringHeading: StyledLine? {
    guard let body = drawing?.body, top > 0, top < body.count, shown.count > 1,
      let heading = body[...top].last(where: { $0.row?.isHeading == true }),
      let next = body[(top + 1)...].prefix(shown.count - 1).first(where: { $0.row != nil })?.row
    else { return nil }
    return !next.isHeading && next.headings == heading.row?.headings ? heading : nil
  }

  private func footer(below: Int) -> String {
    var notes = [top > 0 ? "↑ \(top) more" : "", below > 0 ? "↓ \(below) more" : ""]
    if let window {
      let arrows =
        (top > 0 || window.hasEarlier ? "↑" : "") + (below > 0 || window.hasLater ? "↓" : "")
      notes = [window.note, arrows.isEmpty ? "" : "\(arrows) more"]
    } else if !filter.isEmpty {
      notes.insert("filter: \(filter)", at: 0)
    }
    return notes.filter { !$0.isEmpty }.joined(separator: " · ")
  }

  private func decorate(
    _ line: StyledLine, _ mark: ItemMark?, _ isSelected: Bool, row: Int, _ inner: Area,
    _ canvas: inout Canvas
  ) {
    if let mark {
      let symbol = String(mark.symbol(usesASCII: canvas.usesASCII))
      let column = inner.left + (line.row?.columns.lowerBound ?? 0) - 1
      canvas.put(canvas.cells(of: StyledLine(symbol, mark.role)), row: row, column: column)
    }
    guard let span = line.row?.columns.clamped(to: 0..<inner.columns) else { return }
    let columns = inner.left + span.lowerBound..<inner.left + span.upperBound
    let palette = canvas.palette
    if isSelected {
      canvas.restyle(row: row, columns: columns) { $0 = Cell.Style(isInverse: true) }
    } else if mark != nil, mark != .read, palette != .none {
      canvas.restyle(row: row, columns: columns) { style in
        style.background = palette.changeBackground
        if style.background == nil, !style.isFaint { style.isBold = true }
      }
    }
  }
}
