import EngineAPI

/// What a statement says apart from its literals, so that statements that differ in them alone can
/// share one plan.
///
///     SELECT name FROM t WHERE id = 42 AND tag = 'x'
///     key       SELECT name FROM t WHERE id = ⟨1⟩ AND tag = ⟨4⟩
///     literals  42 at 33…35, 'x' at 46…49
///
/// Only plain SELECT, INSERT, UPDATE and DELETE have a shape, without comments, dollar quotes or
/// strings with a prefix: what is rare is parsed as ever.
public struct StatementShape {
  /// How a literal is written; each kind has a byte of its own in the key, so that the types that
  /// follow from the literals are the same for all statements of a shape.
  public enum LiteralKind: UInt8, Sendable {
    /// An integer of 32 bits.
    case integer = 1
    /// An integer of 64 bits.
    case bigInteger = 2
    case numeric = 3
    case string = 4
  }

  /// A literal and where it stands.
  public struct Literal: Sendable {
    public var kind: LiteralKind
    /// Offsets in the text, with the quotes.
    public var start: Int
    public var end: Int
    /// Of an integer.
    public var integer: Int64
    /// Whether a string has a doubled quote in it.
    public var hasQuotes = false
  }

  public private(set) var key: [UInt8] = []
  public private(set) var literals: [Literal] = []

  /// Longer texts and more literals than these are not worth remembering.
  public static let lengthMax = 2000
  public static let literalCountMax = 64

  /// What may begin a literal, a comment or a name in quotes, or leave a statement no shape.
  private static let marks = MarkSet("0123456789'\"-/$&", hasControls: true)

  public init() {}

  /// Finds the shape of a statement.
  /// - Returns: whether it has one; if not, ``key`` and ``literals`` mean nothing.
  public mutating func read(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
    guard text.count <= Self.lengthMax else { return false }
    var start = 0
    while start < text.count, Self.isBlank(text[start]) { start += 1 }
    guard Self.isPlanned(text, at: start) else { return false }
    literals.removeAll(keepingCapacity: true)
    let marks = Self.marks
    var place = marks.next(in: text, from: start)
    while place < text.count {
      guard let end = mark(text, at: place) else { return false }
      place = marks.next(in: text, from: end)
    }
    guard literals.count <= Self.literalCountMax else { return false }
    while Self.isBlank(text[place - 1]) { place -= 1 }
    makeKey(UnsafeRawBufferPointer(text), start..<place)
    return true
  }

  /// What stands between literals is copied in one piece, blanks and all.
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

  private static func isPlanned(_ text: UnsafeBufferPointer<UInt8>, at place: Int) -> Bool {
    guard text.count - place > 6 else { return false }
    func isWord(_ word: StaticString) -> Bool {
      for index in 0..<6 where text[place + index] | 0x20 != word.utf8Start[index] { return false }
      return !Lexer.continuesName(text[place + 6])
    }
    return isWord("select") || isWord("insert") || isWord("update") || isWord("delete")
  }

  private mutating func number(_ text: UnsafeBufferPointer<UInt8>, from start: Int) -> Int? {
    var end = start
    var value: Int64 = 0
    while end < text.count, Lexer.isDigit(text[end]) {
      // Eighteen digits always fit; longer numbers are rare.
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

  /// - Returns: where what begins with a mark ends; nil if the statement has no shape.
  private mutating func mark(_ text: UnsafeBufferPointer<UInt8>, at start: Int) -> Int? {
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
      // What is not ASCII has to be checked.
      if text[end] >= 0x80 { return nil }
      end += 1
    }
    guard end < text.count else { return nil }
    // A string may go on on the next line.
    var after = end + 1
    while after < text.count, Self.isBlank(text[after]) { after += 1 }
    if after < text.count, text[after] == quote { return nil }
    literals.append(
      Literal(kind: .string, start: start, end: end + 1, integer: 0, hasQuotes: hasQuotes))
    return end + 1
  }
}
