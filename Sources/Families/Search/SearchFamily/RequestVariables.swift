import EngineAPI
import Workbench

/// Finds script variables in a request. A value is percent-encoded in the URL, a JSON string in the
/// body, and a shell word in a curl command.
enum RequestVariables {
  private static let comments: [WordSyntax.Enclosure] = [
    .init("#", "\n"), .init("//", "\n"), .init("/*", "*/"),
  ]
  private static let body = WordSyntax(
    .json, enclosures: [.init("\"\"\"", "\"\"\""), .doubleQuotes] + comments, rules: [.embedsJSON])
  private static let url = WordSyntax(
    .init(literal: { $0.utf8.map(percentEncoded).joined() }), enclosures: [.doubleQuotes])
  private static let curl = WordSyntax(
    .init(literal: { "'" + VariableSite.Quoting.replacing(["'": "'\"'\"'"], in: $0) + "'" }),
    rules: [.hasEscapes])

  static func sites(in text: [UInt8]) -> [VariableSite] {
    let request = WordSyntax.body(of: text, comments: comments)
    if request.starts(with: "curl ".utf8) { return curl.sites(in: request) }
    let end = request.drop { !ASCII.isSpace($0) }.drop(while: ASCII.isSpace)
      .drop { !ASCII.isSpace($0) }.startIndex
    return url.sites(in: request[..<end]) + body.sites(in: request[end...])
  }

  private static func percentEncoded(_ byte: UInt8) -> String {
    if ASCII.isWord(byte) || "-.".utf8.contains(byte) { return String(Unicode.Scalar(byte)) }
    return (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
  }
}
