import EngineAPI
import EngineHost
import Rendering
import Workbench

/// Reading, scrolling and filtering the items of a pane.
extension Screen {
  private static let searchNanosecondsMax: UInt64 = 4_000_000
  /// Ends a turn under a virtual stopwatch, too.
  private static let sliceCountMax: Int = 16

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
    pane.show(window, selecting: key, startsStep: request == .touched)
    return true
  }

  /// Moves within a pane, after reading more rows if the move needs them.
  func move(inPane index: Int, by count: Int, _ move: (Pane) -> Void) {
    let pane = panes[index]
    if pane.needsRows(toScrollBy: count) {
      slots[index].items.scroll(to: pane.topKey)
      loadItems(.surrounding, inPane: index)
      frame.layout = layOut()
    }
    move(pane)
    guard let window = pane.window else { return }
    let isAtStart = !window.hasEarlier && pane.topKey == window.rows.first?.key
    slots[index].isScrolledByWheel = focusedPane != index && !isAtStart
    slots[index].items.scroll(to: pane.topKey)
  }

  func isNested(_ index: Int) -> Bool {
    index < slots.count && slots[index].items.isNested
  }

  // Filters. A key press searches one slice of the rows, and the others follow while no key waits.

  func filter(ofPane index: Int) -> String {
    panes[index].window == nil ? panes[index].filter : slots[index].items.filter
  }

  func setFilter(_ text: String, inPane index: Int) {
    guard panes[index].window != nil else { return panes[index].filter = text }
    guard text != slots[index].items.filter else { return }
    slots[index].items.filter = text
    loadItems(.same, inPane: index)
  }

  private var searchingPane: Int? {
    slots.firstIndex { slot in
      slot.items.isSearching && slot.pane.window != nil
        && (slot.view?.shared != nil || !showsBusyFamily)
    }
  }

  var isSearching: Bool { isOpen && (data.grid?.isSearching == true || searchingPane != nil) }

  func continueSearch() {
    data.grid?.search()
    guard let index = searchingPane, let list = source(inPane: index)?.list else { return }
    let stopwatch: any TimeSource = console.player.stopwatch
    let end: UInt64 = stopwatch.monotonicNanoseconds + Self.searchNanosecondsMax
    for _ in 0..<Self.sliceCountMax where stopwatch.monotonicNanoseconds < end {
      try? slots[index].items.search(in: list)
    }
  }
}
