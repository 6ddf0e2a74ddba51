import EngineAPI
import EngineHost
import Rendering
import Topologies
import Workbench

/// The state of the catalog and the result grid.
///
///     a result that does not fit the prompt        with the focus
///     ┌────────┬─────────┐                         ┌─────────┬──────────┐
///     │ prompt │ pane    │                         │ catalog │ result   │
///     │        ├─────────┤                         │         │          │
///     │        │ result  │                         │         │          │
///     └────────┴─────────┘                         └─────────┴──────────┘
struct DataBrowser {
  enum Part {
    case catalog, result
  }

  /// In a narrower window, the two parts are tabs.
  private static let wideColumnsMin: Int = 100

  let tree = CatalogTree()
  var grid: ResultGrid?
  /// Whether the grid has the last statement's result, so that it may cover panes.
  var isCurrent: Bool = false
  /// The last typed text, for the grid's title.
  var statement: String = ""

  func filter(of part: Part) -> String { part == .catalog ? tree.filter : grid?.filter ?? "" }

  func setFilter(_ text: String, of part: Part) {
    if part == .catalog { tree.filter = text } else { grid?.filter = text }
  }

  /// The catalog's width beside the result and the prompt; nil if there is no room for it.
  static func catalogColumns(in body: Area) -> Int? {
    body.columns < 60 ? nil : min(40, max(22, body.columns / 4))
  }

  /// The grid's forms, with its border and its headings.
  /// - Parameter isPreview: whether it needs only room for its rows.
  func occupant(isPreview: Bool) -> any Occupant {
    let whole = isPreview ? (grid?.table.rowCount ?? 0) + 3 : Form.unlimited
    return FixedForms { _ in Form.ofList(point: isPreview ? 13 : 4, context: 13, whole: whole) }
  }

  /// Nil for a part that is hidden.
  /// - Parameter focus: nil while the prompt or a pane has the focus.
  static func box(of part: Part, in screen: ScreenLayout, focus: Part?) -> Area? {
    if screen.catalog != nil || screen.isForData && focus == nil {
      return part == .catalog ? screen.catalog : screen.result
    }
    guard focus != nil else { return nil }
    let body = screen.body
    guard body.columns >= Self.wideColumnsMin else { return focus == part ? body : nil }
    let (left, right) = body.split(columns: min(40, body.columns / 4))
    return part == .catalog ? left : right
  }

  func draw(in screen: ScreenLayout, focus: Part?, on canvas: inout Canvas) {
    if let box = Self.box(of: .catalog, in: screen, focus: focus) {
      tree.draw(in: box, on: &canvas, isFocused: focus == .catalog)
    }
    guard let box = Self.box(of: .result, in: screen, focus: focus) else { return }
    if let grid {
      return grid.draw(in: box, on: &canvas, as: focus == .result ? .focused : .unfocused)
    }
    canvas.box(box, title: "result", isFocused: false)
    let advice =
      focus == nil
      ? "Type a query, or press Ctrl-O to choose a table."
      : "Select an entry of the catalog and press Enter."
    canvas.write(FigureText(advice, .dim), in: box.inner)
  }

  /// Reads the open engines. Another one is opened only once the user expands its family.
  func readCatalog(of workbench: Workbench) {
    let isFirst: Bool = tree.roots.isEmpty
    tree.roots = workbench.families.indices.map { index in
      let name: String = workbench.families[index].name
      if workbench.servers.chosen(of: index) != nil {
        return DataEntry(name, detail: "remote server")
      }
      if workbench.isBusy(family: name) { return DataEntry(name, detail: "busy") }
      guard
        workbench.engines.isOpen(index) || index == workbench.current.familyIndex
          || tree.isExpanded(name)
      else {
        return DataEntry(name)
      }
      guard let entries = try? Self.entries(of: index, in: workbench) else {
        return DataEntry(name, detail: "unavailable")
      }
      return DataEntry(
        name, detail: entries.isEmpty ? "empty" : "", children: entries.sorted { $0.name < $1.name }
      )
    }
    if isFirst { tree.select(family: workbench.current.family?.name ?? "") }
  }

  private static func entries(of family: Int, in workbench: Workbench) throws(EngineError)
    -> [DataEntry]?
  {
    let engine: any Engine = try workbench.engines.host(family).engine
    guard let node = try NodeViews.catalogEngine(in: engine) else {
      return (engine as? any DataListing)?.dataEntries
    }
    // One node may lag, or hold only a part of the data.
    return (node as? any DataListing)?.dataEntries.map { entry in
      var entry: DataEntry = entry
      entry.count = nil
      return entry
    }
  }
}

extension Workbench {
  /// Whether a family's engine has a paused statement.
  func isBusy(family name: String) -> Bool {
    engines.openHosts.contains { $0.isBusy && $0.family.name == name }
  }
}
