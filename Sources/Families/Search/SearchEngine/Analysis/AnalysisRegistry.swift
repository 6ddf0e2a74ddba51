import EngineAPI
import TextAnalysis

/// Finds analyzers, and their parts, by the names that settings and requests use.
///
///     "analysis": {"analyzer": {"my": {"tokenizer": "standard", "filter": ["lowercase"]}}}
final class AnalysisRegistry {
  private let settings: JSON
  private let gramDifference: JSON
  private var analyzers: [String: Analyzer] = [:]
  /// Filters that are being made, so that none is made of itself.
  private var openFilters: Set<String> = []
  /// Filters inside of the outermost open multiplexer; nested ones multiply.
  private var multiplexedCount = 0

  /// The member that marks the definitions of an existing index, for ``Pattern``.
  static let storedMark = "\0stored"

  /// - Parameter index: the settings of an index, below `index`.
  /// - Parameter isStored: the settings were accepted earlier, possibly by another release.
  init(_ index: JSON = .object([]), isStored: Bool = false) throws(SearchFault) {
    var settings = index["analysis"] ?? .object([])
    for kind in settings.members where isStored {
      let marked = kind.value.members.map { member in
        var definition = member.value
        if definition["pattern"] != nil { definition.set(Self.storedMark, true) }
        return JSON.Member(member.name, definition)
      }
      settings.set(kind.name, .object(marked))
    }
    self.settings = settings
    gramDifference = index["max_ngram_diff"] ?? 1
    for kind in ["tokenizer", "char_filter", "filter"] {
      for member in settings[kind]?.members ?? [] {
        switch kind {
        case "tokenizer": _ = try tokenizer(.string(member.name))
        case "char_filter": _ = try characterFilter(.string(member.name))
        default: _ = try filter(.string(member.name), after: [], Tokenizers.standard)
        }
      }
    }
    for member in settings["analyzer"]?.members ?? [] { _ = try analyzer(member.name) }
  }

  func analyzer(_ name: String) throws(SearchFault) -> Analyzer {
    if let known = analyzers[name] { return known }
    let analyzer =
      if let own = settings["analyzer"]?[name] { try custom(name, own) } else {
        try Self.builtIn(name, type: name, .object([]))
      }
    analyzers[name] = analyzer
    return analyzer
  }

  /// What texts are cut by unless a field says otherwise.
  func standard(forSearch: Bool) throws(SearchFault) -> Analyzer {
    let own = settings["analyzer"]
    if forSearch, own?["default_search"] != nil { return try analyzer("default_search") }
    return try analyzer(own?["default"] == nil ? "standard" : "default")
  }

  private func custom(_ name: String, _ own: JSON) throws(SearchFault) -> Analyzer {
    let type = own["type"]?.text ?? "custom"
    guard type == "custom" else { return try Self.builtIn(name, type: type, own) }
    guard let tokenizer = own["tokenizer"] else {
      throw .illegalArgument(
        "analyzer [\(name)] must specify either an analyzer type, or a tokenizer")
    }
    return try analyzer(
      name, tokenizer, filters: own["filter"]?.list ?? [],
      characterFilters: own["char_filter"]?.list ?? [])
  }

  /// An analyzer of parts, each a name or a description.
  func analyzer(
    _ name: String, _ tokenizer: JSON, filters: [JSON], characterFilters: [JSON]
  ) throws(SearchFault) -> Analyzer {
    let characters = try characterFilters.map { (filter) throws(SearchFault) in
      try characterFilter(filter)
    }
    let tokenizer = try self.tokenizer(tokenizer)
    var made: [TokenFilter] = []
    for filter in filters { made.append(try self.filter(filter, after: made, tokenizer)) }
    return Analyzer(name, characters, tokenizer, made, isCustom: true)
  }

  /// A normalizer keeps a value whole.
  func normalizer(_ name: String) throws(SearchFault) -> Analyzer {
    let own = settings["normalizer"]?[name]
    guard own != nil || name == "lowercase" else {
      throw SearchFault("mapper_parsing_exception", "normalizer [\(name)] not found")
    }
    return try analyzer(
      name, "keyword", filters: own.map { $0["filter"]?.list ?? [] } ?? ["lowercase"],
      characterFilters: own?["char_filter"]?.list ?? [])
  }

  // Parts.

  /// The name, type and settings of a part.
  private func part(_ json: JSON, _ kind: String) -> (name: String, type: String, settings: JSON) {
    if let name = json.stringValue {
      guard let own = settings[kind]?[name] else { return (name, name, .object([])) }
      return (name, own["type"]?.text ?? name, own)
    }
    let type = json["type"]?.text ?? ""
    return ("__anonymous__" + type, type, json)
  }

