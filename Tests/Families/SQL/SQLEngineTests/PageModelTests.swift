import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// The model of PostgreSQL's pages. `Scripts/postgres-pages.golden` has values from a real server.
@Suite struct PageModelTests {
  private static let figures = """
    SELECT string_agg(ctid::text || id, ' ' ORDER BY ctid), count(DISTINCT ctid) = count(*),
      pg_relation_size('t'), pg_relation_size('t_pkey'), pg_relation_filenode('t'),
      (SELECT (relpages, reltuples, relallvisible) FROM pg_class WHERE relname = 't') FROM t
    """

  private static func statement(_ random: inout SeededRandom, step: Int) -> String {
    let first = random.below(400)
    let range = "id BETWEEN \(first) AND \(first + Gen.oneOf(&random, [0, 5, 150]))"
    let pad = "repeat('x', \(Gen.oneOf(&random, [1, 40, 300, 1500, 9000])))"
    return switch random.below(24) {
    case 0..<5:
      "INSERT INTO t (id, k, pad) SELECT n, 0, \(pad) FROM generate_series(\(first), \(first + 80)) n"
        + " ON CONFLICT DO NOTHING"
    case 5..<10: "UPDATE t SET pad = \(pad) WHERE \(range)"
    case 10..<12: "UPDATE t SET k = k + 1 WHERE \(range)"
    case 12..<14: "DELETE FROM t WHERE \(range)"
    case 14: "SELECT count(pad) FROM t WHERE \(range)"
    case 15: Gen.oneOf(&random, ["VACUUM t", "VACUUM t", "VACUUM FULL t", "ANALYZE t"])
    case 16:
      Gen.oneOf(
        &random,
        [
          "ALTER TABLE t ADD c\(step) int DEFAULT 1", "CREATE INDEX t_k ON t (k)", "DROP INDEX t_k",
          "ALTER TABLE t SET (fillfactor = 60)", "ALTER TABLE t SET (autovacuum_enabled = off)",
        ])
    case 17: "BEGIN"
    case 18: "ROLLBACK"
    case 19: "COMMIT"
    case 20: Gen.oneOf(&random, ["B: BEGIN ISOLATION LEVEL REPEATABLE READ", "B: COMMIT"])
    case 21: "B: SELECT 1"
    case 22: "advance 61000"
    default: "checkpoint"
    }
  }

  @Test(arguments: Effort.seeds(3))
  func `every row keeps its own ctid, and the pages survive reopening`(seed: UInt64) throws {
    var random = SeededRandom(seed: seed)
    let harness = try Harness()
    _ = harness.run("CREATE TABLE t (id int PRIMARY KEY, k int, pad text)")
    for step in 1...90 {
      let statement = Self.statement(&random, step: step)
      _ = harness.run(statement)
      let violation = try harness.engine.checkInvariants()
      try #require(violation == nil, "seed \(seed): \(statement)")
      guard step % 15 == 0 else { continue }
      for line in ["COMMIT", "B: COMMIT"] { _ = harness.run(line) }
      let before = harness.rows(Self.figures)
      #expect(before[0].contains("|t|"), "seed \(seed), step \(step)")
      _ = harness.run("reopen")
      #expect(harness.rows(Self.figures) == before, "seed \(seed), step \(step)")
    }
  }

  @Test(arguments: ["SELECT 1", "checkpoint"])
  func `an index without live entries keeps its size`(last: String) throws {
    let harness = try Harness()
    for line in [
      "CREATE TABLE t (id int PRIMARY KEY)", "CREATE INDEX used ON t (id) WHERE id > 0",
      "CREATE INDEX unused ON t (id) WHERE id < 0", "INSERT INTO t VALUES (1)", "DELETE FROM t",
      "CREATE INDEX late ON t (id)", last,
    ] { _ = harness.run(line) }
    let sizes = "SELECT pg_relation_size(unnest('{t_pkey,used,unused,late}'::regclass[])) / 8192"
    #expect(harness.rows(sizes) == ["2", "2", "1", "1"])
    _ = harness.run("reopen")
    #expect(harness.rows(sizes) == ["2", "2", "1", "1"])
  }

