import EngineAPI
import TextAnalysis

/// Elasticsearch's token filters that change or remove single tokens.
enum TokenFilters {
  /// - Parameter isBuiltIn: whether the filter is used by its name, without a definition.
  /// - Returns: nil if there is no such type.
  static func make(_ type: String, _ options: Options, isBuiltIn: Bool) throws(SearchError)
    -> TokenFilter?
  {
    if let change = Normalizations.all[type] { return .each(change) }
    if let filter = try changing(type, options, isBuiltIn) { return filter }
    if let filter = try selecting(type, options) { return filter }
    if let filter = try Stemmers.filter(type, options) { return filter }
    return try GramFilters.make(type, options, isBuiltIn: isBuiltIn)
  }

  /// Whether a normalizer may use a filter, which requires that it works on single characters.
  static func isNormalizing(_ type: String) -> Bool {
    Normalizations.all[type] != nil
      || ["lowercase", "asciifolding", "elision", "pattern_replace"].contains(type)
  }

  private static func changing(_ type: String, _ options: Options, _ isBuiltIn: Bool)
    throws(SearchError) -> TokenFilter?
  {
    switch type {
    case "lowercase": return LetterCase.filter(try options.choice("language", LetterCase.languages))
    case "asciifolding":
      guard try options.flag("preserve_original") == true else { return .each(ASCIIFolding.fold) }
      return .expanding(synonymRole: .skipped) { token, _, add in
        let folded = ASCIIFolding.fold(token.bytes)
        if add(token.with(folded)), folded != token.bytes { _ = add(token) }
      }
    case "reverse": return .each { $0.scalars.reversed().utf8Bytes }
    case "truncate":
      let length = try options.int("length", from: 1)
      if length == nil, !isBuiltIn {
        try Options.reject(.illegalArgument("length parameter must be provided"))
      }
      return .each(skipsKeywords: true) { Array($0[..<$0.offset(0, advancedBy: length ?? 10)]) }
    case "apostrophe":
      return .each { word in Array(word[..<(apostrophe(in: word)?.lowerBound ?? word.count)]) }
    case "classic": return classic
    case "delimited_payload":
      let delimiter = try options.text("delimiter")?.unicodeScalars.first ?? "|"
      // Payloads are not stored.
      _ = try options.choice("encoding", ["float", "int", "identity"])
      var filter = TokenFilter.each { $0.scalars.prefix { $0 != delimiter }.utf8Bytes }
      filter.removesPayloads = true
      return filter
    case "elision":
      let french = "l m t qu n s j d c jusqu quoiqu lorsqu puisqu".components(separatedBy: " ")
      guard !isBuiltIn else { return elision(WordSet(french, ignoresCase: true)) }
      return elision(
        try WordSet(options, "articles", caseOption: "articles_case", requiredBy: type))
    case "pattern_replace": return try replacing(options)
    default: return nil
    }
  }

  private static func apostrophe(in word: [UInt8]) -> Range<Int>? {
    word.indices.lazy.compactMap { index in
      word[index] == 0x27
        ? index..<index + 1 : word[index...].starts(with: "’".utf8) ? index..<index + 3 : nil
    }.first
  }

  /// Removes the possessive and the dots of acronyms from the classic tokenizer's tokens.
  private static var classic: TokenFilter {
    .expanding { token, _, add in
      var bytes = token.bytes
      if token.type == "<ACRONYM>" { bytes.removeAll { $0 == 0x2E } }
      if token.type == "<APOSTROPHE>" { bytes = PorterStemmer.withoutPossessive(bytes) }
      _ = add(token.with(bytes))
    }
  }

  static func elision(_ articles: WordSet) -> TokenFilter {
    .each { word in
      guard let mark = apostrophe(in: word), articles.contains(Array(word[..<mark.lowerBound]))
      else {
        return word
      }
      return Array(word[mark.upperBound...])
    }
  }

  private static func replacing(_ options: Options) throws(SearchError) -> TokenFilter {
    let pattern = try Pattern(options, isRequired: true)
    let limit = try options.flag("all") == false ? 1 : Int.max
    let replacement = try options.text("replacement") ?? ""
    return .expanding { token, meter, add in
      let result = CharacterFilters.replace(
        pattern, replacement, in: FilteredText(token.bytes), limit: limit, sizeBytesMax: 1 << 20,
        meter)
      _ = add(token.with(result?.bytes ?? token.bytes))
    }
  }

