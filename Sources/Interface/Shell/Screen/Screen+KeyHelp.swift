import EngineAPI
import Rendering

/// The key line, and the list that `?` shows.
extension Screen {
  private typealias Hint = (keys: String, effect: String)

  /// The key bindings that currently apply. Those that do not fit are omitted, except for the last
  /// two.
  var keyLine: FigureText {
    if let notice { return " \(notice, .warning)" }
    if let filterDraft {
      return
        " \("filter:", .accent) \(filterDraft)▏  \("Enter searches all rows, Esc clears", .dim)"
    }
    var hints = showsKeys ? [("any key", "close")] : focus == nil ? promptHints : paneHints
    if picker != nil { hints = [("↑↓", "select"), ("Enter", "add pane"), ("Esc", "close")] }
    func line() -> FigureText {
      let texts = hints.map { "\($0.keys, .accent) \($0.effect, .dim)" as FigureText }
      return " \(FigureText(joining: texts, separator: size.columns < 100 ? "  " : "   "))"
    }
    while hints.count > 2, TextWidth.columns(of: line().plain) > size.columns {
      hints.remove(at: hints.count - 3)
    }
    return line()
  }

  private var playHint: Hint { ("space", clock.isPlaying ? "pause" : "play") }

  private func hints(for player: ScriptPlayer) -> [Hint] {
    if isTyping { return [("Enter", "run your statement"), ("Ctrl-C", "return to the script")] }
    let effect = player.lines[player.position].text.isEmpty ? "continue" : "run this line"
    let next: [Hint] = player.isAtEnd ? [] : [("Enter", effect)]
    guard console.player.playback == nil else {
      return next + [playHint, ("←→", "back, forward"), ("Esc", "close")]
    }
    let panes: Hint = mode == .text ? ("\\panes", "show internals") : ("Ctrl-O", "focus panes")
    return next + [("←", "back"), panes, ("type", "to try something else"), ("Esc", "leave")]
  }

  private var promptHints: [Hint] {
    if let script { return hints(for: script.player) }
    var hints: [Hint] = []
    if console.player.playback != nil {
      hints += [playHint, ("←→", "back, forward"), ("+-", "speed")]
    }
    if columns.count > 1 { hints.append(("Tab", "next session")) }
    if mode != .text { hints.append(("Ctrl-O", isZoomed ? "show panes" : "focus panes")) }
    if mode == .comparison { hints.append(("\\compare off", "end")) }
    if timedConsoles.contains(where: \.player.hadLoad) {
      hints.append(clock.isPlaying ? ("\\play off", "pause") : ("\\play", "resume"))
    }
    hints += [("PgUp", "scroll"), ("\\pane VIEW", "add")]
    let leave = console.player.playback == nil ? ("\\panes off", "leave") : ("Esc", "close")
    return hints + [leave, ("Ctrl-D", "quit")]
  }

  private var viewHints: [Hint] {
    focus.map { panes[$0].panel.keys.map { (String($0.character), $0.label) } } ?? []
  }

  private var paneHints: [Hint] {
    guard let focus else { return [] }
    var hints: [Hint] = panes.count > 1 ? [("Tab", "next pane")] : []
    let lists = panes[focus].window != nil
    hints += [("↑↓", "select"), ("Enter", lists ? "open" : "explain")]
    if lists { hints.append(("/", "filter")) }
    if clock.isPresent { hints += [playHint, clock.hasEvents ? ("←→", "event") : ("+-", "speed")] }
    hints +=
      viewHints + (lists ? [("D", "drawing")] : []) + [("z", "zoom")]
    hints.append(clock.hasEvents ? (".", "step") : ("←→", "back, forward"))
    let canGoBack = isNested(focus) || !filter(ofPane: focus).isEmpty
    let leave = canGoBack ? ("Esc", "back") : closesWithFocus ? ("q", "close") : ("Esc", "prompt")
    return hints + [("?", "keys"), leave]
  }

  /// The keys that `\help panes` and `?` list.
  static let keys: [(keys: String, effect: String)] = [
    ("Ctrl-O, Esc", "move the focus to a pane, or back to the prompt"),
    ("Tab, Shift-Tab", "switch panes, or sessions at an empty prompt"),
    ("1 to 9, V", "go to a pane by its tab; choose another view"),
    ("Up, Down, Enter", "select a row; Enter opens or explains it, and Esc goes back"),
    ("D", "switch between a view's items and its drawing"),
    ("/", "show only the rows that contain a text"),
    ("PgUp, PgDn", "scroll the pane, or the transcript at an empty prompt"),
    ("z, 0", "maximize or restore the pane; maximize the prompt"),
    ("Left, Right", "go back or forward one step, or one event of a cluster (\\back, \\forward)"),
    ("Space", "play or pause cluster time or a demo (\\play)"),
    (".  +  -", "run one event (\\step); change the speed (\\speed)"),
    ("mouse", "click a row, session or step; the wheel scrolls"),
  ]

  var keysFigure: Figure {
    let own = focus.map { panes[$0].panel.keys } ?? []
    let rows =
      own.map { key -> Hint in
        let command = key.command.replacing(Figure.Key.selection, with: "ROW").trimmed
        return (
          String(key.character),
          "\(key.label): \(command)\(key.isDraft || Self.isDestructive(key.command) ? " …" : "")"
        )
      } + Self.keys
    return .table(
      FigureTable(
        [], rows: rows.map { .init(styled: [FigureText($0.keys, .accent), FigureText($0.effect)]) })
    )
  }
}
