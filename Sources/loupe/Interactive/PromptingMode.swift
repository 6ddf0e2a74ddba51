import LineEditor
import Shell

/// How the line editor reads the next entry.
struct PromptRequest {
  var prompt: String
  var continuation: String
  var assistant: any LineAssistant
  var idle: IdleWork?
}

/// A mode whose entries are not for the console's own engines. It replaces the prompt's hints, its
/// idle work and everything that is done before it, and it gets every Ctrl-C.
protocol PromptingMode: Mode {
  /// Shows whatever precedes the prompt.
  func preparePrompt(at console: Console) -> PromptRequest
}
