import Rendering

/// The transcript's forms. Its point is the prompt with the last answer, its context the line
/// before, and older lines fill spare rows.
struct TranscriptOccupant: Occupant {
  /// The rows that stay free for the next answer.
  private static let reserveRows = 3

  let scrollback: Scrollback
  /// The window's width for text. A figure that would be much taller in a narrower box gets none.
  let fullColumns: Int
  /// 0 without a border.
  let borderRows: Int
  var sessionCount = 1
  /// The widths that its box can have beside the panes, the usual one first.
  var widthsBesidePanes: [Int] = []
  /// The only width for text that has been wrapped in advance, as a lesson's has.
  var fixedColumns: Int?
  var promptRowCount = 0
  /// The lines between the last answer and the prompt.
  var footer: [String] = []
  /// Set if the answer's last lines suffice, because a pane shows it or has the focus.
  var entryRowsMax: Int?
  /// The least rows of its point and of its context, and the most that older lines get.
  var textRows = (point: 1, context: 3, history: 8)

  func forms(columns: Int) -> [Form] {
    let width = Area(rows: 0, columns: columns / sessionCount).inner.columns
    guard width == fixedColumns ?? width else { return [] }
    let whole = scrollback.entryRowCount(columns: width)
    var entry = whole
    if let entryRowsMax {
      entry = min(entry, entryRowsMax)
    } else if let least = scrollback.entryFigureColumns, width < fullColumns, sessionCount == 1,
      fixedColumns == nil
    {
      let best = scrollback.entryRowCount(columns: fullColumns)
      guard width >= least, entry <= best * 4 / 3 + 2 else { return [] }
    }
    let below = promptRowCount + Canvas.rowCount(ofColored: footer, columns: width)
    let point = max(textRows.point, entry + below)
    let history = scrollback.rowCount(columns: width, countMax: textRows.history) + below
    let context = max(point, textRows.context)
    let usable = max(context, whole + below, min(textRows.history, history + Self.reserveRows))
    return Form.ofList(
      point: borderRows + point, context: borderRows + context, whole: borderRows + usable)
  }
}
