import Foundation
import Testing

/// Each script in `docs/pictures` names, in lines that begin with `# shows:`, the rows that its
/// picture must have. Redrawing the pictures therefore cannot approve the loss of one.
@Suite struct PictureRowTests {
  private static let folder = DocsPage.root.appending(path: "docs/pictures")
  private static let names =
    ((try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? [])
    .filter { $0.hasSuffix(".txt") }.map { String($0.dropLast(4)) }.sorted()

  @Test(arguments: names)
  func `a picture has the rows that its script names`(name: String) throws {
    func read(_ suffix: String) throws -> String {
      try String(contentsOf: Self.folder.appending(path: name + suffix), encoding: .utf8)
    }
    let prefix = "# shows: "
    let wanted = try read(".txt").split(separator: "\n").filter { $0.hasPrefix(prefix) }
    var text = try read(".svg").replacingOccurrences(
      of: "<[^>]*>", with: " ", options: .regularExpression)
    for (entity, character) in ["&lt;": "<", "&gt;": ">", "&quot;": "\""] {
      text = text.replacingOccurrences(of: entity, with: character)
    }
    // Colors divide a row at any character.
    let shown = text.filter { !$0.isWhitespace }
    #expect(!wanted.isEmpty)
    for line in wanted {
      #expect(shown.contains(line.dropFirst(prefix.count).filter { !$0.isWhitespace }), "\(line)")
    }
  }
}
