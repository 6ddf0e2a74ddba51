import TextAnalysis

/// The stage of an analyzer that splits a text into tokens.
struct Tokenizer {
  /// The default of `max_token_length`.
  static let lengthMax = 255

  /// Rules that ``Analyzer`` can follow without making a list of tokens.
  enum Rule {
    /// Unicode's word boundaries.
    case words(lengthMax: Int)
    case whitespace(lengthMax: Int)

    @inline(__always)
    func forEachWord(in text: UnsafeBufferPointer<UInt8>, _ body: (Range<Int>) -> Void) {
      switch self {
      case .words(let lengthMax): StandardWords.forEach(in: text, lengthMax: lengthMax, body)
      case .whitespace(let lengthMax):
        Tokenizer.forEachRun(in: text, lengthMax: lengthMax, of: { !$0.isJavaWhitespace }, body)
      }
    }
  }

  var name = ""
  var rule: Rule?
  var tokens: ([UInt8], AnalysisMeter) -> [AnalyzedToken]

  /// A tokenizer whose tokens are ranges of the text at consecutive positions.
  /// - Parameter ranges: passes each range and its type to `add`, which returns false to stop.
  static func slicing(
    rule: Rule? = nil,
    _ ranges:
      @escaping (
        UnsafeBufferPointer<UInt8>, AnalysisMeter, _ add: (Range<Int>, String) -> Bool
      ) -> Void
  ) -> Tokenizer {
    Tokenizer(rule: rule) { text, meter in
      var tokens: [AnalyzedToken] = []
      text.withUnsafeBufferPointer { text in
        ranges(text, meter) { range, type in
          guard meter.reserve(0) else { return false }
          let token = AnalyzedToken(
            bytes: Array(text[range]), start: range.lowerBound, end: range.upperBound,
            position: tokens.count, type: type)
          return meter.add(token, to: &tokens)
        }
      }
      return tokens
    }
  }

  /// Calls `body` with each run of characters of a class, in pieces of at most `lengthMax`.
  @inline(__always)
  static func forEachRun(
    in text: UnsafeBufferPointer<UInt8>, lengthMax: Int, of isMember: (Unicode.Scalar) -> Bool,
    _ body: (Range<Int>) -> Void
  ) {
    var (start, offset, length) = (0, 0, 0)
    while offset < text.count {
      let (scalar, end) = text.scalar(at: offset)
      if isMember(scalar) {
        length += UTF16.width(scalar)
        if length >= lengthMax {
          body(start..<end)
          (start, length) = (end, 0)
        }
      } else {
        if start < offset { body(start..<offset) }
        (start, length) = (end, 0)
      }
      offset = end
    }
    if start < offset { body(start..<offset) }
  }
}

/// The tokens of the standard tokenizer: words by Unicode's boundaries, and emoji.
///
/// **Source:** Unicode Standard Annex 29, and Unicode Technical Standard 51 for emoji sequences.
enum StandardWords {
  static func forEach(
    in text: UnsafeBufferPointer<UInt8>, lengthMax: Int, _ body: (Range<Int>) -> Void
  ) {
    func split(_ part: Range<Int>) {
      words(in: text, part) { word in
        if word.count <= lengthMax { body(word) } else { pieces(of: word, text, lengthMax, body) }
      }
    }
    var (start, offset) = (0, 0)
    while offset < text.count {
      guard text[offset] >= 0xC2, let end = sequenceEnd(in: text, at: offset) else {
        offset += 1
        continue
      }
      split(start..<offset)
      body(offset..<end)
      (start, offset) = (end, end)
    }
    split(start..<text.count)
  }

  private static func words(
    in text: UnsafeBufferPointer<UInt8>, _ part: Range<Int>, _ body: (Range<Int>) -> Void
  ) {
    let slice = UnsafeBufferPointer(rebasing: text[part])
    Words.forEach(in: slice.span) {
      body(part.lowerBound + $0.lowerBound..<part.lowerBound + $0.upperBound)
    }
  }

  /// A word that is too long is scanned again through a window of the maximum length.
  private static func pieces(
    of word: Range<Int>, _ text: UnsafeBufferPointer<UInt8>, _ lengthMax: Int,
    _ body: (Range<Int>) -> Void
  ) {
    var start = word.lowerBound
    while start < word.upperBound {
      let end = min(word.upperBound, text.offset(start, advancedBy: lengthMax))
      var first: Range<Int>?
      words(in: text, start..<end) { first = first ?? $0 }
      guard let first, first.lowerBound == start else {
        start = first?.lowerBound ?? end
        continue
      }
      body(first)
      start = first.upperBound
    }
  }

  private static func isEmoji(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0xA9, 0xAE, 0x203C...0x303D, 0x1F000...0x1FAFF:
      scalar.properties.isEmoji && !scalar.properties.isAlphabetic
    default: false
    }
  }

  /// The end of a sequence that ``Words`` would split: an emoji, or halfwidth Katakana with
  /// voicing marks.
  private static func sequenceEnd(in text: UnsafeBufferPointer<UInt8>, at start: Int) -> Int? {
    var (previous, offset) = text.scalar(at: start)
    if 0xFF66...0xFF9D ~= previous.value {
      while offset < text.count, 0xFF66...0xFF9F ~= text.scalar(at: offset).scalar.value {
        offset += 3
      }
      return offset
    }
    guard isEmoji(previous) else { return nil }
    let flagLetters: ClosedRange<UInt32> = 0x1F1E6...0x1F1FF
    if flagLetters ~= previous.value {
      guard offset < text.count, flagLetters ~= text.scalar(at: offset).scalar.value else {
        return nil
      }
      return offset + 4
    }
    while offset < text.count {
      let (scalar, end) = text.scalar(at: offset)
      let isExtension =
        scalar.value == 0x200D || scalar.properties.isGraphemeExtend
        || scalar.properties.isEmojiModifier
      guard isExtension || previous.value == 0x200D && isEmoji(scalar) else { break }
      (previous, offset) = (scalar, end)
    }
    return offset
  }

  /// Lucene's name for the type of a token.
  static func type(of word: some RandomAccessCollection<UInt8>) -> String {
    guard word.contains(where: { $0 >= 0x80 }) else {
      return word.contains { Unicode.Scalar($0).isJavaLetter } ? "<ALPHANUM>" : "<NUM>"
    }
    let scalars = Array(word).scalars
    if isEmoji(scalars[0]) || scalars.last?.value == 0x20E3 { return "<EMOJI>" }
    if scalars[0].properties.isIdeographic { return "<IDEOGRAPHIC>" }
    func isAll(_ ranges: ClosedRange<UInt32>...) -> Bool {
      scalars.allSatisfy { scalar in
        ranges.contains { $0 ~= scalar.value } || scalar.properties.isGraphemeExtend
      }
    }
    if !scalars.contains(where: \.properties.isAlphabetic) { return "<NUM>" }
    if isAll(0x3041...0x309F) { return "<HIRAGANA>" }
    if isAll(0x30A0...0x30FF, 0x31F0...0x31FF, 0xFF66...0xFF9F) { return "<KATAKANA>" }
    if isAll(0xAC00...0xD7FF, 0x1100...0x11FF, 0x3131...0x318E) { return "<HANGUL>" }
    return isAll(0xE00...0xEFF, 0x1000...0x109F, 0x1780...0x17FF)
      ? "<SOUTHEAST_ASIAN>" : "<ALPHANUM>"
  }
}
