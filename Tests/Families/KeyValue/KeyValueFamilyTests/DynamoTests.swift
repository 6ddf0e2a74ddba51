import EngineAPI
import EngineHost
import KeyValueFamily
import ServerKit
import TestKit
import Testing

@testable import Simulation
@testable import Topologies

/// Tests `kv quorum` with each strategy for merging concurrent writes.
@Suite struct DynamoTests {
  private static let mergings = ["lww", "siblings", "crdt"]

  private static func command(_ random: inout SeededRandom) -> String {
    let (key, other, value) = ("k\(random.below(5))", "k\(random.below(5))", random.below(4))
    return Gen.oneOf(
      &random,
      [
        "SET \(key) \(value)", "SET \(key) x NX", "GET \(key)", "INCR \(key)", "DECRBY \(key) 3",
        "DEL \(key)", "DEL \(key) \(other)", "APPEND \(key) 1", "SADD \(key) \(value) m",
        "SREM \(key) \(value) m", "SMOVE \(key) \(other) m", "SORT \(key) ALPHA", "DBSIZE",
        "HSET \(key) f\(value) 1", "HINCRBY \(key) f1 2", "HDEL \(key) f1 f2", "TYPE \(key)",
        "HMGET \(key) f0 f1 f2", "RPUSH \(key) \(value)", "LPOP \(key)", "RENAME \(key) \(other)",
        "EXPIREAT \(key) 400000000\(value)", "EXPIRETIME \(key)", "PERSIST \(key)",
        "MOVE \(key) 1", "SWAPDB 0 1", "MGET k0 k1 k2 k3 k4",
      ])
  }

  private static func cluster(of bench: ClusterBench) throws -> RingCluster {
    try #require(bench.model as? RingCluster)
  }

  /// Each running node's keys and versions.
  private static func contents(of cluster: RingCluster) throws -> [[PartitionData]] {
    try cluster.present.compactMap {
      try $0.replica?.partitions(of: 0, in: .min ... .max, after: nil, countMax: .max)
    }
  }

  @Test(arguments: mergings)
  func `strict quorums give the same results as a single engine`(merging: String) {
    forAll(seeds: 1) { random in
      let ring = try ClusterBench(keyValueFamily, "quorum nodes=5 n=3 hints=off merge=\(merging)")
      let single = try ClusterBench(keyValueFamily, nil)
      for round in 0..<4 {
        let faults = round == 2 ? ["\\join"] : ["\\stop n\(2 + round)", "\\advance 30s"]
        for line in faults { _ = ring.run(line) }
        for _ in 0..<60 {
          let line = Self.command(&random)
          let (found, expected) = (ring.run(line), single.run(line))
          if found != expected { return "\(line) gives \(found), not \(expected)" }
        }
        for line in ["\\start n\(2 + round)", "\\advance 10s"] { _ = ring.run(line) }
      }
      return nil
    }
  }

  @Test(arguments: mergings)
  func `replicas converge after partitions, and CRDTs lose no increment`(merging: String) {
    forAll(seeds: 1) { random in
      let bench = try ClusterBench(keyValueFamily, "quorum r=1 w=1 merge=\(merging)")
      for _ in 0..<4 {
        _ = bench.run("\\partition n\(1 + random.below(3))")
        for _ in 0..<15 {
          let (node, line) = (1 + random.below(3), Self.command(&random))
          if !line.hasPrefix("SWAPDB") { _ = bench.run("n\(node): \(line)") }
          _ = bench.run("n\(node): INCR total")
        }
        _ = bench.run("\\heal")
      }
      _ = bench.run("\\advance 30s")
      let contents = try Self.contents(of: try Self.cluster(of: bench))
      guard contents.allSatisfy({ $0 == contents[0] }) else { return "the replicas differ" }
      let total = bench.run("GET total")
      return (total == "60") == (merging == "crdt") ? nil : "the total is \(total)"
    }
  }

  @Test(arguments: mergings)
  func `repeated writes to a key keep its state small`(merging: String) throws {
    let bench = try ClusterBench(keyValueFamily, "quorum merge=\(merging)")
    for number in 0..<90 {
      for line in ["SET a \(number)", "INCR b", "SADD c x", "SREM c x"] {
        _ = bench.run("n\(1 + number % 3): \(line)")
      }
    }
    let sizes = try Self.contents(of: try Self.cluster(of: bench)).joined().map(\.sizeBytes)
    #expect(sizes.count == 9 && sizes.allSatisfy { $0 < 80 })
  }

  @Test(arguments: mergings)
  func `a standalone engine's keys are stored on n nodes each`(merging: String) throws {
    let disk = MemoryDisk()
    let single = try ClusterBench(keyValueFamily, nil, disk: disk)
    for line in ["DEBUG POPULATE 40", "SELECT 2", "SADD s x", "EXPIREAT s 4000000000", "SAVE"] {
      _ = single.run(line)
    }
    let bench = try ClusterBench(keyValueFamily, "quorum nodes=5 n=2 merge=\(merging)", disk: disk)
    #expect(try Self.contents(of: try Self.cluster(of: bench)).joined().count == 82)
    var (cursor, keys) = ("0", [String]())
    let session = try bench.host.engine.openSession(named: "scan")
    repeat {
      let outcome = try session.execute(words: ["SCAN", cursor, "COUNT", "3"].map { [_]($0.utf8) })
      guard case .reply(.array(let parts)) = outcome, case .bulk(let next) = parts[0],
        case .array(let page) = parts[1]
      else { break }
      #expect(page.count <= 3)
      (cursor, keys) = (String(decoding: next, as: UTF8.self), keys + page.map { "\($0)" })
    } while cursor != "0"
    #expect(keys.count == 40 && Set(keys).count == 40)
    #expect(["SELECT 2", "SCARD s", "EXPIRETIME s"].map(bench.run) == ["OK", "1", "4000000000"])
  }

  @Test(arguments: [("lww", "1"), ("crdt", "3")])
  func `concurrent increments each run once`(merging: String, total: String) throws {
    let bench = try ClusterBench(keyValueFamily, "quorum merge=\(merging)")
    let engine = try #require(bench.host.engine as? ClusterEngine)
    var successCount = 0
    for node in 1...3 {
      try ClusterSession(ClientIdentity("c", node: node - 1), of: engine)
        .submit(ClientStatement(Array("INCR a".utf8))) { result in
          if case .success = result { successCount += 1 }
        }
    }
    _ = bench.run("\\advance 1s")
    #expect(successCount == 3)
    #expect(bench.run("GET a") == total)
  }
}
