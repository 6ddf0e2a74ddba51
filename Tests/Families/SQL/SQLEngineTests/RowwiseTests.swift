import TestKit
import Testing

@testable import SQLEngine

/// A cheap query runs row by row, and a cursor runs in batches. Both must give the same result.
@Suite struct RowwiseTests {
  private static let conditions = [
    "a.k IS NULL", "a.k > 3 AND a.name < 'n5'", "a.k > 3 OR a.name = 'n1'", "NOT a.k = 2",
    "(a.k > 3) IS NOT FALSE", "(a.k > 3) IS UNKNOWN", "a.k IN (1, 2, NULL)", "a.k NOT IN (1, 2)",
    "a.name NOT IN ('n1', NULL)", "a.k IS DISTINCT FROM nullif(a.id % 3, 0)",
    "CASE WHEN a.k <> 1 THEN 6 / (a.k - 1) END > 1", "coalesce(a.k, a.id) > 4",
    "(a.k, a.name) IS NOT NULL", "a.name = lower('N' || 2)",
    "(SELECT k FROM t WHERE id = a.id + a.k) > 2",
    "a.k = ANY (ARRAY(SELECT k FROM t WHERE id = a.k))",
  ]

  private static let sources = [
    "t a WHERE", "t a JOIN t b ON b.id = a.k WHERE",
    "t a LEFT JOIN t b ON b.parent = a.id AND b.k > a.k WHERE",
    "t a LEFT JOIN LATERAL (SELECT * FROM t WHERE parent = a.id ORDER BY id DESC LIMIT 2) b"
      + " ON b.k > 3 WHERE",
    "t a WHERE EXISTS (SELECT FROM t b WHERE b.parent = a.id AND b.k > a.k) AND",
    "t a WHERE NOT EXISTS (SELECT FROM t b WHERE b.name = a.name AND b.id < 3 AND a.k > 1) AND",
  ]

  @Test func `a small sort orders rows as a sort in batches does`() throws {
    let harness = try Harness()
    _ = harness.rows(
      """
      CREATE TABLE t AS SELECT g AS id, nullif(g % 3, 0) AS k, (g % 4 / 2.0)::numeric AS n,
        (ARRAY['NaN', '-0', '0', 'Infinity'])[g % 5]::float8 AS f,
        ARRAY[nullif(g % 2, 0), g % 3] AS a,
        (ARRAY['a', 'B', 'ä', 'b '])[g % 5] COLLATE "und-x-icu" AS s, to_jsonb(g % 11) AS j
      FROM generate_series(1, 300) g
      """)
    for statement in ["CREATE INDEX ON t (id)", "SET enable_seqscan = off", "BEGIN"] {
      #expect(harness.rows(statement).isEmpty)
    }
    // The planner cannot estimate these bounds, and expects few rows for both.
    for count in [12, 100] {
      for keys in ["k", "k DESC, n", "n, k NULLS FIRST", "f", "a DESC", "s", "s::char(3)", "j"] {
        let query =
          "SELECT id FROM t WHERE id > (SELECT 0) AND id <= (SELECT \(count)) ORDER BY \(keys)"
        let rows = harness.rows(query)
        _ = harness.rows("DECLARE c CURSOR FOR \(query)")
        #expect(rows.count == count && rows == harness.rows("FETCH ALL c"), "\(query)")
        _ = harness.rows("CLOSE c")
      }
    }
  }

  @Test func `an update recomputes a generated column only if it assigns an input`() throws {
    let harness = try Harness()
    let function = "CREATE OR REPLACE FUNCTION f(int) RETURNS int IMMUTABLE LANGUAGE sql RETURN"
    for statement in [
      "\(function) $1",
      "CREATE TABLE t (id int PRIMARY KEY, a int, b int, g int GENERATED ALWAYS AS (f(a)) STORED)",
      "INSERT INTO t SELECT n, n, n FROM generate_series(1, 4) n", "\(function) -$1",
      "UPDATE t SET b = 0", "UPDATE t SET a = a WHERE id = 2", "UPDATE t SET a = a WHERE a = 3",
      "UPDATE t SET a = 9 WHERE id = 4",
    ] {
      #expect(harness.rows(statement).isEmpty)
    }
    #expect(harness.rows("SELECT g FROM t ORDER BY id") == ["1", "-2", "-3", "-9"])
  }

  @Test func `rows and batches agree`() throws {
    let harness = try Harness()
    for statement in [
      "CREATE TABLE t (id int PRIMARY KEY, parent int, k int, name text)",
      "INSERT INTO t SELECT g, g / 3, nullif(g % 7, 0), nullif('n' || g % 11, 'n0')"
        + " FROM generate_series(1, 300) g",
      "CREATE INDEX ON t (parent, id)", "ANALYZE t", "DELETE FROM t WHERE id % 13 = 0",
      "SET enable_hashjoin = off", "SET enable_mergejoin = off", "SET random_page_cost = 0.1",
      "BEGIN",
    ] {
      #expect(harness.rows(statement).isEmpty)
    }
    let session = try #require(harness.session("probe") as? SQLSession)
    var rowwiseCount = 0
    for (number, condition) in Self.conditions.enumerated() {
      for source in Self.sources {
        let filter = Self.conditions[(number + 1) % Self.conditions.count]
        let query =
          "SELECT *, \(condition) FROM \(source) a.id > \(number) AND (a.id % 2 = 0 OR \(filter))"
          + " ORDER BY a.id LIMIT 7 OFFSET \(number % 3)"
        let rows = harness.rows(query)
        if session.recorder.lastPlan?.plan.node.prefersRows(session.plainContext()) == true {
          rowwiseCount += 1
        }
        _ = harness.rows("DECLARE c CURSOR FOR \(query)")
        #expect(rows.count == 7 && rows == harness.rows("FETCH ALL c"), "\(query)")
        _ = harness.rows("CLOSE c")
      }
    }
    #expect(rowwiseCount > Self.conditions.count * Self.sources.count / 2)
  }
}
