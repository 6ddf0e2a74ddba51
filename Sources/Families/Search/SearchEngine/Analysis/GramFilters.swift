import EngineAPI

/// Elasticsearch's token filters that split or join tokens.
enum GramFilters {
  /// - Returns: nil if `type` is not one of these filters.
  static func make(_ type: String, _ options: Options, isBuiltIn: Bool) throws(SearchError)
    -> TokenFilter?
  {
    switch type {
    case "ngram", "nGram", "edge_ngram", "edgeNGram":
      return try grams(isEdge: type.hasPrefix("edge"), options, isBuiltIn)
    case "shingle": return try Shingles(options).filter
    case "fingerprint": return try fingerprint(options)
    case "common_grams": return try commonGrams(options, isBuiltIn)
    case "dictionary_decompounder": return try decompounder(options)
    case "pattern_capture": return try captures(options)
    case "word_delimiter", "word_delimiter_graph":
      return try WordDelimiter(options, isGraph: type.hasSuffix("graph")).filter
    case "cjk_bigram":
      let scripts = try options.names("ignored_scripts") ?? []
      return bigrams(ignoring: scripts, keepsUnigrams: try options.flag("output_unigrams") ?? false)
    case "flatten_graph": return TokenFilter(flatten)
    default: return nil
    }
  }

  private static func grams(isEdge: Bool, _ options: Options, _ isBuiltIn: Bool) throws(SearchError)
    -> TokenFilter
  {
    let sizes = try GramSizes(options, isEdge: isEdge, defaultMax: isEdge && isBuiltIn ? 1 : 2)
    let keepsOriginal = try options.flag("preserve_original") ?? false
    let isBack = isEdge ? try options.choice("side", ["front", "back"]) == "back" : false
    func oriented(_ word: [UInt8]) -> [UInt8] { isBack ? word.scalars.reversed().utf8Bytes : word }
    return .expanding(synonymRole: .refused) { token, _, add in
      let word = oriented(token.bytes)
      sizes.forEachRange(in: word) { add(token.with(oriented(Array(word[$0])))) }
      if keepsOriginal, !(sizes.min...sizes.max).contains(word.characterStarts.count) {
        _ = add(token)
      }
    }
  }

  /// One token of the sorted, distinct terms; none if it would exceed `max_output_size`.
  static func fingerprint(_ options: Options) throws(SearchError) -> TokenFilter {
    let separator = (try options.text("separator") ?? " ").unicodeScalars.prefix(1).utf8Bytes
    let lengthMax = try options.int("max_output_size") ?? 255
    return TokenFilter(synonymRole: .refused) { stream, meter in
      guard !stream.tokens.isEmpty,
        meter.reserve(stream.tokens.reduce(0) { $0 + 72 + 2 * $1.bytes.count })
      else { return }
      let words = Set(stream.tokens.map(\.bytes)).sorted { $0.lexicographicallyPrecedes($1) }
      let token = AnalyzedToken(
        bytes: Array(words.joined(separator: separator)), start: 0, end: stream.text.count,
        position: 0, type: "fingerprint")
      stream = TokenStream(
        text: stream.text, tokens: token.bytes.utf16Count > lengthMax ? [] : [token])
    }
  }

  private static func commonGrams(_ options: Options, _ isBuiltIn: Bool) throws(SearchError)
    -> TokenFilter
  {
    let common = try WordSet(
      options, "common_words", caseOption: "ignore_case",
      requiredBy: isBuiltIn ? nil : "common_grams")
    let isQuery = try options.flag("query_mode") ?? false
    return TokenFilter(synonymRole: .refused) { stream, meter in
      var result: [AnalyzedToken] = []
      for (index, token) in stream.tokens.enumerated() {
        let next = index + 1 < stream.tokens.count ? stream.tokens[index + 1] : nil
        var gram: AnalyzedToken?
        if let next, common.contains(token.bytes) || common.contains(next.bytes) {
          gram = AnalyzedToken(
            bytes: token.bytes + [0x5F] + next.bytes, start: token.start, end: next.end,
            position: 0, length: isQuery ? 1 : 2, type: "gram")
        }
        // In query mode, a bigram replaces its first word, and a final word after a bigram is
        // dropped.
        if !isQuery || gram == nil && (next != nil || result.last?.type != "gram") {
          guard meter.add(token, increment: stream.increment(at: index), to: &result) else {
            return
          }
        }
        if let gram { meter.add(gram, increment: isQuery ? 1 : 0, to: &result) }
      }
      stream.tokens = result
    }
  }

