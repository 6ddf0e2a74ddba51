import EngineAPI
import TextAnalysis

/// Elasticsearch's tokenizers.
enum Tokenizers {
  static var standard: Tokenizer { Tokenizer(name: "standard", rule: .words, tokens: words) }

  static func named(_ name: String) throws(SearchFault) -> Tokenizer {
    try make(name, type: name, .object([]))
  }

  static func make(_ name: String, type: String, _ settings: JSON) throws(SearchFault) -> Tokenizer
  {
    switch type {
    case "standard", "classic", "uax_url_email", "icu_tokenizer":
      return Tokenizer(name: name, rule: .words, tokens: words)
    case "whitespace":
      var tokenizer = split(name) { $0.properties.isWhitespace }
      tokenizer.rule = .blanks
      return tokenizer
    case "thai": return Tokenizer(name: name, tokens: thaiWords)
    case "letter": return split(name) { !$0.properties.isAlphabetic }
    case "lowercase":
      let letters = split(name) { !$0.properties.isAlphabetic }
      return Tokenizer(name: name) { text, meter in
        letters.tokens(text, meter).map { token in
          var token = token
          token.bytes = Folding.lowercased(token.bytes)
          return token
        }
      }
    case "keyword":
      return Tokenizer(name: name) { text, _ in
        text.isEmpty
          ? []
          : [AnalyzedToken(bytes: text, start: 0, end: text.count, position: 0, type: "word")]
      }
    case "ngram", "nGram", "edge_ngram", "edgeNGram":
      return try grams(name, isEdge: type.hasPrefix("edge"), settings)
    case "path_hierarchy", "PathHierarchy": return paths(name, settings)
    case "pattern":
      let separator = try Pattern(definition: settings, default: "\\W+")
      return pattern(name, separator, group: try settings.count("group", -1, from: -1))
    case "simple_pattern":
      return pattern(name, try Pattern(definition: settings, Pattern.lucene), group: 0)
    case "simple_pattern_split":
      return pattern(
        name, try Pattern(definition: settings, Pattern.lucene), group: -1, splitsAtEmpty: false)
    case "char_group":
      let marks = settings["tokenize_on_chars"]?.list.compactMap(\.text) ?? []
      let classes = CharacterClasses(marks)
      return split(name, isSeparator: classes.contains)
    default: throw .illegalArgument("failed to find global tokenizer under [\(name)]")
    }
  }

  /// Words by Unicode's boundaries, with Lucene's names for their kinds.
  private static func words(_ text: [UInt8], _ meter: AnalysisMeter) -> [AnalyzedToken] {
    var tokens: [AnalyzedToken] = []
    Words.forEach(in: text.span) { range in
      guard meter.take(0) else { return }
      let bytes = Array(text[range])
      let token = AnalyzedToken(
        bytes: bytes, start: range.lowerBound, end: range.upperBound, position: tokens.count,
        type: kind(of: bytes))
      meter.add(token, to: &tokens)
    }
    return tokens
  }

  /// The same, with runs of Thai cut into words by a list of them.
  private static func thaiWords(_ text: [UInt8], _ meter: AnalysisMeter) -> [AnalyzedToken] {
    var tokens: [AnalyzedToken] = []
    for token in words(text, meter) where meter.take(0) {
      let first = token.text.unicodeScalars.first?.value ?? 0
      guard token.type == "<SOUTHEAST_ASIAN>", 0xE01...0xE4E ~= first else {
        meter.add(token, to: &tokens)
        continue
      }
      // A very long run is cut in pieces, so that it can be interrupted.
      var start = 0
      while start < token.bytes.count, meter.take(64 * min(token.bytes.count, 1 << 15)) {
        var end = min(start + 1 << 15, token.bytes.count)
        while end < token.bytes.count, token.bytes[end] & 0xC0 == 0x80 { end += 1 }
        ThaiWords.forEach(in: Array(token.bytes[start..<end])) { range in
          var part = token
          part.bytes = Array(token.bytes[start + range.lowerBound..<start + range.upperBound])
          part.start = token.start + start + range.lowerBound
          part.end = part.start + range.count
          meter.add(part, to: &tokens)
        }
        start = end
      }
    }
    for place in tokens.indices { tokens[place].position = place }
    return tokens
  }

  private static func kind(of word: [UInt8]) -> String {
    if word.allSatisfy({ ASCII.isDigit($0) || $0 == 0x2E || $0 == 0x2C }) { return "<NUM>" }
    guard word[0] >= 0x80, let first = String(decoding: word, as: UTF8.self).unicodeScalars.first
    else { return "<ALPHANUM>" }
    if first.properties.isIdeographic { return "<IDEOGRAPHIC>" }
    switch first.value {
    case 0x3041...0x309F: return "<HIRAGANA>"
    case 0x30A0...0x30FF, 0xFF66...0xFF9D: return "<KATAKANA>"
    case 0xAC00...0xD7FF, 0x1100...0x11FF: return "<HANGUL>"
    case 0xE00...0xEFF: return "<SOUTHEAST_ASIAN>"
    default: return "<ALPHANUM>"
    }
  }

  private static func split(
    _ name: String, isSeparator: @escaping (Unicode.Scalar) -> Bool
  ) -> Tokenizer {
    Tokenizer(name: name) { text, meter in
      var tokens: [AnalyzedToken] = []
      var start: Int?
      var offset = 0
      func close() {
        guard let begin = start else { return }
        let token = AnalyzedToken(
          bytes: Array(text[begin..<offset]), start: begin, end: offset, position: tokens.count,
          type: "word")
        meter.add(token, to: &tokens)
        start = nil
      }
      for scalar in String(decoding: text, as: UTF8.self).unicodeScalars {
        if offset & 0xFF == 0, !meter.take(0) { return [] }
        if isSeparator(scalar) { close() } else if start == nil { start = offset }
        offset += UTF8.width(scalar)
      }
      close()
      return tokens
    }
  }

