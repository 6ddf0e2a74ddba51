import EngineAPI

/// The services that the executable provides to a ``Console``. The defaults suit a session without
/// a terminal.
public struct TerminalHooks {
  /// The keys and their effects, for `\help keys`.
  public var keyBindings: [(keys: String, effect: String)] = []
  /// The entries for `\history`, oldest first.
  public var history: (_ countMax: Int) -> [String] = { _ in [] }
  /// The terms that `\help` defines. They are parsed on first use.
  public var glossary: () -> Glossary = { Glossary(markdown: "") }
  /// The lessons and command-line pages that `\help` searches.
  public let library = HelpLibrary()
  /// Asks the user a yes-or-no question.
  public var confirm: ((_ question: String) -> Bool)?
  /// Reads a reply from the user, completing from `choices`. It returns nil after Ctrl-C.
  public var readReply: ((_ prompt: String, _ choices: [String]) -> String?)?
  /// Drops the lines that have arrived and were not read yet, and returns whether there were any.
  public var discardQueuedLines: () -> Bool = { false }
  /// Shows long output in a pager, for `\last --pager`.
  public var page:
    ((_ write: (any TextOutput) throws(EngineError) -> Void) throws(EngineError) -> Void)?
  /// Opens a file or the last statement in the user's editor, for `\e`.
  public var edit: ((_ path: String?) throws(EngineError) -> Void)?
  /// Takes back a typed statement that a command has interrupted, so that the user can finish it.
  var keepDraft: ((_ text: String) -> Void)?
  /// Runs a shell command, or an interactive shell if it is empty, for `\!`.
  public var runShell: ((_ command: String) throws(EngineError) -> Void)?
  /// Requests a lesson, for `\learn`. It begins when the current entry has ended.
  public var learn: ((_ arguments: [String]) -> Void)?
  /// Replays a recorded lesson draft to update its results, and returns a summary of the outcome.
  public var finalizeDraft: ((_ path: String) throws(EngineError) -> String)?
  /// Receives each statement and command of a script, with its session label, for rendering a
  /// picture.
  package var echo: ((_ text: String, _ label: String?) -> Void)?
  /// Keeps and opens the copies for `\recover`.
  public var recovery: SessionRecovery?
  /// Refreshes the panes if a frame is due. A long command calls it between its statements.
  public var refreshPanes: () -> Void = {}
  /// Sleeps until the timeout, input or an interrupt. Used when a script's statement blocks with a
  /// timeout.
  public var sleep: (_ milliseconds: Int) -> Void = { _ in }
  /// Keeps the panes moving during a command that waits.
  public var repaint: () -> Void = {}
  /// Keeps the panes of real servers moving while a statement waits for one.
  public var repaintServerPanes: () -> Void = {}
}
