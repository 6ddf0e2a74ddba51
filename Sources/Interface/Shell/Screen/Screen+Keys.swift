import EngineHost
import EngineAPI
import Rendering
import Workbench

/// Keyboard and mouse handling.
extension Screen {
  /// Handles a key, or returns the command that it is bound to.
  public func respond(to key: ScreenKey, isLineEmpty: Bool) -> KeyResponse {
    if case .paste = key, focus.filterDraft == nil, !data.isTypingFilter { return .ignored }
    focus.notice = nil
    if data.focus == nil, let response = scriptResponse(to: key, isLineEmpty: isLineEmpty) {
      return response
    }
    guard !focus.showsKeys else {
      focus.showsKeys = false
      return .handled
    }
    if let list = focus.picker { return respond(to: key, inPicker: list) }
    if let part = data.focus { return respond(to: key, in: part) }
    if let draft = focus.filterDraft, let index = focus.pane {
      let (text, isDone) = Self.editing(draft, with: key)
      focus.filterDraft = isDone ? nil : text
      setFilter(text, inPane: index)
      return .handled
    }
    switch key {
    case .click(let row, let column): return click(row: row, column: column)
    case .wheel(let row, let column, let count):
      if let index = pane(atRow: row, column: column) {
        move(inPane: index, by: count) { $0.scroll(by: count) }
      } else if frame.layout.result?.contains(row: row, column: column) == true {
        _ = data.grid?.respond(to: key)
      } else {
        scrollback.scroll(by: count)
      }
      return .handled
    default: break
    }
    if let index = focus.pane { return respond(to: key, inPane: index) }
    if key == .focus, previewsResult || frame.mode == .data { return selectTab("R") }
    if key == .focus { return moveFocus(to: min(focus.lastPane, panes.count - 1)) }
    return isLineEmpty ? respondAtEmptyPrompt(to: key) : .ignored
  }

  private func respondAtEmptyPrompt(to key: ScreenKey) -> KeyResponse {
    switch key {
    case .pageUp where scrollback.fold != nil:
      transcript.resultLines = nil
      return .handled
    case .pageUp, .pageDown:
      scrollback.scroll(by: (key == .pageUp ? -1 : 1) * max(1, textArea.rows - 2))
      return .handled
    case .tab where transcript.columns.count > 1, .backTab where transcript.columns.count > 1:
      let current = transcript.columns.firstIndex(where: \.isCurrent) ?? -1
      return enterColumn(
        (current + (key == .tab ? 1 : transcript.columns.count - 1)) % transcript.columns.count)
    case .enter where isBrowsingPictures:
      let command = console.player.playback.flatMap { playing.pictures.commands[$0.index] }
      console.player.unloadPlayback()
      refresh()
      return command.map { .run($0, isSilent: false) } ?? .handled
    case .escape where console.player.playback != nil:
      console.player.unloadPlayback()
      refresh()
      return .handled
    case .escape where frame.mode == .data:
      guard data.layout != .overPlainPrompt else { return .run("\\panes off", isSilent: true) }
      leaveData()
      return .handled
    case .escape where console.comparison?.nextStepNumber == 1:
      return .run("\\compare off", isSilent: false)
    // A playback changes no data, so its keys are safe at the prompt.
    case .left, .right, .character(" "), .character("+"), .character("-"), .character("."):
      return console.player.playback == nil ? .ignored : timeCommand(for: key) ?? .ignored
    default: return .ignored
    }
  }

  private func respond(to key: ScreenKey, inPane index: Int) -> KeyResponse {
    let pane = panes[index]
    if key == .left, browseEarlierPictures() { return .handled }
    if let response = timeCommand(for: key) { return response }
    switch key {
    case .escape where goBack(inPane: index): break
    case .backspace: _ = goBack(inPane: index)
    case .focus, .escape, .character("q"):
      return focus.closesScreen ? .run("\\panes off", isSilent: true) : moveFocus(to: nil)
    case .character("\\"):
      _ = moveFocus(to: nil)
      return .ignored
    case .tab: return moveFocus(to: (index + 1) % panes.count)
    case .backTab: return moveFocus(to: (index + panes.count - 1) % panes.count)
    case .up, .down:
      let step = key == .up ? -1 : 1
      move(inPane: index, by: step) { $0.moveSelection(by: step) }
    case .pageUp, .pageDown:
      let count = key == .pageUp ? -pane.pageLines : pane.pageLines
      move(inPane: index, by: count) { $0.scroll(by: count) }
    case .home, .end: jump(inPane: index, toEnd: key == .end)
    case .enter: if !openSelection(inPane: index) { explainSelection(of: pane) }
    case .character("D"): toggleFigure(inPane: index)
    case .character("/"): focus.filterDraft = filter(ofPane: index)
    case .character(let character) where Self.tabKeys.contains(character):
      return selectTab(character)
    case .character("z"):
      (focus.isZoomed, focus.isZoomedForItem) = (!focus.isZoomed, false)
      refreshVerdict()
    case .character("?"): focus.showsKeys = true
    case .character(let character): return viewCommand(for: character, inPane: index)
    default: break
    }
    return .handled
  }

  /// A replay that takes longer than this is put off.
  private static let quickReplayNanoseconds: UInt64 = 50_000_000

  var isBrowsingPictures: Bool { console.player.playback?.playback.title == KeptPictures.title }

  /// - Returns: false if the key should move the cluster itself.
  private func browseEarlierPictures() -> Bool {
    guard frame.mode == .panes, playing.script == nil,
      let host = try? console.workbench.clusters.host(),
      host.replayNanoseconds > Self.quickReplayNanoseconds || host.journal.endsAfterRestartImage,
      let playback = playing.pictures.playback(of: console.workbench)
    else { return false }
    console.player.load(playback)
    console.player.show(frame: playback.frames.count - 2, isAnimated: false)
    refresh()
    return true
  }