  private static func paths(_ name: String, _ settings: JSON) -> Tokenizer {
    let mark = Array((settings["delimiter"]?.text ?? "/").utf8)
    let replacement = Array((settings["replacement"]?.text ?? "").utf8)
    return Tokenizer(name: name) { text, meter in
      guard !text.isEmpty, let sign = mark.first else { return [] }
      let ends = text.indices.dropFirst().filter { text[$0] == sign } + [text.count]
      var tokens: [AnalyzedToken] = []
      for end in ends {
        guard meter.take(2 * (end + tokens.count * replacement.count)) else { return [] }
        let bytes = text[..<end].flatMap { $0 == sign && !replacement.isEmpty ? replacement : [$0] }
        meter.add(
          AnalyzedToken(bytes: bytes, start: 0, end: end, position: 0, type: "word"), to: &tokens)
      }
      return tokens
    }
  }

  /// - Parameter group: -1 where the pattern stands between words.
  private static func pattern(
    _ name: String, _ pattern: Pattern, group: Int, splitsAtEmpty: Bool = true
  ) -> Tokenizer {
    Tokenizer(name: name) { text, meter in
      var tokens: [AnalyzedToken] = []
      func add(_ range: Range<Int>) {
        guard !range.isEmpty else { return }
        let token = AnalyzedToken(
          bytes: Array(text[range]), start: range.lowerBound, end: range.upperBound,
          position: tokens.count, type: "word")
        meter.add(token, to: &tokens)
      }
      var place = 0
      for match in pattern.matches(in: text, meter) {
        guard let whole = match[0] else { continue }
        if group < 0 {
          if whole.isEmpty, !splitsAtEmpty { continue }
          add(place..<whole.lowerBound)
          place = whole.upperBound
        } else if group < match.count, let range = match[group] {
          add(range)
        }
      }
      if group < 0 { add(place..<text.count) }
      return tokens
    }
  }

  private static func grams(_ name: String, isEdge: Bool, _ settings: JSON) throws(SearchFault)
    -> Tokenizer
  {
    let sizes = try GramSizes(settings, isEdge: isEdge, what: "NGram Tokenizer")
    let classes = settings["token_chars"]?.list.compactMap(\.text) ?? []
    let kept = CharacterClasses(classes)
    let pieces =
      classes.isEmpty
      ? try make(name, type: "keyword", .object([])) : split(name) { !kept.contains($0) }
    return Tokenizer(name: name) { text, meter in
      var tokens: [AnalyzedToken] = []
      for piece in pieces.tokens(text, meter) where meter.take(16 * piece.bytes.count) {
        sizes.forEachRange(in: piece.bytes) { range in
          let token = AnalyzedToken(
            bytes: Array(piece.bytes[range]), start: piece.start + range.lowerBound,
            end: piece.start + range.upperBound, position: tokens.count, type: "word")
          return meter.add(token, to: &tokens)
        }
      }
      return tokens
    }
  }
}

/// Kinds of characters by their names: `letter`, `digit`, `whitespace`, or a character itself.
struct CharacterClasses {
  let names: [String]

  init(_ names: [String]) { self.names = names }

  func contains(_ scalar: Unicode.Scalar) -> Bool {
    names.contains { name in
      switch name {
      case "letter": scalar.properties.isAlphabetic
      case "digit": scalar.properties.generalCategory == .decimalNumber
      case "whitespace": scalar.properties.isWhitespace
      case "punctuation":
        String(describing: scalar.properties.generalCategory).hasSuffix("Punctuation")
      case "symbol": String(describing: scalar.properties.generalCategory).hasSuffix("Symbol")
      default: name.unicodeScalars.elementsEqual([scalar])
      }
    }
  }
}

/// Which parts of a word are grams of it.
struct GramSizes {
  let min: Int
  let max: Int
  let isEdge: Bool

  init(_ settings: JSON, isEdge: Bool, what: String) throws(SearchFault) {
    min = try settings.count("min_gram", 1, from: 1)
    max = try settings.count("max_gram", Swift.max(isEdge ? 1 : 2, min), from: 1)
    self.isEdge = isEdge
    guard min <= max else {
      throw .illegalArgument("minGram must not be greater than maxGram")
    }
    let most = try settings.count("max_ngram_diff", 1)
    guard isEdge || max - min <= most else {
      throw .illegalArgument(
        "The difference between max_gram and min_gram in \(what) must be less than or equal to: "
          + "[\(most)] but was [\(max - min)]. This limit can be set by changing the "
          + "[index.max_ngram_diff] index level setting.")
    }
  }

  /// In the order of their places, then of their lengths.
  /// - Parameter body: returns false to stop.
  func forEachRange(in word: [UInt8], _ body: (Range<Int>) -> Bool) {
    // Where characters begin.
    let starts = word.indices.filter { word[$0] & 0xC0 != 0x80 } + [word.count]
    let count = starts.count - 1
    for start in 0..<(isEdge ? Swift.min(1, count) : count) {
      for end in stride(from: start + min, through: Swift.min(start + max, count), by: 1) {
        guard body(starts[start]..<starts[end]) else { return }
      }
    }
  }
}
