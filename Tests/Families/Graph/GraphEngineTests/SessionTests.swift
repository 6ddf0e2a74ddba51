import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

@Suite struct SessionTests {
  private static func database(_ interrupt: InterruptFlag = InterruptFlag()) throws -> GraphDatabase
  {
    try GraphDatabase(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: interrupt, seed: 1))
  }

  @Test func `a closed graph is deallocated`() throws {
    weak var store: GraphStore?
    do {
      let database = try Self.database()
      store = database.store
      let session = GraphSession(name: "main", database)
      for line in [
        "CREATE (:A);", "UNWIND [1] AS x CALL { WITH x CREATE (:B) } IN TRANSACTIONS;", ":begin",
        "CREATE (:C);", ":commit", "MATCH (n) RETURN n;",
      ] { _ = try session.execute(line) }
    }
    #expect(store == nil)
  }

  @Test(arguments: [
    "RETURN apoc.coll.subtract(range(1, 9999), range(1, 9999));",
    "RETURN apoc.coll.toSet(range(1, 9999));",
    "RETURN apoc.text.distance('abc', 'abd');",
    "MATCH (a {i: 0}), (b {i: 9}), p = allShortestPaths((a)-[:R*]->(b)) RETURN p;",
  ])
  func `long-running operations can be interrupted`(query: String) throws {
    let interrupt = InterruptFlag()
    let session = GraphSession(name: "main", try Self.database(interrupt))
    _ = try session.execute("UNWIND range(0, 9) AS i CREATE (:N {i: i});")
    _ = try session.execute("MATCH (a:N), (b:N) WHERE a.i + 1 = b.i CREATE (a)-[:R]->(b);")
    interrupt.set()
    let error = #expect(throws: EngineError.self) { try session.execute(query) }
    #expect(error?.category == .interrupted)
  }

  @Test(arguments: [
    "MATCH (a:N)-[:R]->(b) RETURN a.k, count(*), collect(b.i), count(DISTINCT b.k)",
    "MATCH (a:N) WHERE a.i < $i RETURN count(*), sum(a.i)", "MATCH (a:N {i: $i}) RETURN a, a.k",
    "MATCH (a:N) RETURN DISTINCT a.k", "MATCH (a:N) RETURN a.i ORDER BY a.i DESC LIMIT 2",
    "MATCH (a:N) RETURN a.i LIMIT 3", "RETURN 1 / ($i - 4) AS q",
    "MATCH (a:N {i: $i}) SET a.k = a.k + 1 RETURN a.k",
  ])
  func `a cached plan keeps no state between executions`(query: String) throws {
    let sessions = try [Self.database(), Self.database()].map { GraphSession(name: "main", $0) }
    for session in sessions {
      _ = try session.execute("UNWIND range(0, 9) AS i CREATE (:N {i: i, k: i % 3});")
      _ = try session.execute("MATCH (a:N), (b:N) WHERE a.i + 1 = b.i CREATE (a)-[:R]->(b);")
    }
    for (round, value) in [3, 9, 4, 3, 3].enumerated() {
      let results = try sessions.enumerated().map { index, session in
        _ = try session.execute(":param i => \(value)")
        // Trailing spaces make the query text unique, so it misses the plan cache.
        let blanks = String(repeating: " ", count: index == 0 ? 0 : round)
        do throws(EngineError) { return try Rows.all(query + blanks + ";", in: session) } catch {
          return [error.code]
        }
      }
      #expect(results[0] == results[1])
    }
  }
}
