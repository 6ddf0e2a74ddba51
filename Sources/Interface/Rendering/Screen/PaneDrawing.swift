import EngineAPI

/// One form of a pane's figure or window, as lines of one width.
struct PaneDrawing {
  /// A window's summary scrolls with its rows if it has more lines than this.
  private static let headerLineCountMax = 3
  /// Lines are reserved for a picture's conclusion, so that a longer one does not move it.
  private static let conclusionLineCountMin = 2

  /// A window's short summary, which is above its rows if there is room.
  var header: [StyledLine] = []
  var body: [StyledLine]
  var conclusion: [StyledLine]
  /// One for each line of the body.
  var marks: [ItemMark?]
  /// The lines of the body that can be selected, and for a window, the key of each.
  var selectable: [Int]
  var keys: [Int: String] = [:]

  var lineCount: Int { header.count + body.count + conclusion.count }

  /// - Parameter previous: the body before the last statement, for the marks.
  init(
    _ panel: Figure.Panel, previous: Figure?, filter: String, _ renderer: FigureRenderer
  ) {
    conclusion = renderer.conclusion(of: panel)
    let reserved = Self.reservedLineCount(for: conclusion, of: panel)
    func lines(of body: Figure) -> [StyledLine] {
      var panel = panel
      panel.body =
        filter.isEmpty ? body : body.changingTables { $0.rows.removeAll { !$0.matches(filter) } }
      return renderer.shortened(by: reserved).body(of: panel)
    }
    let body = lines(of: panel.body)
    self.body = body
    marks =
      previous.map {
        FigureChanges.marks(
          from: lines(of: $0), to: body, addedCount: panel.body.rowCount - $0.rowCount)
      } ?? body.map { _ in nil }
    selectable = body.indices.filter { body[$0].row?.isHeading == false }
  }

  init(_ window: ItemWindow, _ renderer: FigureRenderer) {
    var table = window.panel
    table.body = window.table(window.rows.map(\.summarized))
    let summary = renderer.body(of: window.panel)
    let isFixed = summary.count <= Self.headerLineCountMax && !window.headings.isEmpty
    let before = isFixed || window.hasEarlier ? [] : summary
    var body = before + renderer.body(of: table)
    if window.rows.isEmpty, !window.headings.isEmpty { body.append(StyledLine("(none)", .dim)) }
    header = isFixed ? summary : []
    self.body = body
    conclusion = renderer.conclusion(of: window.panel)
    marks = body.map { $0.row?.mark }
    selectable = body.indices.dropFirst(before.count).filter { body[$0].row?.isHeading == false }
    keys = Dictionary(
      uniqueKeysWithValues: zip(selectable, window.rows.filter { !$0.content.isDivider }.map(\.key))
    )
  }

  static func reservedLineCount(for conclusion: [StyledLine], of panel: Figure.Panel) -> Int {
    !panel.forms.isEmpty || panel.body.fillsHeight && !conclusion.isEmpty
      ? max(conclusionLineCountMin, conclusion.count) : conclusion.count
  }

  /// The lines from the first marked row to the end of the last one. Of later tables, only new rows
  /// near the top count, so that details never scroll the first one out of view. Rows that were
  /// only read yield to others.
  var markedLines: Range<Int>? {
    let headings = body.lazy.compactMap(\.row).first?.headings
    let all = body.indices.filter {
      body[$0].row?.headings == headings
        ? marks[$0] != nil : marks[$0] == .added && $0 <= PaneForms.listLines.marked
    }
    let written = all.filter { marks[$0] != .read }
    guard let first = written.first ?? all.first, let last = written.last ?? all.last else {
      return nil
    }
    return first..<(selectable.first { $0 > last } ?? (keys.isEmpty ? last + 1 : body.count))
  }
}
