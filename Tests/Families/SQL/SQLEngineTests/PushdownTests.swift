import EngineAPI
import Testing

@testable import SQLEngine

/// Conditions reach the scans, and the rewritten plans return the rows of the unchanged ones.
@Suite struct PushdownTests {
  private static let definitions: [String] = [
    "CREATE TABLE c (id int PRIMARY KEY, name text UNIQUE)",
    "CREATE TABLE o (id bigint PRIMARY KEY, c int, n numeric)",
    "INSERT INTO c SELECT g, 'c' || g FROM generate_series(1, 1000) g",
    "INSERT INTO o SELECT g, nullif(g % 1000, 0), g % 7 FROM generate_series(1, 4000) g",
    "CREATE INDEX ON o (c)",
    "ANALYZE",
    "CREATE VIEW ranked AS SELECT id, c, rank() OVER (PARTITION BY c ORDER BY id) r FROM o",
    "CREATE VIEW sums AS SELECT c, sum(n) FROM o GROUP BY c",
    "CREATE VIEW twice AS SELECT 'o' kind, c FROM o UNION ALL SELECT 'c', id FROM c",
    "CREATE VIEW named AS SELECT o.*, p.n m FROM o LEFT JOIN o p ON p.id = o.c",
    "CREATE VIEW guarded WITH (security_barrier) AS SELECT o.* FROM o JOIN c ON c.id = o.n",
    "CREATE FUNCTION above(x int) RETURNS SETOF o STABLE LANGUAGE sql AS 'SELECT * FROM o"
      + " WHERE n > x'",
    "CREATE FUNCTION same(int, int) RETURNS bool LANGUAGE sql AS 'SELECT $1 = $2'",
  ]

  private static let selective: [String] = [
    "WITH a AS (SELECT * FROM o), b AS (SELECT * FROM a) SELECT id FROM b WHERE c = 5",
    "WITH a AS NOT MATERIALIZED (TABLE o) SELECT b.id FROM a JOIN a b USING (c) WHERE a.id = 5",
    "SELECT id FROM above(1) WHERE c = 5",
    "SELECT id FROM o WHERE same(c, 5)",
    "SELECT * FROM ranked WHERE r < 3 AND c = 5",
    "SELECT * FROM ranked WHERE c = (SELECT id FROM c WHERE name = 'c5')",
    "SELECT * FROM twice WHERE c = 5",
    "SELECT count(*) FROM twice WHERE kind = 'neither'",
    "SELECT * FROM (SELECT c FROM o INTERSECT SELECT id FROM c) s WHERE c = 5",
    "SELECT * FROM (SELECT DISTINCT ON (c) * FROM o ORDER BY c, id) s WHERE c = 5",
    "SELECT * FROM c JOIN sums ON sums.c = id WHERE id = 5",
    "SELECT * FROM c LEFT JOIN sums ON sums.c = id WHERE id = 1000",
    "SELECT * FROM sums RIGHT JOIN c ON sums.c = id WHERE id = 5",
    "SELECT * FROM c JOIN twice ON twice.c = id WHERE name = 'c5'",
    "SELECT * FROM c JOIN named ON named.c = c.id WHERE c.name = 'c5'",
    "SELECT id FROM c LEFT JOIN sums ON sums.c = id WHERE id < 5",
    "SELECT s.id FROM c JOIN (SELECT * FROM o WHERE EXISTS (SELECT FROM o p WHERE p.id = o.id)) s"
      + " ON s.c = c.id WHERE name = 'c5'",
  ]

  /// Queries whose conditions would change the result further down.
  private static let fenced: [String] = [
    "SELECT * FROM ranked WHERE id = 2005",
    "SELECT * FROM (SELECT c, count(*) OVER () FROM o) s WHERE c = 5",
    "SELECT count(*) FROM (SELECT DISTINCT ON (c) * FROM o ORDER BY c, id) s WHERE id = 2005",
    "SELECT count(*) FROM (SELECT 1.0 x UNION SELECT 1.00) s WHERE x::text = '1.00'",
    "WITH a AS (SELECT * FROM o ORDER BY id LIMIT 9) SELECT * FROM a WHERE c = 5",
    "SELECT count(*) FROM c LEFT JOIN sums ON sums.c = id AND id = 5 WHERE sum IS NULL",
    "SELECT count(*) FROM c LEFT JOIN o ON o.c = c.id",
    "SELECT count(*) FROM guarded WHERE 6 / n = 1",
  ]

  @Test func `a stored query does not compute the unused columns of a CTE`() throws {
    let harness = try Harness()
    let query = "WITH a AS (SELECT n, 1 / n AS r FROM t) SELECT n FROM a"
    let statements: [String] = [
      "CREATE TABLE t AS SELECT 0 AS n", "CREATE TABLE u AS \(query)",
      "CREATE MATERIALIZED VIEW m AS \(query)", "INSERT INTO t VALUES (1)",
      "REFRESH MATERIALIZED VIEW m",
    ]
    for statement in statements { _ = harness.run(statement) }
    #expect(harness.rows("TABLE u") == harness.rows("SELECT 0 AS n"))
    #expect(harness.rows("TABLE m") == harness.rows("TABLE t"))
  }

  @Test func `rewritten queries read few rows and keep their results`() throws {
    let (harness, reference) = (try Harness(), try Harness())
    reference.engine.environment.budget.forcedPath = .noIndexes
    for statement in Self.definitions {
      for side in [harness, reference] { #expect(!side.run(statement).contains("ERROR")) }
    }
    for query in Self.selective + Self.fenced {
      #expect(!harness.run(query).contains("ERROR"), "\(query)")
      let work = try #require((harness.session() as? SQLSession)?.recorder.lastPlan?.work)
      #expect(work.versions < 50 || Self.fenced.contains(query), "\(query)")
      #expect(harness.rows(query).sorted() == reference.rows(query).sorted(), "\(query)")
    }
  }
}
