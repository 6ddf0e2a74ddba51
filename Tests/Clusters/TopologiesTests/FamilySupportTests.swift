import EngineAPI
import EngineHost
import KeyValueEngine
import KeyValueFamily
import QueueFamily
import SQLFamily
import ServerKit
import Testing

@testable import Topologies

/// How a cluster uses a family's support values, and its defaults without them.
@Suite struct FamilySupportTests {
  @Test(arguments: ["raft", "replicas sync"])
  func `a family without support values is replicated with a leader`(topology: String) throws {
    let bench = try ClusterBench(keyValueEngineFamily, topology)
    #expect(bench.run("SET a 1") == "OK")
    _ = bench.run("\\stop n1")
    #expect(bench.run("GET a") == "1")
    _ = bench.run("\\stop n2")
    #expect(bench.run("SET a 2").hasPrefix("error "))
  }

  @Test(arguments: [
    ("sharded", "Sharding is available for kv, sql."),
    ("quorum", "It is available for kv. Try `\\topology queue cluster`."),
  ])
  func `a hint lists the families that support a topology`(kind: String, hint: String) {
    let error = #expect(throws: EngineError.self) {
      try Topology(parsing: [kind])
        .replicating(queueFamily, among: [sqlFamily, queueFamily, keyValueFamily])
    }
    #expect(error?.hint == hint)
  }

}
