import EngineAPI
import LineEditor

/// Provides input hints for a multiple-choice prompt.
final class ChoiceAssistant: LineAssistant {
  private let choices: [String]

  init(_ choices: [String]) { self.choices = choices }

  func isComplete(_ text: String) -> Bool { true }

  func tokens(in text: String) -> [Token] { [] }

  /// The remainder of the only choice that starts with `text`; nil if there is no unique match.
  func hint(after text: String) -> String? {
    let found = choices.filter { $0.hasPrefix(text) }
    return text.isEmpty || found.count != 1 ? nil : String(found[0].dropFirst(text.count))
  }

  func completions(in text: String, at offset: Int) -> CompletionList {
    CompletionList(
      replaced: 0..<offset,
      candidates: choices.filter { $0.hasPrefix(text) }.map { CompletionList.Candidate($0) })
  }
}
