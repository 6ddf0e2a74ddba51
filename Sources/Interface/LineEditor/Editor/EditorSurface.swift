import Rendering

/// A full-screen display that shows the statement being typed as one of its parts.
///
/// While it is open, the editor lays the statement out but writes nothing to the terminal.
public protocol EditorSurface: AnyObject {
  var isOpen: Bool { get }
  /// The space for the statement and its completions. Reading it picks up any window resize.
  var promptSize: TerminalSize { get }
  /// Draws the current state of the statement.
  func show(_ prompt: PromptRows)
  /// Adds the finished statement to the transcript. Its lines are not wrapped.
  func finish(_ lines: [String])
  /// Offers a key before the editor acts on it.
  func respond(to key: ScreenKey, isLineEmpty: Bool) -> KeyResponse
  /// Forces a full redraw, as for Ctrl-L.
  func invalidate()
}
