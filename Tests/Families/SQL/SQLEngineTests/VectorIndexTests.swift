import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Compares an `hnsw` index that is large enough to use its graph with a sort of the whole table.
@Suite struct VectorIndexTests {
  @Test func `the index finds nearly all of the nearest visible rows`() throws {
    let harness = try Harness()
    for line in [
      "CREATE EXTENSION vector", "CREATE TABLE item (id int, v vector(3))",
      "INSERT INTO item SELECT n, ARRAY[random(), random(), random()] "
        + "FROM generate_series(1, 10100) n",
      "CREATE INDEX ON item USING hnsw (v vector_l2_ops) WITH (m = 6, ef_construction = 16)",
    ] { _ = harness.run(line) }
    let unfiltered = "EXPLAIN SELECT id FROM item ORDER BY v <-> '[0,0,0]' LIMIT 5"
    #expect(harness.run(unfiltered).contains("Index Scan"))
    var foundCount = 0
    for round in 1...5 {
      let query =
        "SELECT id FROM item WHERE id % \(round) = 0 ORDER BY v <-> '[0.\(round),0.5,0.3]' LIMIT 60"
      _ = harness.run("SET enable_indexscan = off")
      let exact = harness.rows(query, in: "main")
      #expect(!harness.run("EXPLAIN \(query)").contains("Index Scan"))
      _ = harness.run("RESET enable_indexscan")
      // The planner expects the filter to leave few rows, and would otherwise sort them.
      _ = harness.run("SET enable_seqscan = off")
      #expect(harness.run("EXPLAIN \(query)").contains("Index Scan"))
      let found = harness.rows(query, in: "main")
      _ = harness.run("RESET enable_seqscan")
      #expect(found.count == 60)
      #expect(found.filter(exact.contains) == exact.filter(found.contains))
      foundCount += found.count(where: exact.contains)
      // The next round must find the moved rows, and not their old versions.
      _ = harness.run(
        "UPDATE item SET v = ARRAY[0.\(round + 1), 0.5, 0.3 + id / 1e4] WHERE id <= 40")
      _ = harness.run("VACUUM item")
    }
    #expect(foundCount >= 285, "\(foundCount) of 300")
    #expect(try harness.engine.checkInvariants() == nil)
  }
}
