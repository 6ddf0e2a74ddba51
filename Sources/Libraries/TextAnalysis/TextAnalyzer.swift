/// Converts text to index terms: tokenizes, lowercases, removes stop words and stems.
///
///     The quick Foxes → quick · fox        (english)
///
/// Instances must not be shared, because each ``Stemmer`` reuses a buffer.
public final class TextAnalyzer {
  /// An analyzed word with its location in the text.
  public struct Term: Equatable, Sendable {
    public var bytes: [UInt8]
    /// The byte range of the original word in the text.
    public var range: Range<Int>
    /// The zero-based word position, counting removed stop words.
    public var position: Int
  }

  private let stemmer: Stemmer?
  private let stopWords: Set<[UInt8]>
  private let foldsDiacritics: Bool

  /// - Parameters:
  ///   - language: selects the stop words and the stemmer; nil disables both.
  ///   - foldsDiacritics: removes accents, so that `cafe` matches `café`.
  public init(language: Language?, foldsDiacritics: Bool = false) {
    stemmer = language.flatMap(Stemmer.init(for:))
    stopWords = language.map(StopWords.of) ?? []
    self.foldsDiacritics = foldsDiacritics
  }

  /// The terms of a text, in order of occurrence.
  /// - Parameter text: UTF-8.
  public func terms(in text: Span<UInt8>) -> [Term] {
    var terms: [Term] = []
    var position = 0
    Words.forEach(in: text) { range in
      defer { position += 1 }
      let word = Folding.lowercased(range.map { text[$0] })
      guard !stopWords.contains(word) else { return }
      terms.append(Term(bytes: term(for: word), range: range, position: position))
    }
    return terms
  }

  /// The index term for a lowercase word: its stem, without accents if folding is enabled.
  public func term(for word: [UInt8]) -> [UInt8] {
    let stem = stemmer?.stem(of: word) ?? word
    return foldsDiacritics ? Folding.withoutDiacritics(stem) : stem
  }
}
