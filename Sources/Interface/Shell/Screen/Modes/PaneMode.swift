import EngineAPI
import Rendering
import Workbench

/// A pane has the focus.
class PaneMode: FocusMode {
  /// The keys that `\help panes` lists.
  static var help: [KeyHint] { PaneMode(0).keys.compactMap(\.help) }

  /// The index of the pane. The verdict is the last one.
  private(set) var index: Int
  /// Whether the pane fills the window.
  private(set) var isZoomed: Bool
  /// Whether opening an item zoomed the pane, so that closing it restores the layout.
  private var isZoomedForItem = false
  private(set) var filterDraft: String?

  init(_ index: Int, isZoomed: Bool = false) {
    self.index = index
    self.isZoomed = isZoomed
  }

  var name: String { "pane" }
  /// Unless the pane is zoomed, its border shows that it has the focus.
  var heading: ModeHeading? { isZoomed ? ModeHeading(name, exitKey: "Esc") : nil }
  var exitHint: KeyHint { KeyHint("Esc", "prompt") }

  func leave(_ console: Console) { console.screen?.moveFocus(to: nil) }

  /// The response to the keys that leave the pane.
  func exit(on screen: Screen) -> KeyResponse { screen.moveFocus(to: nil) }

  func move(to index: Int) {
    endItemZoom()
    self.index = index
  }

  /// Restores the layout if an item, which is now closed, had zoomed the pane.
  func endItemZoom() {
    if isZoomedForItem { isZoomed = false }
    isZoomedForItem = false
  }

  // Keys.

  var keys: [ModeKey] {
    guard let filterDraft else { return [focusKey] + rowKeys + timeKeys + layoutKeys + exitKeys }
    let editor = ModeKey.editing(filterDraft) { [self] text, isDone, screen in
      self.filterDraft = isDone ? nil : text
      screen.setFilter(text, inPane: index)
    }
    return [editor]
  }

  private var focusKey: ModeKey {
    let help = KeyHint("Ctrl-O, Esc", "move the focus to a pane, or back to the prompt")
    return ModeKey([.focus], help: help) { [self] _, screen in exit(on: screen) }
  }

  private var rowKeys: [ModeKey] {
    let switchHelp = KeyHint("Tab, Shift-Tab", "switch panes, or sessions at an empty prompt")
    let switchPanes = ModeKey([.tab, .backTab], help: switchHelp) { [self] key, screen in
      let count = screen.panes.count
      return screen.moveFocus(to: (index + (key == .tab ? 1 : count - 1)) % count)
    } hints: {
      $0.panes.count > 1 ? [KeyHint("Tab", "next pane")] : []
    }
    let selectHelp = KeyHint(
      "Up, Down, Enter", "select a row; Enter opens or explains it, and Esc goes back")
    let select = ModeKey([.up, .down, .enter], help: selectHelp) { [self] key, screen in
      guard key != .enter else { return openSelection(on: screen) }
      let step = key == .up ? -1 : 1
      screen.move(inPane: index, by: step) { $0.moveSelection(by: step) }
      return .handled
    } hints: { [self] in
      [KeyHint("↑↓", "select"), KeyHint("Enter", listsItems(on: $0) ? "open" : "explain")]
    }
    let filterHelp = KeyHint("/", "show only the rows that contain a text")
    let filter = ModeKey([.character("/")], help: filterHelp) { [self] _, screen in
      filterDraft = screen.filter(ofPane: index)
      return .handled
    } hints: { [self] in
      listsItems(on: $0) ? [KeyHint("/", "filter")] : []
    }
    let scrollHelp = KeyHint("PgUp, PgDn", "scroll the pane, or the transcript at an empty prompt")
    let scroll = ModeKey([.pageUp, .pageDown], help: scrollHelp) { [self] key, screen in
      let count = (key == .pageUp ? -1 : 1) * screen.panes[index].pageLines
      screen.move(inPane: index, by: count) { $0.scroll(by: count) }
      return .handled
    }
    let jump = ModeKey([.home, .end]) { [self] key, screen in
      self.jump(toEnd: key == .end, on: screen)
      return .handled
    }
    let paneHelp = KeyHint("1 to 9, V", "go to a pane by its tab; choose another view")
    let dataHelp = KeyHint("R, T", "browse the last result in a grid, or the catalog of all data")
    return [
      switchPanes, .tabs("123456789V", help: paneHelp), .tabs("RT", help: dataHelp), select, filter,
      scroll, jump,
    ]
  }