  func tokenizer(_ json: JSON) throws(SearchFault) -> Tokenizer {
    let (name, type, own) = part(json, "tokenizer")
    return try Tokenizers.make(name, type: type, withLimits(own))
  }

  private func withLimits(_ own: JSON) -> JSON {
    var settings = own
    settings.set("max_ngram_diff", gramDifference)
    return settings
  }

  func characterFilter(_ json: JSON) throws(SearchFault) -> CharacterFilter {
    let (name, type, own) = part(json, "char_filter")
    return try CharacterFilters.make(name, type: type, own)
  }

  private func filter(_ json: JSON, after earlier: [TokenFilter], _ tokenizer: Tokenizer)
    throws(SearchFault) -> TokenFilter
  {
    let (name, type, own) = part(json, "filter")
    switch type {
    case "synonym", "synonym_graph":
      let before = Analyzer("", [], tokenizer, earlier)
      let rules = own["synonyms"]?.list.compactMap(\.text) ?? []
      // Rules are read again when a folder opens, so their limit can't depend on free memory.
      let meter = AnalysisMeter(
        nil, sizeBytesMax: rules.reduce(64 << 20) { $0 + 4096 * $1.utf8.count })
      let synonyms = try SynonymFilter(rules, isGraph: type == "synonym_graph") {
        (text) throws(SearchFault) in
        try before.tokens(in: text.trimmed, meter).map(\.bytes)
      }
      return TokenFilter(name, synonyms.apply)
    case "flatten_graph": return TokenFilter(name, SynonymFilter.flatten)
    case "multiplexer": return try multiplexer(name, own, tokenizer)
    case "predicate_token_filter": return try predicate(name, own)
    case "delimited_payload_filter":
      throw .illegalArgument(
        "[delimited_payload_filter] is not supported for new indices, use [delimited_payload] "
          + "instead")
    default: break
    }
    guard let filter = try TokenFilters.make(name, type: type, withLimits(own)) else {
      throw .illegalArgument("failed to find global filter under [\(name)]")
    }
    return filter
  }

  /// Each word by each of some lists of filters, at the same position.
  private func multiplexer(_ name: String, _ own: JSON, _ tokenizer: Tokenizer) throws(SearchFault)
    -> TokenFilter
  {
    guard openFilters.insert(name).inserted else {
      throw .illegalArgument("[\(name)] filter refers to itself")
    }
    defer { openFilters.remove(name) }
    if openFilters.count == 1 { multiplexedCount = 0 }
    var ways: [[TokenFilter]] = own["preserve_original"]?.bool ?? true ? [[]] : []
    for list in own["filters"]?.list.compactMap(\.text) ?? [] {
      var filters: [TokenFilter] = []
      for part in list.split(separator: ",") {
        multiplexedCount += 1
        guard multiplexedCount <= 10_000, openFilters.count <= 32 else {
          throw .illegalArgument("[\(name)] filter is made of too many other filters")
        }
        filters.append(try filter(.string(part.trimmed), after: filters, tokenizer))
      }
      ways.append(filters)
    }
    return TokenFilter(name) { tokens, meter in
      var result: [AnalyzedToken] = []
      for token in tokens where meter.take(0) {
        var seen: Set<[UInt8]> = []
        for way in ways {
          var single = [token]
          for filter in way { filter.apply(&single, meter) }
          for new in single where !seen.contains(new.bytes) { meter.add(new, to: &result) }
          seen.formUnion(single.map(\.bytes))
        }
      }
      tokens = result
    }
  }

  private func predicate(_ name: String, _ own: JSON) throws(SearchFault) -> TokenFilter {
    let script = try Script(own["script"] ?? .null, nil, stepCountMax: 10_000)
    return .keeping(name) { token in
      let value: JSON = [
        "position": .int(token.position), "term": .string(token.text), "type": .string(token.type),
        "startOffset": .int(token.start), "endOffset": .int(token.end),
        "keyword": .bool(token.isKeyword), "positionLength": .int(token.length),
      ]
      let answer = try? script.run(["token": .init(value)])
      return answer?.isTrue ?? false
    }
  }

  // Analyzers that come along.

