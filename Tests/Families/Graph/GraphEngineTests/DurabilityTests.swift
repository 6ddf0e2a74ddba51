import EngineAPI
import GraphEngine
import TestKit
import Testing

/// Acknowledged writes survive a failure of any disk operation and a crash at any point.
@Suite struct DurabilityTests {
  private static let workload = Workload(
    family: "cypher",
    setup: [
      "CREATE INDEX FOR (a:A) ON (a.v);", "CREATE CONSTRAINT FOR (t:T) REQUIRE t.k IS UNIQUE;",
      "UNWIND range(0, 3) AS v CREATE (:A {v: v});",
    ],
    queries: [
      "MATCH (n) RETURN id(n), labels(n), properties(n) ORDER BY id(n);",
      "MATCH (a)-[r]->(b) RETURN id(r), type(r), id(a), id(b), properties(r) ORDER BY id(r);",
      "MATCH (a:A {v: 2}) RETURN count(a) AS count;", "SHOW INDEXES;", "SHOW CONSTRAINTS;",
    ],
    nondeterministic: { _ in "CREATE (:Draw {v: rand()});" },
    statement: { random in
      let (a, b) = (random.below(4), random.below(4))
      return Gen.oneOf(
        &random,
        [
          "MATCH (a:A {v: \(a)}), (b:A {v: \(b)}) CREATE (a)-[:R {w: \(a)}]->(b);",
          "MATCH (a:A {v: \(a)}) SET a:B, a.list = [1, \(b)], a.on = date('2024-02-29');",
          "MATCH (a:A {v: \(a)})-[r]->() DELETE r;", "CREATE (:A {v: \(b)}), (:C {i: \(a)});",
          "MATCH (a:A {v: \(a)}) WITH a LIMIT 1 DETACH DELETE a;", "MERGE (:T {k: \(a)});",
          "MATCH (a:A) CALL apoc.refactor.cloneNodes([a], true) YIELD output SET output.v = 9;",
          "MATCH (t:T) FOREACH (i IN [1, 2] | CREATE (t)-[:S]->(:C {i: i}));",
          "MATCH ()-[r:R]->() CALL apoc.refactor.setType(r, 'S') YIELD output RETURN count(*);",
          "DROP INDEX c_i IF EXISTS;", "CREATE INDEX c_i IF NOT EXISTS FOR (c:C) ON (c.i);",
        ])
    })

  @Test func `no acknowledged write is lost, and none is partially applied`() throws {
    let count = try FamilyHarness.checkFaults(graphEngineFamily, Self.workload, oneIn: 5)
    #expect(count > Effort.size(short: 18, long: 100))
  }
}
