import EngineAPI
import TestKit

extension Workload {
  /// A workload with expression and partial indexes, VACUUM, statistics and DDL.
  static let relational = Workload(
    family: "sql",
    setup: [
      "CREATE TABLE t (k int PRIMARY KEY, v int, w text, d int GENERATED ALWAYS AS (v * 2) "
        + "STORED);",
      "CREATE INDEX t_lower ON t (lower(w));", "CREATE INDEX t_part ON t (v) WHERE v > 500;",
      "CREATE TABLE b (id serial PRIMARY KEY, g int, pad text);",
      "CREATE TABLE f (k int REFERENCES t ON DELETE CASCADE, n int);",
      "INSERT INTO t (k, v, w) SELECT g, g * 90, 'W' || g FROM generate_series(0, 11) g;",
    ],
    queries: [
      "SELECT * FROM t ORDER BY k;", "SELECT count(*), sum(g), max(pad) FROM b;",
      "SELECT * FROM f ORDER BY k, n;",
      "SET enable_seqscan = off;", "SELECT k FROM t WHERE lower(w) = 'w3' ORDER BY k;",
      "SELECT k FROM t WHERE v > 500 ORDER BY k;", "SELECT count(*) FROM t WHERE k >= 0;",
      "RESET enable_seqscan;",
      "SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace ORDER BY relname;",
    ],
    arguments: ["sql.mvcc": [["t"], (0..<12).map(String.init)], "sql.locks": []],
    nondeterministic: { random in
      if random.chance(4, in: 5) { return transactional(&random) }
      let key = random.below(40)
      return Gen.oneOf(
        &random,
        [
          "INSERT INTO b (g) SELECT v FROM t;", "INSERT INTO b (g) VALUES (\(key));",
          "INSERT INTO b (g, pad) SELECT x.v, y.w FROM t x JOIN t y ON x.k = y.v;",
          "UPDATE t SET v = (random() * 1000)::int WHERE k = \(key);",
          "UPDATE t SET w = now()::text WHERE k = \(key);", "SELECT setseed(0.\(key));",
          "SELECT nextval('b_id_seq');", "SELECT currval('b_id_seq');",
          "INSERT INTO b (g) VALUES (lastval());", "SET search_path TO public, pg_catalog;",
          "SET TIME ZONE 'UTC';", "PREPARE p AS SELECT 1;", "DEALLOCATE ALL;",
          "CREATE TEMP TABLE IF NOT EXISTS tt (a int);", "DROP TABLE IF EXISTS tt;",
          "DECLARE c CURSOR WITH HOLD FOR SELECT k FROM t ORDER BY k;", "FETCH 2 FROM c;",
          "CLOSE c;", "SET durability = '\(Gen.oneOf(&random, ["fsync", "group", "none"]))';",
          "SET lock_timeout = \(Gen.oneOf(&random, [0, 2000]));",
          "SET statement_timeout = \(Gen.oneOf(&random, [0, 3000]));",
        ])
    },
    statement: plain)

  /// Generates a statement that makes sessions conflict: transactions at each isolation level,
  /// savepoints and locks. Few keys are used, so that they collide.
  private static func transactional(_ random: inout SeededRandom) -> String {
    let (key, value) = (random.below(12), random.below(1000))
    let level = Gen.oneOf(
      &random, ["READ COMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"])
    if random.chance(1, in: 3) { return "BEGIN ISOLATION LEVEL \(level);" }
    return Gen.oneOf(
      &random,
      [
        "COMMIT;", "ROLLBACK;", "SAVEPOINT s;", "SELECT v FROM t WHERE k = \(key);",
        "SELECT sum(v) FROM t;", "UPDATE t SET v = \(value) WHERE k = \(key);",
        "UPDATE t SET v = v + 1 WHERE k = \(key);", "UPDATE t SET v = v + 1 WHERE k = \(key);",
        "DELETE FROM t WHERE k = \(key);",
        "INSERT INTO t (k, v) VALUES (\(key + value % 50), \(value));",
        "SELECT v FROM t WHERE k = \(key) FOR UPDATE;",
        "SELECT v FROM t WHERE k < \(key) FOR SHARE;", "INSERT INTO f VALUES (\(key), \(value));",
        "SELECT pg_advisory_xact_lock(\(key % 3));",
        value % 4 == 0 ? "LOCK TABLE f;" : "LOCK TABLE b IN SHARE MODE;",
        // Statements that fail and abort their transaction.
        Gen.oneOf(
          &random,
          [
            "RELEASE s;", "ROLLBACK TO s;", "ROLLBACK TO s;", "SELECT count(*) FROM nowhere;",
            "SELECT 1 / 0;", "SELECT v FROM t WHERE k = \(key) FOR UPDATE NOWAIT;",
            "INSERT INTO t (k, v) VALUES (\(key), \(value));", "INSERT INTO t (v) VALUES (1);",
          ]),
      ])
  }

  /// Generates a self-contained statement, which a kill leaves either fully applied or not at all.
  @Sendable private static func plain(_ random: inout SeededRandom) -> String {
    let (key, other, value) = (random.below(40), random.below(40), random.below(1000))
    let upsert = "ON CONFLICT (k) DO UPDATE SET v = excluded.v, w = excluded.w"
    return Gen.oneOf(
      &random,
      [
        "INSERT INTO t (k, v, w) VALUES (\(key), \(value), 'W\(value % 9)') \(upsert);",
        "INSERT INTO t (k, v, w) VALUES (\(key), \(value), 'W\(value % 9)') \(upsert);",
        "UPDATE t SET v = v + 1 WHERE k % \(2 + value % 9) = 0;",
        "UPDATE t SET w = 'w\(value % 9)' WHERE v < \(value);", "DELETE FROM t WHERE k = \(key);",
        "INSERT INTO t (k, v) SELECT g, g FROM generate_series(0, \(key)) g \(upsert);",
        "DELETE FROM t WHERE k = \(other) AND k <> \(key);",
        "INSERT INTO f SELECT k, v FROM t WHERE k = \(key);",
        "INSERT INTO b (id, g, pad) SELECT g + (SELECT coalesce(max(id), 0) FROM b), g, "
          + "repeat('x', 40) FROM generate_series(1, \(Gen.oneOf(&random, [3, 200, 1500]))) g;",
        value % 5 == 0 ? "TRUNCATE b;" : "SELECT count(*) FROM b;",
        "SELECT g FROM b WHERE id = \(value);", "SELECT count(*) FROM b WHERE g < \(key);",
        "SELECT k, g FROM t JOIN b ON b.id = t.v ORDER BY k;",
        "CREATE INDEX IF NOT EXISTS i\(key % 4) ON t ((v % 7), k);",
        "CREATE UNIQUE INDEX IF NOT EXISTS u\(key % 4) ON t (k) WHERE w IS NOT NULL;",
        "DROP INDEX IF EXISTS \(Gen.oneOf(&random, ["i", "u"]))\(key % 4);",
        value % 2 == 0 ? "VACUUM;" : "VACUUM t;",
        "ANALYZE;", "CREATE TABLE IF NOT EXISTS x\(key % 5) AS SELECT k, v FROM t;",
        "DROP TABLE IF EXISTS x\(key % 5);", "CHECKPOINT;",
        "ALTER TABLE f ADD COLUMN IF NOT EXISTS c\(key % 3) int DEFAULT \(value);",
        "ALTER TABLE f DROP COLUMN IF EXISTS c\(key % 3);",
      ])
  }
}
