import EngineAPI
import TestKit
import Testing
import TextAnalysis

@Suite struct AnalyzerTests {
  /// Texts with the words that Lucene's standard tokenizer finds using Unicode word boundaries.
  private static let wordRows: [(text: String, words: String)] = [
    ("The quick brown fox.", "The|quick|brown|fox"),
    ("L'été, at 3.50 € or 1,000", "L'été|at|3.50|or|1,000"),
    ("can't 'quoted' end.", "can't|quoted|end"), ("a_b __ _c x-y", "a_b|_c|x|y"),
    ("user@example.com:80", "user|example.com|80"), ("東京 スカイ ツリー", "東|京|スカイ|ツリー"),
    ("cafe\u{301}s", "cafe\u{301}s"), ("1.a a.1 1:2", "1|a|a|1|1|2"), ("", ""), ("…!?", ""),
  ]

  @Test func `text is tokenized into words`() {
    for row in Self.wordRows {
      let bytes = Array(row.text.utf8)
      var words: [String] = []
      Words.forEach(in: bytes.span) { words.append(String(decoding: bytes[$0], as: UTF8.self)) }
      #expect(words.joined(separator: "|") == row.words)
    }
  }

  @Test func `invalid UTF-8 acts only as a word boundary`() {
    forAll(
      seeds: 200,
      generate: { random in (0..<40).map { _ in UInt8(random.below(256)) } },
      holds: { bytes in
        var end = 0
        var isInOrder = true
        Words.forEach(in: bytes.span) { range in
          isInOrder = isInOrder && !range.isEmpty && range.lowerBound >= end
          end = range.upperBound
        }
        return isInOrder && end <= bytes.count ? nil : "ranges overlap or leave the text"
      })
  }

  @Test func `terms are stemmed, and stop words are removed`() {
    let rows: [(Language?, String, String)] = [
      (.english, "The running dogs weren't happily RUNNING", "run@1|dog@2|happili@4|run@5"),
      (.german, "Die Häuser der Bücher", "haus@1|buch@3"), (nil, "The Running", "the@0|running@1"),
    ]
    for (language, text, expected) in rows {
      let terms = TextAnalyzer(language: language).terms(in: Array(text.utf8).span)
      let words = terms.map { "\(String(decoding: $0.bytes, as: UTF8.self))@\($0.position)" }
      #expect(words.joined(separator: "|") == expected)
    }
  }

  @Test func `accents can be folded`() {
    let word = "Crème Straße Łódź Ἀθῆναι Ấn naïve"
    let folded = String(decoding: Folding.withoutDiacritics(Array(word.utf8)), as: UTF8.self)
    #expect(folded == "Creme Strasse Lodz Αθηναι An naive")
  }

  @Test func `every language has a stemmer and stop words`() {
    for language in Language.allCases {
      #expect(Stemmer(for: language) != nil)
      #expect(StopWords.of(language).count > 40)
      #expect(Language(named: language.rawValue) == language)
    }
  }
}
