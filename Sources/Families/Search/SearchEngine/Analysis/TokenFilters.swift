import EngineAPI
import TextAnalysis

/// Elasticsearch's token filters that look at single words.
enum TokenFilters {
  /// - Returns: nil if there is no such type.
  static func make(_ name: String, type: String, _ settings: JSON) throws(SearchFault)
    -> TokenFilter?
  {
    if let filter = try simple(name, type, settings) { return filter }
    if let filter = try selecting(name, type, settings) { return filter }
    return try GramFilters.make(name, type: type, settings)
  }

  /// Those that a normalizer may use: they look at characters.
  static let normalizing: Set<String> = [
    "lowercase", "uppercase", "asciifolding", "cjk_width", "german_normalization", "trim",
    "arabic_normalization", "persian_normalization", "scandinavian_normalization",
    "scandinavian_folding", "serbian_normalization", "indic_normalization", "elision",
    "decimal_digit", "apostrophe", "hindi_normalization", "bengali_normalization",
    "sorani_normalization",
  ]

  private static func simple(_ name: String, _ type: String, _ settings: JSON) throws(SearchFault)
    -> TokenFilter?
  {
    switch type {
    case "lowercase": return lowercase(name)
    case "uppercase":
      return .each(name) { Array(String(decoding: $0, as: UTF8.self).uppercased().utf8) }
    case "asciifolding": return .each(name, Folding.withoutDiacritics)
    case "reverse":
      return .each(name) { Array(String(String(decoding: $0, as: UTF8.self).reversed()).utf8) }
    case "trim": return .each(name) { Array(String(decoding: $0, as: UTF8.self).trimmed.utf8) }
    case "truncate":
      let length = try settings.count("length", 10, from: 1)
      return .each(name) { Array(String(String(decoding: $0, as: UTF8.self).prefix(length)).utf8) }
    case "apostrophe":
      return .each(name) { Array($0.prefix { $0 != UInt8(ascii: "'") }) }
    case "decimal_digit": return .each(name, Normalizations.digits)
    case "cjk_width": return .each(name, Normalizations.width)
    case "german_normalization": return .each(name, Normalizations.german)
    case "scandinavian_normalization":
      return .each(name) { Normalizations.replace($0, Normalizations.scandinavian) }
    case "scandinavian_folding":
      return .each(name) { Normalizations.replace($0, Normalizations.scandinavianFolding) }
    case "arabic_normalization":
      return .each(name) { Normalizations.replace($0, Normalizations.arabic) }
    case "persian_normalization":
      return .each(name) { Normalizations.replace($0, Normalizations.persian) }
    case "serbian_normalization":
      return .each(name) { Normalizations.replace($0, Normalizations.serbian) }
    case "indic_normalization":
      return .each(name) { Normalizations.composed($0, Normalizations.indic) }
    case "hindi_normalization":
      return .each(name) { Normalizations.composed($0, Normalizations.hindi) }
    case "bengali_normalization":
      return .each(name) { Normalizations.replace($0, Normalizations.bengali) }
    case "sorani_normalization":
      return .each(name) { Normalizations.replace($0, Normalizations.sorani) }
    case "greek_normalization": return .each(name, Normalizations.greek)
    case "delimited_payload":
      let mark = settings["delimiter"]?.text?.utf8.first ?? UInt8(ascii: "|")
      return .each(name) { Array($0.prefix { $0 != mark }) }
    default: return nil
    }
  }

  /// Words of ASCII, which are most, are changed where they are.
  private static func lowercase(_ name: String) -> TokenFilter {
    var filter = TokenFilter.each(name, Folding.lowercased)
    filter.applyToWord = { word in
      for index in word.indices {
        let byte = word[index]
        if byte >= 0x80 {
          word = Folding.lowercased(word)
          break
        }
        if byte &- 0x41 < 26 { word[index] = byte | 0x20 }
      }
      return true
    }
    return filter
  }

