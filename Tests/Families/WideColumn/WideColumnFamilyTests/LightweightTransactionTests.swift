import EngineAPI
import EngineHost
import ServerKit
import TestKit
import Testing
import WideColumnEngine
import WideColumnFamily

@testable import Topologies

/// Conditional writes on a ring.
struct LightweightTransactionTests {
  private static func cassandra(_ topology: String) throws -> ClusterBench {
    let bench = try ClusterBench(wideColumnFamily, topology)
    for line in [
      "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
      "CREATE TABLE k.t (a int PRIMARY KEY, b int, c int);", "\\advance 1s",
      "INSERT INTO k.t (a, b) VALUES (1, 1);", "\\advance 1s",
    ] { _ = bench.run(line) }
    return bench
  }

  /// Sends a QUERY of protocol version 4 at consistency ONE.
  private static func send(_ text: String, options: [UInt8], to bench: ClusterBench) throws {
    var request = CQLRequest(.statement, CQLStatement(Array(text.utf8)), version: 4)
    try RecordReader.read([0, 1] + options) { (reader) throws(RecordError) in
      try request.readOptions(&reader)
    }
    _ = try bench.host.execute(.request(request), in: try bench.host.hostedSession(named: "driver"))
  }

  @Test func `parameters after a condition keep their positions on other replicas`() throws {
    let bench = try Self.cassandra("quorum")
    let batch =
      "BEGIN BATCH UPDATE k.t SET b = ? WHERE a = 1 IF b = ?; UPDATE k.t SET c = ? WHERE a = 1;"
      + " APPLY BATCH;"
    _ = try bench.host.execute(
      Array(batch.utf8).span, parameters: .positional([.int(2), .int(1), .int(3)]),
      in: try bench.host.hostedSession(named: "B"))
    _ = bench.run("\\advance 1s")
    for node in 1...3 { #expect(bench.run("n\(node): SELECT b, c FROM k.t;") == "2 | 3") }
  }

  @Test func `no replica uses the client's timestamp for a lightweight transaction`() throws {
    let bench = try Self.cassandra("quorum")
    let oldTimestamp: [UInt8] = [0x20] + BigEndian.bytes(Int64(1))
    try Self.send("UPDATE k.t SET b = 2 WHERE a = 1 IF b = 1", options: oldTimestamp, to: bench)
    _ = bench.run("\\advance 1s")
    for node in 1...3 { #expect(bench.run("n\(node): SELECT b FROM k.t;") == "2") }
  }

  @Test func `each request uses its own serial consistency, not the previous one's`() throws {
    let bench = try Self.cassandra("quorum nodes=4 dcs=2")
    let replication = "{'class': 'NetworkTopologyStrategy', 'replication_factor': 2}"
    _ = bench.run("ALTER KEYSPACE k WITH replication = \(replication);")
    _ = bench.run("CONSISTENCY ALL;")
    _ = bench.run("SELECT b FROM k.t;")
    for line in ["\\partition n1 n2", "\\advance 60s", "CONSISTENCY ONE;"] { _ = bench.run(line) }
    let update = "UPDATE k.t SET b = 2 WHERE a = 1 IF EXISTS"
    let error = #expect(throws: EngineError.self) {
      try Self.send(update, options: [0x10, 0, 8], to: bench)
    }
    #expect(error?.message == "Cannot achieve consistency level SERIAL")
    try Self.send(update, options: [0x10, 0, 9], to: bench)
    #expect(bench.run("SELECT b FROM k.t;") == "2")
  }

  @Test func `at most one of several conditional inserts of a row is applied`() throws {
    var winnerCount = 0
    forAll(seeds: 20) { random in
      let bench = try ClusterBench(wideColumnFamily, "quorum nodes=5")
      for line in [
        "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
        "CREATE TABLE k.t (a int PRIMARY KEY, b int);", "\\advance \(1 + random.below(900))ms",
        "\\lose \(20 + random.below(60))%",
      ] { _ = bench.run(line) }
      let winners = (1...6).filter { number in
        let node = 1 + random.below(5)
        let output = bench.run(
          "n\(node): INSERT INTO k.t (a, b) VALUES (1, \(number)) IF NOT EXISTS;")
        return output == "true"
      }
      for line in ["\\heal", "\\advance 5s", "CONSISTENCY SERIAL;"] { _ = bench.run(line) }
      let found = bench.run("SELECT b FROM k.t WHERE a = 1;")
      winnerCount += winners.count
      if winners.count > 1 { return "\(winners) were all told so" }
      return winners.isEmpty || found == "\(winners[0])" ? nil : "\(winners) won, there is \(found)"
    }
    #expect(winnerCount > 0, "no insert was ever acknowledged")
  }
}
