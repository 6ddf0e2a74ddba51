import CStemmer

/// Reduces a word to its stem (`running`, `runs` → `run`) with a Snowball algorithm.
///
/// A stemmer reuses an internal buffer, so instances must not be shared.
///
/// **Source:** Porter, *Snowball: a language for stemming algorithms*; the library libstemmer.
public final class Stemmer {
  private let state: OpaquePointer

  /// - Parameter algorithm: a Snowball language or algorithm name, such as `english` or `porter`.
  /// - Returns: nil if there is no such algorithm, or the library is missing on this system.
  public init?(algorithm: String) {
    guard let state = sb_stemmer_new(algorithm, "UTF_8") else { return nil }
    self.state = state
  }

  public convenience init?(for language: Language) { self.init(algorithm: language.rawValue) }

  deinit { sb_stemmer_delete(state) }

  /// - Parameter word: lowercase UTF-8.
  /// - Returns: the stem, or the unchanged word if libstemmer runs out of memory.
  public func stem(of word: [UInt8]) -> [UInt8] {
    guard word.count < Int(Int32.max),
      let stem = sb_stemmer_stem(state, word, Int32(word.count))
    else { return word }
    return Array(UnsafeBufferPointer(start: stem, count: Int(sb_stemmer_length(state))))
  }
}
