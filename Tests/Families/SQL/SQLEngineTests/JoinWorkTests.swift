import EngineAPI
import Testing

@testable import SQLEngine

/// Joins and subqueries do not compare all pairs of rows. The values are PostgreSQL 15's.
@Suite struct JoinWorkTests {
  private static let definitions: [String] = [
    "CREATE TABLE v (id int PRIMARY KEY, at int, kind int, who int, n int NOT NULL)",
    "INSERT INTO v SELECT g, nullif(g * 7 % 1500, 0), g % 3, nullif(g % 401, 0), g % 5"
      + " FROM generate_series(1, 1500) g",
    "CREATE INDEX ON v (at)",
    "CREATE INDEX ON v (kind, id)",
    "CREATE TABLE s AS SELECT g id, nullif(g, 9) * 16 lo, g * 16 + 5 hi, g % 3 kind FROM"
      + " generate_series(1, 100) g",
    "CREATE TABLE u AS SELECT g id, g % 5 n FROM generate_series(301, 500) g UNION ALL"
      + " SELECT NULL, 1",
    "CREATE TABLE k (id int PRIMARY KEY, paid bool NOT NULL, code int)",
    "INSERT INTO k SELECT g, g % 2 = 0, g FROM generate_series(0, 2) g",
    "ANALYZE",
  ]

  private static let cases: [(query: String, value: String)] = [
    // Ranges whose bounds come from another table.
    ("SELECT sum(v.n) FROM s JOIN v ON at >= lo AND at < hi", "920"),
    ("SELECT sum(v.n) FROM v, s WHERE at BETWEEN lo AND hi", "1106"),
    ("SELECT sum(v.n) FROM s JOIN v ON lo + 1400 < at", "522"),
    ("SELECT count(*) FROM s LEFT JOIN v ON at BETWEEN lo AND hi", "560"),
    ("SELECT count(*) FROM v RIGHT JOIN s ON at BETWEEN lo AND hi", "560"),
    ("SELECT count(*) FROM s LEFT JOIN v ON at BETWEEN lo AND hi WHERE at IS NULL", "8"),
    ("SELECT sum(v.n) FROM s JOIN v ON v.kind = s.kind AND v.id BETWEEN lo AND hi", "365"),
    ("SELECT sum(code) FROM k, v, s WHERE k.id = v.kind AND at BETWEEN lo AND hi", "552"),
    ("SELECT sum(v.n) FROM s JOIN v ON at = lo OR v.id = hi", "372"),
    (
      "SELECT count(*) FROM s WHERE EXISTS (SELECT FROM v WHERE at BETWEEN lo AND hi AND n"
        + " = 1)", "92"
    ),
    ("SELECT count(*) FROM s WHERE NOT EXISTS (SELECT FROM v WHERE v.id > lo AND n = 1)", "8"),
    ("SELECT sum((SELECT sum(n) FROM v WHERE at BETWEEN lo AND hi)) FROM s", "1106"),
    // Inputs whose sizes are guessed far too low.
    (
      "WITH c AS MATERIALIZED (SELECT id, 1 x FROM v) SELECT count(*) FROM c a, c b, c d"
        + " WHERE a.id = b.id AND a.id = d.id AND b.x = 1 AND d.x = 1 AND b.id > 0 AND d.id > 0",
      "1500"
    ),
    // The unmatched rows of an outer join.
    (
      "WITH a AS (SELECT v.id FROM v LEFT JOIN u ON u.id = who WHERE u.id IS NULL GROUP BY"
        + " 1) SELECT count(*) FROM a JOIN a b USING (id)", "1200"
    ),
    (
      "WITH a AS (SELECT v.id FROM u RIGHT JOIN v ON u.id = who WHERE u.id IS NULL) SELECT"
        + " count(*) FROM a JOIN a b USING (id)", "1200"
    ),
    (
      "WITH a AS (SELECT v.id FROM v LEFT JOIN k ON code = who WHERE paid IS NULL) SELECT"
        + " count(*) FROM a JOIN a b USING (id)", "1492"
    ),
    (
      "WITH a AS (SELECT v.id FROM v FULL JOIN u ON u.id = who WHERE u.id IS NULL) SELECT"
        + " count(*) FROM a JOIN a b USING (id)", "1200"
    ),
    (
      "SELECT sum(coalesce(u.n + 1, 7)) FROM v LEFT JOIN u ON u.id = who WHERE u.id IS NULL"
        + " AND coalesce(u.n, v.n) = 1", "1680"
    ),
    ("SELECT count(*) FROM v LEFT JOIN u ON coalesce(u.id, 1) = who WHERE u.id IS NULL", "1200"),
    (
      "SELECT count(*) FROM (SELECT (NULL, NULL, NULL)::k r) a LEFT JOIN (SELECT (NULL,"
        + " NULL, NULL)::k r, 1 x) b ON a.r = b.r WHERE b.r IS NULL AND x IS NULL", "0"
    ),
    // Subqueries that do not become joins.
    (
      "SELECT count(*) FROM u WHERE n = 0 OR EXISTS (SELECT FROM v JOIN k ON k.id = v.kind"
        + " WHERE who = u.id AND paid)", "120"
    ),
    (
      "SELECT count(*) FROM u WHERE n = 0 OR NOT EXISTS (SELECT FROM v JOIN k ON k.id ="
        + " v.kind AND who = u.id)", "121"
    ),
    (
      "SELECT count(*) FROM u WHERE n = 0 OR EXISTS (SELECT FROM v WHERE who = u.id AND v.n"
        + " = u.n)", "120"
    ),
    (
      "SELECT sum(CASE WHEN EXISTS (SELECT FROM v JOIN k ON k.id = v.kind WHERE who = u.id"
        + " AND v.n > u.n) THEN 1 END) FROM u", "80"
    ),
    (
      "SELECT count(*) FROM u WHERE n NOT IN (SELECT v.n FROM v JOIN k ON k.id = v.kind"
        + " WHERE who = u.id)", "101"
    ),
    ("SELECT sum((SELECT sum(10 / (who - 1)) FROM v WHERE who = u.id)) FROM u", "0"),
    ("SELECT sum(c) FROM u, LATERAL (SELECT count(*) c FROM v WHERE who = u.id) l", "300"),
    ("SELECT count(*) FROM u WHERE n = 0 OR (id, n) IN (SELECT who, n FROM v)", "120"),
    ("SELECT count(*) FROM u WHERE (id, n) NOT IN (SELECT who, n FROM v)", "40"),
    ("SELECT count(*) FROM u WHERE ((id, n) IN (SELECT who, n FROM v)) IS NULL", "61"),
    ("SELECT count(*) FROM u WHERE id + 0.0 NOT IN (SELECT who FROM v WHERE who > 0)", "100"),
  ]

