import EngineAPI
import Foundation
import Testing

@testable import loupe

/// Checks the families' help pages, and runs their examples in the program as a user types them.
@Suite struct HelpExampleTests {
  /// The pages that have no example, with the reason.
  private static let exceptions: [String: [String]] = [
    "doc": [
      "it",  // Results are paged only at a terminal.
      "db.collection.reIndex()",  // Deprecated in MongoDB.
    ],
    "kv": [
      "QUIT",  // Ends the session.
      "DEBUG", "DEBUG OBJECT", "DEBUG RELOAD",  // Redis refuses them by default.
      "MEMORY MALLOC-STATS",  // Depends on the allocator.
      "FUNCTION DUMP", "FUNCTION RESTORE",  // The payload is binary.
      "ASKING", "MIGRATE",  // Drivers and tools send them while a slot moves.
    ],
  ]

  @Test func `every page has an example, a summary and a unique name`() {
    for family in families {
      let pages: [ManualPage] = family.manual().pages
      let bare = Set(pages.filter(\.examples.isEmpty).map(\.name))
      let unexpected: Set<String> = bare.symmetricDifference(Self.exceptions[family.name] ?? [])
      #expect(unexpected == [], "\(family.name)")
      #expect(Set(pages.map(\.name)).count == pages.count, "\(family.name)")
      for page in pages {
        #expect(page.summary.hasSuffix(".") && !page.group.isEmpty, "\(page.name)")
      }
    }
  }

  @Test(arguments: families.map(\.name))
  func `every example produces its documented output`(name: String) throws {
    let family = try #require(families.first { $0.name == name })
    let home = try ScratchHome()
    var files: [String] = []
    for (index, page) in family.manual().pages.enumerated() where !page.examples.isEmpty {
      let file = "\(index)-\(page.name.filter(\.isLetter)).lesson.md"
      try Data(lesson(of: page, in: name).utf8).write(to: home.url.appending(path: file))
      files.append(file)
    }
    let (status, output) = try home.run(["test"] + files)
    #expect(status == 0, "\(output)")
  }

  /// A page's examples as a lesson, which starts with empty databases.
  private func lesson(of page: ManualPage, in family: String) -> String {
    var lines = [
      "---", "lesson: page", "title: Page", "families: [\(family)]", "---", "```console",
    ]
    for example in page.examples {
      // An example may fail only if it shows its whole output.
      let mark = example.output.hasSuffix("...") ? "" : "? "
      let statement = example.statement.replacingOccurrences(of: "\n", with: "\n...> ")
      lines.append("\(mark)\(family)> \(statement)")
      if !example.output.isEmpty { lines.append(example.output) }
    }
    return (lines + ["```"]).joined(separator: "\n")
  }
}
