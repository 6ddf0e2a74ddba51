import EngineAPI

/// Turns a text into the terms that are indexed or searched for.
///
///     text ─► character filters ─► tokenizer ─► token filters ─► terms
final class Analyzer {
  let name: String
  let characterFilters: [CharacterFilter]
  let tokenizer: Tokenizer
  let filters: [TokenFilter]
  /// The filters as functions of single terms; nil if any needs whole tokens.
  private let wordFilters: [(inout [UInt8]) -> Bool]?
  let isCustom: Bool
  /// The position gap between a field's values, unless its mapping overrides it.
  let positionGap: Int

  /// The default of `position_increment_gap`.
  static let valueGap = 100

  init(
    _ name: String, _ characterFilters: [CharacterFilter] = [], _ tokenizer: Tokenizer,
    _ filters: [TokenFilter] = [], isCustom: Bool = false, positionGap: Int = valueGap
  ) {
    (self.name, self.characterFilters, self.tokenizer) = (name, characterFilters, tokenizer)
    (self.filters, self.isCustom) = (filters, isCustom)
    self.positionGap = positionGap
    let changes = filters.compactMap(\.applyToWord)
    wordFilters =
      characterFilters.isEmpty && tokenizer.rule != nil && changes.count == filters.count
      ? changes : nil
  }

  /// The position gap between the values of a field that uses this analyzer.
  func positionGap(in field: Field) -> Int {
    field.parameters["position_increment_gap"] == nil ? positionGap : field.positionGap
  }

  /// The same analyzer with another filter at its end.
  func appending(_ filter: TokenFilter) -> Analyzer {
    Analyzer(
      name, characterFilters, tokenizer, filters + [filter], positionGap: positionGap)
  }

  func tokens(in text: String, _ budget: StatementBudget) throws(SearchError) -> [AnalyzedToken] {
    try tokens(in: text, AnalysisMeter(budget))
  }

  func tokens(in text: String, _ meter: AnalysisMeter) throws(SearchError) -> [AnalyzedToken] {
    try stream(of: text, meter).tokens
  }

  /// - Parameters:
  ///   - filtered: called with the text after each character filter.
  ///   - stage: called with the tokens after the tokenizer and after each token filter.
  func stream(
    of text: String, _ meter: AnalysisMeter, filtered: ([UInt8]) -> Void = { _ in },
    stage: (TokenStream) -> Void = { _ in }
  ) throws(SearchError) -> TokenStream {
    let original = Array(text.utf8)
    var text = FilteredText(original)
    for filter in characterFilters {
      text = filter.apply(text, meter)
      try meter.check()
      filtered(text.bytes)
    }
    var stream = TokenStream(text: original, tokens: tokenizer.tokens(text.bytes, meter))
    try meter.check()
    if text.isChanged {
      for index in stream.tokens.indices {
        stream.tokens[index].start = text.original(stream.tokens[index].start)
        stream.tokens[index].end = text.original(stream.tokens[index].end)
      }
    }
    stage(stream)
    for filter in filters {
      filter.apply(&stream, meter)
      try meter.check()
      stage(stream)
    }
    return stream
  }

  /// Calls `body` with each term and its position.
  /// - Returns: the position after the last term.
  @inline(__always)
  func forEachTerm(
    in text: String, _ meter: AnalysisMeter, _ body: (UnsafeRawBufferPointer, Int) -> Void
  ) throws(SearchError) -> Int {
    guard let wordFilters, let rule = tokenizer.rule else {
      let stream = try stream(of: text, meter)
      _ = meter.reserve(2 * stream.tokens.reduce(0) { $0 + 16 + $1.bytes.count })
      try meter.check()
      for token in stream.tokens { token.bytes.withUnsafeBytes { body($0, token.position) } }
      return stream.endPosition
    }
    // The caller keeps each word with its position, in arrays that double.
    var isStopped = !meter.reserve(10 * text.utf8.count)
    try meter.check()
    var position = -1
    // The buffer is reused for each word.
    var word: [UInt8] = []
    var text = text
    text.withUTF8 { bytes in
      rule.forEachWord(in: bytes) { range in
        let written = UnsafeBufferPointer(rebasing: bytes[range])
        position += 1
        if wordFilters.isEmpty { return body(UnsafeRawBufferPointer(written), position) }
        if position & 0xFF == 0xFF { isStopped = !meter.reserve(0) }
        if isStopped { return }
        word.removeAll(keepingCapacity: true)
        word.append(contentsOf: written)
        for filter in wordFilters where !filter(&word) { return }
        word.withUnsafeBytes { body($0, position) }
      }
    }
    try meter.check()
    return position + 1
  }
}
