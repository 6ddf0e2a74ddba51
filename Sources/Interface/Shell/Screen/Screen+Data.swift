import EngineAPI
import Rendering
import Workbench

/// The catalog and the result grid.
extension Screen {
  /// Whether the last result does not fit the prompt, and so is shown instead of some panes.
  var previewsResult: Bool {
    guard data.isCurrent, let grid = data.grid, frame.mode == .panes, focus.pane == nil,
      !focus.isZoomed, scrollback.entryFigureColumns == nil
    else {
      return false
    }
    // A few rows fit under a combined view, which would lose its notes to the grid.
    if grid.table.rowCount <= 3, slots.contains(where: \.isCombined) { return false }
    let area: Area = textArea
    let rows: Int = scrollback.entryRowCount(columns: area.columns)
    // In a short prompt, the statement and a table's top rule may scroll away.
    let rowsMax: Int = area.rows + (area.rows >= 10 ? -1 : scrollback.tableColumns > 0 ? 1 : 0)
    // A table that fills its width has probably been shortened.
    return grid.table.rowCount > 0
      && (scrollback.tableColumns > min(area.columns, size.inner.columns - 1) || rows > rowsMax
        || grid.table.rowCount > rows)
  }

  /// Divides the panes' area between one pane and the result. There are few heights, so that the
  /// border between them rarely moves.
  func splitForResult(_ room: Area) -> (pane: Area, result: Area) {
    let shortRows: Int = max(7, (data.grid?.table.rowCount ?? 0) + 3)
    if shortRows <= 9, room.rows - shortRows >= 4 {
      return room.split(rows: room.rows - shortRows)
    }
    return room.split(rows: room.rows < 20 ? 0 : room.rows * 2 / 5)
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
      (data.grid, data.isCurrent) = (ResultGrid(table, subject: data.statement), true)
    } else if startsStep, !data.isCurrent {
      data.grid?.markOutdated()
    }
    // A query that failed or waits has its message in the transcript.
    if data.awaitsResult, startsStep {
      (data.focus, data.awaitsResult) = (table == nil ? nil : .result, false)
    }
  }

  /// Gives the focus to the grid, or to the catalog if there is no result.
  func browse(_ part: DataBrowser.Part) {
    if data.focus == nil { data.readCatalog(of: console.workbench) }
    (focus.pane, focus.isZoomed, focus.isZoomedForItem) = (nil, false, false)
    data.focus = data.grid == nil ? .catalog : part
    fitPresentation()
  }

  /// Returns from `\panes data` to what the window showed before.
  func leaveData() {
    guard data.layout.take() != .overPlainPrompt else { return close() }
    (data.focus, data.isCurrent) = (nil, false)
    refresh()
  }

  func respond(to key: ScreenKey, in part: DataBrowser.Part) -> KeyResponse {
    if data.isTypingFilter {
      let (text, isDone) = Self.editing(data.filter, with: key)
      data.filter = text
      data.isTypingFilter = !isDone
      return .handled
    }
    switch key {
    case .click(0, let column):
      return frame.tab(atColumn: column).map(selectTab) ?? .handled
    case .click(let row, let column), .wheel(let row, let column, _):
      let parts: [DataBrowser.Part] = data.grid == nil ? [.catalog] : [.catalog, .result]
      let target = parts.first {
        data.box(of: $0, in: frame.layout)?.contains(row: row, column: column) == true
      }
      if target != nil || frame.mode == .data { data.focus = target }
      if target == nil { return .handled }
    case .enter, .character("e"):
      if part == .catalog, let response = openEntry(isDraft: key != .enter) { return response }
    default: break
    }
    if data.focus == .catalog, data.tree.respond(to: key) {
      if data.tree.selection?.path.count == 1, [.right, .enter, .character(" ")].contains(key) {
        data.readCatalog(of: console.workbench)
      }
      return .handled
    }
    if data.focus == .result, data.grid?.respond(to: key) == true { return .handled }
    return respond(toCommand: key, in: part)
  }

  private func respond(toCommand key: ScreenKey, in part: DataBrowser.Part) -> KeyResponse {
    switch key {
    case .escape, .focus, .character("q"), .character("\\"):
      data.focus = nil
      playing.script?.followsEscape = key == .escape
      return key == .character("\\") ? .ignored : .handled
    case .tab, .backTab: browse(part == .result ? .catalog : .result)
    case .character("/"): data.isTypingFilter = true
    case .character("?"): focus.showsKeys = true
    case .character("y") where part == .catalog:
      copy(data.tree.selection.map { Array($0.entry.name.utf8) })
    case .character("y"): copy(data.grid?.copy(.cell))
    case .character("Y"): copy(data.grid?.copy(.row))
    case .character("A"): copy(data.grid?.copy(.all))
    case .character(let character) where Self.tabKeys.contains(character):
      return selectTab(character)
    case .character(let character):
      focus.notice =
        "There is no key '\(character)' here. Press Esc to type, or ? to list the keys."
    default: break
    }
    return .handled
  }

  private func copy(_ bytes: [UInt8]?) {
    guard let bytes else { return focus.notice = "There is nothing to copy." }
    guard bytes.count <= ResultGrid.copySizeBytesMax else {
      return focus.notice =
        "You can copy up to \(ResultGrid.copySizeBytesMax >> 10) KiB. \\export writes a file."
    }
    frame.clipboard = bytes
    focus.notice = "Sent \(counted(bytes.count, "byte")) to the terminal's clipboard."
  }

  /// Shows the data of the catalog's selected entry, or puts its query at the prompt.
  /// - Returns: nil if the entry has no data of its own.
  private func openEntry(isDraft: Bool) -> KeyResponse? {
    let workbench: Workbench = console.workbench
    guard let line = data.tree.selection, let contents = line.entry.contents,
      let family = workbench.families.firstIndex(where: { $0.name == line.path[0] })
    else { return nil }
    switch contents {
    case .query(let query):
      guard canType(query) else { return .handled }
      let command: String =
        family == workbench.current.familyIndex ? query : "\(line.path[0]) \(query)"
      if isDraft { data.focus = nil } else { data.awaitsResult = true }
      return isDraft ? .draft(command) : .run(command, isSilent: false)
    case .items where workbench.isBusy(family: line.path[0]):
      focus.notice = "\(line.path[0]) is running a statement. Try again when it has finished."
    case .items(let topic, let arguments):
      do throws(EngineError) {
        let view = Watch.View(familyIndex: family, topic: topic, arguments: arguments)
        guard let list = try ItemSource(view, in: workbench, recorders: nil)?.list else {
          focus.notice = "\(line.entry.name) is empty."
          return .handled
        }
        let scope: String = workbench.engines.isReplicated(family) ? " on one node" : ""
        data.grid = ResultGrid(try ResultTable(items: list), subject: line.entry.name + scope)
        (data.focus, data.isCurrent) = (.result, false)
      } catch { focus.notice = error.message }
    }
    return .handled
  }
}

