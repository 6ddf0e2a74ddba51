import Foundation
import Testing

/// A Markdown page of the manual, split into prose and fenced blocks.
struct DocsPage: CustomTestStringConvertible {
  struct Fence {
    /// The language tag after the opening backticks.
    var language: String
    /// The block's line indexes in the page, excluding the fence lines.
    var range: Range<Int>
  }

  static let root = URL(filePath: #filePath).deletingLastPathComponent()
    .appending(path: "../../..").standardized

  /// The page's path relative to the repository root.
  let path: String
  let lines: [String]
  private(set) var fences: [Fence] = []

  init(_ path: String) throws {
    self.path = path
    lines = try String(contentsOf: Self.root.appending(path: path), encoding: .utf8)
      .components(separatedBy: "\n")
    var opening: Int?
    for (index, line) in lines.enumerated() where line.hasPrefix("```") {
      if let start = opening {
        fences.append(Fence(language: String(lines[start].dropFirst(3)), range: start + 1..<index))
      }
      opening = opening == nil ? index : nil
    }
  }

  /// The pages in `docs` and at the top of the repository.
  static func all() throws -> [DocsPage] {
    let top = try FileManager.default.contentsOfDirectory(atPath: root.path)
    let docs = try FileManager.default.subpathsOfDirectory(atPath: root.path + "/docs")
    return try (top + docs.map { "docs/\($0)" }).filter { $0.hasSuffix(".md") }.sorted()
      .map(DocsPage.init)
  }

  var testDescription: String { path }

  /// The lines outside fences.
  var prose: [String] {
    lines.indices.filter { index in !fences.contains { $0.range.contains(index) } }
      .map { lines[$0] }
  }

  /// The targets of links within the repository: a file, and a heading's anchor if there is one.
  var links: [(file: URL, anchor: String?)] {
    let own = Self.root.appending(path: path)
    let text = prose.joined(separator: " ").replacing(/`[^`]*`/, with: "")
    return text.matches(of: /\]\(([^):# ]*)(?:#([^) ]*))?\)/).map { match in
      let file = own.deletingLastPathComponent().appending(path: match.1).standardized
      return (match.1.isEmpty ? own : file, match.2.map(String.init))
    }
  }

  var anchors: [String] {
    prose.filter { $0.hasPrefix("#") }.map {
      Self.anchor(of: String($0.drop { "# ".contains($0) }))
    }
  }

  /// The anchor that code hosts derive from a heading.
  static func anchor(of heading: String) -> String {
    heading.lowercased().filter { $0.isLetter || $0.isNumber || " -_".contains($0) }
      .replacing(" ", with: "-")
  }
}
