import EngineAPI

/// A part of a document in which the words of a query are marked.
///
/// **Source:** PostgreSQL 15, manual, "Highlighting Results"; wparser_def.c (mark_hl_words).
/// Differs:
/// of several fragments those with the most words of the query come, without being stretched.
struct TextHeadline {
  var startMark = "<b>"
  var endMark = "</b>"
  var wordCountMax = 35
  var wordCountMin = 15
  var shortWordLength = 3
  var marksAll = false
  var fragmentCountMax = 0
  var delimiter = " ... "

  /// - Throws: 22023 for an option that there is not.
  init(options: [UInt8]) throws(EngineError) {
    let text = String(decoding: options, as: UTF8.self)
    for option in Self.split(text) {
      let sides = option.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let key = sides[0].trimmingBlanks.lowercased()
      var value = sides.count > 1 ? sides[1].trimmingBlanks : ""
      if value.count > 1, value.hasPrefix("\""), value.hasSuffix("\"") {
        value = String(value.dropFirst().dropLast())
      }
      switch key {
      case "": continue
      case "startsel": startMark = value
      case "stopsel": endMark = value
      case "maxwords": wordCountMax = Int(value) ?? wordCountMax
      case "minwords": wordCountMin = Int(value) ?? wordCountMin
      case "shortword": shortWordLength = Int(value) ?? shortWordLength
      case "highlightall":
        marksAll = ["1", "on", "true", "t", "y", "yes"].contains(value.lowercased())
      case "maxfragments": fragmentCountMax = Int(value) ?? 0
      case "fragmentdelimiter": delimiter = value
      default: throw .invalidParameter("unrecognized headline parameter: \"\(key)\"")
      }
    }
    guard marksAll || wordCountMin < wordCountMax else {
      throw .invalidParameter("MinWords should be less than MaxWords")
    }
    guard wordCountMin > 0 else { throw .invalidParameter("MinWords should be positive") }
  }

  /// At commas that are in no quotes.
  private static func split(_ text: String) -> [Substring] {
    var isQuoted = false
    return text.split { character in
      if character == "\"" { isQuoted.toggle() }
      return character == "," && !isQuoted
    }
  }

  private struct Token {
    var text: [UInt8]
    var isWord: Bool
    var isMarked: Bool
    /// A part of a compound that stands before it: not shown twice.
    var isHidden: Bool
    /// How many words are shown before it.
    var wordsBefore: Int
  }

  func text(
    _ document: [UInt8], _ query: TextQuery, _ configuration: SearchConfiguration,
    _ budget: StatementBudget
  ) throws(EngineError) -> [UInt8] {
    let tokens = try tokens(document, query, configuration, budget)
    if marksAll { return shown(tokens[...]) }
    let hits = tokens.indices.filter { tokens[$0].isMarked }
    guard !hits.isEmpty else {
      return shown(tokens[..<end(in: tokens, from: 0, words: wordCountMin)])
    }
    if fragmentCountMax > 0 { return fragments(tokens, hits) }
    return shown(tokens[best(tokens, hits)])
  }

  private func tokens(
    _ document: [UInt8], _ query: TextQuery, _ configuration: SearchConfiguration,
    _ budget: StatementBudget
  ) throws(EngineError) -> [Token] {
    let scalars = UTF8Text.scalars(document)
    let words = Set(query.words.filter { !$0.isPrefix }.map(\.lexeme))
    let prefixes = query.words.filter(\.isPrefix).map(\.lexeme)
    var end = 0
    var wordCount = 0
    var tokens: [Token] = []
    for token in SearchParser.tokens(in: scalars) {
      if tokens.count % 1024 == 0 { try budget.check(taking: 1 << 16) }
      let text = UTF8Text.bytes(scalars[token.range])
      let lexeme =
        token.kind == .between
        ? nil : configuration.lexeme(for: text, isPlain: token.kind == .literal)
      let isMarked =
        lexeme.map { lexeme in
          words.contains(lexeme) || prefixes.contains { lexeme.starts(with: $0) }
        } ?? false
      let isWord = token.kind != .between
      let isHidden = token.range.upperBound <= end
      end = max(end, token.range.upperBound)
      tokens.append(
        Token(
          text: text, isWord: isWord, isMarked: isMarked, isHidden: isHidden,
          wordsBefore: wordCount))
      if isWord, !isHidden { wordCount += 1 }
    }
    return tokens
  }

  private func shown(_ tokens: ArraySlice<Token>) -> [UInt8] {
    var result: [UInt8] = []
    for token in tokens where !token.isHidden {
      result +=
        token.isMarked ? Array(startMark.utf8) + token.text + Array(endMark.utf8) : token.text
    }
    return result
  }

  /// Behind so many words.
  private func end(in tokens: [Token], from start: Int, words: Int) -> Int {
    var count = 0
    for index in start..<tokens.count where tokens[index].isWord && !tokens[index].isHidden {
      count += 1
      if count >= words { return index + 1 }
    }
    return tokens.count
  }

  private func wordCount(_ tokens: [Token], _ range: Range<Int>) -> Int {
    guard let last = tokens[range].last else { return 0 }
    let isShown = last.isWord && !last.isHidden
    return last.wordsBefore + (isShown ? 1 : 0) - tokens[range.lowerBound].wordsBefore
  }

  private func isGoodEnd(_ token: Token) -> Bool {
    token.isWord && (token.isMarked || token.text.count > shortWordLength)
  }

  /// The run with the most marked words: stretched to the least length, ending with a long word.
  private func best(_ tokens: [Token], _ hits: [Int]) -> Range<Int> {
    var best = 0..<0
    var bestCount = 0
    // Behind the last hit that is near enough to the first: it never goes back.
    var end = 0
    for (place, start) in hits.enumerated() {
      while end < hits.count, wordCount(tokens, start..<(hits[end] + 1)) <= wordCountMax {
        end += 1
      }
      let count = end - place
      if count > bestCount { (best, bestCount) = (start..<(hits[end - 1] + 1), count) }
    }
    return stretched(best, tokens)
  }

  private func stretched(_ range: Range<Int>, _ tokens: [Token]) -> Range<Int> {
    var (start, end) = (range.lowerBound, range.upperBound)
    while end < tokens.count,
      wordCount(tokens, start..<end) < wordCountMin || !isGoodEnd(tokens[end - 1]),
      wordCount(tokens, start..<end) < wordCountMax
    {
      end += 1
    }
    while start > 0, wordCount(tokens, start..<end) < wordCountMin || !isGoodEnd(tokens[start]) {
      start -= 1
    }
    return start..<end
  }

  private func fragments(_ tokens: [Token], _ hits: [Int]) -> [UInt8] {
    var parts: [Range<Int>] = []
    for hit in hits where parts.last?.contains(hit) != true {
      guard parts.count < fragmentCountMax else { break }
      let before = parts.last?.upperBound ?? 0
      var start = hit
      while start > before, wordCount(tokens, (start - 1)..<(hit + 1)) <= max(wordCountMax / 2, 1) {
        start -= 1
      }
      while start < hit, !tokens[start].isWord { start += 1 }
      parts.append(start..<end(in: tokens, from: start, words: wordCountMax))
    }
    return Array(parts.map { shown(tokens[$0]) }.joined(separator: Array(delimiter.utf8)))
  }
}
