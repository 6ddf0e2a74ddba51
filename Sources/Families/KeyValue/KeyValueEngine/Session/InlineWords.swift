import EngineAPI

/// Splits a line into words as redis-cli does. Whitespace separates words. `"…"` accepts escapes
/// (`\n`, `\x41`, `\"`…) and `'…'` only `\'`. A closing quote must be followed by whitespace or the
/// end of the line.
///
/// Unquoted words point into the line. Quoted words point into scratch memory that is valid until
/// the splitter is used again.
///
/// **Source:** Redis, sds.c, sdssplitargs.
struct WordSplitter {
  private var words: UnsafeMutablePointer<Word>
  private var wordCapacity = 64
  private var scratch: UnsafeMutableRawPointer
  private var scratchCapacity = 256

  init() {
    words = .allocate(capacity: wordCapacity)
    scratch = .allocate(byteCount: scratchCapacity, alignment: 1)
  }

  func destroy() {
    words.deallocate()
    scratch.deallocate()
  }

  /// - Returns: nil if a quote is unclosed or is not followed by whitespace.
  mutating func split(_ line: Word) -> Words? {
    var count = 0
    var index = 0
    var scratchUsed = 0
    while true {
      while index < line.count, ASCII.isSpace(line[index]) { index += 1 }
      guard index < line.count else { break }
      if count == wordCapacity { growWords(count) }
      let start = index
      index = Self.plainEnd(of: line, from: index)
      if index == line.count || ASCII.isSpace(line[index]) {
        words[count] = Word(rebasing: line[start..<index])
      } else {
        reserveScratch(line.count)
        guard let end = unquote(line, from: start, to: &scratchUsed, wordIndex: count) else {
          return nil
        }
        index = end
      }
      count += 1
    }
    return Words(start: words, count: count)
  }

  /// Copies words that are already split.
  mutating func copy(_ parts: [[UInt8]]) -> Words {
    while wordCapacity < parts.count { growWords(wordCapacity) }
    reserveScratch(parts.reduce(0) { $0 + $1.count })
    var used = 0
    for (index, part) in parts.enumerated() {
      part.withUnsafeBytes { bytes in
        if let source = bytes.baseAddress {
          (scratch + used).copyMemory(from: source, byteCount: bytes.count)
        }
      }
      words[index] = Word(start: scratch + used, count: part.count)
      used += part.count
    }
    return Words(start: words, count: parts.count)
  }

  /// Parses a RESP array of bulk strings: `*2\r\n$3\r\nGET\r\n$1\r\nk\r\n`.
  /// - Returns: nil unless the text is exactly one complete array.
  mutating func splitProtocol(_ text: Word) -> Words? {
    var reader = ProtocolReader(text)
    guard let count = reader.header(UInt8(ascii: "*")), count >= 0 else { return nil }
    while wordCapacity < count { growWords(0) }
    for index in 0..<count {
      guard let word = reader.bulk() else { return nil }
      words[index] = word
    }
    return reader.offset == text.count ? Words(start: words, count: count) : nil
  }

  /// Appends the unquoted form of the word at `start`, and returns the offset after it.
  private mutating func unquote(
    _ line: Word, from start: Int, to used: inout Int, wordIndex: Int
  ) -> Int? {
    var index = start
    let first = used
    while index < line.count, !ASCII.isSpace(line[index]) {
      let byte = line[index]
      index += 1
      if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
        guard let end = unquotePart(line, from: index, quote: byte, to: &used) else { return nil }
        index = end
        // A closing quote must be followed by whitespace.
        guard index == line.count || ASCII.isSpace(line[index]) else { return nil }
      } else {
        store(byte, &used)
      }
    }
    words[wordIndex] = Word(start: scratch + first, count: used - first)
    return index
  }

  private mutating func unquotePart(
    _ line: Word, from start: Int, quote: UInt8, to used: inout Int
  ) -> Int? {
    var index = start
    while index < line.count {
      let byte = line[index]
      index += 1
      if byte == quote { return index }
      guard byte == UInt8(ascii: "\\"), index < line.count else {
        store(byte, &used)
        continue
      }
      if quote == UInt8(ascii: "'") {
        let isEscapedQuote = line[index] == quote
        store(isEscapedQuote ? quote : byte, &used)
        if isEscapedQuote { index += 1 }
        continue
      }
      if line[index] == UInt8(ascii: "x"), index + 2 < line.count,
        let high = Hexadecimal.value(of: line[index + 1]),
        let low = Hexadecimal.value(of: line[index + 2])
      {
        store(high << 4 | low, &used)
        index += 3
      } else {
        store(Self.unescaped(line[index]), &used)
        index += 1
      }
    }
    return nil
  }

  private func store(_ byte: UInt8, _ used: inout Int) {
    scratch.storeBytes(of: byte, toByteOffset: used, as: UInt8.self)
    used += 1
  }

  private mutating func growWords(_ used: Int) {
    let grown = UnsafeMutablePointer<Word>.allocate(capacity: wordCapacity * 2)
    grown.update(from: words, count: min(used, wordCapacity))
    words.deallocate()
    words = grown
    wordCapacity *= 2
  }

  /// Reserves scratch memory for the whole line. Must be called before any word points into it.
  private mutating func reserveScratch(_ size: Int) {
    guard size > scratchCapacity else { return }
    scratch.deallocate()
    scratch = .allocate(byteCount: size * 2, alignment: 1)
    scratchCapacity = size * 2
  }

  /// The offset of the next whitespace or quote, or the end of the line.
  ///
  /// **Source:** Warren, "Hacker's Delight", 6-1: tests eight bytes at a time.
  @inline(__always)
  private static func plainEnd(of line: Word, from start: Int) -> Int {
    let ones: UInt64 = 0x0101_0101_0101_0101
    var index = start
    while index &+ 8 <= line.count {
      let word = UInt64(littleEndian: line.loadUnaligned(fromByteOffset: index, as: UInt64.self))
      // Whitespace and quote bytes are all less than `(`.
      let low = (word &- ones &* 0x28) & ~word & (ones &* 0x80)
      index &+= low.trailingZeroBitCount >> 3
      if low != 0 { break }
    }
    while index < line.count, isPlain(line[index]) { index &+= 1 }
    return index
  }

  /// Whether a byte is neither whitespace nor a quote. The first comparison decides for most bytes.
  @inline(__always)
  private static func isPlain(_ byte: UInt8) -> Bool {
    byte > UInt8(ascii: "'")
      || !ASCII.isSpace(byte) && byte != UInt8(ascii: "\"") && byte != UInt8(ascii: "'")
  }

  private static func unescaped(_ byte: UInt8) -> UInt8 {
    switch byte {
    case UInt8(ascii: "n"): 0x0A
    case UInt8(ascii: "r"): 0x0D
    case UInt8(ascii: "t"): 0x09
    case UInt8(ascii: "b"): 0x08
    case UInt8(ascii: "a"): 0x07
    default: byte
    }
  }
}
