import EngineAPI

/// One line of `nodetool`, with its options and the number of its arguments checked.
package struct NodetoolCommand {
  package let verb: NodetoolVerb
  /// As in Cassandra, names are case-sensitive.
  package private(set) var arguments: [String] = []
  /// Whether `repair -pr` was given, which repairs only the primary range.
  package private(set) var isPrimaryOnly = false
  /// Set by `tablestats -H`.
  private(set) var isHumanReadable = false
  /// Set by `info -T`.
  private(set) var showsAllTokens = false

  /// - Parameter line: the text after the word `nodetool`.
  init(_ line: [UInt8]) throws(EngineError) {
    let words = try Self.words(of: line)
    verb = try NodetoolVerb.named(words.first ?? "help")
    for word in words.dropFirst() {
      switch (verb, word) {
      case (.repair, "-pr"), (.repair, "--partitioner-range"): isPrimaryOnly = true
      // Every repair is a full repair.
      case (.repair, "-full"), (.repair, "--full"): break
      case (.tableStats, "-H"), (.tableStats, "--human-readable"): isHumanReadable = true
      // It reports cells, so there are no sizes to format.
      case (.compactionStats, "-H"), (.compactionStats, "--human-readable"): break
      case (.info, "-T"), (.info, "--tokens"): showsAllTokens = true
      case _ where verb.takesKey && arguments.count == 2: arguments.append(word)
      case _ where word.hasPrefix("-"): throw usageError("does not support the option '\(word)'")
      default: arguments.append(word)
      }
    }
    guard verb.argumentCounts.contains(arguments.count) else {
      let isShort = arguments.count < verb.argumentCounts.lowerBound
      throw usageError("has too \(isShort ? "few" : "many") arguments")
    }
  }

  private func usageError(_ problem: String) -> EngineError {
    EngineError(
      "usage", .usage, "nodetool \(verb.rawValue) \(problem)", hint: "Usage: \(verb.usage)")
  }

  /// Splits a line as a shell does: quotes group words. A `;` or a CQL comment ends it.
  private static func words(of line: [UInt8]) throws(EngineError) -> [String] {
    var (words, rest) = ([String](), line.drop(while: ASCII.isSpace))
    while let first = rest.first, first != UInt8(ascii: ";") {
      let raw = rest.prefix { !ASCII.isSpace($0) }
      let isDashes = raw.elementsEqual("--".utf8)
      // In Cassandra's nodetool, `--` must precede a key that begins with `-`.
      let isBeforeKey =
        words.count < 4 && words.first.flatMap(NodetoolVerb.init(word:))?.takesKey == true
      if !isBeforeKey, isDashes || raw.starts(with: "//".utf8) { return words }
      let word = try takeWord(from: &rest)
      if !isDashes { words.append(word) }
      rest = rest.drop(while: ASCII.isSpace)
    }
    guard CQLLexer.tokens(of: rest.filter { $0 != UInt8(ascii: ";") }).count == 1 else {
      throw EngineError("usage", .usage, "a nodetool command ends at its ';'")
    }
    return words
  }

  private static func takeWord(from rest: inout ArraySlice<UInt8>) throws(EngineError) -> String {
    var word: [UInt8] = []
    while let byte = rest.first, !ASCII.isSpace(byte), byte != UInt8(ascii: ";") {
      rest.removeFirst()
      guard byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") else {
        word.append(byte)
        continue
      }
      guard let end = rest.firstIndex(of: byte) else {
        throw EngineError(
          "usage", .usage, "a quote in the nodetool command is not closed",
          hint: "Put a key that contains a quote inside the other kind: \"O'Brien\".")
      }
      word += rest[..<end]
      rest = rest[(end + 1)...]
      // As in CQL, a doubled quote is an escaped quote.
      if rest.first == byte { word.append(byte) }
    }
    return String(decoding: word, as: UTF8.self)
  }
}