  private var timeKeys: [ModeKey] {
    let playHelp = KeyHint("Space", "play or pause cluster time or a demo (\\play)")
    let play = ModeKey([.character(" ")], help: playHelp, respond: PlaybackMode.timeCommand) {
      $0.playing.clock.isPresent ? [$0.playing.clock.playHint()] : []
    }
    let moveHelp = KeyHint(
      "Left, Right", "go back or forward one step, or one event of a cluster (\\back, \\forward)")
    let move = ModeKey([.left, .right], help: moveHelp) { [self] key, screen in
      key == .left && showEarlierPictures(on: screen)
        ? .handled : PlaybackMode.timeCommand(key, screen)
    } hints: {
      $0.playing.clock.hasEvents ? [KeyHint("←→", "event")] : []
    }
    let stepHelp = KeyHint(".  +  -", "run one event (\\step); change the speed (\\speed)")
    let step = ModeKey(
      ".+-".map { .character($0) }, help: stepHelp, respond: PlaybackMode.timeCommand
    ) { $0.playing.clock.isPresent && !$0.playing.clock.hasEvents ? [KeyHint("+-", "speed")] : [] }
    return [play, move, step]
  }

  private var layoutKeys: [ModeKey] {
    let viewHints = ModeKey.hints { [self] in
      $0.panes[index].panel.keys.map { KeyHint(String($0.character), $0.label) }
    }
    let drawHelp = KeyHint("D", "switch between a view's items and its drawing")
    let draw = ModeKey([.character("D")], help: drawHelp) { [self] _, screen in
      if index < screen.slots.count, screen.slots[index].showsFigure || listsItems(on: screen) {
        screen.slots[index].showsFigure.toggle()
        screen.refresh()
      }
      return .handled
    } hints: { [self] in
      listsItems(on: $0) ? [KeyHint("D", "drawing")] : []
    }
    let zoom = ModeKey(
      [.character("z"), .character("0")], hint: KeyHint("z", "zoom"),
      help: KeyHint("z, 0", "maximize or restore the pane; maximize the prompt")
    ) { [self] key, screen in
      guard key == .character("z") else { return screen.selectTab("0") }
      isZoomed.toggle()
      isZoomedForItem = false
      screen.refreshVerdict()
      return .handled
    }
    let rarerTimeHint = ModeKey.hints { screen in
      guard !screen.showsServer else { return [] }
      return [
        screen.playing.clock.hasEvents ? KeyHint(".", "step") : KeyHint("←→", "back, forward")
      ]
    }
    return [viewHints, draw, zoom, rarerTimeHint, .mouse]
  }

  private var exitKeys: [ModeKey] {
    let list = ModeKey([.character("?")], hint: KeyHint("?", "keys")) { [self] _, screen in
      screen.focus.overlay = Overlay(listing: help(on: screen))
      return .handled
    }
    let back = ModeKey([.escape, .backspace]) { [self] key, screen in
      goBack(on: screen) || key == .backspace ? .handled : nil
    }
    let exit = ModeKey([.escape, .character("q")]) { [self] _, screen in
      self.exit(on: screen)
    } hints: { [self] in
      [$0.isNested(index) || !$0.filter(ofPane: index).isEmpty ? KeyHint("Esc", "back") : exitHint]
    }
    let viewKeys = ModeKey { [self] key, screen in
      guard case .character(let character) = key else { return .handled }
      return viewCommand(for: character, on: screen)
    }
    return [list, back, exit, .backslash(leaving: self), viewKeys]
  }

  /// The view's own keys, and then those of every pane.
  private func help(on screen: Screen) -> [KeyHint] {
    let own = screen.panes[index].panel.keys.map { key in
      let command = key.command.replacing(Figure.Key.selection, with: "ROW").trimmed
      return KeyHint(
        String(key.character), "\(key.label): \(command)\(key.waitsForEnter ? " …" : "")")
    }
    // The keys that move through time are described by their commands, which a server refuses.
    return own + Self.help.filter { !screen.showsServer || !$0.effect.contains("(\\") }
  }

  // Rows.

  private func listsItems(on screen: Screen) -> Bool { screen.panes[index].window != nil }

