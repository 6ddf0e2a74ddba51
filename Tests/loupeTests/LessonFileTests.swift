import Foundation
import Testing

/// A lesson reads only its own folder, and writes nothing to the disk.
@Suite struct LessonFileTests {
  private func play(_ lines: [String]) throws -> (home: ScratchHome, output: String) {
    let lesson =
      "---\nlesson: a\ntitle: A\nfamilies: [sql]\nminutes: 1\n---\n# A\n\n## 1. One\n\n```console\n"
      + lines.map { "sql> \($0)\n" }.joined() + "```\n"
    let home = try ScratchHome([
      "course/a.lesson.md": lesson, "course/own.sql": "SELECT 40 + 2;",
      "private.sql": "SELECT 4700 + 11;", "notes.csv": "mine",
    ])
    try FileManager.default.createSymbolicLink(
      atPath: home.url.path + "/course/link.sql", withDestinationPath: "../private.sql")
    return (home, try home.run(["run", "course/a.lesson.md"]).output)
  }

  @Test(arguments: ["private.sql", "../private.sql", "~/private.sql", "link.sql", "/etc/passwd"])
  func `files outside its folder are not read`(path: String) throws {
    let output = try play(["\\run own.sql", "\\run \(path)"]).output
    #expect(output.contains("42") && !output.contains("4711") && !output.contains("root"))
    #expect(
      output.contains(path == "private.sql" ? "no such file" : "only files in its own folder"))
  }

  @Test func `files that a lesson writes can be read back but never reach the disk`() throws {
    let (home, output) = try play([
      "\\o notes.csv", "SELECT 1;", "\\o", "\\copy (SELECT 1) to ~/notes.csv", "\\save kept",
      "\\dump own.sql", "\\record new.txt", "\\record off",
      "\\export SELECT 4700 + 11 AS n to notes.csv", "\\import notes.csv", "TABLE notes;",
    ])
    #expect(output.contains("4711"), "\(output)")
    #expect(home.text(of: "notes.csv") == "mine")
    #expect(home.text(of: "course/own.sql") == "SELECT 40 + 2;")
    let names = try FileManager.default.subpathsOfDirectory(atPath: home.url.path)
    #expect(names.count == 6, "\(names)")
  }
}
