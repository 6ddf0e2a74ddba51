import CStemmer

/// Cuts a word down to its stem (`running`, `runs` → `run`) by the algorithm of its language.
///
/// It keeps a buffer of its own between words, so each owner needs one of its own.
///
/// **Source:** Porter, *Snowball: a language for stemming algorithms*; the library libstemmer.
public final class Stemmer {
  private let state: OpaquePointer

  /// - Parameter algorithm: Snowball's name of a language or of an algorithm: `english`, `porter`.
  /// - Returns: nil if there is no such algorithm, or the library is missing on this system.
  public init?(algorithm: String) {
    guard let state = sb_stemmer_new(algorithm, "UTF_8") else { return nil }
    self.state = state
  }

  public convenience init?(for language: Language) { self.init(algorithm: language.rawValue) }

  deinit { sb_stemmer_delete(state) }

  /// - Parameter word: in lower case, UTF-8.
  /// - Returns: the stem; the word itself if the library has no memory left.
  public func stem(of word: [UInt8]) -> [UInt8] {
    guard word.count < Int(Int32.max),
      let stem = sb_stemmer_stem(state, word, Int32(word.count))
    else { return word }
    return Array(UnsafeBufferPointer(start: stem, count: Int(sb_stemmer_length(state))))
  }
}
