import EngineAPI

/// The editor's state for the statement that is being typed.
struct EditState {
  let prompt: String
  let continuationPrompt: String
  let assistant: any LineAssistant
  let idle: IdleWork?

  /// The action that the private key triggers. libedit receives that key instead of an escape
  /// sequence or a paste.
  var pending: Pending?
  /// Whether the private key has already been resent to libedit.
  var hasResentPrivateKey = false
  /// The result, set by the command that ends the statement.
  var outcome: LineEntry?
  /// The buffer after the last command.
  var lastSeen = EditBuffer()
  var undo = UndoLog()
  var historyCursor: HistoryCursor
  var search: HistorySearch?
  var fold: Fold?
  /// The completions that are listed below the statement until the next key.
  var completions: CompletionList?
  /// The suggestion that Down and Up have selected.
  var suggestionIndex: Int?
  /// The column that Up and Down try to preserve.
  var goalColumn: Int?
  var command: EditorCommand?
  var previousCommand: EditorCommand?
  /// Whether the next key is inserted literally.
  var isLiteralNext = false

  enum Pending {
    case command(EditorCommand)
    case paste(String)
    case replacement(EditBuffer)
    case insertion(String)
    /// Ends the entry with this text instead of what was typed.
    case entry(String)
  }

  init(
    prompt: String, continuationPrompt: String, assistant: any LineAssistant, idle: IdleWork?,
    entries: [String]
  ) {
    self.prompt = prompt
    self.continuationPrompt = continuationPrompt
    self.assistant = assistant
    self.idle = idle
    historyCursor = HistoryCursor(entries: entries)
  }

  /// Resets the per-key state before a key is handled.
  mutating func beginKey() {
    previousCommand = command
    command = nil
    completions = nil
  }
}

/// A no-op assistant, used while no statement is being read.
final class NoAssistant: LineAssistant {
  func isComplete(_ text: String) -> Bool { true }
  func tokens(in text: String) -> [Token] { [] }
  func hint(after text: String) -> String? { nil }
  func completions(in text: String, at offset: Int) -> CompletionList {
    CompletionList(replaced: offset..<offset, candidates: [])
  }
}
