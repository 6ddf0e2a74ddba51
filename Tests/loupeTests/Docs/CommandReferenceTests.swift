import Foundation
import Testing

@testable import Shell

/// Generates `docs/reference/commands.md` from `\help`. `UPDATE_GOLDEN=1` rewrites the file.
@Suite struct CommandReferenceTests {
  private static let introduction = """
    # Command reference

    Commands start with a backslash and control the workbench rather than one database. This page is
    generated from `\\help`, which shows the same text at the prompt. For a family's own statements,
    type `\\help FAMILY`. For command-line options, see [Scripting](scripting.md).

    """

  @Test func `the command reference matches the help pages`() throws {
    let generated = try reference()
    let file = DocsPage.root.appending(path: "docs/reference/commands.md")
    if ProcessInfo.processInfo.environment["UPDATE_GOLDEN"] == "1" {
      try Data(generated.utf8).write(to: file)
    }
    let isCurrent = try String(contentsOf: file, encoding: .utf8) == generated
    #expect(isCurrent, "run: UPDATE_GOLDEN=1 make test FILTER=loupeTests.CommandReferenceTests")
  }

  private func reference() throws -> String {
    let home = try ScratchHome()
    var index = ["| Topic | Commands |", "| --- | --- |"]
    var sections: [String] = []
    for group in MetaCommand.Group.allCases {
      let title = group.title.prefix(1).uppercased() + group.title.dropFirst()
      let names = MetaCommand.all.filter { $0.group == group }.map(\.name)
      let listed = names.map { "`\\\($0)`" }.joined(separator: " ")
      index.append("| [\(title)](#\(DocsPage.anchor(of: title))) | \(listed) |")
      sections.append("## \(title)\n")
      let (status, output) = try home.run(
        names.flatMap { ["-c", "\\help \\\($0)", "-c", "\\echo END-OF-PAGE"] })
      let pages = output.split(separator: "END-OF-PAGE\n")
      try #require(status == 0 && pages.count == names.count, "\(output)")
      for (name, page) in zip(names, pages) {
        sections.append("### `\\\(name)`\n\n```text\n\(page)```\n")
      }
    }
    return ([Self.introduction] + index + [""] + sections).joined(separator: "\n")
  }
}
