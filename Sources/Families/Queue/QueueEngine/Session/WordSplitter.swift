import EngineAPI
import TextAnalysis

/// Splits a line into words, so that a line written for `rabbitmqadmin` can be pasted.
enum WordSplitter {
  typealias Word = CommandLineSplitter.Word

  /// Splits a line into words. The last word may have an unclosed quote or bracket.
  static func words(of line: [UInt8]) -> (words: [Word], isComplete: Bool) {
    var splitter = CommandLineSplitter(line, .hexadecimal)
    var words: [Word] = []
    words.reserveCapacity(8)
    while let word = splitter.next() { words.append(word) }
    return (words, splitter.unclosedOffset == nil)
  }

  /// - Throws: a `syntax` error if a quote or a bracket is not closed.
  static func split(_ line: [UInt8]) throws(EngineError) -> [[UInt8]] {
    let (words, isComplete) = words(of: line)
    guard isComplete else {
      let start = words.last?.range.lowerBound ?? 0
      throw EngineError(
        "syntax", .syntax, "a quote or a bracket is not closed",
        at: SourceSpan(start..<line.count), hint: "Quote any text that begins with { or [.")
    }
    let isQuoted = words.count > 2 && "'\"".utf8.contains(line[words[2].range.lowerBound])
    return isQuoted ? Call.protectingBody(in: words.map(\.bytes)) : words.map(\.bytes)
  }
}
