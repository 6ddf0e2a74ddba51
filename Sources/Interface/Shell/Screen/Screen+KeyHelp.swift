import EngineAPI
import Rendering

/// The key line, and the list that `?` shows.
extension Screen {
  private typealias Hint = (keys: String, effect: String)

  /// The key bindings that currently apply. Those that do not fit are omitted, except for the last
  /// two.
  var keyLine: FigureText {
    if let text = focus.notice { return " \(text, .warning)" }
    if let draft = data.isTypingFilter ? data.filter : focus.filterDraft {
      return
        " \("filter:", .accent) \(draft)▏  \("Enter keeps it, Esc clears it", .dim)"
    }
    var hints =
      focus.showsKeys ? [("any key", "close")] : focus.pane == nil ? promptHints : paneHints
    if data.focus != nil, !focus.showsKeys { hints = dataHints }
    if focus.picker != nil { hints = [("↑↓", "select"), ("Enter", "add pane"), ("Esc", "close")] }
    func line() -> FigureText {
      let texts = hints.map { "\($0.keys, .accent) \($0.effect, .dim)" as FigureText }
      return " \(FigureText(joining: texts, separator: size.columns < 100 ? "  " : "   "))"
    }
    while hints.count > 2, TextWidth.columns(of: line().plain) > size.columns {
      hints.remove(at: hints.count - 3)
    }
    return line()
  }

  private var playHint: Hint { ("space", playing.clock.isPlaying ? "pause" : "play") }

  private func hints(for player: ScriptPlayer) -> [Hint] {
    if transcript.isTyping {
      return [("Enter", "run your statement"), ("Ctrl-C", "return to the script")]
    }
    let effect = player.lines[player.position].text.isEmpty ? "continue" : "run this line"
    let next: [Hint] = player.isAtEnd ? [] : [("Enter", effect)]
    guard console.player.playback == nil else {
      return next + [playHint, ("←→", "back, forward"), ("Esc", "close")]
    }
    let panes: Hint =
      frame.mode == .text ? ("\\panes", "show internals") : ("Ctrl-O", "focus panes")
    return next + [("←", "back"), panes, ("type", "to try something else"), ("Esc", "leave")]
  }

  private var promptHints: [Hint] {
    if let player = playing.script?.player { return hints(for: player) }
    if isBrowsingPictures {
      return [
        ("←→", "earlier, later picture"), ("Enter", "go back to this one"),
        ("Esc", "return to the present"),
      ]
    }
    if frame.mode == .data {
      return [
        ("Ctrl-O", data.grid == nil ? "choose a table" : "browse result"), ("PgUp", "scroll"),
        ("\\panes", "show internals"), ("Esc", "leave"),
      ]
    }
    var hints: [Hint] = []
    if console.player.playback != nil {
      hints += [playHint, ("←→", "back, forward"), ("+-", "speed")]
    }
    if transcript.columns.count > 1 { hints.append(("Tab", "next session")) }
    let effect: String =
      frame.layout.result != nil ? "browse result" : focus.isZoomed ? "show panes" : "focus panes"
    if frame.mode != .text { hints.append(("Ctrl-O", effect)) }
    if frame.mode == .comparison { hints.append(("\\compare off", "end")) }
    if timedConsoles.contains(where: \.player.hadLoad) {
      hints.append(playing.clock.isPlaying ? ("\\play off", "pause") : ("\\play", "resume"))
    }
    hints += [("PgUp", "scroll"), ("\\pane VIEW", "add")]
    if frame.mode == .panes { hints.append(("\\panes data", "catalog")) }
    let leave = console.player.playback == nil ? ("\\panes off", "leave") : ("Esc", "close")
    return hints + [
      leave, ("Ctrl-D", console.modes.isEmpty && lessonLines == nil ? "quit" : "leave"),
    ]
  }

