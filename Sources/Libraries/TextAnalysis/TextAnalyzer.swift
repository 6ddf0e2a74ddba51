/// Cuts a text into the terms that it is found by: words, in lower case, without stop words,
/// stemmed.
///
///     The quick Foxes → quick · fox        (english)
///
/// Each owner needs an analyzer of its own, as each ``Stemmer`` has a buffer.
public final class TextAnalyzer {
  /// A word of the text as it is looked for.
  public struct Term: Equatable, Sendable {
    public var bytes: [UInt8]
    /// Where the word stands in the text, in bytes.
    public var range: Range<Int>
    /// Its number among all words of the text, from 0; words that were left out count.
    public var position: Int
  }

  private let stemmer: Stemmer?
  private let stopWords: Set<[UInt8]>
  private let foldsDiacritics: Bool

  /// - Parameters:
  ///   - language: whose stop words and stems are used; nil for neither.
  ///   - foldsDiacritics: `café` is found by `cafe`.
  public init(language: Language?, foldsDiacritics: Bool = false) {
    stemmer = language.flatMap(Stemmer.init(for:))
    stopWords = language.map(StopWords.of) ?? []
    self.foldsDiacritics = foldsDiacritics
  }

  /// The terms of a text, in its order.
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

  /// What a word in lower case is looked for by.
  public func term(for word: [UInt8]) -> [UInt8] {
    let stem = stemmer?.stem(of: word) ?? word
    return foldsDiacritics ? Folding.withoutDiacritics(stem) : stem
  }
}
