/// A key press or mouse event delivered to the screen.
public enum ScreenKey: Equatable, Sendable {
  case character(Character)
  case paste(String)
  case up, down, left, right, pageUp, pageDown, home, end
  case enter, tab, backTab, escape, backspace
  /// Ctrl-O.
  case focus
  /// Rows and columns count from 0.
  case click(row: Int, column: Int)
  /// A negative count scrolls up.
  case wheel(row: Int, column: Int, count: Int)
}

/// The action that the prompt must take after the screen has processed a key.
public enum KeyResponse: Equatable, Sendable {
  /// The key should be passed to the line editor.
  case ignored
  case handled
  /// Run a command as if it had been typed. A silent one is not shown in the transcript.
  case run(String, isSilent: Bool)
  /// Put the beginning of a command at the prompt.
  case draft(String)
}

/// The statement that is being typed, laid out by the line editor.
public struct PromptRows: Equatable, Sendable {
  /// The rows of text, including their color escape sequences.
  public var rows: [String]
  public var cursorRow: Int
  public var cursorColumn: Int
  /// Whether the rows show only the prompt, with nothing typed.
  public var isEmpty: Bool

  public init(_ rows: [String], cursorRow: Int, cursorColumn: Int, isEmpty: Bool = false) {
    self.isEmpty = isEmpty
    self.rows = rows
    self.cursorRow = cursorRow
    self.cursorColumn = cursorColumn
  }
}
