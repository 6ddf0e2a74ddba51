import EngineAPI
import TextAnalysis

/// Elasticsearch's tokenizers.
enum Tokenizers {
  /// - Returns: nil if `type` is not a known tokenizer.
  static func make(_ type: String, _ options: Options) throws(SearchError) -> Tokenizer? {
    switch type {
    case "standard": return standard(lengthMax: try lengthMax(options))
    case "classic": return ClassicTokens.tokenizer(lengthMax: try lengthMax(options))
    case "uax_url_email": return AddressTokens.tokenizer(lengthMax: try lengthMax(options))
    case "whitespace":
      let lengthMax = try lengthMax(options)
      var tokenizer = runs(lengthMax: lengthMax) { !$0.isJavaWhitespace }
      tokenizer.rule = .whitespace(lengthMax: lengthMax)
      return tokenizer
    case "thai": return thai
    case "letter": return runs(lengthMax: Tokenizer.lengthMax, of: \.isJavaLetter)
    case "lowercase":
      let letters = runs(lengthMax: Tokenizer.lengthMax, of: \.isJavaLetter)
      return Tokenizer { letters.tokens($0, $1).map { $0.with(LetterCase.lower($0.bytes)) } }
    case "keyword":
      try options.hint(.int, "buffer_size")
      return keyword
    case "ngram", "nGram", "edge_ngram", "edgeNGram":
      return try grams(isEdge: type.hasPrefix("edge"), options)
    case "path_hierarchy", "PathHierarchy": return try paths(options)
    case "pattern":
      return pattern(
        try Pattern(options, default: "\\W+"), group: try options.int("group", from: -1) ?? -1)
    case "simple_pattern": return pattern(try Pattern(options, Pattern.lucene), group: 0)
    case "simple_pattern_split":
      return pattern(try Pattern(options, Pattern.lucene), group: -1, splitsAtEmpty: false)
    case "char_group":
      let separators = try CharacterClasses(options.texts("tokenize_on_chars") ?? [], custom: nil)
      return runs(lengthMax: try lengthMax(options)) { !separators.contains($0) }
    default: return nil
    }
  }

  static func lengthMax(_ options: Options) throws(SearchError) -> Int {
    try options.int("max_token_length", from: 1) ?? Tokenizer.lengthMax
  }

  static func standard(lengthMax: Int = Tokenizer.lengthMax) -> Tokenizer {
    var tokenizer = Tokenizer.slicing(rule: .words(lengthMax: lengthMax)) { text, meter, add in
      StandardWords.forEach(in: text, lengthMax: lengthMax) { range in
        if meter.reserve(0) { _ = add(range, StandardWords.type(of: text[range])) }
      }
    }
    tokenizer.name = "standard"
    return tokenizer
  }

  static var keyword: Tokenizer { .slicing { text, _, add in _ = add(text.indices, "word") } }

  private static func runs(lengthMax: Int, of isMember: @escaping (Unicode.Scalar) -> Bool)
    -> Tokenizer
  {
    .slicing { text, _, add in
      Tokenizer.forEachRun(in: text, lengthMax: lengthMax, of: isMember) { _ = add($0, "word") }
    }
  }

  /// The standard words, with runs of Thai split by a dictionary.
  private static var thai: Tokenizer {
    .slicing { text, meter, add in
      // A very long run is split in pieces, so that it can be interrupted.
      StandardWords.forEach(in: text, lengthMax: 1 << 13) { range in
        guard 0xE01...0xE4E ~= text.scalar(at: range.lowerBound).scalar.value else {
          _ = add(range, "word")
          return
        }
        guard meter.reserve(64 * range.count) else { return }
        ThaiWords.forEach(in: Array(text[range])) {
          _ = add(range.lowerBound + $0.lowerBound..<range.lowerBound + $0.upperBound, "word")
        }
      }
    }
  }

