import Rendering

/// A full-screen display that shows the statement being typed as one of its parts.
///
/// While it is open, the editor lays the statement out but writes nothing to the terminal.
public protocol EditorSurface: AnyObject {
  var isOpen: Bool { get }
  /// The room for the statement and its completions. Asking follows a change of the window's size.
  var promptSize: TerminalSize { get }
  /// Shows the statement as it is now.
  func show(_ prompt: PromptRows)
  /// Adds the finished statement to the transcript. Its lines are not wrapped.
  func finish(_ lines: [String])
  /// Offers a key before the editor acts on it.
  func respond(to key: ScreenKey, isLineEmpty: Bool) -> KeyResponse
  /// Ctrl-L: the terminal's content is no longer known.
  func invalidate()
}
