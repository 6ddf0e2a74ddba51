import EngineAPI
import RegularExpressions

/// A PCRE pattern with its literal prefix, which gives index bounds and a fast path.
///
/// **Source:** MongoDB 7.0, `$regex`. **Differs:** a query that reaches the match limit fails,
/// where MongoDB treats the document as not matching.
struct Pattern {
  private static let sourceSizeBytesMax = 1 << 16

  let source: String
  let options: String
  private let expression: PCREPattern
  /// The literal text at the start of the pattern: `abc` for both `^abc` and `abc`.
  private let literal: [UInt8]
  private let isAnchored: Bool
  private let isLiteral: Bool
  private let context: CommandContext?

  private var budget: StatementBudget? { context?.isInterruptible == true ? context?.budget : nil }

  /// - Parameter context: supplies the statement budget, which can interrupt a search.
  /// - Parameter name: the aggregation operator, which has its own error for an invalid pattern.
  init(
    _ source: String, _ options: String, _ context: CommandContext? = nil,
    operator name: String? = nil
  ) throws(EngineError) {
    func invalid(_ reason: String) -> EngineError {
      name.map { .server(51111, "Invalid Regex in \($0): \(reason)") }
        ?? .server(51091, "Regular expression is invalid: \(reason)")
    }
    self.context = context
    self.source = source
    self.options = options
    guard options.allSatisfy("imsxu".contains) else {
      throw .server(51108, "invalid flag in regex options: \(options)")
    }
    if source.utf8.contains(0) {
      throw .server(51109, "Regular expression cannot contain an embedded null byte")
    }
    guard source.utf8.count <= Self.sourceSizeBytesMax else {
      throw invalid("pattern string is longer than the limit")
    }
    do throws(RegularExpressionError) {
      expression = try PCREPattern(source, .pcre, flags: options)
    } catch {
      // A validator that an earlier release stored may have `\u0041` or an unbounded lookbehind.
      guard context?.isInterruptible == false,
        let stored = try? PCREPattern(source, .java, flags: options + "du")
      else { throw invalid(error.message) }
      expression = stored
    }
    isAnchored = source.hasPrefix("^")
    let body = Array(source.utf8.dropFirst(isAnchored ? 1 : 0))
    let count = Self.literalPrefixLength(body)
    // Options `x` (ignores whitespace) and `m` (`^` matches on every line) rule out a literal
    // prefix.
    let isPlain = options.allSatisfy { $0 == "s" || $0 == "u" }
    literal = isPlain ? Array(body.prefix(count)) : []
    isLiteral = isPlain && count == body.count
  }

  /// The length in bytes of the literal prefix, excluding a last character that has a quantifier.
  private static func literalPrefixLength(_ body: [UInt8]) -> Int {
    for (index, byte) in body.enumerated() {
      let isPlain = ASCII.isWord(byte) || byte >= 0x80 || " -_:;,@/=&%#'\"!<>~`".utf8.contains(byte)
      if isPlain { continue }
      if body.contains(UInt8(ascii: "|")) { return 0 }
      // A quantifier also applies across a comment or an empty `\Q\E`.
      let marks = ["*", "?", "{", "(?#", "\\E", "\\Q"]
      guard marks.contains(where: { body[index...].starts(with: $0.utf8) }) else { return index }
      return body[..<index].lastIndex { !UTF8.isContinuation($0) } ?? 0
    }
    return body.count
  }

  /// The prefix that every matching string starts with, or nil if there is no known prefix.
  var prefix: [UInt8]? { isAnchored && !literal.isEmpty ? literal : nil }

  func matches(_ text: UnsafeRawBufferPointer) throws(EngineError) -> Bool {
    if isLiteral {
      return isAnchored ? Self.starts(text, at: 0, with: literal) : Self.contains(text, literal)
    }
    if isAnchored, !literal.isEmpty, !Self.starts(text, at: 0, with: literal) { return false }
    do throws(RegularExpressionError) {
      return try !expression.matches(in: text, limit: 1, budget: budget).isEmpty
    } catch { throw Self.error(error) }
  }

  /// Returns up to `limit` matches in `text`.
  func matches(in text: [UInt8], limit: Int) throws(EngineError) -> [PCREPattern.Match] {
    do throws(RegularExpressionError) {
      return try expression.matches(in: text, limit: limit, budget: budget)
    } catch { throw Self.error(error) }
  }

  private static func error(_ fault: RegularExpressionError) -> EngineError {
    if case .stopped(let stop) = fault { return .stopped(stop) }
    return .server(51156, "Error occurred while executing the regular expression: \(fault.message)")
  }

  private static func starts(_ text: UnsafeRawBufferPointer, at start: Int, with word: [UInt8])
    -> Bool
  {
    guard start + word.count <= text.count else { return false }
    for index in 0..<word.count where text[start + index] != word[index] { return false }
    return true
  }

  private static func contains(_ text: UnsafeRawBufferPointer, _ word: [UInt8]) -> Bool {
    guard let first = word.first else { return true }
    guard text.count >= word.count else { return false }
    if word.count > SubstringSearch.shortCountMax {
      return SubstringSearch.firstIndex(of: word, in: Array(text), from: 0) != nil
    }
    for start in 0...(text.count - word.count)
    where text[start] == first && starts(text, at: start, with: word) { return true }
    return false
  }
}
