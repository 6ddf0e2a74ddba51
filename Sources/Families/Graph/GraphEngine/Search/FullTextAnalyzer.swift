import EngineAPI
import TextAnalysis

/// A value of the index setting `fulltext.analyzer`: how a string is split into terms.
struct FullTextAnalyzer: Sendable {
  typealias Term = (bytes: [UInt8], position: Int)

  let name: String
  let summary: String
  /// Returns the function that splits a string.
  let make: @Sendable () -> ([UInt8]) -> [Term]

  static let standard = words("standard-no-stop-words", "lowercase words")

  static let all: [FullTextAnalyzer] =
    [
      standard,
      words("standard-folding", "lowercase words without diacritics", foldsDiacritics: true),
      FullTextAnalyzer(name: "keyword", summary: "the whole string as one term") {
        { [($0, 0)] }
      },
      FullTextAnalyzer(name: "whitespace", summary: "splits at whitespace and keeps the case") {
        { $0.split(whereSeparator: ASCII.isSpace).enumerated().map { (Array($1), $0) } }
      },
    ]
    + Language.allCases.map { language in
      let summary = "stemmed words, without stop words"
      return language == .english
        ? FullTextAnalyzer(name: language.rawValue, summary: summary, make: english)
        : words(language.rawValue, summary, language)
    }

  /// Matches Lucene's `EnglishAnalyzer`, which Neo4j uses.
  @Sendable
  private static func english() -> ([UInt8]) -> [Term] {
    let words = TextAnalyzer(language: nil)
    return { text in
      words.terms(in: text.span).compactMap { term in
        let word = PorterStemmer.withoutPossessive(term.bytes)
        guard !StopWords.luceneEnglish.contains(word) else { return nil }
        return (PorterStemmer.stem(of: word), term.position)
      }
    }
  }

  static func named(_ name: String) -> FullTextAnalyzer? {
    let name = Language(named: name)?.rawValue ?? name
    return all.first { $0.name == name }
  }

  private static func words(
    _ name: String, _ summary: String, _ language: Language? = nil, foldsDiacritics: Bool = false
  ) -> FullTextAnalyzer {
    FullTextAnalyzer(name: name, summary: summary) {
      let analyzer = TextAnalyzer(language: language, foldsDiacritics: foldsDiacritics)
      return { text in analyzer.terms(in: text.span).map { ($0.bytes, $0.position) } }
    }
  }
}
