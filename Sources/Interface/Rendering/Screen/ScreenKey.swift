/// A key press or mouse action, as the screen needs to know it.
public enum ScreenKey: Equatable, Sendable {
  case character(Character)
  case up, down, left, right, pageUp, pageDown, home, end
  case enter, tab, backTab, escape
  /// Ctrl-O.
  case focus
  /// Rows and columns count from 0.
  case click(row: Int, column: Int)
  /// A negative count scrolls up.
  case wheel(row: Int, column: Int, count: Int)
}

/// What the prompt must do after the screen has been given a key.
public enum KeyResponse: Equatable, Sendable {
  /// The key is for the line editor.
  case ignored
  case handled
  /// Run a command as if it had been typed. A silent one is not shown in the transcript.
  case run(String, isSilent: Bool)
  /// Put the beginning of a command at the prompt.
  case draft(String)
}

/// The statement that is being typed, laid out by the line editor.
public struct PromptRows: Equatable, Sendable {
  /// With the escape sequences of their colors.
  public var rows: [String]
  public var cursorRow: Int
  public var cursorColumn: Int

  public init(_ rows: [String], cursorRow: Int, cursorColumn: Int) {
    self.rows = rows
    self.cursorRow = cursorRow
    self.cursorColumn = cursorColumn
  }
}
