import EngineAPI
import TextAnalysis

/// A text search configuration, such as `english` or `simple`, which normalizes words into lexemes.
///
/// **Source:** PostgreSQL 15, manual, "Dictionaries".
/// **Differs:** only English uses PostgreSQL's stop words. Other languages use ``StopWords``.
final class SearchConfiguration {
  /// A normalized word and its position in the document. Positions start at 1 and count stop words.
  struct Lexeme {
    var bytes: [UInt8]
    var position: Int
  }

  static let positionMax = 16383

  let name: String
  private let stemmer: Stemmer?
  private let stopWords: Set<[UInt8]>
  private let removesAccents: Bool

  /// The names of the built-in configurations.
  static let names = [
    "simple", "arabic", "armenian", "basque", "catalan", "danish", "dutch", "english", "finnish",
    "french", "german", "greek", "hindi", "hungarian", "indonesian", "irish", "italian",
    "lithuanian", "nepali", "norwegian", "portuguese", "romanian", "russian", "serbian",
    "spanish", "swedish", "tamil", "turkish", "yiddish",
  ]

  /// - Parameter removesAccents: whether words are passed through `unaccent` first.
  init(named name: String, removesAccents: Bool = false) {
    self.name = name
    self.removesAccents = removesAccents
    stemmer = name == "simple" ? nil : Stemmer(algorithm: name)
    switch name {
    case "simple": stopWords = []
    case "english": stopWords = Self.english
    default: stopWords = Language(named: name).map(StopWords.of) ?? StopWords.named(name)
    }
  }

  /// The standard English stop words, adjusted to match PostgreSQL's list.
  private static let english: Set<[UInt8]> = {
    let usual = StopWords.of(.english).filter { !$0.contains(UInt8(ascii: "'")) }
    let others = ["would", "could", "ought", "cannot"].map { Array($0.utf8) }
    let more = ["s", "t", "can", "will", "just", "don", "now"].map { Array($0.utf8) }
    return usual.subtracting(others).union(more)
  }()

  /// - Returns: nil for a stop word.
  func lexeme(for word: [UInt8], isPlain: Bool = false) -> [UInt8]? {
    var word = Folding.lowercased(word)
    if removesAccents { word = Folding.withoutDiacritics(word) }
    if isPlain { return word }
    return stopWords.contains(word) ? nil : stemmer?.stem(of: word) ?? word
  }

  /// The lexemes of a document.
  /// - Parameter position: the last position assigned so far. It advances with each word.
  func lexemes(in text: [UInt8], after position: inout Int) -> [Lexeme] {
    let scalars = UTF8Text.scalars(text)
    var found: [Lexeme] = []
    for token in SearchParser.tokens(in: scalars) where token.kind != .separator {
      position += 1
      let word = UTF8Text.bytes(scalars[token.range])
      guard word.count <= 2046, let bytes = lexeme(for: word, isPlain: token.kind == .literal)
      else { continue }
      found.append(Lexeme(bytes: bytes, position: min(position, Self.positionMax)))
    }
    return found
  }
}

/// A session's cache of text search configurations and parsed queries.
struct SearchCache {
  private var configurations: [String: SearchConfiguration] = [:]
  private var queries: [[UInt8]: TextQuery] = [:]
  private static let queryCountMax = 64

  /// Looks up a configuration by the name in a `regconfig` value.
  mutating func configuration(_ name: String, removesAccents: Bool = false) -> SearchConfiguration {
    let key = removesAccents ? name + " unaccent" : name
    if let known = configurations[key] { return known }
    let made = SearchConfiguration(named: name, removesAccents: removesAccents)
    configurations[key] = made
    return made
  }

  /// - Throws: 42601.
  mutating func query(_ text: [UInt8]) throws(EngineError) -> TextQuery {
    if let known = queries[text] { return known }
    let query = try TextQuery(parsing: text)
    if queries.count >= Self.queryCountMax { queries = [:] }
    queries[text] = query
    return query
  }
}
