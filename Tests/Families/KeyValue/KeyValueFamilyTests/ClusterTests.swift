import EngineAPI
import KeyValueFamily
import ServerKit
import TestKit
import Testing

/// Tests of the kv engine on a multi-node cluster.
struct ClusterTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Cluster"))
  func `cluster output matches the golden scripts`(script: GoldenScript) throws {
    try ClusterBench.check(script, among: [keyValueFamily])
  }

  private static let replication = ReplicationModel(
    family: keyValueFamily,
    queries: (0..<3).flatMap { ["GET s\($0)", "LRANGE l\($0) 0 -1", "SORT u\($0) ALPHA"] },
    statements: { random in
      let (key, value) = (random.below(3), random.below(100))
      return [
        "SET s\(key) \(value)", "INCR s\(key)", "DEL s\(key)", "APPEND s\(key) 1", "GET s\(key)",
        "RPUSH l\(key) \(value)", "LPOP l\(key)", "SADD u\(key) \(value % 5)",
        "SREM u\(key) \(value % 5)", "DEL l\(key) u\(key)",
      ]
    }, transaction: ("MULTI", ["EXEC", "EXEC", "DISCARD"]))

  @Test(arguments: ["raft", "raft nodes=5", "quorum"])
  func `a cluster gives the same results as a single engine`(topology: String) {
    Self.replication.check(on: topology)
  }

  private static let sharding = ShardingModel(
    family: keyValueFamily,
    queries: (0..<6).map { "GET s\($0)" } + ["DBSIZE"],
    statements: { random in
      let (key, value) = (random.below(6), random.below(100))
      return [
        "SET s\(key) \(value)", "INCR s\(key)", "DEL s\(key)", "APPEND s\(key) 1", "GET s\(key)",
        "SETNX s\(key) \(value)",
      ]
    })

  @Test(arguments: ["sharded"])
  func `shards give the same results as a single engine`(topology: String) {
    Self.sharding.check(on: topology)
  }

  @Test func `kv commands are recognized in quotes and in RESP arrays`() throws {
    let leaderless = try ClusterBench(keyValueFamily, "quorum")
    for multi in ["*1\r\n$5\r\nmulti\r\n", "\"MULTI\""] {
      #expect(leaderless.run(multi).hasPrefix("error unsupported: MULTI needs a leader"))
    }
    let replicas = try ClusterBench(keyValueFamily, "replicas")
    _ = replicas.run("SET a 1")
    #expect(replicas.run("*3\r\n$4\r\nWAIT\r\n$1\r\n2\r\n$3\r\n100\r\n") == "2")
  }
}
