import EngineAPI
import EngineHost
import ServerKit
import Testing
import WideColumnEngine
import WideColumnFamily

/// The prompt's additions to CQL are hidden from drivers.
@Suite struct NodetoolTests {
  private func send(_ text: String, as kind: CQLRequest.Kind = .statement, to bench: ClusterBench)
    throws -> Reply?
  {
    let request = CQLRequest(kind, CQLStatement(Array(text.utf8)), version: 4)
    let session = try bench.host.engine.openSession(named: "driver")
    defer { session.close() }
    guard case .reply(let reply) = try session.execute(request: request) else { return nil }
    return reply
  }

  @Test(arguments: ["nodetool status", "SELECT key FROM system.local USING CONSISTENCY ONE"])
  func `drivers get a syntax error`(text: String) throws {
    let bench = try ClusterBench(wideColumnFamily, "cluster nodes=3")
    #expect(!bench.run(text).hasPrefix("error"))
    for kind in [CQLRequest.Kind.statement, .preparation] {
      let error = #expect(throws: EngineError.self) { try send(text, as: kind, to: bench) }
      #expect(error?.code == "SyntaxException")
    }
  }

  @Test func `drivers see the snitch of the cluster`() throws {
    let bench = try ClusterBench(wideColumnFamily, "cluster nodes=4 racks=2")
    guard case .array(let parts)? = try send("DESCRIBE CLUSTER", to: bench),
      case .bulk(let body)? = parts.first
    else { throw EngineError("test", .usage, "DESCRIBE CLUSTER returned no rows") }
    #expect(String(decoding: body, as: UTF8.self).hasSuffix("GossipingPropertyFileSnitch"))
  }

  @Test(arguments: [
    ("SELECT abs(k) FROM s.t", "5.0"), ("ALTER TABLE s.t ALTER k DROP MASKED", "5.0"),
    ("SELECT k FROM s.t GROUP BY floor(k, 1h)", "4.1"),
    ("SELECT k FROM s.t WHERE k BETWEEN 1 AND 2", "6.0"),
  ])
  func `a newer feature names its version`(text: String, version: String) throws {
    let bench = try ClusterBench(wideColumnFamily, "cluster nodes=3")
    _ = bench.run(
      "CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};")
    _ = bench.run("CREATE TABLE s.t (k int PRIMARY KEY);")
    let error = #expect(throws: EngineError.self) { try send(text, to: bench) }
    #expect(error?.hint?.contains("needs Cassandra \(version)") == true)
  }

  @Test(arguments: ["peers", "peers_v2"])
  func `drivers see no peers`(table: String) throws {
    let bench = try ClusterBench(wideColumnFamily, "cluster nodes=3")
    #expect(bench.run("SELECT count(*) FROM system.\(table);") == "2")
    let all = try #require(try send("SELECT * FROM system.\(table)", to: bench))
    let none = try send("SELECT * FROM system.\(table) WHERE peer = '10.0.0.1'", to: bench)
    #expect(all == none)
  }
}