  private static func decompounder(_ options: Options) throws(SearchError) -> TokenFilter {
    let words = try WordSet(
      options, "word_list", caseOption: "word_list_case", requiredBy: "dictionary_decompounder")
    let wordMin = try options.int("min_word_size", from: 0) ?? 5
    let partMin = max(1, try options.int("min_subword_size", from: 0) ?? 2)
    let partMax = try options.int("max_subword_size", from: 0) ?? 15
    let keepsLongest = try options.flag("only_longest_match") ?? false
    return .expanding(synonymRole: .skipped) { token, meter, add in
      let starts = token.bytes.characterStarts + [token.bytes.count]
      guard add(token), starts.count > wordMin else { return }
      for first in starts.indices {
        let last = min(first + partMax, starts.count - 1)
        guard meter.reserve(8 * (last - first)) else { return }
        let parts = stride(from: first + partMin, through: last, by: 1).lazy
          .map { Array(token.bytes[starts[first]..<starts[$0]]) }.filter(words.contains)
        for part in Array(parts).suffix(keepsLongest ? 1 : .max) { _ = add(token.with(part)) }
      }
    }
  }

  /// `pattern_capture`: a token for each group of each match, in the order of their starts.
  private static func captures(_ options: Options) throws(SearchError) -> TokenFilter {
    guard let sources = try options.texts("patterns") else {
      throw .illegalArgument("required setting 'patterns' is missing for token filter")
    }
    let patterns = try sources.map { (source) throws(SearchError) in try Pattern(source) }
    let keepsOriginal = try options.flag("preserve_original") ?? true
    return .expanding { token, meter, add in
      let ranges = patterns.flatMap { $0.matches(in: token.bytes, meter) }
        .flatMap { match in (1..<max(1, match.count)).compactMap { match[$0] } }
        .filter { !$0.isEmpty && !(keepsOriginal && $0.count == token.bytes.count) }
      if keepsOriginal || ranges.isEmpty { _ = add(token) }
      for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
        guard add(token.with(Array(token.bytes[range]))) else { return }
      }
    }
  }

  /// Chinese, Japanese and Korean are written without spaces, so pairs of characters are indexed.
  static func bigrams(ignoring scripts: [String] = [], keepsUnigrams: Bool = false) -> TokenFilter {
    let types = [
      "han": "<IDEOGRAPHIC>", "hiragana": "<HIRAGANA>", "katakana": "<KATAKANA>",
      "hangul": "<HANGUL>",
    ].filter { !scripts.contains($0.key) }.values
    return TokenFilter(synonymRole: keepsUnigrams ? .refused : .applied) { stream, meter in
      var (result, run) = ([AnalyzedToken](), [AnalyzedToken]())
      func flush() {
        for (index, single) in run.enumerated() {
          if keepsUnigrams || run.count == 1 { meter.add(single, increment: 1, to: &result) }
          guard index + 1 < run.count else { break }
          var pair = single.with(single.bytes + run[index + 1].bytes)
          (pair.end, pair.type, pair.length) = (
            run[index + 1].end, "<DOUBLE>", keepsUnigrams ? 2 : 1
          )
          meter.add(pair, increment: keepsUnigrams ? 0 : 1, to: &result)
        }
        run = []
      }
      for (index, token) in stream.tokens.enumerated() where meter.reserve(16 * token.bytes.count) {
        let isPaired = types.contains(token.type)
        if !isPaired || run.last?.end != token.start { flush() }
        guard isPaired else {
          meter.add(token, increment: stream.increment(at: index), to: &result)
          continue
        }
        let offsets = stream.characterOffsets(of: token)
        for (number, scalar) in token.bytes.scalars.enumerated() {
          let single = AnalyzedToken(
            bytes: [scalar].utf8Bytes, start: offsets?[number] ?? token.start,
            end: offsets?[number + 1] ?? token.end, position: 0, type: "<SINGLE>")
          meter.add(single, to: &run)
        }
      }
      flush()
      stream.tokens = result
    }
  }

  /// Flattens a token graph, because an index cannot store one. Each node moves to its greatest
  /// distance from the start.
  private static func flatten(_ stream: inout TokenStream, _ meter: AnalysisMeter) {
    guard meter.reserve(256 * stream.tokens.count) else { return }
    var depths: [Int: Int] = [:]
    var furthest = (node: 0, depth: 0)
    for token in stream.tokens {
      // A node with no incoming token follows a gap.
      let depth = depths[token.position] ?? furthest.depth + max(0, token.position - furthest.node)
      let target = token.position + token.length
      depths[token.position] = depth
      depths[target] = max(depths[target] ?? 0, depth + 1)
      if target >= furthest.node { furthest = (target, depths[target] ?? 0) }
    }
    stream.tokens = stream.tokens.map { token in
      var flat = token
      flat.position = depths[token.position] ?? 0
      flat.length = max(1, (depths[token.position + token.length] ?? 0) - flat.position)
      return flat
    }.sorted { $0.position < $1.position }
  }
}
