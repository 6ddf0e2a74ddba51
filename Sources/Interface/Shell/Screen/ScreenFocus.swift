import Rendering

/// The state of the keyboard that outlasts a mode.
struct ScreenFocus {
  /// The pane that Ctrl-O goes to.
  var lastPane = 0 { didSet { hasChosenPane = true } }
  /// Whether that pane was chosen since the last statement, and so gets room first.
  var hasChosenPane = false
  var isPromptMaximized = false
  var overlay: Overlay?
  /// A message that replaces the key line until the next key press.
  var notice: String?
  /// How many times in a row Esc has been pressed.
  var escapeCount = 0

  /// Restores the prompt's size, and closes an overlay.
  mutating func reset() { self = ScreenFocus(lastPane: lastPane, notice: notice) }
}
