import DataFormats
import EngineAPI

/// The `xml` type, which stores its text after checking tags, attributes and nesting.
///
/// Entity references are not checked, and no function looks inside a value.
enum XMLText {
  /// - Parameter isDocument: requires exactly one root element, as `SET xmloption = document` does.
  /// - Throws: 2200N, 2200M.
  static func validated(_ text: [UInt8], isDocument: Bool) throws(EngineError) -> [UInt8] {
    let error = EngineError.sql(
      isDocument ? "2200M" : "2200N", isDocument ? "invalid XML document" : "invalid XML content")
    let reader = XMLReader(checking: text) { _, _ in error }
    var rootCount = 0
    while let event = try reader.next() {
      if event == .open {
        rootCount += 1
        try reader.skipElement()
      } else if isDocument, !reader.text.allSatisfy(ASCII.isSpace) {
        throw error
      }
    }
    guard !isDocument || rootCount == 1 else { throw error }
    return text
  }
}
