import EngineAPI
import TextAnalysis

/// Parses the syntax of Lucene's classic query parser.
struct FullTextQueryParser {
  private let text: [UInt8]
  private var offset = 0
  private let meter: StackMeter

  init(_ text: [UInt8], _ meter: StackMeter) {
    self.text = text
    self.meter = meter
  }

  static func parse(_ text: [UInt8], _ meter: StackMeter) throws(EngineError) -> FullTextQuery {
    var parser = FullTextQueryParser(text, meter)
    let query = try parser.query()
    guard parser.offset == text.count else { throw parser.syntaxError() }
    return query
  }

  private func syntaxError() -> EngineError {
    .argument(
      "Cannot parse '\(String(decoding: text, as: UTF8.self))': unexpected "
        + (offset < text.count ? "character at \(offset)" : "end"))
  }

  private func isAt(_ symbol: StaticString) -> Bool {
    text[offset...].starts(
      with: UnsafeBufferPointer(start: symbol.utf8Start, count: symbol.utf8CodeUnitCount))
  }

  private mutating func take(_ symbol: StaticString) -> Bool {
    guard isAt(symbol) else { return false }
    offset += symbol.utf8CodeUnitCount
    return true
  }

  private mutating func skipWhitespace() {
    while offset < text.count, ASCII.isSpace(text[offset]) { offset += 1 }
  }

  /// Consumes the operator `AND`, `OR` or `NOT`, but only as a whole word.
  private mutating func takeWord(_ word: StaticString) -> Bool {
    let end = offset + word.utf8CodeUnitCount
    guard isAt(word), end >= text.count || !ASCII.isWord(text[end]) else { return false }
    offset = end
    return true
  }

  private mutating func query() throws(EngineError) -> FullTextQuery {
    if meter.isExhausted { throw .tooDeep() }
    var parts: [(need: FullTextQuery.Occur, query: FullTextQuery)] = []
    while true {
      skipWhitespace()
      guard offset < text.count, !isAt(")") else { break }
      let joinsBefore = takeWord("AND") || take("&&")
      if !joinsBefore, !takeWord("OR") { _ = take("||") }
      skipWhitespace()
      var need = FullTextQuery.Occur.should
      if takeWord("NOT") || take("!") || take("-") {
        need = .mustNot
      } else if take("+") {
        need = .must
      }
      if joinsBefore {
        if let last = parts.indices.last, parts[last].need == .should { parts[last].need = .must }
        if need == .should { need = .must }
      }
      skipWhitespace()
      parts.append((need, try boosted()))
    }
    return parts.count == 1 && parts[0].need != .mustNot ? parts[0].query : .boolean(parts)
  }

  private mutating func boosted() throws(EngineError) -> FullTextQuery {
    let query = try clause()
    guard take("^") else { return query }
    guard let factor = number() else { throw syntaxError() }
    return .boosted(query, factor)
  }

  private mutating func number() -> Double? {
    let start = offset
    while offset < text.count, ASCII.isDigit(text[offset]) || text[offset] == UInt8(ascii: ".") {
      offset += 1
    }
    return Double(String(decoding: text[start..<offset], as: UTF8.self))
  }

  private mutating func clause() throws(EngineError) -> FullTextQuery {
    if take("*:*") { return .matchAll }
    if take("(") {
      let inner = try query()
      guard take(")") else { throw syntaxError() }
      return inner
    }
    if take("\"") {
      var phrase: [UInt8] = []
      while offset < text.count, text[offset] != UInt8(ascii: "\"") { phrase.append(nextByte()) }
      guard take("\"") else { throw syntaxError() }
      return .phrase(phrase, slop: take("~") ? Int(min(100, number() ?? 0)) : 0)
    }
    if isAt("[") || isAt("{") { return try range() }
    return try word()
  }

  /// Consumes the next byte, handling a backslash escape.
  private mutating func nextByte() -> UInt8 {
    if text[offset] == UInt8(ascii: "\\"), offset + 1 < text.count { offset += 1 }
    offset += 1
    return text[offset - 1]
  }

  private static let delimiters = Array(" \t\n\r()[]{}\"^~:".utf8)

  private mutating func word() throws(EngineError) -> FullTextQuery {
    var word: [UInt8] = []
    var hasPattern = false
    while offset < text.count, !Self.delimiters.contains(text[offset]) {
      hasPattern = hasPattern || isAt("*") || isAt("?")
      word.append(nextByte())
    }
    guard !word.isEmpty else { throw syntaxError() }
    if take(":") {
      if meter.isExhausted { throw .tooDeep() }
      return .field(String(decoding: word, as: UTF8.self), try clause())
    }
    let lower = Folding.lowercased(word)
    if take("~") { return .fuzzy(lower, distance: Int(min(2, number() ?? 2))) }
    return hasPattern ? .pattern(lower) : .word(word)
  }

  /// Parses a range: `[a TO c]` is inclusive, `{a TO c}` exclusive.
  private mutating func range() throws(EngineError) -> FullTextQuery {
    let isInclusive = isAt("[")
    offset += 1
    func bound(_ parser: inout FullTextQueryParser) -> [UInt8]? {
      parser.skipWhitespace()
      var word: [UInt8] = []
      while parser.offset < parser.text.count, !Self.delimiters.contains(parser.text[parser.offset])
      {
        word.append(parser.nextByte())
      }
      return word == Array("*".utf8) ? nil : Folding.lowercased(word)
    }
    let from = bound(&self)
    skipWhitespace()
    guard takeWord("TO") else { throw syntaxError() }
    let to = bound(&self)
    skipWhitespace()
    guard take("]") || take("}") else { throw syntaxError() }
    return .range(from: from, to: to, isInclusive: isInclusive)
  }
}
