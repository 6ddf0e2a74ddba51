import EngineAPI

/// Selecting and scrolling.
extension Pane {
  private var selectable: [Int] { drawing?.selectable ?? [] }

  /// The first line that the headings do not cover.
  private var firstVisibleLine: Int { coveringHeading == nil ? top : top + 1 }

  /// Whether the figure has a table.
  public var hasRows: Bool { !selectable.isEmpty }

  /// The selected row's item, which key commands act on, and the explanation that Enter shows.
  public var selectedRow: (item: String?, explanation: String)? {
    selection.flatMap { parts(ofLine: $0).prefix(selectedPart + 1).last }.map {
      ($0.item, $0.explanation)
    }
  }

  /// The items of a line, from left to right.
  func parts(ofLine line: Int) -> [StyledLine.Row] {
    guard let body = drawing?.body, line < body.count, let row = body[line].row else { return [] }
    return [row] + row.neighbors
  }

  /// The key of the first visible row of a window; nil at the start of its list.
  public var topKey: String? {
    guard top > 0 || window?.hasEarlier == true else { return nil }
    let first = firstVisibleLine
    return (selectable.first { $0 >= first } ?? selectable.last).flatMap { drawing?.keys[$0] }
  }

  /// Whether a window lacks rows that its list has, for scrolling by some lines.
  public func needsRows(toScrollBy count: Int) -> Bool {
    guard let window, let drawing else { return false }
    return count < 0
      ? window.hasEarlier && top + count < 1
      : window.hasLater && top + shown.count + count >= drawing.body.count
  }

  /// Selects the next or previous row, or else the nearest visible one. Beyond the last one, it
  /// scrolls to the text that follows.
  public func moveSelection(by step: Int) {
    followsChange = false
    if let selection, parts(ofLine: selection).indices.contains(selectedPart + step) {
      return selectedPart += step
    }
    let visible = firstVisibleLine..<max(firstVisibleLine, top + shown.count)
    let current =
      selection.flatMap { visible.contains($0) ? $0 : nil }
      ?? (step > 0 ? visible.lowerBound - 1 : visible.upperBound)
    let next = step > 0 ? selectable.first { $0 > current } : selectable.last { $0 < current }
    guard let next else { return scroll(by: step) }
    (selection, selectedPart) = (next, step > 0 ? 0 : parts(ofLine: next).count - 1)
    reveal(next)
  }

  /// Selects the table row that is drawn in a row of the screen, if there is one.
  /// - Parameter column: counts from the pane's first column of text.
  public func select(row: Int, column: Int = 0) {
    var line = top + row - shown.row
    // A node's box is selected by the nearest line of titles.
    if panel.body.fillsHeight {
      line =
        selectable.last { ($0...$0 + 4).contains(line) } ?? selectable.first { $0 > line } ?? line
    }
    if line >= firstVisibleLine, line < top + shown.count, selectable.contains(line) {
      selection = line
      selectedPart = parts(ofLine: line).lastIndex { $0.columns.lowerBound <= column } ?? 0
    }
  }

  /// Scrolls by lines; a negative count scrolls up.
  public func scroll(by count: Int) {
    followsChange = false
    top = max(0, min(top + count, (drawing?.lineCount ?? 0) - 1))
    if window != nil { top = min(top, max(0, (drawing?.body.count ?? 0) - shown.count)) }
  }

  /// The number of lines that Page Up and Page Down scroll.
  public var pageLines: Int { max(1, shown.count - 1) }

  func reveal(_ line: Int) {
    guard shown.count > 0 else { return }
    let hasHeadings =
      shown.count > 1 && drawing?.body[line].row?.headings.contains { !$0.isEmpty } == true
    top = max(0, min(line - (hasHeadings ? 1 : 0), max(top, line - shown.count + 1)))
  }
}
