import EngineAPI
import Rendering

/// `\panes data`: the catalog and the last result replace the panes.
final class DataMode: ScreenMode {
  let name = "data"
  /// Whether the screen was closed before, so that leaving the mode closes it again.
  let closesScreen: Bool

  init(closesScreen: Bool) { self.closesScreen = closesScreen }

  var keys: [ModeKey] {
    let exit = ModeKey([.escape]) { [self] _, screen in
      guard screen.frame.mode == .data, screen.modes.first === self else { return nil }
      guard !closesScreen else { return .run("\\panes off", isSilent: true) }
      leave(screen.console)
      return .handled
    } hints: { screen in
      guard screen.frame.mode == .data else { return [] }
      return [
        KeyHint("Ctrl-O", screen.data.grid == nil ? "choose a table" : "browse result"),
        KeyHint("PgUp", "scroll"), KeyHint("\\panes", "show internals"),
        KeyHint("Esc", "leave", .last),
      ]
    }
    return [exit]
  }

  func leave(_ console: Console) {
    console.modes.remove(self)
    guard let screen = console.screen else { return }
    guard !closesScreen else { return screen.close() }
    screen.data.isCurrent = false
    screen.refresh()
  }
}
