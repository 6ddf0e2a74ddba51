import SQLFamily
import ServerKit
import TestKit
import Testing

/// Scripts whose every result on shards is that of one node.
struct ShardedScriptTests {
  private static let setup = """
    CREATE TABLE t (id int PRIMARY KEY, v int, c char(2), s text COLLATE "en-x-icu");
    INSERT INTO t SELECT n, n % 4, 'D' || n, (ARRAY['a', 'B'])[n % 2 + 1] \
    FROM generate_series(1, 9) n;
    CREATE TABLE r (x int);
    INSERT INTO r VALUES (1), (2);
    """

  private static let keys = [
    "citext": ("'k' || n", "'K' || n"), "amount": ("n", "n + 0.00"),
    "interval": ("n * interval '1 day'", "n * interval '24 hours'"),
    "float8": ("n - 1", "-((1 - n)::float8)"), "numeric[]": ("ARRAY[n]", "ARRAY[n + 0.0]"),
    "jsonb": ("to_jsonb(n)", "to_jsonb(n + 0.0)"), "bpchar": ("n || ''", "n || '  '"),
  ]

  private static let scripts = [
    "values keep their length, collation and date": """
    INSERT INTO t SELECT id + 10, v, c, s FROM t ORDER BY id RETURNING id, c;
    SELECT max(c), min(s), max(s), avg(v), count(DISTINCT v), avg(v * interval '1 day') FROM t;
    SELECT v, s, count(*), sum(id) FROM t GROUP BY CUBE (v, s) ORDER BY 1, 2;
    SET datestyle = 'SQL, DMY';
    SELECT max(date '2024-02-01' + id) FROM t;
    """,
    "equal keys meet on one shard": "CREATE EXTENSION citext;\nCREATE DOMAIN amount AS numeric;\n"
      + keys.sorted { $0.key < $1.key }.map { type, values in
        """
        CREATE TABLE k (id \(type) PRIMARY KEY);
        INSERT INTO k SELECT \(values.0) FROM generate_series(1, 9) n;
        INSERT INTO k SELECT \(values.1) FROM generate_series(1, 9) n ON CONFLICT DO NOTHING;
        DROP TABLE k;
        """
      }.joined(separator: "\n"),
    "constraints hold across shards": """
    CREATE TABLE u (id numeric PRIMARY KEY, t int REFERENCES t ON DELETE CASCADE);
    INSERT INTO u SELECT id, 10 - id FROM t;
    UPDATE t SET v = 0 FROM u WHERE u.id = t.id;
    INSERT INTO u VALUES (20, 20);
    DELETE FROM t WHERE id < 4;
    SELECT count(*) FROM u;
    ALTER TABLE u ADD w int DEFAULT 1 REFERENCES t;
    CREATE UNIQUE INDEX ON t (c) INCLUDE (id);
    INSERT INTO t SELECT n, 0, 'D9' FROM generate_series(21, 29) n ON CONFLICT DO NOTHING;
    CREATE TABLE b (id int PRIMARY KEY, n int4range, EXCLUDE USING gist (n WITH &&));
    INSERT INTO b SELECT id, '[1,5)' FROM t ON CONFLICT DO NOTHING;
    """,
    "a view has its owner's privileges": """
    CREATE ROLE reader;
    CREATE VIEW w AS SELECT * FROM t;
    GRANT SELECT ON w TO reader;
    SET ROLE reader;
    SELECT count(*) FROM w;
    SELECT count(*) FROM t;
    """,
    "a statement trigger fires once, and sees all rows": """
    CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS \
    'BEGIN INSERT INTO r SELECT count(*) FROM n; RETURN NULL; END';
    CREATE TRIGGER f AFTER UPDATE ON t REFERENCING NEW TABLE n EXECUTE FUNCTION f();
    UPDATE t SET v = 1;
    SELECT * FROM r ORDER BY 1;
    """,
    "a value fails only if a row needs it": """
    SELECT count(*) FROM t WHERE v >= 0 OR v = (SELECT x FROM r);
    SELECT (SELECT x FROM r) FROM t WHERE id = 99;
    SELECT count(*) FROM t WHERE id = (SELECT x FROM r);
    """,
    "ctid names one row": """
    DELETE FROM t WHERE ctid IN (SELECT ctid FROM t ORDER BY id LIMIT 2);
    SELECT count(*) FROM t;
    """,
    "a snapshot sees one state of a reference table": """
    A: BEGIN ISOLATION LEVEL REPEATABLE READ;
    A: SELECT count(*) FROM r;
    INSERT INTO r VALUES (1);
    A: SELECT count(*) FROM t JOIN r ON x = v;
    A: DELETE FROM r;
    A: SELECT count(*) FROM t JOIN r ON x = v;
    """,
    "a label is renamed while another session makes it a key": """
    CREATE TYPE e AS ENUM ('a', 'b', 'c');
    A: BEGIN;
    A: ALTER TYPE e RENAME VALUE 'a' TO 'f';
    CREATE TABLE k (id e PRIMARY KEY);
    INSERT INTO k VALUES ('a'), ('b');
    A: COMMIT;
    INSERT INTO k VALUES ('f');
    """,
    "a deadlock spans a reference table and a shard": """
    A: BEGIN;
    B: BEGIN;
    A: UPDATE r SET x = x + 1;
    B: UPDATE t SET v = 7 WHERE id = 1;
    A: UPDATE t SET v = v + 1;
    B: DELETE FROM r;
    A: COMMIT;
    SELECT sum(v + x) FROM t, r;
    """,
  ]

  @Test(arguments: scripts.keys.sorted())
  func `shards return the results of one node`(name: String) throws {
    let lines = (Self.setup + "\n" + (Self.scripts[name] ?? "")).split(separator: "\n")
    let results = try ["sharded", nil].map { topology in
      let bench = try ClusterBench(sqlFamily, topology)
      return lines.map { "\($0) → " + bench.run(String($0)).replacing(/\ \([^)]*\)/, with: "") }
    }
    for (sharded, single) in zip(results[0], results[1]) { #expect(sharded == single) }
    #expect(!results[1].contains { $0.contains("error 42") && !$0.contains("42501") })
  }
}
