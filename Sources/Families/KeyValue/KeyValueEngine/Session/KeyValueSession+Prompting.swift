import EngineAPI

/// Prompt support: syntax hints and listings.
///
/// Completion is in `KeyValueSession+Completion.swift`, and highlighting in
/// `PromptTokenizer.swift`.
extension KeyValueSession {
  func hint(after text: String) -> String? {
    var text = text
    return text.withUTF8 { Self.hint(after: Word($0)) }
  }

  func listing(_ name: String, pattern: String?, isLong: Bool) throws(EngineError) -> Outcome? {
    guard name == "dump" else { return nil }
    let now = engine.environment.time.nowMilliseconds
    let source = try sessionOverAllKeys()
    defer { withExtendedLifetime(source) {} }
    let keyspace = try engine.dumpSource?() ?? source.engine.keyspace
    return .rows(KeyspaceDump(keyspace, nowMilliseconds: now))
  }

  func tokens(in text: String) -> [Token] {
    var text = text
    return text.withUTF8 { PromptTokenizer.tokens(in: Word($0)) }
  }

  // MARK: - Hints

  private static func hint(after text: Word) -> String? {
    let start = lineStart(in: text, before: text.count)
    let parts = PromptWord.all(in: text, line: start..<text.count)
    guard let first = parts.first, let last = parts.last,
      text[first.range.lowerBound] != UInt8(ascii: "#")
    else { return nil }
    let words = parts.map { Word(rebasing: text[$0.range]) }
    let isWordFinished = last.range.upperBound < text.count
    let commands = PromptCommands.shared
    guard let (page, nameCount) = commands.page(of: words[...]) else { return nil }
    let rest: String
    if nameCount == 1, !commands.subcommands[page].isEmpty {
      guard words.count == 1 else { return nil }
      let names = commands.subcommands[page].map(commands.subcommandName)
      rest = "<\(names.joined(separator: " | "))>"
    } else {
      guard
        let found = remainder(
          of: commands.syntaxes[page], after: words[nameCount...], isWordFinished)
      else { return nil }
      rest = found
    }
    if rest.isEmpty { return nil }
    return isWordFinished ? rest : " " + rest
  }

  /// - Returns: nil if the words do not match the syntax.
  private static func remainder(
    of syntax: CommandSyntax, after words: ArraySlice<Word>, _ isWordFinished: Bool
  ) -> String? {
    let walk = SyntaxWalk(syntax, words, isComplete: false)
    if !walk.isMismatch { return walk.restText }
    // Ignore the unfinished last word, which may still become a match.
    guard !isWordFinished, !words.isEmpty else { return nil }
    let before = SyntaxWalk(syntax, words.dropLast(), isComplete: false)
    return before.isMismatch ? nil : before.restText
  }

  /// The start of the line that contains `offset`.
  static func lineStart(in text: Word, before offset: Int) -> Int {
    var start = offset
    while start > 0, text[start - 1] != 0x0A { start -= 1 }
    return start
  }
}
