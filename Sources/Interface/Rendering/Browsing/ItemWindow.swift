import EngineAPI

/// Some consecutive rows of an `ItemList`, copied out of the engine, with their marks.
public struct ItemWindow: Equatable {
  /// The part of the window that should be visible.
  public enum Anchor: Equatable, Sendable {
    /// The row with this index at the top, or the rows before it if the window ends early.
    case row(Int)
    case end
  }

  public var panel: Figure.Panel
  public var headings: [FigureTable.Heading]
  public var rows: [ItemList.Row] = []
  /// Whether the list may have rows before or after these.
  public var hasEarlier = false
  public var hasLater = false
  public var anchor = Anchor.row(0)
  /// A remark for the border, such as the number of items or the filter.
  public var note = ""

  /// The view's panel with these rows as a table.
  public var figure: Figure {
    var panel = panel
    panel.body = .stack([panel.body, table(rows.map(\.content))])
    return .panel(panel)
  }

  /// The rows that are visible at the anchor.
  public func visiblePart(rowCount: Int) -> ItemWindow {
    var start = max(0, rows.count - rowCount)
    if case .row(let index) = anchor { start = min(start, index) }
    var part = self
    part.rows = Array(rows[start...].prefix(rowCount))
    if part.rows.count < rows.count || hasEarlier || hasLater {
      part.rows.append(ItemList.Row("", .divider(note.isEmpty ? "more items" : note)))
    }
    return part
  }

  func table(_ rows: [FigureTable.Row]) -> Figure {
    guard !headings.isEmpty else { return .stack([]) }
    return .table(FigureTable(headings, rows: rows))
  }
}

extension FigureTable.Row {
  /// Whether a cell contains a text, ignoring the case of ASCII letters.
  public func matches(_ filter: String) -> Bool {
    filter.isEmpty || cells.contains(where: TextFilter(filter).matches)
  }
}
