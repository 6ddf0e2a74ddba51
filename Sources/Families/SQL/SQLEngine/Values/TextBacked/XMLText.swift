import DataFormats
import EngineAPI
import SQLSyntax

/// The `xml` type, which stores its text after checking tags, attributes, nesting and references.
///
/// No function looks inside a value.
enum XMLText {
  /// - Parameter isDocument: requires exactly one root element, as `SET xmloption = document` does.
  /// - Throws: 2200N, 2200M.
  static func validated(_ text: [UInt8], isDocument: Bool) throws(EngineError) -> [UInt8] {
    let error = EngineError.sql(
      isDocument ? .invalidXMLDocument : .invalidXMLContent,
      isDocument ? "invalid XML document" : "invalid XML content")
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
    guard !isDocument || rootCount == 1, hasValidReferences(text),
      text.allSatisfy({ $0 >= 0x20 || [9, 10, 13].contains($0) })
    else { throw error }
    return text
  }

  /// Whether each `&` outside comments, CDATA and processing instructions begins a reference. A
  /// document type may define entities, so any name is accepted after one.
  private static func hasValidReferences(_ text: [UInt8]) -> Bool {
    let sections = [("<!--", "-->"), ("<![CDATA[", "]]>"), ("<?", "?>")]
    var (rest, hasDocumentType) = (text[...], false)
    while let start = rest.firstIndex(where: { "<&".utf8.contains($0) }) {
      rest = rest[start...]
      if let (_, end) = sections.first(where: { rest.starts(with: $0.0.utf8) }) {
        rest = rest[(rest.indices.first { rest[$0...].starts(with: end.utf8) } ?? rest.endIndex)...]
        continue
      }
      if rest.starts(with: "<!DOCTYPE".utf8) { hasDocumentType = true }
      guard rest.popFirst() == UInt8(ascii: "&") else { continue }
      let name = rest.prefix { ASCII.isWord($0) || $0 >= 0x80 || "#-.:".utf8.contains($0) }
      guard rest.dropFirst(name.count).first == UInt8(ascii: ";"),
        hasDocumentType || isPredefined(String(decoding: name, as: UTF8.self))
      else { return false }
    }
    return true
  }

  private static func isPredefined(_ name: String) -> Bool {
    guard name.hasPrefix("#") else { return ["amp", "lt", "gt", "quot", "apos"].contains(name) }
    let code =
      name.hasPrefix("#x") ? UInt32(name.dropFirst(2), radix: 16) : UInt32(name.dropFirst())
    return code.map { Unicode.Scalar($0) != nil && ($0 >= 0x20 || [9, 10, 13].contains($0)) }
      ?? false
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
