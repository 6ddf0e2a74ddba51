import Foundation
import TestKit
import Testing

/// The files of `\record all`, `--html` and `--cast`.
struct RecordingFileTests {
  private static let script = """
    # A <b>comment</b> </script>
    sql CREATE TABLE t AS SELECT random() AS v, '</script><img src=x>' AS note;
    sql CREATE ROLE ann PASSWORD 'Sesame';
    sql TABLE t;

    """

  @Test func `a sitting under a load at a terminal replays with the same figures`() throws {
    for seed in Effort.seeds(1).prefix(12) {
      let home = try ScratchHome()
      let terminal = try home.start(
        "exec \"$LOUPE\" --no-history", screen: VirtualScreen(columns: 120, rows: 50))
      try terminal.type("", until: "kv>")
      let topology = ["sentinel", "standalone", "raft"][Int(seed % 3)]
      terminal.send("\\topology \(topology)\r\\load 20/s INCR n\r")
      for line in ["\\stop n1", "GTE n", "\\advance 8s", "XADD log * a 1", "\\load off"] {
        _ = terminal.wait(upToMilliseconds: 200) { _ in false }
        terminal.send(line + "\r")
      }
      terminal.send("\\o seen.txt\r\\format tsv\rGET n\rXRANGE log - +\r\\o\r")
      terminal.send("\\panes off\r\\record all kept.txt\r")
      // The lines before it simulate a failover of 30 seconds, which is slow on a busy machine.
      try #require(terminal.wait(upToMilliseconds: 60_000) { $0.text.joined().contains("Wrote") })
      let seen = try #require(home.text(of: "seen.txt"))
      let (status, output) = try home.run(shell: "rm seen.txt; loupe run kept.txt")
      #expect(
        status == 0 && home.text(of: "seen.txt") == seen, "\(home.text(of: "kept.txt") ?? output)")
    }
  }

  @Test(arguments: [
    ["run", "a.txt", "--html", "a.html"], ["-f", "a.txt", "-c", "\\record all a.html"],
  ])
  func `a page keeps text as text, and has no password`(arguments: [String]) throws {
    let home = try ScratchHome(["a.txt": Self.script])
    #expect(try home.run(arguments).status == 0)
    let page = try #require(home.text(of: "a.html"))
    #expect(page.contains("A &lt;b&gt;comment") && page.contains("&lt;img src=x&gt;"))
    #expect(!page.contains("<img") && !page.contains("Sesame") && !page.contains("://"))
    #expect(page.components(separatedBy: "</script>").count == 4)
  }

  @Test func `a draft lesson is written afterward, and passes`() throws {
    let home = try ScratchHome()
    let race = ["\\race", "sql/A UPDATE t SET n = 2;", "sql/B UPDATE t SET n = 3;", "\\race end"]
    let output = try home.run(
      lines: ["sql", "CREATE TABLE t AS SELECT 4711 AS n;", "TABLE t;"] + race + [
        "\\compare default vs serializable", "sql/A DELETE FROM t;", "\\record all a.lesson.md",
      ])
    #expect(output.contains("passes loupe test"), "\(output)")
    #expect(home.text(of: "a.lesson.md")?.contains("\n 4711\n") == true)
  }

  @Test func `the new keywords yield to what they meant`() throws {
    let home = try ScratchHome(["last": "kv/A INCR n\nkv/B INCRBY n 4711\n"])
    let output = try home.run(lines: [
      "\\record all", "\\compare default vs raft last", "\\record off",
    ])
    #expect(output.contains("4712") && home.text(of: "all")?.contains("raft last") == true)
  }

  @Test func `a script is recorded as an asciicast`() throws {
    let home = try ScratchHome(["a.txt": Self.script])
    let (status, output) = try home.run(["run", "a.txt", "--seed", "1", "--cast", "a.cast"])
    #expect(try status == 0 && output == home.run(["run", "a.txt", "--seed", "1"]).output)
    let events = try #require(home.text(of: "a.cast")).split(separator: "\n").dropFirst().map {
      try JSONSerialization.jsonObject(with: Data($0.utf8)) as? [Any]
    }
    let shown = events.compactMap { $0?.last as? String }.joined()
    #expect(shown.contains("sql> TABLE t;\r\nv\tnote") && !shown.contains("Sesame"), "\(shown)")
  }
}
