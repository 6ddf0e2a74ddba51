import EngineAPI

/// Parses RESP requests (arrays of bulk strings), the input format of `redis-cli --pipe`.
struct ProtocolReader {
  /// Redis's limits: `proto-max-bulk-len` and the maximum number of arguments in a request.
  static let bulkSizeMax = 512 << 20
  static let wordCountMax = 1 << 20

  let text: Word
  private(set) var offset = 0

  init(_ text: Word) { self.text = text }

  /// Parses a header line: a type byte followed by a count or length.
  @inline(__always)
  mutating func header(_ type: UInt8) -> Int? {
    guard offset &+ 1 < text.count, text[offset] == type else { return nil }
    // Most counts and sizes have one or two digits.
    if offset &+ 4 < text.count, text[offset &+ 1] &- 0x31 < 9 {
      let (first, second) = (Int(text[offset &+ 1] &- 0x30), text[offset &+ 2] &- 0x30)
      let end = offset &+ 2 &+ Int(counting: second < 10)
      if text[end] == 0x0D, text[end &+ 1] == 0x0A {
        offset = end &+ 2
        return second < 10 ? first &* 10 &+ Int(second) : first
      }
    }
    return anyHeader()
  }

  @inline(never)
  private mutating func anyHeader() -> Int? {
    let isNegative = text[offset &+ 1] == UInt8(ascii: "-")
    let first = offset &+ 1 &+ Int(counting: isNegative)
    var (cursor, number) = (first, 0)
    while cursor < text.count, text[cursor] &- 0x30 < 10, number <= Self.bulkSizeMax {
      number = number &* 10 &+ Int(text[cursor] &- 0x30)
      cursor &+= 1
    }
    guard cursor > first, isNegative ? number == 1 : number <= Self.bulkSizeMax,
      text[first] != 0x30 || cursor == first &+ 1
    else { return nil }
    if cursor < text.count, text[cursor] == 0x0D { cursor &+= 1 }
    guard cursor < text.count, text[cursor] == 0x0A else { return nil }
    offset = cursor &+ 1
    return isNegative ? -1 : number
  }

  /// Parses a bulk string and its line terminator.
  @inline(__always)
  mutating func bulk(requiresCRLF: Bool = false) -> Word? {
    guard let size = header(UInt8(ascii: "$")), size >= 0, size < text.count &- offset,
      let base = text.baseAddress
    else { return nil }
    let word = Word(start: base + offset, count: size)
    var end = offset &+ size
    if text[end] == 0x0D { end &+= 1 } else if requiresCRLF { return nil }
    guard end < text.count, text[end] == 0x0A else { return nil }
    offset = end &+ 1
    return word
  }

  /// Finds the end of the request at the start of `text`.
  static func extent(of text: Word, isAtEnd: Bool) -> StatementExtent {
    var reader = ProtocolReader(text)
    guard let count = reader.header(UInt8(ascii: "*")), count <= wordCountMax else {
      return unfinished(text, isAtEnd)
    }
    for _ in 0..<max(count, 0) {
      guard reader.bulk() != nil else { return unfinished(text, isAtEnd) }
    }
    return .statement(byteCount: reader.offset)
  }

  /// An unparsable request waits for more input. At the end of the input, its first line becomes a
  /// statement, which will be rejected.
  private static func unfinished(_ text: Word, _ isAtEnd: Bool) -> StatementExtent {
    guard isAtEnd else { return .incomplete }
    let end = ByteSearch.firstIndex(of: 0x0A, in: text)
    return .statement(byteCount: end.map { $0 + 1 } ?? text.count)
  }
}
