import Demos
import TestKit
import Testing

/// Finding a feature: the start menu, the search, and the command line's help.
@Suite struct HelpSearchTests {
  private static let lookups: [(line: String, shown: String)] = [
    ("\\help csv", "\\import"), ("\\help slow queries", "\\view sql.slow"),
    ("\\help side by side", "\\compare"), ("\\help produce", "stream"),
    ("\\help kill the master", "\\stop"), ("\\help back up my data", "\\dump"),
    ("\\help spreadshet", "\\import"), ("\\help connect from python", "loupe serve"),
    ("\\help remove documents in mongo", "deleteMany"), ("\\help what's a deadlock?", "deadlocks"),
    ("\\help zzzz", "there is no help"),
    ("\\help DynamoDB", "Neither has its API"), ("\\help CockroachDB", "\\topology sql spanner"),
    ("\\help CouchDB", "\\topology doc multileader"), ("\\help etcd", "\\topology kv raft"),
    ("\\view plan", "sql.plan, doc.plan"), ("\\view memtable", "cql.memtable"),
    ("\\view ring", "\\topology cql cluster"), ("\\view stream", "stream.topic"),
    ("\\vs SELECT status FROM orders GROUP BY status", "no predefined query"),
  ]

  @Test func `plain words lead to a feature of any family`() throws {
    let output = try ScratchHome().run(
      lines: Self.lookups.flatMap { [$0.line, "\\echo END-OF-PAGE"] })
    let pages = output.split(separator: "END-OF-PAGE\n")
    try #require(pages.count == Self.lookups.count, "\(output)")
    for (lookup, page) in zip(Self.lookups, pages) {
      #expect(page.contains(lookup.shown), "\(lookup.line): \(page)")
    }
  }

  @Test func `the usage fits one screen, and each command has its own options`() throws {
    let home = try ScratchHome()
    let (overview, serve) = (try home.run(["--help"]).output, try home.run(["serve", "-h"]).output)
    #expect(overview.count { $0 == "\n" } <= 23 && !overview.contains("--port"))
    #expect(serve.contains("--port") && !serve.contains("--junit"))
    #expect(try home.run(["help", "serve"]).output == serve)
  }

  @Test(arguments: [
    ("shop", "Almanac"), ("failover", "rolls back"), ("isolation", "could not serialize"),
    ("compaction", "QUORUM"),
  ])
  func `a tour is an ordinary script`(name: String, shown: String) throws {
    let tour = try #require(Tour.all.first { $0.name == name })
    let lines: [String] = tour.script.split(separator: "\n").map(String.init).filter {
      !$0.hasPrefix("#") && !$0.hasPrefix("\\play")
    }
    let arguments: [String] = (tour.setup + lines).flatMap { ["-c", $0] }
    let (status, output) = try ScratchHome().run(["--family", tour.family] + arguments)
    #expect(status == 0 && output.contains(shown), "\(output)")
  }

  @Test(arguments: [
    [("2\r", "has just cut n1 off"), ("\r", "With w: 1, n1"), ("\r", "without a heartbeat")],
    [("5\r", "sql> \\import")], [("doc\r", "doc>"), ("2\r6 * 7\r", "42")],
    [("? side by sid", "\\compare"), ("e\u{1B}[B\r", "kv> \\compare")],
    [("\\demo clocks\r", "step 2 of")],
  ])
  func `the first prompt offers a menu, a search and stories`(keys: [(String, String)]) throws {
    let home = try ScratchHome()
    defer { withExtendedLifetime(home) {} }
    let terminal = try home.start("exec \"$LOUPE\" --no-history")
    try terminal.type("", until: "kv>")
    for (text, shown) in keys { try terminal.type(text, until: shown) }
  }
}
