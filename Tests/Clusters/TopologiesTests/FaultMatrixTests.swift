import DocumentFamily
import EngineAPI
import GraphFamily
import KeyValueFamily
import QueueFamily
import SQLFamily
import SearchFamily
import ServerKit
import StreamFamily
import TestKit
import Testing
import Topologies
import WideColumnFamily

/// Every fault, on every topology of every family.
struct FaultMatrixTests {
  private static let families: [Family] = [
    sqlFamily, documentFamily, keyValueFamily, wideColumnFamily, graphFamily, searchFamily,
    streamFamily, queueFamily,
  ]
  private static let faults: [String] = [
    "stop n2", "stop n2 clean", "stop n2 kill", "stop n2 power", "pause n2", "partition n2 | n1 n3",
    "partition clients n1 n3 | n2", "disk n2 full", "disk n2 size 1kB", "disk n2 slow 20ms",
    "disk n2 wipe",
  ]

  @Test(
    arguments: 0..<8,
    ["cluster", "replicas", "quorum", "raft", "sharded", "spanner", "multileader"])
  func `a cluster takes each fault and then recovers`(_ index: Int, _ topology: String) throws {
    let family = Self.families[index]
    guard (try? Topology(parsing: [topology]).replicating(family)) != nil else { return }
    let workload = try family.workload(named: nil)
    let requests = workload.operations.map { $0.statements.joined(separator: "\n") }
    let bench = try ClusterBench(family, topology)
    var count = 0
    func send(_ text: String) -> String {
      count += 1
      let bound = text.replacing(":key", with: "\(count)")
      return bench.run(bound.replacing(":n", with: "\(count)").replacing(":partition", with: "0"))
    }
    for statement in workload.schemaStatements() { _ = send(statement) }
    for fault in Self.faults {
      var results: [String] = [bench.run("\\" + fault)]
      _ = send(requests[0])
      results += ["\\heal", "\\disk n2 ok", "\\stop n2", "\\start n2", "\\settle"].map(bench.run)
      results += requests.map(send)
      #expect(results.filter { $0.hasPrefix("error") } == [], "\(family.name): \(fault)")
    }
  }

  @Test(arguments: ["n1", "n2", "n3"])
  func `a commit reaches every shard despite a slow disk`(_ node: String) throws {
    let bench = try ClusterBench(sqlFamily, "sharded")
    _ = bench.run("CREATE TABLE t (id int PRIMARY KEY)")
    _ = bench.run("\\disk \(node) slow 100ms")
    _ = bench.run("INSERT INTO t SELECT generate_series(1, 20)")
    #expect(bench.run("SELECT 'count=' || count(*) FROM t").contains("count=20"))
  }
}
