import EngineAPI
import TestKit
import Testing

@testable import GraphEngine

/// Hash joins, ordered scans and in-place appends give the same rows, in the same order, as the
/// general code. `Scripts/scaling.golden` checks how much they read.
@Suite struct FastPathTests {
  private static func session(_ statements: String...) throws -> GraphSession {
    let database = try GraphDatabase(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
    let session = GraphSession(name: "main", database)
    for statement in statements { _ = try session.execute(statement) }
    return session
  }

  private static let values =
    "[1, 1.0, 2, -0.0, 0, 0.0 / 0, 'a', 'ab', 'a text longer than a slot', true, null, "
    + "date('2020-01-01'), duration('P1D')]"

  @Test(arguments: [
    "UNWIND \(values) + [[1], [2.0]] AS x MATCH (q:P) WHERE q.m = x RETURN x, q.i;",
    "UNWIND range(0, 12) AS x MATCH (q) WHERE x = q.i % 20 AND q.g = 1 RETURN x, q.i;",
    "MATCH (p:P) WHERE p.i < 14 OPTIONAL MATCH (q:P {m: p.v, g: p.g}) RETURN p.i, q.i;",
    "UNWIND range(0, 12) AS x MATCH (q:P) WHERE q.i > 0 AND 60 / q.i = x RETURN x, q.i;",
    "UNWIND range(50, 90) AS x MERGE (q:P {i: x % 25 + 55}) RETURN id(q);",
    "UNWIND range(0, 30) AS x CALL (x) { MATCH (q:P {i: x}) SET q.i = x + 2 RETURN q } "
      + "RETURN id(q);",
    "MATCH (p:P) RETURN p.i ORDER BY p.v DESC LIMIT 30;",
    "MATCH (p:P) RETURN p.i ORDER BY p.v SKIP 55 LIMIT 12;",
    "MATCH (p:P) RETURN p.i ORDER BY p.m LIMIT 9;",
    "MATCH (p:P) WHERE p.v IS NOT NULL RETURN p.i, p.v AS v ORDER BY v DESC, p.i DESC LIMIT 8;",
    "MATCH (p:P {g: 1}) WITH p AS q ORDER BY q.v DESC, q.i DESC LIMIT 1 RETURN q.i;",
    "MATCH (p:P) WITH p, {v: -p.i} AS q RETURN p.i ORDER BY q.v LIMIT 2;",
    "MATCH (p:P) WHERE 0 < p.v <= 2 RETURN p.i ORDER BY p.v DESC LIMIT 9;",
    "MATCH (p:P) WHERE p.v >= 0 AND p.v < 2 RETURN p.i ORDER BY p.i;",
    "MATCH (p:P) WHERE p.v STARTS WITH 'a' RETURN p.i ORDER BY p.v DESC LIMIT 7;",
    "UNWIND [0, 1] AS g MATCH (p:P) WHERE p.g > g RETURN g, p.i ORDER BY p.v LIMIT 6;",
    "MATCH (p:P) RETURN min(p.v), max(p.v);", "MATCH (p:P) WHERE p.v < 2 RETURN max(p.v);",
  ])
  func `a query gives the same rows with and without indexes and hash tables`(query: String) throws
  {
    let results = try [true, false].map { usesIndexes in
      let session = try Self.session(
        "CREATE INDEX FOR (p:P) ON (p.v);", "CREATE INDEX FOR (p:P) ON (p.m);",
        "WITH \(Self.values) AS v UNWIND range(0, 69) AS i "
          + "CREATE (:P {i: i, g: i % 3, v: v[i % 13], m: (v + [[2], [1, 1]])[i % 15]});")
      // The joins also use `m`, and must not be able to use an index on it.
      if !query.contains("ORDER BY p.m") {
        session.database.store.indexes.removeLast()
      }
      session.database.choices.usesIndexes = usesIndexes
      return try Rows.all(query, in: session)
    }
    #expect(results[0] == results[1])
    #expect(!results[0].isEmpty)
  }

  @Test(arguments: [
    "UNWIND [0, 3, 4, 99] AS k MATCH (h)-[r]-(p:P {k: k}) RETURN id(r), id(p);",
    "UNWIND [0, 3, 4, 99] AS k OPTIONAL MATCH (h)<-[r]-(p:P {k: k}) RETURN id(r), id(p);",
    "UNWIND [0, 3, 99, 99] AS k MERGE (h)-[r:R]-(p:P {k: k}) RETURN id(r), id(p);",
    "MATCH (p:P) WHERE p.k < 1 MERGE (h)-[r:R]-(p) RETURN id(r), id(p);",
  ])
  func `an expansion from a hub gives the same rows from either end`(query: String) throws {
    let results = try [true, false].map { usesIndexes in
      let session = try Self.session(
        "CREATE INDEX FOR (p:P) ON (p.k);",
        "CREATE (h:H:P {k: 0})-[:R]->(h) WITH h UNWIND range(1, 70) AS i "
          + "CREATE (h)-[:R]->(:P {k: i % 35})-[:R]->(h);")
      session.database.choices.usesIndexes = usesIndexes
      return try Rows.all("MATCH (h:H) " + query, in: session)
    }
    #expect(results[0] == results[1])
    #expect(results[0].count > 4)
  }

  @Test(arguments: ["", " + [null]", " + [[1, null], {a: null}]"])
  func `IN agrees with a comparison of each element`(more: String) throws {
    let query = """
      WITH range(5, 70) + [x IN \(Self.values) WHERE x IS NOT NULL]
        + [[1, 2], {a: 1}]\(more) AS list
      UNWIND range(1, 9) + \(Self.values)
        + [[1, 2.0], [1, 3], [2, 3], [1, null], {a: 1}, {a: 2}] AS x
      WITH x, x IN list AS found, any(y IN list WHERE x = y) AS expected
      WHERE coalesce(toString(found), 'null') <> coalesce(toString(expected), 'null') RETURN x;
      """
    #expect(try Rows.all(query, in: Self.session()) == [])
  }

  @Test(arguments: [
    ("[]", "a + x"), ("[0]", "a + [x, [x]] + x"), ("''", "a + x + ','"), ("1", "a + 'x' + x"),
    ("[1]", "a + (last(a) + x)"), ("[]", "a + x + size(a)"), ("[]", "a + null"), ("[]", "a + [a]"),
    ("[]", "CASE WHEN x % 2 IN a THEN a ELSE a + x % 2 END"), ("''", "a || toString(x)"),
    ("''", "a + [x]"), ("[]", "CASE WHEN x < 4 THEN a + x END"),
  ])
  func `reduce appends without changing its initial value`(initial: String, step: String) throws {
    let rows = try [step, "coalesce(\(step), null)"].map { step in
      try Rows.all(
        "WITH \(initial) AS s RETURN reduce(a = s, x IN range(1, 4) | \(step)), s;",
        in: Self.session())
    }
    #expect(rows[0] == rows[1])
  }

  @Test func `deleting entities frees their pages, and a rollback restores them`() throws {
    let session = try Self.session("CREATE (:Kept);")
    let store = session.database.store
    for round in 1...3 {
      store.reserve(nodes: round * 10_000)
      store.reserve(relationships: round * 10_000)
      for statement in ["CREATE (:T {k: 1})-[:R]->(:T);", ":begin", "MATCH (n:T) DETACH DELETE n;"]
      {
        _ = try session.execute(statement)
      }
      _ = try session.execute(":rollback")
      let rows = try Rows.all(
        "MATCH (n)-[r]->(m) DELETE r, n, m RETURN id(n), type(r);", in: session)
      #expect(rows == ["\(round * 10_000) 'R'"])
    }
    // Two pages stay allocated: the first still has a node, and the last will get the next one.
    #expect(store.outgoing.lists.allocatedPageCount == 2)
    #expect(store.relationships.allocatedPageCount == 1)
    #expect(Array(store.nodeNumbers) == [0])
  }

  @Test func `readers see the committed graph during a long transaction`() throws {
    let writer = try Self.session(
      "CREATE INDEX FOR (p:P) ON (p.k);", "UNWIND range(1, 9) AS k CREATE (:P {k: k})-[:R]->();",
      ":begin")
    let reader = GraphSession(name: "reader", writer.database)
    let query = "MATCH (p:P)-[r]->() WHERE p.k > 0 RETURN p, r, COUNT { (:L5) }, COUNT { () };"
    let committed = try Rows.all(query, in: reader)
    for k in 1...8 {
      let change =
        k % 2 == 0 ? "DETACH DELETE p" : "SET p.k = -\(k), p:L\(k) CREATE (p)-[:T\(k)]->()"
      _ = try writer.execute("MATCH (p:P {k: \(k)}) \(change);")
      #expect(try Rows.all(query, in: reader) == committed)
    }
    _ = try writer.execute(":commit")
    #expect(
      try Rows.all("MATCH (p:P)-[:R]->() RETURN p.k;", in: reader) == ["-1", "-3", "-5", "-7", "9"])
  }

  @Test func `a long adjacency list and a long ID list agree with a set`() {
    forAll(seeds: 2) { random in
      let column = AdjacencyColumn()
      column.lists.cover(pageCount: 1)
      column.lists.allocate(page: 0)
      defer {
        column.free(at: 0)
        column.lists.free()
      }
      var (list, model) = (NumberList<UInt32>(), Set<UInt32>())
      for round in 0..<8 {
        for step in 0..<UInt32(700) {
          let number = round % 4 == 3 ? step * 2 : UInt32(random.below(1400))
          if round % 4 < 2, model.insert(number).inserted {
            column.insert(
              .init(relationship: number, type: 0, neighbor: 0), at: 0, isNewest: false)
            list.insert(number)
          } else if round % 4 >= 2, model.remove(number) != nil {
            column.remove(relationship: number, at: 0)
            list.remove(number)
          }
        }
        guard column.degree(of: 0) == model.count, list.count == model.count,
          Array(list) == model.sorted(),
          round % 4 == 1 || column[0].links.map(\.relationship) == model.sorted()
        else { return "round \(round)" }
      }
      return nil
    }
  }
}
