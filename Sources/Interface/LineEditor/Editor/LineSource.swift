import EngineAPI

/// Provides syntax support to the editor while the user types. The shell implements it.
public protocol LineAssistant: AnyObject {
  /// Whether Enter submits the text instead of starting a new line.
  func isComplete(_ text: String) -> Bool
  /// The tokens to highlight, in order and without overlap, with UTF-8 offsets.
  func tokens(in text: String) -> [Token]
  /// A hint at the remaining syntax, which is shown in gray and never inserted.
  func hint(after text: String) -> String?
  /// The completions at the cursor.
  /// - Parameter offset: the cursor's UTF-8 offset in `text`.
  func completions(in text: String, at offset: Int) -> CompletionList
  /// Replacements for the whole text, which are listed under it while the user types.
  func suggestions(for text: String) -> [CompletionList.Candidate]
  /// Whether an entry of the history may be suggested at this prompt.
  func fits(historyEntry: String) -> Bool
  /// A line that an empty prompt shows in gray. Enter runs it, and typing replaces it.
  var offer: String? { get }
}

extension LineAssistant {
  /// By default, there are no suggestions.
  public func suggestions(for text: String) -> [CompletionList.Candidate] { [] }
  /// By default, every entry fits.
  public func fits(historyEntry: String) -> Bool { true }
  /// By default, nothing is offered.
  public var offer: String? { nil }
}

/// The result of reading one statement from a user or a file.
public enum LineEntry: Equatable, Sendable {
  /// A complete statement, including its line feeds. It may be blank.
  case statement(String)
  /// The user pressed Ctrl-C, which discards the typed text.
  case interrupted
  /// Ctrl-D on an empty line, or the end of a file.
  case endOfInput
}

/// Work to run while the editor waits for input.
public struct IdleWork {
  /// The milliseconds until ``lines`` should be called; nil if nothing is scheduled.
  public var delayMilliseconds: () -> Int?
  /// Runs the idle work.
  /// - Returns: lines to show above the prompt, without line ends.
  public var lines: () -> [String]
  /// Called after ``lines``. It can end the entry with a command, which keeps the draft.
  public var command: () -> String? = { nil }

  public init(delayMilliseconds: @escaping () -> Int?, lines: @escaping () -> [String]) {
    self.delayMilliseconds = delayMilliseconds
    self.lines = lines
  }
}

/// A source of statements: an interactive terminal or a plain stream of lines.
public protocol LineSource: AnyObject {
  /// Reads one statement.
  /// - Parameters:
  ///   - prompt: plain text, without escape sequences.
  ///   - continuationPrompt: shown before every line except the first.
  ///   - idle: work to run while waiting for input.
  func readStatement(
    prompt: String, continuationPrompt: String, assistant: any LineAssistant, idle: IdleWork?
  ) -> LineEntry
  /// Drops the lines that a terminal has sent and that were not read yet, as of a paste.
  /// - Returns: whether there were any.
  func discardQueuedLines() -> Bool
  /// Adds a statement to the history.
  /// - Parameter isSensitive: whether it contains a secret and must not be written to disk.
  func addHistory(_ statement: String, isSensitive: Bool)
}

extension LineSource {
  /// Reads one statement, without idle work.
  public func readStatement(
    prompt: String, continuationPrompt: String, assistant: any LineAssistant
  ) -> LineEntry {
    readStatement(
      prompt: prompt, continuationPrompt: continuationPrompt, assistant: assistant, idle: nil)
  }
}