  private func timeCommand(for key: ScreenKey) -> KeyResponse? {
    let unit =
      playing.clock.hasEvents && console.player.playback == nil && frame.mode != .comparison
      ? " event" : ""
    let command: String? =
      switch key {
      case .left: "back" + unit
      case .right: "forward" + unit
      case .character(" "): playing.clock.isPlaying ? "play off" : "play"
      case .character("."): "step"
      case .character("+"): "speed faster"
      case .character("-"): "speed slower"
      default: nil
      }
    return command.map { .run("\\" + $0, isSilent: false) }
  }

  private func viewCommand(for character: Character, inPane index: Int) -> KeyResponse {
    let pane = panes[index]
    guard let key = pane.panel.keys.first(where: { $0.character == character }) else {
      focus.notice =
        "This pane has no key '\(character)'. Press Esc to type, or ? to list the keys."
      return .handled
    }
    var command = key.command
    if command.contains(Figure.Key.selection) {
      guard let item = pane.selectedRow?.item else {
        focus.notice = "Select a row with the up and down arrows, then press \(character)."
        return .handled
      }
      command = command.replacing(Figure.Key.selection, with: item)
    }
    guard canType(command) else { return .handled }
    let workbench = console.workbench
    if index < slots.count, slots[index].side == nil, let family = slots[index].view?.familyIndex,
      family != workbench.current.familyIndex,
      !command.hasPrefix(workbench.familyNames[family] + "/")
    {
      command = "\(workbench.families[family].name) \(command)"
    }
    guard key.isDraft || Self.isDestructive(key.command) else {
      return .run(command, isSilent: false)
    }
    _ = moveFocus(to: nil)
    return .draft(command)
  }

  /// A name in the data must not be able to start a second statement.
  func canType(_ command: String) -> Bool {
    if command.unicodeScalars.allSatisfy({ $0.properties.generalCategory != .control }) {
      return true
    }
    focus.notice = "The name has a control character, so this key cannot type it."
    return false
  }

  /// Whether a key's command crashes, stops or cuts something off, and so must wait for Enter.
  static func isDestructive(_ command: String) -> Bool {
    guard command.hasPrefix("\\") else { return false }
    let name = MetaCommand.named(String(command.dropFirst().prefix { !$0.isWhitespace }))?.name
    return ["crash", "stop", "pause", "partition", "close", "reset", "remove"].contains(name)
  }

  static let tabKeys: String = "0123456789RTV"

  /// Selects a pane by its number, the catalog or the result, maximizes the prompt with 0, or opens
  /// the picker with V.
  func selectTab(_ key: Character) -> KeyResponse {
    if key == "T" || key == "R" {
      if frame.mode != .comparison { browse(key == "T" ? .catalog : .result) }
      return .handled
    }
    (data.focus, data.isCurrent) = (nil, false)
    if data.layout.take() != nil { refresh() }
    guard let number = key.wholeNumberValue else {
      openPicker()
      return .handled
    }
    guard number == 0 else { return number <= panes.count ? moveFocus(to: number - 1) : .handled }
    _ = moveFocus(to: nil)
    focus.isZoomed = true
    fitPresentation()
    return .handled
  }

  private func explainSelection(of pane: Pane) {
    guard let row = pane.selectedRow else {
      focus.notice =
        pane.hasRows
        ? "Select a row with the up and down arrows, then press Enter."
        : "This pane has no rows to open."
      return
    }
    focus.isZoomed = false
    let figure = Figure.Panel(
      title: pane.panel.title, subject: "selected row", body: .text(row.explanation), claim: nil)
    for line in console.printer.renderer.lines(of: .panel(figure)) { scrollback.append(line) }
  }

  func moveFocus(to index: Int?) -> KeyResponse {
    focus.move(to: index ?? -1 >= 0 && frame.layout.panes != nil ? index : nil)
    fitPresentation()
    return .handled
  }

  private func enterColumn(_ index: Int) -> KeyResponse {
    _ = moveFocus(to: nil)
    guard transcript.columns.indices.contains(index), !transcript.columns[index].isCurrent else {
      return .handled
    }
    return .run(transcript.columns[index].label, isSilent: true)
  }

  private func pane(atRow row: Int, column: Int) -> Int? {
    frame.pane(atRow: row, column: column).flatMap { $0 < panes.count ? $0 : nil }
  }

  private func click(row: Int, column: Int) -> KeyResponse {
    if let index = pane(atRow: row, column: column) {
      panes[index].select(row: row, column: column - (frame.layout.boxes[index]?.inner.left ?? 0))
      return moveFocus(to: index)
    }
    if frame.layout.result?.contains(row: row, column: column) == true { return selectTab("R") }
    if frame.layout.catalog?.contains(row: row, column: column) == true { return selectTab("T") }
    if row == 0, let tab = frame.tab(atColumn: column) { return selectTab(tab) }
    if row == size.rows - 2, frame.layout.panes != nil {
      return frame.timelineBar.command(atColumn: column).map { .run($0, isSilent: false) }
        ?? .handled
    }
    if frame.layout.card?.contains(row: row, column: column) == true { return moveFocus(to: nil) }
    let index = frame.layout.transcripts.firstIndex { $0.contains(row: row, column: column) }
    return focus.pane == nil && transcript.columns.isEmpty
      ? .handled : index.map(enterColumn) ?? .handled
  }
}