  private static func selecting(_ name: String, _ type: String, _ settings: JSON)
    throws(SearchFault) -> TokenFilter?
  {
    func words(_ key: String) -> Set<[UInt8]> {
      Set(settings[key]?.names.map { Array($0.utf8) } ?? [])
    }
    switch type {
    case "stop":
      let stopWords = stopWords(settings["stopwords"] ?? "_english_")
      let ignoresCase = settings["ignore_case"]?.bool ?? false
      return .keeping(words: name) {
        !stopWords.contains(ignoresCase ? Folding.lowercased($0) : $0)
      }
    case "keep":
      let kept = words("keep_words")
      return .keeping(words: name, kept.contains)
    case "keep_types":
      let types = Set(settings["types"]?.list.compactMap(\.text) ?? [])
      let isExclusion = settings["mode"]?.text == "exclude"
      return .keeping(name) { types.contains($0.type) != isExclusion }
    case "length":
      let (min, max) = (try settings.count("min", 0), try settings.count("max", .max))
      return .keeping(name) { $0.text.count >= min && $0.text.count <= max }
    case "limit":
      let count = try settings.count("max_token_count", 1)
      return TokenFilter(name) { tokens, _ in tokens = Array(tokens.prefix(count)) }
    case "keyword_marker":
      let keywords = words("keywords")
      return TokenFilter(name) { tokens, _ in
        for index in tokens.indices where keywords.contains(tokens[index].bytes) {
          tokens[index].isKeyword = true
        }
      }
    case "elision":
      guard settings["articles"] != nil || settings["articles_path"] != nil else {
        throw .illegalArgument("elision filter requires [articles] or [articles_path] setting")
      }
      return elision(name, words("articles"))
    case "stemmer", "snowball", "porter_stem", "kstem", "stemmer_override":
      return try stemmer(name, type, settings)
    case "pattern_replace": return try replacing(name, settings)
    default:
      guard type.hasSuffix("_stem") else { return nil }
      let stemmer = try stemmer(name, "stemmer", ["language": .string(String(type.dropLast(5)))])
      guard type == "brazilian_stem" else { return stemmer }
      // It looks at small letters without accents, whatever stands before it.
      return .each(name) { word in
        var plain = Folding.withoutDiacritics(Folding.lowercased(word))
        _ = stemmer.applyToWord?(&plain)
        return plain
      }
    }
  }

  private static func replacing(_ name: String, _ settings: JSON) throws(SearchFault) -> TokenFilter
  {
    let pattern = try Pattern(definition: settings)
    let limit = settings["all"]?.bool == false ? 1 : Int.max
    let replacement = settings["replacement"]?.text ?? ""
    return TokenFilter(name) { tokens, meter in
      for index in tokens.indices where meter.take(0) {
        let result = CharacterFilters.replace(
          pattern, replacement, in: FilteredText(tokens[index].bytes), limit: limit,
          sizeBytesMax: 1 << 20, meter)
        if let result { tokens[index].bytes = result.bytes }
      }
    }
  }

  /// Words, or the name of a language: `_german_`.
  static func stopWords(_ json: JSON) -> Set<[UInt8]> {
    guard case .string(let text) = json, text.hasPrefix("_") else {
      return Set(json.names.map { Array($0.utf8) })
    }
    let name = text.filter { $0 != "_" }
    if name == "none" { return [] }
    if name == "english" { return englishStopWords }
    return Language(named: name).map(StopWords.of) ?? StopWords.named(name)
  }

  /// Lucene looks past fewer words of English than most others do.
  private static let englishStopWords: Set<[UInt8]> = Set(
    """
    a an and are as at be but by for if in into is it no not of on or such that the their then
    there these they this to was will with
    """
    .split(whereSeparator: \.isWhitespace).map { Array($0.utf8) })

  private static func elision(_ name: String, _ articles: Set<[UInt8]>) -> TokenFilter {
    .each(name) { word in
      guard let mark = word.firstIndex(of: UInt8(ascii: "'")),
        articles.contains(Folding.lowercased(Array(word[..<mark])))
      else { return word }
      return Array(word[(mark + 1)...])
    }
  }

  private static func stemmer(_ name: String, _ type: String, _ settings: JSON) throws(SearchFault)
    -> TokenFilter
  {
    let language = (settings["language"] ?? settings["name"])?.text?.lowercased() ?? "english"
    if language == "possessive_english" {
      return .each(name) { word in
        word.suffix(2).elementsEqual("'s".utf8) ? word.dropLast(2) : word
      }
    }
    let isListed = Stemmer(algorithm: language) != nil
    let plain =
      isListed
      ? language
      : language.components(separatedBy: "light_").joined()
        .components(separatedBy: "minimal_").joined()
    let algorithm =
      type == "porter_stem"
      ? "porter"
      : ["english2", "porter2"].contains(plain)
        ? "english" : ["brazilian", "galician"].contains(plain) ? "portuguese" : plain
    guard let stemmer = Stemmer(algorithm: algorithm) else {
      throw .illegalArgument("Invalid stemmer class specified: \(language)")
    }
    // Short words of Greek stay: two bytes a letter.
    let lengthMin = algorithm == "greek" ? 8 : 0
    var filter = TokenFilter(name) { tokens, meter in
      for index in tokens.indices
      where meter.take(0) && !tokens[index].isKeyword && tokens[index].bytes.count >= lengthMin {
        tokens[index].bytes = stemmer.stem(of: tokens[index].bytes)
      }
    }
    // What marks keywords needs whole tokens, so no word comes here that is one.
    filter.applyToWord = { word in
      if word.count >= lengthMin { word = stemmer.stem(of: word) }
      return true
    }
    return filter
  }
}
