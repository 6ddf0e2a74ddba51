import EngineAPI
import TextAnalysis

/// The stemming filters, and the filters that protect words from them.
enum Stemmers {
  typealias Stem = ([UInt8]) -> [UInt8]

  /// - Returns: nil if `type` is not a stemming filter.
  static func filter(_ type: String, _ options: Options) throws(SearchError) -> TokenFilter? {
    switch type {
    case "stemmer", "snowball":
      let (language, name) = (try options.text("language"), try options.text("name"))
      let algorithm = (language ?? name ?? "english").lowercased()
      if type == "snowball", let stem = snowball(algorithm) {
        return .each(skipsKeywords: true, stem)
      }
      return try filter(algorithm)
    case "porter_stem": return try filter("porter")
    case "kstem": return try filter("kstem")
    case "german_stem": return .each(skipsKeywords: true, CaumannsStemmer.stem)
    case "arabic_stem", "brazilian_stem", "czech_stem", "dutch_stem", "french_stem",
      "russian_stem":
      return try filter(String(type.dropLast(5)))
    case "stemmer_override":
      try options.unsupported("rules_path")
      guard let rules = try options.texts("rules") else {
        throw .illegalArgument(
          "stemmer override filter requires either `rules` or `rules_path` to be configured")
      }
      return try overriding(rules)
    case "keyword_marker": return try keywordMarker(options)
    case "keyword_repeat":
      var filter = TokenFilter.expanding(synonymRole: .refused) { token, _, add in
        var copy = token
        for isKeyword in [true, false] {
          copy.isKeyword = isKeyword
          _ = add(copy)
        }
      }
      filter.usesKeywords = true
      return filter
    default: return nil
    }
  }

  /// Stemmers that need a dictionary or a large table of rules.
  private static let unsupported = [
    "kstem", "light_english", "lovins", "dutch_kp", "kp", "german2", "light_finnish",
    "light_hungarian", "light_norwegian", "minimal_norwegian", "light_nynorsk", "minimal_nynorsk",
    "light_russian", "galician", "minimal_galician", "minimal_portuguese", "portuguese_rslp",
    "plural_english",
  ]

  /// A stemmer by its name in the `stemmer` filter.
  static func filter(_ name: String) throws(SearchError) -> TokenFilter {
    if name == "possessive_english" { return .each(PorterStemmer.withoutPossessive) }
    if let light = LightStemmer.all[name] { return .each(skipsKeywords: true, light.stem) }
    if let stem = LanguageStemmers.named(name) { return .each(skipsKeywords: true, stem) }
    var algorithm =
      ["english": "porter", "porter2": "english", "english2": "english"][name] ?? name
    if unsupported.contains(name) {
      try Options.reject(.unsupported("the stemmer [\(name)]"))
      // An existing index keeps the Snowball stemmer that earlier releases used for it.
      let language = String(name.split(separator: "_").last ?? "")
      algorithm = ["kstem": "english", "galician": "portuguese"][language] ?? language
    }
    guard let stem = algorithm == "porter" ? PorterStemmer.stem(of:) : snowball(algorithm) else {
      throw .illegalArgument("Invalid stemmer class specified: \(name)")
    }
    return .each(skipsKeywords: true, stem)
  }

  private static func snowball(_ algorithm: String) -> Stem? {
    Stemmer(algorithm: algorithm).map { SnowballRevisions.revised($0.stem, algorithm) }
  }

  /// Rules such as `mice, mouse => mouse`. Their results are keywords.
  static func overriding(_ rules: [String]) throws(SearchError) -> TokenFilter {
    var stems: [[UInt8]: [UInt8]] = [:]
    for rule in rules {
      let sides = rule.components(separatedBy: "=>").map {
        $0.components(separatedBy: ",").map(\.trimmed)
      }
      guard sides.count == 2, sides[1].count == 1, !sides.joined().contains("") else {
        try Options.reject(.illegalArgument("Invalid Keyword override Rule:\(rule)"))
        continue
      }
      for word in sides[0].map({ Array($0.utf8) }) where stems[word] == nil {
        stems[word] = Array(sides[1][0].utf8)
      }
    }
    return TokenFilter(usesKeywords: true) { [stems] stream, _ in
      for (index, token) in stream.tokens.enumerated() where !token.isKeyword {
        guard let stem = stems[token.bytes] else { continue }
        (stream.tokens[index].bytes, stream.tokens[index].isKeyword) = (stem, true)
      }
    }
  }

  private static func keywordMarker(_ options: Options) throws(SearchError) -> TokenFilter {
    let words = try WordSet(options, "keywords", caseOption: "ignore_case")
    let source = try options.text("keywords_pattern")
    if options.has("keywords") == (source != nil) {
      try Options.reject(
        .illegalArgument(
          source == nil
            ? "keyword filter requires either `keywords`, `keywords_path`, or "
              + "`keywords_pattern` to be configured"
            : "cannot specify both `keywords_pattern` and `keywords` or `keywords_path`"))
    }
    guard let source, words.isEmpty else { return marking { word, _ in words.contains(word) } }
    let pattern = try Pattern(source, matchesWhole: true)
    return marking { !pattern.matches(in: $0, limit: 1, $1).isEmpty }
  }

  static func marking(_ isKeyword: @escaping ([UInt8], AnalysisMeter) -> Bool) -> TokenFilter {
    TokenFilter(usesKeywords: true) { stream, meter in
      for index in stream.tokens.indices where isKeyword(stream.tokens[index].bytes, meter) {
        stream.tokens[index].isKeyword = true
      }
    }
  }
}