  private func jump(toEnd: Bool, on screen: Screen) {
    let pane = screen.panes[index]
    guard pane.window != nil else { return pane.scroll(by: toEnd ? 1_000_000 : -1_000_000) }
    screen.loadItems(toEnd ? .end : .start, inPane: index)
    screen.frame.layout = screen.layOut()
    guard toEnd, pane.window?.rows.isEmpty == false else { return }
    pane.scroll(by: 0)
    screen.slots[index].items.scroll(to: pane.topKey)
  }

  /// Opens the selected row, or explains it if it has nothing to open.
  private func openSelection(on screen: Screen) -> KeyResponse {
    let pane = screen.panes[index]
    if let key = pane.selectedKey, let source = screen.source(inPane: index) {
      screen.slots[index].items.scroll(to: pane.topKey)
      if (try? screen.slots[index].items.open(key, in: source.list)) == true {
        if !isZoomed { isZoomedForItem = true }
        isZoomed = true
        if screen.loadItems(.start, inPane: index) { return .handled }
      }
    }
    guard let row = pane.selectedRow else {
      return screen.notify(
        pane.hasRows
          ? "Select a row with the up and down arrows, then press Enter."
          : "This pane has no rows to open.")
    }
    isZoomed = false
    let figure = Figure.Panel(
      title: pane.panel.title, subject: "selected row", body: .text(row.explanation), claim: nil)
    screen.scrollback.beginEntry()
    screen.transcript.explainsRow = true
    for line in screen.console.printer.renderer.lines(of: .panel(figure)) {
      screen.scrollback.append(line)
    }
    return .handled
  }

  /// Clears the filter, or else closes the open item.
  /// - Returns: false if the pane has neither.
  private func goBack(on screen: Screen) -> Bool {
    guard screen.filter(ofPane: index).isEmpty else {
      let key = screen.panes[index].selectedKey
      screen.setFilter("", inPane: index)
      guard let key else { return true }
      screen.slots[index].items.scroll(to: key)
      screen.loadItems(.surrounding, inPane: index, selecting: key)
      return true
    }
    guard index < screen.slots.count, let key = screen.slots[index].items.close() else {
      return false
    }
    if !screen.isNested(index) { endItemZoom() }
    screen.loadItems(.same, inPane: index, selecting: key)
    return true
  }

  // Commands.

  /// - Returns: false if the key should move the cluster itself.
  private func showEarlierPictures(on screen: Screen) -> Bool {
    guard screen.frame.mode == .panes, screen.playedScript == nil,
      let (playback, commands) = screen.playing.pictures.playback(of: screen.console.workbench)
    else { return false }
    screen.show(playback, commands: commands)
    screen.console.player.show(frame: playback.frames.count - 2, isAnimated: false)
    screen.refresh()
    return true
  }

  private func viewCommand(for character: Character, on screen: Screen) -> KeyResponse {
    let pane = screen.panes[index]
    guard let key = pane.panel.keys.first(where: { $0.character == character }) else {
      return screen.notify(
        "This pane has no key '\(character)'. Press Esc to type, or ? to list the keys.")
    }
    var command = key.command
    if command.contains(Figure.Key.selection) {
      guard let item = pane.selectedRow?.item else {
        return screen.notify("Select a row with the up and down arrows, then press \(character).")
      }
      command = command.replacing(Figure.Key.selection, with: item)
    }
    guard screen.canType(command) else { return .handled }
    let workbench = screen.console.workbench
    if index < screen.slots.count, screen.slots[index].side == nil,
      let family = screen.slots[index].view?.familyIndex, family != workbench.current.familyIndex,
      !command.hasPrefix(workbench.familyNames[family] + "/")
    {
      command = "\(workbench.families[family].name) \(command)"
    }
    guard key.waitsForEnter else { return .run(command, isSilent: false) }
    screen.moveFocus(to: nil)
    return .draft(command)
  }
}

/// The pane for which `\view --live` has opened the screen. Leaving it closes the screen again.
final class LiveViewMode: PaneMode {
  override var name: String { "live view" }
  override var heading: ModeHeading? { ModeHeading(name, exitKey: "Esc") }
  override var exitHint: KeyHint { KeyHint("q", "close") }

  override func leave(_ console: Console) { _ = console.runText("\\panes off") }

  override func exit(on screen: Screen) -> KeyResponse { .run("\\panes off", isSilent: true) }
}

extension Figure.Key {
  /// Whether the key only puts its command at the prompt, because the command is incomplete, or
  /// crashes, stops or cuts something off.
  fileprivate var waitsForEnter: Bool {
    isDraft || MetaCommand.named(by: command).map { $0.disrupts || $0.destroysData } == true
  }
}
