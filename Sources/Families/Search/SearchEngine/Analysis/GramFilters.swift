import EngineAPI

/// Elasticsearch's token filters that make several words of one, or one of several.
enum GramFilters {
  static func make(_ name: String, type: String, _ settings: JSON) throws(SearchFault)
    -> TokenFilter?
  {
    switch type {
    case "ngram", "nGram", "edge_ngram", "edgeNGram":
      let sizes = try GramSizes(
        settings, isEdge: type.hasPrefix("edge"), what: "NGram Token Filter")
      return expanding(name) { token, add in
        sizes.forEachRange(in: token.bytes) { add(Array(token.bytes[$0])) }
      }
    case "shingle":
      return shingles(
        name, min: try settings.count("min_shingle_size", 2, from: 2),
        max: try settings.count("max_shingle_size", 2, from: 2),
        keepsWords: settings["output_unigrams"]?.bool ?? true,
        separator: settings["token_separator"]?.text ?? " ",
        filler: settings["filler_token"]?.text ?? "_")
    case "unique", "remove_duplicates":
      return TokenFilter(name) { tokens, meter in
        var seen: Set<[UInt8]> = []
        var (last, isEverywhere) = (-1, type == "unique")
        if settings["only_on_same_position"]?.bool == true { isEverywhere = false }
        tokens.removeAll { token in
          guard meter.take(32) else { return false }
          if !isEverywhere, token.position != last { seen = [] }
          last = token.position
          return !seen.insert(token.bytes).inserted
        }
      }
    case "fingerprint": return fingerprint(name, settings["separator"]?.text ?? " ")
    case "common_grams": return commonGrams(name, settings)
    case "dictionary_decompounder": return try decompounder(name, settings)
    case "word_delimiter", "word_delimiter_graph": return delimiter(name, settings)
    case "cjk_bigram": return TokenFilter(name, ideographPairs)
    default: return nil
    }
  }

  /// Puts others in the place of a word, at its position.
  /// - Parameter parts: adds each of them, until that returns false. An empty one only polls.
  private static func expanding(
    _ name: String, _ parts: @escaping (AnalyzedToken, _ add: ([UInt8]) -> Bool) -> Void
  ) -> TokenFilter {
    TokenFilter(name) { tokens, meter in
      var result: [AnalyzedToken] = []
      for token in tokens where meter.take(8 * token.bytes.count) {
        parts(token) { bytes in
          guard !bytes.isEmpty || token.bytes.isEmpty else { return meter.take(0) }
          var part = token
          part.bytes = bytes
          return meter.add(part, to: &result)
        }
      }
      tokens = result
    }
  }

  /// Neighbours as one word each: `the quick`, `quick fox`.
  /// - Parameter filler: stands where a word was left out.
  static func shingles(
    _ name: String, min: Int, max: Int, keepsWords: Bool, separator: String, filler: String = "_"
  ) -> TokenFilter {
    let mark = Array(separator.utf8)
    return TokenFilter(name) { tokens, meter in
      let words = filled(tokens, with: Array(filler.utf8), countMax: max - 1, meter)
      var result: [AnalyzedToken] = []
      for (index, word) in words.enumerated() {
        if keepsWords, word.type != Self.fillerType { meter.add(word, to: &result) }
        var shingle = word
        shingle.type = "shingle"
        var hasWord = word.type != Self.fillerType
        for next in index + 1..<Swift.max(index + 1, Swift.min(index + max, words.count)) {
          guard meter.take(mark.count + words[next].bytes.count) else { return }
          shingle.bytes += mark + words[next].bytes
          shingle.end = words[next].end
          hasWord = hasWord || words[next].type != Self.fillerType
          let size = next - index + 1
          shingle.length = keepsWords ? size : Swift.max(1, size - min + 1)
          if size >= min, hasWord { meter.add(shingle, to: &result) }
        }
      }
      tokens = result
    }
  }

  private static let fillerType = "filler"

  private static func filled(
    _ tokens: [AnalyzedToken], with filler: [UInt8], countMax: Int, _ meter: AnalysisMeter
  ) -> [AnalyzedToken] {
    var result: [AnalyzedToken] = []
    var position = -1
    for token in tokens {
      let gap = Swift.min(token.position - position - 1, countMax)
      for place in 0..<Swift.max(0, gap) {
        let missing = AnalyzedToken(
          bytes: filler, start: token.start, end: token.start,
          position: token.position - gap + place, type: fillerType)
        guard meter.add(missing, to: &result) else { return [] }
      }
      guard meter.add(token, to: &result) else { return [] }
      position = token.position
    }
    return result
  }

  private static func fingerprint(_ name: String, _ separator: String) -> TokenFilter {
    TokenFilter(name) { tokens, meter in
      let sizeBytes = tokens.reduce(0) { $0 + 32 + $1.bytes.count + separator.utf8.count }
      guard let end = tokens.last?.end, meter.take(2 * sizeBytes) else { return }
      let words = Set(tokens.map(\.bytes)).sorted { $0.lexicographicallyPrecedes($1) }
      let bytes = Array(words.joined(separator: separator.utf8))
      tokens = [
        AnalyzedToken(bytes: bytes, start: 0, end: end, position: 0, type: "fingerprint")
      ]
    }
  }

