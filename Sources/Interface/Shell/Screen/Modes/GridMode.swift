import EngineAPI
import Rendering
import Workbench

/// The result grid or the catalog has the focus.
final class GridMode: FocusMode {
  let name = "grid"
  var part = DataBrowser.Part.catalog
  private(set) var filterDraft: String?
  /// Whether a query from the catalog is running.
  var awaitsResult = false

  // Keys.

  var keys: [ModeKey] {
    guard let filterDraft else { return moveKeys + rowKeys + tabKeys + exitKeys }
    let editor = ModeKey.editing(filterDraft) { [self] text, isDone, screen in
      self.filterDraft = isDone ? nil : text
      screen.data.setFilter(text, of: part)
    }
    return [editor]
  }

  /// A key line for each state.
  private func hints(catalog: [KeyHint] = [], table: [KeyHint] = [], row: [KeyHint] = [])
    -> (Screen) -> [KeyHint]
  {
    { [self] in part == .catalog ? catalog : $0.data.grid?.isRowOpen == true ? row : table }
  }

  private var moveKeys: [ModeKey] {
    let open = ModeKey(
      [.enter], help: KeyHint("Enter", "show the whole row, or the data of a catalog entry"),
      respond: { [self] in openEntry(isDraft: false, on: $1) ?? forward($0, $1) },
      hints: hints(catalog: [KeyHint("Enter", "show data")], table: [KeyHint("Enter", "whole row")])
    )
    let move = ModeKey(
      [.up, .down, .left, .right, .pageUp, .pageDown, .character(" ")],
      help: KeyHint(
        "arrows, PgUp, PgDn", "move; in the catalog, Left and Right collapse and expand"),
      respond: forward,
      hints: hints(
        catalog: [KeyHint("←→", "fold")],
        row: [KeyHint("↑↓", "scroll"), KeyHint("←→", "previous, next row")]))
    let jump = ModeKey(
      [.home, .end, .character("<"), .character(">")],
      help: KeyHint("Home, End, <, >", "go to the first or last row; to the first or last column"),
      respond: forward)
    return [open, move, jump]
  }

  private var rowKeys: [ModeKey] {
    let filterHint = KeyHint("/", "filter")
    let filter = ModeKey(
      [.character("/")], help: KeyHint("/", "show only the rows that contain a text"),
      respond: { [self] _, screen in
        filterDraft = screen.data.filter(of: part)
        return .handled
      }, hints: hints(catalog: [filterHint], table: [filterHint]))
    let sort = ModeKey(
      [.character("s")],
      help: KeyHint("s", "sort by this column: ascending, descending, then not at all"),
      respond: forward, hints: hints(table: [KeyHint("s", "sort")]))
    let copy = ModeKey(
      "yYA".map { .character($0) },
      help: KeyHint("y, Y, A", "copy the value, the row, or all listed rows"), respond: copy,
      hints: hints(table: [KeyHint("y", "copy")], row: [KeyHint("Y", "copy row")]))
    return [filter, sort, copy]
  }

  private var tabKeys: [ModeKey] {
    let switchParts = ModeKey(
      [.tab, .backTab],
      help: KeyHint("Tab, 1 to 9", "switch between the catalog and the result; go to a pane"),
      respond: { [self] _, screen in
        screen.browse(part == .result ? .catalog : .result)
        return .handled
      },
      hints: hints(
        catalog: [KeyHint("Tab", "result")],
        table: [KeyHint("Tab", "catalog"), KeyHint("←↑↓→", "move"), KeyHint("1", "panes")]))
    let edit = ModeKey(
      [.character("e")], help: KeyHint("e", "put a catalog entry's query at the prompt"),
      respond: { [self] in openEntry(isDraft: true, on: $1) },
      hints: hints(catalog: [KeyHint("e", "edit query")]))
    let mouse = ModeKey(
      help: KeyHint("mouse", "click a cell, or a heading to sort; the wheel scrolls"),
      respond: point)
    return [switchParts, .tabs("0123456789RTV"), edit, mouse]
  }

