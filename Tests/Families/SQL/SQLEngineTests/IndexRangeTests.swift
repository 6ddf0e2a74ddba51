import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// An index scan finds the same rows as a sequential scan, and reads few others.
@Suite struct IndexRangeTests {
  private static let directions = ["", "DESC", "NULLS FIRST", "DESC NULLS LAST"]

  private static func condition(_ random: inout SeededRandom) -> String {
    func pick(_ choices: [String]) -> String { choices[random.below(choices.count)] }
    func number() -> String { pick(["0", "1", "2", "3", "4", "NULL::int", "(SELECT 2)"]) }
    func text() -> String { pick(["''", "'1'", "'11'", "'2'", "NULL::text"]) }
    let symbol = pick(["<", "<=", ">", ">="])
    return pick([
      "a \(symbol) \(number())", "\(number()) \(symbol) a", "b \(symbol) \(text())",
      "a = \(number())", "a IS NOT NULL", "a = ANY (ARRAY(SELECT \(number()) UNION SELECT 3))",
      "(a, b) \(symbol) (\(number()), \(text()))", "(b, c) \(symbol) (\(text()), \(number()))",
      "(a, c) \(symbol) (\(number()), \(number()))",
      "(a, b, c) \(symbol) (\(number()), \(text()), \(number()))",
      "(a > 1 OR a = \(number()) AND b \(symbol) \(text()))",
    ])
  }

  @Test func `range scans find the same rows for every key sort direction`() {
    forAll(seeds: 3) { random in
      let harness = try Harness()
      let shared = Self.directions[random.below(4)]
      let keys = ["a", "b", "c"].map {
        $0 + " " + (random.below(3) > 0 ? shared : Self.directions[random.below(4)])
      }.joined(separator: ", ")
      _ = harness.run(
        "CREATE TABLE t AS SELECT * FROM unnest('{1,2,3,NULL}'::int[]) a,"
          + " unnest('{\"\",1,11,2,NULL}'::text[]) b, unnest('{1,2,3,NULL}'::int[]) c")
      _ = harness.run("CREATE INDEX ON t (\(keys))")
      _ = harness.run("plain: SET enable_indexscan = off")
      for name in ["indexonlyscan", "bitmapscan"] {
        _ = harness.run("plain: SET enable_\(name) = off")
      }
      _ = harness.run("SET enable_seqscan = off")
      for _ in 0..<30 {
        let conditions = (0...random.below(2)).map { _ in Self.condition(&random) }
        let query =
          "SELECT *\(random.below(2) == 0 ? "" : ", ctid") FROM t WHERE "
          + conditions.joined(separator: " AND ") + " ORDER BY "
          + [keys, "a, b, c", "a DESC, b DESC, c DESC"][random.below(3)]
        let (found, expected) = (harness.run(query), harness.run("plain: " + query))
        if found != expected || !found.contains(" row") {
          return "with an index on (\(keys)): \(query)\n\(found)\nexpected \(expected)"
        }
      }
      return nil
    }
  }