  @Test(arguments: [
    "SELECT FROM v a, v b, v c WHERE a.id = b.id AND b.id = c.id AND a.id = c.id",
    "SELECT FROM skewed WHERE n = ANY ('{0, 1}')",
    "SELECT FROM (SELECT DISTINCT id, nothing FROM w) d", "SELECT FROM w GROUP BY id, nothing",
  ])
  func `an estimate allows for redundant equalities, empty columns and common values`(query: String)
    throws
  {
    let harness = try Harness()
    let skewed =
      "CREATE TABLE skewed AS SELECT greatest(g - 1499, 0) n FROM generate_series(1, 2000) g"
    let table = "CREATE TABLE w AS SELECT id, NULL::int nothing FROM v"
    for statement in Self.definitions + [table, skewed, "ANALYZE"] { _ = harness.run(statement) }
    #expect(harness.rows("EXPLAIN " + query).first?.contains("rows=1500 ") == true)
  }

  @Test func `the work grows with the tables, not with their product`() throws {
    let harness = try Harness()
    for statement in Self.definitions { #expect(!harness.run(statement).contains("ERROR")) }
    for (query, value) in Self.cases {
      #expect(harness.rows(query) == [value], "\(query)")
      _ = harness.run(query)
      let work = try #require((harness.session() as? SQLSession)?.recorder.lastPlan?.work)
      #expect(work.versions + work.pairs < 25_000, "\(query)")
    }
  }
}
