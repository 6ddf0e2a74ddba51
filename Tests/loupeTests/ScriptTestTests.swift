import Foundation
import Testing

/// One script is a lecture, a test, a draft lesson and a page.
@Suite struct ScriptTestTests {
  private static let script = """
    -- Week 3: <pupils>
    CREATE TABLE pupil AS SELECT 4711 AS id, random() AS r, now() AS at;
    TABLE pupil;
    ! SELECT 1 / 0;
    EXPLAIN (COSTS OFF) SELECT * FROM pupil WHERE id::text = '\(String(repeating: "x", count: 200))!';

    """

  @Test func `a script is compared with the output that --update has kept`() throws {
    let home = try ScratchHome(["week/a.sql": Self.script])
    let missing = try home.run(["test", "week/a.sql"])
    #expect(missing.status == 4 && missing.output.contains("loupe test --update week/a.sql"))
    #expect(try home.run(["test", "--update", "week/a.sql"]).status == 0)
    let expected = try #require(home.text(of: "week/a.sql.expected"))
    #expect(expected.contains("sql> TABLE pupil;") && expected.contains("x!'::text"), "\(expected)")

    // Neither line endings, nor a comment, nor the current folder matter.
    let windows = "\u{FEFF}" + expected.replacing("\n", with: "\r\n")
    let moved = try ScratchHome(["a.sql": "-- New.\n" + Self.script, "a.sql.expected": windows])
    #expect(try moved.run(["test", "."]) == (0, "1 script, 0 failed\n"))

    let changed = try ScratchHome([
      "a.sql": Self.script, "a.sql.expected": expected.replacing(" 4711 |", with: " [..] |"),
    ])
    let (status, diff) = try changed.run(["test", "a.sql", "--junit", "r.xml"])
    #expect(status == 4 && diff.contains("--- a.sql.expected\n"), "\(diff)")
    #expect(diff.contains("@@ -3,7 +3,7 @@") && diff.contains("\n+ 4711 |"), "\(diff)")
    #expect(changed.text(of: "r.xml")?.contains("<failure message=\"the output differs\"") == true)
  }

  @Test func `a script that fails does not pass, and updates nothing`() throws {
    let home = try ScratchHome(["a.sql": "SELECT 1;\nTABLE nothing;\n"])
    let (status, output) = try home.run(["test", "--update", "a.sql"])
    #expect(status == 4 && output.contains("a.sql:2: ERROR 42P01"), "\(output)")
    #expect(home.text(of: "a.sql.expected") == nil)
  }

  @Test func `the family is chosen as by loupe run`() throws {
    let home = try ScratchHome([
      "a.js": "6 * 7\n", "b.txt": "\\cd /\nPING\n", "c.txt": "SELECT :n;\n",
    ])
    #expect(try home.run(["test", "--update", "a.js", "b.txt"]).status == 0)
    try home.run(["test", "--update", "c.txt", "--family", "sql", "--set", "n=5"])
    #expect(home.text(of: "a.js.expected") == "doc> 6 * 7\n42\n")
    #expect(home.text(of: "b.txt.expected")?.hasSuffix("kv> PING\nPONG\n") == true)
    #expect(home.text(of: "c.txt.expected")?.hasPrefix("sql> SELECT 5;") == true)
  }

  @Test(arguments: [
    ["run", "a.sql", "--html", "a.html"], ["-f", "a.sql", "-c", "\\record all a.html"],
  ])
  func `a page's title is the first comment`(arguments: [String]) throws {
    let home = try ScratchHome(["a.sql": "-- =====\n-- Week 3: <pupils>\n-- More.\nSELECT 1;\n"])
    try home.run(arguments)
    #expect(home.text(of: "a.html")?.contains("<h1>Week 3: &lt;pupils&gt;</h1>") == true)
  }

  @Test func `a draft lesson has the comments as text`() throws {
    let comments = [
      "## 7. Step", "```console", "- [ ] Task", "<!-- setup", "<details>", "| a | b |", "> a*b*c",
      "Next: [a](b.lesson.md)", "<code>x</code>",
    ]
    let script =
      comments.map { "-- \($0)\n\n" }.joined()
      + "SELECT 1;\n/* In\n * between. */\n! SELECT 2 / 0;\n-- End."
    let home = try ScratchHome(["a.sql": script])
    let output = try home.run(["-f", "a.sql", "-c", "\\record all a.lesson.md"]).output
    #expect(output.contains("passes loupe test"), "\(output)")
    let shown = try home.run(shell: "printf '\\n\\n\\n' | loupe learn ./a.lesson.md").output
    let lines = shown.split(separator: "\n").map(String.init)
    for comment in comments + ["In between.", "sql> SELECT 2 / 0;", "End."] {
      #expect(lines.contains { $0.hasSuffix(comment) }, "\(comment): \(shown)")
    }
  }
}
