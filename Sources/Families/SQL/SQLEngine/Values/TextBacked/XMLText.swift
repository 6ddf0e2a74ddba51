import DataFormats
import EngineAPI
import SQLSyntax

/// The `xml` type, which stores its text after checking that it is well-formed.
///
/// No function looks inside a value.
enum XMLText {
  /// - Parameter isDocument: requires exactly one root element, as `SET xmloption = document` does.
  /// - Throws: 2200N, 2200M.
  static func validated(_ text: [UInt8], isDocument: Bool) throws(EngineError) -> [UInt8] {
    let error = EngineError.sql(
      isDocument ? .invalidXMLDocument : .invalidXMLContent,
      isDocument ? "invalid XML document" : "invalid XML content")
    if isWellFormed(text, error) { return text }
    // Content is whatever can stand inside an element, after an optional declaration.
    let hasDeclaration =
      text.starts(with: "<?xml".utf8) && text.dropFirst(5).first.map(ASCII.isSpace) == true
    let start = hasDeclaration ? text.firstIndex(of: UInt8(ascii: ">")).map { $0 + 1 } ?? 0 : 0
    let wrapped = Array(text[..<start]) + Array("<r>".utf8) + text[start...] + Array("</r>".utf8)
    guard !isDocument, isWellFormed(wrapped, error) else { throw error }
    return text
  }

  private static func isWellFormed(_ document: [UInt8], _ error: EngineError) -> Bool {
    let reader = XMLReader(text: document) { _, _ in error }
    do { while try reader.next() != nil {} } catch { return false }
    return true
  }

  /// The text without the encoding in its XML declaration, and without a declaration that only
  /// states defaults.
  static func printed(_ text: [UInt8]) -> [UInt8] {
    guard text.starts(with: "<?xml ".utf8), let end = text.firstIndex(of: UInt8(ascii: ">")) else {
      return text
    }
    let words = text[..<end].split { ASCII.isSpace($0) || "=\"'?".utf8.contains($0) }
      .map { String(decoding: $0, as: UTF8.self) }
    func value(of name: String) -> String? { words.drop { $0 != name }.dropFirst().first }
    let (version, body) = (value(of: "version") ?? "1.0", text[(end + 1)...])
    let standalone = value(of: "standalone").map { " standalone=\"\($0)\"" } ?? ""
    if version == "1.0", standalone.isEmpty {
      return Array(body.dropFirst(body.first == 10 ? 1 : 0))
    }
    return Array("<?xml version=\"\(version)\"\(standalone)?>".utf8) + body
  }
}
