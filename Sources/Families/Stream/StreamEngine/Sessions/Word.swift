import Core

/// One word of a statement.
struct Word: Equatable, Sendable {
  var bytes: [UInt8]
  /// It begins with a quote, so it is no option, whatever stands in it.
  var isQuoted = false
  /// Where it stands, in UTF-8 offsets; empty for words that came split.
  var span = 0..<0

  var text: String { String(decoding: bytes, as: UTF8.self) }
}

/// Cuts a statement into words.
///
///     produce orders key='a b' {"id": 1, "tags": ["x", "y"]}
///     ─────── ────── ───────── ─────────────────────────────
///
/// Quotes and a backslash mean what they do in a shell; what begins with `{` or `[` goes to its
/// closing bracket.
struct WordSplitter {
  private let text: [UInt8]
  private var place = 0

  private init(_ text: [UInt8]) { self.text = text }

  /// - Throws: `IllegalArgumentException` for a quote or bracket that is not closed.
  static func words(of text: [UInt8]) throws(EngineError) -> [Word] {
    var splitter = WordSplitter(text)
    var words: [Word] = []
    while let word = try splitter.next() { words.append(word) }
    return words
  }

  private mutating func next() throws(EngineError) -> Word? {
    while place < text.count, ASCII.isSpace(text[place]) { place += 1 }
    guard place < text.count else { return nil }
    let start = place
    var word = Word(bytes: [], isQuoted: Self.isQuote(text[start]))
    while place < text.count, !ASCII.isSpace(text[place]) {
      let byte = text[place]
      if Self.isQuote(byte) {
        try takeQuoted(byte, &word.bytes)
      } else if byte == UInt8(ascii: "{") || byte == UInt8(ascii: "["),
        place == start || text[place - 1] == UInt8(ascii: "=")
      {
        try takeBrackets(&word.bytes)
      } else {
        if byte == UInt8(ascii: "\\"), place + 1 < text.count { place += 1 }
        // Behind a backslash a line goes on.
        if text[place] != 0x0A || byte != UInt8(ascii: "\\") { word.bytes.append(text[place]) }
        place += 1
      }
    }
    word.span = start..<place
    return word.bytes.isEmpty && !word.isQuoted ? try next() : word
  }

  private static func isQuote(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"")
  }

  private mutating func takeQuoted(_ quote: UInt8, _ output: inout [UInt8]) throws(EngineError) {
    let start = place
    place += 1
    while place < text.count {
      let byte = text[place]
      place += 1
      if byte == quote { return }
      guard byte == UInt8(ascii: "\\"), quote == UInt8(ascii: "\""), place < text.count else {
        output.append(byte)
        continue
      }
      output.append(Self.unescaped(text[place]))
      place += 1
    }
    throw unclosed("a quote", from: start)
  }

  private static func unescaped(_ letter: UInt8) -> UInt8 {
    switch letter {
    case UInt8(ascii: "n"): 0x0A
    case UInt8(ascii: "t"): 0x09
    case UInt8(ascii: "r"): 0x0D
    case UInt8(ascii: "0"): 0
    default: letter
    }
  }

  /// JSON is taken as it stands.
  private mutating func takeBrackets(_ output: inout [UInt8]) throws(EngineError) {
    let start = place
    guard let end = Self.endOfBrackets(text, from: place) else {
      throw unclosed("a bracket", from: start)
    }
    output += text[start..<end]
    place = end
  }

  /// Where the bracket that begins at a place is closed; nil if it is not.
  static func endOfBrackets(_ text: [UInt8], from start: Int) -> Int? {
    var place = start
    var depth = 0
    while place < text.count {
      switch text[place] {
      case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        depth -= 1
        if depth == 0 { return place + 1 }
      case UInt8(ascii: "\""):
        place += 1
        while place < text.count, text[place] != UInt8(ascii: "\"") {
          place += text[place] == UInt8(ascii: "\\") ? 2 : 1
        }
      default: break
      }
      place += 1
    }
    return nil
  }

  private func unclosed(_ what: String, from start: Int) -> EngineError {
    var error = EngineError.usage("\(what) is not closed")
    error.span = SourceSpan(start..<text.count)
    return error
  }
}
