import Core
import TextAnalysis

/// A word of a text on its way through an analyzer.
struct AnalyzedToken: Equatable {
  /// UTF-8.
  var bytes: [UInt8]
  /// Where it stands in the text, in bytes.
  var start: Int
  var end: Int
  /// Words that stand for each other share it; what was left out leaves a gap.
  var position: Int
  /// How many positions it takes the place of.
  var length = 1
  var type = "<ALPHANUM>"
  /// Stemmers leave it alone.
  var isKeyword = false

  var text: String { String(decoding: bytes, as: UTF8.self) }

  /// In the place of one word, however many it is made of.
  var alone: AnalyzedToken {
    var token = self
    token.length = 1
    return token
  }
}

/// Changes the words of a text.
struct TokenFilter {
  var name: String
  var apply: (inout [AnalyzedToken], AnalysisMeter) -> Void
  /// The same for the bytes of one word; false if the word is dropped. Nil where that is not enough
  /// to go by.
  var applyToWord: ((inout [UInt8]) -> Bool)?

  init(_ name: String, _ apply: @escaping (inout [AnalyzedToken], AnalysisMeter) -> Void) {
    self.name = name
    self.apply = apply
  }

  /// One that looks at the bytes of each word alone.
  static func each(_ name: String, _ change: @escaping ([UInt8]) -> [UInt8]) -> TokenFilter {
    var filter = TokenFilter(name) { tokens, meter in
      for index in tokens.indices where meter.take(tokens[index].bytes.count) {
        tokens[index].bytes = change(tokens[index].bytes)
      }
    }
    filter.applyToWord = { word in
      word = change(word)
      return true
    }
    return filter
  }

  static func keeping(_ name: String, _ isWanted: @escaping (AnalyzedToken) -> Bool) -> TokenFilter
  {
    TokenFilter(name) { tokens, meter in tokens.removeAll { meter.take(0) && !isWanted($0) } }
  }

  static func keeping(words name: String, _ isWanted: @escaping ([UInt8]) -> Bool) -> TokenFilter {
    var filter = keeping(name) { isWanted($0.bytes) }
    filter.applyToWord = { isWanted($0) }
    return filter
  }
}

/// Cuts a text into words.
struct Tokenizer {
  /// Rules that need nothing but the text: ``Analyzer`` follows them without a list of tokens.
  enum Rule {
    /// By Unicode's boundaries of words.
    case words
    case blanks

    @inline(__always)
    func forEachWord(
      in text: UnsafeBufferPointer<UInt8>, _ body: (UnsafeBufferPointer<UInt8>) -> Void
    ) {
      switch self {
      case .words: Words.forEach(in: text.span) { body(UnsafeBufferPointer(rebasing: text[$0])) }
      case .blanks: Blanks.forEachWord(in: text) { body(UnsafeBufferPointer(rebasing: text[$0])) }
      }
    }
  }

  var name: String
  var rule: Rule?
  var tokens: ([UInt8], AnalysisMeter) -> [AnalyzedToken]
}

/// Changes a text before it is cut; knows where what it changed has stood.
struct CharacterFilter {
  var name: String
  var apply: (FilteredText, AnalysisMeter) -> FilteredText
}

/// A text that has been changed, with the way back to its places in the one before.
struct FilteredText {
  var bytes: [UInt8]
  /// From an offset in ``bytes`` on, so many bytes are to be added; in order.
  private(set) var corrections: [(offset: Int, difference: Int)] = []

  init(_ bytes: [UInt8]) { self.bytes = bytes }

  /// The offset in the text as it was given.
  func original(_ offset: Int) -> Int {
    let low = corrections.partitionPoint { $0.offset <= offset }
    return offset + (low > 0 ? corrections[low - 1].difference : 0)
  }

  /// Puts others in the place of some ranges, which are in order.
  func replacing(_ changes: [(range: Range<Int>, bytes: [UInt8])], _ meter: AnalysisMeter)
    -> FilteredText
  {
    guard meter.take(2 * changes.reduce(bytes.count) { $0 + 16 + $1.bytes.count }) else {
      return self
    }
    var result = FilteredText([])
    var place = 0
    for (range, replacement) in changes {
      result.bytes += bytes[place..<range.lowerBound]
      result.bytes += replacement
      place = range.upperBound
      let difference = original(range.upperBound) - result.bytes.count
      result.corrections.append((result.bytes.count, difference))
    }
    result.bytes += bytes[place...]
    return result
  }
}
