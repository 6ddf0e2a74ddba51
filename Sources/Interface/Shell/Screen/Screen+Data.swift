import EngineAPI
import Rendering
import Workbench

/// The catalog and the result grid.
extension Screen {
  /// Whether the last result does not fit the prompt, and so is shown instead of some panes.
  var previewsResult: Bool {
    guard data.isCurrent, let grid = data.grid, frame.mode == .panes, focusedPane == nil,
      !focus.isPromptMaximized, scrollback.entryFigureColumns == nil
    else {
      return false
    }
    let area: Area = usualTextArea(.panes)
    let rows: Int = scrollback.entryRowCount(columns: area.columns)
    // Under the panes, a longer table would crowd them out.
    let rowsMax: Int = area.columns < size.inner.columns ? area.rows - 1 : area.rows / 2
    // A table that fills its width has probably been shortened.
    return grid.table.rowCount > 0
      && (scrollback.tableColumns > min(area.columns, size.inner.columns - 1) || rows > rowsMax
        || grid.table.rowCount > rows)
  }

  /// Replaces the printed result with one line while the grid shows it.
  var resultFold: Scrollback.Fold? {
    guard frame.layout.result != nil, scrollback.entryFigureColumns == nil,
      let lines = transcript.resultLines, let grid = data.grid
    else { return nil }
    let note: String = "(\(counted(grid.table.rowCount, "row")) in the grid; PgUp shows the text)"
    return Scrollback.Fold(
      lines: lines, note: console.printer.presentation.palette.painted(note, as: .dim))
  }

  /// Puts a new result in the grid.
  func refreshResult() {
    let table: ResultTable? = console.printer.last.takeTable()
    if let table {
      data.grid = ResultGrid(table, subject: data.statement)
      data.isCurrent = true
    } else if startsStep, !data.isCurrent {
      data.grid?.markOutdated()
    }
    guard let gridMode, gridMode.awaitsResult, startsStep else { return }
    gridMode.awaitsResult = false
    // A query that failed or waits has its message in the transcript.
    if table == nil { remove(gridMode) } else { gridMode.part = .result }
  }

  /// `\panes data`.
  /// - Returns: false if the screen is split.
  package func browseData() -> Bool {
    guard split == nil else { return false }
    let closesScreen = dataMode?.closesScreen ?? !showsPanes
    open()
    // A lesson or a played script stays, and the grid covers it while it has the focus.
    let isCovering = narration != nil || playedScript != nil
    if !isCovering {
      push(DataMode(closesScreen: closesScreen))
      transcript.sessions = nil
    }
    data.readCatalog(of: console.workbench)
    refresh()
    if isCovering { browse(.result) }
    return true
  }

  /// Shows the catalog and the rows of what an `\import` has filled, such as `table trips`.
  package func browseData(in target: String) {
    guard browseData() else { return }
    let family = data.tree.roots.first { $0.name == console.workbench.current.family?.name }
    let entries = family?.children.filter { target.contains($0.name) }
    guard case .query(let query)? = entries?.max(by: { $0.name.count < $1.name.count })?.contents,
      canType(query)
    else { return }
    // The rows go to the grid, and the transcript keeps showing the import's report.
    console.printer.output.flush()
    let report = scrollback.mark
    guard console.runText(query) == .ok else { return }
    console.printer.output.flush()
    scrollback.truncate(to: report)
    transcript.resultLines = nil
    data.statement = query
  }
}
