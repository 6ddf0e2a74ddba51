import EngineAPI
import EngineHost
import Rendering
import Workbench

/// A list that covers the window and takes every key until it closes.
struct Overlay {
  let pane: Pane
  let keys: [ModeKey]

  /// The list that `?` shows.
  init(listing help: [KeyHint]) {
    let rows = help.map {
      FigureTable.Row(styled: [FigureText($0.keys, .accent), FigureText($0.effect)])
    }
    pane = Pane(.table(FigureTable([], rows: rows)), title: "keys")
    keys = [Self.closingKey(KeyHint("any key", "close"))]
  }

  /// The picker, which lists the views that can become panes; nil if there are none.
  init?(viewsOf screen: Screen) {
    let workbench = screen.console.shownWorkbench
    guard let family = workbench.current.family,
      let topics = try? workbench.engines.viewedHost(workbench.current.familyIndex).engine.topics
    else { return nil }
    let rows = (workbench.views.sharedTopics + topics).map { topic in
      let name = ViewCatalog.shortName(topic.name, family: family.name)
      let needsArgument = !topic.syntax.isEmpty && !topic.syntax.hasPrefix("[")
      return FigureTable.Row(
        styled: [
          FigureText(name, .accent), FigureText(topic.syntax, .dim), FigureText(topic.summary),
        ],
        item: needsArgument ? name + " " : name)
    }
    let headings: [FigureTable.Heading] = [
      .init("view"), .init("arguments", isOptional: true), .init("shows"),
    ]
    let panel = Figure.Panel(
      title: "views", subject: family.name, body: .table(FigureTable(headings, rows: rows)),
      claim: nil)
    pane = Pane(.panel(panel), title: "")
    pane.layOut(in: screen.frame.layout.body)
    pane.moveSelection(by: 1)
    keys = Self.keys(ofPicker: pane)
  }

  private static func keys(ofPicker picker: Pane) -> [ModeKey] {
    let select = ModeKey(hint: KeyHint("↑↓", "select")) { key, _ in
      switch key {
      case .up, .down: picker.moveSelection(by: key == .up ? -1 : 1)
      case .wheel(_, _, let count): picker.scroll(by: count)
      case .click(let row, _): picker.select(row: row)
      default: return nil
      }
      return .handled
    }
    let add = ModeKey([.enter], hint: KeyHint("Enter", "add pane")) { _, screen in
      screen.focus.overlay = nil
      guard let item = picker.selectedRow?.item else { return .handled }
      screen.moveFocus(to: nil)
      return item.hasSuffix(" ")
        ? .draft("\\pane " + item) : .run("\\pane " + item, isSilent: false)
    }
    return [select, add, closingKey(KeyHint("Esc", "close"))]
  }

  private static func closingKey(_ hint: KeyHint) -> ModeKey {
    ModeKey(hint: hint) { _, screen in
      screen.focus.overlay = nil
      return .handled
    }
  }
}
