import EngineAPI

/// An excerpt of a document in which the words of a query are highlighted: `ts_headline`.
///
/// A *cover* is a shortest run of tokens that satisfies the query. The excerpt is the best cover,
/// or with `MaxFragments` several of them, widened to the requested number of words.
///
/// **Source:** PostgreSQL 15, manual, "Highlighting Results"; the behavior of its default parser.
struct TextHeadline {
  struct Token {
    enum Kind {
      case word, space, tag
      /// A number, an XML entity or a protocol: it counts as a word, but should not end an excerpt.
      case symbol
      /// A hyphenated word or a URL. It is followed by its parts, which are shown instead of it.
      case compound
    }

    var kind: Kind
    var text: [UInt8]
    /// The token's position in the document's tsvector.
    var position: Int
    /// The query words that the token matches.
    var matches: [TextQuery.Word] = []

    var isMatch: Bool { !matches.isEmpty }
    var wordCount: Int { kind == .word || kind == .symbol ? 1 : 0 }
  }

  let options: HeadlineOptions
  let budget: StatementBudget
  private let query: TextQuery
  private(set) var tokens: [Token] = []

  init(
    of document: [UInt8], _ query: TextQuery, _ options: HeadlineOptions,
    _ configuration: SearchConfiguration, _ budget: StatementBudget
  ) throws(EngineError) {
    (self.options, self.budget, self.query) = (options, budget, query)
    let scalars = UTF8Text.scalars(document)
    let parsed = SearchParser.tokens(in: scalars)
    let words = query.words
    var position = 0
    for (index, source) in parsed.enumerated() {
      if index % 1024 == 0 { try budget.check(taking: 1 << 17) }
      let text = UTF8Text.bytes(scalars[source.range])
      let isCompound = index + 1 < parsed.count && parsed[index + 1].range.overlaps(source.range)
      let kind = isCompound ? .compound : Self.kind(of: source, text)
      if kind == .space, tokens.last?.kind == .space, !"<-+&/".utf8.contains(text[0]) {
        tokens[tokens.count - 1].text += text
        continue
      }
      var token = Token(kind: kind, text: text, position: 0)
      if source.kind != .separator {
        position += 1
        token.position = min(position, SearchConfiguration.positionMax)
        if let lexeme = configuration.lexeme(for: text, isPlain: source.kind == .literal) {
          token.matches = words.filter {
            $0.isPrefix ? lexeme.starts(with: $0.lexeme) : lexeme == $0.lexeme
          }
        }
      }
      tokens.append(token)
    }
  }

  private static func kind(of token: SearchParser.Token, _ text: [UInt8]) -> Token.Kind {
    guard token.kind == .separator else {
      let isNumber = token.kind == .literal && text.allSatisfy("0123456789+-.eE".utf8.contains)
      return isNumber && text[0] | 0x20 != UInt8(ascii: "e") ? .symbol : .word
    }
    return token.range.count == 1 ? .space : text[0] == UInt8(ascii: "<") ? .tag : .symbol
  }

  func text() throws(EngineError) -> [UInt8] {
    var ranges: [Range<Int>]
    if options.fragmentCountMax != 0 {
      ranges = try fragments(of: try covers())
    } else {
      ranges =
        options.marksAll ? [tokens.indices] : try excerpt(of: try covers()).map { [$0] } ?? []
    }
    if ranges.isEmpty { ranges = [0..<end(from: 0, wordCount: options.wordCountMin)] }
    var result: [UInt8] = []
    var previousEnd: Int?
    for range in ranges {
      if let previousEnd, previousEnd < range.lowerBound { result += options.delimiter }
      previousEnd = range.upperBound
      for token in tokens[range] where token.kind != .compound {
        if token.kind == .tag, !options.marksAll {
          result.append(UInt8(ascii: " "))
        } else if token.isMatch {
          try budget.check(taking: options.startMark.count + options.endMark.count)
          result += options.startMark + token.text + options.endMark
        } else {
          result += token.text
        }
      }
    }
    return result
  }

  /// For each matching token, the shortest cover that begins with it, unless that is very long.
  private func covers() throws(EngineError) -> [Range<Int>] {
    guard let root = query.root else { return [] }
    let length = max(min(options.wordCountMax, 1 << 24) * 10, 100)
    let lengthMax = length * max(options.fragmentCountMax, 1)
    let hits = tokens.indices.filter { tokens[$0].isMatch }
    var covers: [Range<Int>] = []
    for (index, start) in hits.enumerated() {
      var found: [TextQuery.Word: Set<Int>] = [:]
      for last in hits[index...] {
        guard last - start < lengthMax else { break }
        try budget.check()
        for word in tokens[last].matches { found[word, default: []].insert(tokens[last].position) }
        if TextQuery.evaluate(root, contains: { found[$0] != nil }, positions: { found[$0] ?? [] })
        {
          covers.append(start..<last + 1)
          break
        }
      }
    }
    return covers
  }

  /// The index after a number of words, or `limit` if that comes first.
  func end(from start: Int, wordCount: Int, limit: Int? = nil) -> Int {
    var (end, count) = (start, 0)
    while end < limit ?? tokens.count, count < wordCount {
      count += tokens[end].wordCount
      end += 1
    }
    return end
  }

  func wordCount(_ range: Range<Int>) -> Int { tokens[range].reduce(0) { $0 + $1.wordCount } }

  func matchCount(_ range: Range<Int>) -> Int { tokens[range].count(where: \.isMatch) }

  /// Whether an excerpt may begin or end with a token.
  func isBoundary(_ index: Int) -> Bool {
    let token = tokens[index]
    return token.isMatch || token.kind == .word && token.text.count > options.shortWordSizeBytes
  }
}
