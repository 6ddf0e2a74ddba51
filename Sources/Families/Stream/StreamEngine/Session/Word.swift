import EngineAPI
import TextAnalysis

/// One word of a statement.
struct Word: Equatable, Sendable {
  var bytes: [UInt8]
  /// Whether the word starts with a quote, in which case it is never parsed as an option.
  var isQuoted = false
  /// The word's range in the statement, in UTF-8 offsets; empty for pre-split words.
  var span = 0..<0

  var text: String { String(decoding: bytes, as: UTF8.self) }
}

/// Splits a statement into words, with a shell's quotes and backslashes.
enum WordSplitter {
  /// - Throws: `IllegalArgumentException` for a quote or bracket that is not closed.
  static func words(of text: [UInt8]) throws(EngineError) -> [Word] {
    func isQuote(at offset: Int) -> Bool { "'\"".utf8.contains(text[offset]) }
    var splitter = CommandLineSplitter(text, .shell)
    var words: [Word] = []
    while let word = splitter.next() {
      let isQuoted = isQuote(at: word.range.lowerBound)
      guard isQuoted || !word.bytes.isEmpty else { continue }
      words.append(Word(bytes: word.bytes, isQuoted: isQuoted, span: word.range))
    }
    guard let start = splitter.unclosedOffset else { return words }
    var error = EngineError.usage("\(isQuote(at: start) ? "a quote" : "a bracket") is not closed")
    error.span = SourceSpan(start..<text.count)
    throw error
  }
}
