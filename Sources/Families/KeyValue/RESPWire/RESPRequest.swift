import EngineAPI

/// Finds the end of a RESP array request. It resumes where it stopped, so a request that arrives in
/// pieces is scanned only once.
struct RESPRequest {
  /// Redis's limits on a header line, the argument count and the argument size.
  private static let lineSizeMax = 64 << 10
  private static let wordCountMax = 1 << 20
  private static let wordSizeMax = 512 << 20

  private var offset = 0
  /// The number of arguments still to read, or nil until the array header has been read.
  private var wordsLeft: Int?
  /// Whether the request is an empty array, which Redis ignores.
  private(set) var isEmpty = false

  /// Whether a part of the request has been read.
  var isStarted: Bool { wordsLeft != nil }

  /// - Parameter input: the previous input, with any new bytes appended.
  /// - Returns: the request's size, or nil if it is incomplete.
  mutating func extent(in input: Span<UInt8>) throws(EngineError) -> Int? {
    if wordsLeft == nil {
      guard let count = try number(in: input, "mbulk count", "multibulk", Self.wordCountMax) else {
        return nil
      }
      (wordsLeft, isEmpty) = (count, count <= 0)
    }
    while let left = wordsLeft, left > 0 {
      let start = offset
      guard start < input.count else { return nil }
      guard input[start] == UInt8(ascii: "$") else {
        throw Self.protocolError("expected '$', got '\(Character(Unicode.Scalar(input[start])))'")
      }
      guard let size = try number(in: input, "bulk count", "bulk", Self.wordSizeMax) else {
        return nil
      }
      guard size >= 0 else { throw Self.protocolError("invalid bulk length") }
      guard offset + size + 2 <= input.count else {
        offset = start
        return nil
      }
      offset += size + 2
      wordsLeft = left - 1
    }
    return offset
  }

  /// The words of a request that ``extent(in:)`` has found complete.
  static func words(of request: Span<UInt8>) -> [[UInt8]] {
    var rest = request.withUnsafeBufferPointer { Array($0) }.drop { $0 != 0x0A }.dropFirst()
    var words: [[UInt8]] = []
    while let end = rest.firstIndex(of: 0x0A),
      let size = Int(String(decoding: rest[..<end].filter(ASCII.isDigit), as: UTF8.self))
    {
      words.append(Array(rest[(end + 1)...].prefix(size)))
      rest = rest[(end + 1)...].dropFirst(size + 2)
    }
    return words
  }

  /// Parses a header line: a type byte followed by a number.
  /// - Returns: nil if the line is incomplete.
  @inline(__always)
  private mutating func number(
    in input: Span<UInt8>, _ line: StaticString, _ name: StaticString, _ largest: Int
  ) throws(EngineError) -> Int? {
    var (cursor, number, isNumber) = (offset + 1, 0, true)
    let isNegative = cursor < input.count && input[cursor] == UInt8(ascii: "-")
    if isNegative { cursor += 1 }
    let start = cursor
    while cursor < input.count, input[cursor] != 0x0A {
      let digit = input[cursor] &- UInt8(ascii: "0")
      if digit < 10, number <= largest {
        number = number * 10 + Int(digit)
      } else if input[cursor] != 0x0D || cursor == start {
        isNumber = false
      }
      cursor += 1
      if cursor - offset > Self.lineSizeMax { throw Self.protocolError("too big \(line) string") }
    }
    guard cursor < input.count else { return nil }
    guard isNumber, cursor > start, number <= largest else {
      throw Self.protocolError("invalid \(name) length")
    }
    offset = cursor + 1
    return isNegative ? -number : number
  }

  private static func protocolError(_ text: String) -> EngineError {
    EngineError("ERR", .syntax, "ERR Protocol error: \(text)")
  }
}
