import EngineAPI
import Storage
import TestKit
import Testing

@testable import WideColumnEngine

/// Inputs at and above size limits. Oversized input is rejected with Cassandra's message before
/// anything is logged, so later statements and recovery are unaffected.
@Suite struct LimitTests {
  /// Statements in which `$n` expands to a string of n bytes, each with a prefix of the expected
  /// output.
  private static let rows: [(statement: String, output: String)] = [
    ("INSERT INTO one (a, b) VALUES ('$65535', 1)", "ok"),
    ("INSERT INTO one (a, b) VALUES ('$65536', 1)", tooLong(65_536)),
    ("SELECT b FROM one WHERE a = '$65535'", " b"),
    ("SELECT b FROM one WHERE a = '$65536'", tooLong(65_536)),
    ("DELETE FROM one WHERE a = '$70000'", tooLong(70_000)),
    ("DELETE FROM one WHERE a = '$65535'", "ok"),
    ("INSERT INTO two (a, b, c) VALUES ('$40000', '$40000', 'c')", tooLong(80_006)),
    ("INSERT INTO two (a, b, c) VALUES ('a', 'b', '$65535')", "ok"),
    ("INSERT INTO two (a, b, c) VALUES ('a', 'b', '$65536')", tooLong(65_536)),
    ("DELETE FROM two WHERE a = 'a' AND b = 'b' AND c = '$65536'", tooLong(65_536)),
    ("DELETE FROM two WHERE a = 'a' AND b = 'b' AND c > '$65536'", tooLong(65_536)),
    ("DELETE FROM two WHERE a = 'a' AND b = 'b' AND c IN ('c', '$65536')", tooLong(65_536)),
    ("DELETE FROM two WHERE a = 'a' AND b = 'b' AND c = '$65535'", "ok"),
    ("INSERT INTO two (a, b, c, s) VALUES ('a', 'b', 'c', {'$70000'})", "ok"),
    ("UPDATE two SET m = m + {'$70000': 'v'} WHERE a = 'a' AND b = 'b' AND c = 'c'", "ok"),
    ("UPDATE two SET s = s - {'$70000'} WHERE a = 'a' AND b = 'b' AND c = 'c'", "ok"),
    ("DELETE m['$70000'] FROM two WHERE a = 'a' AND b = 'b' AND c = 'c'", "ok"),
    ("INSERT INTO one (a, t) VALUES ('i', '$65534')", "ok"),
    (
      "INSERT INTO one (a, t) VALUES ('i', '$65535')",
      "InvalidRequestException: Cannot index value of size 65535 for index one_t on ks.one(t)"
        + " (maximum allowed size=65535)"
    ), ("SELECT a FROM one WHERE t = '$65535'", " a"),
    (
      "INSERT INTO two (a, b, c, v) VALUES ('a', 'b', 'c', '$17000000')",
      "InvalidRequestException: Rejected an oversized mutation"
    ), ("INSERT INTO viewed (a, v) VALUES (1, '$65536')", tooLong(65_536)),
    ("INSERT INTO viewed (a, v) VALUES (1, 'v')", "ok"),
    (batch(to: "a", and: "a"), "ok"),
    (batch(to: "a", and: "b"), "InvalidRequestException: Batch too large"),
    (
      "CREATE TABLE w (a int PRIMARY KEY) WITH compaction = {'class':"
        + " 'TimeWindowCompactionStrategy', 'compaction_window_size': '9223372036854775807'}", "ok"
    ),
    ("INSERT INTO w (a) VALUES (1) USING TIMESTAMP -9223372036854775807", "ok"),
    ("flush", "FLUSH"), ("compact", "COMPACT"), ("SELECT a FROM w", " a"),
  ]

  private static func batch(to first: String, and second: String) -> String {
    "BEGIN BATCH UPDATE one SET t = '$30000' WHERE a = '\(first)';"
      + " UPDATE one SET t = '$30000' WHERE a = '\(second)'; APPLY BATCH"
  }

  private static func tooLong(_ size: Int) -> String {
    "InvalidRequestException: Key length of \(size) is longer than maximum of 65535"
  }

  private static func filled(_ statement: String) -> String {
    var result = ""
    for (index, part) in statement.split(separator: "$", omittingEmptySubsequences: false)
      .enumerated()
    {
      let digits = index == 0 ? "" : part.prefix { $0.isNumber }
      result += String(repeating: "y", count: Int(digits) ?? 0) + part.dropFirst(digits.count)
    }
    return result
  }

  @Test func `oversized values are rejected before they are logged`() throws {
    let harness = try Harness()
    try harness.reset()
    for line in [
      "CREATE TABLE one (a text PRIMARY KEY, b int, t text)", "CREATE INDEX one_t ON one (t)",
      "CREATE TABLE two (a text, b text, c text, s set<text>, m map<text, text>, v text,"
        + " PRIMARY KEY ((a, b), c))", "CREATE TABLE viewed (a int PRIMARY KEY, v text)",
      "CREATE MATERIALIZED VIEW mv AS SELECT * FROM viewed WHERE v IS NOT NULL AND a IS NOT NULL"
        + " PRIMARY KEY (v, a)",
    ] { try harness.execute(line) }
    for (statement, expected) in Self.rows {
      let found = harness.run(Self.filled(statement))
      #expect(found.hasPrefix(expected), "\(statement): \(found.prefix(200))")
      if found.hasPrefix("Invalid") { #expect(harness.run("reopen") == "ok", "\(statement)") }
    }
  }

  @Test func `the cost of a new table or range tombstone does not grow with their number`() throws {
    let disk = FaultyDisk(MemoryDisk())
    let harness = try Harness(disk: disk)
    try harness.reset()
    func operations(_ statements: (Int) -> String, count: Int) throws -> Int {
      let before = disk.operationCount
      for number in 0..<count { try harness.execute(statements(number)) }
      return disk.operationCount - before
    }
    let first = try operations({ "CREATE TABLE a\($0) (k int PRIMARY KEY)" }, count: 100)
    _ = try operations({ "CREATE TABLE b\($0) (k int PRIMARY KEY)" }, count: 300)
    let last = try operations({ "CREATE TABLE c\($0) (k int PRIMARY KEY)" }, count: 100)
    #expect(last < 2 * first, "100 tables took \(first) disk operations, and later \(last)")
    try harness.execute("CREATE TABLE t (k int, c int, PRIMARY KEY (k, c))")
    for c in 0..<300 { try harness.execute("DELETE FROM t WHERE k = 1 AND c < \(c)") }
    for c in 0..<300 { try harness.execute("DELETE FROM t WHERE k = 1 AND c > \(-c)") }
    let table = try #require(harness.engine.schema.catalog.table("ks", "t"))
    let tree = try #require(harness.engine.store.trees[table.id]?.tree)
    #expect(tree.rangeDeletePieceCount <= 3)
  }
}
