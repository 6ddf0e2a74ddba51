import EngineAPI
import Rendering
import ServerKit
import TestKit
import Testing
import WideColumnFamily

@testable import Topologies

/// Tests of the cql engine on a multi-node cluster.
struct ClusterTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Cluster"))
  func `cluster output matches the golden scripts`(script: GoldenScript) throws {
    try ClusterBench.check(script, among: [wideColumnFamily]) { view in
      if view is MerkleViewModel {
        let output = TextBuffer()
        Renderer.unlimited().render(view.figure(), to: output)
        return output.text.split(separator: "\n").joined(separator: "\n")
      }
      let versions = (view as? DivergenceViewModel)?.partitions.flatMap(\.versions) ?? []
      return versions.map { "\($0.node): \($0.value ?? "stopped")" }.joined(separator: "; ")
    }
  }

  private static let replication = ReplicationModel(
    family: wideColumnFamily,
    setup: [
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
      "CREATE TABLE k.t (p int, c int, v int, l list<int>, PRIMARY KEY (p, c));",
    ],
    singleSetup: [
      "ALTER KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};"
    ],
    queries: (0..<3).map { "SELECT * FROM k.t WHERE p = \($0);" },
    statements: { random in
      let (p, c, v) = (random.below(3), random.below(4), random.below(100))
      return [
        "INSERT INTO k.t (p, c, v) VALUES (\(p), \(c), \(v));",
        "INSERT INTO k.t (p, c, v) VALUES (\(p), \(c), \(v)) IF NOT EXISTS;",
        "UPDATE k.t SET l = l + [\(v)] WHERE p = \(p) AND c = \(c);",
        "UPDATE k.t SET v = \(v) WHERE p = \(p) AND c = \(c) IF EXISTS;",
        "DELETE FROM k.t WHERE p = \(p) AND c = \(c);", "SELECT v FROM k.t WHERE p = \(p);",
      ]
    }, resolving: ["CONSISTENCY SERIAL;"] + (0..<3).map { "SELECT v FROM k.t WHERE p = \($0);" })

  @Test(arguments: [
    "replicas semi", "replicas sync", "raft", "quorum r=2 w=2 commitlog_sync=batch",
  ])
  func `a cluster gives the same results as a single engine`(topology: String) {
    Self.replication.check(on: topology)
  }
}
