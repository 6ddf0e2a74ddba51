import Foundation
import TestKit
import Testing

/// The full-screen workbench in a pseudo-terminal.
@Suite struct ScreenTests {
  private static let loupe = "\"$LOUPE\" --seed 1 --clock virtual --no-history"
  private static let (focus, left, right, down) = ("\u{F}", "\u{1B}[D", "\u{1B}[C", "\u{1B}[B")

  private let home: ScratchHome

  init() throws { home = try ScratchHome() }

  private func start(
    _ options: String, in variables: String = "", columns: Int = 140, rows: Int = 40
  )
    throws -> PseudoTerminal
  {
    let terminal = try home.start(
      "exec env \(variables) \(Self.loupe) \(options)",
      screen: VirtualScreen(columns: columns, rows: rows))
    try terminal.type("", until: ">")
    return terminal
  }

  @Test(arguments: [(80, 24), (140, 40)], ["", "NO_COLOR=1", "LANG=C"])
  func `a pane updates in place after each statement`(size: (Int, Int), variables: String) throws {
    let terminal = try start("--panes", in: variables, columns: size.0, rows: size.1)
    try terminal.type("\\pane wal\rSET first 1\rSET second 2\r", until: "step 2 of 2")
    terminal.waitUntilQuiet()
    let rows = terminal.screen.text
    let typed = try #require(rows.firstIndex { $0.contains("> SET second 2") })
    let logged = try #require(
      rows.firstIndex {
        $0.contains("SET second") && !$0.contains("> SET second")
          || $0.ranges(of: "SET second").count == 2
      })
    #expect(rows[logged].contains("+"), "the new record is marked: \(rows[logged])")
    if size.0 < 120 { #expect(logged < typed, "the pane is on top") }
    if size.0 >= 120 { #expect(rows[logged].dropFirst(50).contains("SET second")) }
    #expect(rows.count == size.1 && rows[size.1 - 1].contains("Ctrl-D quit"))
    #expect(terminal.screen.unknownSequences == [])
    let output = String(decoding: terminal.output, as: UTF8.self)
    #expect(output.contains(/\e\[[0-9;]*;(3|9)[1-6]m/) == (variables != "NO_COLOR=1"))
    #expect(terminal.output.allSatisfy { $0 < 0x80 } == (variables == "LANG=C"))
  }

  @Test func `a screenshot hides an error that quotes a password`() throws {
    let terminal = try start("--panes --family sql")
    try terminal.type("CREATE ROLE a PASSWORD 'x' 'tiger';\r", until: "syntax error")
    try terminal.type("\\screenshot p.svg\r", until: "saved p.svg")
    let svg = try #require(home.text(of: "p.svg"))
    #expect(!svg.contains("tiger") && svg.contains("an error of a statement"))
  }

  @Test func `a server shows its requests at full width, and a flow beside them`() throws {
    let ports = ["sql", "doc", "kv", "cql", "cypher", "search", "stream", "queue"]
      .map { "--port \($0)=0" }.joined(separator: " ")
    let terminal = try home.start(
      "exec \"$LOUPE\" serve --panes --no-history \(ports)",
      screen: VirtualScreen(columns: 120, rows: 35))
    try terminal.type("", until: "kv>")
    #expect(terminal.screen.row(1).hasPrefix("╭ requests"))
    try terminal.type("\\pane flow\r", until: "no flow is running")
    try terminal.type(
      "sql\rCREATE TABLE t (id int PRIMARY KEY);\r\\flow sql t to kv\r\\flow pause\r"
        + "INSERT INTO t VALUES (1);\r", until: "paused, and 1 change is waiting")
    #expect(terminal.screen.row(1).hasPrefix("╭ requests"))
  }

  @Test func `resizing redraws the screen and keeps the draft`() throws {
    let terminal = try start("--panes")
    try terminal.type("SET a 1\rGET unfinis", until: "GET unfinis")
    for (columns, rows) in [(80, 24), (30, 8), (200, 50), (41, 16), (140, 40)] {
      terminal.resize(columns: columns, rows: rows)
      let isPainted = terminal.wait { screen in
        screen.cursorLine.contains("GET unfinis▏")
          && (columns < 40 || screen.row(1).count == columns && screen.row(1).hasSuffix("╮"))
      }
      #expect(isPainted, "\(columns) by \(rows): \(terminal.screen.text)")
    }
    try terminal.type("hed\r", until: "(nil)")
  }

  @Test func `keys type commands, which can be undone and recorded`() throws {
    let terminal = try start("--panes")
    try terminal.type("\\record r.txt\r\\topology kv raft\rSET a 1\r", until: "3 nodes")
    try terminal.type(Self.focus + "x", until: "Select a row")
    try terminal.type(Self.down + Self.down + "x", until: "> \\stop n2")
    terminal.waitUntilQuiet()
    #expect(!terminal.screen.contains("◆ stop n2"), "a destructive command waits for Enter")
    try terminal.type("\r", until: "◆ stop n2")
    try terminal.type("GET dra" + Self.focus + Self.left, until: "> \\back")
    try terminal.type("", until: "✗ stop n2")
    try terminal.type(Self.right, until: "◆ stop n2")
    try terminal.type("\r", until: "selected row")
    try terminal.type("?", until: "maximize or restore")
    try terminal.type(" qft\r", until: "> GET draft")
    try terminal.type("\\record off\r", until: "r.txt")
    terminal.waitUntilQuiet()
    #expect(home.text(of: "r.txt")?.contains("\\stop n2") == true)
  }

  @Test func `a pane scrolls through all keys, filters them and opens one`() throws {
    let terminal = try start("--panes", columns: 100, rows: 30)
    let fill = "EVAL \"for i = 100, 399 do redis.call('RPUSH', 'k' .. i, 'item' .. i) end\" 0\r"
    try terminal.type(fill, until: "300 items")
    try terminal.type("PING\r", until: "PONG")
    try terminal.type(Self.focus + "z\u{1B}[H", until: "↓ more")
    var seen: Set<Substring> = []
    for _ in 0..<16 {
      terminal.waitUntilQuiet(quietMilliseconds: 100)
      let before = terminal.screen.text
      seen.formUnion(before.joined().matches(of: /k[0-9]{3}/).map(\.output))
      guard terminal.screen.contains("↓ more") else { break }
      terminal.send("\u{1B}[6~")
      #expect(terminal.wait { $0.text != before })
    }
    #expect(seen.count == 300)
    try terminal.type("/k257\r", until: "filter: k257")
    try terminal.type(Self.down + "\r", until: "kv:k257")
    #expect(terminal.screen.contains("item257"))
    try terminal.type("\u{7F}", until: "filter: k257")
    try terminal.type("V", until: "add pane")
    try terminal.type(Self.down + "\r", until: "> \\pane wal")
    try terminal.type(Self.focus + "0", until: "show panes")
    #expect(terminal.screen.text.count { $0.contains("╭") } == 1)
  }

  @Test func `cluster time plays until it is paused, and then nothing is written`() throws {
    let terminal = try start("--panes")
    try terminal.type("\\topology kv raft\r", until: "paused")
    let before = terminal.screen.row(0)
    try terminal.type(Self.focus + " ", until: "playing")
    #expect(terminal.wait { $0.row(0).contains("playing") && !$0.row(0).contains("t=0.100") })
    try terminal.type(" ", until: "paused")
    terminal.waitUntilQuiet(quietMilliseconds: 500)
    let count = terminal.output.count
    terminal.waitUntilQuiet(quietMilliseconds: 500)
    #expect(terminal.output.count == count && terminal.screen.row(0) != before)
  }

  @Test func `each session has a column, and a blocked one names its blocker`() throws {
    let terminal = try start("--family sql")
    try terminal.type("CREATE TABLE t (v int); INSERT INTO t VALUES (1);\r", until: "INSERT 0 1")
    try terminal.type("\\panes sessions A B\rBEGIN; UPDATE t SET v = 2;\r", until: "UPDATE 1")
    try terminal.type("\tDELETE FROM t;\r", until: "session B waits for A")
    // A click in the first column.
    try terminal.type("\u{1B}[<0;5;20MCOMMIT;\r", until: "DELETE 1")
    let row = try #require(terminal.screen.text.first { $0.contains("DELETE 1") })
    #expect(!row.prefix(38).contains("DELETE 1"), "the result is in the second column: \(row)")
  }

  @Test func `a demo plays with the time keys`() throws {
    let terminal = try start("--panes")
    terminal.send("\u{1B}")
    terminal.waitUntilQuiet(quietMilliseconds: 1000)
    try terminal.type("PING\r", until: "PONG")
    try terminal.type("\\demo clocks\r", until: "Esc close")
    try terminal.type(Self.right, until: "step 2 of")
    try terminal.type("SET a 1\r", until: "keyspace")
  }

  @Test func `a lesson keeps its text and its goal beside the panes`() throws {
    try """
    ---
    lesson: mine
    title: Mine
    families: [kv]
    minutes: 1
    ---
    # Mine

    Read this first.

    ```console
    kv> SET taught 1
    OK
    ```

    """.write(to: home.url.appending(path: "mine.lesson.md"), atomically: true, encoding: .utf8)
    let terminal = try start("learn mine.lesson.md")
    try terminal.type("\\pane wal\r", until: "Ctrl-O")
    #expect(terminal.screen.contains("Read this first.") && terminal.screen.contains("Enter"))
    terminal.send("\r")
    #expect(terminal.wait { $0.text.contains { $0.dropFirst(70).contains("SET taught") } })
  }

  @Test(arguments: ["", "--no-panes"])
  func `a lesson opens its panes unless they are turned off`(option: String) throws {
    let terminal = try start("learn an-election \(option)")
    try terminal.type("\r", until: "Enter runs")
    #expect(terminal.screen.contains("PgUp") == option.isEmpty)
    guard option.isEmpty else { return }
    try terminal.type("\r", until: "b) Two")
    try terminal.type("b\r", until: "Correct")
    try terminal.type("\r", until: "step 2 of")
  }

  @Test func `under serve the panes follow a client`() throws {
    let terminal = try start("serve --panes --family sql \(ScreenTests.freePorts)", rows: 50)
    try terminal.type("", until: "queue   127.0.0.1")
    let text = terminal.screen.text.joined(separator: "\n")
    let port = try #require(text.firstMatch(of: /kv +127.0.0.1:([0-9]+)/)).1
    try home.run(["redis://127.0.0.1:\(port)", "-c", "SET outside 1"])
    try terminal.type("", until: "SET outside")
  }

  private static let freePorts = ["sql", "doc", "kv", "cql", "cypher", "search", "stream", "queue"]
    .map { "--port \($0)=0" }.joined(separator: " ")
}
