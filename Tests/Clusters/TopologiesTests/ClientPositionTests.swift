import EngineAPI
import EngineHost
import Experiments
import Rendering
import ServerKit
import TestKit
import Testing

@testable import Simulation
@testable import Topologies

/// A pool of clients, as a load has. `Scripts/client-position.golden` has typed statements.
struct ClientPositionTests {
  /// A family's setup, write and read. `$` stands for a number.
  private static let dialects: [String: (setup: [String], write: String, read: String)] = [
    "sql": (["CREATE TABLE t (id int PRIMARY KEY)"], "INSERT INTO t VALUES ($)", "TABLE t"),
    "doc": (["db.createCollection('t')"], "db.t.insertOne({_id: $})", "db.t.distinct('_id')"),
    "kv": ([], "SET k$ $", "GET k$"),
    "cql": (
      [
        "CREATE KEYSPACE k WITH replication = {'class':'SimpleStrategy','replication_factor':3};",
        "CREATE TABLE k.t (id int PRIMARY KEY);",
      ], "INSERT INTO k.t (id) VALUES ($);", "SELECT id FROM k.t WHERE id = $;"
    ),
    "cypher": ([], "CREATE (:T {id: $});", "MATCH (t:T) RETURN t.id;"),
    "search": (["PUT /t"], "PUT /t/_doc/$ {}", "GET /t/_doc/$"),
    "stream": (["topic create t partitions=3"], "produce t key=$ $", "topic describe t"),
    "queue": (["queue.declare t durable"], "publish t $", "peek t"),
  ]

  private final class Pool {
    let bench: ClusterBench
    let engine: ClusterEngine
    let dialect: (setup: [String], write: String, read: String)
    /// The successful results so far.
    private(set) var results: [String] = []
    private var sessions: [ClusterSession] = []

    /// - Parameter setup: a family and the arguments of `\topology`.
    init(_ setup: String) throws {
      let words = setup.split(separator: " ", maxSplits: 1).map(String.init)
      let family = try #require(ReplicationScriptTests.families.first { $0.name == words[0] })
      bench = try ClusterBench(family, words[1])
      engine = try #require(bench.host.engine as? ClusterEngine)
      dialect = try #require(ClientPositionTests.dialects[words[0]])
      for statement in dialect.setup { _ = bench.run(statement) }
      _ = bench.run("\\advance 100ms")
    }

    deinit { for session in sessions { session.disconnect() } }

    /// Sends a statement for each number, each on a new session, and waits for 150 ms.
    /// - Returns: the results that arrived in that time.
    func send(_ text: String, _ numbers: [Int], route: ReadRoute? = nil, after setup: String? = nil)
      throws -> [String]
    {
      results = []
      for number in numbers {
        let session = try ClusterSession(ClientIdentity("c\(sessions.count)"), of: engine)
        sessions.append(session)
        if let route { session.routeReads(to: route) }
        if let setup { session.submit(ClientStatement(Array(setup.utf8))) { _ in } }
        let statement = ClientStatement(Array(text.replacing("$", with: "\(number)").utf8))
        session.submit(statement) { [weak self] in
          if case .success(let outcome) = $0 {
            self?.results.append((try? Renderer.brief(outcome)) ?? "")
          }
        }
      }
      _ = bench.run("\\advance 150ms")
      return results
    }
  }

  /// The last column is the number of acknowledged writes among 12.
  @Test(arguments: [
    ("kv cluster", "n1 n2 n4 n5 n6 | n3", "0s", 4...11),
    ("kv cluster", "n2 n3 n4 n5 n6 | n1", "0s", 4...11),
    ("kv cluster failover_after=1s", "n2 n3 n4 n5 n6 | n1", "4s", 12...12),
    ("kv sentinel failover_after=1s", "n1 | n2 n3", "4s", 12...12),
    ("kv sentinel failover_after=1s", "n2 n3 | n1", "4s", 12...12),
    ("kv sharded", "n1 n2 | n3", "0s", 4...11), ("kv raft", "n1 | n2 n3", "1s", 0...0),
    ("kv raft", "n2 n3 | n1", "1s", 12...12), ("kv quorum r=1 w=1", "n1 | n2 n3", "0s", 12...12),
    ("sql cluster", "n2 n3 | n1", "0s", 0...0), ("sql cluster", "n1 | n2 n3", "0s", 12...12),
    ("sql patroni failover_after=3s", "n1 | n2 n3", "6s", 0...0),
    ("sql spanner", "n1 | n2 n3", "0s", 0...0),
    ("doc cluster failover_after=1s", "n1 | n2 n3", "4s", 0...0),
    ("doc multileader", "n3 | n1 n2", "0s", 12...12),
    ("cypher cluster failover_after=1s", "n1 | n2 n3", "3s", 0...0),
    ("stream cluster async failover_after=1s", "n1 | n2 n3", "4s", 1...8),
    ("stream cluster semi failover_after=1s", "n1 | n2 n3", "4s", 0...0),
    ("stream cluster async failover_after=1s", "n2 n3 | n1", "4s", 12...12),
    ("search cluster", "| n1 n2 n3", "0s", 0...0), ("queue cluster", "| n1 n2 n3", "0s", 0...0),
  ])
  func `only the nodes on the clients' side acknowledge writes`(
    setup: String, sides: String, delay: String, expected: ClosedRange<Int>
  ) throws {
    let pool = try Pool(setup)
    #expect(!pool.bench.run("\\partition clients \(sides)").hasPrefix("error"))
    if delay != "0s" { _ = pool.bench.run("\\advance \(delay)") }
    let count = try pool.send(pool.dialect.write, Array(1...12)).count
    #expect(expected.contains(count), "\(count) writes were acknowledged")
  }

