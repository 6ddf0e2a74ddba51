import EngineAPI
import TestKit
import Testing

@testable import WideColumnEngine

/// Long-running operations stop when canceled and leave the data unchanged.
@Suite struct InterruptTests {
  private static func filled() throws -> Harness {
    let harness = try Harness()
    try harness.reset()
    for line in [
      "CREATE TABLE t (k int, c int, v int, PRIMARY KEY (k, c))",
      "CREATE TABLE dead (k int, c int, PRIMARY KEY (k, c)) WITH gc_grace_seconds = 864000",
    ] { try harness.execute(line) }
    for k in 0..<4 {
      for c in 0..<100 { try harness.execute("INSERT INTO t (k, c, v) VALUES (\(k), \(c), \(c))") }
    }
    // Delete rows one by one, so that a scan has only tombstones to skip.
    for c in 0..<1_200 { try harness.execute("DELETE FROM dead WHERE k = 1 AND c = \(c)") }
    for c in 0..<1_200 {
      try harness.execute("INSERT INTO dead (k, c) VALUES (1, \(c)) USING TTL 1")
    }
    harness.clock.advance(byMilliseconds: 5_000)
    return harness
  }

  private static func contents(_ harness: Harness) throws -> [[String?]] {
    try harness.rows("SELECT k, c, v FROM t")
      + harness.rows("SELECT table_name, id FROM system_schema.tables")
      + harness.rows("SELECT view_name FROM system_schema.views")
      + harness.rows("SELECT index_name FROM system_schema.indexes")
  }

  private static let statements = [
    "SELECT count(*) FROM t", "SELECT * FROM t WHERE v = -1 ALLOW FILTERING",
    "SELECT k, max(v) FROM t GROUP BY k", "SELECT * FROM t WHERE k IN (1, 2) ORDER BY c",
    "SELECT * FROM dead", "SELECT * FROM dead WHERE k = 1 ORDER BY c DESC",
    "CREATE INDEX ON t (v)",
    "CREATE MATERIALIZED VIEW mv AS SELECT * FROM t WHERE k IS NOT NULL AND c IS NOT NULL AND v IS"
      + " NOT NULL PRIMARY KEY (v, k, c)",
    "UPDATE t SET v = 0 WHERE k IN (1, 2, 3) AND c IN (1, 2, 3)", "DELETE FROM t WHERE k IN (1, 2)",
    "BEGIN BATCH DELETE FROM t WHERE k = 1; INSERT INTO t (k, c) VALUES (1, 1); APPLY BATCH",
    "flush", "compact",
  ]

  @Test func `a canceled statement stops and leaves the data unchanged`() throws {
    let harness = try Self.filled()
    let before = try Self.contents(harness)
    let interrupt = harness.engine.environment.interrupt
    for statement in Self.statements {
      interrupt.set()
      let output = harness.run(statement)
      interrupt.clear()
      #expect(output.hasPrefix("interrupted"), "\(statement): \(output.prefix(200))")
      #expect(try Self.contents(harness) == before, "\(statement)")
    }
    for statement in Self.statements {
      #expect(!harness.run(statement).hasPrefix("interrupted"), "\(statement)")
    }
  }

  @Test func `an index does not inherit the entries of a canceled build`() throws {
    let harness = try Harness()
    try harness.reset()
    try harness.execute("CREATE TABLE t (k int PRIMARY KEY, v int)")
    try harness.execute("INSERT INTO t (k, v) VALUES (1, 1)")
    harness.engine.environment.interrupt.set()
    #expect(harness.run("CREATE INDEX ON t (v)").hasPrefix("interrupted"))
    harness.engine.environment.interrupt.clear()
    try harness.execute("CREATE INDEX ON t (v)")
    #expect(harness.engine.schema.catalog.table("ks", "t")?.indexes.map(\.id) == [2])
  }

  @Test func `opening the engine can be canceled and retried`() throws {
    let harness = try Self.filled()
    let before = try Self.contents(harness)
    try harness.engine.flushBuffers()
    let environment = harness.engine.environment
    environment.interrupt.set()
    #expect(throws: EngineError.self) { try WideColumnEngine(environment: environment) }
    environment.interrupt.clear()
    try harness.reopen()
    try harness.execute("USE ks")
    #expect(try Self.contents(harness) == before)
  }
}
