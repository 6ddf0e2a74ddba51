import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Everyday conditions read few rows, and return those of a sequential scan.
struct AccessPathTests {
  private static let rows = """
    SELECT g id, nullif(g % 100, 0) n, nullif(g % 97, 5) = 1 flag, date '2021-01-01' + g d,
      timestamp '2021-03-12' + g * interval '10 min' ts, g % 50 part, 't' || nullif(g % 300, 1) s,
      timestamptz '2021-03-01 00:00+00' + g * interval '6 hours' tz,
      CASE g WHEN 1 THEN NULL WHEN 2 THEN 'empty' WHEN 3 THEN '(,)'
        ELSE int4range(g * 10, g * 10 + g % 25) END r
    FROM generate_series(1, 600) g
    """
  private static let indexes: [String] = [
    "(n DESC, id)", "(flag)", "(d)", "(ts DESC)", "(tz)", "(s) WHERE s IS NOT NULL",
    "(id) WHERE part > 40", "USING gist (r)",
  ]
  private static let conditions: [String] = [
    "n IS NULL", "n IS NULL AND id > 300", "n IS NULL OR n = 3", "flag", "flag IS TRUE",
    "d < timestamp '2021-01-05'", "d = timestamptz '2021-03-14'", "d > timestamptz 'infinity'",
    "ts = timestamptz '2021-03-14 07:30+00'", "timestamptz '2021-03-12 01:00' >= ts",
    "tz = date '2021-03-20'", "tz < timestamp '2021-03-02'", "s = 't7'", "s IN ('t7', 't8')",
    "part >= 45 AND id < 100", "part IN (41, 42) AND id < 100", "(n = 3 OR 3 IS NULL)",
    "r && '[100,130)'", "r @> 205", "r <@ '[100,200)'", "r -|- '[110,120)'", "r << '[90,95)'",
    "r && '{[50,60),[90,95)}'::int4multirange", "ctid = '(0,7)'", "ctid IN ('(0,0)', '(99,1)')",
    "ctid = ANY (ARRAY(SELECT ctid FROM t WHERE n = 4))",
  ]

  private static func makeHarness() throws -> Harness {
    let harness = try Harness()
    let setup: [String] =
      [
        "SET timezone = 'America/New_York'", "CREATE TABLE t AS \(rows)",
        "SET enable_seqscan = off",
      ]
    for line in setup + indexes.map({ "CREATE INDEX ON t \($0)" }) { _ = harness.run(line) }
    return harness
  }

  @Test func `an index or a TID finds the rows of a sequential scan`() throws {
    let harness = try Self.makeHarness()
    for change in [
      "ANALYZE t", "UPDATE t SET r = '[101,206)', n = NULL WHERE id % 90 = 7", "VACUUM t",
    ] {
      _ = harness.run(change)
      for condition in Self.conditions {
        let query = "SELECT array_agg(id ORDER BY id) FROM t WHERE "
        #expect(
          harness.run(query + condition) == harness.run(query + "coalesce(\(condition), false)"),
          "\(condition)")
        let plan = harness.run("EXPLAIN ANALYZE " + query + condition)
        let removed: [Int] = plan.split(separator: "\n").filter { $0.contains("Rows Removed") }
          .compactMap { Int($0.filter(\.isNumber)) }
        #expect(plan.contains("Cond:") && removed.reduce(0, +) < 20, "\(plan)")
      }
    }
  }

  @Test(arguments: [
    "part >= 40", "part > 45 OR n = 1", "part <> 3", "part IN (40, 41)", "s IS NULL",
  ])
  func `a partial index needs a proof`(_ condition: String) throws {
    let plan = try Self.makeHarness().run(
      "EXPLAIN SELECT * FROM t WHERE id = 90 AND (\(condition))")
    #expect(plan.contains("Seq Scan"), "\(plan)")
  }

  @Test(arguments: [
    "d = (SELECT date '2021-02-01')", "d < timestamptz '2021-02-01'",
    "d = ANY (ARRAY(SELECT date '2021-02-01'))",
  ])
  func `partitions are pruned when the scan starts`(_ condition: String) throws {
    let harness = try Self.makeHarness()
    _ = harness.run("CREATE TABLE p (LIKE t) PARTITION BY RANGE (d)")
    for year in 2021...2023 {
      _ = harness.run(
        "CREATE TABLE p\(year) PARTITION OF p "
          + "FOR VALUES FROM ('\(year)-1-1') TO ('\(year + 1)-1-1')")
    }
    _ = harness.run("INSERT INTO p TABLE t")
    let query = "SELECT count(*) FROM p WHERE \(condition)"
    #expect(harness.run(query) == harness.run("SELECT count(*) FROM t WHERE \(condition)"))
    let lines = harness.run("EXPLAIN ANALYZE " + query).split(separator: "\n")
    #expect(lines.count { $0.contains("Scan on") && $0.contains("actual") } == 1)
  }
}