  /// The prefixes of a path, or its suffixes with `reverse`. All have the same position.
  private static func paths(_ options: Options) throws(SearchError) -> Tokenizer {
    func character(_ name: String) throws(SearchError) -> Unicode.Scalar? {
      guard let text = try options.text(name) else { return nil }
      if text.utf16.count != 1 {
        try Options.reject(.illegalArgument("\(name) must be a one char value"))
      }
      return text.unicodeScalars.first
    }
    let delimiter = try character("delimiter") ?? "/"
    let replacement = try character("replacement") ?? delimiter
    let (skip, isReversed) = (
      try options.int("skip", from: 0) ?? 0, try options.flag("reverse") ?? false
    )
    try options.hint(.int, "buffer_size")
    return Tokenizer { text, meter in
      guard !text.isEmpty, meter.reserve(16 * text.count) else { return [] }
      let marks = text.characterStarts.map { ($0, text.scalar(at: $0)) }
        .filter { $1.scalar == delimiter }.map { $0..<$1.end }
      // A delimiter belongs to the part after it, or in reverse to the part before it.
      let cuts = marks.map { isReversed ? $0.upperBound : $0.lowerBound }
      let bounds = [0] + cuts.filter { $0 > 0 && $0 < text.count } + [text.count]
      guard skip < bounds.count - 1 else { return [] }
      var tokens: [AnalyzedToken] = []
      for index in 0..<bounds.count - 1 - skip {
        let range =
          isReversed
          ? bounds[index]..<bounds[bounds.count - 1 - skip]
          : bounds[skip]..<bounds[skip + index + 1]
        guard meter.reserve(8 * range.count) else { break }
        let bytes =
          replacement == delimiter
          ? Array(text[range])
          : text[range].scalars.map { $0 == delimiter ? replacement : $0 }.utf8Bytes
        let token = AnalyzedToken(
          bytes: bytes, start: range.lowerBound, end: range.upperBound, position: 0, type: "word")
        meter.add(token, to: &tokens)
      }
      return tokens
    }
  }

  /// - Parameter group: the group that is a token, or -1 to split at the matches.
  private static func pattern(_ pattern: Pattern, group: Int, splitsAtEmpty: Bool = true)
    -> Tokenizer
  {
    .slicing { text, meter, add in
      var start = 0
      for match in pattern.matches(in: Array(text), meter) {
        guard let whole = match[0] else { continue }
        if group < 0 {
          if whole.isEmpty, !splitsAtEmpty { continue }
          if start < whole.lowerBound { _ = add(start..<whole.lowerBound, "word") }
          start = whole.upperBound
        } else if group < match.count, let range = match[group], !range.isEmpty {
          _ = add(range, "word")
        }
      }
      if group < 0, start < text.count { _ = add(start..<text.count, "word") }
    }
  }

  private static func grams(isEdge: Bool, _ options: Options) throws(SearchError) -> Tokenizer {
    let sizes = try GramSizes(options, isEdge: isEdge)
    let names = try options.names("token_chars") ?? []
    let kept = try CharacterClasses(names, custom: options.text("custom_token_chars") ?? "")
    return .slicing { text, meter, add in
      Tokenizer.forEachRun(in: text, lengthMax: .max, of: { names.isEmpty || kept.contains($0) }) {
        if meter.reserve(16 * $0.count) { sizes.forEachRange(in: text[$0]) { add($0, "word") } }
      }
    }
  }
}

/// A set of characters by names such as `letter`, `digit` and `whitespace`.
private struct CharacterClasses {
  private var tests: [(Unicode.Scalar) -> Bool] = []
  private var characters: Set<Unicode.Scalar> = []

