import Demos
import EngineAPI
import Rendering
import Workbench

/// `\play FILE`: a card shows a script's next line, and Enter runs it.
final class ScriptMode: ScreenMode {
  /// The purpose of the entry that a key has just given to the prompt.
  private enum Purpose {
    case advance(Scrollback.Mark)
    case back, leave
  }

  let name = "script"
  let player: ScriptPlayer
  /// Whether the screen is open only for the script, and closes with it.
  var hidesPanes: Bool
  var card = ScriptCard()
  private var purpose: Purpose?
  /// While an entry runs, the prompt can only be asking a question, so the keys are its own.
  private var isRunning = false
  private let subjectsByLine: [[String]]

  init(_ player: ScriptPlayer, hidesPanes: Bool, subjects: [[String]]) {
    subjectsByLine = subjects
    self.player = player
    self.hidesPanes = hidesPanes
  }

  func leave(_ console: Console) {
    guard let screen = console.screen, screen.showsOnlyText else {
      return console.modes.remove(self)
    }
    screen.close()
  }

  /// Runs an entry of the prompt, and keeps the script's position up to date.
  func perform(_ work: () -> Void, on screen: Screen) {
    guard !isRunning else { return work() }
    isRunning = true
    defer { isRunning = false }
    switch purpose.take() {
    case nil: player.follow(work)
    case .advance(let mark): player.advance(transcript: mark, work)
    case .back:
      let start = screen.scrollback.mark
      work()
      screen.console.printer.output.flush()
      // Any output besides the command's one-line reply is a warning, which must stay visible.
      if let mark = player.finishGoingBack(),
        screen.scrollback.mark.lineCount <= start.lineCount + 1
      {
        screen.scrollback.truncate(to: mark)
      }
    case .leave: leave(screen.console)
    }
  }

  // Keys.

  var keys: [ModeKey] {
    let advance = ModeKey([.enter, .right]) { [self] _, screen in
      guard !player.isAtEnd else { return .handled }
      purpose = .advance(screen.scrollback.mark)
      return .run(player.nextText, isSilent: player.nextText.isEmpty)
    }
    let back = ModeKey([.left]) { [self] _, screen in
      do throws(EngineError) {
        let command = try player.backCommand()
        purpose = .back
        return .run(command, isSilent: true)
      } catch { return screen.notify(error.message) }
    }
    let exit = ModeKey([.escape]) { [self] _, screen in
      // The Esc before this one has closed something else.
      guard exchange(&screen.focus.escapeCount, with: 0) == 1 else {
        return screen.notify("Press Esc again to leave the script.")
      }
      purpose = .leave
      return .run("", isSilent: true)
    }
    return (isRunning ? [] : [advance, back, exit]) + [.hints(hints)]
  }

  private func hints(on screen: Screen) -> [KeyHint] {
    if screen.transcript.isTyping {
      return [
        KeyHint("Enter", "run your statement"), KeyHint("Ctrl-C", "return to the script", .last),
      ]
    }
    let effect = player.lines[player.position].text.isEmpty ? "continue" : "run this line"
    let next = player.isAtEnd ? [] : [KeyHint("Enter", effect)]
    guard screen.console.player.playback == nil else {
      return next + [
        screen.playing.clock.playHint(), KeyHint("←→", "back, forward"),
        KeyHint("Esc", "close", .last),
      ]
    }
    let panes =
      screen.frame.mode == .text
      ? KeyHint("\\panes", "show internals") : KeyHint("Ctrl-O", "focus panes")
    return next + [
      KeyHint("←", "back"), panes, KeyHint("type", "to try something else"),
      KeyHint("Esc", "leave", .last),
    ]
  }

  // Drawing.

  func drawCard(_ prompt: PromptRows?, footer: String, of screen: Screen, on canvas: inout Canvas) {
    guard let box = screen.frame.layout.card else { return }
    let isFocused = screen.focusedPane == nil
    let cursor = card.draw(
      in: box, on: &canvas, prompt: screen.transcript.isTyping || isRunning ? prompt : nil,
      footer: footer, isFocused: isFocused)
    if prompt != nil, isFocused { canvas.cursor = cursor }
  }

  /// The views that the current caption is about.
  var subjects: [String] {
    player.position < subjectsByLine.count ? subjectsByLine[player.position] : []
  }
}
