import EngineAPI
import Experiments
import Workbench

/// How an operation is shown.
extension RecordedOperation {
  /// The statement on one line.
  var line: String { text.split(whereSeparator: \.isWhitespace).joined(separator: " ") }

  /// The statement as a witness shows it.
  var shownLine: String { hasPassword ? PasswordText.placeholder : line }

  /// The statement's first word, without any arguments.
  var verb: String { String(line.prefix { !" ;(".contains($0) }) }

  /// The statement's words in lowercase, without punctuation.
  var words: [Substring] { text.lowercased().split { !$0.isLetter } }

  /// The result in a few words.
  var summary: String {
    guard let completion, !hasTimedOut else { return "blocked" }
    if let failure = completion.failure { return "error \(failure.code)" }
    if case .multiset(let rows) = completion.value, rows.count != 1 {
      return counted(rows.count, "row")
    }
    let scalars = completion.value.scalars
    if scalars.isEmpty { return completion.value == .sequence([]) ? "empty" : "nil" }
    return Excerpt.line(of: Array(scalars.joined(separator: " ").utf8)[...], lengthMax: 60)
  }
}
