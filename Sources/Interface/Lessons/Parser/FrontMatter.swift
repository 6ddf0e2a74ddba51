import EngineAPI

/// The `key: value` lines between the two `---` lines at the top of a lesson.
struct FrontMatter {
  private static let keys = [
    "lesson", "title", "families", "topics", "part", "needs", "minutes", "seed", "kind", "replaces",
    "values", "strict",
  ]

  private(set) var values: [(key: String, value: String, line: Int)] = []
  /// The number of lines including both `---` delimiters; 0 if there is no front matter.
  private(set) var lineCount = 0
  private(set) var mistakes: [LessonMistakes.Mistake] = []

  init(_ lines: [String]) {
    guard lines.first == "---", let end = lines.dropFirst().firstIndex(of: "---") else { return }
    lineCount = end + 1
    for (index, line) in lines[1..<end].enumerated() where !line.isEmpty {
      let parts = line.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
      let key = parts[0].trimmed
      if parts.count < 2 || !Self.keys.contains(key) {
        let hint =
          NearestName.hint(key, among: Self.keys)
          ?? "Allowed: \(Self.keys.joined(separator: ", "))."
        recordMistake("unknown front-matter key '\(key)'. \(hint)", at: index + 2)
      } else {
        values.append((key, Self.unquoted(parts[1].trimmed), index + 2))
      }
    }
  }

  var isLesson: Bool { text("lesson") != nil }

  func text(_ key: String) -> String? { values.first { $0.key == key }?.value }

  /// The value of a required key. Records a mistake if it is missing.
  mutating func required(_ key: String) -> String {
    if let text = text(key), !text.isEmpty { return text }
    recordMistake("the front matter needs the key '\(key)'", at: 1)
    return ""
  }

  /// The value of a list key: `[kv, sql]`, or a single name without brackets.
  func list(_ key: String) -> [String] {
    let text = text(key) ?? ""
    let inner = text.hasPrefix("[") && text.hasSuffix("]") ? text.dropFirst().dropLast() : text[...]
    return inner.split(separator: ",").map { Self.unquoted($0.trimmed) }.filter { !$0.isEmpty }
  }

  mutating func number(_ key: String) -> UInt64? {
    guard let entry = values.first(where: { $0.key == key }) else { return nil }
    if let number = UInt64(entry.value), number <= UInt64(Int.max) { return number }
    recordMistake("'\(key)' must be a number, not '\(entry.value)'", at: entry.line)
    return nil
  }

  /// Draws a number for each `NAME LOW..HIGH` in `values`.
  mutating func drawValues(seed: UInt64) -> [(name: String, value: Int)] {
    var random = SeededRandom(seed: seed)
    return list("values").compactMap { entry in
      let name = entry.prefix { $0 != " " }
      let bounds = entry.dropFirst(name.count).split(separator: "..").map { Int32($0.trimmed) }
      guard bounds.count == 2, let low = bounds[0], let high = bounds[1], low <= high else {
        recordMistake("expected a value of the form 'NAME LOW..HIGH', not '\(entry)'", at: 1)
        return nil
      }
      return (String(name), Int(low) + Int(random.next() % UInt64(Int(high) - Int(low) + 1)))
    }
  }

  private mutating func recordMistake(_ message: String, at line: Int) {
    mistakes.append(.init(line: line, message: message))
  }

  private static func unquoted(_ text: String) -> String {
    guard text.count >= 2, text.hasPrefix("\""), text.hasSuffix("\"") else { return text }
    return String(text.dropFirst().dropLast())
  }
}

extension StringProtocol {
  /// The text without trailing whitespace.
  var trimmedRight: String {
    lastIndex { !$0.isWhitespace }.map { String(self[...$0]) } ?? ""
  }
}
