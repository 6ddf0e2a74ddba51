import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// A LIMIT stops the scans below it early, and the rows are those of a plan without indexes.
@Suite struct FirstRowsTests {
  private static let definitions = [
    "CREATE TABLE t (id int PRIMARY KEY, k int, v int)",
    "INSERT INTO t SELECT g, nullif(g / 7, 3), g * 13 % 11 FROM generate_series(1, 4000) g",
    "CREATE INDEX ON t (k)", "CREATE TABLE p (id int PRIMARY KEY) PARTITION BY RANGE (id)",
    "CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (20) TO (3990)",
    "CREATE TABLE p3 PARTITION OF p FOR VALUES FROM (3990) TO (MAXVALUE)",
    "CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (MINVALUE) TO (20)",
    "INSERT INTO p SELECT id FROM t", "VACUUM ANALYZE",
  ]

  private static let queries = [
    ("SELECT id FROM t ORDER BY k DESC, v, id LIMIT 90", "Incremental Sort"),
    ("SELECT DISTINCT k FROM t ORDER BY k LIMIT 20", "Unique"),
    ("SELECT DISTINCT ON (k) id FROM t ORDER BY k, id DESC LIMIT 20", "Incremental Sort"),
    ("SELECT k, v, count(*) FROM t GROUP BY 1, 2 ORDER BY 1, 2 LIMIT 20", "GroupAggregate"),
    (
      "SELECT a.id, sum(b.v) FROM t a LEFT JOIN t b ON b.k = a.id GROUP BY 1 ORDER BY 1 LIMIT 9",
      "Nested Loop"
    ),
    ("SELECT sum(v) OVER (ORDER BY k) FROM t ORDER BY k, id LIMIT 90", "WindowAgg"),
    ("SELECT lead(v, 5) OVER (ORDER BY id) FROM t ORDER BY id LIMIT 90", "WindowAgg"),
    ("SELECT count(*) OVER (PARTITION BY k) FROM t ORDER BY k LIMIT 90", "WindowAgg"),
    ("SELECT n FROM (SELECT rank() OVER (ORDER BY k) n FROM t) s WHERE n <= 70", "Run Condition"),
    ("SELECT id FROM t UNION ALL SELECT k FROM t ORDER BY 1 LIMIT 90", "Merge Append"),
    ("SELECT id FROM p ORDER BY id DESC LIMIT 30", "never executed"),
  ]

  @Test func `the first rows need only a part of the table`() throws {
    let harness = try Harness()
    for statement in Self.definitions { #expect(harness.rows(statement).isEmpty) }
    for name in ["indexscan", "indexonlyscan"] {
      _ = harness.rows("SET enable_\(name) = off", in: "b")
    }
    for (query, node) in Self.queries {
      #expect(harness.rows(query) == harness.rows(query, in: "b"), "\(query)")
      let plan = harness.rows("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) \(query)")
      let counts = plan.flatMap { $0.split(separator: " ") }.filter { $0.hasPrefix("rows=") }
        .compactMap { Int($0.dropFirst(5)) }
      #expect(plan.contains { $0.contains(node) }, "\(plan)")
      #expect(counts.max() ?? .max < 1000, "\(plan)")
    }
  }

  @Test func `a plan that is cached for one LIMIT does not serve another`() throws {
    let harness = try Harness()
    for statement in Self.definitions { _ = harness.rows(statement) }
    for (start, count) in (Array(repeating: 20, count: 9) + [3, 20, 50]).enumerated() {
      let rows = harness.rows("SELECT id FROM p WHERE id + 0 > \(start) ORDER BY id LIMIT \(count)")
      #expect(rows.count == count && rows.first?.hasPrefix("\(start + 1)") == true)
    }
  }
}