  @Test func `pagination and point lookups read only the rows they return`() throws {
    let harness = try Harness()
    for statement in [
      "CREATE TABLE t (id int PRIMARY KEY, a int, b text, c int)",
      "INSERT INTO t SELECT n, n / 1000, 'b' || n % 1000, n FROM generate_series(1, 5000) n",
      "CREATE INDEX ON t (a, b)", "CREATE INDEX ON t (c DESC)",
      "PREPARE among (int[]) AS SELECT * FROM t WHERE id = ANY ($1)",
    ] { _ = harness.run(statement) }
    for statement in [
      "SELECT * FROM t WHERE (a, b) > (3, 'b9') ORDER BY a, b LIMIT 5",
      "SELECT * FROM t WHERE (a, b) < (1, 'b1') ORDER BY a DESC, b DESC LIMIT 5",
      "SELECT * FROM t WHERE c < 100 ORDER BY c DESC LIMIT 5",
      "SELECT * FROM t WHERE id >= 1 AND id > 4000 ORDER BY id LIMIT 5",
      "SELECT * FROM t WHERE id > (SELECT 4000) ORDER BY id LIMIT 5",
      "SELECT * FROM t WHERE id = (SELECT max(id) FROM t)",
      "SELECT * FROM t WHERE id = ANY (ARRAY(SELECT 7))",
      "EXECUTE among('{7, 4000}')",
      "UPDATE t SET b = b WHERE id = (SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)",
      "DELETE FROM t WHERE id IN (SELECT id FROM t ORDER BY id LIMIT 5)",
    ] {
      let plan = harness.run("EXPLAIN ANALYZE " + statement)
      let removed = plan.split(separator: "\n").filter { $0.contains("Rows Removed") }
        .compactMap { $0.split(separator: " ").last.flatMap { Int($0) } }
      #expect(
        plan.contains("Index Cond") && !plan.contains("Seq Scan") && removed.reduce(0, +) <= 1,
        "\(statement)\n\(plan)")
    }
  }

  @Test func `paginating a partitioned table merges the partitions' indexes`() throws {
    let harness = try Harness()
    for statement in [
      "CREATE TABLE plain AS SELECT n id, nullif(n * 7 % 50, 0)::text a FROM generate_series(1, 3000) n",
      "CREATE TABLE t (LIKE plain) PARTITION BY HASH (id)", "CREATE INDEX ON t (a, id)",
      "CREATE TABLE t0 PARTITION OF t FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
      "CREATE TABLE t1 PARTITION OF t FOR VALUES WITH (MODULUS 4, REMAINDER 1)",
      "CREATE TABLE t3 (a text, id int)",
      "ALTER TABLE t ATTACH PARTITION t3 FOR VALUES WITH (MODULUS 4, REMAINDER 3)",
      "INSERT INTO t SELECT * FROM plain", "SET enable_seqscan = off",
      "SET enable_bitmapscan = off",
    ] { _ = harness.run(statement) }
    for query in [
      "SELECT * FROM @ ORDER BY a, id LIMIT 2990 OFFSET 5",
      "SELECT id FROM @ ORDER BY a DESC, id DESC LIMIT 100",
      "SELECT * FROM @ WHERE (a, id) > ('3', 900) ORDER BY a, id LIMIT 70",
      "SELECT id FROM @ WHERE a = '7' ORDER BY a, id LIMIT 70",
      "SELECT id FROM @ WHERE a = 'none' ORDER BY id LIMIT 1", "SELECT min(a), max(a) FROM @",
    ] {
      let partitioned = query.replacing("@", with: "t")
      #expect(harness.run("EXPLAIN " + partitioned).contains("Merge Append"), "\(query)")
      #expect(harness.run(partitioned) == harness.run(query.replacing("@", with: "plain")))
    }
    _ = harness.run("SELECT * FROM t WHERE a > '3' ORDER BY a, id LIMIT 5")
    let reasons = harness.run("why")
    #expect(reasons.ranges(of: "looks up a:").count == 3, "\(reasons)")
    // The parent has no index, so its rows are sorted.
    for statement in [
      "CREATE TABLE child () INHERITS (plain)", "CREATE INDEX ON child (id)",
      "INSERT INTO child VALUES (0), (2), (9000)",
    ] { _ = harness.run(statement) }
    let query = "SELECT array_agg(id) FROM (SELECT id FROM plain ORDER BY id LIMIT 5) page"
    #expect(harness.run("EXPLAIN " + query).contains("Merge Append"))
    #expect(harness.run(query).contains("{0,1,2,2,3}"))
  }

  @Test func `a key that a subquery returns twice finds its row once`() throws {
    let harness = try Harness()
    _ = harness.run("CREATE TABLE t AS SELECT generate_series(1, 2000) id")
    _ = harness.run("CREATE INDEX ON t (id)")
    let query = "SELECT sum(id) FROM t WHERE id IN (SELECT nullif(id / 2, 0) FROM t LIMIT 5)"
    #expect(harness.run("EXPLAIN " + query).contains("Nested Loop"))
    #expect(harness.run(query) == harness.run("SELECT 3::bigint AS sum"))
  }

  @Test func `a range of a descending index conflicts only with writes inside it`() throws {
    for (key, fails) in [(-5, true), (5000, false)] {
      let harness = try Harness()
      for statement in [
        "CREATE TABLE t AS SELECT generate_series(1, 2000) c", "CREATE INDEX ON t (c DESC)",
        "BEGIN ISOLATION LEVEL SERIALIZABLE", "B: BEGIN ISOLATION LEVEL SERIALIZABLE",
        "SELECT * FROM t WHERE c < 3", "B: SELECT * FROM t WHERE c < 3",
        "INSERT INTO t VALUES (\(key))", "B: INSERT INTO t VALUES (\(key))", "COMMIT",
      ] { _ = harness.run(statement) }
      #expect(harness.run("B: COMMIT").contains("could not serialize") == fails, "\(key)")
    }
  }
}
