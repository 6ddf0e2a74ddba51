import Core

/// Splits a line into words.
///
/// Blanks separate. `'…'` holds what stands in it, `"…"` takes escapes, both as in a shell, so that
/// lines for `rabbitmqadmin` can be pasted. A `{` or `[` at the start of a word, or of a value
/// behind `=`, begins JSON, which goes on to the bracket that closes it.
struct WordSplitter {
  /// A word and where it stands.
  struct Word: Equatable {
    var bytes: [UInt8]
    /// In the line.
    var range: Range<Int>
  }

  private var scanner: ByteScanner
  private(set) var isComplete = true

  /// The words of a line; the last one may be unfinished.
  static func words(of line: [UInt8]) -> (words: [Word], isComplete: Bool) {
    var splitter = WordSplitter(scanner: ByteScanner(line))
    var words: [Word] = []
    words.reserveCapacity(8)
    while let word = splitter.next() { words.append(word) }
    return (words, splitter.isComplete)
  }

  /// - Throws: `syntax` where a quote or a bracket is not closed.
  static func split(_ line: [UInt8]) throws(EngineError) -> [[UInt8]] {
    let (words, isComplete) = words(of: line)
    guard isComplete else {
      let start = words.last?.range.lowerBound ?? 0
      throw EngineError(
        "syntax", .syntax, "a quote or a bracket is not closed",
        at: SourceSpan(start..<line.count), hint: "put a text that begins with { or [ in quotes")
    }
    return words.map(\.bytes)
  }

  private mutating func next() -> Word? {
    scanner.skip(while: ASCII.isSpace)
    guard !scanner.isAtEnd else { return nil }
    let start = scanner.offset
    var bytes: [UInt8] = []
    while !scanner.isAtEnd, !ASCII.isSpace(scanner.peek()) {
      let byte = scanner.peek()
      switch byte {
      case UInt8(ascii: "'"): takeQuoted(byte, into: &bytes)
      case UInt8(ascii: "\""): takeQuoted(byte, into: &bytes)
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        if bytes.isEmpty || bytes.last == UInt8(ascii: "=") {
          takeJSON(into: &bytes)
        } else {
          bytes.append(byte)
          scanner.advance()
        }
      default:
        takeRun(into: &bytes) {
          // Most letters lie above all that ends a run but the brackets.
          $0 > UInt8(ascii: "'")
            ? $0 | 0x20 != UInt8(ascii: "{")
            : !ASCII.isSpace($0) && $0 != UInt8(ascii: "'") && $0 != UInt8(ascii: "\"")
        }
      }
    }
    return Word(bytes: bytes, range: start..<scanner.offset)
  }

  /// Takes the bytes of a class in one piece: bodies are long.
  @inline(__always)
  private mutating func takeRun(into bytes: inout [UInt8], while isMember: (UInt8) -> Bool) {
    let start = scanner.offset
    let end = scanner.bytes.withUnsafeBufferPointer { text in
      var index = start
      while index < text.count, isMember(text[index]) { index += 1 }
      return index
    }
    scanner.bytes.withUnsafeBufferPointer {
      bytes.append(contentsOf: UnsafeBufferPointer(rebasing: $0[start..<end]))
    }
    scanner.offset = end
  }

  private mutating func takeQuoted(_ quote: UInt8, into bytes: inout [UInt8]) {
    let hasEscapes = quote == UInt8(ascii: "\"")
    scanner.advance()
    while true {
      takeRun(into: &bytes) { $0 != quote && !(hasEscapes && $0 == UInt8(ascii: "\\")) }
      guard !scanner.isAtEnd else { break }
      let byte = scanner.peek()
      scanner.advance()
      if byte == quote { return }
      if scanner.isAtEnd { bytes.append(byte) } else { takeEscape(into: &bytes) }
    }
    isComplete = false
  }

  private mutating func takeEscape(into bytes: inout [UInt8]) {
    let letter = scanner.peek()
    scanner.advance()
    switch letter {
    case UInt8(ascii: "n"): bytes.append(0x0A)
    case UInt8(ascii: "r"): bytes.append(0x0D)
    case UInt8(ascii: "t"): bytes.append(0x09)
    case UInt8(ascii: "x"):
      guard let high = Hexadecimal.value(of: scanner.peek()),
        let low = Hexadecimal.value(of: scanner.peek(1))
      else { return bytes.append(letter) }
      bytes.append(high << 4 | low)
      scanner.advance(by: 2)
    default: bytes.append(letter)
    }
  }

  private mutating func takeJSON(into bytes: inout [UInt8]) {
    var depth = 0
    var isInText = false
    while true {
      takeRun(into: &bytes) { !Self.isMark($0, isInText) }
      guard !scanner.isAtEnd else { break }
      let byte = scanner.peek()
      bytes.append(byte)
      scanner.advance()
      if isInText {
        if byte == UInt8(ascii: "\\"), !scanner.isAtEnd {
          bytes.append(scanner.peek())
          scanner.advance()
        }
        if byte == UInt8(ascii: "\"") { isInText = false }
        continue
      }
      switch byte {
      case UInt8(ascii: "\""): isInText = true
      case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        depth -= 1
        if depth == 0 { return }
      default: break
      }
    }
    isComplete = false
  }

  /// Whether a byte of JSON says where a text or a bracket begins or ends.
  private static func isMark(_ byte: UInt8, _ isInText: Bool) -> Bool {
    switch byte {
    case UInt8(ascii: "\""): true
    case UInt8(ascii: "\\"): isInText
    case UInt8(ascii: "{"), UInt8(ascii: "["), UInt8(ascii: "}"), UInt8(ascii: "]"): !isInText
    default: false
    }
  }
}
