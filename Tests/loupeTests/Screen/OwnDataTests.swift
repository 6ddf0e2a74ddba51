import Foundation
import TestKit
import Testing

/// The screen with long values and wide results.
@Suite struct OwnDataTests {
  private static let long = String(repeating: "filler ", count: 40)

  private let home: ScratchHome

  init() throws { home = try ScratchHome() }

  private func start(_ family: String, columns: Int = 120, rows: Int = 35) throws -> PseudoTerminal
  {
    let terminal = try home.start(
      "exec \"$LOUPE\" --seed 1 --clock virtual --no-history --panes --family \(family)",
      screen: VirtualScreen(columns: columns, rows: rows))
    try terminal.type("", until: ">")
    return terminal
  }

  @Test(arguments: [(80, 24), (120, 35)])
  func `a large result goes to the grid, and the prompt stays still`(size: (Int, Int)) throws {
    let terminal = try start("sql", columns: size.0, rows: size.1)
    func promptRow() -> Int? { terminal.screen.text.firstIndex { $0.hasPrefix("╭ ▸ prompt") } }
    try terminal.type("BEGIN;\r", until: "step 1 of 1")
    let before: Int = try #require(promptRow())
    let query: String = "SELECT g, md5(g::text), now() FROM generate_series(1, 9000) g;\r"
    try terminal.type(query, until: "browse result")
    #expect(promptRow() == before)
    try terminal.type("\u{F}", until: "c4ca4238a0b923820dcc509a6f75849b")
    try terminal.type("ss/c4ca4238\r", until: "row 1 of 1 ")
    try terminal.type("<y", until: "Sent 1 byte")
    #expect(String(decoding: terminal.output, as: UTF8.self).contains("]52;c;MQ=="))
  }

  @Test(arguments: ["sql", "doc", "kv", "cql", "cypher", "search", "stream"])
  func `the catalog shows the data of an entry`(family: String) throws {
    let terminal = try start(family)
    try terminal.type("\\sample shop\r\\panes data\r\u{F}T", until: "show data")
    try terminal.type("\r", until: "whole row")
    #expect(terminal.screen.contains("row 1 of"))
    #expect(!terminal.screen.contains("information_schema"))
  }

  @Test func `the grid marks a result from before an undo`() throws {
    let terminal = try start("sql")
    try terminal.type("CREATE TABLE t AS SELECT 1 a;\rTABLE t;\r", until: "step 2 of 2")
    try terminal.type("\\panes data\r", until: "browse result")
    #expect(!terminal.screen.contains("earlier result"))
    try terminal.type("\\undo\r", until: "earlier result")
  }

  @Test(arguments: [(80, 24), (120, 35)])
  func `the menu's file ends in the catalog, the result and the prompt`(size: (Int, Int)) throws {
    let home = try ScratchHome(["trips.csv": "id,Start Station\n1,Harbour\n2,Museum\n"])
    let terminal = try home.start(
      "exec \"$LOUPE\" --no-history", screen: VirtualScreen(columns: size.0, rows: size.1))
    try terminal.type("", until: "kv>")
    try terminal.type("5\r", until: "sql> \\import")
    try terminal.type("trips.csv\r", until: "Museum")
    try terminal.type("CREATE TABLE stops AS SELECT 1 a;\rSELECT 6 * 7;\r", until: "42")
    for part in ["catalog", "▸ stops", "prompt", "result"] {
      #expect(terminal.screen.contains(part))
    }
    terminal.send("\u{1B}")
    #expect(terminal.wait { !$0.contains("Esc leave") })
    withExtendedLifetime(home) {}
  }

  @Test func `earlier results are laid out again for a new width`() throws {
    let terminal = try start("sql", columns: 100, rows: 50)
    try terminal.type("SELECT repeat('word ', 14) || 'tail' AS a;\r\\echo next\r", until: "next")
    terminal.resize(columns: 60, rows: 50)
    #expect(
      terminal.wait { screen in
        screen.text.contains { $0.hasPrefix("│ │ word") && $0.contains("tail") && $0.count == 60 }
      })
  }

  @Test(arguments: [(80, 24), (120, 35)])
  func `a plan keeps the measurements of every node`(size: (Int, Int)) throws {
    let terminal = try start("sql", columns: size.0, rows: size.1)
    let query = "EXPLAIN ANALYZE SELECT * FROM customers c JOIN orders o ON o.customer_id = c.id;"
    try terminal.type("\\sample shop\r" + query + "\r", until: "Execution Time")
    #expect(terminal.wait { $0.text.count { $0.contains("loops=") } == 4 })
  }

  @Test func `a tour does not play on the user's tables`() throws {
    let terminal = try start("sql")
    try terminal.type("CREATE TABLE products (id int);\r\\play shop\r", until: "did not start")
  }

  @Test func `a tour uses a sample that is already loaded`() throws {
    try start("sql").type("\\sample shop\r\\play shop\r", until: "small shop")
  }

  @Test func `a result in the grid is printed only on request`() throws {
    let terminal = try start("sql", columns: 80, rows: 24)
    try terminal.type("SELECT generate_series(1, 9);\r", until: "9 rows in the grid")
    try terminal.type("\u{1B}[5~", until: "(9 rows)")
  }

  @Test func `a question mark searches the help in a pipe`() throws {
    #expect(try home.run(lines: ["? split the network"], []).contains("\\partition"))
  }

  @Test func `a long example has a hanging indent`() throws {
    let lines = try home.run(["-c", "\\help sql dates"]).output.split(separator: "\n")
    let first: Int = try #require(lines.firstIndex { $0.hasPrefix("  > INSERT INTO orders") })
    #expect(lines.dropFirst(first + 1).first?.hasPrefix("      ") == true)
  }

  private static let updates: [[String]] = [
    ["sql", "CREATE TABLE t AS SELECT 'LONG needle' a, 1 n;", "UPDATE t SET n = 2;", "n: 2"],
    ["kv", "HSET h a 'LONG needle' n 1", "HINCRBY h n 1", "n: 1 → 2"],
    [
      "doc", "db.t.insertOne({a: 'LONG needle', m: {n: 1}})",
      "db.t.updateOne({}, {$inc: {'m.n': 1}})", "m.n: 1 → 2",
    ],
    ["cypher", "CREATE ({a: 'LONG needle', n: 1});", "MATCH (t) SET t.n = 2;", "n: 1 → 2"],
  ]

  @Test(arguments: updates)
  func `a row starts with its matching text or its changed field`(row: [String]) throws {
    let terminal = try start(row[0], columns: 140)
    try terminal.type(row[1].replacing("LONG", with: Self.long) + "\r", until: "step 1 of 1")
    try terminal.type("\u{F}1/NEEDLE\r", until: "1 match")
    try terminal.type("\u{7F}q" + row[2] + "\r", until: row[3])
  }
}
