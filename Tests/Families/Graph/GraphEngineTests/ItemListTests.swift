import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

@Suite struct ItemListTests {
  private static func statement(_ random: inout SeededRandom) -> String {
    let (k, other, value) = (random.below(6), random.below(6), random.below(3))
    let statements = [
      "CREATE (:A {k: \(k)});", "CREATE (:A {k: \(k)})-[:R {w: \(value)}]->(:B {k: \(other)});",
      "MATCH (a:A {k: \(k)}), (b {k: \(other)}) WITH a, b LIMIT 2 MERGE (a)-[:S]->(b);",
      "MATCH (a {k: \(k)}) SET a.v = \(value);", "MATCH (a {k: \(k)}) SET a:C REMOVE a.v;",
      "MATCH ({k: \(k)})-[r]-() SET r.w = \(value);", "MATCH ({k: \(k)})-[r:S]->() DELETE r;",
      "MATCH (a:B {k: \(k)}) DETACH DELETE a;", "MATCH (a {k: \(k)}) DELETE a;",
      "MATCH (a) SET a.v = 6 / (a.k - \(k));", "CREATE (a:T)-[:R]->(a) DETACH DELETE a;",
      "UNWIND [1, 0] AS n CALL (n) { CREATE (:A {k: 1 / n}) } IN TRANSACTIONS OF 1 ROW;",
      "MATCH (a)-[:R]->() RETURN a.k, count(*);", "B: MATCH (a)-[*1..2]->(b) RETURN a, b LIMIT 9;",
      "MATCH (a {k: \(k)}) OPTIONAL MATCH (a)--(b) RETURN b.k;", ":begin", ":commit", ":rollback",
    ]
    return statements[random.below(statements.count)]
  }

  private static func state(_ harness: FamilyHarness) throws -> [ItemID: String] {
    let store = try #require(harness.runningEngine as? GraphDatabase).store
    func text(_ value: GraphValue) -> String {
      var writer = ValueWriter(store: store)
      writer.write(value)
      return String(decoding: writer.bytes, as: UTF8.self)
    }
    var state: [ItemID: String] = [:]
    for number in store.nodeNumbers {
      state[ItemID("nodes", "\(number)")] = text(.node(NodeID(number: UInt32(number))))
    }
    for number in store.relationshipNumbers {
      let id = RelationshipID(number: UInt32(number))
      let (start, end) = store.ends(of: id)
      for node in Set([start.number, end.number]) {
        state[ItemID("relationships:\(node)", "\(number)")] = text(.relationship(id))
        state[ItemID("nodes", "\(node)")]? += "+"
      }
    }
    return state
  }

  @Test func `the marked items are those that a statement changed`() throws {
    try FamilyHarness.checkMarks(
      graphEngineFamily, setup: ["UNWIND range(0, 5) AS k CREATE (:A {k: k})-[:R]->(:B {k: k});"],
      statement: Self.statement, state: Self.state)
  }

  @Test func `the lists hold all nodes and relationships, across unused pages`() throws {
    let harness = try FamilyHarness(graphEngineFamily)
    _ = harness.run("UNWIND range(0, 3099) AS n CREATE (:A {k: n % 6});")
    _ = harness.run("MATCH (a) WHERE 10 < id(a) < 3090 DELETE a;")
    var random = SeededRandom(seed: 1)
    for _ in 0..<40 { _ = harness.run(Self.statement(&random)) }
    let list = try #require(try harness.itemList("cypher.graph"))
    var listed: Set<ItemID> = []
    for row in try FamilyHarness.checkedRows(of: list) {
      listed.insert(ItemID(list.collection, row.key))
      let links = try #require(try list.open(row.key))
      for link in try FamilyHarness.checkedRows(of: links) {
        listed.insert(ItemID(links.collection, link.key))
      }
    }
    #expect(listed == Set(try Self.state(harness).keys))
  }
}
