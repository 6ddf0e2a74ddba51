import EngineAPI
import SQLSyntax

/// SQL's SIMILAR TO patterns, rewritten as regular expressions.
///
/// **Source:** PostgreSQL 15, regexp.c: similar_escape_internal.
struct SimilarPattern {
  private var result: [UInt8] = Array("^(?:".utf8)
  /// The bracket nesting depth, or 0 outside brackets.
  private var bracketDepth = 0
  /// 1 right after an opening bracket, and 2 after a caret that follows it. In both states, a
  /// closing bracket is literal.
  private var bracketStart = 0
  /// The number of separators (the escape character followed by a double quote) seen so far.
  private var separatorCount = 0

  /// - Parameter escape: the escape character; empty for none.
  /// - Throws: 22025 for an invalid escape string, or 2200C for more than two separators.
  static func regularExpression(_ pattern: [UInt8], escape: [UInt8] = [UInt8(ascii: "\\")])
    throws(EngineError) -> [UInt8]
  {
    guard UTF8Text.characterCount(escape) <= 1 else {
      throw .sql(
        .invalidEscapeSequence, "invalid escape string",
        hint: "Escape string must be empty or one character.")
    }
    var rewriting = SimilarPattern()
    var offset = 0
    while offset < pattern.count {
      if !escape.isEmpty, pattern[offset...].starts(with: escape) {
        offset += escape.count
        if offset < pattern.count {
          try rewriting.addEscaped(pattern[offset])
          offset += 1
        }
      } else {
        rewriting.add(pattern[offset])
        offset += 1
      }
    }
    return rewriting.result + Array(")$".utf8)
  }

  private mutating func addEscaped(_ byte: UInt8) throws(EngineError) {
    guard byte == UInt8(ascii: "\""), bracketDepth == 0 else {
      // Any character may be escaped, which also gives access to classes such as \d.
      result += [UInt8(ascii: "\\"), byte]
      bracketStart = 3
      return
    }
    // The part before the first separator is non-greedy, and the middle part is greedy.
    switch separatorCount {
    case 0: result += Array("){1,1}?(".utf8)
    case 1: result += Array("){1,1}(?:".utf8)
    default:
      throw .sql(
        .invalidUseOfEscapeCharacter,
        "SQL regular expression may not contain more than two escape-double-quote separators")
    }
    separatorCount += 1
  }

  private mutating func add(_ byte: UInt8) {
    if bracketDepth > 0 { return addInBrackets(byte) }
    switch byte {
    case UInt8(ascii: "["):
      result.append(byte)
      (bracketDepth, bracketStart) = (1, 1)
    case UInt8(ascii: "%"): result += Array(".*".utf8)
    case UInt8(ascii: "_"): result.append(UInt8(ascii: "."))
    case UInt8(ascii: "("): result += Array("(?:".utf8)
    case UInt8(ascii: "\\"), UInt8(ascii: "."), UInt8(ascii: "^"), UInt8(ascii: "$"):
      result += [UInt8(ascii: "\\"), byte]
    default: result.append(byte)
    }
  }

  private mutating func addInBrackets(_ byte: UInt8) {
    if byte == UInt8(ascii: "\\") { result.append(byte) }
    result.append(byte)
    if byte == UInt8(ascii: "]"), bracketStart > 2 {
      bracketDepth -= 1
    } else if byte == UInt8(ascii: "[") {
      bracketDepth += 1
    }
    bracketStart = byte == UInt8(ascii: "^") ? bracketStart + 1 : 3
  }
}
