import EngineAPI
import EngineHost
import Workbench

/// A state that changes what input does, from when a command pushes it until it is left.
///
/// Input goes down the ``ModeStack`` until a mode takes it. Every requirement but ``name`` has a
/// default that passes, so a mode declares only what it changes.
package protocol Mode: AnyObject {
  /// What messages and the heading call it, such as `race`.
  var name: String { get }
  /// The prompt, if it is not that of the current session.
  func prompt(at console: Console) -> String?

  /// Receives an entry of the prompt, before it is split into statements and commands.
  func receive(entry: String, at console: Console) -> Receipt
  func receive(_ statement: Span<UInt8>, _ origin: StatementOrigin, at console: Console) -> Receipt
  /// - Throws: if the mode refuses the command.
  func receive(_ command: ParsedCommand, at console: Console) throws(EngineError) -> Receipt
  /// Receives Ctrl-C at an empty prompt.
  func interrupt(at console: Console) -> Receipt

  /// Handles `quit` and Ctrl-D. The mode must be off the stack afterward.
  func leave(_ console: Console)

  /// What the screen's top row shows while this is the innermost mode.
  var heading: ModeHeading? { get }
  /// Its keys on the screen, in the order of their hints.
  var keys: [ModeKey] { get }
  /// The consoles that the screen shows side by side, in place of the usual panes.
  func splitScreen(at console: Console) -> SplitScreen?
  /// Set if the mode writes the screen's text itself. The screen then ignores the modes under it.
  var narration: Narration? { get }
}

extension Mode {
  package func prompt(at console: Console) -> String? { nil }
  package func receive(entry: String, at console: Console) -> Receipt { .passed }
  package func receive(_ statement: Span<UInt8>, _ origin: StatementOrigin, at console: Console)
    -> Receipt
  { .passed }
  package func receive(_ command: ParsedCommand, at console: Console) throws(EngineError) -> Receipt
  { .passed }
  package func interrupt(at console: Console) -> Receipt { .passed }
  package func leave(_ console: Console) { console.modes.remove(self) }
  package var heading: ModeHeading? { ModeHeading(name) }
  package var keys: [ModeKey] { [] }
  package func splitScreen(at console: Console) -> SplitScreen? { nil }
  package var narration: Narration? { nil }
}

/// A mode's entry in the top row, such as `race (quit leaves)`.
package struct ModeHeading {
  let title: String
  /// The key that leaves the mode; nil if the user must type `quit`.
  let exitKey: String?

  package init(_ title: String, exitKey: String? = nil) {
    self.title = title
    self.exitKey = exitKey
  }
}

/// What a mode has done with its input.
package enum Receipt: Equatable {
  case passed
  case taken(ExitStatus)
}
