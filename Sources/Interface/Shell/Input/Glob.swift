/// A pattern of words, compared without regard to case: `*` stands for letters of one word, `**`
/// for anything.
struct Glob {
  private let pattern: [Character]

  init(_ pattern: String) { self.pattern = Array(pattern) }

  /// - Returns: what the first `*` stands for, empty if there is none; nil if the text is another.
  func match(_ text: String) -> String? { captures(of: text).map { $0.first ?? "" } }

  /// - Returns: what each `*` stands for; nil if the text is another.
  func captures(of text: String) -> [String]? {
    var captures: [String] = []
    return match(pattern[...], Array(text)[...], &captures) ? captures : nil
  }

  private func match(
    _ pattern: ArraySlice<Character>, _ text: ArraySlice<Character>, _ captures: inout [String]
  ) -> Bool {
    guard let first = pattern.first else { return text.isEmpty }
    guard first == "*" else {
      guard let letter = text.first, letter.lowercased() == first.lowercased() else { return false }
      return match(pattern.dropFirst(), text.dropFirst(), &captures)
    }
    let takesBlanks = pattern.dropFirst().first == "*"
    let rest = pattern.dropFirst(takesBlanks ? 2 : 1)
    for end in text.startIndex...text.endIndex {
      if !takesBlanks, end > text.startIndex, text[end - 1] == " " { return false }
      if match(rest, text[end...], &captures) {
        captures.insert(String(text[..<end]), at: 0)
        return true
      }
    }
    return false
  }
}
