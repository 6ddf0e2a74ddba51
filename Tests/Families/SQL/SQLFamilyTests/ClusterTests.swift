import EngineAPI
import SQLFamily
import ServerKit
import TestKit
import Testing

/// Tests of the sql engine on a multi-node cluster.
struct ClusterTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Cluster"))
  func `cluster output matches the golden scripts`(script: GoldenScript) throws {
    try ClusterBench.check(script, among: [sqlFamily])
  }

  private static let replication = ReplicationModel(
    family: sqlFamily,
    setup: ["CREATE TABLE t (a integer PRIMARY KEY, b integer);", "CREATE INDEX ON t (b);"],
    queries: ["SELECT * FROM t ORDER BY a;", "SELECT count(*) FROM t;"],
    statements: { random in
      let (key, value) = (random.below(8), random.below(100))
      return [
        "INSERT INTO t VALUES (\(key), \(value));", "UPDATE t SET b = b + 1 WHERE a = \(key);",
        "DELETE FROM t WHERE a = \(key);", "SELECT b FROM t WHERE a = \(key);",
        "INSERT INTO t VALUES (\(key), 0) ON CONFLICT (a) DO UPDATE SET b = \(value);",
      ]
    }, transaction: ("BEGIN;", ["COMMIT;", "COMMIT;", "ROLLBACK;"]))

  @Test(arguments: ["raft"])
  func `a cluster gives the same results as a single engine`(topology: String) {
    Self.replication.check(on: topology)
  }

  private static let sharding = ShardingModel(
    family: sqlFamily,
    setup: [
      "CREATE TABLE t (a integer PRIMARY KEY, b integer);",
      "CREATE TABLE u (a integer REFERENCES t ON DELETE CASCADE, n integer, PRIMARY KEY (a, n));",
      "CREATE TABLE w (id integer PRIMARY KEY, b integer);",
    ],
    queries: [
      "SELECT * FROM t ORDER BY a;", "SELECT * FROM u ORDER BY a, n;",
      "SELECT count(*), sum(b) FROM t WHERE b > 20;", "SELECT * FROM w ORDER BY id;",
      "SELECT t.a, count(u.n) FROM t LEFT JOIN u ON u.a = t.a GROUP BY 1 ORDER BY 1;",
      "SELECT w.id, t.a FROM w JOIN t USING (b) ORDER BY 1, 2;",
    ],
    statements: { random in
      let (key, other, value) = (random.below(9), random.below(9), random.below(100))
      return [
        "INSERT INTO t VALUES (\(key), \(value));", "UPDATE t SET b = b + 1 WHERE a = \(key);",
        "INSERT INTO t VALUES (\(key), 1), (\(other), 2) ON CONFLICT (a) DO UPDATE SET b = 7;",
        "DELETE FROM t WHERE a = \(key);", "UPDATE t SET b = b - 1 WHERE b > \(value);",
        "INSERT INTO u VALUES (\(key), \(other));", "SELECT b FROM t WHERE a = \(key);",
        "UPDATE u SET n = n + 10 FROM t WHERE t.a = u.a AND t.b > \(value);",
        "INSERT INTO w VALUES (\(key), \(value)) ON CONFLICT DO NOTHING;",
        "SELECT * FROM t WHERE a IN (\(key), \(other)) ORDER BY a;",
        "SELECT * FROM t WHERE a BETWEEN \(key) AND \(other) ORDER BY a;",
        "INSERT INTO t SELECT a + 20, b FROM t WHERE a < \(key);",
      ]
    }, hasTransactions: true)

  @Test(arguments: ["sharded by=a", "sharded by=a range=3,6"])
  func `shards give the same results as a single engine`(topology: String) {
    Self.sharding.check(on: topology)
  }

  @Test func `COPY routes rows to their shards`() throws {
    let bench = try ClusterBench(sqlFamily, "sharded by=city")
    _ = bench.run("CREATE TABLE t (id serial, city text, n integer DEFAULT 7);")
    let filled = bench.run("COPY t (city) FROM STDIN;\nRome\n\\N\nOslo\nRome\n\\.\n")
    #expect(filled == "COPY 4")
    _ = bench.run("INSERT INTO t (city) VALUES ('Bern');")
    #expect(
      bench.run("SELECT count(*), count(DISTINCT id), sum(n) FROM t;").hasPrefix("5 | 5 | 35"))
    #expect(bench.run("SELECT count(*) FROM t WHERE city = 'Rome';") == "2")
    let parted = bench.run("COPY t (city, n) FROM STDIN (DELIMITER ';');\nRome;3\nKiel;4\n\\.\n")
    #expect(parted == "COPY 2")
    let wrong = bench.run("COPY t (city, n) FROM STDIN;\nRome\tmany\n\\.\n")
    #expect(wrong.hasPrefix("error 22P02"))
  }
}
