import Foundation
import Testing

/// `--svg`, `\screenshot`, and panes without a terminal.
@Suite struct PictureTests {
  private static let folder = URL(filePath: #filePath).deletingLastPathComponent()
    .appending(path: "../../../docs/pictures").standardized

  @Test func `the manual's screenshots match the program's output`() throws {
    let home = try ScratchHome()
    let script = Self.folder.appending(path: "../../Scripts/pictures").standardized.path
    let result = try home.run(shell: "'\(script)' loupe .")
    #expect(result.status == 0, "\(result.output)")
    let names = try FileManager.default.contentsOfDirectory(atPath: Self.folder.path)
      .filter { $0.hasSuffix(".svg") }
    #expect(names.count >= 6)
    for name in names {
      let saved = try String(contentsOf: Self.folder.appending(path: name), encoding: .utf8)
      let isCurrent = home.text(of: name) == saved
      #expect(isCurrent, "\(name) is out of date; run `make pictures` and look at it")
    }
  }

  @Test func `a picture has statements, results and errors as text, but no password`() throws {
    let home = try ScratchHome([
      "s.sql":
        "SELECT '<b>&' AS x;\nCREATE ROLE ann PASSWORD 'tiger';\n\\timeline\n\\back\nSELECT missing;\n"
    ])
    let result = try home.run(["run", "s.sql", "--svg", "s.svg"])
    #expect(result.status == 1 && result.output.hasPrefix("s.sql:5: ERROR"), "\(result)")
    let svg = try #require(home.text(of: "s.svg"))
    #expect(svg.contains("'&lt;b&gt;&amp;'") && svg.contains("does not exist"))
    #expect(!svg.contains("tiger") && !svg.contains("<b>"))
  }

  @Test func `the panes show the family of the script`() throws {
    let home = try ScratchHome(["s.sql": "CREATE TABLE t (a int);\n"])
    _ = try home.run(["run", "s.sql", "--panes", "--svg", "s.svg"])
    let svg = try #require(home.text(of: "s.svg"))
    #expect(svg.contains("sql&gt;") && !svg.contains("kv&gt;"))
  }

  @Test(
    arguments: ["sql", "doc", "kv", "cql", "cypher", "search", "stream", "queue"],
    ["80x24", "120x35"])
  func `the sample's query and its whole result fit beside a pane`(family: String, size: String)
    throws
  {
    let home = try ScratchHome()
    let advice = try home.run(lines: ["\\sample shop"], ["--family", family])
    let query = try #require(advice.split(separator: "Try:").last).split { $0.isWhitespace }
    let script = "\\sample shop\n\(query.joined(separator: " "))\n"
    try script.write(to: home.url.appending(path: "s.txt"), atomically: true, encoding: .utf8)
    let options = ["--family", family, "--panes", "--size", size, "--svg", "s.svg"]
    #expect(try home.run(["run", "s.txt"] + options).status == 0)
    let svg = try #require(home.text(of: "s.svg"))
    for loss in ["not shown", "hidden", "truncated", "shows the start"] {
      #expect(!svg.contains(loss), "\(loss)")
    }
    #expect(svg.contains(/\[[1-3] [a-z]+\]/), "a pane is shown")
  }

  @Test func `without a terminal, panes act like watch`() throws {
    let home = try ScratchHome()
    let options = ["--clock", "virtual"]
    let watched = try home.run(lines: ["\\watch wal", "SET a 1"], options)
    #expect(try home.run(lines: ["\\pane wal", "SET a 1"], options) == watched)
    let defaults = try home.run(lines: ["\\topology kv raft", "\\screenshot p.svg"], ["--panes"])
    #expect(defaults.contains("─ raft ─") && home.text(of: "p.svg")?.contains("leader") == true)
  }

  @Test(arguments: [
    (["--svg", "a.png", "-c", "PING"], "ends in .svg"), (["--size", "80x24"], "needs --svg"),
    (["--svg", "a.svg", "--size", "3x3"], "COLUMNSxROWS"), (["pipe", "--panes"], "--panes works"),
    (["demo", "--svg", "a.svg"], "draws a script"), (["serve", "--panes"], "needs a terminal"),
    (["-c", "\\pane nothing"], "no view"), (["-c", "\\pane close wal"], "no pane shows"),
    (["-c", "\\panes sessions A A"], "different session names"),
    (["-c", "PING", "--svg", "no/folder/a.svg"], "no/folder"),
  ])
  func `invalid screenshot and pane options are rejected`(arguments: [String], message: String)
    throws
  {
    let result = try ScratchHome().run(arguments)
    #expect(result.status != 0 && result.output.contains(message), "\(result)")
  }
}
