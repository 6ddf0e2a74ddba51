import EngineAPI
import Shell

/// A line of a transcript. An input starts with a prompt, and every other line is output.
enum PromptLine: Equatable {
  case input(marks: String, address: String, text: String)
  case continuation(String)
  case output

  init(_ line: String) {
    var rest = line[...]
    let named = FailureMark(startOf: line.utf8).flatMap { $0.code == nil ? nil : $0.text }
    let marks = named ?? String(rest.prefix { "!~? ".contains($0) })
    let isMarked = named != nil || ["! ", "~ ", "? "].contains(marks)
    if isMarked { rest = rest.dropFirst(marks.count) }
    let prompt = rest.prefix { $0 != ">" && $0 != " " }
    let behind = rest.dropFirst(prompt.count)
    guard behind.hasPrefix("> ") || behind == ">" else {
      self = .output
      return
    }
    let text = String(behind.dropFirst(2))
    if prompt.count >= 3, prompt.allSatisfy({ $0 == "." }), !isMarked {
      self = .continuation(text)
    } else if prompt.isEmpty ? text.hasPrefix("\\") : Self.isAddress(prompt) {
      self = .input(marks: marks, address: String(prompt), text: text)
    } else {
      self = .output
    }
  }

  /// Whether a text has the form `family[/session][@node]`.
  private static func isAddress(_ text: Substring) -> Bool {
    guard let first = text.first, first.isLowercase else { return false }
    return text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "/@_-.".contains($0)) }
  }

  /// Escapes an output line for a lesson file by indenting it if it looks like a prompt.
  static func escaped(_ answer: String) -> String {
    PromptLine(answer) == .output ? answer : " \(answer)"
  }
}
