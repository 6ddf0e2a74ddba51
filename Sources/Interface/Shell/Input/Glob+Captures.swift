import RegularExpressions

extension Glob {
  /// Matches a typed line, ignoring case: `*` stays within one word, and `**` matches anything.
  /// - Returns: the text that each star matched; nil if the line does not match.
  func captures(of line: String) -> [String]? {
    // Most lines differ at the start, which saves compiling the pattern.
    let prefix = pattern.prefix { $0 != "*" }
    guard line.prefix(prefix.count).lowercased() == prefix.lowercased() else { return nil }
    var source = #"\Q"#
    var rest = pattern[...]
    while let character = rest.popFirst() {
      let isDouble = character == "*" && rest.first == "*"
      if isDouble { rest.removeFirst() }
      source += isDouble ? #"\E(.*?)\Q"# : character == "*" ? #"\E([^ ]*?)\Q"# : String(character)
    }
    let bytes = Array(line.utf8)
    let match = try? PCREPattern(source, .java, flags: "is", matchesWhole: true)
      .matches(in: bytes, limit: 1, budget: nil).first
    return match?.dropFirst().map { String(decoding: bytes[$0 ?? 0..<0], as: UTF8.self) }
  }
}
