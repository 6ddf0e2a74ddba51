import EngineAPI
import Rendering

/// The keys at the prompt that no mode has taken.
enum PromptKeys {
  static var all: [ModeKey] { [sessionKey, focusKey, .mouse, loadHint, scrollKey, commandHints] }
  /// Once the line has text, all other keys belong to the line editor.
  static var whileTyping: [ModeKey] { [focusKey, .mouse] }

  private static var sessionKey: ModeKey {
    ModeKey([.tab, .backTab]) { key, screen in
      let columns = screen.transcript.columns
      guard columns.count > 1 else { return nil }
      let current = columns.firstIndex(where: \.isCurrent) ?? -1
      return screen.enterColumn((current + (key == .tab ? 1 : columns.count - 1)) % columns.count)
    } hints: {
      $0.transcript.columns.count > 1 ? [KeyHint("Tab", "next session", .leading)] : []
    }
  }

  private static var focusKey: ModeKey {
    ModeKey([.focus]) { _, screen in
      if screen.previewsResult || screen.frame.mode == .data { return screen.selectTab("R") }
      return screen.moveFocus(to: min(screen.focus.lastPane, screen.panes.count - 1))
    } hints: { screen in
      let usual = screen.focus.isPromptMaximized ? "show panes" : "focus panes"
      let effect = screen.frame.layout.result != nil ? "browse result" : usual
      return screen.frame.mode == .text ? [] : [KeyHint("Ctrl-O", effect, .leading)]
    }
  }

  private static var loadHint: ModeKey {
    .hints { screen in
      guard screen.timedPlayers.contains(where: \.hadLoad) else { return [] }
      let isPlaying = screen.playing.clock.isPlaying
      return [isPlaying ? KeyHint("\\play off", "pause") : KeyHint("\\play", "resume")]
    }
  }

  private static var scrollKey: ModeKey {
    ModeKey([.pageUp, .pageDown], hint: KeyHint("PgUp", "scroll")) { key, screen in
      if key == .pageUp, screen.scrollback.fold != nil {
        screen.transcript.resultLines = nil
      } else {
        screen.scrollback.scroll(by: (key == .pageUp ? -1 : 1) * max(1, screen.textArea.rows - 2))
      }
      return .handled
    }
  }

  private static var commandHints: ModeKey {
    .hints { screen in
      var hints = [KeyHint("\\pane VIEW", "add")]
      if screen.frame.mode == .panes { hints.append(KeyHint("\\panes data", "catalog")) }
      if screen.console.player.playback == nil {
        hints.append(KeyHint("\\panes off", "leave", .exit))
      }
      return hints + [KeyHint("Ctrl-D", screen.modes.isEmpty ? "quit" : "leave", .last)]
    }
  }
}

/// Bindings that several modes share.
extension ModeKey {
  static var mouse: ModeKey {
    ModeKey(help: KeyHint("mouse", "click a row, session or step; the wheel scrolls")) {
      key, screen in
      switch key {
      case .click(let row, let column): screen.click(row: row, column: column)
      case .wheel(let row, let column, let count): screen.scroll(row, column, by: count)
      default: nil
      }
    }
  }

  /// Keys that select the tab with the same character.
  static func tabs(_ characters: String, help: KeyHint? = nil) -> ModeKey {
    ModeKey(characters.map { .character($0) }, help: help) { key, screen in
      if case .character(let character) = key { screen.selectTab(character) } else { nil }
    }
  }

  /// `\`, which returns to the prompt and begins a command there.
  static func backslash(leaving mode: any FocusMode) -> ModeKey {
    ModeKey([.character("\\")]) { _, screen in
      screen.remove(mode)
      screen.fitPresentation()
      return .ignored
    }
  }

  /// Takes every key while a filter is typed.
  /// - Parameter update: receives the new text, and whether the key has ended the typing.
  static func editing(_ text: String, _ update: @escaping (String, Bool, Screen) -> Void) -> ModeKey
  {
    ModeKey { key, screen in
      switch key {
      case .character(let character): update(text + String(character), false, screen)
      case .paste(let pasted):
        update(text + pasted.prefix(200).filter { !$0.isNewline }, false, screen)
      case .backspace: update(String(text.dropLast()), false, screen)
      case .escape: update("", true, screen)
      default: update(text, true, screen)
      }
      return .handled
    }
  }
}
