import EngineAPI

/// Cuts texts into the terms that they are found by.
///
///     text ─► character filters ─► tokenizer ─► token filters ─► terms
final class Analyzer {
  let name: String
  let characterFilters: [CharacterFilter]
  let tokenizer: Tokenizer
  let filters: [TokenFilter]
  /// What becomes of each word, where words can be looked at one by one; nil where they can't.
  private let wordFilters: [(inout [UInt8]) -> Bool]?
  let isCustom: Bool
  /// Between the values of a field that has several.
  static let valueGap = 100

  init(
    _ name: String, _ characterFilters: [CharacterFilter] = [], _ tokenizer: Tokenizer,
    _ filters: [TokenFilter] = [], isCustom: Bool = false
  ) {
    self.name = name
    self.characterFilters = characterFilters
    self.tokenizer = tokenizer
    self.filters = filters
    self.isCustom = isCustom
    let changes = filters.compactMap(\.applyToWord)
    wordFilters =
      characterFilters.isEmpty && tokenizer.rule != nil && changes.count == filters.count
      ? changes : nil
  }

  func tokens(in text: String, _ budget: StatementBudget) throws(SearchFault) -> [AnalyzedToken] {
    try tokens(in: text, AnalysisMeter(budget))
  }

  func tokens(in text: String, _ meter: AnalysisMeter) throws(SearchFault) -> [AnalyzedToken] {
    var filtered = FilteredText(Array(text.utf8))
    for filter in characterFilters {
      filtered = filter.apply(filtered, meter)
      try meter.check()
    }
    var tokens = tokenizer.tokens(filtered.bytes, meter)
    try meter.check()
    if !characterFilters.isEmpty {
      for index in tokens.indices {
        tokens[index].start = filtered.original(tokens[index].start)
        tokens[index].end = filtered.original(tokens[index].end)
      }
    }
    for filter in filters {
      filter.apply(&tokens, meter)
      try meter.check()
    }
    return tokens
  }

  /// Calls `body` with each term and its position.
  /// - Returns: the position behind the last one.
  @inline(__always)
  func forEachTerm(
    in text: String, _ meter: AnalysisMeter, _ body: (UnsafeRawBufferPointer, Int) -> Void
  ) throws(SearchFault) -> Int {
    var end = 0
    guard let wordFilters, let rule = tokenizer.rule else {
      let tokens = try tokens(in: text, meter)
      _ = meter.take(2 * tokens.reduce(0) { $0 + 16 + $1.bytes.count })
      try meter.check()
      for token in tokens {
        token.bytes.withUnsafeBytes { body($0, token.position) }
        end = max(end, token.position + 1)
      }
      return end
    }
    // The caller keeps each word with its position, in arrays that double.
    var isStopped = !meter.take(10 * text.utf8.count)
    try meter.check()
    var position = -1
    // One buffer holds each word in turn.
    var word: [UInt8] = []
    var text = text
    text.withUTF8 { bytes in
      guard !wordFilters.isEmpty else {
        return rule.forEachWord(in: bytes) { written in
          body(UnsafeRawBufferPointer(written), end)
          end += 1
        }
      }
      rule.forEachWord(in: bytes) { written in
        position += 1
        if position & 0xFF == 0xFF { isStopped = !meter.take(0) }
        if isStopped { return }
        word.removeAll(keepingCapacity: true)
        word.append(contentsOf: written)
        for filter in wordFilters where !filter(&word) { return }
        word.withUnsafeBytes { body($0, position) }
        end = position + 1
      }
    }
    try meter.check()
    return end
  }
}

/// Words between blanks.
enum Blanks {
  @inline(__always)
  static func forEachWord(in text: UnsafeBufferPointer<UInt8>, _ body: (Range<Int>) -> Void) {
    var start = 0
    var place = 0
    while place < text.count {
      let length = blankLength(in: text, at: place)
      if length > 0 {
        if start < place { body(start..<place) }
        place += length
        start = place
      } else {
        place += 1
      }
    }
    if start < place { body(start..<place) }
  }

  /// How many bytes a blank has that begins here; 0 if none does.
  private static func blankLength(in text: UnsafeBufferPointer<UInt8>, at place: Int) -> Int {
    let byte = text[place]
    if byte < 0x80 { return ASCII.isSpace(byte) ? 1 : 0 }
    // Blanks beyond ASCII: U+0085, U+00A0, U+1680, U+2000 to U+205F, U+3000.
    let length = byte == 0xC2 ? 2 : byte >= 0xE1 && byte <= 0xE3 ? 3 : 0
    guard length > 0, place + length <= text.count else { return 0 }
    let scalar = String(decoding: text[place..<place + length], as: UTF8.self).unicodeScalars.first
    return scalar?.properties.isWhitespace == true ? length : 0
  }
}
