import EngineAPI
import Rendering

/// The list of suggestions that follows the text as it is typed.
extension LineEditor {
  /// Makes the next entry start with this text.
  public func setDraft(_ text: String) { keptDraft = EditBuffer(text) }

  /// The suggestions that fit under the statement.
  var suggestions: [CompletionList.Candidate] {
    let all: [CompletionList.Candidate] = editing.assistant.suggestions(for: buffer.text)
    return all.isEmpty ? [] : Array(all.prefix(max(1, (openSurface?.promptSize ?? size).rows - 2)))
  }

  /// Down and Up select a suggestion, and Enter replaces the text with it.
  /// - Returns: nil if the editor should handle the event; otherwise the key for libedit, if any.
  func chooseSuggestion(with event: InputDecoder.Event) -> Unicode.Scalar?? {
    let selected: Int? = editing.suggestionIndex.take()
    guard let key = screenKey(for: event),
      key == .down || selected != nil && [.up, .enter, .tab].contains(key),
      case let choices = suggestions, !choices.isEmpty
    else { return nil }
    let index: Int = min(selected ?? -1, choices.count - 1)
    switch key {
    case .down: editing.suggestionIndex = min(index + 1, choices.count - 1)
    case .up: editing.suggestionIndex = index > 0 ? index - 1 : nil
    default: return postpone(.replacement(EditBuffer(choices[index].text)))
    }
    return .some(nil)
  }
}
