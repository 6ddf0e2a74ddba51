import EngineAPI
import TextAnalysis

/// One word of a statement.
struct Word: Equatable, Sendable {
  var bytes: [UInt8]
  /// It begins with a quote, so it is no option, whatever stands in it.
  var isQuoted = false
  /// Where it stands, in UTF-8 offsets; empty for words that came split.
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
