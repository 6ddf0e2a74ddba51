import TestKit
import Testing

/// `\play FILE` in an 80 by 24 pseudo-terminal.
@Suite struct ScriptPlayerTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var testDescription: String
    var script: String
    /// Keys, each with a text that the screen then shows.
    var keys: [(String, String)]
  }

  private static let left = "\u{1B}[D"

  static let cases = [
    Case(
      testDescription: "Left reverts the line and what was typed since",
      script: "# A title\n\n# Count\n# up.\nINCRBY n 100\nINCRBY n 20\n# Done.\n",
      keys: [
        ("", "A title"), (left, "This is the first line."), ("\r", "Count up."),
        ("\r", "line 3 of 3"), ("INCRBY n 3\r", "103"), (left, "line 2 of 3"), ("\r\r", "120"),
        ("", "Done."), ("\\back 2\r", "line 2 of 3"), ("\\forward\r", "line 3 of 3"),
        ("sql\r", "sql> kv INCRBY n 20"), ("\r", "Done."),
      ]),
    Case(
      testDescription: "each family finds the end of its statements",
      script: """
        sql
        /* Two
           rows. */
        SELECT 40 +
          2 AS n \\gset
        \\if false
        SELECT 1;
        \\endif
        SELECT 1 / 0; -- not a caption
        SELECT :n + 100;
        doc [700, 77]
          // not a caption
          .reduce((a, b) => a + b)
        -- It's search now.
        search GET /_count
        # Done.
        """,
      keys: [
        ("", "Two rows."), ("\r\r", "line 3 of 6"), ("\r", "division by zero"), ("\r", "142"),
        ("\r", "777"), ("", "│ It's search now."), ("\r", "│ Done."),
      ]),
    Case(
      testDescription: "a recorded failover plays forward and back, with and without panes",
      script: "doc\n\\topology cluster\ndoc db.a.insertOne({_id: 1})\n\\stop n1\n\\advance 15s\n",
      keys: [
        ("\r", "doc@cluster> db.a.insertOne"), ("\r\r\r", "becomes primary"),
        ("\\panes\r", "took over from n1"), (left, "no running primary"),
        (left, "n1 ★ primary"), ("\\panes off\r" + left + left, "line 1 of 4"),
        ("", "│ doc> \\topology cluster"),
      ]),
  ]

  @Test(arguments: cases)
  func `a script plays line by line`(row: Case) throws {
    let home = try ScratchHome(["class.loupe": row.script])
    let terminal = try home.start(
      "exec \"$LOUPE\" --seed 1 --clock virtual --no-history",
      screen: VirtualScreen(columns: 80, rows: 24))
    try terminal.type("", until: "kv>")
    try terminal.type("\\play class.loupe\r", until: "line 1 of")
    for (keys, shown) in row.keys { try terminal.type(keys, until: shown) }
    terminal.send("\u{1B}")
    #expect(terminal.wait { !$0.text.contains { $0.contains("Esc leave") } })
  }
}
