import Foundation
import TestKit
import Testing

/// End-to-end tests of results as shown at the interactive prompt.
@Suite struct PromptJourneyTests {
  /// Keystrokes, each with text that must then be on the screen.
  static let keys: [(text: String, shown: String)] = [
    ("", "\\help for help"),
    ("sql SELECT i FROM generate_series(1, 100) i;\r", "85 of 100 rows not shown"),
    ("\\last format=csv\r", "100"),
    (
      "sql SELECT count(*) FROM generate_series(1, 1000000) a, generate_series(1, 1000) b;\r",
      " s, Ctrl-C stops it"
    ),
    ("\u{3}", "canceling statement"), ("\\decide\r", "[links]>"), ("x\r", "One of links, readings"),
    ("read\r", "How much data is there?"), ("2\r", "May a read return"),
    ("\r", "Which writes may a power failure lose?"),
    ("\r", "Does the data fit in memory?"), ("\r", "Do you know all queries"),
    ("\r", "Cassandra (cql) is recommended"), ("kv SET a 1 EX 100\r", "OK"),
    ("kv/B BLPOP jobs 4\r", "(waits)"), ("\\view kv.expiry --live\r", "q close"),
    ("z", "kv/B> (nil)"),
  ]

  @Test func `a saved cluster is deleted only after a question`() throws {
    let home = try ScratchHome([:])
    let shown = try home.start("\"$LOUPE\" data")
    try shown.type("\\topology raft\rSET a 41\r", until: "OK")
    try shown.type("\\fork drop @raft\r", until: "[y/N]")
    try shown.type("n\r", until: "nothing was deleted")
    try shown.type("INCR a\r", until: "42")
    shown.send("\\fork drop @raft\r")
    #expect(shown.wait { $0.lastLine.contains("[y/N]") })
    try shown.type("y\r", until: "dropped @raft")
  }

  @Test func `Ctrl-C on typed text leaves a wait alone`() throws {
    let home = try ScratchHome([:])
    let shown = try home.start("\"$LOUPE\"")
    try shown.type("", until: "kv>")
    try shown.type("BLPOP jobs 0\r", until: "(waits)")
    try shown.type("mistake", until: "mistake")
    try shown.type("\u{3}", until: "^C")
    try shown.type("kv/B RPUSH jobs seven\r", until: "\"seven\"")
  }

  @Test func `the report of a search replaces its progress line`() throws {
    let home = try ScratchHome()
    let shown = try home.start(
      "\"$LOUPE\" serve --shake 2 -- sh -c 'until [ -e go ]; do sleep 0.1; done'")
    #expect(shown.wait { $0.lastLine == "Run 1 (at most 2)" }, "\(shown.screen.text)")
    #expect(try home.run(shell: "touch go").status == 0)
    #expect(shown.wait { $0.text.contains { $0.hasPrefix("Nothing was tested") } })
    #expect(!shown.screen.text.contains { $0.contains("at most 2") }, "\(shown.screen.text)")
  }

  @Test func `results fit the window, and long statements show progress`() throws {
    let home = FileManager.default.temporaryDirectory.appending(path: "loupe-\(UUID())")
    try FileManager.default.createDirectory(at: home, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: home) }
    let program = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent()
      .appending(path: "loupe").path
    let terminal = PseudoTerminal(
      "/bin/sh", arguments: ["-c", "cd \"$HOME\" && \"$LOUPE\""],
      environment: [
        "LOUPE": program, "HOME": home.path, "TERM": "xterm", "PATH": "/usr/bin:/bin",
        "LANG": "C.UTF-8",
      ])
    let shown = try #require(terminal)
    for (text, expected) in Self.keys {
      shown.send(text)
      let isThere = shown.wait { $0.text.contains { $0.contains(expected) } }
      #expect(isThere, "\(text): \(shown.screen.text.joined(separator: "|"))")
    }
    shown.send("q")
    let isBack = shown.wait { !$0.modes.contains("?1049") && $0.lastLine.hasPrefix("kv") }
    #expect(isBack, "q leaves the live view")
    #expect(!shown.screen.text.contains { $0.contains("running") }, "nothing is left of the line")
  }
}
