import EngineAPI
import SQLSyntax

/// Scans the lexemes in the text of a tsvector or tsquery. A lexeme is bare or quoted, and a
/// doubled quote escapes a quote.
struct LexemeScanner {
  private let text: [UInt8]
  private let isQuery: Bool
  private(set) var index = 0

  init(_ text: [UInt8], isQuery: Bool) { (self.text, self.isQuery) = (text, isQuery) }

  var current: UInt8? { index < text.count ? text[index] : nil }

  var error: EngineError {
    .sql(
      .syntaxError,
      "syntax error in \(isQuery ? "tsquery" : "tsvector"): "
        + "\"\(String(decoding: text, as: UTF8.self))\"")
  }

  mutating func advance() { index += 1 }

  mutating func skipBlanks() { while let byte = current, ASCII.isSpace(byte) { index += 1 } }

  /// - Returns: nil at the end of the input.
  mutating func next() throws(EngineError) -> [UInt8]? {
    skipBlanks()
    guard let first = current else { return nil }
    var word: [UInt8] = []
    if first == 39 {
      index += 1
      while let byte = current {
        index += 1
        if byte == 39 {
          guard current == 39 else {
            guard !word.isEmpty else { throw error }
            return word
          }
          index += 1
        } else if byte == 92, let escaped = current {
          word.append(escaped)
          index += 1
          continue
        }
        word.append(byte)
      }
      throw error
    }
    let marks = isQuery ? Array("&|!():<".utf8) : Array(":".utf8)
    while let byte = current, !ASCII.isSpace(byte),
      !marks.contains(byte) || !isQuery && word.isEmpty
    {
      index += 1
      if byte == 92 {
        guard let escaped = current else { throw error }
        word.append(escaped)
        index += 1
      } else {
        word.append(byte)
      }
    }
    guard !word.isEmpty else { throw error }
    return word
  }

  /// Parses the positions and weights after a lexeme, such as `:1A,5`.
  mutating func positions() throws(EngineError) -> [TextVector.Position] {
    guard current == UInt8(ascii: ":") else { return [] }
    var positions: [TextVector.Position] = []
    repeat {
      index += 1
      let start = index
      while let byte = current, ASCII.isDigit(byte) { index += 1 }
      guard index > start else { throw error }
      let limit = SearchConfiguration.positionMax
      let number = text[start..<index].reduce(0) { min($0 * 10 + Int($1 & 15), limit) }
      guard number > 0 else {
        throw .sql(
          .syntaxError,
          "wrong position info in tsvector: \"\(String(decoding: text, as: UTF8.self))\"")
      }
      var weight = 0
      if let letter = current, letter > 0x40, let found = try? TextVector.weight(letter) {
        weight = found
        index += 1
      }
      positions.append(TextVector.Position(number: number, weight: weight))
    } while current == UInt8(ascii: ",")
    if let byte = current, !ASCII.isSpace(byte) { throw error }
    return positions
  }
}
