import Demos
import EngineAPI
import Rendering
import Workbench

/// Playing a script line by line.
extension Screen {
  struct PlayedScript {
    /// The purpose of the entry that a key has just given to the prompt.
    enum Action {
      case advance(Scrollback.Mark)
      case back, leave
    }

    let player: ScriptPlayer
    /// Whether the screen is open only for the script, and closes with it.
    var hidesPanes: Bool
    var card = ScriptCard()
    var action: Action?
    /// While an entry runs, the prompt can only be asking a question, so the keys are its own.
    var isRunning = false
    /// Whether the last key was an Esc that closed something else.
    var followsEscape = false
  }

  /// Shows the first line of a script, in place of any other script.
  /// - Parameter path: the title; its extension selects the family, as for `\run`.
  public func play(_ source: any InputSource, named path: String) throws(EngineError) {
    let player = try ScriptPlayer(source, named: path, in: console)
    let hidesPanes = !showsPanes
    console.player.unloadPlayback()
    open()
    playing.script = PlayedScript(player: player, hidesPanes: hidesPanes)
    (focus.pane, focus.isZoomed) = (nil, false)
  }

  /// Runs an entry of the prompt, and keeps a played script's position up to date.
  public func perform(_ work: () -> Void) {
    guard let played = playing.script, !played.isRunning else { return work() }
    playing.script?.action = nil
    playing.script?.isRunning = true
    defer { playing.script?.isRunning = false }
    switch played.action {
    case nil: played.player.follow(work)
    case .advance(let mark): played.player.advance(transcript: mark, work)
    case .back:
      let start = scrollback.mark
      work()
      console.printer.output.flush()
      // Any output besides the command's one-line reply is a warning, which must stay visible.
      if let mark = played.player.finishGoingBack(),
        scrollback.mark.lineCount <= start.lineCount + 1
      {
        scrollback.truncate(to: mark)
      }
    case .leave: leaveScript()
    }
  }

  func leaveScript() {
    if showsOnlyText { close() }
    playing.script = nil
  }

  var showsPanes: Bool { isOpen && playing.script?.hidesPanes != true }

  /// `\panes off`. A played script keeps the screen open.
  func closePanes() {
    guard playing.script != nil else { return close() }
    playing.script?.hidesPanes = true
    removePanes()
  }

  /// The room for the statement that is being typed.
  public var promptArea: Area {
    playing.script == nil ? textArea : Area(rows: size.rows / 2, columns: size.inner.columns)
  }

  var cardRowCount: Int {
    playing.script?.card.rowCount(in: size, promptRowCount: transcript.promptRowCount) ?? 0
  }

  /// - Returns: nil if the key does not control the script.
  func scriptResponse(to key: ScreenKey, isLineEmpty: Bool) -> KeyResponse? {
    guard let played = playing.script, !played.isRunning else { return nil }
    let isAtPrompt = isLineEmpty && focus.pane == nil && focus.picker == nil && !focus.showsKeys
    let hasKeys = isAtPrompt && (console.player.playback == nil || key == .enter)
    playing.script?.followsEscape = key == .escape && !hasKeys
    guard hasKeys else { return nil }
    var text = ""
    switch key {
    case .enter, .right:
      guard !played.player.isAtEnd else { return .handled }
      playing.script?.action = .advance(scrollback.mark)
      text = played.player.nextText
      return .run(text, isSilent: text.isEmpty)
    case .left:
      do throws(EngineError) { text = try played.player.backCommand() } catch {
        focus.notice = error.message
        return .handled
      }
      playing.script?.action = .back
    case .escape where played.followsEscape:
      focus.notice = "Press Esc again to leave the script."
      return .handled
    case .escape: playing.script?.action = .leave
    default: return nil
    }
    return .run(text, isSilent: true)
  }

  func drawCard(_ prompt: PromptRows?, footer: String, on canvas: inout Canvas) {
    guard let played = playing.script, let box = frame.layout.card else { return }
    let cursor = played.card.draw(
      in: box, on: &canvas, prompt: transcript.isTyping || played.isRunning ? prompt : nil,
      footer: footer,
      isFocused: focus.pane == nil)
    if prompt != nil, focus.pane == nil { canvas.cursor = cursor }
  }
}

extension Console {
  /// `\play FILE`.
  func playLineByLine(_ path: String) throws(EngineError) {
    guard let screen, printer.presentation.hasPrompt, !screen.isPicture, path != "-",
      screen.lessonLines == nil, screen.lessonPanes == nil
    else {
      throw .usage(
        "\\play FILE needs a terminal's prompt, outside of a lesson",
        hint: Tour.all.contains { $0.name == path } ? nil : "`\\run \(path)` runs the whole file.")
    }
    guard !workbench.families.isEmpty else { throw .noFamilies() }
    if let tour = Tour.all.first(where: { $0.name == path }), (try? files.open(path)) == nil {
      return try play(tour, on: screen)
    }
    try screen.play(try ScriptFile(path, at: self).open(), named: path)
  }
}