  private static func commonGrams(_ name: String, _ settings: JSON) -> TokenFilter {
    let common = Set(settings["common_words"]?.names.map { Array($0.utf8) } ?? [])
    return TokenFilter(name) { tokens, meter in
      var result: [AnalyzedToken] = []
      for (index, token) in tokens.enumerated() {
        guard meter.add(token, to: &result) else { return }
        guard index + 1 < tokens.count else { continue }
        let next = tokens[index + 1]
        guard common.contains(token.bytes) || common.contains(next.bytes) else { continue }
        var gram = token
        gram.bytes += [UInt8(ascii: "_")] + next.bytes
        (gram.end, gram.length, gram.type) = (next.end, 2, "gram")
        meter.add(gram, to: &result)
      }
      tokens = result
    }
  }

  private static func decompounder(_ name: String, _ settings: JSON) throws(SearchFault)
    -> TokenFilter
  {
    let words = settings["word_list"]?.names.map { Array($0.utf8) } ?? []
    let least = try settings.count("min_word_size", 5)
    return expanding(name) { token, add in
      guard add(token.bytes), token.bytes.count >= least else { return }
      for start in token.bytes.indices {
        for word in words where token.bytes[start...].starts(with: word) { _ = add(word) }
        guard add([]) else { return }
      }
    }
  }

  /// `Wi-Fi4You` → Wi, Fi, 4, You
  private static func delimiter(_ name: String, _ settings: JSON) -> TokenFilter {
    let splitsCase = settings["split_on_case_change"]?.bool ?? true
    let splitsNumbers = settings["split_on_numerics"]?.bool ?? true
    let keepsOriginal = settings["preserve_original"]?.bool ?? false
    let joins = settings["catenate_all"]?.bool ?? settings["catenate_words"]?.bool ?? false
    func kind(_ byte: UInt8) -> Int {
      ASCII.isDigit(byte) ? 1 : byte &- 0x41 < 26 ? 2 : ASCII.isLetter(byte) || byte >= 0x80 ? 3 : 0
    }
    return TokenFilter(name) { tokens, meter in
      var result: [AnalyzedToken] = []
      var shift = 0
      for token in tokens where meter.take(32 * token.bytes.count) {
        var parts: [Range<Int>] = []
        var start: Int?
        for index in 0...token.bytes.count {
          let own = index < token.bytes.count ? kind(token.bytes[index]) : 0
          let before = index > 0 ? kind(token.bytes[index - 1]) : 0
          let isEdge =
            own == 0 || before == 0 || splitsNumbers && (own == 1) != (before == 1)
            || splitsCase && own == 2 && before == 3
          guard isEdge else { continue }
          if let begin = start, begin < index { parts.append(begin..<index) }
          start = own == 0 ? nil : index
        }
        if keepsOriginal, parts.count > 1 {
          var whole = token
          whole.position += shift
          meter.add(whole, to: &result)
        }
        if joins, parts.count > 1 {
          var whole = token
          whole.position += shift
          whole.bytes = parts.flatMap { Array(token.bytes[$0]) }
          meter.add(whole, to: &result)
        }
        for (index, part) in parts.enumerated() {
          var word = token
          word.bytes = Array(token.bytes[part])
          (word.start, word.end) = (token.start + part.lowerBound, token.start + part.upperBound)
          word.position = token.position + shift + index
          guard meter.add(word, to: &result) else { return }
        }
        shift += max(0, parts.count - 1)
      }
      tokens = result
    }
  }

  /// Chinese, Japanese and Korean have no blanks: pairs of characters stand for words.
  private static func ideographPairs(_ tokens: inout [AnalyzedToken], _ meter: AnalysisMeter) {
    var result: [AnalyzedToken] = []
    var run: [AnalyzedToken] = []
    func close() {
      if run.count == 1 { meter.add(run[0], to: &result) }
      for (first, second) in zip(run, run.dropFirst()) {
        var pair = first
        pair.bytes += second.bytes
        (pair.end, pair.type) = (second.end, "<DOUBLE>")
        meter.add(pair, to: &result)
      }
      run = []
    }
    let kinds: Set<String> = ["<IDEOGRAPHIC>", "<HIRAGANA>", "<KATAKANA>", "<HANGUL>"]
    for token in tokens {
      guard kinds.contains(token.type) else {
        close()
        meter.add(token, to: &result)
        continue
      }
      if let last = run.last, last.end != token.start { close() }
      for scalar in token.text.unicodeScalars {
        var single = token
        single.bytes = Array(String(scalar).utf8)
        guard meter.add(single, to: &run) else { return }
      }
    }
    close()
    for index in result.indices { result[index].position = index }
    tokens = result
  }
}
