import EngineAPI
import TextAnalysis

/// How the words of a language become what is looked for: `english`, `simple`, …
///
/// **Source:** PostgreSQL 15, manual, "Dictionaries". Differs: which words are too common is
/// PostgreSQL's list for English, and ``StopWords`` for other languages.
final class SearchConfiguration {
  /// A word as it is looked for, and where it stands: from 1, counting common words, too.
  struct Lexeme {
    var bytes: [UInt8]
    var position: Int
  }

  static let positionMax = 16383

  let name: String
  private let stemmer: Stemmer?
  private let stopWords: Set<[UInt8]>
  private let removesAccents: Bool

  /// The names of the configurations that are always there.
  static let names = [
    "simple", "arabic", "armenian", "basque", "catalan", "danish", "dutch", "english", "finnish",
    "french", "german", "greek", "hindi", "hungarian", "indonesian", "irish", "italian",
    "lithuanian", "nepali", "norwegian", "portuguese", "romanian", "russian", "serbian",
    "spanish", "swedish", "tamil", "turkish", "yiddish",
  ]

  /// - Parameter removesAccents: words go through `unaccent` first.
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

  /// The usual list with what PostgreSQL has otherwise.
  private static let english: Set<[UInt8]> = {
    let usual = StopWords.of(.english).filter { !$0.contains(UInt8(ascii: "'")) }
    let others = ["would", "could", "ought", "cannot"].map { Array($0.utf8) }
    let more = ["s", "t", "can", "will", "just", "don", "now"].map { Array($0.utf8) }
    return usual.subtracting(others).union(more)
  }()

  /// - Returns: nil for a word that is too common.
  func lexeme(for word: [UInt8], isPlain: Bool = false) -> [UInt8]? {
    var word = Folding.lowercased(word)
    if removesAccents { word = Folding.withoutDiacritics(word) }
    if isPlain { return word }
    return stopWords.contains(word) ? nil : stemmer?.stem(of: word) ?? word
  }

  /// The words of a document.
  /// - Parameter position: the last one that was given; counts on.
  func lexemes(in text: [UInt8], after position: inout Int) -> [Lexeme] {
    let scalars = UTF8Text.scalars(text)
    var found: [Lexeme] = []
    for token in SearchParser.tokens(in: scalars) where token.kind != .between {
      position += 1
      let word = UTF8Text.bytes(scalars[token.range])
      guard word.count <= 2046, let bytes = lexeme(for: word, isPlain: token.kind == .literal)
      else { continue }
      found.append(Lexeme(bytes: bytes, position: min(position, Self.positionMax)))
    }
    return found
  }
}

/// The configurations and queries that a session has used.
struct SearchCache {
  private var configurations: [String: SearchConfiguration] = [:]
  private var queries: [[UInt8]: TextQuery] = [:]
  private static let queryCountMax = 64

  /// A configuration by the name that a regconfig has.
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
