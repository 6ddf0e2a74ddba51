import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Scrolling and opening the items of a pane, and the view picker.
extension Screen {
  func source(inPane index: Int) -> ItemSource? {
    guard index < slots.count, let view = slots[index].view, !slots[index].showsFigure,
      view.shared != nil || !showsBusyFamily
    else { return nil }
    // An error is left to the view's figure, which shows it.
    let workbench = slots[index].side?.workbench ?? console.workbench
    return try? ItemSource(
      view, in: workbench, recorders: console.itemRecorders, columns: width(ofPane: index))
  }

  /// Reads a window of items into a pane.
  /// - Returns: false if its view lists none.
  @discardableResult
  func loadItems(
    _ request: ItemBrowser.Request, inPane index: Int,
    selecting key: String? = nil
  ) -> Bool {
    guard let source = source(inPane: index) else { return false }
    let pane = slots[index].pane
    guard
      var window = try? slots[index].browser.window(
        of: source, request, pageCount: size.rows, visibleCount: pane.pageLines)
    else { return false }
    window.panel = slots[index].titled(window.panel)
    pane.show(window, selecting: key)
    return true
  }

  /// Moves within a pane, after reading more rows if the move needs them.
  func move(inPane index: Int, by count: Int, _ move: (Pane) -> Void) {
    let pane = panes[index]
    if pane.needsRows(toScrollBy: count) {
      slots[index].browser.browser.scroll(to: pane.topKey)
      loadItems(.surrounding, inPane: index)
      frame.layout = layOut()
    }
    move(pane)
    if let window = pane.window {
      let isAtStart = !window.hasEarlier && pane.topKey == window.rows.first?.key
      slots[index].isScrolledByWheel = focus.pane != index && !isAtStart
    }
    if pane.window != nil { slots[index].browser.browser.scroll(to: pane.topKey) }
  }

  func jump(inPane index: Int, toEnd: Bool) {
    guard panes[index].window != nil else {
      return panes[index].scroll(by: toEnd ? 1_000_000 : -1_000_000)
    }
    loadItems(toEnd ? .end : .start, inPane: index)
    frame.layout = layOut()
    guard toEnd, panes[index].window?.rows.isEmpty == false else { return }
    panes[index].scroll(by: 0)
    slots[index].browser.browser.scroll(to: panes[index].topKey)
  }

  /// - Returns: false if no row is selected, or it has nothing to open.
  func openSelection(inPane index: Int) -> Bool {
    guard let key = panes[index].selectedKey, let source = source(inPane: index) else {
      return false
    }
    slots[index].browser.browser.scroll(to: panes[index].topKey)
    guard (try? slots[index].browser.browser.open(key, in: source.list)) == true else {
      return false
    }
    if !focus.isZoomed { (focus.isZoomed, focus.isZoomedForItem) = (true, true) }
    return loadItems(.start, inPane: index)
  }

  /// Clears a pane's filter, or else closes its open item.
  /// - Returns: false if it has neither.
  func goBack(inPane index: Int) -> Bool {
    guard filter(ofPane: index).isEmpty else {
      let key = panes[index].selectedKey
      setFilter("", inPane: index)
      guard let key else { return true }
      slots[index].browser.browser.scroll(to: key)
      loadItems(.surrounding, inPane: index, selecting: key)
      return true
    }
    guard index < slots.count, let key = slots[index].browser.browser.close() else { return false }
    if focus.isZoomedForItem, !isNested(index) {
      (focus.isZoomed, focus.isZoomedForItem) = (false, false)
    }
    loadItems(.same, inPane: index, selecting: key)
    return true
  }

  func isNested(_ index: Int) -> Bool {
    index < slots.count && slots[index].browser.browser.isNested
  }

  /// Switches between a view's items and its drawing.
  func toggleFigure(inPane index: Int) {
    guard index < slots.count, slots[index].showsFigure || slots[index].pane.window != nil else {
      return
    }
    slots[index].showsFigure.toggle()
    refresh()
  }

  /// If the last statement marked only default panes that are hidden, shows the first of them.
  func revealMarkedPane() {
    guard focus.pane == nil, console.watch.views.isEmpty else { return }
    let marked = slots.indices.filter { index in
      slots[index].pane.window?.rows.contains { $0.content.mark != nil } == true
    }
    let boxes = layOut().boxes
    if let first = marked.first, marked.allSatisfy({ $0 < boxes.count && boxes[$0] == nil }) {
      focus.lastPane = first
    }
  }

  // The view picker.

  func openPicker() {
    let workbench = console.comparison?.sides.first?.console.workbench ?? console.workbench
    guard !showsBusyFamily, let family = workbench.current.family,
      let topics = try? workbench.engines.viewedHost(workbench.current.familyIndex).engine.topics
    else { return }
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
    let list = Pane(.panel(panel), title: "")
    list.layOut(in: frame.layout.body, usesASCII: console.printer.presentation.usesASCII)
    list.moveSelection(by: 1)
    focus.picker = list
  }

  func respond(to key: ScreenKey, inPicker picker: Pane) -> KeyResponse {
    switch key {
    case .up, .down: picker.moveSelection(by: key == .up ? -1 : 1)
    case .wheel(_, _, let count): picker.scroll(by: count)
    case .click(let row, _): picker.select(row: row)
    case .enter:
      focus.picker = nil
      guard let item = picker.selectedRow?.item else { return .handled }
      _ = moveFocus(to: nil)
      return item.hasSuffix(" ")
        ? .draft("\\pane " + item) : .run("\\pane " + item, isSilent: false)
    default: focus.picker = nil
    }
    return .handled
  }
}
