/// Splits text into words at Unicode word boundaries, dropping spaces and punctuation.
///
///     L'été, at 3.50 € → L'été · at · 3.50
///
/// **Source:** Unicode Standard Annex 29, rules WB4 to WB13. As in Lucene's standard tokenizer, a
/// word must contain a letter, a digit or an ideograph.
public enum Words {
  /// Calls `body` with the byte range of each word.
  /// - Parameter text: UTF-8. An invalid byte ends a word.
  public static func forEach(in text: Span<UInt8>, _ body: (Range<Int>) -> Void) {
    var index = 0
    while index < text.count {
      let (kind, length) = character(in: text, at: index)
      switch kind {
      case .other, .extend, .midLetter, .midNumber, .midBoth: index += length
      case .single:
        let end = skipExtenders(in: text, from: index + length)
        body(index..<end)
        index = end
      default:
        let (end, isWord) = run(in: text, from: index)
        if isWord { body(index..<end) }
        index = end
      }
    }
  }

  /// Scans to the next word boundary, and reports whether the run is a word.
  private static func run(in text: Span<UInt8>, from start: Int) -> (end: Int, isWord: Bool) {
    var (last, length) = character(in: text, at: start)
    var end = skipExtenders(in: text, from: start + length)
    var isWord = last != .connector
    while end < text.count {
      let (kind, length) = character(in: text, at: end)
      if joins(last, kind) {
        end = skipExtenders(in: text, from: end + length)
        last = kind
        isWord = isWord || kind != .connector
        continue
      }
      // Punctuation between two letters or two digits is part of the word, but a trailing one is
      // not.
      let afterMark = skipExtenders(in: text, from: end + length)
      guard afterMark < text.count else { break }
      let (next, nextLength) = character(in: text, at: afterMark)
      guard bridges(last, kind, next) else { break }
      end = skipExtenders(in: text, from: afterMark + nextLength)
      last = next
    }
    return (end, isWord)
  }

  private static func isLetter(_ kind: WordClass) -> Bool {
    kind == .letter || kind == .hebrewLetter || kind == .hangul
  }

  private static func joins(_ first: WordClass, _ second: WordClass) -> Bool {
    switch (first, second) {
    case (.connector, .letter), (.connector, .hebrewLetter), (.connector, .hangul),
      (.connector, .digit), (.connector, .katakana), (.connector, .connector):
      true
    case (.katakana, .katakana), (.katakana, .connector): true
    case (.southEastAsian, .southEastAsian): true
    case (_, .connector): first == .digit || isLetter(first)
    case (_, .digit): first == .digit || isLetter(first)
    default: isLetter(second) && (first == .digit || isLetter(first))
    }
  }

  private static func bridges(_ first: WordClass, _ mark: WordClass, _ second: WordClass) -> Bool {
    switch mark {
    case .midLetter: isLetter(first) && isLetter(second)
    case .midNumber: first == .digit && second == .digit
    case .midBoth:
      isLetter(first) && isLetter(second) || first == .digit && second == .digit
    default: false
    }
  }

  private static func skipExtenders(in text: Span<UInt8>, from start: Int) -> Int {
    var index = start
    while index < text.count, text[index] >= 0x80 {
      let (kind, length) = character(in: text, at: index)
      guard kind == .extend else { break }
      index += length
    }
    return index
  }

  /// The word break class and byte length of the character at `index`.
  private static func character(in text: Span<UInt8>, at index: Int) -> (WordClass, Int) {
    let first = text[index]
    if first < 0x80 { return (.of(Unicode.Scalar(first)), 1) }
    let length = first >= 0xF0 ? 4 : first >= 0xE0 ? 3 : 2
    guard first >= 0xC2, first <= 0xF4, index + length <= text.count else { return (.other, 1) }
    var value = UInt32(first) & (0x7F >> UInt32(length))
    for offset in 1..<length {
      let byte = text[index + offset]
      guard byte & 0xC0 == 0x80 else { return (.other, 1) }
      value = value << 6 | UInt32(byte & 0x3F)
    }
    guard let scalar = Unicode.Scalar(value) else { return (.other, 1) }
    return (.of(scalar), length)
  }
}