  private static func builtIn(_ name: String, type: String, _ own: JSON) throws(SearchFault)
    -> Analyzer
  {
    func lowercase() throws(SearchFault) -> [TokenFilter] {
      [try TokenFilters.make("lowercase", type: "lowercase", .object([]))].compactMap { $0 }
    }
    func stop(_ standard: JSON) throws(SearchFault) -> [TokenFilter] {
      let words = own["stopwords"] ?? standard
      if words.stringValue == "_none_" { return [] }
      return [try TokenFilters.make("stop", type: "stop", ["stopwords": words])].compactMap { $0 }
    }
    switch type {
    case "standard":
      return Analyzer(name, [], Tokenizers.standard, try lowercase() + stop("_none_"))
    case "simple": return Analyzer(name, [], try Tokenizers.named("lowercase"))
    case "whitespace", "keyword": return Analyzer(name, [], try Tokenizers.named(type))
    case "stop":
      return Analyzer(name, [], try Tokenizers.named("lowercase"), try stop("_english_"))
    case "pattern":
      return Analyzer(
        name, [], try Tokenizers.make("pattern", type: "pattern", own),
        own["lowercase"]?.bool ?? true ? try lowercase() : [])
    case "fingerprint":
      var filters = try lowercase()
      for part in ["asciifolding", "fingerprint"] {
        filters += [try TokenFilters.make(part, type: part, own)].compactMap { $0 }
      }
      return Analyzer(name, [], Tokenizers.standard, filters)
    case "cjk":
      var filters = try lowercase()
      for part in ["cjk_width", "cjk_bigram"] {
        filters += [try TokenFilters.make(part, type: part, own)].compactMap { $0 }
      }
      return Analyzer(name, [], Tokenizers.standard, try filters + stop("_english_"))
    case "chinese":
      return Analyzer(name, [], Tokenizers.standard, try lowercase() + stop("_english_"))
    default: return try language(name, type, try lowercase(), try stop(.string("_\(type)_")), own)
    }
  }

  private static func language(
    _ name: String, _ type: String, _ lowercase: [TokenFilter], _ stop: [TokenFilter],
    _ settings: JSON
  ) throws(SearchFault) -> Analyzer {
    let own = LanguageAnalysis.named(type)
    guard own.stemmer == nil || Stemmer(algorithm: own.stemmer ?? "") != nil else {
      throw .illegalArgument("failed to find global analyzer [\(name)]")
    }
    func part(_ type: String, _ settings: JSON = .object([])) throws(SearchFault) -> [TokenFilter] {
      [try TokenFilters.make(type, type: type, settings)].compactMap { $0 }
    }
    var filters: [TokenFilter] = []
    if type == "english" { filters += try part("stemmer", ["language": "possessive_english"]) }
    if !own.articles.isEmpty {
      filters += try part("elision", ["articles": .array(own.articles.map { .string($0) })])
    }
    filters += lowercase
    for name in own.normalizations { filters += try part(name) }
    filters += stop
    if let words = settings["stem_exclusion"] {
      filters += try part("keyword_marker", ["keywords": words])
    }
    if let stemmer = own.stemmer {
      filters += try part("stemmer", ["language": .string(stemmer)])
    }
    let tokenizer = type == "thai" ? try Tokenizers.named("thai") : Tokenizers.standard
    return Analyzer(name, [], tokenizer, filters)
  }
}

/// What the analyzer of a language has besides the stop words.
private struct LanguageAnalysis {
  /// Nil where words stay as they are.
  var stemmer: String?
  var normalizations: [String] = []
  var articles: [String] = []

  static func named(_ name: String) -> LanguageAnalysis {
    all[name] ?? LanguageAnalysis(stemmer: name)
  }

  private static let all: [String: LanguageAnalysis] = [
    "arabic": .init(stemmer: "arabic", normalizations: ["decimal_digit", "arabic_normalization"]),
    "bengali": .init(
      stemmer: "bengali",
      normalizations: ["decimal_digit", "indic_normalization", "bengali_normalization"]),
    "brazilian": .init(stemmer: "portuguese"),
    "catalan": .init(stemmer: "catalan", articles: ["d", "l", "m", "n", "s", "t"]),
    "english": .init(stemmer: "porter"),
    "french": .init(
      stemmer: "light_french",
      articles: [
        "l", "m", "t", "qu", "n", "s", "j", "d", "c", "jusqu", "quoiqu", "lorsqu", "puisqu",
      ]), "galician": .init(stemmer: "portuguese"),
    "german": .init(stemmer: "german", normalizations: ["german_normalization"]),
    "greek": .init(stemmer: "greek", normalizations: ["greek_normalization"]),
    "hindi": .init(
      stemmer: "hindi",
      normalizations: ["decimal_digit", "indic_normalization", "hindi_normalization"]),
    "italian": .init(
      stemmer: "light_italian",
      articles: [
        "c", "l", "all", "dall", "dell", "nell", "sull", "coll", "pell", "gl", "agl", "dagl",
        "degl", "negl", "sugl", "un", "m", "t", "s", "v", "d",
      ]),
    "persian": .init(
      normalizations: ["decimal_digit", "arabic_normalization", "persian_normalization"]),
    "portuguese": .init(stemmer: "light_portuguese"),
    "sorani": .init(stemmer: "sorani", normalizations: ["sorani_normalization", "decimal_digit"]),
    "thai": .init(normalizations: ["decimal_digit"]),
    "turkish": .init(stemmer: "turkish", normalizations: ["apostrophe"]),
  ]
}