  private static func selecting(_ type: String, _ options: Options) throws(SearchError)
    -> TokenFilter?
  {
    switch type {
    case "stop":
      let words = try StopLists.words(options, default: "_english_", caseOption: "ignore_case")
      guard try options.flag("remove_trailing") == false else { return stop(words) }
      // A stop word at the very end may be the prefix of a word that is still being typed.
      return TokenFilter(usesKeywords: true) { stream, _ in
        let end = stream.text.count
        stream.replaceTokens(
          with: stream.tokens.filter { $0.end == end || !words.contains($0.bytes) })
        for index in stream.tokens.indices where words.contains(stream.tokens[index].bytes) {
          stream.tokens[index].isKeyword = true
        }
      }
    case "keep":
      let words = try WordSet(
        options, "keep_words", caseOption: "keep_words_case", requiredBy: type)
      return .keeping(words: words.contains)
    case "keep_types":
      let types = try WordSet(options, "types", caseOption: nil, requiredBy: type)
      let isExclusion = try options.choice("mode", ["include", "exclude"]) == "exclude"
      return .keeping { token, _ in types.contains(Array(token.type.utf8)) != isExclusion }
    case "length":
      let (min, max) = (
        try options.int("min", from: 0) ?? 0, try options.int("max", from: 0) ?? .max
      )
      if max < min {
        try Options.reject(
          .illegalArgument("maximum length must not be greater than minimum length"))
      }
      return .keeping(words: { $0.utf16Count >= min && $0.utf16Count <= max })
    case "limit":
      let count = try options.int("max_token_count", from: 1) ?? 1
      try options.hint(.flag, "consume_all_tokens")
      return TokenFilter { stream, _ in stream.tokens = Array(stream.tokens.prefix(count)) }
    case "unique": return unique(isPerPosition: try options.flag("only_on_same_position") ?? false)
    case "remove_duplicates": return unique(isPerPosition: true)
    default: return nil
    }
  }

  static func stop(_ words: WordSet) -> TokenFilter { .keeping(words: { !words.contains($0) }) }

  /// Removes repeated terms without leaving gaps.
  static func unique(isPerPosition: Bool) -> TokenFilter {
    TokenFilter { stream, meter in
      var (seen, result) = (Set<[UInt8]>(), [AnalyzedToken]())
      for (index, token) in stream.tokens.enumerated() where meter.reserve(32) {
        let increment = stream.increment(at: index)
        if isPerPosition, increment > 0 { seen = [] }
        if seen.insert(token.bytes).inserted { meter.add(token, increment: increment, to: &result) }
      }
      stream.tokens = result
    }
  }
}

/// A list of words in the settings of a filter.
struct WordSet {
  private let words: Set<[UInt8]>
  private let ignoresCase: Bool

  init(_ words: some Sequence<[UInt8]>, ignoresCase: Bool) {
    self.words = Set(ignoresCase ? words.map(LetterCase.lower) : Array(words))
    self.ignoresCase = ignoresCase
  }

  init(_ words: [String], ignoresCase: Bool = false) {
    self.init(words.map { Array($0.utf8) }, ignoresCase: ignoresCase)
  }

  /// Reads a word list. The `…_path` option is rejected, since Loupe has no configuration
  /// directory.
  /// - Parameters:
  ///   - caseOption: the flag that makes the words case-insensitive.
  ///   - type: the filter's type, if the list is required.
  init(_ options: Options, _ name: String, caseOption: String?, requiredBy type: String? = nil)
    throws(SearchError)
  {
    try options.unsupported(name + "_path")
    let words = try options.names(name)
    if words == nil, let type {
      try Options.reject(
        .illegalArgument("\(type) filter requires [\(name)] or [\(name)_path] setting"))
    }
    self.init(words ?? [], ignoresCase: try caseOption.flatMap(options.flag) ?? false)
  }

  var isEmpty: Bool { words.isEmpty }

  func contains(_ word: [UInt8]) -> Bool {
    words.contains(ignoresCase ? LetterCase.lower(word) : word)
  }
}
