import EngineAPI

/// A wildcard pattern in which `*` matches any text.
///
/// After a later star has matched, an earlier one is never tried again. So matching takes
/// O(pattern × text) time and no memory.
///
/// **Source:** Redis, util.c, stringmatchlen.
public struct Glob: Sendable {
  /// The special characters besides `*`.
  public enum Syntax: Sendable {
    /// No other wildcards, as in Elasticsearch's index and field name patterns.
    case starOnly
    /// `?` for one character and `\` as the escape, as in Lucene's wildcard queries.
    case lucene
    /// `?` for one byte, classes such as `[^a-z]`, and `\` as the escape.
    case redis
  }

  /// Borrowed bytes, so that scanning keys copies nothing.
  public typealias Bytes = UnsafeRawBufferPointer

  public let pattern: String
  private let syntax: Syntax

  public init(_ pattern: String, _ syntax: Syntax = .starOnly) {
    (self.pattern, self.syntax) = (pattern, syntax)
  }

  public func matches(_ text: String) -> Bool { matches(Array(text.utf8)) }

  public func matches(_ text: [UInt8]) -> Bool {
    var pattern = pattern
    return pattern.withUTF8 { pattern in
      text.withUnsafeBytes { Self.matches(Bytes(pattern), $0, syntax) }
    }
  }

  /// - Parameter ignoringCase: folds ASCII letters only.
  /// - Parameter interrupt: once it is set, the result is false and must be discarded.
  public static func matches(
    _ pattern: Bytes, _ text: Bytes, _ syntax: Syntax = .redis, ignoringCase: Bool = false,
    interrupt: InterruptFlag? = nil
  ) -> Bool {
    var patternIndex = 0
    var textIndex = 0
    var starPattern = -1
    var starText = 0
    while textIndex < text.count {
      if patternIndex < pattern.count, pattern[patternIndex] == UInt8(ascii: "*") {
        starPattern = patternIndex
        starText = textIndex
        patternIndex += 1
        continue
      }
      if patternIndex < pattern.count,
        let next = step(pattern, patternIndex, text[textIndex], syntax, ignoringCase)
      {
        textIndex += 1
        while syntax == .lucene, pattern[patternIndex] == UInt8(ascii: "?"), textIndex < text.count,
          UTF8.isContinuation(text[textIndex])
        { textIndex += 1 }
        patternIndex = next
        continue
      }
      guard starPattern >= 0 else { return false }
      starText += 1
      if starText & 0xFF == 0, interrupt?.isSet == true { return false }
      textIndex = starText
      patternIndex = starPattern + 1
    }
    while patternIndex < pattern.count, pattern[patternIndex] == UInt8(ascii: "*") {
      patternIndex += 1
    }
    return patternIndex == pattern.count
  }

  /// The index after an element of the pattern, if that element matches a byte.
  private static func step(
    _ pattern: Bytes, _ index: Int, _ byte: UInt8, _ syntax: Syntax, _ ignoringCase: Bool
  ) -> Int? {
    switch pattern[index] {
    case UInt8(ascii: "?") where syntax != .starOnly:
      return syntax == .lucene && UTF8.isContinuation(byte) ? nil : index + 1
    case UInt8(ascii: "[") where syntax == .redis:
      return matchClass(pattern, index + 1, byte, ignoringCase)
    case UInt8(ascii: "\\") where syntax != .starOnly && index + 1 < pattern.count:
      return same(pattern[index + 1], byte, ignoringCase) ? index + 2 : nil
    default: return same(pattern[index], byte, ignoringCase) ? index + 1 : nil
    }
  }

  private static func matchClass(
    _ pattern: Bytes, _ start: Int, _ byte: UInt8, _ ignoringCase: Bool
  ) -> Int? {
    var index = start
    let isNegated = index < pattern.count && pattern[index] == UInt8(ascii: "^")
    if isNegated { index += 1 }
    var isMatch = false
    while index < pattern.count, pattern[index] != UInt8(ascii: "]") {
      if pattern[index] == UInt8(ascii: "\\"), index + 1 < pattern.count {
        index += 1
        if same(pattern[index], byte, ignoringCase) { isMatch = true }
      } else if index + 2 < pattern.count, pattern[index + 1] == UInt8(ascii: "-") {
        let low = folded(min(pattern[index], pattern[index + 2]), ignoringCase)
        let high = folded(max(pattern[index], pattern[index + 2]), ignoringCase)
        let value = folded(byte, ignoringCase)
        if value >= low && value <= high { isMatch = true }
        index += 2
      } else if same(pattern[index], byte, ignoringCase) {
        isMatch = true
      }
      index += 1
    }
    // An unterminated character class extends to the end of the pattern.
    return isMatch != isNegated ? min(index + 1, pattern.count) : nil
  }

  private static func same(_ a: UInt8, _ b: UInt8, _ ignoringCase: Bool) -> Bool {
    folded(a, ignoringCase) == folded(b, ignoringCase)
  }

  private static func folded(_ byte: UInt8, _ ignoringCase: Bool) -> UInt8 {
    ignoringCase && byte >= 0x41 && byte <= 0x5A ? byte | 0x20 : byte
  }
}
