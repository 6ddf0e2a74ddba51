import EngineAPI
import Rendering

/// A mode that exists only while the screen is open and shows the mode's console.
protocol ScreenMode: Mode {}

extension ScreenMode {
  var heading: ModeHeading? { ModeHeading(name, exitKey: "Esc") }
}

/// A mode that has the keyboard focus, so that no key reaches the prompt or another mode. There is
/// at most one.
protocol FocusMode: ScreenMode {
  /// The filter that is being typed.
  var filterDraft: String? { get }
}

/// The screen's view of the stack.
extension Screen {
  /// The innermost first: those of the shown console, and then those of the user's own, down to the
  /// mode that narrates.
  var modes: [any Mode] {
    let own = home.modes.all
    let end = own.firstIndex { $0.narration != nil }.map { $0 + 1 } ?? own.count
    return (console === home ? [] : console.modes.all) + own[..<end]
  }

  private func mode<Kind>() -> Kind? { modes.lazy.compactMap { $0 as? Kind }.first }

  var focusMode: (any FocusMode)? { mode() }
  var paneMode: PaneMode? { mode() }
  var gridMode: GridMode? { mode() }
  var dataMode: DataMode? { mode() }
  var playedScript: ScriptMode? { mode() }
  package var narration: Narration? { home.modes.all.lazy.compactMap(\.narration).first }
  var split: SplitScreen? { modes.lazy.compactMap { $0.splitScreen(at: self.console) }.first }

  /// The index of the pane that has the focus. The verdict is the last one.
  var focusedPane: Int? { paneMode?.index }
  /// The index of the pane that fills the window.
  var zoomedPane: Int? { paneMode.flatMap { $0.isZoomed ? $0.index : nil } }

  func push(_ mode: any ScreenMode) {
    assert(isOpen, "\(mode.name) needs an open screen")
    assert(!(mode is any FocusMode) || focusMode == nil, "two modes cannot have the focus")
    console.modes.push(mode)
  }

  func remove(_ mode: (any ScreenMode)?) {
    if let mode { console.modes.remove(mode) }
  }

  /// Leaves the mode that has split the screen, if there is one.
  func leaveSplit() { modes.first { $0.splitScreen(at: console) != nil }?.leave(console) }

  /// Removes the screen's own modes, except for one.
  func removeModes(except kept: (any ScreenMode)? = nil) {
    console.player.unloadPlayback()
    for case let mode as any ScreenMode in console.modes.all where mode !== kept { remove(mode) }
    focus.reset()
  }

  /// Gives the focus to a pane, or to the prompt.
  @discardableResult
  func moveFocus(to index: Int?) -> KeyResponse {
    focus.isPromptMaximized = false
    if let index, index >= 0, frame.layout.allowsPanes {
      if let paneMode { paneMode.move(to: index) } else { push(PaneMode(index)) }
      focus.lastPane = index
    } else {
      remove(paneMode)
    }
    fitPresentation()
    return .handled
  }

  /// Gives the focus to the grid, or to the catalog if there is no result.
  func browse(_ part: DataBrowser.Part) {
    if gridMode == nil {
      data.readCatalog(of: console.workbench)
      leavePane()
      push(GridMode())
    }
    gridMode?.part = data.grid == nil ? .catalog : part
    fitPresentation()
  }

  /// Returns to the prompt, at its usual size.
  func leavePane() {
    remove(paneMode)
    focus.isPromptMaximized = false
  }

  /// Gives the time controls to a playback, until the player unloads it.
  /// - Parameter commands: see ``PlaybackMode``.
  func show(_ playback: Playback, commands: [String?]? = nil) {
    console.player.load(playback)
    console.player.didUnload.take()?()
    guard console.player.playback != nil else { return }
    let mode = PlaybackMode(commands: commands)
    push(mode)
    console.player.didUnload = { [unowned console] in console.modes.remove(mode) }
  }

  // The heading and the keys.

  /// In a narrated mode, `quit` leaves that mode and not one inside it.
  var modeHeading: ModeHeading? {
    guard let heading = modes.first?.heading else { return nil }
    return heading.exitKey == nil && narration != nil ? modes.last?.heading : heading
  }

  /// The bindings that apply, in the order in which they are offered a key.
  private func keys(isLineEmpty: Bool) -> [ModeKey] {
    focus.overlay?.keys ?? focusMode?.keys
      ?? (isLineEmpty ? modes.flatMap(\.keys) + PromptKeys.all : PromptKeys.whileTyping)
  }

  /// Handles a key, or returns the command that it is bound to.
  public func respond(to key: ScreenKey, isLineEmpty: Bool) -> KeyResponse {
    if case .paste = key, focusMode?.filterDraft == nil { return .ignored }
    focus.notice = nil
    focus.escapeCount = key == .escape ? focus.escapeCount + 1 : 0
    return keys(isLineEmpty: isLineEmpty).respond(to: key, on: self) ?? .ignored
  }

  var keyLine: FigureText {
    if let text = focus.notice { return " \(text, .warning)" }
    guard let draft = focusMode?.filterDraft else { return keys(isLineEmpty: true).line(on: self) }
    return " \("filter:", .accent) \(draft)▏  \("Enter keeps it, Esc clears it", .dim)"
  }

  /// Replaces the key line with a message until the next key.
  func notify(_ text: String) -> KeyResponse {
    focus.notice = text
    return .handled
  }

  /// A name in the data must not be able to start a second statement.
  func canType(_ command: String) -> Bool {
    if command.unicodeScalars.allSatisfy({ $0.properties.generalCategory != .control }) {
      return true
    }
    focus.notice = "The name has a control character, so this key cannot type it."
    return false
  }

  /// Selects a pane by its number, the catalog or the result, maximizes the prompt with 0, or opens
  /// the picker with V.
  func selectTab(_ key: Character) -> KeyResponse {
    if key == "T" || key == "R" {
      if frame.mode != .split { browse(key == "T" ? .catalog : .result) }
      return .handled
    }
    remove(gridMode)
    data.isCurrent = false
    if let dataMode {
      remove(dataMode)
      refresh()
    }
    guard let number = key.wholeNumberValue else {
      if !showsBusyFamily { focus.overlay = Overlay(viewsOf: self) }
      return .handled
    }
    guard number == 0 else { return number <= panes.count ? moveFocus(to: number - 1) : .handled }
    leavePane()
    focus.isPromptMaximized = true
    fitPresentation()
    return .handled
  }
}
