import EngineAPI
import Storage
import TestKit
import Testing

@testable import SQLEngine

/// Engine behavior under load: many rows, statements and concurrent writers.
@Suite struct LoadTests {
  @Test func `counting sort and comparison sort order index entries identically`() {
    forAll(seeds: 400) { random in
      let length = 1 + random.below(28)
      let spreads = (0..<length).map { _ in random.chance(1, in: 4) ? 1 + random.below(256) : 1 }
      let entries = (0..<random.below(300)).map { version in
        TreeKey(spreads.map { UInt8(random.below($0)) }, version: version)
      }
      var sorted = entries
      try? sorted.sortEntries(polling: StatementBudget(interrupt: InterruptFlag()))
      return sorted == entries.sorted() ? nil : "\(entries.count) keys of \(length) bytes"
    }
  }

  @Test func `a COPY that waits keeps its data when the caller reuses the text`() throws {
    let harness = try Harness()
    for line in ["CREATE TABLE t (id int PRIMARY KEY)", "B: BEGIN", "B: INSERT INTO t VALUES (2)"] {
      _ = harness.run(line)
    }
    var text = Array("COPY t FROM STDIN;\n1\n2\n3\n\\.\n".utf8)
    _ = try harness.session().execute(text.span, parameters: .none)
    for index in text.indices { text[index] = UInt8(ascii: "x") }
    _ = harness.run("B: ROLLBACK")
    #expect(harness.rows("SELECT id FROM t ORDER BY id") == ["1", "2", "3"])
  }

  @Test func `a table that always has an active writer is still vacuumed`() throws {
    let harness = try Harness()
    for line in [
      "CREATE TABLE t (id int PRIMARY KEY, n int)", "INSERT INTO t VALUES (1, 0), (2, 0)",
      "B: BEGIN", "B: UPDATE t SET n = n + 1 WHERE id = 2",
    ] { _ = harness.run(line) }
    for _ in 0..<400 {
      for line in [
        "A: BEGIN", "A: UPDATE t SET n = n + 1 WHERE id = 1", "B: COMMIT", "B: BEGIN",
        "B: UPDATE t SET n = n + 1 WHERE id = 2", "A: COMMIT",
      ] { _ = harness.run(line) }
    }
    #expect(harness.engine.database.heaps.values.allSatisfy { $0.liveCount < 200 })
    try harness.reopen()
    #expect(harness.rows("SELECT n FROM t ORDER BY id") == ["400", "400"])
  }

  @Test func `bulk-loaded rows trigger a checkpoint only after they are removed`() throws {
    let harness = try Harness()
    var hasCheckpoint: Bool { harness.engine.database.log.log?.checkpointSizeBytes != 0 }
    _ = harness.run("CREATE TABLE t (a text)")
    _ = harness.run("INSERT INTO t SELECT repeat('x', 35000) FROM generate_series(1, 2000)")
    #expect(harness.rows("SELECT count(*) FROM t") == ["2000"])
    #expect(!hasCheckpoint)
    _ = harness.run("TRUNCATE t")
    #expect(hasCheckpoint)
  }

  @Test func `an expensive statement gets a custom plan for its values`() throws {
    let harness = try Harness()
    _ = harness.run("CREATE TABLE t AS SELECT n FROM generate_series(1, 1000) AS n")
    _ = harness.run("PREPARE pairs AS SELECT count(*) FROM t a, t b WHERE a.n + b.n < $1")
    _ = harness.run("PREPARE scan AS SELECT count(*) FROM t WHERE n < $1")
    for n in 1...7 { for name in ["pairs", "scan"] { _ = harness.run("EXECUTE \(name) (\(n))") } }
    let counts = "SELECT string_agg(name || generic_plans, ' ' ORDER BY name)"
    #expect("\(harness.run(counts + " FROM pg_prepared_statements"))".contains("pairs0 scan2"))
  }

  @Test func `a pause resets a sustained statement rate, and a stopped clock never sets one`() {
    var pace = StatementPace()
    for _ in 0..<5_000 { pace.record(atMicroseconds: 1) }
    #expect(!pace.isTightLoop(ofDriver: false))
    for step in 1...Int64(5_000) { pace.record(atMicroseconds: step * 50) }
    #expect(pace.isTightLoop(ofDriver: false))
    pace.record(atMicroseconds: 1_000_000)
    #expect(!pace.isTightLoop(ofDriver: false))
  }
}
