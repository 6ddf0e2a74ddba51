import EngineAPI
import TestKit
import Testing

@testable import WideColumnEngine

/// Replaying the same statements on the same image at the same times gives the same state. `\undo`
/// and `\fork` depend on this.
@Suite struct ReplayTests {
  private static func statement(_ random: inout SeededRandom) -> String {
    let k = random.below(4)
    let v = random.below(9)
    return Gen.oneOf(
      &random,
      [
        "INSERT INTO t (k, c, v) VALUES (\(k), \(v), uuid())",
        "INSERT INTO t (k, c, n) VALUES (\(k), \(v), now()) USING TTL \(5 + v)",
        "UPDATE t SET l = l + ['\(v)'] WHERE k = \(k) AND c = 0",
        "UPDATE t SET l = ['\(v)', 'x'] + l WHERE k = \(k) AND c = 0",
        "BEGIN BATCH UPDATE t SET l = l + ['a'] WHERE k = 1 AND c = 0;"
          + " UPDATE t SET l = l + ['b', 'c'] WHERE k = 1 AND c = 0; APPLY BATCH",
        "INSERT INTO t (k, c) VALUES (\(k), \(v)) IF NOT EXISTS",
        "UPDATE t SET v = uuid() WHERE k = \(k) AND c = \(v) IF v = null",
        "DELETE FROM t WHERE k = \(k) AND c >= \(v)", "DELETE l[0] FROM t WHERE k = \(k) AND c = 0",
        "UPDATE n SET x = x + \(v) WHERE k = \(k)", "INSERT INTO t (k) VALUES (1)",
        "INSERT INTO t (k, c) VALUES (1, 1) USING TTL -1", "SELECT now(), uuid() FROM t",
        "ALTER TABLE t DROP d", "ALTER TABLE t ADD d int",
        "INSERT INTO t (k, c, d) VALUES (\(k), \(v), \(v))", "TRUNCATE n", "CREATE INDEX ON t (v)",
        "DROP INDEX t_v_idx", "CREATE TABLE o\(v) (k int PRIMARY KEY)", "flush", "compact",
        "advance 1",
        "advance 1700",
      ])
  }

  private static func contents(_ harness: Harness) throws -> [[String?]] {
    var rows = try harness.rows("SELECT k, c, v, n, l, writetime(v), ttl(n) FROM t")
    rows += try harness.rows("SELECT * FROM n")
    rows += try harness.rows("SELECT keyspace_name, table_name, id FROM system_schema.tables")
    rows += try harness.rows("SELECT * FROM system_schema.indexes")
    if let more = try? harness.rows("SELECT k, c, d, writetime(d) FROM t") { rows += more }
    return rows
  }

  @Test func `replaying statements on an image gives the same state`() {
    forAll(seeds: 20) { random in
      let disk = MemoryDisk()
      let harness = try Harness(disk: disk)
      try harness.reset()
      for line in [
        "CREATE TABLE t (k int, c int, v uuid, n timeuuid, l list<text>, d int,"
          + " PRIMARY KEY (k, c))",
        "CREATE TABLE n (k int PRIMARY KEY, x counter)",
      ] { try harness.execute(line) }
      for _ in 0..<random.below(25) { _ = harness.run(Self.statement(&random)) }
      // Take the image as the shell does.
      try harness.engine.flushBuffers()
      let image = try disk.image()
      harness.engine.reseed(7)
      let start = harness.clock.nowMilliseconds
      let lines = (0..<25).map { _ in Self.statement(&random) }
      let outputs = lines.map { harness.run($0) }
      let replayed = try Harness(disk: MemoryDisk(image), seed: 7)
      replayed.clock.advance(byMilliseconds: start - replayed.clock.nowMilliseconds)
      replayed.engine.reseed(7)
      try replayed.execute("USE ks")
      for (line, expected) in zip(lines, outputs) where line != "flush" || random.chance(1, in: 2) {
        let again = replayed.run(line)
        if again != expected { return "\(line) answers \(again), not \(expected)" }
      }
      let (found, wanted) = (try Self.contents(replayed), try Self.contents(harness))
      if found == wanted { return nil }
      return "\(lines): \(zip(found, wanted).first { $0 != $1 }.map { "\($0)" } ?? "counts differ")"
    }
  }
}