extension Console {
  /// `\panes data`.
  package func browseData() throws(EngineError) {
    guard let screen, comparison == nil else {
      throw .usage("\\panes data needs a terminal, outside of a comparison")
    }
    let layout = screen.data.layout ?? (screen.showsPanes ? .overPanes : .overPlainPrompt)
    screen.open()
    // A lesson or a played script keeps its place, and the grid covers it while it has the focus.
    let isCovering = screen.lessonLines != nil || screen.playing.script != nil
    if !isCovering { (screen.data.layout, screen.sessions) = (layout, nil) }
    screen.data.readCatalog(of: workbench)
    screen.refresh()
    if isCovering { screen.browse(.result) }
  }

  /// Shows the catalog and the rows of the table that the last `\import` has filled.
  package func showImportedData() {
    guard let screen, let name = script.importedTarget.take(), (try? browseData()) != nil else {
      return
    }
    let family = screen.data.tree.roots.first { $0.name == workbench.current.family?.name }
    guard
      let entry = family?.children.filter({ name.contains($0.name) }).max(by: {
        $0.name.count < $1.name.count
      }),
      case .query(let query)? = entry.contents,
      screen.canType(query)
    else { return }
    // The rows go to the grid, and the transcript keeps showing the import's report.
    printer.output.flush()
    let report = screen.scrollback.mark
    guard runText(query) == .ok else { return }
    printer.output.flush()
    screen.scrollback.truncate(to: report)
    (screen.transcript.resultLines, screen.data.statement) = (nil, query)
  }
}
