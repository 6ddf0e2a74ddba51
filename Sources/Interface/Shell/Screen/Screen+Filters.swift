import EngineAPI
import Rendering

/// Filters. A key press searches one slice of the rows, and the others follow while no key waits.
extension Screen {
  private static let searchNanosecondsMax: UInt64 = 4_000_000
  /// Ends a turn under a virtual stopwatch, too.
  private static let sliceCountMax: Int = 16

  func filter(ofPane index: Int) -> String {
    panes[index].window == nil ? panes[index].filter : slots[index].browser.browser.filter
  }

  func setFilter(_ text: String, inPane index: Int) {
    guard panes[index].window != nil else { return panes[index].filter = text }
    guard text != slots[index].browser.browser.filter else { return }
    slots[index].browser.browser.filter = text
    loadItems(.same, inPane: index)
  }

  /// A filter's text after a key, and whether that key ends the typing.
  static func editing(_ text: String, with key: ScreenKey) -> (text: String, isDone: Bool) {
    switch key {
    case .character(let character): (text + String(character), false)
    case .paste(let pasted): (text + pasted.prefix(200).filter { !$0.isNewline }, false)
    case .backspace: (String(text.dropLast()), false)
    case .escape: ("", true)
    default: (text, true)
    }
  }

  private var searchingPane: Int? {
    slots.firstIndex { slot in
      slot.browser.browser.isSearching && slot.pane.window != nil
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
      try? slots[index].browser.browser.search(in: list)
    }
  }
}
