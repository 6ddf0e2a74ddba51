import EngineAPI

extension CQLParser {
  /// The number of tokens, counting whitespace, that an error snippet shows before the offending
  /// token.
  private static let snippetTokenCountBefore = 10

  /// An error such as `line 1:7 mismatched input 'foo' expecting K_FROM (SELECT [foo]...)`.
  func mismatch(expecting expected: String, word: String? = nil) -> EngineError {
    let candidates = word.map { [$0] } ?? (expected == "EOF" ? Keywords.all : [])
    return report("mismatched input '\(currentTokenText)' expecting \(expected)", among: candidates)
  }

  /// An error such as `line 1:14 no viable alternative at input 'x' (... [x])`.
  /// - Parameter start: the token at which the alternatives began, if it precedes the current one.
  func noViableAlternative(among candidates: [String], start: Int? = nil) -> EngineError {
    report("no viable alternative at input '\(currentTokenText)'", among: candidates, start: start)
  }

  func badCharacter(_ token: CQLToken) -> EngineError {
    let location = TextPosition(of: token.start, in: text)
    let first = String(decoding: text[token.range], as: UTF8.self).unicodeScalars.first
    let what =
      token.kind == .unclosed
      ? "mismatched character '<EOF>' expecting \(expectedTerminator(token))"
      : "no viable alternative at character '\(first.map(String.init) ?? "")'"
    return .syntax("line \(location.line):\(location.column) \(what)", at: span(of: token))
  }

  /// The expected terminator of an unclosed token, as Cassandra's error message prints it.
  private func expectedTerminator(_ token: CQLToken) -> String {
    switch text[token.start] {
    case UInt8(ascii: "/"): "'*'"
    case UInt8(ascii: "$"): "'$'"
    default: "set null"
    }
  }

  private var currentTokenText: String { token.kind == .end ? "<EOF>" : string(of: token) }

  private func report(
    _ message: String, among candidates: [String], start: Int? = nil
  ) -> EngineError {
    let location = TextPosition(of: token.start, in: text)
    let text =
      "line \(location.line):\(location.column) \(message)\(snippet(from: start ?? position))"
    return .syntax(text, at: span(of: token), hint: newerSyntaxHint ?? hint(among: candidates))
  }

  private func hint(among candidates: [String]) -> String? {
    let written = keyword
    guard !written.isEmpty else { return nil }
    if candidates.isEmpty, Keywords.reserved.contains(written) {
      return "\(written) is a reserved word; as a name it needs double quotes."
    }
    guard !candidates.contains(written) else { return nil }
    let harmless = candidates.filter { !Self.destructiveWords.contains($0) }
    return NearestName.find(written, among: harmless).map {
      "Did you mean \($0)?"
    }
  }

  /// The text around a token, as Cassandra's errors quote it: ` (...a = [b]...)`.
  private func snippet(from offending: Int) -> String {
    let marked = tokens[offending]
    guard marked.kind != .end else { return "" }
    let start = startOfSnippet(before: offending)
    let last =
      tokens[position].kind == .end ? tokens[max(offending, position - 1)] : tokens[position]
    var piece: [UInt8] = Array((start > 0 ? " (..." : " (").utf8)
    piece += text[start..<marked.start]
    piece += Array("[".utf8) + text[marked.range] + Array("]".utf8)
    if last.end > marked.end { piece += text[marked.end..<last.end] }
    piece += Array((max(last.end, marked.end) < text.count ? "...)" : ")").utf8)
    return String(decoding: piece.filter { $0 != 0x0A }, as: UTF8.self)
  }

  /// The start of the snippet: ten tokens earlier, where a run of whitespace counts as one token.
  private func startOfSnippet(before offending: Int) -> Int {
    var remaining = Self.snippetTokenCountBefore
    var start = tokens[offending].start
    var index = offending
    while remaining > 0, start > 0 {
      let previousEnd = index > 0 ? tokens[index - 1].end : 0
      if previousEnd < start {
        start = previousEnd
      } else {
        index -= 1
        start = tokens[index].start
      }
      remaining -= 1
    }
    return start
  }
}
