import EngineAPI

/// A statement with its literals factored out, so that statements that differ only in their
/// literals can share a cached plan.
///
///     SELECT name FROM t WHERE id = 42 AND tag = 'x'
///     key       SELECT name FROM t WHERE id = ⟨1⟩ AND tag = ⟨4⟩
///     literals  42 at 33…35, 'x' at 46…49
///
/// Only plain SELECT, INSERT, UPDATE and DELETE statements without comments, dollar quotes or
/// prefixed strings have a shape. All others go through the parser.
public struct StatementShape {
  /// The lexical kind of a literal. Each kind is a distinct byte in the key, so all statements with
  /// the same shape have the same literal types.
  public enum LiteralKind: UInt8, Sendable {
    /// A 32-bit integer.
    case integer = 1
    /// A 64-bit integer.
    case bigInteger = 2
    case numeric = 3
    case string = 4
  }

  /// A literal and its position in the statement text.
  public struct Literal: Sendable {
    public var kind: LiteralKind
    /// The literal's byte offsets in the text, including any quotes.
    public var start: Int
    public var end: Int
    /// The value, if the literal is an integer.
    public var integer: Int64
    /// Whether the string literal contains a doubled quote.
    public var hasQuotes = false
  }

  public private(set) var key: [UInt8] = []
  public private(set) var literals: [Literal] = []

  /// Statements that exceed this length or `literalCountMax` are not worth caching.
  public static let lengthMax = 2000
  public static let literalCountMax = 64

  /// Characters that can start a literal, a comment or a quoted identifier, or that rule out a
  /// shape.
  private static let delimiters = DelimiterSet("0123456789'\"-/$&", hasControls: true)

  public init() {}

  /// Computes the shape of a statement.
  /// - Returns: whether the statement has a shape. If not, ``key`` and ``literals`` are undefined.
  public mutating func read(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
    guard text.count <= Self.lengthMax else { return false }
    var start = 0
    while start < text.count, Self.isBlank(text[start]) { start += 1 }
    guard Self.startsPlannableStatement(text, at: start) else { return false }
    literals.removeAll(keepingCapacity: true)
    let marks = Self.delimiters
    var offset = marks.next(in: text, from: start)
    while offset < text.count {
      guard let end = scanDelimiter(text, at: offset) else { return false }
      offset = marks.next(in: text, from: end)
    }
    guard literals.count <= Self.literalCountMax else { return false }
    while Self.isBlank(text[offset - 1]) { offset -= 1 }
    makeKey(UnsafeRawBufferPointer(text), start..<offset)
    return true
  }

  /// Builds the key. The text between literals is copied verbatim, including whitespace.
  private mutating func makeKey(_ text: UnsafeRawBufferPointer, _ range: Range<Int>) {
    let literals = literals
    key.removeAll(keepingCapacity: true)
    key.append(atMost: range.count) { key in
      var copied = range.lowerBound
      for literal in literals {
        key.put(UnsafeRawBufferPointer(rebasing: text[copied..<literal.start]))
        key.put(literal.kind.rawValue)
        copied = literal.end
      }
      key.put(UnsafeRawBufferPointer(rebasing: text[copied..<range.upperBound]))
    }
  }

  @inline(__always)
  static func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte &- 9 < 5 }

  private static func startsPlannableStatement(_ text: UnsafeBufferPointer<UInt8>, at offset: Int)
    -> Bool
  {
    guard text.count - offset > 6 else { return false }
    func isWord(_ word: StaticString) -> Bool {
      for index in 0..<6 where text[offset + index] | 0x20 != word.utf8Start[index] { return false }
      return !Lexer.continuesName(text[offset + 6])
    }
    return isWord("select") || isWord("insert") || isWord("update") || isWord("delete")
  }

  private mutating func number(_ text: UnsafeBufferPointer<UInt8>, from start: Int) -> Int? {
    var end = start
    var value: Int64 = 0
    while end < text.count, Lexer.isDigit(text[end]) {
      // Up to 18 digits always fit in an `Int64`. Longer numbers are rare and left to the parser.
      guard end - start < 18 else { return nil }
      value = value * 10 + Int64(text[end] & 15)
      end += 1
    }
    var kind: LiteralKind = value < Int64(Int32.max) ? .integer : .bigInteger
    if end < text.count, text[end] == UInt8(ascii: ".") {
      kind = .numeric
      end += 1
      while end < text.count, Lexer.isDigit(text[end]) { end += 1 }
      if end < text.count, text[end] == UInt8(ascii: ".") { return nil }
    }
    // 2147483648 is a bigint, but −2147483648 is an integer.
    if kind == .bigInteger, value <= Int64(Int32.max) + 1 { return nil }
    if end < text.count, Lexer.startsName(text[end]) { return nil }
    literals.append(Literal(kind: kind, start: start, end: end, integer: value))
    return end
  }

  /// - Returns: the end of the construct that starts at the delimiter, or nil if the statement has
  ///   no shape.
  private mutating func scanDelimiter(_ text: UnsafeBufferPointer<UInt8>, at start: Int) -> Int? {
    let (byte, before) = (text[start], text[start - 1])
    let next = start + 1 < text.count ? text[start + 1] : 0
    let isInName = Lexer.continuesName(before) && literals.last?.end != start
    switch byte {
    case UInt8(ascii: "0")...UInt8(ascii: "9"):
      if isInName { return start + 1 }
      return before == UInt8(ascii: ".") ? nil : number(text, from: start)
    // A string with a prefix: E'…', U&'…'.
    case UInt8(ascii: "'") where isInName, UInt8(ascii: "&") where isInName: return nil
    case UInt8(ascii: "'"): return string(text, from: start)
    case UInt8(ascii: "\""):
      var end = start + 1
      while end < text.count, text[end] != byte { end += 1 }
      guard end < text.count else { return nil }
      return end + 1
    case UInt8(ascii: "-") where next == byte, UInt8(ascii: "/") where next == UInt8(ascii: "*"):
      return nil
    case 0..<0x20 where !Self.isBlank(byte), UInt8(ascii: "$") where !isInName: return nil
    default: return start + 1
    }
  }

  private mutating func string(_ text: UnsafeBufferPointer<UInt8>, from start: Int) -> Int? {
    let quote = UInt8(ascii: "'")
    var end = start + 1
    var hasQuotes = false
    while end < text.count {
      if text[end] == quote {
        guard end + 1 < text.count, text[end + 1] == quote else { break }
        hasQuotes = true
        end += 1
      }
      // Non-ASCII text needs UTF-8 validation, so it is left to the parser.
      if text[end] >= 0x80 { return nil }
      end += 1
    }
    guard end < text.count else { return nil }
    // A string literal may continue on the next line.
    var after = end + 1
    while after < text.count, Self.isBlank(text[after]) { after += 1 }
    if after < text.count, text[after] == quote { return nil }
    literals.append(
      Literal(kind: .string, start: start, end: end + 1, integer: 0, hasQuotes: hasQuotes))
    return end + 1
  }
}
