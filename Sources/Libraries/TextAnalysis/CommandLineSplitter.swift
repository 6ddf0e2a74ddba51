import Core

/// Splits a command line into words, much as a shell does.
///
///     produce orders key='a b' {"id": 1, "tags": ["x", "y"]}
///     ─────── ────── ───────── ─────────────────────────────
///
/// `'…'` is literal, and `"…"` allows escapes. A `{` or `[` at the start of a word, or after `=`,
/// begins JSON, which extends to its closing bracket.
public struct CommandLineSplitter {
  /// The backslash escapes accepted in addition to `\n`, `\r` and `\t` in double quotes.
  public enum Escapes: Sendable {
    /// `\x41` in double quotes. Outside quotes, a backslash is an ordinary character.
    case hexadecimal
    /// `\0` in double quotes. Outside quotes, a backslash escapes a character or joins two lines.
    case shell
  }

  /// A word without its quotes, and its position in the line.
  public struct Word: Equatable, Sendable {
    public var bytes: [UInt8]
    public var range: Range<Int>
  }

  private var scanner: ByteScanner
  private let escapes: Escapes
  /// The offset of a quote or bracket that is not closed. The last word is incomplete then.
  public private(set) var unclosedOffset: Int?

  public init(_ line: [UInt8], _ escapes: Escapes) {
    (scanner, self.escapes) = (ByteScanner(line), escapes)
  }

  /// The offset after the JSON that begins at `start`; nil if it is not closed.
  public static func endOfJSON(in line: [UInt8], from start: Int) -> Int? {
    var (splitter, ignored) = (CommandLineSplitter(line, .shell), [UInt8]())
    splitter.scanner.offset = start
    splitter.takeJSON(into: &ignored)
    return splitter.unclosedOffset == nil ? splitter.scanner.offset : nil
  }

  public mutating func next() -> Word? {
    scanner.skip(while: ASCII.isSpace)
    guard !scanner.isAtEnd else { return nil }
    let start = scanner.offset
    var bytes: [UInt8] = []
    while !scanner.isAtEnd, !ASCII.isSpace(scanner.peek()) {
      let byte = scanner.peek()
      switch byte {
      case UInt8(ascii: "'"), UInt8(ascii: "\""): takeQuoted(byte, into: &bytes)
      case UInt8(ascii: "{") where beginsValue(bytes, start),
        UInt8(ascii: "[") where beginsValue(bytes, start):
        takeJSON(into: &bytes)
      case UInt8(ascii: "\\") where escapes == .shell && scanner.offset + 1 < scanner.bytes.count:
        if scanner.peek(1) == 0x0D, scanner.peek(2) == 0x0A { scanner.advance() }
        if scanner.peek(1) != 0x0A { bytes.append(scanner.peek(1)) }
        scanner.advance(by: 2)
      case UInt8(ascii: "{"), UInt8(ascii: "["), UInt8(ascii: "\\"):
        bytes.append(byte)
        scanner.advance()
      default:
        takeRun(into: &bytes) {
          // Most letters are above every byte that ends a run, except brackets and the backslash.
          $0 > UInt8(ascii: "'")
            ? $0 | 0x20 != UInt8(ascii: "{") && $0 != UInt8(ascii: "\\")
            : !ASCII.isSpace($0) && $0 != UInt8(ascii: "'") && $0 != UInt8(ascii: "\"")
        }
      }
    }
    return Word(bytes: bytes, range: start..<scanner.offset)
  }

  private func beginsValue(_ word: [UInt8], _ start: Int) -> Bool {
    guard escapes == .shell else { return word.isEmpty || word.last == UInt8(ascii: "=") }
    return scanner.offset == start || scanner.bytes[scanner.offset - 1] == UInt8(ascii: "=")
  }

  /// Copies a run of bytes at once, because message bodies are long.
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
    let start = scanner.offset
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
    unclosedOffset = start
  }

  private mutating func takeEscape(into bytes: inout [UInt8]) {
    let letter = scanner.peek()
    scanner.advance()
    switch letter {
    case UInt8(ascii: "n"): bytes.append(0x0A)
    case UInt8(ascii: "r"): bytes.append(0x0D)
    case UInt8(ascii: "t"): bytes.append(0x09)
    case UInt8(ascii: "0") where escapes == .shell: bytes.append(0)
    case UInt8(ascii: "x") where escapes == .hexadecimal:
      guard let high = Hexadecimal.value(of: scanner.peek()),
        let low = Hexadecimal.value(of: scanner.peek(1))
      else { return bytes.append(letter) }
      bytes.append(high << 4 | low)
      scanner.advance(by: 2)
    default: bytes.append(letter)
    }
  }

  private mutating func takeJSON(into bytes: inout [UInt8]) {
    let start = scanner.offset
    var depth = 0
    var isInText = false
    while true {
      takeRun(into: &bytes) { !Self.isJSONDelimiter($0, isInText) }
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
    unclosedOffset = start
  }

  /// Whether a byte of JSON begins or ends a string or a bracket.
  private static func isJSONDelimiter(_ byte: UInt8, _ isInText: Bool) -> Bool {
    switch byte {
    case UInt8(ascii: "\""): true
    case UInt8(ascii: "\\"): isInText
    case UInt8(ascii: "{"), UInt8(ascii: "["), UInt8(ascii: "}"), UInt8(ascii: "]"): !isInText
    default: false
    }
  }
}
