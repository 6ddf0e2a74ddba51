import EngineAPI

/// A word in a partially typed line: its range and its quoting state.
///
/// Unlike ``WordSplitter``, this never rejects a line: an unclosed quote extends to the end of the
/// line.
struct PromptWord {
  /// The word's byte range in the text, including quotes.
  var range: Range<Int>
  /// The offset of the first quote, or nil if the word is unquoted.
  var quoteOffset: Int?
  /// Whether the last quote is still unclosed.
  var isOpen = false
  /// Whether a character directly follows a closing quote.
  var isMalformed = false

  var isQuoted: Bool { quoteOffset != nil }

  /// Reads the next word of a line.
  /// - Parameters:
  ///   - offset: the start offset, which is advanced past the word.
  ///   - end: the end offset of the line.
  /// - Returns: nil if only whitespace remains.
  static func next(in text: Word, from offset: inout Int, end: Int) -> PromptWord? {
    while offset < end, ASCII.isSpace(text[offset]) { offset += 1 }
    guard offset < end else { return nil }
    var word = PromptWord(range: offset..<offset)
    while offset < end, !ASCII.isSpace(text[offset]) {
      let byte = text[offset]
      offset += 1
      guard byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") else { continue }
      if word.quoteOffset == nil { word.quoteOffset = offset - 1 } else { word.isMalformed = true }
      skipQuoted(text, quote: byte, from: &offset, end: end, isOpen: &word.isOpen)
      if offset < end, !ASCII.isSpace(text[offset]) { word.isMalformed = true }
    }
    word.range = word.range.lowerBound..<offset
    return word
  }

  /// Splits a line into words.
  static func all(in text: Word, line: Range<Int>) -> [PromptWord] {
    var words: [PromptWord] = []
    var offset = line.lowerBound
    while let word = next(in: text, from: &offset, end: line.upperBound) { words.append(word) }
    return words
  }

  /// The word's bytes after removing quotes and resolving escapes.
  func content(in text: Word) -> [UInt8] {
    guard let quoteOffset else { return Array(text[range]) }
    var bytes = Array(text[range.lowerBound..<quoteOffset])
    let quote = text[quoteOffset]
    var index = quoteOffset + 1
    while index < range.upperBound, text[index] != quote {
      var byte = text[index]
      index += 1
      if byte == UInt8(ascii: "\\"), index < range.upperBound {
        if quote == UInt8(ascii: "\"") {
          byte = Self.unescaped(text, from: &index, end: range.upperBound)
        } else if text[index] == quote {
          byte = quote
          index += 1
        }
      }
      bytes.append(byte)
    }
    return bytes
  }

  private static func skipQuoted(
    _ text: Word, quote: UInt8, from offset: inout Int, end: Int, isOpen: inout Bool
  ) {
    while offset < end {
      let byte = text[offset]
      offset += 1
      if byte == quote { return }
      guard byte == UInt8(ascii: "\\"), offset < end else { continue }
      if quote == UInt8(ascii: "\"") || text[offset] == quote { offset += 1 }
    }
    isOpen = true
  }

  /// Decodes an escape sequence inside double quotes. `index` points after the backslash.
  private static func unescaped(_ text: Word, from index: inout Int, end: Int) -> UInt8 {
    let byte = text[index]
    index += 1
    switch byte {
    case UInt8(ascii: "n"): return 0x0A
    case UInt8(ascii: "r"): return 0x0D
    case UInt8(ascii: "t"): return 0x09
    case UInt8(ascii: "b"): return 0x08
    case UInt8(ascii: "a"): return 0x07
    case UInt8(ascii: "x"):
      guard index + 1 < end, let high = Hexadecimal.value(of: text[index]),
        let low = Hexadecimal.value(of: text[index + 1])
      else {
        return byte
      }
      index += 2
      return high << 4 | low
    default: return byte
    }
  }
}