  private var dataHints: [Hint] {
    let last: [Hint] = [("?", "keys"), ("Esc", data.filter.isEmpty ? "prompt" : "back")]
    if data.focus == .catalog {
      return [
        ("Enter", "show data"), ("←→", "fold"), ("/", "filter"), ("Tab", "result"),
        ("e", "edit query"),
      ] + last
    }
    if data.grid?.isRowOpen == true {
      return [("↑↓", "scroll"), ("←→", "previous, next row"), ("Y", "copy row"), ("Esc", "back")]
    }
    return [
      ("Enter", "whole row"), ("/", "filter"), ("s", "sort"), ("y", "copy"), ("Tab", "catalog"),
      ("←↑↓→", "move"), ("1", "panes"),
    ] + last
  }

  private static let dataKeys: [Hint] = [
    ("arrows, PgUp, PgDn", "move; in the catalog, Left and Right collapse and expand"),
    ("Home, End, <, >", "go to the first or last row; to the first or last column"),
    ("Enter", "show the whole row, or the data of a catalog entry"),
    ("e", "put a catalog entry's query at the prompt"),
    ("/", "show only the rows that contain a text"),
    ("s", "sort by this column: ascending, descending, then not at all"),
    ("y, Y, A", "copy the value, the row, or all listed rows"),
    ("Tab, 1 to 9", "switch between the catalog and the result; go to a pane"),
    ("Esc", "close the row, clear the filter, or return to the prompt"),
    ("mouse", "click a cell, or a heading to sort; the wheel scrolls"),
  ]

  private var viewHints: [Hint] {
    focus.pane.map { panes[$0].panel.keys.map { (String($0.character), $0.label) } } ?? []
  }

  private var paneHints: [Hint] {
    guard let index = focus.pane else { return [] }
    var hints: [Hint] = panes.count > 1 ? [("Tab", "next pane")] : []
    let lists = panes[index].window != nil
    hints += [("↑↓", "select"), ("Enter", lists ? "open" : "explain")]
    if lists { hints.append(("/", "filter")) }
    if playing.clock.isPresent {
      hints += [playHint, playing.clock.hasEvents ? ("←→", "event") : ("+-", "speed")]
    }
    hints +=
      viewHints + (lists ? [("D", "drawing")] : []) + [("z", "zoom")]
    if !showsServer {
      hints.append(playing.clock.hasEvents ? (".", "step") : ("←→", "back, forward"))
    }
    let canGoBack = isNested(index) || !filter(ofPane: index).isEmpty
    let leave =
      canGoBack ? ("Esc", "back") : focus.closesScreen ? ("q", "close") : ("Esc", "prompt")
    return hints + [("?", "keys"), leave]
  }

  /// The keys that `\help panes` and `?` list.
  static let keys: [(keys: String, effect: String)] = [
    ("Ctrl-O, Esc", "move the focus to a pane, or back to the prompt"),
    ("Tab, Shift-Tab", "switch panes, or sessions at an empty prompt"),
    ("1 to 9, V", "go to a pane by its tab; choose another view"),
    ("R, T", "browse the last result in a grid, or the catalog of all data"),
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

  /// The keys that move through time are described by their commands, which a server refuses.
  private var availableKeys: [Hint] {
    Self.keys.filter { !showsServer || !$0.effect.contains("(\\") }
  }

  var keysFigure: Figure {
    let own = focus.pane.map { panes[$0].panel.keys } ?? []
    let rows =
      own.map { key -> Hint in
        let command = key.command.replacing(Figure.Key.selection, with: "ROW").trimmed
        return (
          String(key.character),
          "\(key.label): \(command)\(key.isDraft || Self.isDestructive(key.command) ? " …" : "")"
        )
      } + (data.focus == nil ? availableKeys : Self.dataKeys)
    return .table(
      FigureTable(
        [], rows: rows.map { .init(styled: [FigureText($0.keys, .accent), FigureText($0.effect)]) })
    )
  }
}
