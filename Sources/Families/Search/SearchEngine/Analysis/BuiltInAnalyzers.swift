import EngineAPI

/// The analyzers that need no definition.
///
/// **Source:** Elasticsearch documentation, "Built-in analyzer reference" and "Language analyzers".
enum BuiltInAnalyzers {
  /// - Returns: nil if `type` is not a built-in analyzer.
  static func make(_ name: String, type: String, _ options: Options) throws(SearchError)
    -> Analyzer?
  {
    func stop(_ standard: String) throws(SearchError) -> [TokenFilter] {
      let words = try StopLists.words(options, default: standard, caseOption: "stopwords_case")
      return words.isEmpty ? [] : [named("stop", TokenFilters.stop(words))]
    }
    let lowercase = [LetterCase.filter()]
    var (tokenizer, filters) = (Tokenizers.standard(), [TokenFilter]())
    switch type {
    case "standard":
      tokenizer = Tokenizers.standard(lengthMax: try Tokenizers.lengthMax(options))
      filters = try lowercase + stop("_none_")
    case "simple": tokenizer = try self.tokenizer("lowercase")
    case "whitespace", "keyword": tokenizer = try self.tokenizer(type)
    case "stop": (tokenizer, filters) = (try self.tokenizer("lowercase"), try stop("_english_"))
    case "pattern":
      tokenizer = try self.tokenizer("pattern", options)
      filters = try (options.flag("lowercase") ?? true ? lowercase : []) + stop("_none_")
    case "fingerprint":
      filters = try lowercase + [filter("asciifolding")] + stop("_none_")
      filters.append(named(type, try GramFilters.fingerprint(options)))
    case "cjk":
      filters = try [filter("cjk_width")] + lowercase + [filter("cjk_bigram")] + stop("_cjk_")
    case "chinese": filters = try lowercase + stop("_english_")
    case "classic":
      tokenizer = try self.tokenizer(type)
      filters = try [filter(type)] + lowercase + stop("_english_")
    case "snowball":
      let language = (try options.text("language") ?? "english").lowercased()
      if language == "english" { filters = [try stemmer("possessive_english")] }
      filters += try lowercase + stop("_\(language)_")
      filters.append(try stemmer(language == "english" ? "porter2" : language))
    default: return try language(name, type, options, stop: stop)
    }
    return Analyzer(name, [], tokenizer, filters)
  }

  private static func named(_ name: String, _ filter: TokenFilter) -> TokenFilter {
    var filter = filter
    filter.name = name
    return filter
  }

  private static func stemmer(_ name: String) throws(SearchError) -> TokenFilter {
    named("stemmer", try Stemmers.filter(name))
  }

  private static func filter(_ type: String) throws(SearchError) -> TokenFilter {
    let filter = try Options.read(nil, of: .component(type)) { (options) throws(SearchError) in
      try TokenFilters.make(type, options, isBuiltIn: true)
    }
    return named(type, filter ?? TokenFilter { _, _ in })
  }

  private static func tokenizer(_ type: String, _ options: Options) throws(SearchError) -> Tokenizer
  {
    var tokenizer = try Tokenizers.make(type, options) ?? Tokenizers.standard()
    tokenizer.name = type
    return tokenizer
  }

  private static func tokenizer(_ type: String) throws(SearchError) -> Tokenizer {
    try Options.read(nil, of: .component(type)) { (options) throws(SearchError) in
      try tokenizer(type, options)
    }
  }

  /// The stages of each language's analyzer. `stem:` names a stemmer and `elision:` lists articles.
  private static let languages: [String: String] = {
    var languages = [
      "arabic": "lowercase decimal_digit stop arabic_normalization stem:arabic",
      "bengali":
        "lowercase decimal_digit indic_normalization bengali_normalization stop stem:bengali",
      "catalan": "elision:d,l,m,n,s,t lowercase stop stem:catalan",
      "dutch": "lowercase stop stemmer_override stem:dutch",
      "english": "possessive lowercase stop stem:english",
      "french": "elision lowercase stop stem:light_french",
      "german": "lowercase stop german_normalization stem:light_german",
      "greek": "lowercase:greek stop stem:greek",
      "hindi": "lowercase decimal_digit indic_normalization hindi_normalization stop stem:hindi",
      "irish": "stop:h,n,t elision:d,m,b lowercase:irish stop stem:irish",
      "italian":
        "elision:c,l,all,dall,dell,nell,sull,coll,pell,gl,agl,dagl,degl,negl,sugl,un,m,t,s,v,d "
        + "lowercase stop stem:light_italian",
      "persian":
        "lowercase decimal_digit arabic_normalization persian_normalization stop stem:persian",
      "portuguese": "lowercase stop stem:light_portuguese",
      "sorani": "sorani_normalization lowercase decimal_digit stop stem:sorani",
      "spanish": "lowercase stop stem:light_spanish", "thai": "lowercase decimal_digit stop",
      "turkish": "apostrophe lowercase:turkish stop stem:turkish",
    ]
    let plain = """
      armenian basque brazilian bulgarian czech danish estonian finnish galician hungarian
      indonesian latvian lithuanian norwegian romanian russian serbian swedish
      """
    for name in plain.split(whereSeparator: \.isWhitespace) {
      languages[String(name)] = "lowercase stop stem:\(name)"
    }
    return languages
  }()

  private static func language(
    _ name: String, _ type: String, _ options: Options,
    stop: (String) throws(SearchError) -> [TokenFilter]
  ) throws(SearchError) -> Analyzer? {
    // Earlier releases accepted the name of any stemmer as an analyzer.
    let isFormer = Options.isLenient && (try? Stemmers.filter(type)) != nil
    guard let stages = languages[type] ?? (isFormer ? "lowercase stop stem:\(type)" : nil) else {
      return nil
    }
    let excluded = try WordSet(options, "stem_exclusion", caseOption: "stem_exclusion_case")
    var filters: [TokenFilter] = []
    for stage in stages.components(separatedBy: " ") {
      let parts = stage.components(separatedBy: ":")
      let argument = parts.dropFirst().first
      let words = WordSet(argument?.components(separatedBy: ",") ?? [], ignoresCase: true)
      if parts[0].hasPrefix("stem"), !excluded.isEmpty {
        filters.append(
          named("keyword_marker", Stemmers.marking { word, _ in excluded.contains(word) }))
      }
      switch (parts[0], argument) {
      case ("lowercase", _): filters.append(LetterCase.filter(argument))
      case ("stop", nil): filters += try stop("_\(type)_")
      case ("stop", _): filters.append(named("stop", TokenFilters.stop(words)))
      case ("elision", _?): filters.append(named("elision", TokenFilters.elision(words)))
      case ("possessive", _): filters.append(try stemmer("possessive_english"))
      case ("stem", let algorithm?): filters.append(try stemmer(algorithm))
      case ("stemmer_override", _):
        let rules = ["fiets => fiets", "bromfiets => bromfiets", "ei => eier", "kind => kinder"]
        filters.append(named(stage, try Stemmers.overriding(rules)))
      default: filters.append(try filter(stage))
      }
    }
    // In Persian, the zero-width non-joiner separates words.
    let joiner = CharacterFilter(
      name: "mapping", apply: try CharacterFilters.mapping([#"\u200C => \u0020"#]))
    return Analyzer(
      name, type == "persian" ? [joiner] : [], try tokenizer(type == "thai" ? type : "standard"),
      filters)
  }
}
