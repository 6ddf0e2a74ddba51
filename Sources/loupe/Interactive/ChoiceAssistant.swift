import EngineAPI
import LineEditor

/// Helps to answer a question that has a few answers.
final class ChoiceAssistant: LineAssistant {
  private let choices: [String]

  init(_ choices: [String]) { self.choices = choices }

  func isComplete(_ text: String) -> Bool { true }

  func tokens(in text: String) -> [Token] { [] }

  /// What is left of the only answer that begins so.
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
