import EngineAPI
import TextAnalysis

/// Parses the syntax of Lucene's classic query parser.
struct WordQueryParser {
  private let text: [UInt8]
  private var offset = 0
  private let meter: StackMeter

  init(_ text: [UInt8], _ meter: StackMeter) {
    self.text = text
    self.meter = meter
  }

  static func parse(_ text: [UInt8], _ meter: StackMeter) throws(EngineError) -> WordQuery {
    var parser = WordQueryParser(text, meter)
    let query = try parser.query()
    guard parser.offset == text.count else { throw parser.wrong() }
    return query
  }

  private func wrong() -> EngineError {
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

  private mutating func skipBlanks() {
    while offset < text.count, ASCII.isSpace(text[offset]) { offset += 1 }
  }

  /// Consumes the operator `AND`, `OR` or `NOT`, but only as a whole word.
  private mutating func takeWord(_ word: StaticString) -> Bool {
    let end = offset + word.utf8CodeUnitCount
    guard isAt(word), end >= text.count || !ASCII.isWord(text[end]) else { return false }
    offset = end
    return true
  }

  private mutating func query() throws(EngineError) -> WordQuery {
    if meter.isExhausted { throw .tooDeep() }
    var parts: [(need: WordQuery.Need, query: WordQuery)] = []
    while true {
      skipBlanks()
      guard offset < text.count, !isAt(")") else { break }
      let joinsBefore = takeWord("AND") || take("&&")
      if !joinsBefore, !takeWord("OR") { _ = take("||") }
      skipBlanks()
      var need = WordQuery.Need.should
      if takeWord("NOT") || take("!") || take("-") {
        need = .mustNot
      } else if take("+") {
        need = .must
      }
      if joinsBefore {
        if let last = parts.indices.last, parts[last].need == .should { parts[last].need = .must }
        if need == .should { need = .must }
      }
      skipBlanks()
      parts.append((need, try boosted()))
    }
    return parts.count == 1 && parts[0].need != .mustNot ? parts[0].query : .several(parts)
  }

  private mutating func boosted() throws(EngineError) -> WordQuery {
    let query = try clause()
    guard take("^") else { return query }
    guard let factor = number() else { throw wrong() }
    return .boosted(query, factor)
  }

  private mutating func number() -> Double? {
    let start = offset
    while offset < text.count, ASCII.isDigit(text[offset]) || text[offset] == UInt8(ascii: ".") {
      offset += 1
    }
    return Double(String(decoding: text[start..<offset], as: UTF8.self))
  }

  private mutating func clause() throws(EngineError) -> WordQuery {
    if take("*:*") { return .everything }
    if take("(") {
      let inner = try query()
      guard take(")") else { throw wrong() }
      return inner
    }
    if take("\"") {
      var phrase: [UInt8] = []
      while offset < text.count, text[offset] != UInt8(ascii: "\"") { phrase.append(letter()) }
      guard take("\"") else { throw wrong() }
      return .phrase(phrase, slop: take("~") ? Int(min(100, number() ?? 0)) : 0)
    }
    if isAt("[") || isAt("{") { return try range() }
    return try word()
  }

  /// Consumes the next byte, handling a backslash escape.
  private mutating func letter() -> UInt8 {
    if text[offset] == UInt8(ascii: "\\"), offset + 1 < text.count { offset += 1 }
    offset += 1
    return text[offset - 1]
  }

  private static let marks = Array(" \t\n\r()[]{}\"^~:".utf8)

  private mutating func word() throws(EngineError) -> WordQuery {
    var word: [UInt8] = []
    var hasPattern = false
    while offset < text.count, !Self.marks.contains(text[offset]) {
      hasPattern = hasPattern || isAt("*") || isAt("?")
      word.append(letter())
    }
    guard !word.isEmpty else { throw wrong() }
    if take(":") {
      if meter.isExhausted { throw .tooDeep() }
      return .field(String(decoding: word, as: UTF8.self), try clause())
    }
    let lower = Folding.lowercased(word)
    if take("~") { return .similar(lower, distance: Int(min(2, number() ?? 2))) }
    return hasPattern ? .pattern(lower) : .word(word)
  }

  /// Parses a range: `[a TO c]` is inclusive, `{a TO c}` exclusive.
  private mutating func range() throws(EngineError) -> WordQuery {
    let isInclusive = isAt("[")
    offset += 1
    func bound(_ parser: inout WordQueryParser) -> [UInt8]? {
      parser.skipBlanks()
      var word: [UInt8] = []
      while parser.offset < parser.text.count, !Self.marks.contains(parser.text[parser.offset]) {
        word.append(parser.letter())
      }
      return word == Array("*".utf8) ? nil : Folding.lowercased(word)
    }
    let from = bound(&self)
    skipBlanks()
    guard takeWord("TO") else { throw wrong() }
    let to = bound(&self)
    skipBlanks()
    guard take("]") || take("}") else { throw wrong() }
    return .range(from: from, to: to, isInclusive: isInclusive)
  }
}
