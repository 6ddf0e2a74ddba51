import EngineAPI
import SQLSyntax

/// The text form of `ltree`: labels separated by dots.
enum LabelPath {

  typealias Label = ArraySlice<UInt8>

  /// - Throws: 42601 if `text` is not a valid label path.
  static func parse(_ text: [UInt8]) throws(EngineError) -> [UInt8] {
    var position = 0
    for label in text.isEmpty ? [] : text.split(separator: 46, omittingEmptySubsequences: false) {
      position += label.count
      guard !label.isEmpty else {
        throw .sql(.syntaxError, "ltree syntax error at character \(position + 1)")
      }
      if let wrong = label.firstIndex(where: { !ASCII.isWord($0) && $0 < 0x80 }) {
        throw .sql(.syntaxError, "ltree syntax error at character \(wrong + 1)")
      }
      position += 1
    }
    return text
  }
}
