import EngineAPI
import SQLFamily
import ServerKit
import TestKit
import Testing

/// Many sessions write one row on `\topology sql spanner`.
@Suite struct SpannerContentionTests {
  @Test func `all writers of one row finish`() throws {
    let bench = try ClusterBench(sqlFamily, "spanner")
    let count = Effort.size(short: 120, long: 500)
    let setup: [String] = [
      "CREATE TABLE t (id int PRIMARY KEY, n int);", "INSERT INTO t VALUES (1, 0);", "A: BEGIN;",
      "A: SELECT n FROM t WHERE id = 1 FOR UPDATE;",
    ]
    for line in setup { _ = bench.run(line) }
    for writer in 0..<count {
      #expect(bench.run("w\(writer): UPDATE t SET n = n + 1 WHERE id = 1;").contains("waits"))
    }
    #expect(!(bench.run("A: COMMIT;") + bench.run("\\advance 20s")).contains("error"))
    #expect(bench.run("SELECT n FROM t;") == "\(count)")
  }
}