  /// - Parameter custom: the characters of the class `custom`; nil if a name can instead be a
  ///   single character.
  init(_ names: [String], custom: String?) throws(SearchError) {
    for name in names {
      if let test = Self.test(custom == nil ? name : name.trimmed.lowercased()) {
        tests.append(test)
      } else if let custom, name.lowercased() == "custom" {
        if custom.isEmpty {
          try Options.reject(
            .illegalArgument("Token type: 'custom' requires setting `custom_token_chars`"))
        }
        characters.formUnion(custom.unicodeScalars)
      } else if case let scalars = Escapes.resolved(name).scalars, scalars.count == 1,
        custom == nil || Options.isLenient
      {
        characters.insert(scalars[0])
      } else {
        try Options.reject(
          .illegalArgument(
            "Unknown token type: '\(name)', must be one of [letter, digit, whitespace, "
              + "punctuation, symbol, \(custom == nil ? "or a single character" : "custom")]"))
      }
    }
  }

  private static func test(_ name: String) -> ((Unicode.Scalar) -> Bool)? {
    let categories: [Unicode.GeneralCategory]
    switch name {
    case "letter": return \.isJavaLetter
    case "digit": return \.isJavaDigit
    case "whitespace": return \.isJavaWhitespace
    case "symbol": categories = [.currencySymbol, .mathSymbol, .otherSymbol, .modifierSymbol]
    case "punctuation":
      categories = [
        .openPunctuation, .closePunctuation, .otherPunctuation, .connectorPunctuation,
        .dashPunctuation, .initialPunctuation, .finalPunctuation,
      ]
    default: return nil
    }
    return { categories.contains($0.properties.generalCategory) }
  }

  func contains(_ scalar: Unicode.Scalar) -> Bool {
    characters.contains(scalar) || tests.contains { $0(scalar) }
  }
}

/// Backslash escapes in the rules of a filter: `\n`, `\t`, `\u0020`.
enum Escapes {
  static func resolved(_ text: String) -> [UInt8] {
    var (rest, units) = (text.utf16[...], [UInt16]())
    while let unit = rest.popFirst() {
      guard unit == 0x5C, let next = rest.popFirst() else {
        units.append(unit)
        continue
      }
      if next == 0x75,
        let code = UInt16(String(decoding: rest.prefix(4), as: UTF16.self), radix: 16)
      {
        units.append(code)
        rest = rest.dropFirst(4)
      } else {
        units.append([0x6E: 0x0A, 0x74: 0x09, 0x72: 0x0D, 0x62: 0x08, 0x66: 0x0C][next] ?? next)
      }
    }
    return Array(String(decoding: units, as: UTF16.self).utf8)
  }
}

/// The lengths of n-grams.
struct GramSizes {
  /// `index.max_ngram_diff` and `index.max_shingle_diff`, which the registry adds to the options.
  static let limitKeys = (grams: "\0max_ngram_diff", shingles: "\0max_shingle_diff")

  let min: Int
  let max: Int
  let isEdge: Bool

  init(_ options: Options, isEdge: Bool, defaultMax: Int = 2) throws(SearchError) {
    min = try options.int("min_gram", from: 1) ?? 1
    let max = try options.int("max_gram", from: 1) ?? defaultMax
    if min > max {
      try Options.reject(.illegalArgument("minGram must not be greater than maxGram"))
    }
    (self.max, self.isEdge) = (Swift.max(min, max), isEdge)
    let limit = try options.int(Self.limitKeys.grams) ?? 1
    if !isEdge, max - min > limit {
      try Options.reject(
        .illegalArgument(
          "The difference between max_gram and min_gram in NGram Tokenizer must be less than or "
            + "equal to: [\(limit)] but was [\(max - min)]. This limit can be set by changing the "
            + "[index.max_ngram_diff] index level setting."))
    }
  }

  /// Calls `body` with the n-grams by start and then by length, until it returns false.
  func forEachRange<Word: RandomAccessCollection<UInt8>>(
    in word: Word, _ body: (Range<Int>) -> Bool
  )
  where Word.Index == Int {
    let starts = word.characterStarts + [word.endIndex]
    let count = starts.count - 1
    for start in 0..<(isEdge ? Swift.min(1, count) : count) {
      for end in stride(from: start + min, through: Swift.min(start + max, count), by: 1) {
        guard body(starts[start]..<starts[end]) else { return }
      }
    }
  }
}
