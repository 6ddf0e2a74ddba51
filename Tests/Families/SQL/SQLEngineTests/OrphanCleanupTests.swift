import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Permanent objects that need temporary ones do not keep the database from opening.
@Suite struct OrphanCleanupTests {
  private static let definitions = [
    "CREATE TYPE pg_temp.e AS ENUM ('x', 'y')",
    "CREATE FUNCTION pg_temp.f(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1'",
    "CREATE DOMAIN d AS int CHECK (pg_temp.f(VALUE) > 0)",
    "CREATE TYPE c AS (a pg_temp.e, b text)",
    "CREATE TABLE t (a d CHECK (pg_temp.f(a) > 0), v c[], e pg_temp.e, UNIQUE (a, e))",
    "ALTER TABLE t ADD CHECK (e IS NOT NULL), ADD CHECK (e = ANY ('{x,y}') OR e > 'x')",
    "CREATE INDEX i ON t (pg_temp.f(a))", "CREATE VIEW w AS SELECT e FROM t",
    "INSERT INTO t VALUES (1, ARRAY['(x,old)'::c], 'x')", "settle",
  ]

  @Test func `each recovery drops the dependents of temporary objects`() throws {
    var disk = MemoryDisk()
    let first = try Harness(disk: disk)
    for line in Self.definitions { #expect(!first.run(line).contains(": "), "\(line)") }
    var expected = "1{(old)}"
    for step in ["ALTER TABLE t ALTER a SET DEFAULT 0", "checkpoint", "settle"] {
      disk = MemoryDisk(try disk.image())
      let harness = try Harness(disk: disk)
      #expect(harness.run("SELECT string_agg(a || v::text, '') FROM t").contains(expected))
      let leftovers = "SELECT relname FROM pg_class WHERE relname IN ('i', 'w', 't_a_e_key')"
      #expect(harness.run(leftovers).contains("(0 rows)"))
      #expect(harness.run("INSERT INTO t VALUES (-1, '{(new)}')").hasPrefix("INSERT 0 1"))
      expected += "-1{(new)}"
      for line in [step, "settle"] { _ = harness.run(line) }
    }
  }
}
