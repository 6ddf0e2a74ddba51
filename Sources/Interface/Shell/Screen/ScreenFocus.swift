import Rendering

/// The state of the keyboard that outlasts a mode.
struct ScreenFocus {
  /// The pane that Ctrl-O goes to, and that gets room first.
  var lastPane = 0
  var isPromptMaximized = false
  var overlay: Overlay?
  /// A message that replaces the key line until the next key press.
  var notice: String?
  /// How many times in a row Esc has been pressed.
  var escapeCount = 0

  /// Restores the prompt's size, and closes an overlay.
  mutating func reset() { self = ScreenFocus(lastPane: lastPane, notice: notice) }
}
