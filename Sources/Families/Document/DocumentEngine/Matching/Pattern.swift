import Core
import RegularExpressions

/// A regular expression with what it can be told by without running it.
///
/// **Source:** PCRE's options as MongoDB 7.0 takes them: `i`, `m`, `s`, `x`, `u`.
struct Pattern {
  /// Compiling does not poll the budget, so its work is bounded. MongoDB's limit is lower.
  private static let sourceSizeBytesMax = 1 << 16

  let source: String
  let options: String
  private let expression: RegularExpression
  /// The text that it stands for, if all of it is plain: `^abc`, `abc`.
  private let literal: [UInt8]
  private let isAnchored: Bool
  private let isLiteral: Bool
  private let budget: StatementBudget?

  /// - Parameter context: its budget can stop a search.
  /// - Throws: code 51091 if it can't be read.
  init(_ source: String, _ options: String, _ context: CommandContext? = nil) throws(EngineError) {
    budget = context?.isInterruptible == true ? context?.budget : nil
    self.source = source
    self.options = options
    guard let settings = RegularExpression.Options(perl: options) else {
      throw .server(51108, "invalid flag in regex options: \(options)")
    }
    if source.utf8.contains(0) {
      throw .server(51109, "Regular expression cannot contain an embedded null byte")
    }
    guard source.utf8.count <= Self.sourceSizeBytesMax else {
      throw .server(51091, "Regular expression is invalid: pattern string is longer than the limit")
    }
    do throws(RegularExpressionFault) {
      expression = try RegularExpression(Array(source.utf8), settings)
    } catch { throw .server(51091, "Regular expression is invalid: \(error)") }
    isAnchored = source.hasPrefix("^")
    let body = Array(source.utf8.dropFirst(isAnchored ? 1 : 0))
    let count = Self.plainCount(body)
    // An `x` would pass over blanks, an `m` look behind each line.
    let isPlain = options.allSatisfy { $0 == "s" || $0 == "u" }
    literal = isPlain ? Array(body.prefix(count)) : []
    isLiteral = isPlain && count == body.count
  }

  /// How many bytes at the start stand for themselves. A quantifier takes the last one with it.
  private static func plainCount(_ body: [UInt8]) -> Int {
    for (index, byte) in body.enumerated() {
      let isPlain = ASCII.isWord(byte) || byte >= 0x80 || " -_:;,@/=&%#'\"!<>~`".utf8.contains(byte)
      if isPlain { continue }
      if body.contains(UInt8(ascii: "|")) { return 0 }
      let takesLast = "*?{".utf8.contains(byte)
      return takesLast ? max(0, index - 1) : index
    }
    return body.count
  }

  /// What every match begins with; nil if that can't be told.
  var prefix: [UInt8]? { isAnchored && !literal.isEmpty ? literal : nil }

  /// Whether whatever begins with ``prefix`` matches.
  var isPrefixOnly: Bool { isAnchored && isLiteral }

  func matches(_ text: UnsafeRawBufferPointer) throws(EngineError) -> Bool {
    if isLiteral {
      return isAnchored ? Self.starts(text, at: 0, with: literal) : Self.contains(text, literal)
    }
    if isAnchored, !literal.isEmpty, !Self.starts(text, at: 0, with: literal) { return false }
    let scalars = Array(String(decoding: text, as: UTF8.self).unicodeScalars)
    do throws(RegularExpressionFault) {
      return try expression.matches(scalars, budget: budget)
    } catch { throw Self.error(error) }
  }

  /// All matches, or the first one.
  func matches(in text: [Unicode.Scalar], limit: Int) throws(EngineError)
    -> [RegularExpression.Match]
  {
    do throws(RegularExpressionFault) {
      return try expression.matches(in: text, limit: limit, budget: budget)
    } catch { throw Self.error(error) }
  }

  var groupCount: Int { expression.groupCount }

  private static func error(_ fault: RegularExpressionFault) -> EngineError {
    if case .stopped(let stop) = fault { return .stopped(stop) }
    return .server(51156, "Error occurred while executing the regular expression: \(fault)")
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
