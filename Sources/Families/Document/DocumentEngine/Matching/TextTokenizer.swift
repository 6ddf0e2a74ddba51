import EngineAPI
import TextAnalysis

/// Splits a text into the terms of a text index, in one language.
///
///     The Cafés' fast-food  ─►  cafe · fast · food        (english)
///
/// **Source:** MongoDB 7.0 manual, "Text Index Properties", for version 3.
final class TextTokenizer {
  /// Whether terms preserve case and diacritics.
  struct Sensitivity: Equatable {
    var keepsCase = false
    var keepsDiacritics = false

    func folded(_ text: [UInt8]) -> [UInt8] {
      let cased = keepsCase ? text : Folding.lowercased(text)
      return keepsDiacritics ? cased : Folding.withoutDiacritics(cased)
    }
  }

  private let language: Language?
  private let stemmer: Stemmer?
  private let stopWords: Set<[UInt8]>

  /// An unsupported language name, such as `none`, disables stemming and stop words.
  init(language name: String) {
    language = Language(named: name)
    stemmer = language.flatMap(Stemmer.init(for:))
    stopWords = language.map(StopWords.of) ?? []
  }

  static func supports(language name: String) -> Bool {
    name.lowercased() == "none" || Language(named: name) != nil
  }

  func terms(of text: String, _ sensitivity: Sensitivity = Sensitivity()) -> [String] {
    text.unicodeScalars.split(whereSeparator: isDelimiter).compactMap { scalars in
      let word = Array(Substring(scalars).utf8)
      let lowered = Folding.lowercased(word)
      guard !stopWords.contains(lowered) else { return nil }
      let cased = sensitivity.keepsCase ? word : lowered
      let stem = stemmer?.stem(of: cased) ?? cased
      let term = sensitivity.keepsDiacritics ? stem : Folding.withoutDiacritics(stem)
      return term.isEmpty ? nil : String(decoding: term, as: UTF8.self)
    }
  }

  private func isDelimiter(_ scalar: Unicode.Scalar) -> Bool {
    if scalar == "'" { return language != .english }
    if scalar.isASCII { return !ASCII.isWord(UInt8(scalar.value)) }
    let properties = scalar.properties
    return properties.isWhitespace || properties.isDash || properties.isPatternSyntax
      || properties.isQuotationMark || properties.isTerminalPunctuation
  }
}
