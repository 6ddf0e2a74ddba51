import EngineAPI
import EngineHost
import SQLFamily
import ServerKit
import Testing
import Topologies

struct UnwindingTests {
  @Test(arguments: [nil, "cluster", "raft", "sharded"], ["\\undo", "\\crash"])
  func `an engine that is replaced frees its waiting statements`(topology: String?, command: String)
    throws
  {
    let bench = try ClusterBench(sqlFamily, topology)
    for line in [
      "CREATE TABLE t (id int PRIMARY KEY, n int)", "INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)",
      "\\perform", "A: BEGIN", "A: UPDATE t SET n = 1 WHERE id = 2",
    ] { #expect(!bench.run(line).hasPrefix("error")) }
    #expect(bench.run("B: UPDATE t SET n = n + 10") == "(waits for session A)")
    #expect(bench.run("INSERT INTO t VALUES (4, 100)") == "INSERT 0 1")
    _ = bench.run("\\perform")
    weak let old = bench.model.flatMap { $0.engine(of: $0.defaultNode) } ?? bench.host.engine
    #expect(bench.run(command) == "done")
    #expect(old == nil)
    // After the undo, the replayed statement waits again.
    _ = bench.run("A: COMMIT")
    let sum = bench.run("SELECT sum(n) FROM t").prefix { $0 != " " }
    #expect(sum == (command == "\\undo" ? "31" : "100"))
  }
}