  @Test(arguments: ["btree", "brin"])
  func `an index is complete after its drop is rolled back`(method: String) throws {
    let harness = try Harness()
    for line in [
      "CREATE TABLE t (k int)", "INSERT INTO t VALUES (1)",
      "CREATE INDEX i ON t USING \(method) (k)", "BEGIN", "SAVEPOINT s", "DROP INDEX i",
      "UPDATE t SET k = 2", "ROLLBACK TO s", "INSERT INTO t VALUES (3)", "COMMIT", "VACUUM t",
      "SET enable_seqscan = off",
    ] {
      _ = harness.run(line)
      #expect(try harness.engine.checkInvariants() == nil, "\(line)")
    }
    #expect(harness.rows("SELECT k FROM t WHERE k > 0 ORDER BY k") == ["1", "3"])
  }

  @Test func `a bulk load stores runs, which behave like other pages`() throws {
    let harness = try Harness()
    for line in [
      "CREATE TABLE t (id int PRIMARY KEY, pad text)",
      "INSERT INTO t SELECT n, repeat('x', 500 + n % 7 * 40) FROM generate_series(1, 2500) n",
    ] { _ = harness.run(line) }
    let layout = try #require(harness.engine.database.heaps.values.first).layout
    let loaded = layout.blocks.dropFirst(HeapLayout.firstRunBlock)
    #expect(loaded.count > 50 && loaded.allSatisfy { $0.lines.isEmpty })
    for line in [
      "UPDATE t SET pad = 'y' WHERE id % 50 = 0", "checkpoint", "ALTER TABLE t ADD more int",
      "DELETE FROM t WHERE id > 2400", "VACUUM t", "INSERT INTO t VALUES (9000)",
    ] {
      _ = harness.run(line)
      let before = harness.rows(Self.figures)
      _ = harness.run("reopen")
      #expect(harness.rows(Self.figures) == before, "\(line)")
      #expect(try harness.engine.checkInvariants() == nil, "\(line)")
    }
  }

  @Test func `the clock sweep evicts the page that was used least, and writes it if dirty`() {
    let (cache, file) = (BufferCache(capacity: 3), BufferFile())
    file.cache = cache
    for block in [0, 1, 2, 0, 0, 2] { file.read(block) }
    file.markDirty(1)
    file.read(3)
    #expect(cache.buffers.map(\.block) == [0, 3, 2])
    #expect(cache.counts == BufferCounts(hit: 3, read: 4, dirtied: 1, written: 1))
    cache.tearDown()
  }

  @Test func `a large scan takes only a ring of buffers`() {
    let (cache, hot, large) = (BufferCache(capacity: 100), BufferFile(), BufferFile())
    (hot.cache, large.cache) = (cache, cache)
    for block in 0..<60 { hot.read(block) }
    var ringCount = 0
    cache.read(0..<5000, of: large, ringCount: &ringCount)
    #expect(cache.buffers.count { $0.file === hot } == 60)
    #expect(cache.buffers.count { $0.file === large } == BufferCache.ringSize)
    #expect(large.counts.read == 5000)
    cache.tearDown()
  }

  @Test(arguments: Effort.seeds(3))
  func `the free space map finds the next page with room`(seed: UInt64) {
    var (random, map) = (SeededRandom(seed: seed), FreeSpaceMap())
    var free = [Int](repeating: 0, count: 700)
    for _ in 0..<600 {
      let (block, size) = (random.below(700), random.below(4) == 0 ? random.below(256) * 32 : 0)
      free[block] = size
      map.record(size, in: block)
      let needed = 1 + random.below(8160)
      let order = Array(min(map.nextBlock, 700)..<700) + Array(0..<700)
      #expect(map.search(for: needed) == order.first { free[$0] >= needed }, "seed \(seed)")
    }
  }
}