  @Test(arguments: ["kv sentinel", "kv raft", "sql cluster", "cypher cluster", "stream cluster"])
  func `requests and replies continue after the partition`(setup: String) throws {
    let pool = try Pool(setup + " capacity=4/s")
    // The first write is still being served when the partition begins.
    #expect(try pool.send(pool.dialect.write, [1]) == [])
    _ = pool.bench.run("\\partition clients | n1 n2 n3")
    _ = try pool.send(pool.dialect.write, [2])
    _ = pool.bench.run("\\advance 1s")
    #expect(pool.results == [])
    for line in ["\\heal", "\\advance 1s"] { _ = pool.bench.run(line) }
    #expect(pool.results.count == 2)
  }

  @Test(arguments: [
    ("sql cluster", ReadRoute?.some(.replicas), String?.none), ("kv sentinel", .replicas, nil),
    ("kv cluster shards=1 replicas=2", .replicas, nil), ("doc cluster", .replicas, nil),
    ("cypher cluster", .replicas, nil), ("cypher cluster", nil, ":access-mode read"),
    ("cql replicas", .replicas, nil), ("cql cluster", nil, nil), ("kv quorum r=1 w=1", nil, nil),
  ])
  func `some reads go to a slow replica and are stale`(
    setup: String, route: ReadRoute?, setting: String?
  ) throws {
    let pool = try Pool(setup)
    if let route { try pool.engine.requireRoute(route) }
    _ = pool.bench.run("\\slow n3 1s")
    #expect(try pool.send(pool.dialect.write, [77], after: setting).count == 1)
    let numbers = Array(repeating: 77, count: 12)
    let reads = try pool.send(pool.dialect.read, numbers, route: route, after: setting)
    #expect(reads.count == 12)
    #expect((1...11).contains(reads.count { $0.contains("77") }), "\(reads)")
    guard route != nil else { return }
    let current = try pool.send(pool.dialect.read, numbers, route: .leader)
    #expect(current.count { $0.contains("77") } == 12)
  }

  @Test(arguments: ["sql cluster", "kv sentinel", "cypher cluster", "cypher replicas"])
  func `replicas add read capacity`(setup: String) throws {
    let counts = try ReadRoute.allCases.map { route in
      let pool = try Pool(setup + " nodes=4 capacity=22/s")
      return try pool.send(pool.dialect.read, Array(1...24), route: route).count
    }
    #expect(counts == [3, 9])
  }

  @Test(arguments: [
    ("kv raft", ReadRoute.replicas), ("kv sharded", .replicas), ("sql spanner", .replicas),
    ("kv cluster replicas=0", .replicas), ("sql cluster nodes=1", .replicas),
    ("stream cluster", .replicas), ("kv quorum", .leader), ("doc multileader", .leader),
  ])
  func `a missing route is refused`(setup: String, route: ReadRoute) throws {
    let pool = try Pool(setup)
    #expect(throws: EngineError.self) { try pool.engine.requireRoute(route) }
  }

  @Test(arguments: ["queue raft", "queue cluster", "kv sentinel failover_after=1s", "sql raft"])
  func `a session reports its reconnection once`(setup: String) throws {
    let pool = try Pool(setup)
    let session = try pool.engine.openSession(named: "typed")
    defer { session.close() }
    let statement = setup.hasPrefix("queue") ? "confirm.select" : pool.dialect.read
    var reports: [Bool] = []
    for index in 0..<4 {
      if index == 2 { for line in ["\\stop n1", "\\advance 4s"] { _ = pool.bench.run(line) } }
      _ = try session.execute(statement)
      reports.append(session.hasReconnected)
    }
    #expect(reports == [false, false, true, false])
  }
}