  private var exitKeys: [ModeKey] {
    let listHint = KeyHint("?", "keys")
    let list = ModeKey(
      [.character("?")],
      respond: { [self] _, screen in
        screen.focus.overlay = Overlay(listing: keys.compactMap(\.help))
        return .handled
      }, hints: hints(catalog: [listHint], table: [listHint]))
    let exitHelp = KeyHint("Esc", "close the row, clear the filter, or return to the prompt")
    let exit = ModeKey([.escape, .focus, .character("q")], help: exitHelp) { [self] key, screen in
      if forward(key, screen) == nil { screen.remove(self) }
      return .handled
    } hints: { [self] screen in
      let isRowOpen = part == .result && screen.data.grid?.isRowOpen == true
      return [
        KeyHint("Esc", isRowOpen || !screen.data.filter(of: part).isEmpty ? "back" : "prompt")
      ]
    }
    let others = ModeKey { key, screen in
      guard case .character(let character) = key else { return .handled }
      return screen.notify(
        "There is no key '\(character)' here. Press Esc to type, or ? to list the keys.")
    }
    return [list, exit, ModeKey([.backspace], respond: forward), .backslash(leaving: self), others]
  }

  // Handlers.

  /// Gives a key to the part that has the focus.
  private func forward(_ key: ScreenKey, _ screen: Screen) -> KeyResponse? {
    let data = screen.data
    guard part == .catalog else { return data.grid?.respond(to: key) == true ? .handled : nil }
    guard data.tree.respond(to: key) else { return nil }
    if data.tree.selection?.path.count == 1, [.right, .enter, .character(" ")].contains(key) {
      data.readCatalog(of: screen.console.workbench)
    }
    return .handled
  }

  /// The mouse gives the focus to the part that it points at.
  private func point(_ key: ScreenKey, _ screen: Screen) -> KeyResponse? {
    switch key {
    case .click(0, let column):
      return screen.frame.tab(atColumn: column).map(screen.selectTab) ?? .handled
    case .click(let row, let column), .wheel(let row, let column, _):
      let parts: [DataBrowser.Part] = screen.data.grid == nil ? [.catalog] : [.catalog, .result]
      let target = parts.first {
        DataBrowser.box(of: $0, in: screen.frame.layout, focus: part)?
          .contains(row: row, column: column) == true
      }
      guard let target else {
        if screen.frame.mode == .data { screen.remove(self) }
        return .handled
      }
      part = target
      return forward(key, screen)
    default: return nil
    }
  }

  private func copy(_ key: ScreenKey, _ screen: Screen) -> KeyResponse? {
    let bytes: [UInt8]? =
      switch key {
      case .character("y") where part == .catalog:
        screen.data.tree.selection.map { Array($0.entry.name.utf8) }
      case .character("y"): screen.data.grid?.copy(.cell)
      case .character("Y"): screen.data.grid?.copy(.row)
      default: screen.data.grid?.copy(.all)
      }
    guard let bytes else { return screen.notify("There is nothing to copy.") }
    guard bytes.count <= ResultGrid.copySizeBytesMax else {
      return screen.notify(
        "You can copy up to \(ResultGrid.copySizeBytesMax >> 10) KiB. \\export writes a file.")
    }
    screen.frame.clipboard = bytes
    return screen.notify("Sent \(counted(bytes.count, "byte")) to the terminal's clipboard.")
  }

  /// Shows the data of the catalog's selected entry, or puts its query at the prompt.
  /// - Returns: nil outside the catalog, or if the entry has no data of its own.
  private func openEntry(isDraft: Bool, on screen: Screen) -> KeyResponse? {
    let workbench: Workbench = screen.console.workbench
    guard part == .catalog, let line = screen.data.tree.selection,
      let contents = line.entry.contents,
      let family = workbench.families.firstIndex(where: { $0.name == line.path[0] })
    else { return nil }
    switch contents {
    case .query(let query):
      guard screen.canType(query) else { return .handled }
      let command: String =
        family == workbench.current.familyIndex ? query : "\(line.path[0]) \(query)"
      if isDraft { screen.remove(self) } else { awaitsResult = true }
      return isDraft ? .draft(command) : .run(command, isSilent: false)
    case .items where workbench.isBusy(family: line.path[0]):
      return screen.notify(
        "\(line.path[0]) is running a statement. Try again when it has finished.")
    case .items(let topic, let arguments):
      do throws(EngineError) {
        let view = Watch.View(familyIndex: family, topic: topic, arguments: arguments)
        guard let list = try ItemSource(view, in: workbench, recorders: nil)?.list else {
          return screen.notify("\(line.entry.name) is empty.")
        }
        let scope: String = workbench.engines.isReplicated(family) ? " on one node" : ""
        screen.data.grid = ResultGrid(
          try ResultTable(items: list), subject: line.entry.name + scope)
        screen.data.isCurrent = false
        part = .result
        return .handled
      } catch { return screen.notify(error.message) }
    }
  }
}
