import EngineAPI
import Workbench

/// A string in double quotes, in a language that reads it as a name: `name = "Novel"`.
enum QuotedValue {
  private static let quote = UInt8(ascii: "\"")
  /// The longest value that the hint repeats.
  private static let shownSizeBytesMax = 40

  /// Advice on quotes, after the error's own hint if it has one.
  /// - Returns: nil if no such string has caused the error.
  static func hint(for error: EngineError, in statement: String, of family: Family?) -> String? {
    guard let span = error.span, statement.utf8.contains(quote),
      let site = family?.shellSupport.quotedValueSite(error)
    else { return nil }
    let bytes = Array(statement.utf8)
    let end = min(max(0, site == .atError ? span.end : span.start), bytes.count)
    guard let token = quotedToken(endingAt: trimmedEnd(of: bytes[..<end]), in: bytes),
      site == .beforeError || token.lowerBound == span.start
    else { return nil }
    // A name is likelier, unless the token is compared with something or is in a list of values.
    let earlier = bytes[..<trimmedEnd(of: bytes[..<token.lowerBound])]
    let words = String(decoding: earlier, as: UTF8.self).lowercased().split { !$0.isLetter }
    let hasList = site == .beforeError || words.contains { ["values", "in"].contains($0) }
    let introducers = hasList ? "=<>(,:[{+" : "=<>"
    guard introducers.utf8.contains(earlier.last ?? 0) || words.last?.hasSuffix("like") == true
    else { return nil }
    let value = String(decoding: bytes[token].dropFirst().dropLast(), as: UTF8.self)
      .replacing("\"\"", with: "\"").replacing("'", with: "''")
    let example = value.utf8.count <= shownSizeBytesMax ? ": '\(value)'" : "."
    let advice = "Double quotes enclose a name. For a string, use single quotes\(example)"
    return error.hint.map { "\($0) \(advice)" } ?? advice
  }

  private static func trimmedEnd(of bytes: ArraySlice<UInt8>) -> Int {
    bytes.lastIndex { !Whitespace.contains($0) }.map { $0 + 1 } ?? 0
  }

  /// The range of a token in double quotes, inside which a quote is doubled.
  private static func quotedToken(endingAt end: Int, in bytes: [UInt8]) -> Range<Int>? {
    guard end > 0, bytes[end - 1] == quote else { return nil }
    var rest = bytes[..<(end - 1)]
    while let index = rest.lastIndex(of: quote) {
      guard index > 0, bytes[index - 1] == quote else { return index..<end }
      rest = bytes[..<(index - 1)]
    }
    return nil
  }
}
