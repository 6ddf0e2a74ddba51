import DocumentFamily
import EngineAPI
import EngineHost
import GraphFamily
import KeyValueFamily
import QueueFamily
import SQLFamily
import SearchFamily
import ServerKit
import StreamFamily
import TestKit
import Testing
import WideColumnFamily

@testable import Simulation
@testable import Topologies

/// Tests real engines on several nodes, one statement at a time.
@Suite struct ReplicationScriptTests {
  static let families = [
    keyValueFamily, sqlFamily, wideColumnFamily, documentFamily, streamFamily, queueFamily,
    graphFamily, searchFamily,
  ]

  /// Scripts that span several families. Single-family scripts are in that family's test target.
  @Test(arguments: try GoldenScript.all())
  func `cluster output matches the golden scripts`(script: GoldenScript) throws {
    try ClusterBench.check(script, among: [RangeClusterTests.family] + Self.families)
  }

  @Test func `a node that was down for long catches up from a snapshot`() throws {
    let bench = try ClusterBench(keyValueFamily, "raft")
    let engine = try #require(bench.model as? LogShippingCluster)
    engine.steps = StepStore(sizeBytesMax: 4096)
    _ = bench.run("\\stop n3")
    // Write more entries than the log retains.
    for number in 0..<1500 { _ = bench.run("SET k\(number % 100) \(number)") }
    #expect(engine.steps.sizeBytes <= 4096)
    #expect(engine.raft[0].log.snapshotIndex > 0)
    for line in ["\\start n3", "\\advance 1s", "\\stop n1", "SET a 1", "\\start n1", "\\stop n2"] {
      _ = bench.run(line)
    }
    #expect(bench.run("GET k99") == "1499")
    #expect(bench.run("GET a") == "1")
    #expect(bench.run("n3: GET k0") == "1400")
  }

  @Test(arguments: ["raft", "quorum"])
  func `an interrupted advance leaves the clock unchanged`(topology: String) throws {
    let bench = try ClusterBench(keyValueFamily, topology)
    func time() -> Tick? { ClusterTime(bench.host.engine)?.now }
    _ = bench.run("SET a 1")
    let before = time()
    bench.interrupt.set()
    #expect(bench.run("\\advance 3000s").hasPrefix("error interrupted"))
    #expect(time() == before)
    bench.interrupt.clear()
    #expect(bench.run("GET a") == "1")
  }

  @Test func `a long-running schedule can be interrupted`() throws {
    let text = "loupe schedule 1\nnodes 60\nclients 100\nduration 3600s\n"
    let interrupt = InterruptFlag()
    interrupt.set()
    #expect(throws: EngineError.interrupted()) {
      try SimulationControl.run(until: interrupt) { () throws(EngineError) in
        try Nemesis.replay(text)
      }
    }
  }

  @Test func `a schedule must declare its node count before its faults`() {
    #expect(throws: EngineError.self) {
      try Schedule(parsing: "loupe schedule 1\nnodes 5\nat 1s stop n5\nnodes 3\n")
    }
  }
}
